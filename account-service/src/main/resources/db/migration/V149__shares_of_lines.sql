-- A statement line that was assigned to a merchant's account, or whose shares were stated for that.
create table line_assignments (
    work_order_id uuid    primary key,
    line_id       uuid    not null,
    account       text    not null,
    currency      text    not null,
    amount        bigint  not null,
    basis         text    not null,
    version       bigint  not null,
    actor         text    not null,               -- who set the shares last
    assigned_at   timestamptz,                    -- null until the money is posted
    migrated      boolean not null default false
);

create index line_assignments_line on line_assignments (line_id);
create index line_assignments_time on line_assignments (assigned_at);

create table line_shares (
    work_order_id uuid   not null references line_assignments,
    reference     text   not null,
    merchant_id   text   not null,
    amount        bigint not null,
    primary key (work_order_id, reference)
);

create index line_shares_reference on line_shares (reference, merchant_id);

-- Payments outside Paysaga, by the order that records each. held_references keeps those of release 0.6.0, which lack order and amount.
create table reference_marks (
    order_id    uuid    primary key,
    merchant_id text    not null,
    reference   text    not null,
    currency    text    not null,
    amount      bigint  not null,
    removed     boolean not null
);

create index reference_marks_reference on reference_marks (reference, merchant_id);

-- The references to add up again. Writers only append, so a payment never waits for a check.
create table invoice_checks (
    id        bigint      generated always as identity primary key,
    reference text        not null,
    due_at    timestamptz not null default now()
);

create index invoice_checks_due on invoice_checks (due_at);

-- The difference that was last reported. It stays accepted, or open, until its sums change.
create table invoice_differences (
    merchant_id   text   not null,
    reference     text   not null,
    currency      text   not null,
    cause         text   not null,
    received      bigint not null,
    price         bigint not null,
    online        bigint not null,
    work_order_id uuid,           -- null if an earlier release had decided its lines
    primary key (reference, merchant_id, currency)
);

-- Assignments that may lack their shares. The trigger covers replicas and recovered events of earlier releases.
create table unshared_lines (
    work_order_id uuid        primary key,
    assigned_at   timestamptz not null,
    migrated      boolean     not null
);

create index unshared_lines_time on unshared_lines (assigned_at);

create function note_unshared_line() returns trigger language plpgsql set search_path from current as $$
begin
    insert into unshared_lines select new.id, new.resolved_at, false
    where not exists (select from line_assignments where work_order_id = new.id and assigned_at is not null)
    on conflict do nothing;
    return null;
end $$;

create trigger note_unshared_line after update on work_orders
    for each row when (new.kind = 'LINE_SUSPENDED' and new.action = 'PAY_OUT') execute function note_unshared_line();

insert into unshared_lines select id, resolved_at, true from work_orders where kind = 'LINE_SUSPENDED' and action = 'PAY_OUT';
