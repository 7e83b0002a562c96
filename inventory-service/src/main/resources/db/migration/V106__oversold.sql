-- A recovery keeps a published reservation although the receipt behind it was lost. Nothing else may oversell a product.
-- Not valid: existing rows satisfy the stricter check that is dropped.
alter table shelves
    add column oversold boolean not null default false,
    drop constraint shelves_check,
    add constraint shelves_check check (reserved >= 0 and (reserved <= on_hand or oversold)) not valid;

-- Such reservations, until their shelves are covered again.
create table uncovered_reservations (
    order_id uuid    primary key references reservations,
    reported boolean not null default false
);
