create table page (id text primary key, words varchar(200) not null);
create table audit (page text, word text);
create table note (id uuid primary key, version int not null, readers int not null);
