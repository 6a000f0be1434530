-- Whether the node has last reported that it is outside its cluster.
alter table live_link add column outside boolean not null default false;
