-- Headers that an endpoint gets with each webhook, such as credentials.
create table webhook_headers (
    endpoint_id uuid  primary key references webhook_endpoints on delete cascade,
    url         text  not null, -- they are for this server only; a replica of 0.2.0 can change the endpoint's URL without them
    sealed      bytea not null  -- a JSON object, encrypted like webhook_secrets.sealed
);
