-- The service that these tables belong to. Its first start inserts the row.
create table saga_service (
    id          smallint    primary key default 1 check (id = 1),
    name        text        not null,                -- part of its inbox rows, consumer groups, event ids and ce_source
    inbox_since timestamptz not null default 'epoch' -- the inbox may have purged the events of sagas that began earlier
);
