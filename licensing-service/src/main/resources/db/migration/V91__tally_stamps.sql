-- Every write of machines replaces rows of the tally, so the stamps of a fleet's rows change whenever its facts do.
-- Unlike a counter on the fleet's row, they make no writer wait for another.
alter table machine_tally add column stamp uuid not null default gen_random_uuid();
