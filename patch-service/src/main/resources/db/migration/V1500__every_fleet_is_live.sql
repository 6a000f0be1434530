-- Fleets with a fixed period were driven through the route `/steps`, which no longer exists.
create temporary table stepped on commit drop as
select fleet, id, clock from fleet f where not exists (select from live_fleet l where l.fleet = f.fleet);

-- Interrupted rehearsals of 0.2 and earlier left temporary ones behind, which are named after the rehearsal.
do $$
declare
    name text;
begin
    for name in
        select c.table_name from information_schema.columns c join information_schema.tables t using (table_schema, table_name)
        where table_schema = current_schema() and t.table_type = 'BASE TABLE' and c.column_name = 'fleet' and c.data_type = 'integer'
    loop
        execute format('delete from %I where fleet in (select fleet from stepped where id ~ $1)', name) using '^r[0-9a-f]{12}-';
    end loop;
end $$;

delete from stepped s where not exists (select from fleet f where f.fleet = s.fleet);

-- The others keep their machines and history. They are paused, and their clocks stand at their last step.
insert into live_fleet (fleet, real_ms, fleet_ms, factor, paused_by, paused_reason, paused_since)
select fleet, 0, clock * 60000::bigint, 0, 'upgrade', 'This fleet was driven through /steps, which has been removed.', now()
from stepped;

update fleet f
set definition = ((definition::jsonb - 'from' - 'to') || jsonb_build_object('clock', jsonb_build_object(
    'at', to_char(to_timestamp(s.clock * 60::bigint) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
    'factor', 0.0)))::text
from stepped s where s.fleet = f.fleet;

update unit u
set due = s.clock, command = null, command_at = null, command_machine = null, command_fix = null, command_kb = null,
    command_hotpatch = null, command_restart = null, command_roles = null, command_reason = null, command_others = null
from stepped s where s.fleet = u.fleet;

insert into unit_due (fleet, unit, due) select fleet, unit, due from unit join stepped using (fleet);

-- From now on, `live` is false only while a fleet is being deleted.
update unit set live = true where not live;
alter table unit alter column live set default true;

insert into heartbeat (fleet, machine, seen_ms, registered_ms)
select fleet, machine, 0, 0 from node join stepped using (fleet) on conflict do nothing;

insert into report_tally (fleet, slot, outcome, reports)
select fleet, 0, outcome, count(*) from history join stepped using (fleet) group by fleet, outcome;

insert into node_tally (fleet, slot, product, kb, track, baseline, machines, offline, failed, restarts, hotpatches,
    down_seconds, without_vbs, failed_without_vbs)
select fleet, -1, m.product, coalesce(n.kb, ''),
       case n.on_track when true then 'ON' when false then 'OFF' else 'UNKNOWN' end, coalesce(n.baseline, ''),
       count(*), count(*) filter (where not n.online), count(n.failed_kb), sum(n.restarts), sum(n.hotpatches),
       sum(n.down_seconds), count(*) filter (where n.vbs in ('off', 'configured')), count(n.failed_kb) filter (where n.vbs in ('off', 'configured'))
from node n join machine m using (fleet, machine) join stepped using (fleet)
group by 1, 3, 4, 5, 6;

alter table unit drop column settled;
alter table fleet drop column swept, drop column releases;

-- These two included the count of reports for the sake of 0.7.0.
update fleet set topology = topology - reports, ringed = ringed - reports where reports > 0;
