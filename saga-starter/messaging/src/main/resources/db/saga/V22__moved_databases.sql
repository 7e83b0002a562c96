alter table relay_state
    -- outbox.tx and the watermark are the server's transaction ids plus this distance. On another server it puts new rows
    -- above those that came along, so that these need not change.
    add column distance       bigint not null default 0,
    -- How far an unfinished back-fill has come: Kafka has its rows up to this seq, if their transactions are below this one.
    add column back_fill_seq  bigint,
    add column back_fill_tx   xid8,
    add column back_fill_plan text; -- which lost rows it includes

-- A restore or an operator has asked for other rows, or a replica of an earlier release has sent newer ones.
create function forget_back_fill() returns trigger language plpgsql as $$
begin
    new.back_fill_seq := null;
    return new;
end $$;

create trigger forget_back_fill before update of watermark, healed_rows on relay_state
    for each row when (old.back_fill_seq is not null) execute function forget_back_fill();
