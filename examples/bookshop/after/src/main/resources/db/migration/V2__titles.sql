alter table book add column title varchar(200) not null default 'Untitled';
