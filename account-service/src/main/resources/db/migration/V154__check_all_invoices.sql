-- Release 0.6.0 requested no check for its payments, and 0.7.0 compared with the latest order.
-- Lines that get their shares only after this migration request their own checks then.
insert into invoice_checks (reference, due_at) select reference, now() + interval '1 hour'
from (select reference from line_shares except select reference from invoice_checks where due_at > now() + interval '30 minutes') r;
