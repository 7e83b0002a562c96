alter table refunds
    add column replaces    jsonb, -- minor units by the number of a failed refund; null if the request did not say
    add column by_operator boolean not null default false;
