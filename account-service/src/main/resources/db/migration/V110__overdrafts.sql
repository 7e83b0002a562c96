-- A recovery keeps a published hold although the deposit behind it was lost. Nothing else may overdraw a wallet.
-- Not valid: existing rows satisfy the stricter check that is dropped.
alter table accounts
    add column overdrawn boolean not null default false,
    drop constraint accounts_check1,
    add constraint accounts_check1 check (held >= 0 and (held <= posted or overdrawn)) not valid;

-- Such holds, until their wallets are covered again.
create table uncovered_holds (
    order_id uuid    primary key references payments,
    reported boolean not null default false
);
