-- The leader asks every ten seconds whether a fleet has such an agent.
create index agent_status_troubled on agent_status (fleet) where troubled or cloned_at is not null;
