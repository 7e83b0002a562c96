-- The account that an operator has moved a RESOLVED line's money to or from. Matching fills it in, so it can still be null.
alter table statement_lines add column assigned_to text;
create index statement_lines_assigned on statement_lines (assigned_to) where status = 'RESOLVED';
drop index statement_lines_resolved;

-- Lines that name a deposit or withdrawal of another amount, so that further parts of the payment find them.
create table payment_parts (
    line_id     uuid primary key,
    transfer_id uuid not null
);

create index payment_parts_of_transfer on payment_parts (transfer_id);
create index statement_lines_newest_waiting on statement_lines (source, imported_at) where status in ('OPEN', 'SUSPENDED');
