-- What a work order is about, for staff: see Operations.Subject.
create table work_order_subjects (
    work_order_id uuid primary key,
    order_id      uuid,
    out_trade_no  text,
    currency      text,
    amount        bigint,
    cause         text
);

create index work_order_subjects_by_number on work_order_subjects (out_trade_no);
