-- An assignment reads these few rows, and must not search the card transfers or the assigned lines for them.
create index expected_transfers_outside on expected_transfers (currency) where match_id is null and source is null;
create index statement_lines_with_difference on statement_lines (match_id) where match_id is not null and status in ('SUSPENDED', 'RESOLVED');
