-- Since when the machine has been seen without being down or silent. An agent's slot expires only after some time of that.
alter table heartbeat add column contact_since_ms bigint not null default 0;
