-- What the leader counted last, seven numbers for each ring: nobody has to read a large fleet's machines for it.
alter table rollout add column rings integer[];
