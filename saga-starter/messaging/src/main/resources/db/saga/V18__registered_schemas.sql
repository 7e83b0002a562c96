-- The registry's ids in the subjects to which this service publishes. A registry that has lost them is refilled from here.
create table registered_schemas (
    schema_id int  not null,
    subject   text not null,
    schema    text not null,
    primary key (schema_id, subject)
);
