-- For the recovery of a period's webhooks. Events wait in Kafka while it is built.
create index notifications_by_time on notifications (merchant_id, recorded_at);
