-- A provider's line without an amount can name a payment whose money is elsewhere, as with PayPal.
-- Payments do not write to this table, so only imports and matching wait for the index.
create index statement_lines_without_amount on statement_lines (provider_ref) where gross = 0;
