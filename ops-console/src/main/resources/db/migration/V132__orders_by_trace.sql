-- Only the orders of sampled traces have an entry.
create index orders_seen_trace on orders_seen (trace_id) where trace_id is not null;
