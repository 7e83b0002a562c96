-- Kafka still has orders from before this service existed. Those were shipped in another way.
create table shipping_start as select min(installed_on)::timestamptz as paid_since from flyway_schema_history;

alter table shipments
    add column failures   integer     not null default 0,     -- refusals and timeouts of the carrier
    add column booked_at  timestamptz,
    add column recalled   boolean     not null default false; -- RecallDue was published
