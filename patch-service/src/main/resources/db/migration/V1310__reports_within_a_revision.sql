-- How many changes of `topology` were only reports of machines: their roles, claims, hardware ids and guests.
alter table fleet add column reports integer not null default 0;

-- The fleet's `reports` after the machine's latest one, so that an instance reads only those that it has missed.
alter table machine add column reported integer not null default 0;
create index machine_reported on machine (fleet, reported) where reported > 0;
