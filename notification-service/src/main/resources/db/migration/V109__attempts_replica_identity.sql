-- The table has no key. Without this, its purge fails while the database is moved by logical replication.
alter table webhook_attempts replica identity full;
