-- The requests from Kafka whose published refusal a recovery has found. They are read again, and must stay refused.
create table restored_refusals (
    request_id uuid primary key
);
