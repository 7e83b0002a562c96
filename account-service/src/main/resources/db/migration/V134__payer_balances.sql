alter table payments add column order_no text;

-- A LostNumber: whether a new payment with this order number may get a page.
alter table lost_payments add column number text not null default 'UNDECIDED';
create index lost_payments_number on lost_payments (order_no);

-- Whether the page names no provider account, so that it may be another merchant's.
alter table lost_payments add column untagged boolean not null default true;

-- A restored snapshot of the server looks like a restart. So the provider's newest pages are searched after each start of the server.
alter table provider_accounts
    add column searched_start timestamptz not null default pg_postmaster_start_time(),
    add column searched_at    timestamptz not null default now(), -- no earlier page can be missing
    add column search_due_at  timestamptz not null default now();

-- Set until a current replica has inquired about the payment. One of release 0.4.0 clears only due_at.
alter table card_payments add column balance_stale boolean not null default false;

-- A replica of release 0.4.0 rewrites a card without the parts that it does not know. No later release removes these two.
create function keep_card_balance() returns trigger language plpgsql as $$
begin
    new.card := new.card || (select jsonb_object_agg(key, value) from jsonb_each(old.card) where key in ('promises', 'published', 'debt'));
    new.balance_stale := true;
    return new;
end $$;

create trigger keep_card_balance before update of card on card_payments for each row
when (jsonb_exists_any(old.card, array['published', 'debt']) and not jsonb_exists_any(new.card, array['published', 'debt']))
execute function keep_card_balance();
