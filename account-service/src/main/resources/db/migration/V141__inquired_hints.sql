-- The value of hints before the last successful inquiry began. If the two are equal, the payment's snapshot is newer than every hint.
alter table card_payments add column inquired_hints bigint;
