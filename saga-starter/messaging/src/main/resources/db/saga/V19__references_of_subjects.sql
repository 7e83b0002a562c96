alter table work_order_subjects add column reference text;
