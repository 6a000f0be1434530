-- How many nodes of a live fleet stand where; '' where there is no KB or baseline. Writers share no row: each adds to its
-- own slot, so only the sum over all slots means anything.
create table node_tally (
    fleet        integer  not null,
    slot         smallint not null,
    product      text     not null,
    kb           text     not null,
    track        text     not null,
    baseline     text     not null,
    machines     bigint   not null,
    offline      bigint   not null,
    failed       bigint   not null,
    restarts     bigint   not null,
    hotpatches   bigint   not null,
    down_seconds bigint   not null,
    primary key (fleet, slot, product, kb, track, baseline)
) with (fillfactor = 50);

insert into node_tally
select n.fleet, -1, m.product, coalesce(n.kb, ''),
       case n.on_track when true then 'ON' when false then 'OFF' else 'UNKNOWN' end, coalesce(n.baseline, ''),
       count(*), count(*) filter (where not n.online), count(n.failed_kb), sum(n.restarts), sum(n.hotpatches),
       sum(n.down_seconds)
from node n join machine m using (fleet, machine) join live_fleet l using (fleet)
group by 1, 3, 4, 5, 6;

-- On Patch Tuesday all units are due in one minute: without the unit in the index each round would sort them all.
drop index unit_due_at;
create index unit_due_at on unit_due (fleet, due, unit);
