-- The value of hints at the start of the last inquiry whose refunds and disputes were all recorded.
alter table card_payments add column inquired_hints bigint;
