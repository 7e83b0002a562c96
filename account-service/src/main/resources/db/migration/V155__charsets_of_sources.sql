-- The charset of a source's files; null if none is stated.
alter table statement_sources add column charset text;
