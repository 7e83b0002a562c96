-- The tokens of a session, encrypted with a key that only the operator's browser keeps.
create table session_tokens (
    session_id char(36) primary key references spring_session (session_id) on update cascade on delete cascade,
    encrypted  bytea    not null
);
