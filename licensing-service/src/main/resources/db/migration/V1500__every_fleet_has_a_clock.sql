-- Interrupted rehearsals of 0.2 and earlier left temporary fleets behind, which are named after the rehearsal.
delete from fleet where at is not null and id ~ '^r[0-9a-f]{12}-';

alter table fleet drop constraint live_fleets_have_clocks;

-- Any other fleet with a fixed period gets a clock that stands at its end, so that its latest facts are the present ones.
update fleet set clock_at = until, clock_factor = 0, real_ms = 0, fleet_ms = extract(epoch from until) * 1000, factor = 0
where at is not null;

alter table fleet
    drop column at,
    drop column until,
    alter column real_ms set not null,
    alter column fleet_ms set not null,
    alter column factor set not null;
