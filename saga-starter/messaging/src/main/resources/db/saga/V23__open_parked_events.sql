-- Reconciliation reads the open parked events window by window: by the time in their own id, or in their order's.
create index parked_events_open_by_event on parked_events (event_id) where closed_at is null;
create index parked_events_open_by_order on parked_events ((lower(key) collate "C")) where closed_at is null;
