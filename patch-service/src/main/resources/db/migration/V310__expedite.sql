-- Both are null unless the rollout is expedited. restarts_until is a minute of the fleet's time.
alter table rollout add column expedited_soak int, add column restarts_until int;
