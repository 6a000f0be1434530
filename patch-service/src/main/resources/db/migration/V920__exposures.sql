alter table hold add column let_rings_continue boolean not null default false;

-- The nodes that report that VBS does not run, and those of them whose last installation failed.
alter table node_tally
  add column without_vbs bigint not null default 0,
  add column failed_without_vbs bigint not null default 0;

insert into node_tally
select n.fleet, -1, m.product, coalesce(n.kb, ''),
       case n.on_track when true then 'ON' when false then 'OFF' else 'UNKNOWN' end, coalesce(n.baseline, ''),
       0, 0, 0, 0, 0, 0, count(*), count(n.failed_kb)
from node n join machine m using (fleet, machine) join live_fleet l using (fleet)
where n.vbs in ('off', 'configured')
group by 1, 3, 4, 5, 6
on conflict (fleet, slot, product, kb, track, baseline) do update
set without_vbs = excluded.without_vbs, failed_without_vbs = excluded.failed_without_vbs;

-- Why machines were unprotected at the end of a month, kept until its report is final.
create table month_exposure (
  fleet   integer not null,
  month   text collate "C" not null,
  machine integer not null,
  cause   text not null,
  reason  text not null,
  rollout text,
  primary key (fleet, month, machine)
);
