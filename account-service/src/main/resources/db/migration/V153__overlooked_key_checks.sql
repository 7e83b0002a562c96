-- Release 0.3.0 recorded a rejection without scheduling a check, so orders would be declined until the daily one.
-- Later releases check a rejected key at least once an hour.
update provider_accounts set key_checked_at = null, key_check_due_at = now()
where key_rejected and key_check_due_at > clock_timestamp() + interval '1 hour';
