create table station (
    city text primary key,
    free_cars integer not null check (free_cars >= 0)
);

create table reservation (
    trip_id uuid primary key,
    tenant text,
    station_city text references station
);

insert into station values ('Lisbon', 1000), ('Oslo', 2), ('Venice', 0);
