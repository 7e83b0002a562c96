create table trip (
    id uuid primary key,
    tenant text not null,
    city text not null,
    requested_at timestamptz not null,
    has_room boolean not null,
    has_car boolean not null,
    status text not null
);

create index on trip (tenant, requested_at);
