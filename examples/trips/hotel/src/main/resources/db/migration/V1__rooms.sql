create table hotel (
    city text primary key,
    free_rooms integer not null check (free_rooms >= 0)
);

create table reservation (
    trip_id uuid primary key,
    tenant text,
    hotel_city text references hotel
);

insert into hotel values ('Lisbon', 1000), ('Oslo', 1000), ('Venice', 1000);
