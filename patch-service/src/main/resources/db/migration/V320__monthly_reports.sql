-- The final report of each month, as gzipped JSON. It never changes.
create table monthly_report (
  fleet    integer not null,
  month    text collate "C" not null,
  machines integer not null,
  content  bytea not null,
  primary key (fleet, month)
);

-- Set in the rows that changed a machine's Windows update; '' is an unknown update.
alter table history add column kb_before text, add column kb_after text;
-- `registered` is the fleet's minute; 0 for the machines of earlier versions.
alter table machine add column registered integer not null default 0;
alter table departed_machine add column registered integer not null default 0, add column kb text;
alter table hold add column placed_by text;
-- '' is an unknown caller.
alter table approval add column approved_by text not null default '';
-- The fleet's minute of this migration; null for fleets that were created later.
alter table live_fleet add column recorded_since integer;

-- Outcomes 0 and 1 are INSTALLED and RESTARTED. What a machine had before its first installation was not kept.
update history h set kb_before = c.before, kb_after = c.after
from (
  select *, lag(after, 1, '') over (partition by fleet, machine order by seq) as before
  from (
    select fleet, machine, seq, case when removed = kb then coalesce(nullif(baseline, kb), '') else kb end as after
    from history join live_fleet using (fleet)
    where outcome in (0, 1) and kb is not null and reason is distinct from 'OTHER_UPDATES'
      and coalesce(state, '') not in ('restarted without a command', 'stop error', 'power loss')) i) c
where (c.fleet, c.machine, c.seq) = (h.fleet, h.machine, h.seq) and c.before <> c.after;

update departed_machine d set kb = (
  select nullif(kb_after, '') from history h
  where (h.fleet, h.machine) = (d.fleet, d.machine) and kb_after is not null order by seq desc limit 1);

-- Approvals, tickets and exceptions, kept after their end until their month's report is final. `began` and `ended` are
-- the fleet's minutes, and `until` is the planned end in real time. `part` tells the records of one subject apart: a
-- skipped machine, an accepted one with its minute, the version that expedited a rollout, or a ticket's id.
-- `scope` is ring, cluster, role and machine.
create table fleet_record (
  fleet   integer not null,
  number  bigint generated always as identity,
  kind    text not null,
  subject text collate "C" not null,
  part    text collate "C" not null default '',
  scope   text[],
  actor   text,
  note    text,
  until   timestamptz,
  began   integer not null,
  ended   integer,
  primary key (fleet, number)
);
create unique index fleet_record_open on fleet_record (fleet, kind, subject, part) where ended is null;

-- The present minute of a live fleet; null for any other, also while it is being deleted.
create function fleet_minute(integer) returns integer language sql stable as $$
  select least(2147483645, greatest(f.started, f.clock - 1,
    floor((l.fleet_ms + (extract(epoch from now()) * 1000 - l.real_ms) * l.factor) / 60000)))::integer
  from fleet f join live_fleet l using (fleet) where fleet = $1
$$;

-- Begins a record, or ends it if it is not `active`. A change ends it and begins another, so that each caller stays on
-- record. A record without a caller, such as the hold of an alert that repeats, is changed in place.
create function keep_record(
  of_fleet integer, of_kind text, of_subject text, active boolean, new_actor text, new_note text,
  of_part text default '', new_scope text[] default null, new_until timestamptz default null
) returns void language plpgsql as $$
declare
  present constant integer := fleet_minute(of_fleet);
begin
  if present is null then
    return;
  end if;
  update fleet_record set ended = greatest(began, present)
  where (fleet, kind, subject, part) = (of_fleet, of_kind, of_subject, of_part) and ended is null
    and (not active or actor is not null
      and (actor, note, scope, until) is distinct from (new_actor, new_note, new_scope, new_until));
  if active then
    insert into fleet_record (fleet, kind, subject, part, scope, actor, note, until, began)
    values (of_fleet, of_kind, of_subject, of_part, new_scope, new_actor, new_note, new_until, present)
    on conflict (fleet, kind, subject, part) where ended is null do update
    set scope = new_scope, actor = new_actor, note = coalesce(new_note, fleet_record.note), until = new_until;
  end if;
end $$;

create function record_exclusions(integer) returns void language sql as $$
  with listed as (
    select kb from fleet, jsonb_array_elements_text(
      jsonb_path_query_array(coalesce(edited, definition)::jsonb, '$.policy.excludeOtherUpdates[*]')) kb
    where fleet = $1 and kb is not null)
  select count(keep_record($1, 'EXCLUSION', kb, kb in (select kb from listed), null, null))
  from (select kb from listed union select subject from fleet_record where fleet = $1 and kind = 'EXCLUSION') every_kb
$$;

-- Brings the records of a rollout's accepted machines in line with their marks. A resume accepts machines too.
create function record_accepted(of_fleet integer, of_rollout text, new_actor text, new_note text)
returns void language sql as $$
  select count(keep_record($1, 'ACCEPTED', $2, name is not null, $3, $4, part, array[null, null, null, name]))
  from (
    select distinct m.name, (m.name || ' ' || split_part(mark, ' ', 2)) collate "C" as part
    from node n join machine m using (fleet, machine), string_to_table(n.marks, chr(10)) mark
    where n.fleet = $1 and n.marks is not null
      and split_part(mark, ' ', 1) in ('ACCEPTED', 'EXCUSED') and split_part(mark, ' ', 4) = $2) marked
  full join (
    select part, number from fleet_record
    where fleet = $1 and kind = 'ACCEPTED' and subject = $2 and ended is null) recorded using (part)
  where name is null or number is null
$$;

create function record_change() returns trigger language plpgsql as $$
declare
  active constant boolean := tg_op <> 'DELETE';
begin
  if not active then
    new := old;
  end if;
  case tg_table_name
  when 'hold' then
    perform keep_record(new.fleet, 'HOLD', new.name, active, new.placed_by, new.reason, '',
      array[new.ring, new.cluster, new.role, new.machine], new.until);
  when 'approval' then
    perform keep_record(new.fleet, 'APPROVAL', new.rollout, active, new.approved_by, new.reference);
  when 'fleet_block' then
    perform keep_record(new.fleet, 'BLOCK', new.kb, active, new.blocked_by, new.reason);
  when 'release_block' then
    perform keep_record(fleet, 'GLOBAL_BLOCK', new.kb, active, new.blocked_by, new.reason) from live_fleet;
  when 'fleet' then
    perform record_exclusions(new.fleet);
  when 'live_fleet' then
    perform keep_record(new.fleet, 'FLEET_PAUSED', '', new.paused_by is not null, new.paused_by, new.paused_reason);
    if tg_op = 'INSERT' then
      perform keep_record(new.fleet, 'GLOBAL_BLOCK', kb, true, blocked_by, reason) from release_block;
      perform record_exclusions(new.fleet);
    end if;
  when 'rollout' then
    perform keep_record(fleet, kind, subject, false, null, null, part) from fleet_record
    where (fleet, kind, subject) = (new.fleet, 'ROLLOUT_EXPEDITED', new.rollout) and ended is null;
    if new.expedited_soak is not null and new.state not in ('FINISHED', 'ABORTED', 'UNDONE') then
      perform keep_record(new.fleet, 'ROLLOUT_EXPEDITED', new.rollout, true, null, null, new.version::text);
    end if;
  when 'rollout_decision' then
    if new.actor is not null then
      perform record_accepted(new.fleet, new.rollout, new.actor, new.note);
      update fleet_record set actor = new.actor, note = new.note
      where (fleet, kind, subject, part) = (new.fleet, 'ROLLOUT_EXPEDITED', new.rollout, new.version::text) and ended is null;
    end if;
    -- Only a change of state counts. Its caller is added by a second statement.
    if replace(new.state, 'UNDOING', 'UNDONE') is distinct from (
        select replace(state, 'UNDOING', 'UNDONE') from rollout_decision
        where fleet = new.fleet and rollout = new.rollout and version < new.version order by version desc limit 1) then
      perform keep_record(new.fleet, 'ROLLOUT_' || halted, new.rollout, halted = replace(new.state, 'UNDOING', 'UNDONE'),
        new.actor, coalesce(new.note, new.reason))
      from unnest(array['PAUSED', 'STOPPED', 'ABORTED', 'UNDONE']) halted;
    end if;
  end case;
  return null;
end $$;

-- At the commit, because the round in which a hold expires advances the fleet's clock afterwards.
create constraint trigger recorded after insert or update or delete on hold initially deferred
  for each row execute function record_change();
create trigger recorded after insert or update or delete on approval for each row execute function record_change();
create trigger recorded after insert or update or delete on fleet_block for each row execute function record_change();
create trigger recorded after insert or update or delete on release_block for each row execute function record_change();
create trigger recorded after insert or update on rollout_decision for each row execute function record_change();
create trigger recorded after update on rollout for each row
  when ((old.expedited_soak, old.restarts_until) is distinct from (new.expedited_soak, new.restarts_until)
    or new.expedited_soak is not null
      and (old.state in ('FINISHED', 'ABORTED', 'UNDONE')) <> (new.state in ('FINISHED', 'ABORTED', 'UNDONE')))
  execute function record_change();
create trigger recorded after insert or update of paused_by on live_fleet for each row execute function record_change();
create trigger recorded after update of definition, edited on fleet for each row execute function record_change();

update live_fleet set recorded_since = fleet_minute(fleet);
select record_accepted(fleet, rollout, '', null) from rollout;

insert into fleet_record (fleet, kind, subject, part, scope, actor, note, until, began)
select fleet, kind, subject, part, scope, actor, note, until, greatest(f.started, least(l.recorded_since,
  floor((l.fleet_ms + (extract(epoch from since) * 1000 - l.real_ms) * l.factor) / 60000)))
from (
  select fleet, 'HOLD', name, '', array[ring, cluster, role, machine], '', reason, until, since from hold
  union all select fleet, 'APPROVAL', rollout, '', null, '', reference, null, approved from approval
  union all select fleet, 'BLOCK', kb, '', null, blocked_by, reason, null, since from fleet_block
  union all select fleet, 'GLOBAL_BLOCK', kb, '', null, blocked_by, reason, null, since from release_block, live_fleet
  union all select fleet, 'FLEET_PAUSED', '', '', null, paused_by, paused_reason, null, paused_since
    from live_fleet where paused_by is not null
  union all select fleet, 'TICKET', subject, reference, null, null, null, null, min(at)
    from delivery where type like 'rollout.%' and reference is not null group by fleet, subject, reference
) r (fleet, kind, subject, part, scope, actor, note, until, since)
join live_fleet l using (fleet) join fleet f using (fleet);

insert into fleet_record (fleet, kind, subject, actor, note, began)
select r.fleet, 'ROLLOUT_' || replace(r.state, 'UNDOING', 'UNDONE'), r.rollout, d.actor, coalesce(d.note, r.reason), r.changed
from rollout r left join rollout_decision d using (fleet, rollout, version)
where r.state in ('PAUSED', 'STOPPED', 'ABORTED', 'UNDOING', 'UNDONE');
