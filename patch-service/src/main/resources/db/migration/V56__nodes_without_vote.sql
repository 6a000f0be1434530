-- Nodes that never get a vote, a bit for each.
alter table cluster_state add column voteless bigint not null default 0;

-- A cluster that is entered again as before stays the same.
update cluster set fingerprint = left(fingerprint, -1) || ', withoutVote=null]';
