-- True from a restore until the fleet is resumed, which makes the steps owed that the backup may lack.
alter table live_fleet add column steps_lost boolean not null default false;
