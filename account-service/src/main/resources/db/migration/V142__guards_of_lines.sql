-- An operator's statements that a line is not the money of a transfer, a debt or an order.
create table other_money (
    line_id  uuid        not null,
    other_id uuid        not null,
    actor    text        not null,
    note     text        not null,
    noted_at timestamptz not null default now(),
    primary key (line_id, other_id)
);

-- The questions to a provider about its unmatched refunds and disputes.
create table line_inquiries (
    line_id  uuid        primary key,
    retry_at timestamptz,                    -- null once the provider has named the payment, or has none
    retries  int         not null default 0,
    order_id uuid,
    hints    bigint,                         -- of card_payments, when the inquiry was requested
    asked_at timestamptz,
    answered boolean     not null default false
);

create index line_inquiries_open on line_inquiries (line_id) where not answered;

create index statement_imports_of_files on statement_imports (source, import_id) where sha256 is not null;
