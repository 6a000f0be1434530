-- A number of members, or a share such as 25%; null for the default.
alter table machine_group add column max_unavailable text;
alter table machine_group add column min_available text;
alter table machine_group add column proposed boolean;
