-- The authorities and the token issuer of a key's first request. A retry gets the stored response only if it has them all.
alter table idempotency_keys add column grants text[];
