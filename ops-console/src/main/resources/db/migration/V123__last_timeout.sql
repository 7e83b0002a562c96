-- When an order was last canceled because a service or the provider did not respond.
create table last_timeout (
    id smallint primary key default 1 check (id = 1),
    at timestamptz not null
);
