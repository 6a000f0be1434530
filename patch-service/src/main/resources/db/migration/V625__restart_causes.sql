-- The cause of a restart without a command. Earlier versions stored it only as words in `state`.
alter table history add column cause text;
