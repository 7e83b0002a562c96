alter table backup_status
    add column dump_bytes bigint  not null default 0,     -- the disk space that a backup takes while it runs
    add column dumping    boolean not null default false; -- that space may be taken now
