-- Test data. The keys in this file protect nothing.
set role patch;
create table flyway_schema_history (installed_rank integer not null, version character varying(50), description character varying(200) not null, type character varying(20) not null, script character varying(1000) not null, checksum integer, installed_by character varying(100) not null, installed_on timestamp without time zone not null default now(), execution_time integer not null, success boolean not null, primary key (installed_rank));
-- V1__release.sql
-- The catalogue. Rows are as the release data has them; `imported` sets those apart that somebody brought in over REST.
create table release (
    product      text    not null,
    kb           text    not null,
    month        text    not null check (month ~ '^\d{4}-\d{2}$'),
    release_date date,
    kind         text    not null check (kind in ('BASELINE', 'HOTPATCH', 'CUMULATIVE', 'OUT_OF_BAND')),
    build        integer,
    revision     integer,
    planned      boolean not null,
    restart      text    not null check (restart in ('ALWAYS', 'NEVER', 'WSUS_ROLE_ONLY')),
    track        text    not null check (track in ('SETS', 'KEEPS', 'BREAKS')),
    baseline     text,
    confidence   text,
    source       text,
    note         text,
    imported     boolean not null,
    primary key (product, kb)
);

-- One row. Every change of the catalogue raises it first: the row lock puts changes in order, and replicas see by it
-- that their copy is old.
create table catalogue_version (
    one     boolean primary key default true check (one),
    version bigint not null
);
insert into catalogue_version (version) values (1);
;
-- V10__fleets.sql
-- Every key starts with the fleet. Times are minutes since 1970 in UTC. What reports change lies in narrow tables of
-- their own, with room on each page for updates in place.

create table fleet (
    fleet integer generated always as identity primary key,
    id text collate "C" not null unique,
    definition text not null,
    releases text not null,
    started integer not null,
    clock integer not null,
    cursor bigint not null default 0,
    swept integer not null default 0,
    units integer not null default 0,
    machines integer not null default 0,
    topology integer not null default 0,
    entitlements integer not null default 0,
    ringed integer not null default -1
) with (fillfactor = 50);

create table cluster (
    fleet integer not null,
    unit integer not null,
    name text collate "C" not null,
    witness text not null,
    roles text[] not null,
    nodes text[] not null,
    window_text text,
    fingerprint text not null,
    primary key (fleet, unit),
    unique (fleet, name)
);

-- Votes, and the figures that follow from them.
create table cluster_state (
    fleet integer not null,
    unit integer not null,
    nodes smallint not null,
    witness boolean not null,
    up bigint not null,
    votes bigint not null,
    witness_votes boolean not null,
    basis bigint not null,
    basis_witness boolean not null,
    changed integer not null,
    running boolean not null,
    lost_since integer not null,
    lost_minutes integer not null,
    losses integer not null,
    down_max smallint not null,
    work integer not null,
    work_window integer not null,
    overruns integer not null,
    restart_position smallint not null,
    restart_from integer not null,
    restart_to integer not null,
    primary key (fleet, unit)
) with (fillfactor = 70);

create table machine (
    fleet integer not null,
    machine integer not null,
    name text collate "C" not null,
    unit integer not null,
    product text not null,
    roles text not null,
    window_text text,
    baseline text,
    on_track boolean not null,
    fingerprint text not null,
    primary key (fleet, machine),
    unique (fleet, name)
);

-- No index but the key: what is due is found by one sweep through the fleet's units for each `until` (`fleet.swept`), so
-- that every update stays in its page.
create table unit (
    fleet integer not null,
    unit integer not null,
    ring smallint not null,
    at integer not null,
    due integer,
    rested_from integer not null,
    settled smallint not null,
    command bigint,
    command_at integer,
    command_machine integer,
    command_fix boolean,
    command_kb text,
    command_hotpatch boolean,
    command_restart boolean,
    command_roles smallint,
    command_reason text,
    primary key (fleet, unit)
) with (fillfactor = 60);

-- The commands that a live fleet's nodes have yet to answer: their feed. Rehearsals hand commands out in the step's answer.
create table open_command (
    fleet integer not null,
    command bigint not null,
    unit integer not null,
    primary key (fleet, command)
);

create table node (
    fleet integer not null,
    machine integer not null,
    seq integer not null,
    kb text,
    baseline text,
    on_track boolean not null,
    online boolean not null,
    fix smallint not null,
    failed_kb text,
    failures smallint not null,
    retry_at integer not null,
    restarts integer not null,
    hotpatches integer not null,
    down_seconds integer not null,
    vbs text,
    hooks integer not null,
    patch_kib integer not null,
    retained_kib integer not null,
    primary key (fleet, machine)
) with (fillfactor = 60);

-- Append only; what a report said, under which command, and the track after it.
create table history (
    fleet integer not null,
    machine integer not null,
    seq integer not null,
    at integer not null,
    command bigint,
    outcome smallint not null,
    fix boolean not null,
    kb text,
    reason text,
    state text,
    roles smallint not null,
    drain_seconds integer not null,
    install_seconds integer not null,
    down_seconds integer not null,
    baseline text,
    on_track boolean not null,
    track_moved boolean not null,
    hooks integer not null,
    patch_kib integer not null,
    retained_kib integer not null,
    primary key (fleet, machine, seq)
);

create table entitlement (
    fleet integer not null,
    machine integer not null,
    valid_from integer not null,
    valid_until integer not null,
    hotpatch boolean not null,
    gates text not null,
    revision integer not null,
    primary key (fleet, machine, valid_from)
);

create index entitlement_revision on entitlement (fleet, revision);

-- How many units of a ring have yet to settle an offer, and when the last one did. Fleets with one ring have no rows.
create table ring_progress (
    fleet integer not null,
    product text not null,
    offer smallint not null,
    ring smallint not null,
    unsettled integer not null,
    settled_at integer not null,
    primary key (fleet, product, offer, ring)
) with (fillfactor = 50);
;
-- V20__package.sql
-- Signed packages. One row for every content that was ever offered, so that an offer's digest keeps its meaning.
create table package (
    sha256    text        primary key check (sha256 ~ '^sha256:[0-9a-f]{64}$'),
    -- SHA-256 of the root that vouches for it: under another root everything is signed anew
    root      text        not null,
    product   text        not null,
    kb        text        not null,
    -- the baseline, for made-up contents followed by the hotpatches that went into them
    lineage   text        not null,
    sequence  integer     not null,
    synthetic boolean     not null,
    imported  boolean     not null,
    signer    text        not null,
    signed_at timestamptz not null,
    replaced  boolean     not null default false,
    content   bytea       not null
);
create unique index package_offered on package (root, product, kb, lineage) where not replaced;

-- The development chain's keys and certificates: root, intermediate, signer, timestamp.
create table package_key (
    name        text  primary key,
    private_key bytea not null,
    certificate bytea not null
);
;
-- V30__leadership.sql
-- Who decides for live fleets. A term is begun by raising it, and every action of a term reads the row under a share lock:
-- what a former leader still has in hand ends before the new term begins, or not at all.
create table leadership (
    name text primary key,
    term bigint not null,
    holder text not null,
    since timestamptz not null
) with (fillfactor = 50);
;
-- V31__live_fleets.sql
-- What only live fleets have. Real times are milliseconds since 1970, fleet times minutes as elsewhere.

-- A fleet's clock: it showed `fleet_ms` at `real_ms` and runs `factor` times as fast as a real one.
create table live_fleet (
    fleet integer primary key,
    real_ms bigint not null,
    fleet_ms bigint not null,
    factor double precision not null,
    heartbeat_seconds integer
) with (fillfactor = 50);

insert into live_fleet (fleet, real_ms, fleet_ms, factor)
select fleet, 0, 0, 1 from fleet where definition::json ->> 'from' is null;

-- When a machine was last heard of; 0 after it said that it goes.
create table heartbeat (
    fleet integer not null,
    machine integer not null,
    seen_ms bigint not null,
    primary key (fleet, machine)
) with (fillfactor = 50);

-- Units that have work which must wait for something else than a time, and for what.
create table unit_hold (
    fleet integer not null,
    unit integer not null,
    since integer not null,
    reason text not null,
    primary key (fleet, unit)
);

-- One month of one product. `accepted` failures of each ring do not count any more: somebody resumed in spite of them.
create table rollout (
    fleet integer not null,
    rollout text collate "C" not null,
    product text not null,
    month text not null,
    appeared integer not null,
    state text not null,
    reason text,
    started integer not null,
    changed integer not null,
    version integer not null,
    accepted integer[] not null,
    primary key (fleet, rollout)
) with (fillfactor = 50);
;
-- V32__departed_machines.sql
-- Machines that left a live fleet for good: whose a number in the history was, and what the fleet's figures keep of it.
-- `departed` is the fleet's minute.
create table departed_machine (
    fleet integer not null,
    machine integer not null,
    name text collate "C" not null,
    unit integer not null,
    clustered boolean not null,
    product text not null,
    departed integer not null,
    restarts integer not null,
    down_seconds integer not null,
    fixed boolean not null,
    interruption_seconds integer not null,
    primary key (fleet, machine)
);

create index departed_machine_name on departed_machine (fleet, name);

-- A unit is there as long as it has machines: a cluster without any has nothing that could be due.
delete from unit u where not exists (select from machine m where m.fleet = u.fleet and m.unit = u.unit);
;
-- V33__reboot_timeout.sql
-- How long, in real seconds, a machine may be silent that has a command to answer: it installs, or restarts.
alter table live_fleet add column reboot_timeout_seconds integer not null default 900;
;
-- V40__versions.sql
-- What people edit carries a version: whoever edits a row that somebody else has changed meanwhile learns of it.
alter table release add column version integer not null default 0;
alter table package add column version integer not null default 0;
alter table package_key add column version integer not null default 0;
alter table fleet add column version integer not null default 0;
alter table cluster add column version integer not null default 0;
-- what a live fleet is told since somebody has changed it; `definition` stays what it was made with
alter table fleet add column edited text;
;
-- V50__live_reports.sql
-- What nodes of live fleets report is taken without their fleet; the leader is told by rows which units it has to look at.

-- Reports that their unit has yet to learn of, in the same transaction as their history.
create table pending_report (
    fleet integer not null,
    machine integer not null,
    seq integer not null,
    primary key (fleet, machine, seq)
);

-- How many reports a fleet's nodes have made, by outcome. Writers share no row: each connection counts in its own slot.
create table report_tally (
    fleet integer not null,
    slot smallint not null,
    outcome smallint not null,
    reports bigint not null,
    primary key (fleet, slot, outcome)
) with (fillfactor = 50);

insert into report_tally (fleet, slot, outcome, reports)
select h.fleet, 0, h.outcome, count(*) from history h join live_fleet l using (fleet) group by h.fleet, h.outcome;

-- Units of live fleets by the minute in which they are due. Kept by the database, as many statements move a unit's
-- minute; `unit` itself has no such index, so that a rehearsal's updates stay in their page.
create table unit_due (
    fleet integer not null,
    unit integer not null,
    due integer not null,
    primary key (fleet, unit)
) with (fillfactor = 70);

create index unit_due_at on unit_due (fleet, due);

alter table unit add column live boolean not null default false;

update unit set live = true where fleet in (select fleet from live_fleet);

insert into unit_due (fleet, unit, due) select fleet, unit, due from unit where live and due is not null;

create function keep_unit_due() returns trigger language plpgsql as $$
begin
    if tg_op = 'DELETE' then
        delete from unit_due where fleet = old.fleet and unit = old.unit;
    elsif new.due is null then
        delete from unit_due where fleet = new.fleet and unit = new.unit;
    else
        insert into unit_due (fleet, unit, due) values (new.fleet, new.unit, new.due)
        on conflict (fleet, unit) do update set due = excluded.due;
    end if;
    return null;
end
$$;

create trigger unit_due_entered after insert on unit
    for each row when (new.live) execute function keep_unit_due();
create trigger unit_due_moved after update of due on unit
    for each row when (new.live and new.due is distinct from old.due) execute function keep_unit_due();
create trigger unit_due_gone after delete on unit
    for each row when (old.live) execute function keep_unit_due();

-- Who is known to be down was heard of at `-seen_ms`; `back` says that it was heard of since. The leader finds both,
-- and who has been silent for long, by these indexes.
alter table heartbeat add column back boolean not null default false;

update heartbeat h set seen_ms = -greatest(h.seen_ms, 1)
from node n where n.fleet = h.fleet and n.machine = h.machine and not n.online;

insert into heartbeat (fleet, machine, seen_ms)
select n.fleet, n.machine, case when n.online then 1 else -1 end from node n join live_fleet l using (fleet)
on conflict (fleet, machine) do nothing;

create index heartbeat_seen on heartbeat (fleet, seen_ms) where seen_ms > 0;
create index heartbeat_back on heartbeat (fleet, machine) where back;
;
-- V51__unknown_tracks.sql
-- Where nobody knows what a machine has, nobody knows whether it is on track: null.
alter table machine alter column on_track drop not null;
alter table node alter column on_track drop not null;
alter table history alter column on_track drop not null;
;
-- V52__fleet_names.sql
-- Names of fleets follow one rule in all services. One that does not is called by its number.
update fleet set id = 'fleet-' || fleet where id !~ '^[A-Za-z0-9][A-Za-z0-9._-]{0,199}$';
;
-- V53__deferred_commands.sql
-- How often in a row a unit has given its command back: each time it waits longer before it is told again.
alter table unit add column deferrals integer not null default 0;
;
-- V54__channels.sql
-- How machines get a release, as names between blanks; null where nobody told: then every machine does.
alter table release add column channels text;
-- Where a machine looks for updates; null where nobody knows.
alter table machine add column update_source text;
;
-- V55__node_tallies.sql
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
;
-- V56__nodes_without_vote.sql
-- Nodes that never get a vote, a bit for each.
alter table cluster_state add column voteless bigint not null default 0;

-- A cluster that is entered again as before stays the same.
update cluster set fingerprint = left(fingerprint, -1) || ', withoutVote=null]';
;
-- V57__rollout_rings.sql
-- What the leader counted last, seven numbers for each ring: nobody has to read a large fleet's machines for it.
alter table rollout add column rings integer[];
;
-- V70__rollout_decisions.sql
-- Each state that a rollout has had. The leader writes rollouts by SQL and people through an entity: a trigger sees both.
create table rollout_decision (
    fleet integer not null,
    rollout text collate "C" not null,
    version integer not null,
    at integer not null,
    state text not null,
    reason text,
    primary key (fleet, rollout, version)
);

insert into rollout_decision select fleet, rollout, version, changed, state, reason from rollout;

create function note_rollout_decision() returns trigger language plpgsql as $$
declare
    kept_max constant integer := 200;
begin
    if tg_op = 'INSERT' or (old.state, old.reason) is distinct from (new.state, new.reason) then
        insert into rollout_decision values (new.fleet, new.rollout, new.version, new.changed, new.state, new.reason)
        on conflict do nothing;
        delete from rollout_decision
        where fleet = new.fleet and rollout = new.rollout and version <= new.version - kept_max;
    end if;
    return null;
end $$;

create trigger rollout_decided after insert or update on rollout for each row execute function note_rollout_decision();
;
-- V71__holds_and_slots.sql
-- What keeps units of a live fleet from beginning anything. All of it changes under the fleet's lock; times are real.

-- A hold covers the units that fit ring, cluster and role, as far as these are told.
create table hold (
    fleet integer not null,
    name text collate "C" not null,
    ring text,
    cluster text,
    role text,
    reason text not null,
    since timestamptz not null,
    until timestamptz,
    primary key (fleet, name)
);

-- Who may be down, one of a unit at most. By name: the Linux neighbours of a cluster are no machines of the fleet.
create table slot (
    fleet integer not null,
    machine text collate "C" not null,
    unit integer not null,
    holder text not null,
    granted timestamptz not null,
    until timestamptz not null,
    primary key (fleet, machine),
    unique (fleet, unit)
);

create table approval (
    fleet integer not null,
    rollout text collate "C" not null,
    reference text not null,
    approved timestamptz not null,
    primary key (fleet, rollout)
);
;
-- V72__webhooks.sql
-- Who is told what happens in a live fleet. `target` names secrets, and has none.
create table webhook (
    fleet integer not null,
    name text collate "C" not null,
    restarts boolean not null,
    target text not null,
    primary key (fleet, name)
);

-- The outbox. Triggers fill it in the transaction of the change, whoever makes that.
create table delivery (
    fleet integer not null,
    delivery bigint generated always as identity,
    webhook text collate "C" not null,
    event uuid not null default gen_random_uuid(),
    type text not null,
    subject text not null,
    data text not null,
    at timestamptz not null default now(),
    state text not null default 'PENDING',
    attempts integer not null default 0,
    due timestamptz not null default 'epoch',
    error text,
    -- what the receiver calls the ticket or the silence
    reference text,
    primary key (fleet, delivery)
);
create index delivery_due on delivery (fleet, webhook, due, delivery) where state = 'PENDING';
create index delivery_subject on delivery (fleet, webhook, subject, delivery);
create index delivery_at on delivery (at);

create function rollout_event(r rollout) returns text language sql stable as $$
    select json_build_object('product', r.product, 'month', r.month, 'state', r.state, 'reason', r.reason, 'rings', r.rings)::text
$$;

create function tell_rollout() returns trigger language plpgsql as $$
begin
    insert into delivery (fleet, webhook, type, subject, data)
    select w.fleet, w.name, 'rollout.' || case when tg_op = 'INSERT' then 'started' else lower(r.state) end, r.rollout,
        rollout_event(r)
    from webhook w join rollout r using (fleet)
    where w.fleet = new.fleet and not w.restarts and r.rollout = new.rollout;
    return null;
end $$;

-- At the commit: a rollout's counts are written after its state.
create constraint trigger rollout_started after insert on rollout initially deferred
    for each row when (new.state = 'RUNNING') execute function tell_rollout();
create constraint trigger rollout_moved after update on rollout initially deferred
    for each row when (new.state <> old.state) execute function tell_rollout();

create function tell_slot() returns trigger language plpgsql as $$
begin
    insert into delivery (fleet, webhook, type, subject, data)
    select fleet, name, case tg_op when 'DELETE' then 'restart.ended' else 'restart.planned' end,
        coalesce(new.machine, old.machine), json_build_object('until', new.until)::text
    from webhook where fleet = coalesce(new.fleet, old.fleet) and restarts;
    return null;
end $$;

create trigger slot_told after insert or update or delete on slot for each row execute function tell_slot();

create function tell_command() returns trigger language plpgsql as $$
begin
    insert into delivery (fleet, webhook, type, subject, data)
    select w.fleet, w.name, c.type, m.name, '{}'
    from webhook w,
        (values ('restart.ended', old.command_machine, old.command_restart),
                ('restart.planned', new.command_machine, new.command_restart)) c (type, machine, restart),
        lateral (select name from machine where fleet = w.fleet and machine = c.machine offset 0) m
    where w.fleet = new.fleet and w.restarts and c.restart order by c.type;
    return null;
end $$;

create trigger command_told after update of command on unit for each row
    when (new.live and new.command is distinct from old.command and (new.command_restart or old.command_restart))
    execute function tell_command();
;
-- V73__maintenance_runs.sql
-- Runs of Azure Update Manager, by their correlation id in lower case. `outcome` is what Azure said when one had ended.
create table maintenance_run (
    fleet integer not null,
    run text collate "C" not null,
    number bigint generated always as identity,
    starts timestamptz not null,
    ends timestamptz not null,
    cut_off timestamptz not null,
    subscriptions text[] not null,
    heard timestamptz not null,
    state text not null,
    reason text,
    outcome text,
    primary key (fleet, run)
);
create index maintenance_run_number on maintenance_run (fleet, number);
;
-- V74__attachments.sql
-- Files that go with each ticket of a fleet, such as the report of its rehearsal.
create table attachment (
    fleet integer not null,
    name text collate "C" not null,
    content bytea not null,
    sha256 text not null generated always as (encode(sha256(content), 'hex')) stored,
    primary key (fleet, name)
);
;
-- R__audit_trail.sql
-- Repeatable, because each service numbers its own migrations. Whatever is added here has to be harmless a second time.

-- The last entry. Whoever appends holds this row's lock, so entries are committed in the order of their numbers.
create table if not exists audit_head (
    one    boolean primary key default true check (one),
    number bigint not null,
    hash   text not null
) with (fillfactor = 50);
insert into audit_head (number, hash) values (0, '') on conflict do nothing;

-- What filters go by is derived from the text that is hashed: no entry can be hidden from them without breaking the chain.
create table if not exists audit_entry (
    number bigint primary key,
    hash   text not null,
    event  text not null,
    at     text collate "C" generated always as (event::json ->> 'at') stored,
    caller text generated always as (event::json ->> 'caller') stored,
    -- by its name: entries outlive their fleet
    fleet_name text generated always as (event::json ->> 'fleet') stored
);

create or replace function refuse_audit_change() returns trigger language plpgsql as $$
begin
    raise exception 'the audit trail is append-only';
end $$;

create or replace trigger append_only before update or delete or truncate on audit_entry
    for each statement execute function refuse_audit_change();
;
-- R__audited_state.sql
-- What the audit trail shows of each kind that @Audited names. Columns are named one by one, so that no secret slips in.
-- $1 the kind, $2 the fleet, $3 the keys that the request names, $4 when it began.
create or replace function audited_state(text, text, text[], timestamptz) returns table (key text, shown json)
language plpgsql stable set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
begin
    case $1
    when 'fleet' then return query
        select $2, to_json(s) from (
            select coalesce(edited, definition)::json as definition, real_ms, fleet_ms, factor
            from fleet left join live_fleet using (fleet) where id = $2) s;
    when 'entitlements' then return query
        select $2, to_json(s) from (select entitlements as revision from fleet where id = $2) s;
    when 'cluster' then return query
        select k, to_json(s) from fleet f, unnest($3) k, lateral (
            select witness, roles, nodes, window_text from cluster where fleet = f.fleet and name = k offset 0) s
        where f.id = $2;
    when 'machine' then return query
        select k, to_json(s) from fleet f, unnest($3) k, lateral (
            select product, roles, window_text, baseline, update_source,
                (select fix from node n where n.fleet = m.fleet and n.machine = m.machine)
            from machine m where fleet = f.fleet and name = k offset 0) s
        where f.id = $2;
    when 'rollout' then return query
        select $3[1], to_json(s) from (
            select r.state, r.reason from fleet f join rollout r using (fleet) where f.id = $2 and r.rollout = $3[1]) s;
    when 'hold' then return query
        select s.name::text collate "default", to_json(s) from (
            select h.name, ring, cluster, role, reason, until from fleet f join hold h using (fleet) where f.id = $2) s;
    when 'slot' then return query
        select $3[1], to_json(s) from (
            select holder, granted, until from fleet f join slot using (fleet) where f.id = $2 and machine = $3[1]) s;
    when 'approval' then return query
        select $3[1], to_json(s) from (
            select reference from fleet f join approval using (fleet) where f.id = $2 and rollout = $3[1]) s;
    when 'webhook' then return query
        select $3[1], target::json from fleet f join webhook w using (fleet) where f.id = $2 and w.name = $3[1];
    when 'attachment' then return query
        select $3[1], json_build_object('sha256', a.sha256)
        from fleet f join attachment a using (fleet) where f.id = $2 and a.name = $3[1];
    when 'delivery' then return query
        select $3[1], to_json(s) from (
            select webhook, type, subject, state from fleet f join delivery d using (fleet)
            where f.id = $2 and d.delivery = $3[1]::bigint) s;
    when 'release' then return query
        select s.product || '/' || s.kb, to_json(s) from (
            select product, kb, month, release_date, kind, build, revision, planned, restart, track, baseline, channels,
                confidence, source, note
            from release) s;
    when 'package' then return query
        select s.sha256, to_json(s) from (
            select sha256, product, kb, signer, replaced from package where lower(product || '/' || kb) = lower($3[1])) s;
    end case;
end $$;

-- What happens within the fleet of a rehearsal changes no machine. $1 the kind, $2 the fleet.
create or replace function is_audited(text, text) returns boolean language sql stable as $$
    select $1 = 'fleet' or not exists (
        select from fleet f where id = $2 and not exists (select from live_fleet l where l.fleet = f.fleet))
$$;
;
reset role;
-- no trigger fires, and the order of tables does not matter
set session_replication_role = replica;
truncate approval, attachment, audit_entry, audit_head, catalogue_version, cluster, cluster_state, delivery, departed_machine, entitlement, fleet, flyway_schema_history, heartbeat, history, hold, leadership, live_fleet, machine, maintenance_run, node, node_tally, open_command, package, package_key, pending_report, release, report_tally, ring_progress, rollout, rollout_decision, slot, unit, unit_due, unit_hold, webhook;
COPY audit_entry (number, hash, event) FROM stdin;
1	619dd6eb8b7a4d56567dea4901d77b933328c6d8c94d0725b4930c9d7bc78a2d	{"at":"2026-12-26T05:45:09.067Z","request":"8a109c0b-dd2a-4d82-9e8c-5113e9861b59","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/releases","fleet":null,"kind":"release"}
2	48511d2f3e8888639dee8ba80deab7299ced86cb0ebde12df7cb59a09e439525	{"at":"2026-12-26T05:45:09.837Z","request":"8a109c0b-dd2a-4d82-9e8c-5113e9861b59","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/releases","fleet":null,"kind":"release","changes":[{"key":"windows-server-2022-azure-edition/KB9100001","before":null,"after":{"product":"windows-server-2022-azure-edition","kb":"KB9100001","month":"2031-03","release_date":"2031-03-11","kind":"CUMULATIVE","build":20348,"revision":9001,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":null,"channels":null,"confidence":"assumed","source":"compatibility test","note":"Größe: \\"1\\""}}]}
3	5226758ef1eefa0389b689a5a05e8b49908939fd9623defa1d02e53994145df8	{"at":"2026-12-26T05:45:12.106Z","request":"53f96719-9446-4b0e-97ea-28084f4b5e5b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting","fleet":"restarting","kind":"fleet"}
4	5886feb4d05d6775dd24a1f58bdc13b6b557f70a54d3a48b58e1ed44070a58ea	{"at":"2026-12-26T05:45:12.286Z","request":"53f96719-9446-4b0e-97ea-28084f4b5e5b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting","fleet":"restarting","kind":"fleet","changes":[{"key":"restarting","before":null,"after":{"definition":{"strategy":"CUMULATIVE","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"failureGate":{"number":1,"sharePercent":null}},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263912132,"fleet_ms":1739296740000,"factor":0}}]}
5	6a2dd8e73d75ef78373489580c9d645f62d9aeaa0dfcfb3e955d3d8c05d63762	{"at":"2026-12-26T05:45:12.403Z","request":"3532800a-5f7e-4529-b03f-64ada17eb38c","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/clusters","fleet":"restarting","kind":"cluster"}
6	b51d30ae63b9a41584b9dd365840567d7c4278d63b27086afa102a3b7916b126	{"at":"2026-12-26T05:45:12.975Z","request":"3532800a-5f7e-4529-b03f-64ada17eb38c","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/clusters","fleet":"restarting","kind":"cluster","changes":[{"key":"sql","before":null,"after":{"witness":"cloud","roles":["sql-ag:2"],"nodes":["sql-1","sql-2","sql-3"],"window_text":null}}]}
7	670060d7e985c3e6064a85ef1830172cca1a819f23664805faa8c6c8df6e0e79	{"at":"2026-12-26T05:45:13.109Z","request":"eb97fd3d-39f9-4265-9060-2d888ed0f006","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/machines","fleet":"restarting","kind":"machine"}
8	8bfe7eb540e639b274d3ca930bd4a27ac019c64f1fcf54e9884e160624ed4312	{"at":"2026-12-26T05:45:20.554Z","request":"eb97fd3d-39f9-4265-9060-2d888ed0f006","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/machines","fleet":"restarting","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"product":"windows-server-2025","roles":"","window_text":null,"baseline":"KB5050009","update_source":null,"fix":0}},{"key":"sql-2","before":null,"after":{"product":"windows-server-2025","roles":"","window_text":null,"baseline":"KB5050009","update_source":null,"fix":0}},{"key":"sql-3","before":null,"after":{"product":"windows-server-2025","roles":"","window_text":null,"baseline":"KB5050009","update_source":null,"fix":0}}]}
9	42b33f85fd1c9d273d3fa46c6f01bcfa56904bd9fe5d0506712aac3adaf536e4	{"at":"2026-12-26T05:45:20.635Z","request":"c892c5da-5da5-46f1-bd01-8eb6c5c9abef","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/clock","fleet":"restarting","kind":"fleet"}
10	7678cfaa7a542184962eaa16a328950d40c189e025ed32af64a3110464517155	{"at":"2026-12-26T05:45:20.666Z","request":"c892c5da-5da5-46f1-bd01-8eb6c5c9abef","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/clock","fleet":"restarting","kind":"fleet","changes":[{"key":"restarting","before":{"definition":{"strategy":"CUMULATIVE","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"failureGate":{"number":1,"sharePercent":null}},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263912132,"fleet_ms":1739296740000,"factor":0},"after":{"definition":{"strategy":"CUMULATIVE","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"failureGate":{"number":1,"sharePercent":null}},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263920646,"fleet_ms":1739296740000,"factor":60}}]}
11	75a2a4a9ceae4b314ae80089cb3286d74edae3f9fff1f37d79fb3cb5f14c3232	{"at":"2026-12-26T05:45:22.936Z","request":"a1a4d471-7ed3-4da7-b876-d50c3170e452","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/clock","fleet":"restarting","kind":"fleet"}
32	ea478e593040586ad9d310b7d0e6ecc1bfe5d5961d3816289209f62a6c1880ba	{"at":"2026-12-26T05:45:31.047Z","request":"0d64e0ba-ddfd-41ff-9982-6f0d08c57cfc","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-CUMULATIVE","fleet":"r313ed91e22e3-CUMULATIVE","kind":"fleet"}
42	9720b877a2bbd4d93ae35654f6e7fa2703552fbcf1385c7306c16bb0b7ab33f6	{"at":"2026-12-26T05:45:35.175Z","request":"8ae8b21d-d9f1-40a8-8a76-43a0271eb354","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet"}
12	806d063636041c44a4d1b1b0ca5209422ef3281d28d7bef79cfbc20539be60a3	{"at":"2026-12-26T05:45:22.961Z","request":"a1a4d471-7ed3-4da7-b876-d50c3170e452","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/restarting/clock","fleet":"restarting","kind":"fleet","changes":[{"key":"restarting","before":{"definition":{"strategy":"CUMULATIVE","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"failureGate":{"number":1,"sharePercent":null}},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263920646,"fleet_ms":1739296740000,"factor":60},"after":{"definition":{"strategy":"CUMULATIVE","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"failureGate":{"number":1,"sharePercent":null}},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263922958,"fleet_ms":1739296878720,"factor":0}}]}
13	67f35d0d448b00604d122bb7b32e7a7b39ea801a32112515bdaad2d29bfca57b	{"at":"2026-12-26T05:45:23.122Z","request":"0d8dd1cf-24f8-4376-926b-77d4c477f4ee","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet"}
14	836229c9407580ad2317addc73315733c744113d0b4db6ee94efc5afc3d1e132	{"at":"2026-12-26T05:45:23.144Z","request":"0d8dd1cf-24f8-4376-926b-77d4c477f4ee","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":null,"after":{"definition":{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263923132,"fleet_ms":1739296740000,"factor":0}}]}
15	ea2af7faea4f832121c7fe88321cf7e5d06957141e90ea133afc0768def63ea6	{"at":"2026-12-26T05:45:23.183Z","request":"3cdd442e-864c-44d2-b2ae-dab30b910c4b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine"}
16	233a9ea484c820cd3a7aad57a7f61a8cb2c0973f6905ef204bc5bb8927d428dd	{"at":"2026-12-26T05:45:23.270Z","request":"3cdd442e-864c-44d2-b2ae-dab30b910c4b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"product":"windows-server-2025","roles":"","window_text":null,"baseline":"KB5050009","update_source":null,"fix":0}},{"key":"web-2","before":null,"after":{"product":"windows-server-2025","roles":"","window_text":null,"baseline":"KB5050009","update_source":null,"fix":0}}]}
17	263f5192ca5cae61b9f83733b6d819bfac48ee32073cab332b5ba7e89e71bbe6	{"at":"2026-12-26T05:45:23.320Z","request":"81752e44-69bc-4623-915f-ca5c8ebcf09b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/entitlements","fleet":"hotpatching","kind":"entitlements"}
18	1873610401906de7c86e6d03c4b95dfd787d9f56c57a3e444a22306dd7dae78e	{"at":"2026-12-26T05:45:23.630Z","request":"81752e44-69bc-4623-915f-ca5c8ebcf09b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/entitlements","fleet":"hotpatching","kind":"entitlements","changes":[{"key":"hotpatching","before":{"revision":0},"after":{"revision":1}}]}
19	97d723fcc2e5ccac26e15f193b9bd880a4416799df9314e0c6663c7931afe357	{"at":"2026-12-26T05:45:23.688Z","request":"5ca7c84b-0f45-4e9f-a8b6-8667ba2696dc","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/clock","fleet":"hotpatching","kind":"fleet"}
20	b067b8dc84d9992b247c8114ecf9a44aa3b516195dd77ca1e848cc45fad4e354	{"at":"2026-12-26T05:45:23.720Z","request":"5ca7c84b-0f45-4e9f-a8b6-8667ba2696dc","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/clock","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":{"definition":{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263923132,"fleet_ms":1739296740000,"factor":0},"after":{"definition":{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263923705,"fleet_ms":1739296740000,"factor":60}}]}
21	5592149eabb431b92d4a86fb3aed7a7d1bfa6d83ddeb079ae416896b6edeb131	{"at":"2026-12-26T05:45:25.393Z","request":"59202bc5-f01c-4ef7-b510-8d3d38caa25f","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/clock","fleet":"hotpatching","kind":"fleet"}
37	858b1e9fb80b076eb6606d045d3e9dbb4572c8f2b548ae3122dd0e84d24a238a	{"at":"2026-12-26T05:45:34.838Z","request":"e844e83f-9ef6-4aa8-9cf6-33b96fd26884","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet"}
22	ea1b12e81e9527492eaf194c0d31c31a42a19dc6b3e1198e9cf90c9262a3df82	{"at":"2026-12-26T05:45:25.414Z","request":"59202bc5-f01c-4ef7-b510-8d3d38caa25f","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/clock","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":{"definition":{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263923705,"fleet_ms":1739296740000,"factor":60},"after":{"definition":{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}},"real_ms":1798263925403,"fleet_ms":1739296841880,"factor":0}}]}
23	b4859b187fc66b0faf7f8da2e4bf8ea74c12ffc5ed14751e4430d79bcc911605	{"at":"2026-12-26T05:45:25.451Z","request":"52ec6644-6f95-41ee-baf5-7e1a568d286e","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/planned","fleet":"planned","kind":"fleet"}
24	943da00f458460c8d6144608efa655550bf5709c99f8622b0bd5ef9ce4c52b8f	{"at":"2026-12-26T05:45:25.530Z","request":"52ec6644-6f95-41ee-baf5-7e1a568d286e","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/planned","fleet":"planned","kind":"fleet","changes":[{"key":"planned","before":null,"after":{"definition":{"strategy":"HOTPATCH","from":"2025-01","to":"2025-12","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"canary","sharePercent":5.0,"soakMinutes":1440},{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-20","kind":"BASELINE","kb":"KB9000001","build":26100,"revision":4200,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000001","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
25	8c6c48a80282dca10d5578bf23317e58310a3c4ecd3fea3884c16c06d4785b26	{"at":"2026-12-26T05:45:25.763Z","request":"2b5c21e8-d4f9-4471-929d-a737748f2fe2","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet"}
26	29f5ad703cb4fe8246f44ec66d6ad7b509abab8e3b6d6d51b9b7470a0956c1bf	{"at":"2026-12-26T05:45:25.790Z","request":"2b5c21e8-d4f9-4471-929d-a737748f2fe2","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet","changes":[{"key":"onboarding","before":null,"after":{"definition":{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"approvalRequired":true},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-01T00:00:00Z","factor":0.0}},"real_ms":1798263925771,"fleet_ms":1738368000000,"factor":0}}]}
27	ff411970e037186bdfc5d1a8476c45489562fa4e398748c92e6d85650094f2e1	{"at":"2026-12-26T05:45:25.875Z","request":"0173bb71-a29e-464b-a945-a697ffb96944","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding/holds/accounts","fleet":"onboarding","kind":"hold"}
28	753608bdd540ae150b3d79c2d7980cb7f9e2a6a8ec67c859ff1ae5fe3891f6ee	{"at":"2026-12-26T05:45:25.934Z","request":"0173bb71-a29e-464b-a945-a697ffb96944","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding/holds/accounts","fleet":"onboarding","kind":"hold","changes":[{"key":"accounts","before":null,"after":{"name":"accounts","ring":null,"cluster":null,"role":null,"reason":"annual accounts","until":null}}]}
29	cde927940ba81d7085ddf30cd009650e6364e63fad13c17c5062731da0c18fe2	{"at":"2026-12-26T05:45:30.958Z","request":"2210ac36-6e8b-4986-b814-5c56b6d11c56","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet"}
30	98997c18f256c3c3ed618a53091a98fd29020c2b13e22865efdd549f667d9754	{"at":"2026-12-26T05:45:30.965Z","request":"9d995d4f-7189-4022-bc5b-166253f17b72","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet"}
31	590103c44bdcc5d90736c96ec0e52d6c936a3866e1ffe122957e510bf95687af	{"at":"2026-12-26T05:45:30.994Z","request":"2210ac36-6e8b-4986-b814-5c56b6d11c56","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH","before":null,"after":{"definition":{"strategy":"HOTPATCH","from":"2025-01","to":"2025-02","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-20","kind":"BASELINE","kb":"KB9000002","build":26100,"revision":3300,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000002","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
33	ff4f760680c1c83d0442b8b26236d822ae9b20e65c5abb959ac2bd9c10bac438	{"at":"2026-12-26T05:45:31.162Z","request":"9d995d4f-7189-4022-bc5b-166253f17b72","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","before":null,"after":{"definition":{"strategy":"HOTPATCH_AFTER_FIXES","from":"2025-01","to":"2025-02","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-20","kind":"BASELINE","kb":"KB9000002","build":26100,"revision":3300,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000002","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
34	fc90716e0d0c71b60e70ad53e51545c3505d4d5f47911fc814598ff429a7ffc6	{"at":"2026-12-26T05:45:31.194Z","request":"0d64e0ba-ddfd-41ff-9982-6f0d08c57cfc","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-CUMULATIVE","fleet":"r313ed91e22e3-CUMULATIVE","kind":"fleet","changes":[{"key":"r313ed91e22e3-CUMULATIVE","before":null,"after":{"definition":{"strategy":"CUMULATIVE","from":"2025-01","to":"2025-02","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-20","kind":"BASELINE","kb":"KB9000002","build":26100,"revision":3300,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000002","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
35	6533e3f388c9fcca2d13389a2089b8fbc32f7fd95b5e89e5b831f0f32c2821ae	{"at":"2026-12-26T05:45:34.558Z","request":"adfb0749-c320-4b6d-bea0-6843a9d8d5d7","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet"}
36	6691c059eab40c7dca6d6da5ff8c805a578214071c2e41957b698fd65937dff4	{"at":"2026-12-26T05:45:34.648Z","request":"adfb0749-c320-4b6d-bea0-6843a9d8d5d7","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH","before":{"definition":{"strategy":"HOTPATCH","from":"2025-01","to":"2025-02","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-20","kind":"BASELINE","kb":"KB9000002","build":26100,"revision":3300,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000002","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
40	e8cb9119056563de37aa05e1527f4864200d43e22f08a9e58b97346777388403	{"at":"2026-12-26T05:45:35.144Z","request":"84cc94c8-bb06-43ee-889f-30cd1f074b93","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet"}
43	de374501d1a537d0098e2b64241d1357d599e5d4551ca97f116d8ff910e5a25d	{"at":"2026-12-26T05:45:35.226Z","request":"84cc94c8-bb06-43ee-889f-30cd1f074b93","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH","before":null,"after":{"definition":{"strategy":"HOTPATCH","from":"2025-01","to":"2025-01","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
45	93ab9b0f11d3c8101989c6c81363d4ae326c55afbdf44dd9770db9ef2f64dc9f	{"at":"2026-12-26T05:45:35.284Z","request":"2d250759-0d51-4933-8a2d-9a9f1749fbbc","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-CUMULATIVE","fleet":"rc732cf919a29-CUMULATIVE","kind":"fleet","changes":[{"key":"rc732cf919a29-CUMULATIVE","before":null,"after":{"definition":{"strategy":"CUMULATIVE","from":"2025-01","to":"2025-01","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
38	b0b0ddcef1f333fd4c5eb539c4474a7d6d8cd3c40de58dfb93cb36091200b898	{"at":"2026-12-26T05:45:34.929Z","request":"e844e83f-9ef6-4aa8-9cf6-33b96fd26884","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","before":{"definition":{"strategy":"HOTPATCH_AFTER_FIXES","from":"2025-01","to":"2025-02","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-20","kind":"BASELINE","kb":"KB9000002","build":26100,"revision":3300,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000002","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
39	072ee3ede45124863ad3b3370e79e1fadb485b3a024a3ce28560f86f8f50fb85	{"at":"2026-12-26T05:45:35.126Z","request":"8ff6b20c-e7c7-4229-9e7e-dd392dcfff62","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-CUMULATIVE","fleet":"r313ed91e22e3-CUMULATIVE","kind":"fleet"}
41	6d65281aed5903459402f1a7fee033a56ca7067a9313de86c181e1ca9d1cf1dc	{"at":"2026-12-26T05:45:35.147Z","request":"2d250759-0d51-4933-8a2d-9a9f1749fbbc","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-CUMULATIVE","fleet":"rc732cf919a29-CUMULATIVE","kind":"fleet"}
46	f9ccba61e375b0f5b660aeddcde2588af5713e0a29d321a67b37a40549092338	{"at":"2026-12-26T05:45:35.252Z","request":"8ae8b21d-d9f1-40a8-8a76-43a0271eb354","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH_AFTER_FIXES","before":null,"after":{"definition":{"strategy":"HOTPATCH_AFTER_FIXES","from":"2025-01","to":"2025-01","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[]},"real_ms":null,"fleet_ms":null,"factor":null}}]}
47	da9536722f18889f241182d3b7d7abcb53286c632565669bf65d26fc032f648b	{"at":"2026-12-26T05:45:36.875Z","request":"97a31f62-9f18-484c-8a8d-62f6b7972911","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet"}
48	a9d29aee6f5d7dde87a9db713c9fd83ad9ad5c762ac98c0ccb8a66a1cad5f549	{"at":"2026-12-26T05:45:36.917Z","request":"97a31f62-9f18-484c-8a8d-62f6b7972911","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH","before":{"definition":{"strategy":"HOTPATCH","from":"2025-01","to":"2025-01","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[]},"real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
49	9be37a99473d4d2467871ce673204fb96ce2a788ba1618f5bf09d15666c1def6	{"at":"2026-12-26T05:45:37.037Z","request":"2c88d825-0369-4405-aff8-aef12d286e97","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet"}
50	11fb2a1fbf9832d4d320cc984bb92637549feccfe5e0eecbc39ca8dfc998cbc6	{"at":"2026-12-26T05:45:37.075Z","request":"2c88d825-0369-4405-aff8-aef12d286e97","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH_AFTER_FIXES","before":{"definition":{"strategy":"HOTPATCH_AFTER_FIXES","from":"2025-01","to":"2025-01","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[]},"real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
51	addcf332969d5915019ccd5adeac2c92200e9818d7eca52acc6e45b38d999298	{"at":"2026-12-26T05:45:37.163Z","request":"f0380bf7-9b47-48f5-9f59-4e5eab39fed3","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-CUMULATIVE","fleet":"rc732cf919a29-CUMULATIVE","kind":"fleet"}
52	c127a5f376a7a0f5a43dd346665af25f68ad8fe1f8338bd553d50b9e44506baa	{"at":"2026-12-26T05:45:37.199Z","request":"f0380bf7-9b47-48f5-9f59-4e5eab39fed3","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-CUMULATIVE","fleet":"rc732cf919a29-CUMULATIVE","kind":"fleet","changes":[{"key":"rc732cf919a29-CUMULATIVE","before":{"definition":{"strategy":"CUMULATIVE","from":"2025-01","to":"2025-01","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[]},"real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
44	5f187cfa581623d92be00de7ebd01810b3f2e717a3acf0d0835e91ac9b4e4428	{"at":"2026-12-26T05:45:35.246Z","request":"8ff6b20c-e7c7-4229-9e7e-dd392dcfff62","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-CUMULATIVE","fleet":"r313ed91e22e3-CUMULATIVE","kind":"fleet","changes":[{"key":"r313ed91e22e3-CUMULATIVE","before":{"definition":{"strategy":"CUMULATIVE","from":"2025-01","to":"2025-02","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-20","kind":"BASELINE","kb":"KB9000002","build":26100,"revision":3300,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000002","confidence":"assumed","source":"what-if","note":null,"channels":null}]},"real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
\.
COPY audit_head (one, number, hash) FROM stdin;
t	52	c127a5f376a7a0f5a43dd346665af25f68ad8fe1f8338bd553d50b9e44506baa
\.
COPY catalogue_version (one, version) FROM stdin;
t	3
\.
COPY cluster (fleet, unit, name, witness, roles, nodes, window_text, fingerprint, version) FROM stdin;
1	1	sql	cloud	{sql-ag:2}	{sql-1,sql-2,sql-3}	\N	ClusterBody[cluster=sql, witness=cloud, clusteredRoles=[RoleBody[type=sql-ag, count=2]], window=null, nodes=[sql-1, sql-2, sql-3], withoutVote=null]	0
3	1	files	none	{generic:2}	{files-1,files-2}	saturday 22:00 6 Europe/Berlin	ClusterBody[cluster=files, witness=null, clusteredRoles=null, window=WindowBody[day=saturday, daysAfterPatchTuesday=null, start=22:00, hours=6, zone=Europe/Berlin], nodes=[files-1, files-2], withoutVote=null]	0
\.
COPY cluster_state (fleet, unit, nodes, witness, up, votes, witness_votes, basis, basis_witness, changed, running, lost_since, lost_minutes, losses, down_max, work, work_window, overruns, restart_position, restart_from, restart_to, voteless) FROM stdin;
1	1	3	t	7	7	f	7	f	0	t	-1	0	0	1	28988280	0	0	2	28988280	28988281	0
3	1	2	f	3	1	f	1	f	0	t	-1	0	0	0	0	0	0	0	0	0	0
\.
COPY entitlement (fleet, machine, valid_from, valid_until, hotpatch, gates, revision) FROM stdin;
2	1	28988220	28989660	t		1
2	2	28988220	28989660	t		1
\.
COPY fleet (fleet, id, definition, releases, started, clock, cursor, swept, units, machines, topology, entitlements, ringed, version, edited) FROM stdin;
1	restarting	{"strategy":"CUMULATIVE","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"failureGate":{"number":1,"sharePercent":null}},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}}		28988279	28988282	2	0	1	3	2	0	-1	0	\N
2	hotpatching	{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-11T17:59:00Z","factor":0.0}}		28988279	28988281	2	0	2	2	1	1	-1	0	\N
3	planned	{"strategy":"HOTPATCH","from":"2025-01","to":"2025-12","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"canary","sharePercent":5.0,"soakMinutes":1440},{"name":"broad","sharePercent":100.0,"soakMinutes":0}]},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-20","kind":"BASELINE","kb":"KB9000001","build":26100,"revision":4200,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000001","confidence":"assumed","source":"what-if","note":null,"channels":null}]}	[{"product":"windows-11-24h2","month":"2024-10","releaseDate":"2024-10-08","kind":"CUMULATIVE","kb":"KB5044284","build":26100,"revision":2033,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":null,"confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"26100.2033 is the x64 minimum build for client hotpatch in Mondoo's rule set  and in an older revision of the MS page","channels":null},{"product":"windows-11-24h2","month":"2024-11","releaseDate":"2024-11-12","kind":"CUMULATIVE","kb":"KB5046617","build":26100,"revision":2314,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":null,"confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2024-12","releaseDate":"2024-12-10","kind":"CUMULATIVE","kb":"KB5048667","build":26100,"revision":2605,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":null,"confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-01","releaseDate":"2025-01-14","kind":"BASELINE","kb":"KB5050009","build":26100,"revision":2894,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5050009","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)","channels":null},{"product":"windows-11-24h2","month":"2025-02","releaseDate":"2025-02-11","kind":"CUMULATIVE","kb":"KB5051987","build":26100,"revision":3194,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5050009","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-03","releaseDate":"2025-03-11","kind":"CUMULATIVE","kb":"KB5053598","build":26100,"revision":3476,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5050009","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-04","releaseDate":"2025-04-08","kind":"BASELINE","kb":"KB5055523","build":26100,"revision":3775,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5055523","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)","channels":null},{"product":"windows-11-24h2","month":"2025-05","releaseDate":"2025-05-13","kind":"CUMULATIVE","kb":"KB5058411","build":26100,"revision":4061,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055523","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-05","releaseDate":"2025-05-13","kind":"HOTPATCH","kb":"KB5058497","build":26100,"revision":3981,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5055523","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"same KB and build as WS2025","channels":null},{"product":"windows-11-24h2","month":"2025-05","releaseDate":"2025-05-13","kind":"OUT_OF_BAND","kb":"KB5061096","build":null,"revision":null,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5055523","confidence":"uncertain","source":"articles quoting Microsoft support pages","note":"separate PowerShell-component HOTPATCH published on Patch Tuesday; '26100 build family', product list and build not verified","channels":null},{"product":"windows-11-24h2","month":"2025-06","releaseDate":"2025-06-10","kind":"HOTPATCH","kb":"KB5060841","build":26100,"revision":4270,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5055523","confidence":"secondary","source":"report on the release notes titled Windows 11 Enterprise LTSC 2024","note":"same KB and build as WS2025","channels":null},{"product":"windows-11-24h2","month":"2025-06","releaseDate":"2025-06-10","kind":"CUMULATIVE","kb":"KB5060842","build":26100,"revision":4349,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055523","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-07","releaseDate":"2025-07-08","kind":"BASELINE","kb":"KB5062553","build":26100,"revision":4652,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5062553","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)","channels":null},{"product":"windows-11-24h2","month":"2025-08","releaseDate":"2025-08-12","kind":"CUMULATIVE","kb":"KB5063878","build":26100,"revision":4946,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062553","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-08","releaseDate":"2025-08-12","kind":"HOTPATCH","kb":"KB5064010","build":26100,"revision":4851,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5062553","confidence":"uncertain","source":"inferred: the other five client hotpatches of 2025 share KB and build with WS2025","note":"same KB and build as WS2025","channels":null},{"product":"windows-11-24h2","month":"2025-09","releaseDate":"2025-09-09","kind":"CUMULATIVE","kb":"KB5065426","build":26100,"revision":6584,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062553","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-09","releaseDate":"2025-09-09","kind":"HOTPATCH","kb":"KB5065474","build":26100,"revision":6508,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5062553","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"same KB and build as WS2025; brought the PSDirect regression","channels":null},{"product":"windows-11-24h2","month":"2025-09","releaseDate":null,"kind":"OUT_OF_BAND","kb":"KB5066360","build":null,"revision":null,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5062553","confidence":"uncertain","source":"articles quoting Microsoft support pages","note":"'Security Update for Windows PowerShell (Hotpatch)': fixes PSDirect between hotpatched host and guest; date not found; applies to Windows 11 24H2 and WS2025","channels":null},{"product":"windows-11-24h2","month":"2025-10","releaseDate":"2025-10-14","kind":"BASELINE","kb":"KB5066835","build":26100,"revision":6899,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5066835","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)","channels":null},{"product":"windows-11-24h2","month":"2025-10","releaseDate":"2025-10-20","kind":"OUT_OF_BAND","kb":"KB5070773","build":26100,"revision":6901,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":null,"channels":null},{"product":"windows-11-24h2","month":"2025-11","releaseDate":"2025-11-11","kind":"CUMULATIVE","kb":"KB5068861","build":26100,"revision":7171,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2025-11","releaseDate":"2025-11-11","kind":"HOTPATCH","kb":"KB5068966","build":26100,"revision":7092,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5066835","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"25H2 twin 26200.7092; re-offered in a loop on 25H2 until KB5072753","channels":null},{"product":"windows-11-24h2","month":"2025-11","releaseDate":"2025-11-20","kind":"OUT_OF_BAND","kb":"KB5072753","build":26200,"revision":7093,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5066835","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"out-of-band HOTPATCH for 25H2: ends the reinstall loop of KB5068966; no restart","channels":null},{"product":"windows-11-24h2","month":"2025-12","releaseDate":"2025-12-09","kind":"HOTPATCH","kb":"KB5072014","build":26100,"revision":7392,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5066835","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"25H2 twin 26200.7392","channels":null},{"product":"windows-11-24h2","month":"2025-12","releaseDate":"2025-12-09","kind":"CUMULATIVE","kb":"KB5072033","build":26100,"revision":7462,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2026-01","releaseDate":"2026-01-13","kind":"BASELINE","kb":"KB5074109","build":26100,"revision":7623,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"25H2 twin is 26200.7623","channels":null},{"product":"windows-11-24h2","month":"2026-01","releaseDate":"2026-01-17","kind":"OUT_OF_BAND","kb":"KB5077744","build":26100,"revision":7627,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":null,"channels":null},{"product":"windows-11-24h2","month":"2026-01","releaseDate":"2026-01-24","kind":"OUT_OF_BAND","kb":"KB5078127","build":26100,"revision":7628,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":null,"channels":null},{"product":"windows-11-24h2","month":"2026-02","releaseDate":"2026-02-10","kind":"CUMULATIVE","kb":"KB5077181","build":26100,"revision":7840,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2026-02","releaseDate":"2026-02-10","kind":"HOTPATCH","kb":"KB5077212","build":26100,"revision":7781,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5074109","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"25H2 twin 26200.7781","channels":null},{"product":"windows-11-24h2","month":"2026-03","releaseDate":"2026-03-10","kind":"HOTPATCH","kb":"KB5079420","build":26100,"revision":7979,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5074109","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"25H2 twin 26200.7979","channels":null},{"product":"windows-11-24h2","month":"2026-03","releaseDate":"2026-03-10","kind":"CUMULATIVE","kb":"KB5079473","build":26100,"revision":8037,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2026-03","releaseDate":"2026-03-13","kind":"OUT_OF_BAND","kb":"KB5084597","build":26100,"revision":7982,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5074109","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"out-of-band HOTPATCH for RRAS RCE (CVE-2026-25172, -25173, -26111); 25H2 twin 26200.7982","channels":null},{"product":"windows-11-24h2","month":"2026-03","releaseDate":"2026-03-16","kind":"OUT_OF_BAND","kb":"KB5084897","build":null,"revision":null,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5074109","confidence":"uncertain","source":"articles quoting Microsoft support pages","note":"out-of-band HOTPATCH; build not found","channels":null},{"product":"windows-11-24h2","month":"2026-03","releaseDate":"2026-03-21","kind":"OUT_OF_BAND","kb":"KB5085516","build":26100,"revision":8039,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":null,"channels":null},{"product":"windows-11-24h2","month":"2026-03","releaseDate":"2026-03-31","kind":"OUT_OF_BAND","kb":"KB5086672","build":26100,"revision":8117,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5074109","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":null,"channels":null},{"product":"windows-11-24h2","month":"2026-04","releaseDate":"2026-04-14","kind":"BASELINE","kb":"KB5083769","build":26100,"revision":8246,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5083769","confidence":"primary","source":"DataForNerds build numbers, cross-checked with Microsoft release information","note":"25H2 twin is 26200.8246","channels":null},{"product":"windows-11-24h2","month":"2026-05","releaseDate":"2026-05-12","kind":"HOTPATCH","kb":"KB5089466","build":26100,"revision":8390,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5083769","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"first month with tenant-wide default-on in Autopatch; 25H2 twin 26200.8390","channels":null},{"product":"windows-11-24h2","month":"2026-05","releaseDate":"2026-05-12","kind":"CUMULATIVE","kb":"KB5089549","build":26100,"revision":8457,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5083769","confidence":"secondary","source":"three independent reports of the May 2026 Patch Tuesday","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-11-24h2","month":"2026-06","releaseDate":"2026-06-09","kind":"BASELINE","kb":"KB5094126","build":26100,"revision":8655,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB5094126","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"UNPLANNED baseline (June is normally a hotpatch month)","channels":null},{"product":"windows-11-24h2","month":"2026-07","releaseDate":"2026-07-14","kind":"BASELINE","kb":"KB5101650","build":26100,"revision":8875,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5101650","confidence":"secondary","source":"MSRC CVRF data","note":"KB and build come from two different sources; pairing plausible, not seen in one source","channels":null},{"product":"windows-11-24h2","month":"2026-07","releaseDate":"2026-07-18","kind":"OUT_OF_BAND","kb":"KB5121768","build":26200,"revision":8893,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5101650","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"out-of-band HOTPATCH; another source describes it as the LTSC 2024 variant of the Dell driver fix KB5121767","channels":null},{"product":"windows-11-24h2","month":"2026-08","releaseDate":"2026-08-11","kind":"HOTPATCH","kb":"KB5120994","build":26100,"revision":9106,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5101650","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"calendar row seen for 25H2 (26200.9106); 24H2 revision by observation","channels":null},{"product":"windows-11-24h2","month":"2026-08","releaseDate":"2026-08-11","kind":"CUMULATIVE","kb":"KB5121003","build":26100,"revision":9168,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5101650","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"LCU in a hotpatch month; restart required; 25H2 twin 26200.9168","channels":null},{"product":"windows-11-24h2","month":"2026-09","releaseDate":"2026-09-08","kind":"BASELINE","kb":"KB5124008","build":26100,"revision":9445,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB5124008","confidence":"secondary","source":"articles quoting Microsoft support pages; notes on the hotpatch calendar of 2026","note":"UNPLANNED baseline: the calendar of 2026 has four hotpatch months only (February, March, May, August)","channels":null},{"product":"windows-11-24h2","month":"2026-09","releaseDate":"2026-09-14","kind":"OUT_OF_BAND","kb":"KB5129195","build":26100,"revision":9457,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5124008","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"fixes the RDS instability; non-hotpatch variant","channels":null},{"product":"windows-11-24h2","month":"2026-09","releaseDate":"2026-09-14","kind":"OUT_OF_BAND","kb":"KB5129241","build":26200,"revision":9448,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5124008","confidence":"secondary","source":"MSRC CVRF data","note":"out-of-band HOTPATCH for the RDS instability; only eligible hotpatch devices on 24H2/25H2","channels":["HOTPATCH_DEVICES"]},{"product":"windows-11-24h2","month":"2026-10","releaseDate":"2026-10-13","kind":"BASELINE","kb":"KB5127648","build":26100,"revision":9711,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5127648","confidence":"primary","source":"Microsoft, Windows release information (hotpatch calendar, as quoted in 2026-11); MSRC CVRF data","note":"planned quarterly baseline","channels":null},{"product":"windows-11-24h2","month":"2026-11","releaseDate":"2026-11-10","kind":"HOTPATCH","kb":"KB5132043","build":26100,"revision":9911,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5127648","confidence":"primary","source":"Microsoft, Windows release information (hotpatch calendar, as quoted in 2026-11); MSRC CVRF data","note":null,"channels":null},{"product":"windows-11-24h2","month":"2026-11","releaseDate":"2026-11-10","kind":"CUMULATIVE","kb":"KB5132061","build":26100,"revision":9974,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5127648","confidence":"secondary","source":"MSRC CVRF data, repeated by independent inventories of updates","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-01","releaseDate":"2024-01-09","kind":"BASELINE","kb":"KB5034129","build":20348,"revision":2227,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5034129","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-02","releaseDate":"2024-02-13","kind":"CUMULATIVE","kb":"KB5034770","build":20348,"revision":2322,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5034129","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-02","releaseDate":"2024-02-13","kind":"HOTPATCH","kb":"KB5034860","build":20348,"revision":2277,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5034129","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-03","releaseDate":"2024-03-12","kind":"CUMULATIVE","kb":"KB5035857","build":20348,"revision":2340,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5034129","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-03","releaseDate":"2024-03-12","kind":"HOTPATCH","kb":"KB5035959","build":20348,"revision":2333,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5034129","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-03","releaseDate":"2024-03-22","kind":"OUT_OF_BAND","kb":"KB5037422","build":20348,"revision":2342,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5034129","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-04","releaseDate":"2024-04-09","kind":"BASELINE","kb":"KB5036909","build":20348,"revision":2402,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5036909","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-05","releaseDate":"2024-05-14","kind":"CUMULATIVE","kb":"KB5037782","build":20348,"revision":2461,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5036909","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-05","releaseDate":"2024-05-14","kind":"HOTPATCH","kb":"KB5037848","build":20348,"revision":2458,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5036909","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-06","releaseDate":"2024-06-11","kind":"CUMULATIVE","kb":"KB5039227","build":20348,"revision":2527,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5036909","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-06","releaseDate":"2024-06-11","kind":"HOTPATCH","kb":"KB5039330","build":20348,"revision":2522,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5036909","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-06","releaseDate":"2024-06-20","kind":"OUT_OF_BAND","kb":"KB5041054","build":20348,"revision":2529,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5036909","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-07","releaseDate":"2024-07-09","kind":"BASELINE","kb":"KB5040437","build":20348,"revision":2582,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5040437","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-08","releaseDate":"2024-08-13","kind":"BASELINE","kb":"KB5041160","build":20348,"revision":2655,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB5041160","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"UNPLANNED baseline: footnote in the source says it was initially planned as a hotpatch","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-09","releaseDate":"2024-09-10","kind":"HOTPATCH","kb":"KB5042880","build":20348,"revision":2695,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5041160","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-09","releaseDate":"2024-09-10","kind":"CUMULATIVE","kb":"KB5042881","build":20348,"revision":2700,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5041160","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-10","releaseDate":"2024-10-08","kind":"BASELINE","kb":"KB5044281","build":20348,"revision":2762,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5044281","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-11","releaseDate":"2024-11-12","kind":"CUMULATIVE","kb":"KB5046616","build":20348,"revision":2849,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5044281","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-11","releaseDate":"2024-11-12","kind":"HOTPATCH","kb":"KB5046698","build":20348,"revision":2819,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5044281","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-12","releaseDate":"2024-12-10","kind":"CUMULATIVE","kb":"KB5048654","build":20348,"revision":2966,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5044281","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2024-12","releaseDate":"2024-12-10","kind":"HOTPATCH","kb":"KB5048800","build":20348,"revision":2908,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5044281","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-01","releaseDate":"2025-01-14","kind":"BASELINE","kb":"KB5049983","build":20348,"revision":3091,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5049983","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-01","releaseDate":"2025-01-18","kind":"OUT_OF_BAND","kb":"KB5052819","build":20348,"revision":3095,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5049983","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-02","releaseDate":"2025-02-11","kind":"CUMULATIVE","kb":"KB5051979","build":20348,"revision":3207,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5049983","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-02","releaseDate":"2025-02-11","kind":"HOTPATCH","kb":"KB5052106","build":20348,"revision":3148,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5049983","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-03","releaseDate":"2025-03-11","kind":"CUMULATIVE","kb":"KB5053603","build":20348,"revision":3328,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5049983","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-03","releaseDate":"2025-03-11","kind":"HOTPATCH","kb":"KB5053638","build":20348,"revision":3270,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5049983","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-04","releaseDate":"2025-04-08","kind":"BASELINE","kb":"KB5055526","build":20348,"revision":3453,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-04","releaseDate":"2025-04-11","kind":"OUT_OF_BAND","kb":"KB5058920","build":20348,"revision":3561,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-04","releaseDate":"2025-04-16","kind":"OUT_OF_BAND","kb":"KB5059092","build":20348,"revision":3566,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-05","releaseDate":"2025-05-13","kind":"CUMULATIVE","kb":"KB5058385","build":20348,"revision":3692,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-05","releaseDate":"2025-05-13","kind":"HOTPATCH","kb":"KB5058500","build":20348,"revision":3630,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-05","releaseDate":"2025-05-23","kind":"OUT_OF_BAND","kb":"KB5061906","build":20348,"revision":3695,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-06","releaseDate":"2025-06-10","kind":"HOTPATCH","kb":"KB5060525","build":20348,"revision":3745,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-06","releaseDate":"2025-06-10","kind":"CUMULATIVE","kb":"KB5060526","build":20348,"revision":3807,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055526","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-07","releaseDate":"2025-07-08","kind":"BASELINE","kb":"KB5062572","build":20348,"revision":3932,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5062572","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-08","releaseDate":"2025-08-12","kind":"HOTPATCH","kb":"KB5063812","build":20348,"revision":3989,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5062572","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-08","releaseDate":"2025-08-12","kind":"CUMULATIVE","kb":"KB5063880","build":20348,"revision":4052,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062572","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-09","releaseDate":"2025-09-09","kind":"HOTPATCH","kb":"KB5065306","build":20348,"revision":4106,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5062572","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-09","releaseDate":"2025-09-09","kind":"CUMULATIVE","kb":"KB5065432","build":20348,"revision":4171,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062572","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-10","releaseDate":"2025-10-14","kind":"BASELINE","kb":"KB5066782","build":20348,"revision":4294,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5066782","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-10","releaseDate":"2025-10-23","kind":"OUT_OF_BAND","kb":"KB5070884","build":20348,"revision":4297,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066782","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"WSUS CVE-2025-59287 fix (non-hotpatch variant)","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-10","releaseDate":null,"kind":"OUT_OF_BAND","kb":"KB5070892","build":null,"revision":null,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5066782","confidence":"uncertain","source":"articles quoting Microsoft support pages","note":"hotpatch variant of the WSUS fix for WS2022; date and build not found","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-11","releaseDate":"2025-11-11","kind":"CUMULATIVE","kb":"KB5068787","build":20348,"revision":4405,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066782","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-11","releaseDate":"2025-11-11","kind":"HOTPATCH","kb":"KB5068840","build":20348,"revision":4346,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5066782","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-12","releaseDate":"2025-12-09","kind":"HOTPATCH","kb":"KB5071413","build":20348,"revision":4467,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5066782","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2025-12","releaseDate":"2025-12-09","kind":"CUMULATIVE","kb":"KB5071547","build":20348,"revision":4529,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066782","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-01","releaseDate":"2026-01-13","kind":"BASELINE","kb":"KB5073457","build":20348,"revision":4648,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-01","releaseDate":"2026-01-17","kind":"OUT_OF_BAND","kb":"KB5077800","build":20348,"revision":4650,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-01","releaseDate":"2026-01-24","kind":"OUT_OF_BAND","kb":"KB5078136","build":20348,"revision":4651,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-01","releaseDate":"2026-01-24","kind":"OUT_OF_BAND","kb":"KB5078238","build":20348,"revision":4655,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5073457","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"out-of-band HOTPATCH","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-02","releaseDate":"2026-02-10","kind":"CUMULATIVE","kb":"KB5075906","build":20348,"revision":4773,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-02","releaseDate":"2026-02-10","kind":"HOTPATCH","kb":"KB5075943","build":20348,"revision":4711,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-02","releaseDate":"2026-03-02","kind":"OUT_OF_BAND","kb":"KB5082314","build":20348,"revision":4776,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"source files it under 2026-02 although published on 2 March","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-03","releaseDate":"2026-03-10","kind":"HOTPATCH","kb":"KB5078737","build":20348,"revision":4830,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-03","releaseDate":"2026-03-10","kind":"CUMULATIVE","kb":"KB5078766","build":20348,"revision":4893,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073457","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-04","releaseDate":"2026-04-14","kind":"BASELINE","kb":"KB5082142","build":20348,"revision":5020,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5082142","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-04","releaseDate":"2026-04-19","kind":"OUT_OF_BAND","kb":"KB5091575","build":20348,"revision":5024,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5082142","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-05","releaseDate":"2026-05-12","kind":"HOTPATCH","kb":"KB5087424","build":20348,"revision":5074,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5082142","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-05","releaseDate":"2026-05-12","kind":"CUMULATIVE","kb":"KB5087545","build":20348,"revision":5139,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5082142","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-06","releaseDate":"2026-06-09","kind":"CUMULATIVE","kb":"KB5094128","build":20348,"revision":5256,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5082142","confidence":"uncertain","source":"articles quoting Microsoft support pages","note":"LCU; whether June was a hotpatch or an unplanned baseline for WS2022 Azure Edition was NOT found","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-07","releaseDate":"2026-07-14","kind":"BASELINE","kb":"KB5099540","build":20348,"revision":5386,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5099540","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"scheduled as baseline; published calendar row after the fact not seen","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-08","releaseDate":"2026-08-11","kind":"HOTPATCH","kb":"KB5120229","build":20348,"revision":5440,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5099540","confidence":"secondary","source":"MSRC CVRF data","note":null,"channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-08","releaseDate":"2026-08-11","kind":"CUMULATIVE","kb":"KB5120242","build":20348,"revision":5499,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5099540","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"LCU for all WS2022 editions in a hotpatch month; restart required","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-09","releaseDate":"2026-09-08","kind":"BASELINE","kb":"KB5122882","build":20348,"revision":5622,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB5122882","confidence":"secondary","source":"MSRC CVRF data; articles quoting Microsoft's page \\"September 8, 2026—Baseline\\"","note":"UNPLANNED baseline: some changes of this month need a restart","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-09","releaseDate":"2026-09-14","kind":"OUT_OF_BAND","kb":"KB5129237","build":20348,"revision":5631,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5122882","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"fixes the RDS instability of KB5122882","channels":["WSUS","CATALOG"]},{"product":"windows-server-2022-azure-edition","month":"2026-10","releaseDate":"2026-10-13","kind":"BASELINE","kb":"KB5126655","build":20348,"revision":5761,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5126655","confidence":"secondary","source":"MSRC CVRF data, repeated by independent inventories of updates","note":"planned quarterly baseline","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-11","releaseDate":"2026-11-10","kind":"CUMULATIVE","kb":"KB5131090","build":20348,"revision":5870,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5126655","confidence":"uncertain","source":"MSRC CVRF data, repeated by independent inventories of updates","note":"no source names a hotpatch of this month","channels":null},{"product":"windows-server-2022-azure-edition","month":"2026-11","releaseDate":"2026-11-13","kind":"OUT_OF_BAND","kb":"KB5136487","build":20348,"revision":5873,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5126655","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"mends commands of slmgr that KB5131090 broke","channels":null},{"product":"windows-server-2022-azure-edition","month":"2031-03","releaseDate":"2031-03-11","kind":"CUMULATIVE","kb":"KB9100001","build":20348,"revision":9001,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":null,"confidence":"assumed","source":"compatibility test","note":"Größe: \\"1\\"","channels":null},{"product":"windows-server-2025","month":"2024-11","releaseDate":"2024-11-12","kind":"CUMULATIVE","kb":"KB5046617","build":26100,"revision":2314,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":null,"confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2024-11","releaseDate":"2024-11-12","kind":"HOTPATCH","kb":"KB5046696","build":26100,"revision":2240,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":null,"confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2024-12","releaseDate":"2024-12-10","kind":"CUMULATIVE","kb":"KB5048667","build":26100,"revision":2605,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":null,"confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2024-12","releaseDate":"2024-12-10","kind":"HOTPATCH","kb":"KB5048794","build":26100,"revision":2528,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":null,"confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-01","releaseDate":"2025-01-14","kind":"BASELINE","kb":"KB5050009","build":26100,"revision":2894,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5050009","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-11","kind":"CUMULATIVE","kb":"KB5051987","build":26100,"revision":3194,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5050009","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-02","releaseDate":"2025-02-11","kind":"HOTPATCH","kb":"KB5052105","build":26100,"revision":3107,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5050009","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-03","releaseDate":"2025-03-11","kind":"CUMULATIVE","kb":"KB5053598","build":26100,"revision":3476,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5050009","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-03","releaseDate":"2025-03-11","kind":"HOTPATCH","kb":"KB5053636","build":26100,"revision":3403,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5050009","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-04","releaseDate":"2025-04-08","kind":"BASELINE","kb":"KB5055523","build":26100,"revision":3775,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-04","releaseDate":"2025-04-16","kind":"OUT_OF_BAND","kb":"KB5059087","build":26100,"revision":3781,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-13","kind":"CUMULATIVE","kb":"KB5058411","build":26100,"revision":4061,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-13","kind":"HOTPATCH","kb":"KB5058497","build":26100,"revision":3981,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-16","kind":"OUT_OF_BAND","kb":"KB5061258","build":26100,"revision":3983,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5055523","confidence":"uncertain","source":"articles quoting Microsoft support pages","note":"out-of-band HOTPATCH. Digest labels it 'Windows 11 24H2' but 'Azure Edition images' only, a label that exists only for Windows Server; product assignment to be verified","channels":null},{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-27","kind":"OUT_OF_BAND","kb":"KB5061977","build":26100,"revision":4066,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-05","releaseDate":"2025-05-20","kind":"BASELINE","kb":"KB9000001","build":26100,"revision":4200,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB9000001","confidence":"assumed","source":"what-if","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-06","releaseDate":"2025-06-10","kind":"HOTPATCH","kb":"KB5060841","build":26100,"revision":4270,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-06","releaseDate":"2025-06-10","kind":"CUMULATIVE","kb":"KB5060842","build":26100,"revision":4349,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5055523","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-07","releaseDate":"2025-07-08","kind":"BASELINE","kb":"KB5062553","build":26100,"revision":4652,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-07","releaseDate":"2025-07-13","kind":"OUT_OF_BAND","kb":"KB5064489","build":26100,"revision":4656,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-08","releaseDate":"2025-08-12","kind":"CUMULATIVE","kb":"KB5063878","build":26100,"revision":4946,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-08","releaseDate":"2025-08-12","kind":"HOTPATCH","kb":"KB5064010","build":26100,"revision":4851,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-09","releaseDate":"2025-09-09","kind":"CUMULATIVE","kb":"KB5065426","build":26100,"revision":6584,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-09","releaseDate":"2025-09-09","kind":"HOTPATCH","kb":"KB5065474","build":26100,"revision":6508,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-09","releaseDate":"2025-09-22","kind":"OUT_OF_BAND","kb":"KB5068221","build":26100,"revision":6588,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5062553","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-10","releaseDate":"2025-10-14","kind":"BASELINE","kb":"KB5066835","build":26100,"revision":6899,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"carried the Oct 2025 feature-licensing bug (enrolment stuck / licence expiry) on Arc machines","channels":null},{"product":"windows-server-2025","month":"2025-10","releaseDate":"2025-10-20","kind":"OUT_OF_BAND","kb":"KB5070773","build":26100,"revision":6901,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"not on the allowed list for Nov/Dec 2025 hotpatches (only KB5066835 or KB5070893 are)","channels":null},{"product":"windows-server-2025","month":"2025-10","releaseDate":"2025-10-23","kind":"OUT_OF_BAND","kb":"KB5070881","build":26100,"revision":6905,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"WSUS CVE-2025-59287 fix; BREAKS hotpatch track until and including Jan 2026 baseline; was briefly offered to hotpatch-enrolled machines","channels":null},{"product":"windows-server-2025","month":"2025-10","releaseDate":"2025-10-24","kind":"OUT_OF_BAND","kb":"KB5070893","build":26100,"revision":6905,"planned":false,"restart":"WSUS_ROLE_ONLY","track":"KEEPS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server documentation","note":"hotpatch-SAFE fix for CVE-2025-59287, goes on top of KB5066835; same build number as KB5070881 but keeps the machine on the track; only WSUS hosts are asked to restart","channels":null},{"product":"windows-server-2025","month":"2025-11","releaseDate":"2025-11-11","kind":"CUMULATIVE","kb":"KB5068861","build":26100,"revision":7171,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2025-11","releaseDate":"2025-11-11","kind":"HOTPATCH","kb":"KB5068966","build":26100,"revision":7092,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-11","releaseDate":"2025-11-18","kind":"OUT_OF_BAND","kb":"KB5072359","build":26100,"revision":7178,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-12","releaseDate":"2025-12-09","kind":"HOTPATCH","kb":"KB5072014","build":26100,"revision":7392,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2025-12","releaseDate":"2025-12-09","kind":"CUMULATIVE","kb":"KB5072033","build":26100,"revision":7462,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5066835","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2026-01","releaseDate":"2026-01-13","kind":"BASELINE","kb":"KB5073379","build":26100,"revision":32230,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"first WS2025-only revision line (.32xxx); from here WS2025 and Windows 11 24H2 no longer share revisions on base build 26100","channels":null},{"product":"windows-server-2025","month":"2026-01","releaseDate":"2026-01-17","kind":"OUT_OF_BAND","kb":"KB5077793","build":26100,"revision":32234,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-01","releaseDate":"2026-01-24","kind":"OUT_OF_BAND","kb":"KB5078135","build":26100,"revision":32236,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-02","releaseDate":"2026-02-10","kind":"CUMULATIVE","kb":"KB5075899","build":26100,"revision":32370,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2026-02","releaseDate":"2026-02-10","kind":"HOTPATCH","kb":"KB5075942","build":26100,"revision":32313,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-03","releaseDate":"2026-03-10","kind":"HOTPATCH","kb":"KB5078736","build":26100,"revision":32463,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-03","releaseDate":"2026-03-10","kind":"CUMULATIVE","kb":"KB5078740","build":26100,"revision":32522,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5073379","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2026-04","releaseDate":"2026-04-14","kind":"BASELINE","kb":"KB5082063","build":26100,"revision":32690,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5082063","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-04","releaseDate":"2026-04-19","kind":"OUT_OF_BAND","kb":"KB5091157","build":26100,"revision":32698,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5082063","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LSASS start-up problem on some DCs (multi-domain forest + PAM) after the April baseline","channels":["CATALOG"]},{"product":"windows-server-2025","month":"2026-05","releaseDate":"2026-05-12","kind":"HOTPATCH","kb":"KB5087423","build":26100,"revision":32772,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5082063","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-05","releaseDate":"2026-05-12","kind":"CUMULATIVE","kb":"KB5087539","build":26100,"revision":32860,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5082063","confidence":"primary","source":"Microsoft, Windows Server release information (captured 2026-05)","note":"LCU offered in a hotpatch month to machines not on the hotpatch track; restart required","channels":null},{"product":"windows-server-2025","month":"2026-06","releaseDate":"2026-06-09","kind":"BASELINE","kb":"KB5094125","build":26100,"revision":32995,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB5094125","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"UNPLANNED baseline: June was scheduled as hotpatch month in the 2026-05 capture; no hotpatch KB for June found","channels":null},{"product":"windows-server-2025","month":"2026-07","releaseDate":"2026-07-14","kind":"BASELINE","kb":"KB5099536","build":26100,"revision":33158,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5099536","confidence":"secondary","source":"articles quoting Microsoft support pages","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-08","releaseDate":"2026-08-11","kind":"HOTPATCH","kb":"KB5120228","build":26100,"revision":33222,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5099536","confidence":"secondary","source":"articles quoting Microsoft support pages","note":null,"channels":null},{"product":"windows-server-2025","month":"2026-08","releaseDate":"2026-08-11","kind":"CUMULATIVE","kb":"KB5120233","build":26100,"revision":33296,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5099536","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"LCU offered in a hotpatch month; restart required","channels":null},{"product":"windows-server-2025","month":"2026-09","releaseDate":"2026-09-08","kind":"BASELINE","kb":"KB5122871","build":26100,"revision":33438,"planned":false,"restart":"ALWAYS","track":"SETS","baseline":"KB5122871","confidence":"secondary","source":"MSRC CVRF data","note":"UNPLANNED baseline: September was scheduled as hotpatch month; carries the RDS/RDP instability bug","channels":null},{"product":"windows-server-2025","month":"2026-09","releaseDate":"2026-09-14","kind":"OUT_OF_BAND","kb":"KB5129235","build":26100,"revision":33451,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5122871","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"fixes the RDS instability of KB5122871; two community sources say it is not offered through Windows Update, the MS article says catalog and WSUS","channels":["WSUS","CATALOG"]},{"product":"windows-server-2025","month":"2026-10","releaseDate":"2026-10-13","kind":"BASELINE","kb":"KB5126646","build":26100,"revision":33650,"planned":true,"restart":"ALWAYS","track":"SETS","baseline":"KB5126646","confidence":"secondary","source":"MSRC CVRF data, repeated by independent inventories of updates","note":"planned quarterly baseline; Exchange servers may become unstable after it, mended in November","channels":null},{"product":"windows-server-2025","month":"2026-11","releaseDate":"2026-11-10","kind":"HOTPATCH","kb":"KB5131077","build":26100,"revision":33730,"planned":true,"restart":"NEVER","track":"KEEPS","baseline":"KB5126646","confidence":"secondary","source":"MSRC CVRF data, repeated by independent inventories of updates","note":"may stop servers that receive time-bound IPv6 routes by router advertisement; mended by KB5138318","channels":null},{"product":"windows-server-2025","month":"2026-11","releaseDate":"2026-11-10","kind":"CUMULATIVE","kb":"KB5131080","build":26100,"revision":33822,"planned":true,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5126646","confidence":"secondary","source":"MSRC CVRF data, repeated by independent inventories of updates","note":"LCU in a hotpatch month; restart required","channels":null},{"product":"windows-server-2025","month":"2026-11","releaseDate":"2026-11-13","kind":"OUT_OF_BAND","kb":"KB5136489","build":26100,"revision":33828,"planned":false,"restart":"ALWAYS","track":"BREAKS","baseline":"KB5126646","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"mends commands of slmgr that KB5131080 broke","channels":null},{"product":"windows-server-2025","month":"2026-11","releaseDate":"2026-11-25","kind":"OUT_OF_BAND","kb":"KB5138318","build":26100,"revision":33732,"planned":false,"restart":"NEVER","track":"KEEPS","baseline":"KB5126646","confidence":"secondary","source":"articles quoting Microsoft support pages","note":"hotpatch; mends the stop error of KB5131077","channels":null}]	28928160	28928160	0	0	2	1	2	0	-1	0	\N
4	onboarding	{"strategy":"HOTPATCH","seed":1,"policy":{"outOfBand":"hotpatch-only","ifRestartNeeded":"fall-back","clusterSoakMinutes":0,"rings":[{"name":"all","sharePercent":100.0,"soakMinutes":0}],"approvalRequired":true},"assumptions":{"hotpatchInstall":{"seconds":120,"fixed":false},"cumulativeInstall":{"seconds":1500,"fixed":false},"restart":{"seconds":480,"fixed":false},"drainPerRole":{"seconds":20,"fixed":false},"roleInterruptionSeconds":{"generic":30,"file-server":5,"sql-fci":30,"sql-ag":10,"hyper-v":0}},"releases":[],"clock":{"at":"2025-02-01T00:00:00Z","factor":0.0}}		28972800	28972801	0	0	0	0	0	0	-1	0	\N
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	release	SQL	db/migration/V1__release.sql	447355312	patch	2026-12-26 05:44:32.117909	104	t
2	10	fleets	SQL	db/migration/V10__fleets.sql	-628414955	patch	2026-12-26 05:44:32.392165	156	t
3	20	package	SQL	db/migration/V20__package.sql	-96183138	patch	2026-12-26 05:44:32.73044	36	t
4	30	leadership	SQL	db/migration/V30__leadership.sql	623000919	patch	2026-12-26 05:44:32.835223	26	t
5	31	live fleets	SQL	db/migration/V31__live_fleets.sql	771472543	patch	2026-12-26 05:44:32.953904	62	t
6	32	departed machines	SQL	db/migration/V32__departed_machines.sql	2130472613	patch	2026-12-26 05:44:33.106971	68	t
7	33	reboot timeout	SQL	db/migration/V33__reboot_timeout.sql	-1399852758	patch	2026-12-26 05:44:33.226344	33	t
8	40	versions	SQL	db/migration/V40__versions.sql	-1430198922	patch	2026-12-26 05:44:33.313265	32	t
9	50	live reports	SQL	db/migration/V50__live_reports.sql	-1619700693	patch	2026-12-26 05:44:33.400883	89	t
10	51	unknown tracks	SQL	db/migration/V51__unknown_tracks.sql	1586085633	patch	2026-12-26 05:44:33.531361	6	t
11	52	fleet names	SQL	db/migration/V52__fleet_names.sql	594724040	patch	2026-12-26 05:44:33.583977	21	t
12	53	deferred commands	SQL	db/migration/V53__deferred_commands.sql	2056325806	patch	2026-12-26 05:44:33.645191	24	t
13	54	channels	SQL	db/migration/V54__channels.sql	143644961	patch	2026-12-26 05:44:33.724001	28	t
14	55	node tallies	SQL	db/migration/V55__node_tallies.sql	-1758658345	patch	2026-12-26 05:44:33.798605	45	t
15	56	nodes without vote	SQL	db/migration/V56__nodes_without_vote.sql	939987496	patch	2026-12-26 05:44:33.89846	18	t
16	57	rollout rings	SQL	db/migration/V57__rollout_rings.sql	-398820740	patch	2026-12-26 05:44:33.954331	17	t
17	70	rollout decisions	SQL	db/migration/V70__rollout_decisions.sql	2044614391	patch	2026-12-26 05:44:34.004826	41	t
18	71	holds and slots	SQL	db/migration/V71__holds_and_slots.sql	-46811182	patch	2026-12-26 05:44:34.090365	49	t
19	72	webhooks	SQL	db/migration/V72__webhooks.sql	-390176582	patch	2026-12-26 05:44:34.194612	90	t
20	73	maintenance runs	SQL	db/migration/V73__maintenance_runs.sql	277681057	patch	2026-12-26 05:44:34.338414	43	t
21	74	attachments	SQL	db/migration/V74__attachments.sql	8659693	patch	2026-12-26 05:44:34.43246	29	t
22	\N	audit trail	SQL	db/migration/R__audit_trail.sql	1335967119	patch	2026-12-26 05:44:34.487565	32	t
23	\N	audited state	SQL	db/migration/R__audited_state.sql	-1466157498	patch	2026-12-26 05:44:34.550854	13	t
24	\N	shipped releases	JDBC	io.hotfleet.patch.catalog.SeedMigration	-1064551276	patch	2026-12-26 05:44:34.584611	34	t
\.
COPY heartbeat (fleet, machine, seen_ms, back) FROM stdin;
1	1	1798263920476	f
1	2	1798263920476	f
1	3	1798263920476	f
2	1	1798263923254	f
2	2	1798263923254	f
\.
COPY history (fleet, machine, seq, at, command, outcome, fix, kb, reason, state, roles, drain_seconds, install_seconds, down_seconds, baseline, on_track, track_moved, hooks, patch_kib, retained_kib) FROM stdin;
1	3	1	28988281	1	1	f	KB5051987	STRATEGY	\N	0	0	0	1	\N	f	t	0	0	0
2	1	1	28988281	1	0	f	KB5052105	HOTPATCH	\N	0	0	0	0	KB5050009	t	f	11	0	0
\.
COPY hold (fleet, name, ring, cluster, role, reason, since, until) FROM stdin;
4	accounts	\N	\N	\N	annual accounts	2026-12-26 05:45:25.911+00	\N
\.
COPY leadership (name, term, holder, since) FROM stdin;
hotfleet-rollouts	1	patch-service-11323	2026-12-26 05:44:37.879238+00
\.
COPY live_fleet (fleet, real_ms, fleet_ms, factor, heartbeat_seconds, reboot_timeout_seconds) FROM stdin;
1	1798263922958	1739296878720	0	\N	900
2	1798263925403	1739296841880	0	\N	900
4	1798263925771	1738368000000	0	\N	900
\.
COPY machine (fleet, machine, name, unit, product, roles, window_text, baseline, on_track, fingerprint, update_source) FROM stdin;
1	1	sql-1	1	windows-server-2025		\N	KB5050009	t	MachineBody[machine=sql-1, product=windows-server-2025, kb=KB5050009, eligible=null, roles=null, cluster=sql, window=null]	\N
1	2	sql-2	1	windows-server-2025		\N	KB5050009	t	MachineBody[machine=sql-2, product=windows-server-2025, kb=KB5050009, eligible=null, roles=null, cluster=sql, window=null]	\N
1	3	sql-3	1	windows-server-2025		\N	KB5050009	t	MachineBody[machine=sql-3, product=windows-server-2025, kb=KB5050009, eligible=null, roles=null, cluster=sql, window=null]	\N
2	1	web-1	1	windows-server-2025		\N	KB5050009	t	MachineBody[machine=web-1, product=windows-server-2025, kb=KB5050009, eligible=true, roles=null, cluster=null, window=null]	\N
2	2	web-2	2	windows-server-2025		\N	KB5050009	t	MachineBody[machine=web-2, product=windows-server-2025, kb=KB5050009, eligible=true, roles=null, cluster=null, window=null]	\N
3	1	wsus-1	2	windows-server-2025	wsus	sunday 02:00 4 UTC	\N	t	MachineBody[machine=wsus-1, product=windows-server-2025, kb=KB5048794, eligible=null, roles=[wsus], cluster=null, window=WindowBody[day=sunday, daysAfterPatchTuesday=null, start=02:00, hours=4, zone=UTC]]	\N
\.
COPY node (fleet, machine, seq, kb, baseline, on_track, online, fix, failed_kb, failures, retry_at, restarts, hotpatches, down_seconds, vbs, hooks, patch_kib, retained_kib) FROM stdin;
1	1	0	KB5050009	KB5050009	t	t	0	\N	0	0	0	0	0	\N	0	0	0
1	2	0	KB5050009	KB5050009	t	t	0	\N	0	0	0	0	0	\N	0	0	0
1	3	1	KB5051987	\N	f	t	0	\N	0	0	1	0	1	running	0	0	0
2	2	0	KB5050009	KB5050009	t	t	0	\N	0	0	0	0	0	\N	0	0	0
2	1	1	KB5052105	KB5050009	t	t	0	\N	0	0	0	1	0	running	11	0	0
3	1	0	KB5048794	\N	t	t	0	\N	0	0	0	0	0	\N	0	0	0
\.
COPY node_tally (fleet, slot, product, kb, track, baseline, machines, offline, failed, restarts, hotpatches, down_seconds) FROM stdin;
1	-1	windows-server-2025	KB5050009	ON	KB5050009	3	0	0	0	0	0
1	4	windows-server-2025	KB5050009	ON	KB5050009	-1	0	0	0	0	0
1	4	windows-server-2025	KB5051987	OFF		1	0	0	1	0	1
2	-1	windows-server-2025	KB5050009	ON	KB5050009	2	0	0	0	0	0
2	4	windows-server-2025	KB5050009	ON	KB5050009	-1	0	0	0	0	0
2	4	windows-server-2025	KB5052105	ON	KB5050009	1	0	0	0	1	0
\.
COPY open_command (fleet, command, unit) FROM stdin;
1	2	1
2	2	2
\.
COPY package (sha256, root, product, kb, lineage, sequence, synthetic, imported, signer, signed_at, replaced, content, version) FROM stdin;
sha256:845c63fb9875b2c9fc0531d98f29a1a697e462e0c87fbc0d597690fdc25ee7b1	sha256:3a322f38f222a8ebdd513dd8b91220d4206a49c45aa4dea3efdc6c520da8f31a	windows-server-2025	KB5052105	KB5050009 KB5052105	1	t	f	CN=Hotfleet development signer	2026-12-26 05:45:18+00	f	\\x3082373106092a864886f70d010702a08237223082371e020103310d300b060960864801650304020130822c5e06156981b68ccecbcdf48ab1b19a9bcbc1d88e9aef7401a0822c4304822c3f30822c3b048212e97b22736368656d61223a312c2270726f64756374223a2277696e646f77732d7365727665722d32303235222c226b62223a224b4235303532313035222c2273657175656e63654e756d626572223a312c22626173656c696e6573223a5b224b4235303530303039225d2c2273796e746865746963223a747275652c22666f6c6473496e746f46696c6573223a66616c73652c22696d61676573223a5b7b226e616d65223a2273746f72706f72742e737973222c22636865636b73756d223a2230786466353235393062222c2274696d655374616d70223a2230783139363766336435222c226b696e64223a226b65726e656c222c227075626c6973686572223a224d6963726f736f6674222c22626f6f74437269746963616c223a747275652c2273697a654279746573223a313030333532302c2270726f636573736573223a5b5d2c22646570656e64656e63696573223a5b226e746f736b726e6c2e657865225d2c227061796c6f6164446967657374223a227368613235363a32393433363561383564376662333963326332663832643166346465383338353239646339356137636366643461336564356234326632303238333036653362222c2266756e6374696f6e73223a5b7b22727661223a2230783030303161303530222c226f6c6453697a65223a36312c226e657753697a65223a38302c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783166393338333438222c22646967657374223a227368613235363a65363733336163646633656339363862366532653762373137633865323330333466623663326263303161353337616237396462356338393631343935303139222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303631343630222c226f6c6453697a65223a3531322c226e657753697a65223a3732382c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230786238326338393438222c22646967657374223a227368613235363a32323737636538626131643133333933643335363537386239326366643130306561373637313834623833313935326430333365346434613633336262626163222c2263616c6c54617267657473223a5b5d7d5d7d2c7b226e616d65223a22666c746d67722e737973222c22636865636b73756d223a2230786335666437336639222c2274696d655374616d70223a2230783361393238643835222c226b696e64223a226b65726e656c222c227075626c6973686572223a224d6963726f736f6674222c22626f6f74437269746963616c223a747275652c2273697a654279746573223a3533323438302c2270726f636573736573223a5b5d2c22646570656e64656e63696573223a5b226e746f736b726e6c2e657865225d2c227061796c6f6164446967657374223a227368613235363a63633634363366326230613834616362316532316437623930666434306661353034633335643666663936353263333734396361326463643734306561366233222c2266756e6374696f6e73223a5b7b22727661223a2230783030303033343330222c226f6c6453697a65223a3736372c226e657753697a65223a313030312c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783137386538623438222c22646967657374223a227368613235363a61663861376663653237346365633065393063633536306431663535653034643964666334363431356364313238363535303931653532303065386430353434222c2263616c6c54617267657473223a5b7b22727661223a2230783030303033343330222c2276616c6964223a747275657d5d7d2c7b22727661223a2230783030303135383830222c226f6c6453697a65223a3136302c226e657753697a65223a3138352c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783238363338333438222c22646967657374223a227368613235363a66663338653935323435626438353832316466653631383437356630613034353332356562653732616531373339373932653062363334393963356165623632222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303138633330222c226f6c6453697a65223a35342c226e657753697a65223a38352c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783062363838393438222c22646967657374223a227368613235363a35363837653539623666663361343838353631303133396434346234666132323564626635643162653363313834303738376532653138303863363464336132222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303232383830222c226f6c6453697a65223a3536382c226e657753697a65223a3736372c226368756e6b223a22494e444952454354222c2270726f6c6f677565223a2230783330363238623438222c22646967657374223a227368613235363a36376464343763336565336538353837616236336634393264323737313465643236346537316363313565346135636335323039643261313839393364653965222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303238383630222c226f6c6453697a65223a3136392c226e657753697a65223a3234392c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230786164373238623438222c22646967657374223a227368613235363a30333439653461633936633136633962616437313133306634336161333531306563386433376132613161313431366666346333323365376663643636363631222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303333343830222c226f6c6453697a65223a3231352c226e657753697a65223a3235302c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783430346238333438222c22646967657374223a227368613235363a64616337613661666166353965306434363564323033353865386566653563666435373664396265393034396235626136653864396661646638623965303336222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303335383130222c226f6c6453697a65223a3237392c226e657753697a65223a3337372c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783965376638333438222c22646967657374223a227368613235363a36346131623865366264336464623637353532373366613037333439616262353035663932656661636638623539323036356539333465326533326462653061222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303362343430222c226f6c6453697a65223a3637382c226e657753697a65223a3836332c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783062366435333430222c22646967657374223a227368613235363a37303061343861353763323662623136313966393836656137363539633066326161303936323530373363383063323733353064626663313364353765653939222c2263616c6c54617267657473223a5b5d7d5d7d2c7b226e616d65223a226b65726e656c33322e646c6c222c22636865636b73756d223a2230786662323264303631222c2274696d655374616d70223a2230783362343538636335222c226b696e64223a2275736572222c227075626c6973686572223a224d6963726f736f6674222c22626f6f74437269746963616c223a66616c73652c2273697a654279746573223a3833393638302c2270726f636573736573223a5b222a225d2c22646570656e64656e63696573223a5b226e74646c6c2e646c6c225d2c227061796c6f6164446967657374223a227368613235363a62366130383636666464613532346363333532373866336430653633313839623537353831613035396132343235323230353035306664356138636437366638222c2266756e6374696f6e73223a5b7b22727661223a2230783030303433383330222c226f6c6453697a65223a3735322c226e657753697a65223a3931302c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783537653738333438222c22646967657374223a227368613235363a62366130383636666464613532346363333532373866336430653633313839623537353831613035396132343235323230353035306664356138636437366638222c2263616c6c54617267657473223a5b5d7d5d7d2c7b226e616d65223a2264667372732e657865222c22636865636b73756d223a2230783131376365343238222c2274696d655374616d70223a2230783139653062366631222c226b696e64223a2275736572222c227075626c6973686572223a224d6963726f736f6674222c22626f6f74437269746963616c223a66616c73652c2273697a654279746573223a313633383430302c2270726f636573736573223a5b226466737273225d2c22646570656e64656e63696573223a5b226e74646c6c2e646c6c225d2c227061796c6f6164446967657374223a227368613235363a38373730323732666364343833613137653063376231316161323934643330313136346130633062303835643135666238623339636466386230323364373164222c2266756e6374696f6e73223a5b7b22727661223a2230783030303530633130222c226f6c6453697a65223a3234322c226e657753697a65223a3237302c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783666363638623438222c22646967657374223a227368613235363a31643833343435326236363365656465316635663936303738376665373430386362333630663032363838646432393739333939323839373330393132353830222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030303533303530222c226f6c6453697a65223a3235332c226e657753697a65223a3237372c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230786465643838393438222c22646967657374223a227368613235363a39346264333639313232383033356664326332306237303931323531323431393536333933383037643861356135643966386238623961373765353039666632222c2263616c6c54617267657473223a5b7b22727661223a2230783030303533303530222c2276616c6964223a747275657d5d7d2c7b22727661223a2230783030306332633130222c226f6c6453697a65223a3138392c226e657753697a65223a3234302c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783361306638333438222c22646967657374223a227368613235363a31396531626136326665373564303164623365333765633239616530616430393536306362636139313365376431663138346130613433626231386563346232222c2263616c6c54617267657473223a5b5d7d5d7d2c7b226e616d65223a227368656c6c33322e646c6c222c22636865636b73756d223a2230786131323130343561222c2274696d655374616d70223a2230783539656233313036222c226b696e64223a2275736572222c227075626c6973686572223a224d6963726f736f6674222c22626f6f74437269746963616c223a66616c73652c2273697a654279746573223a373738323430302c2270726f636573736573223a5b226578706c6f726572225d2c22646570656e64656e63696573223a5b226e74646c6c2e646c6c225d2c227061796c6f6164446967657374223a227368613235363a61303132666664643662316630316636393731626463303264656461663337316562323266373439633331383435336235323161623463656434376464313632222c2266756e6374696f6e73223a5b7b22727661223a2230783030313034303130222c226f6c6453697a65223a34382c226e657753697a65223a38332c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230783838636238333438222c22646967657374223a227368613235363a63643134383638313939626435326665383130353630393430356333333331303563623634306461623337653565393637613635353237616437663563646164222c2263616c6c54617267657473223a5b5d7d2c7b22727661223a2230783030333931343330222c226f6c6453697a65223a35382c226e657753697a65223a39302c226368756e6b223a2246554e4354494f4e222c2270726f6c6f677565223a2230786462656538623438222c22646967657374223a227368613235363a63383133366166366537346230626361336162316231643663353630663661316363366134316665373235633862653339383666373761653734383461613231222c2263616c6c54617267657473223a5b7b22727661223a2230783030333931343330222c2276616c6964223a747275657d5d7d5d7d5d7d3082194a04820328881855084f5c8c100eff4f9b32fa310d8d6fd6ee6b758881601175dc80d264f123792866a45704e77b04432f33299c6f88ee11a46169d53dae7d37078c42f4f6e395b4ca93fbcd995a38b61ae0a5925ad56d8ccdaba97a3b53b7dda1588518d09840fe9bae778649fda20fee19c362a3d7c193c6801ceec4c2f1f632010fd54338053546e0fe8451b459cc532420ac182a844f3daf58ac47653fa9be5d0531d40a08bc1c73074dbd816eba1430b170419cd97306a4e1793becc627a72efadda6581624a7fbfddde3e89ab9d53dfb4dffe5a723e0f6fcd0a6faa4462eb0f2599f37c7d37bfc466fea3ddbc02132cad9e18b46268ca5cc990622de06b86932898207b3c5fe3c8661064be170d3040b18595d61a5325b18eadce39170333fef83f9a1d50e04a287b11d6b8030821c269d07bed77b68f03c1a6d335da9444afc32499627b0bf8f5aa4d659aeefa0de72afb565348a500540c4ffcbd8e10085491864a8a640dc35da2b91d1dbd26105c3e141b8ac3859883f5d5dce61682c9f10f77971499d98045ccac4484f3dadedf88739354edffef168db56a7b517106fd01698377ed815a09ba67f4ff0bfb06824f8ee005cb22747b38c0e988282d29a56bad82f6ec2e5f5421f320d69e6900e8d0927427cd5f7c61f29d753fd141a36db69a2c5bb5b8174b05c9a09aa0b2a8f7463083f7300b633e470b2bd94ae04be9dedbaabc4159f18562ba77813e5d143e4ab76ed21ed3ad0edb0c4d6b8c6d388d9d017adc0b8b80a83425d1f77365b5611b9e2d6bacc53cb7a719fcce22c31f073d264c5a9aeb8eba7421e0a0cdfd92b3eca9ebaca774c88f43f804e187935634685e90b833db48a7995e045b89160093613ae05767b7e139eb2ef170a26ba06d90848e63adcd812724c627c0d5165ba099115e523457525445b2d5faf333d05ef280bf3c4c4b826484711133723c488163f07f4d6cd4213e2942a5a39132aa2291776b09e9e1a0e43c44c52552c8bedc633087e78f14b2c10d72a243c0cc6019daa7479b303f9800e2c9824e46c860b9c2f5ad570b4e331be8a7fb8521aa0728649d76109a1405d65f9d662296c55b5a70deb4fc630a5afa44a5c46e6e04b52dbea18a84aeec6fbd554fc04820ec1327f6e438ae911d649d4a9c5f295a7c5f1e23c3da9f6572ef4dd6d8fbf243b5e209ff321c0e96f76c73c61c51d24876fd07618b9d0a93688f5acbf6ca19fdfb38726e1aa9a090914ec44b37d0dd14554ef0390c2c96f6f8af16ea5225c2f6063b0688831ac69c75fa52d8227cf90af571d5a3ff9c3df1d15d600ce30543a4c2f4dd2b824604bb92a6104f8b4eb083855858272c60a1f86324123f351b0959746172fb9d208e1df7e1f65bb6885fe84c787291cf087bab5a2e48efc0a899f1dee13d961167ea18764e4b7b49bd5f50e0cfd28ced8d2a4ed6f83677608ee6a7dacb53a2a93d6399a0692b3beeccb4bb02e5b85593743c8b7783499c0072059b7c978db4142edbbe85605705f58a22e839768c87250446760722d18c21e52425de584675beef016a4c6aa00c3e3af48bf1a1907c6c3e1d1c5a29e89900985e589b34833e56e0c15c9773410e1f3e6810bdefec66eba10d7eb6723667138b227784167daa41157605041336a763889eeaacfb46c19cfdb55b6707eed24e0f504c2511380223a72aa72906bcb78cfe8dc820ae8302de6667fef5eb05169d6289f6b151970236ee57fdb85631b854f99d3b6b6397a3ea22eda1037d1fbd53218f66a90b100a0bfdeb42bdc5252ef3ba6a0d2f9b75030fe6ad44038d17f95a8547325411b8b24266503ac808e0fb03e384547c9161d2a54e13e2d7114f97e6150c4bcc8e398e8e169f86d68a8a07906db0096f8f794eb39b8717fde401fbf6e11746c68f93a885038cd158b67c88a9c8365105b03c8a96c360daa08a17c9d3304c01d62079e9df63028182a1ff44a43d2326aad492826368ab6c6031cf3d0a8e1bcad7cfe3d4d03ac1ffa35c7d733604a1eaff1d0273e65d2f07e41b934a1baf8df2c7208ad3f9677978d1779ca2a1b3dcbea721254cf33ef5e017300d3b5d7f2f3b423a67994dbc796ea22a31b8711f920f3f86fcb8f1f98b31790443a8c38bbfcd4c0d324b96391fbcdb4d11fe74ee637400e88a2e24983756eeb34e4a7208d8cc73f4c01474db41faeea0018c1abeeb6dd6718c5bc81040ae71df3e6103fd0a5fdb3620e8a997bf12e96e2da538cdfe12e6953cd31f9abe94c80e17eb702ce11bef7298134cd21998f06787e2df27ccf30198be58ff5f6e913c5a5251d3d575ea5d31289f1d45cec632ae12a8092cceeb0b020b705c082142e3287e753adb46fdc20cd72d9db58ba85a0b2b56194cfa34600bbe3117bb3ae4451c13933e24cdf0e19a7443c33e7a6f0f296ccdcf767180bed670d11af718680e7b1e4088395ec260d744a071bee41524d3c11aaf34cf05efba754f1b2b3e6008d8aca13c052bc2af667d80f9fd3317992c07d4eae5ea085b37aad9a81ee6a886b991055baf1f2e50d93fea404492cf9be19d3e185b68534c87a5fd1564d069350ff3aedd5ac0d0046557b6282d20c40b25620f021de12158be32172da8b7536768fe33b8878619c4443b5160f21cb28e6d16284cd22e479cc5fd1d78a661d1f98b23600dd3fe554c5b3d1eae00e394e10cbab68227507def36d7ab630d87f87ea620b9a3543889514bc4067f83203157a74ae4721ad09edd59a33aadcca544d39ca38011f12ca0dc7d169f6f3f21cc995d4d23d2ca98fd637cd3756593cc7170382ce8f067d7a254d0367a2262381a1b0555f7c1e3c9158c4a197f5a6fb7c26f4af0ad6a9cbb3100692882e8b5f95ce9451084b0374b75fd3ce95d556f724bc0041bb671894870bf7d68bafb697f53cc79c3d279ffef2c18effa8bb4b641b97f5e378237723f68aec1edf81bf9a77c980d8e30bfac80328218bfcc7f3075f9dbbe583cea973bfcd255372d0a41b48ef45e1fd3f8f374a5bfe98b51964be68717acdecd9dd865e075a4b53269301b5ef5904d5a6e4b08cd0b6a051172f83c8cf6f067e4e9224bc1506763796b1c6fb225f2037e2adf5a044a00fb33c2af50bfb6cbbaebce4f49712de7661194cc34e3f9df98ac598a2faa513149214c8244f8a8f5156c94a142c1d1e1aa520fb49e352963de8aefc922e6b1636d6d9e296cd42819905bf6eafac973d3fe839206c2e3270108414cea07eb614f016a442ed5d490fbff7773a9ea0ea153406a77a43b83a3ac49f466c4119b702aed31f0ae06999fea40c00adb05bd22cd02ba716964efed92f00903fc3b8dc74efa02a03f48085f20a73cdd191efe309887c8cc2ccc664ede7b4b8724d5bbda37551bebac729a849d358492ca66f5593d89e26a83aa52a2d96b1590f96ce8bec2ac4d320738dc3a3bd3f43f17399a7af251d6cc8cb56d534a6b0aedb9004181e08ad850cdcf8e6f2f9ccaece365fef099bd92b694c61a948f197fd8302b2b24017e50ea5b401db2b8d80340719fed9e85eda6e8a295e99ebe368dc22e44ed83fb81fa97e47307f561aa6ad0b79cc92d7830e7b384b5aa2e103699314263a7e6684acf1409c404c07ef09fcab9a44111288d63c46eac740f74d7571c7ba94b60bc0526c30aac5f25e4e83e1e15bbb6bc36c96f9690696b64390bdb532b4e3cb205f29fb29005b9976ad0fecc9d4529c609da0864af3c232e77c57db8b001eff30dc7b2e183d2116cb7c76585cbd04af4a837660e5da839c0ed362e08b3d3b8a4577aa3bcfc545a23937e2d11787c84214dba947d034982f398339c80ad6ad3e06aaa6e5a4649d486beb5dd41c8046c4a66d4ba0432183e9f1dbe0a6642e852b9dc6770a6ef22abd7c0dcc15bb2eb92a3e338815ff00ddeba7623df645d97b0976b7c14de22b8a54d2d1feed57fb1e53c822a028ee268bbc0d26a5f0ae4d05bc1cdc10d23955483695d9d2de11561639142d5a7593b61dc2895fa3eca5b51e11fe678eea536c7cea0efc4c66fa67cb04788118b8a6236188e7d97701057ebb5c27d5ab79ca43825b997a604cd3a53cd0def7db4f3d67ee128d8d8daf0156244b7f3145c888d945521d28185136c8ceb4555f919ab10ad08ec77279545373528ff4898d282ca9eebc2bdda0571a008bf80a0f985af66c91318f67ca2e87c924a3ebbd7920992fc3ad79fa8e8fc1b797f976eee2c5fa1d5e947cd6944f7af2853ac315c22dec5b991c0b0cd27b7340e16afb1f3c328a982a58b543e482990b4fe523f47fd817a08b74f756aa46eae8341b18c82bb0480b603cf33c628aaa469d27e442d3c61db84f22cac970dca6f7d7b7ccb933266057ee507832d61b01c70550ba94d0feead1e9a5702df1b153c595d6d042af3491108e5d18f752b8184d6b112a9664742e7bd36a3de53ffe920a193e1a64635a7a10303b7c02963e21f0900c07a2fc60c97243e6e5edc05eadc5bfc6c51321c93c93a0040ed7da99e792b450d4cb224b1095836c0ecf43196aeb8f24e3a13bbac25e13209214cd2018102e803c60f1b2076277a821ba59a539857889f0fb575022ef7ff684ab3af5567281c610bbae67088a58530105dcade8424dea58f3c48067062f1e72aea7d753247c0eced5ad9d89db40cf8c41dde7f5a2ee652c16e816e7e201b560f6f7726ec4c1edbe1134d217a817cea5694bce87cb833035197e46e968012bcc9f3f6e49e1eb547015a3ad865864a21ca10c4d4b0e8ec57b241593b93f8f7673025d1029adf906d39b35549b7dfea485e1a2bb1f6d9e9eb8b1a4c722dde7f4cbccdacf615ec3290beb9c52916df9708ced41f2e471bd5fc79ec767d3fdc70b89f92467c9a466d1e59500d0612c0bb2f1fbd1fe11c32126ab5ac32d3fe7659633db74d0929cde78ee06abe7c74a321b809df5bdcbc017f286621e143a1194236597ed66233488989444f41d83235d7f0837843a591030b6e642739478c68958b9f129affe7c3111161fc5406448b7b4c7d0c0374c4551c698d32f966f1b02cd140eeb88d8187e700b9665cdfd08c99e9f01bf0322eac30a9f3054138edae39bec5a99d82139831a05d1760868c1b79489cb6ce385724c34ba4a012892475599588995522fe812cd29195089e2001d14bfa162a5d806b09d969221a3bb181d10e80f531ff8c92911994c49a129cf775fed3595889fa55a7b5cfaba19a77efca1c81fdf1655423d9d82d581f807d2742d3e3f52b64f3b3a3aab223ac2b00e51fb6255917bc1a4ca674db7b8dd44ff838d59601b598a558fce0fc334581f70b2c3efbf75bb7e32e58f9532bd21640642766e7b4aecd8dd4894b4cbdf1adc6db440c85bc455492001f0c52d8c6ed47bed291ba9e5b4131d317fffb5fb5e376ee26e126471debc273ca1d7419304196ff57cda8ccf04862f8da446b4fd6f712483aea7fc6584e56bad2d19fd433d843ba2306a2936f01329107556bccf991db9939fd505f60f16467dda953749de5718eab9d9e3fa01065fadb6dd298456aa45e9de71da940ec1207f63d4b829011615bda586933af7b96d90ed8cd087970eb1bdbc94997eb5c9ef4661843421bf366efb6cecfb47a0e016ff457b7454ff19a2848167e9ae950a483aa8d09226dd119e7b3f47990ee203313ff1d26f92f518bebd524805f469cc88b7add78c7f98a69761b355cb2c3cea5d0979f1beac5a06ce42bda70fbf89efc84bee1366d7f287ed317e5e823b09c0c62e7ffc379342a7adfd0c8a556b4a959f4b0cec5d9273f6aa23a0090f52dc1e1df8ebe3b68513d62e78d827782f3cb8b18d2c72bfa53f3574864cf1d9353cb4ae6327423bd6beb0c4cef4facf7022116e1ebf4676b3e365dc39859a1f800b2e3e9cd357a5e9297d50a2abac2010c1d4e0c938bd0ea1943503f3c67b5335fd2e5d83eb2a0d0da96bf925ced16a6b4a5f3b73adabdf9d6ddf38d13c5b98b40be55c06bee638c95fea59bcb2632e50f1ae9c38682278f9f0eab5c394b8807373c8f4af0c4c301873e0b1fd3acedaa3d3b30fb6392010e2161f79e18e83f31234d31b9d0577e7e0cef509050af50256ec36e6597c292356e50cccc4f23c094c8e508776fa12630725ff8f0b6122069adc18cf3d7eab547f36cbe5e0d52a7819a50868e0c6ed474044516601f1893b105dfe5554468e082a9f9666606c1070d7c4d6a58ada2bd5b7d8450ef2c56e85bdfd2e742d3d0b060a9e2ca094e56a9224b715f4446e759dc6dfbc93100c698e3a0e335eef88d352bb893c65db4186a6f8a546e075c018cdbbacbaed919cd9fadf0149f518051b3f3c1a537796549c4c8ac206a493f508a251d5760f15b3c6de93e6d426d0858919816198c5cdadc72b4f3f6adf09c7fd3ee78c74f1db85a67b6eaa99c881f56417ab189a53b316d4b2e2a6d834b0c3bcadb45624f0c56cdbd2c52cb6518d37b4d15eb6f519d8af5261fa63c29e277373a20482038ea04527694a3835a32df6d37330c7945115c52da339bc9e9d48448abe48a21a4d9933449d3addf1fc03d6cd3836f8b91a23fb929dd72e062789387351a06295dde4981b0c06d5df2e005af987c5ce71951d6460994d8fc9be6dcb0ea4a10a574409b52d364f0e7ac237bd042f11a0e54f5634ea814d04ab818011391ceb3c520547728f55ccf81ef7b2c30a82b5dd4d25958b44bada2be22674503c6b1e0f82b8faa0be4d4e03c66e8aee4415a4e2463146df254b4308e42d73bb632ecc9aa97db1a92b9b9ea0594331e7527d777f73a3db0a7e7e7e0a839d9a319b735dea769250e6c176d761a234955f1b2df890271e17af2b30cab396226fc7e32ecad92969a4538ec99bec1ededcfffdccc5aba3a12a4109160da0072884af5e691690a5c4af604f2d88df3e106aa3cf7047600767362eb5aadd7a4738f36cf248ab5a2611ae0b8c0c5ebe280bcb989fc6118997d1506cc83459d78894c2ec69220e6f7e5cd1a646e19d37d573fc5bfd7c9d16569671b4df770a57f951ad94b3fe58200dc41f4cef0b3f2efde812abd62f696ce62f8dbe8fb0524575a7f61f1208e3c424a1e683463fa47ce5a76f74adcf47c3daabb2819936c66c2214dbae8c83e308f599adce1c9b02558bc61c89cbfea3baf1b004c7d300530b7446192093d626f00406fd4e20ee42801e930c8ffa5d3f1e1369636552d19cbfb65605d4e44727055e2a30cdf4cb257249b4bbea350056cc0f066ea7c375c7c445a9913e5803312587b9aa7965e6ae5aaa1377ec38fc11fe4f0a748c18f1a0a3f81dd2934bbe5523914e78d0f65c08e6c505a091f5118124872a452083a2c840a36b76b99cba43353141852589d931c5ae91102429f3ed8dbff98da03962b864cb5221dbd733984b066c167bc7a1a54376d7d690e92f38e77d1e94f98224d14fcc1746afb8bc20548a65cc20749f5174bc537bc4c9f5a0efac0bcf01bd15a127a5954a3625af7200da01d29ebe6df9ef72d1c8dc7e05babf4a7e30577c92b5bed1a0d9c32e21d86ea89326563c4d3abb01d1834c238a72fa4cc2816a46e8b72ee065afbca62a4fe4f49bc7b636f86737901d6d785363ca614d8e8f764d6cc6cf406cde6199ec013dff3a7e4bfc098145c5b2ce32edbf71548752c47f088faecb63fcc3aed9ac8bd956fa1f8fa7ae9f25cc859ea1f1ef36278ae330220dbe4af6a174dead3aae4d026b47979969e7a88edc276794ee6f02e7ac3a904fb251fa9a14106de74e179df93f9cc1d87a90b155050368c0ecff984d04820313d360cffb91dbf5ae625a2bdd7412633c1d000434baaa444925654f5adf8b11406b1afe4fe2e8e5b6a9a450c5153de94e518c38eb4a28ac9aa38578f5b4599a709cfa8718a523025388c45482504bc32897b7c2a9cb03264ccdcfc7be868a611e63db807c609a4250dcc4f248c7c441b2cb1d6801178a6ee6b5442d24816702e45a4c42a2d414030cffdb7834141bdcfae7c7927ed9e4b10b71cca510d027bac8d190455ad70cf38016e4fc67502c379677651a92ee42b5cb94fe040bdd605923f020e9ee792e8fbea5b000c5ae1d5dd1cdbbc0ba4e4393914131c774c07ffc377f6ed7106630bbe61a2d8c3a7043ea43e8e01e6ffb4471c46fc064c8d4e5c30aabe60d55160c2d6ba2985cc178a0397cdabe8074cad49a558968f325e89c44a1ea615f204cde6a9cdb787f9a2083f7a66d0a013265a3e9be0015eb570d8ccf0f074d3dea9859d4f44ac47df24a60c5e90b7373db57ab4fa83848602f7b3b4dceb8d373369ac40d575f626efa08f8facc5bd5a50c3805abe4b1494eb853fb062e0dd42c9b57a9d73f45142918a725ac8686f45b53bcc155670dd6f21e2441b8838fd4e3a79e8039ada1b5dc2e108fe8cfcde359b65a0bfcdb26c4a1ff1cf82972134c4ea56361f2934d01fbeb83e5624c681e7f967efd8243286fbdd8115db931a7f532f87ba856f6583787799451190812889b42392b5be4a4df4254049632441bdf74349e795e035a2c7c0e685945b5e9fa3415f270c952f056f4a1dbf8f71e0066a88cc68e492070856aba4e0ae5c36f6a1c89ca768953ea1fe6683cd28367ec1da5a1ff668c6829d012275e613ca30fb82539252db3aec85e51f73b95ec628dbfe1840ccbbdfa0f5187e10d2d6c001b340a308f95c1c1de02617b261d186f8cc07fc8712625e66d644ce6bf246bae78c34caf1d67eea5404658f978f700705996f27fde3d42a763a0df5708dba79ef4fc0a59addf0f498218b9d84c6ce1a12aa1fd2c2f1a1eea1c58c464cfe4014b8a1fd440db2c7c4aa2d402a4f37e92a8a194d2e511cae286d8de6acfef3be795b80a2f28503f7bc27f2c98eeadc20d41f0f86da7f91be175948ed215b87df7091a823d0481adb8116c3e1eda8c800eba7bcc2c6b52c25fe26cce311f7b0d0eb0d9fe91c3cf56e012dcd2d725c5c2b2b7f7c723103c186bef1f4b242e46a4191ef6ffe4829ba395934d3ffdfa34df21fc83e991bcecaae35d181a0a0a005becccd4430806ea878a85f037f33f0a10157e96e4565e05d571903f6a42cb85c308bfd94e17614eed9cf3049a71ddb09cadb0c567c9745dffaee9e850bb7d6b0e860ca42f0b2a9526d8270770bce0bc78df79bf7d8ca0820383308201b43082015aa00302010202107f7d2cde57d6ae2807a5db06b5256fb6300a06082a8648ce3d04030230243122302006035504030c19486f74666c65657420646576656c6f706d656e7420726f6f74301e170d3236313232363034343433365a170d3436313232313035343433365a302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d6564696174653059301306072a8648ce3d020106082a8648ce3d0301070342000498d24b437280d3b26fbbc2bc43ad6473b957bd5b9f26572c447a0209a32d7047de630bcd5704ccacd79b7ac71bfbcf28a9853dba4b75bac243f7d540977081d3a366306430120603551d130101ff040830060101ff020100300e0603551d0f0101ff040403020106301d0603551d0e0416041408288de6af20645409378c7ec5a672e6a327d11d301f0603551d23041830168014bc8603251e60506440471046dae127db4c5a45c5300a06082a8648ce3d04030203480030450221008f42b67bf031bf722fa152450e66fee2aa0e36e01ad5026dbd81b01b651ca05e02203069854093d7cc2ca24156906df6dac05f4bdcba2c7fd5a584ed4fef6dcd9a5d308201c73082016ea00302010202107d7e67be5acfb21f5680938b6fbc9afc300a06082a8648ce3d040302302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d656469617465301e170d3236313232363034343433365a170d3239313232353035343433365a30263124302206035504030c1b486f74666c65657420646576656c6f706d656e74207369676e65723059301306072a8648ce3d020106082a8648ce3d0301070342000493ce676cc9d4472cfe05529eaaa16c794d4955e950366ebeee7c3fc122282bf36591ea3f5f5bc10d01e41dc1f45131c51ff06b9d1f68b079f480373876e9017fa3783076300c0603551d130101ff04023000300e0603551d0f0101ff04040302078030160603551d250101ff040c300a06082b06010505070303301d0603551d0e0416041452493605c56a4d05884a2d3825d33e8f03d05522301f0603551d2304183016801408288de6af20645409378c7ec5a672e6a327d11d300a06082a8648ce3d040302034700304402200245ff6b74a741a1e1b41c15721c79177815fc30b84024fc47b9566c6f52ddff02201e47698a1736e5f6531476447471b76e8f7f46f40ceac928c09cb8d90987569f3182071f3082071b0201013040302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d65646961746502107d7e67be5acfb21f5680938b6fbc9afc300b0609608648016503040201a0819f301c06092a864886f70d010905310f170d3236313232363035343531385a302406092a864886f70d010903311706156981b68ccecbcdf48ab1b19a9bcbc1d88e9aef7401302806092a864886f70d010934311b3019300b0609608648016503040201a10a06082a8648ce3d040302302f06092a864886f70d01090431220420bba68acf8191c9bb811fa4611c33c366fa2c5ca9a3fc6bd84a4704faa05c599a300a06082a8648ce3d04030204483046022100ae56a4d8deb2ac2c17a6b048007a99674a4c164d5a7848191efa4b9290b97ad20221009042db767120bc7d11e365d0ddb2d24ed8b0503d7684380bb3a124795ee668b8a18205cd308205c9060b2a864886f70d010910020e318205b8308205b406092a864886f70d010702a08205a5308205a1020103310d300b0609608648016503040201308182060b2a864886f70d0109100104a0730471306f02010106156981b68ccecbcdf48ab1b19a9bcbc1d88e9aef7402302f300b060960864801650304020104207d5be81767980d1140ecfd82ba03d1bd0c44c8279469d2eabd01f16d920b718d02110097efe6482c405a9de1bed42f85fb1850180f32303236313232363035343531385aa0820386308201b43082015aa00302010202107f7d2cde57d6ae2807a5db06b5256fb6300a06082a8648ce3d04030230243122302006035504030c19486f74666c65657420646576656c6f706d656e7420726f6f74301e170d3236313232363034343433365a170d3436313232313035343433365a302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d6564696174653059301306072a8648ce3d020106082a8648ce3d0301070342000498d24b437280d3b26fbbc2bc43ad6473b957bd5b9f26572c447a0209a32d7047de630bcd5704ccacd79b7ac71bfbcf28a9853dba4b75bac243f7d540977081d3a366306430120603551d130101ff040830060101ff020100300e0603551d0f0101ff040403020106301d0603551d0e0416041408288de6af20645409378c7ec5a672e6a327d11d301f0603551d23041830168014bc8603251e60506440471046dae127db4c5a45c5300a06082a8648ce3d04030203480030450221008f42b67bf031bf722fa152450e66fee2aa0e36e01ad5026dbd81b01b651ca05e02203069854093d7cc2ca24156906df6dac05f4bdcba2c7fd5a584ed4fef6dcd9a5d308201ca30820171a003020102021042406755b2a4b4a0357a131903a730a9300a06082a8648ce3d040302302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d656469617465301e170d3236313232363034343433365a170d3239313232353035343433365a30293127302506035504030c1e486f74666c65657420646576656c6f706d656e742074696d657374616d703059301306072a8648ce3d020106082a8648ce3d030107034200044f3d4ad7723dd6d50f7f41d5d0e397538e50a6071274fc7d07c2c590376cf4d3e4d9eac6459e52963a7a3b75fc733bbf6d91695ec213f5bd0761d5102bcb2b14a3783076300c0603551d130101ff04023000300e0603551d0f0101ff04040302078030160603551d250101ff040c300a06082b06010505070308301d0603551d0e04160414d9a34af492846ca471d12d59e9ca49efd2dea923301f0603551d2304183016801408288de6af20645409378c7ec5a672e6a327d11d300a06082a8648ce3d04030203470030440220543ce66b3ce35db8076ac1caa15c6bbdaeb72100521e877d05ee8e8a91fb264f02202d52c5764a3b379235c17c3599e314d3d91bf48ee365da0e99060306e3a8c60d3182017c308201780201013040302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d656469617465021042406755b2a4b4a0357a131903a730a9300b0609608648016503040201a081ce301a06092a864886f70d010903310d060b2a864886f70d0109100104301c06092a864886f70d010905310f170d3236313232363035343531385a302806092a864886f70d010934311b3019300b0609608648016503040201a10a06082a8648ce3d040302302f06092a864886f70d010904312204202dc3602b5ad53ef17ce0e2c4f6c31cc92fc455798e55d34d132e1d2c201fac333037060b2a864886f70d010910022f3128302630243022042062177bd9303833ceb6c40f471caf7832fd4262229fede74493b210653e9f356a300a06082a8648ce3d04030204473045022100db1de329d7bfbb02f020fc251efd75b3884511689dd8a7c9e0712cf80196e1b2022069912955d65fcc2ae27a1f3fcc7ca745b336ec0e84003fd6403de7ba1d77d785	0
\.
COPY package_key (name, private_key, certificate, version) FROM stdin;
root	\\x3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420ba9bc5cf5a60e978318601ab2e3828fb9c7bb54ad1acdd36571af0f45a741419	\\x308201ac30820152a00302010202105e76d7a539e07e4320a987c5afd7f0a8300a06082a8648ce3d04030230243122302006035504030c19486f74666c65657420646576656c6f706d656e7420726f6f74301e170d3236313232363034343433365a170d3436313232313035343433365a30243122302006035504030c19486f74666c65657420646576656c6f706d656e7420726f6f743059301306072a8648ce3d020106082a8648ce3d03010703420004403c39ab7ce1a10a5648d4427bac56374eb55b3be53bfcc62f7e048325decde10bcea0e587281961867408c35386df3b75adff2c526965f1449f8e6dec6ba6cfa366306430120603551d130101ff040830060101ff020101300e0603551d0f0101ff040403020106301d0603551d0e04160414bc8603251e60506440471046dae127db4c5a45c5301f0603551d23041830168014bc8603251e60506440471046dae127db4c5a45c5300a06082a8648ce3d04030203480030450221008449778d8f7699f0cd407d32e96c2b6328a533e1b35c720d648e2d42e1f90b3e02203f0ecb31b00276cf5118a16b7fd6c6ceb12d16f6723bbb32fd6a26d47047dc29	0
intermediate	\\x3041020100301306072a8648ce3d020106082a8648ce3d0301070427302502010104205cbec9f4dd431d842f5926bb5a102809441db58c0f4252a48d232d066b3d4c47	\\x308201b43082015aa00302010202107f7d2cde57d6ae2807a5db06b5256fb6300a06082a8648ce3d04030230243122302006035504030c19486f74666c65657420646576656c6f706d656e7420726f6f74301e170d3236313232363034343433365a170d3436313232313035343433365a302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d6564696174653059301306072a8648ce3d020106082a8648ce3d0301070342000498d24b437280d3b26fbbc2bc43ad6473b957bd5b9f26572c447a0209a32d7047de630bcd5704ccacd79b7ac71bfbcf28a9853dba4b75bac243f7d540977081d3a366306430120603551d130101ff040830060101ff020100300e0603551d0f0101ff040403020106301d0603551d0e0416041408288de6af20645409378c7ec5a672e6a327d11d301f0603551d23041830168014bc8603251e60506440471046dae127db4c5a45c5300a06082a8648ce3d04030203480030450221008f42b67bf031bf722fa152450e66fee2aa0e36e01ad5026dbd81b01b651ca05e02203069854093d7cc2ca24156906df6dac05f4bdcba2c7fd5a584ed4fef6dcd9a5d	0
timestamp	\\x3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420a9e827812bebe662a59255c7656669d57b39c315ea754da12de1748192c230a1	\\x308201ca30820171a003020102021042406755b2a4b4a0357a131903a730a9300a06082a8648ce3d040302302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d656469617465301e170d3236313232363034343433365a170d3239313232353035343433365a30293127302506035504030c1e486f74666c65657420646576656c6f706d656e742074696d657374616d703059301306072a8648ce3d020106082a8648ce3d030107034200044f3d4ad7723dd6d50f7f41d5d0e397538e50a6071274fc7d07c2c590376cf4d3e4d9eac6459e52963a7a3b75fc733bbf6d91695ec213f5bd0761d5102bcb2b14a3783076300c0603551d130101ff04023000300e0603551d0f0101ff04040302078030160603551d250101ff040c300a06082b06010505070308301d0603551d0e04160414d9a34af492846ca471d12d59e9ca49efd2dea923301f0603551d2304183016801408288de6af20645409378c7ec5a672e6a327d11d300a06082a8648ce3d04030203470030440220543ce66b3ce35db8076ac1caa15c6bbdaeb72100521e877d05ee8e8a91fb264f02202d52c5764a3b379235c17c3599e314d3d91bf48ee365da0e99060306e3a8c60d	0
signer	\\x3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420c79e2f9e1d7b4e7b147917e4400aedaeb1423457f8d33b1de30d27adea464107	\\x308201c73082016ea00302010202107d7e67be5acfb21f5680938b6fbc9afc300a06082a8648ce3d040302302c312a302806035504030c21486f74666c65657420646576656c6f706d656e7420696e7465726d656469617465301e170d3236313232363034343433365a170d3239313232353035343433365a30263124302206035504030c1b486f74666c65657420646576656c6f706d656e74207369676e65723059301306072a8648ce3d020106082a8648ce3d0301070342000493ce676cc9d4472cfe05529eaaa16c794d4955e950366ebeee7c3fc122282bf36591ea3f5f5bc10d01e41dc1f45131c51ff06b9d1f68b079f480373876e9017fa3783076300c0603551d130101ff04023000300e0603551d0f0101ff04040302078030160603551d250101ff040c300a06082b06010505070303301d0603551d0e0416041452493605c56a4d05884a2d3825d33e8f03d05522301f0603551d2304183016801408288de6af20645409378c7ec5a672e6a327d11d300a06082a8648ce3d040302034700304402200245ff6b74a741a1e1b41c15721c79177815fc30b84024fc47b9566c6f52ddff02201e47698a1736e5f6531476447471b76e8f7f46f40ceac928c09cb8d90987569f	0
\.
COPY release (product, kb, month, release_date, kind, build, revision, planned, restart, track, baseline, confidence, source, note, imported, version, channels) FROM stdin;
windows-11-24h2	KB5044284	2024-10	2024-10-08	CUMULATIVE	26100	2033	t	ALWAYS	BREAKS	\N	primary	DataForNerds build numbers, cross-checked with Microsoft release information	26100.2033 is the x64 minimum build for client hotpatch in Mondoo's rule set  and in an older revision of the MS page	f	0	\N
windows-11-24h2	KB5046617	2024-11	2024-11-12	CUMULATIVE	26100	2314	t	ALWAYS	BREAKS	\N	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5048667	2024-12	2024-12-10	CUMULATIVE	26100	2605	t	ALWAYS	BREAKS	\N	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5050009	2025-01	2025-01-14	BASELINE	26100	2894	t	ALWAYS	SETS	KB5050009	primary	DataForNerds build numbers, cross-checked with Microsoft release information	type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)	f	0	\N
windows-11-24h2	KB5051987	2025-02	2025-02-11	CUMULATIVE	26100	3194	t	ALWAYS	BREAKS	KB5050009	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5053598	2025-03	2025-03-11	CUMULATIVE	26100	3476	t	ALWAYS	BREAKS	KB5050009	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5055523	2025-04	2025-04-08	BASELINE	26100	3775	t	ALWAYS	SETS	KB5055523	primary	DataForNerds build numbers, cross-checked with Microsoft release information	type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)	f	0	\N
windows-11-24h2	KB5061096	2025-05	2025-05-13	OUT_OF_BAND	\N	\N	f	NEVER	KEEPS	KB5055523	uncertain	articles quoting Microsoft support pages	separate PowerShell-component HOTPATCH published on Patch Tuesday; '26100 build family', product list and build not verified	f	0	\N
windows-11-24h2	KB5058497	2025-05	2025-05-13	HOTPATCH	26100	3981	t	NEVER	KEEPS	KB5055523	secondary	articles quoting Microsoft support pages	same KB and build as WS2025	f	0	\N
windows-11-24h2	KB5058411	2025-05	2025-05-13	CUMULATIVE	26100	4061	t	ALWAYS	BREAKS	KB5055523	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5060842	2025-06	2025-06-10	CUMULATIVE	26100	4349	t	ALWAYS	BREAKS	KB5055523	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5060841	2025-06	2025-06-10	HOTPATCH	26100	4270	t	NEVER	KEEPS	KB5055523	secondary	report on the release notes titled Windows 11 Enterprise LTSC 2024	same KB and build as WS2025	f	0	\N
windows-11-24h2	KB5062553	2025-07	2025-07-08	BASELINE	26100	4652	t	ALWAYS	SETS	KB5062553	primary	DataForNerds build numbers, cross-checked with Microsoft release information	type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)	f	0	\N
windows-11-24h2	KB5063878	2025-08	2025-08-12	CUMULATIVE	26100	4946	t	ALWAYS	BREAKS	KB5062553	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5064010	2025-08	2025-08-12	HOTPATCH	26100	4851	t	NEVER	KEEPS	KB5062553	uncertain	inferred: the other five client hotpatches of 2025 share KB and build with WS2025	same KB and build as WS2025	f	0	\N
windows-11-24h2	KB5065474	2025-09	2025-09-09	HOTPATCH	26100	6508	t	NEVER	KEEPS	KB5062553	secondary	articles quoting Microsoft support pages	same KB and build as WS2025; brought the PSDirect regression	f	0	\N
windows-11-24h2	KB5065426	2025-09	2025-09-09	CUMULATIVE	26100	6584	t	ALWAYS	BREAKS	KB5062553	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5066360	2025-09	\N	OUT_OF_BAND	\N	\N	f	NEVER	KEEPS	KB5062553	uncertain	articles quoting Microsoft support pages	'Security Update for Windows PowerShell (Hotpatch)': fixes PSDirect between hotpatched host and guest; date not found; applies to Windows 11 24H2 and WS2025	f	0	\N
windows-11-24h2	KB5066835	2025-10	2025-10-14	BASELINE	26100	6899	t	ALWAYS	SETS	KB5066835	primary	DataForNerds build numbers, cross-checked with Microsoft release information	type from the quarterly rule in the Autopatch doc (Jan/Apr/Jul/Oct = baseline)	f	0	\N
windows-11-24h2	KB5070773	2025-10	2025-10-20	OUT_OF_BAND	26100	6901	f	ALWAYS	BREAKS	KB5066835	primary	DataForNerds build numbers, cross-checked with Microsoft release information	\N	f	0	\N
windows-11-24h2	KB5068966	2025-11	2025-11-11	HOTPATCH	26100	7092	t	NEVER	KEEPS	KB5066835	secondary	articles quoting Microsoft support pages	25H2 twin 26200.7092; re-offered in a loop on 25H2 until KB5072753	f	0	\N
windows-11-24h2	KB5068861	2025-11	2025-11-11	CUMULATIVE	26100	7171	t	ALWAYS	BREAKS	KB5066835	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5072753	2025-11	2025-11-20	OUT_OF_BAND	26200	7093	f	NEVER	KEEPS	KB5066835	secondary	articles quoting Microsoft support pages	out-of-band HOTPATCH for 25H2: ends the reinstall loop of KB5068966; no restart	f	0	\N
windows-11-24h2	KB5072014	2025-12	2025-12-09	HOTPATCH	26100	7392	t	NEVER	KEEPS	KB5066835	secondary	articles quoting Microsoft support pages	25H2 twin 26200.7392	f	0	\N
windows-11-24h2	KB5072033	2025-12	2025-12-09	CUMULATIVE	26100	7462	t	ALWAYS	BREAKS	KB5066835	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5074109	2026-01	2026-01-13	BASELINE	26100	7623	t	ALWAYS	SETS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	25H2 twin is 26200.7623	f	0	\N
windows-11-24h2	KB5077744	2026-01	2026-01-17	OUT_OF_BAND	26100	7627	f	ALWAYS	BREAKS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	\N	f	0	\N
windows-11-24h2	KB5078127	2026-01	2026-01-24	OUT_OF_BAND	26100	7628	f	ALWAYS	BREAKS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	\N	f	0	\N
windows-11-24h2	KB5077212	2026-02	2026-02-10	HOTPATCH	26100	7781	t	NEVER	KEEPS	KB5074109	secondary	articles quoting Microsoft support pages	25H2 twin 26200.7781	f	0	\N
windows-11-24h2	KB5077181	2026-02	2026-02-10	CUMULATIVE	26100	7840	t	ALWAYS	BREAKS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5079420	2026-03	2026-03-10	HOTPATCH	26100	7979	t	NEVER	KEEPS	KB5074109	secondary	articles quoting Microsoft support pages	25H2 twin 26200.7979	f	0	\N
windows-11-24h2	KB5079473	2026-03	2026-03-10	CUMULATIVE	26100	8037	t	ALWAYS	BREAKS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	LCU in a hotpatch month; restart required	f	0	\N
windows-11-24h2	KB5084597	2026-03	2026-03-13	OUT_OF_BAND	26100	7982	f	NEVER	KEEPS	KB5074109	secondary	articles quoting Microsoft support pages	out-of-band HOTPATCH for RRAS RCE (CVE-2026-25172, -25173, -26111); 25H2 twin 26200.7982	f	0	\N
windows-11-24h2	KB5084897	2026-03	2026-03-16	OUT_OF_BAND	\N	\N	f	NEVER	KEEPS	KB5074109	uncertain	articles quoting Microsoft support pages	out-of-band HOTPATCH; build not found	f	0	\N
windows-11-24h2	KB5085516	2026-03	2026-03-21	OUT_OF_BAND	26100	8039	f	ALWAYS	BREAKS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	\N	f	0	\N
windows-11-24h2	KB5086672	2026-03	2026-03-31	OUT_OF_BAND	26100	8117	f	ALWAYS	BREAKS	KB5074109	primary	DataForNerds build numbers, cross-checked with Microsoft release information	\N	f	0	\N
windows-11-24h2	KB5083769	2026-04	2026-04-14	BASELINE	26100	8246	t	ALWAYS	SETS	KB5083769	primary	DataForNerds build numbers, cross-checked with Microsoft release information	25H2 twin is 26200.8246	f	0	\N
windows-11-24h2	KB5089466	2026-05	2026-05-12	HOTPATCH	26100	8390	t	NEVER	KEEPS	KB5083769	secondary	articles quoting Microsoft support pages	first month with tenant-wide default-on in Autopatch; 25H2 twin 26200.8390	f	0	\N
windows-11-24h2	KB5089549	2026-05	2026-05-12	CUMULATIVE	26100	8457	t	ALWAYS	BREAKS	KB5083769	secondary	three independent reports of the May 2026 Patch Tuesday	LCU in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5034129	2024-01	2024-01-09	BASELINE	20348	2227	t	ALWAYS	SETS	KB5034129	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5034860	2024-02	2024-02-13	HOTPATCH	20348	2277	t	NEVER	KEEPS	KB5034129	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5034770	2024-02	2024-02-13	CUMULATIVE	20348	2322	t	ALWAYS	BREAKS	KB5034129	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5035959	2024-03	2024-03-12	HOTPATCH	20348	2333	t	NEVER	KEEPS	KB5034129	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5035857	2024-03	2024-03-12	CUMULATIVE	20348	2340	t	ALWAYS	BREAKS	KB5034129	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5037422	2024-03	2024-03-22	OUT_OF_BAND	20348	2342	f	ALWAYS	BREAKS	KB5034129	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5036909	2024-04	2024-04-09	BASELINE	20348	2402	t	ALWAYS	SETS	KB5036909	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5037848	2024-05	2024-05-14	HOTPATCH	20348	2458	t	NEVER	KEEPS	KB5036909	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5037782	2024-05	2024-05-14	CUMULATIVE	20348	2461	t	ALWAYS	BREAKS	KB5036909	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5039330	2024-06	2024-06-11	HOTPATCH	20348	2522	t	NEVER	KEEPS	KB5036909	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5039227	2024-06	2024-06-11	CUMULATIVE	20348	2527	t	ALWAYS	BREAKS	KB5036909	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5041054	2024-06	2024-06-20	OUT_OF_BAND	20348	2529	f	ALWAYS	BREAKS	KB5036909	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5040437	2024-07	2024-07-09	BASELINE	20348	2582	t	ALWAYS	SETS	KB5040437	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5041160	2024-08	2024-08-13	BASELINE	20348	2655	f	ALWAYS	SETS	KB5041160	primary	Microsoft, Windows Server release information (captured 2026-05)	UNPLANNED baseline: footnote in the source says it was initially planned as a hotpatch	f	0	\N
windows-server-2022-azure-edition	KB5042880	2024-09	2024-09-10	HOTPATCH	20348	2695	t	NEVER	KEEPS	KB5041160	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5042881	2024-09	2024-09-10	CUMULATIVE	20348	2700	t	ALWAYS	BREAKS	KB5041160	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5044281	2024-10	2024-10-08	BASELINE	20348	2762	t	ALWAYS	SETS	KB5044281	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5046698	2024-11	2024-11-12	HOTPATCH	20348	2819	t	NEVER	KEEPS	KB5044281	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5046616	2024-11	2024-11-12	CUMULATIVE	20348	2849	t	ALWAYS	BREAKS	KB5044281	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5048800	2024-12	2024-12-10	HOTPATCH	20348	2908	t	NEVER	KEEPS	KB5044281	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5048654	2024-12	2024-12-10	CUMULATIVE	20348	2966	t	ALWAYS	BREAKS	KB5044281	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5049983	2025-01	2025-01-14	BASELINE	20348	3091	t	ALWAYS	SETS	KB5049983	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5052819	2025-01	2025-01-18	OUT_OF_BAND	20348	3095	f	ALWAYS	BREAKS	KB5049983	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5052106	2025-02	2025-02-11	HOTPATCH	20348	3148	t	NEVER	KEEPS	KB5049983	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5051979	2025-02	2025-02-11	CUMULATIVE	20348	3207	t	ALWAYS	BREAKS	KB5049983	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5053638	2025-03	2025-03-11	HOTPATCH	20348	3270	t	NEVER	KEEPS	KB5049983	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5072014	2025-12	2025-12-09	HOTPATCH	26100	7392	t	NEVER	KEEPS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5053603	2025-03	2025-03-11	CUMULATIVE	20348	3328	t	ALWAYS	BREAKS	KB5049983	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5055526	2025-04	2025-04-08	BASELINE	20348	3453	t	ALWAYS	SETS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5058920	2025-04	2025-04-11	OUT_OF_BAND	20348	3561	f	ALWAYS	BREAKS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5059092	2025-04	2025-04-16	OUT_OF_BAND	20348	3566	f	ALWAYS	BREAKS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5058500	2025-05	2025-05-13	HOTPATCH	20348	3630	t	NEVER	KEEPS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5058385	2025-05	2025-05-13	CUMULATIVE	20348	3692	t	ALWAYS	BREAKS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5061906	2025-05	2025-05-23	OUT_OF_BAND	20348	3695	f	ALWAYS	BREAKS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5060525	2025-06	2025-06-10	HOTPATCH	20348	3745	t	NEVER	KEEPS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5060526	2025-06	2025-06-10	CUMULATIVE	20348	3807	t	ALWAYS	BREAKS	KB5055526	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5062572	2025-07	2025-07-08	BASELINE	20348	3932	t	ALWAYS	SETS	KB5062572	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5063812	2025-08	2025-08-12	HOTPATCH	20348	3989	t	NEVER	KEEPS	KB5062572	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5063880	2025-08	2025-08-12	CUMULATIVE	20348	4052	t	ALWAYS	BREAKS	KB5062572	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5065306	2025-09	2025-09-09	HOTPATCH	20348	4106	t	NEVER	KEEPS	KB5062572	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5065432	2025-09	2025-09-09	CUMULATIVE	20348	4171	t	ALWAYS	BREAKS	KB5062572	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5066782	2025-10	2025-10-14	BASELINE	20348	4294	t	ALWAYS	SETS	KB5066782	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5070884	2025-10	2025-10-23	OUT_OF_BAND	20348	4297	f	ALWAYS	BREAKS	KB5066782	primary	Microsoft, Windows Server release information (captured 2026-05)	WSUS CVE-2025-59287 fix (non-hotpatch variant)	f	0	\N
windows-server-2022-azure-edition	KB5070892	2025-10	\N	OUT_OF_BAND	\N	\N	f	NEVER	KEEPS	KB5066782	uncertain	articles quoting Microsoft support pages	hotpatch variant of the WSUS fix for WS2022; date and build not found	f	0	\N
windows-server-2022-azure-edition	KB5068840	2025-11	2025-11-11	HOTPATCH	20348	4346	t	NEVER	KEEPS	KB5066782	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5068787	2025-11	2025-11-11	CUMULATIVE	20348	4405	t	ALWAYS	BREAKS	KB5066782	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5071413	2025-12	2025-12-09	HOTPATCH	20348	4467	t	NEVER	KEEPS	KB5066782	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5071547	2025-12	2025-12-09	CUMULATIVE	20348	4529	t	ALWAYS	BREAKS	KB5066782	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5073457	2026-01	2026-01-13	BASELINE	20348	4648	t	ALWAYS	SETS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5077800	2026-01	2026-01-17	OUT_OF_BAND	20348	4650	f	ALWAYS	BREAKS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5078136	2026-01	2026-01-24	OUT_OF_BAND	20348	4651	f	ALWAYS	BREAKS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5078238	2026-01	2026-01-24	OUT_OF_BAND	20348	4655	f	NEVER	KEEPS	KB5073457	secondary	articles quoting Microsoft support pages	out-of-band HOTPATCH	f	0	\N
windows-server-2022-azure-edition	KB5075943	2026-02	2026-02-10	HOTPATCH	20348	4711	t	NEVER	KEEPS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5075906	2026-02	2026-02-10	CUMULATIVE	20348	4773	t	ALWAYS	BREAKS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5082314	2026-02	2026-03-02	OUT_OF_BAND	20348	4776	f	ALWAYS	BREAKS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	source files it under 2026-02 although published on 2 March	f	0	\N
windows-server-2022-azure-edition	KB5078737	2026-03	2026-03-10	HOTPATCH	20348	4830	t	NEVER	KEEPS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5078766	2026-03	2026-03-10	CUMULATIVE	20348	4893	t	ALWAYS	BREAKS	KB5073457	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5082142	2026-04	2026-04-14	BASELINE	20348	5020	t	ALWAYS	SETS	KB5082142	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5091575	2026-04	2026-04-19	OUT_OF_BAND	20348	5024	f	ALWAYS	BREAKS	KB5082142	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5087424	2026-05	2026-05-12	HOTPATCH	20348	5074	t	NEVER	KEEPS	KB5082142	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2022-azure-edition	KB5087545	2026-05	2026-05-12	CUMULATIVE	20348	5139	t	ALWAYS	BREAKS	KB5082142	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2025	KB5046696	2024-11	2024-11-12	HOTPATCH	26100	2240	t	NEVER	KEEPS	\N	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5046617	2024-11	2024-11-12	CUMULATIVE	26100	2314	t	ALWAYS	BREAKS	\N	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5048794	2024-12	2024-12-10	HOTPATCH	26100	2528	t	NEVER	KEEPS	\N	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5048667	2024-12	2024-12-10	CUMULATIVE	26100	2605	t	ALWAYS	BREAKS	\N	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5050009	2025-01	2025-01-14	BASELINE	26100	2894	t	ALWAYS	SETS	KB5050009	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5052105	2025-02	2025-02-11	HOTPATCH	26100	3107	t	NEVER	KEEPS	KB5050009	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5051987	2025-02	2025-02-11	CUMULATIVE	26100	3194	t	ALWAYS	BREAKS	KB5050009	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5053636	2025-03	2025-03-11	HOTPATCH	26100	3403	t	NEVER	KEEPS	KB5050009	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5053598	2025-03	2025-03-11	CUMULATIVE	26100	3476	t	ALWAYS	BREAKS	KB5050009	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5055523	2025-04	2025-04-08	BASELINE	26100	3775	t	ALWAYS	SETS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5059087	2025-04	2025-04-16	OUT_OF_BAND	26100	3781	f	ALWAYS	BREAKS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5058497	2025-05	2025-05-13	HOTPATCH	26100	3981	t	NEVER	KEEPS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5058411	2025-05	2025-05-13	CUMULATIVE	26100	4061	t	ALWAYS	BREAKS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5061258	2025-05	2025-05-16	OUT_OF_BAND	26100	3983	f	NEVER	KEEPS	KB5055523	uncertain	articles quoting Microsoft support pages	out-of-band HOTPATCH. Digest labels it 'Windows 11 24H2' but 'Azure Edition images' only, a label that exists only for Windows Server; product assignment to be verified	f	0	\N
windows-server-2025	KB5061977	2025-05	2025-05-27	OUT_OF_BAND	26100	4066	f	ALWAYS	BREAKS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5060841	2025-06	2025-06-10	HOTPATCH	26100	4270	t	NEVER	KEEPS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5060842	2025-06	2025-06-10	CUMULATIVE	26100	4349	t	ALWAYS	BREAKS	KB5055523	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5062553	2025-07	2025-07-08	BASELINE	26100	4652	t	ALWAYS	SETS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5064489	2025-07	2025-07-13	OUT_OF_BAND	26100	4656	f	ALWAYS	BREAKS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5064010	2025-08	2025-08-12	HOTPATCH	26100	4851	t	NEVER	KEEPS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5063878	2025-08	2025-08-12	CUMULATIVE	26100	4946	t	ALWAYS	BREAKS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5065474	2025-09	2025-09-09	HOTPATCH	26100	6508	t	NEVER	KEEPS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5065426	2025-09	2025-09-09	CUMULATIVE	26100	6584	t	ALWAYS	BREAKS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5068221	2025-09	2025-09-22	OUT_OF_BAND	26100	6588	f	ALWAYS	BREAKS	KB5062553	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5066835	2025-10	2025-10-14	BASELINE	26100	6899	t	ALWAYS	SETS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	carried the Oct 2025 feature-licensing bug (enrolment stuck / licence expiry) on Arc machines	f	0	\N
windows-server-2025	KB5070773	2025-10	2025-10-20	OUT_OF_BAND	26100	6901	f	ALWAYS	BREAKS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	not on the allowed list for Nov/Dec 2025 hotpatches (only KB5066835 or KB5070893 are)	f	0	\N
windows-server-2025	KB5070881	2025-10	2025-10-23	OUT_OF_BAND	26100	6905	f	ALWAYS	BREAKS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	WSUS CVE-2025-59287 fix; BREAKS hotpatch track until and including Jan 2026 baseline; was briefly offered to hotpatch-enrolled machines	f	0	\N
windows-server-2025	KB5070893	2025-10	2025-10-24	OUT_OF_BAND	26100	6905	f	WSUS_ROLE_ONLY	KEEPS	KB5066835	primary	Microsoft, Windows Server documentation	hotpatch-SAFE fix for CVE-2025-59287, goes on top of KB5066835; same build number as KB5070881 but keeps the machine on the track; only WSUS hosts are asked to restart	f	0	\N
windows-server-2025	KB5068966	2025-11	2025-11-11	HOTPATCH	26100	7092	t	NEVER	KEEPS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5068861	2025-11	2025-11-11	CUMULATIVE	26100	7171	t	ALWAYS	BREAKS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5072359	2025-11	2025-11-18	OUT_OF_BAND	26100	7178	f	ALWAYS	BREAKS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5072033	2025-12	2025-12-09	CUMULATIVE	26100	7462	t	ALWAYS	BREAKS	KB5066835	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5073379	2026-01	2026-01-13	BASELINE	26100	32230	t	ALWAYS	SETS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	first WS2025-only revision line (.32xxx); from here WS2025 and Windows 11 24H2 no longer share revisions on base build 26100	f	0	\N
windows-server-2025	KB5077793	2026-01	2026-01-17	OUT_OF_BAND	26100	32234	f	ALWAYS	BREAKS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5078135	2026-01	2026-01-24	OUT_OF_BAND	26100	32236	f	ALWAYS	BREAKS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5075942	2026-02	2026-02-10	HOTPATCH	26100	32313	t	NEVER	KEEPS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5075899	2026-02	2026-02-10	CUMULATIVE	26100	32370	t	ALWAYS	BREAKS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5078736	2026-03	2026-03-10	HOTPATCH	26100	32463	t	NEVER	KEEPS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5078740	2026-03	2026-03-10	CUMULATIVE	26100	32522	t	ALWAYS	BREAKS	KB5073379	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-server-2025	KB5082063	2026-04	2026-04-14	BASELINE	26100	32690	t	ALWAYS	SETS	KB5082063	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5091157	2026-04	2026-04-19	OUT_OF_BAND	26100	32698	f	ALWAYS	BREAKS	KB5082063	primary	Microsoft, Windows Server release information (captured 2026-05)	LSASS start-up problem on some DCs (multi-domain forest + PAM) after the April baseline	f	0	CATALOG
windows-server-2025	KB5087423	2026-05	2026-05-12	HOTPATCH	26100	32772	t	NEVER	KEEPS	KB5082063	primary	Microsoft, Windows Server release information (captured 2026-05)	\N	f	0	\N
windows-server-2025	KB5087539	2026-05	2026-05-12	CUMULATIVE	26100	32860	t	ALWAYS	BREAKS	KB5082063	primary	Microsoft, Windows Server release information (captured 2026-05)	LCU offered in a hotpatch month to machines not on the hotpatch track; restart required	f	0	\N
windows-11-24h2	KB5094126	2026-06	2026-06-09	BASELINE	26100	8655	f	ALWAYS	SETS	KB5094126	secondary	articles quoting Microsoft support pages	UNPLANNED baseline (June is normally a hotpatch month)	f	0	\N
windows-11-24h2	KB5101650	2026-07	2026-07-14	BASELINE	26100	8875	t	ALWAYS	SETS	KB5101650	secondary	MSRC CVRF data	KB and build come from two different sources; pairing plausible, not seen in one source	f	0	\N
windows-11-24h2	KB5121768	2026-07	2026-07-18	OUT_OF_BAND	26200	8893	f	NEVER	KEEPS	KB5101650	secondary	articles quoting Microsoft support pages	out-of-band HOTPATCH; another source describes it as the LTSC 2024 variant of the Dell driver fix KB5121767	f	0	\N
windows-11-24h2	KB5120994	2026-08	2026-08-11	HOTPATCH	26100	9106	t	NEVER	KEEPS	KB5101650	secondary	articles quoting Microsoft support pages	calendar row seen for 25H2 (26200.9106); 24H2 revision by observation	f	0	\N
windows-11-24h2	KB5121003	2026-08	2026-08-11	CUMULATIVE	26100	9168	t	ALWAYS	BREAKS	KB5101650	secondary	articles quoting Microsoft support pages	LCU in a hotpatch month; restart required; 25H2 twin 26200.9168	f	0	\N
windows-11-24h2	KB5124008	2026-09	2026-09-08	BASELINE	26100	9445	f	ALWAYS	SETS	KB5124008	secondary	articles quoting Microsoft support pages; notes on the hotpatch calendar of 2026	UNPLANNED baseline: the calendar of 2026 has four hotpatch months only (February, March, May, August)	f	0	\N
windows-11-24h2	KB5129195	2026-09	2026-09-14	OUT_OF_BAND	26100	9457	f	ALWAYS	BREAKS	KB5124008	secondary	articles quoting Microsoft support pages	fixes the RDS instability; non-hotpatch variant	f	0	\N
windows-11-24h2	KB5129241	2026-09	2026-09-14	OUT_OF_BAND	26200	9448	f	NEVER	KEEPS	KB5124008	secondary	MSRC CVRF data	out-of-band HOTPATCH for the RDS instability; only eligible hotpatch devices on 24H2/25H2	f	0	HOTPATCH_DEVICES
windows-server-2022-azure-edition	KB5094128	2026-06	2026-06-09	CUMULATIVE	20348	5256	t	ALWAYS	BREAKS	KB5082142	uncertain	articles quoting Microsoft support pages	LCU; whether June was a hotpatch or an unplanned baseline for WS2022 Azure Edition was NOT found	f	0	\N
windows-server-2022-azure-edition	KB5099540	2026-07	2026-07-14	BASELINE	20348	5386	t	ALWAYS	SETS	KB5099540	secondary	articles quoting Microsoft support pages	scheduled as baseline; published calendar row after the fact not seen	f	0	\N
windows-server-2022-azure-edition	KB5120229	2026-08	2026-08-11	HOTPATCH	20348	5440	t	NEVER	KEEPS	KB5099540	secondary	MSRC CVRF data	\N	f	0	\N
windows-server-2022-azure-edition	KB5120242	2026-08	2026-08-11	CUMULATIVE	20348	5499	t	ALWAYS	BREAKS	KB5099540	secondary	articles quoting Microsoft support pages	LCU for all WS2022 editions in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5122882	2026-09	2026-09-08	BASELINE	20348	5622	f	ALWAYS	SETS	KB5122882	secondary	MSRC CVRF data; articles quoting Microsoft's page "September 8, 2026—Baseline"	UNPLANNED baseline: some changes of this month need a restart	f	0	\N
windows-server-2022-azure-edition	KB5129237	2026-09	2026-09-14	OUT_OF_BAND	20348	5631	f	ALWAYS	BREAKS	KB5122882	secondary	articles quoting Microsoft support pages	fixes the RDS instability of KB5122882	f	0	WSUS CATALOG
windows-server-2025	KB5094125	2026-06	2026-06-09	BASELINE	26100	32995	f	ALWAYS	SETS	KB5094125	secondary	articles quoting Microsoft support pages	UNPLANNED baseline: June was scheduled as hotpatch month in the 2026-05 capture; no hotpatch KB for June found	f	0	\N
windows-server-2025	KB5099536	2026-07	2026-07-14	BASELINE	26100	33158	t	ALWAYS	SETS	KB5099536	secondary	articles quoting Microsoft support pages	\N	f	0	\N
windows-server-2025	KB5120228	2026-08	2026-08-11	HOTPATCH	26100	33222	t	NEVER	KEEPS	KB5099536	secondary	articles quoting Microsoft support pages	\N	f	0	\N
windows-server-2025	KB5120233	2026-08	2026-08-11	CUMULATIVE	26100	33296	t	ALWAYS	BREAKS	KB5099536	secondary	articles quoting Microsoft support pages	LCU offered in a hotpatch month; restart required	f	0	\N
windows-server-2025	KB5122871	2026-09	2026-09-08	BASELINE	26100	33438	f	ALWAYS	SETS	KB5122871	secondary	MSRC CVRF data	UNPLANNED baseline: September was scheduled as hotpatch month; carries the RDS/RDP instability bug	f	0	\N
windows-server-2025	KB5129235	2026-09	2026-09-14	OUT_OF_BAND	26100	33451	f	ALWAYS	BREAKS	KB5122871	secondary	articles quoting Microsoft support pages	fixes the RDS instability of KB5122871; two community sources say it is not offered through Windows Update, the MS article says catalog and WSUS	f	0	WSUS CATALOG
windows-11-24h2	KB5127648	2026-10	2026-10-13	BASELINE	26100	9711	t	ALWAYS	SETS	KB5127648	primary	Microsoft, Windows release information (hotpatch calendar, as quoted in 2026-11); MSRC CVRF data	planned quarterly baseline	f	0	\N
windows-11-24h2	KB5132043	2026-11	2026-11-10	HOTPATCH	26100	9911	t	NEVER	KEEPS	KB5127648	primary	Microsoft, Windows release information (hotpatch calendar, as quoted in 2026-11); MSRC CVRF data	\N	f	0	\N
windows-11-24h2	KB5132061	2026-11	2026-11-10	CUMULATIVE	26100	9974	t	ALWAYS	BREAKS	KB5127648	secondary	MSRC CVRF data, repeated by independent inventories of updates	LCU in a hotpatch month; restart required	f	0	\N
windows-server-2022-azure-edition	KB5126655	2026-10	2026-10-13	BASELINE	20348	5761	t	ALWAYS	SETS	KB5126655	secondary	MSRC CVRF data, repeated by independent inventories of updates	planned quarterly baseline	f	0	\N
windows-server-2022-azure-edition	KB5131090	2026-11	2026-11-10	CUMULATIVE	20348	5870	t	ALWAYS	BREAKS	KB5126655	uncertain	MSRC CVRF data, repeated by independent inventories of updates	no source names a hotpatch of this month	f	0	\N
windows-server-2022-azure-edition	KB5136487	2026-11	2026-11-13	OUT_OF_BAND	20348	5873	f	ALWAYS	BREAKS	KB5126655	secondary	articles quoting Microsoft support pages	mends commands of slmgr that KB5131090 broke	f	0	\N
windows-server-2025	KB5126646	2026-10	2026-10-13	BASELINE	26100	33650	t	ALWAYS	SETS	KB5126646	secondary	MSRC CVRF data, repeated by independent inventories of updates	planned quarterly baseline; Exchange servers may become unstable after it, mended in November	f	0	\N
windows-server-2025	KB5131077	2026-11	2026-11-10	HOTPATCH	26100	33730	t	NEVER	KEEPS	KB5126646	secondary	MSRC CVRF data, repeated by independent inventories of updates	may stop servers that receive time-bound IPv6 routes by router advertisement; mended by KB5138318	f	0	\N
windows-server-2025	KB5131080	2026-11	2026-11-10	CUMULATIVE	26100	33822	t	ALWAYS	BREAKS	KB5126646	secondary	MSRC CVRF data, repeated by independent inventories of updates	LCU in a hotpatch month; restart required	f	0	\N
windows-server-2025	KB5136489	2026-11	2026-11-13	OUT_OF_BAND	26100	33828	f	ALWAYS	BREAKS	KB5126646	secondary	articles quoting Microsoft support pages	mends commands of slmgr that KB5131080 broke	f	0	\N
windows-server-2025	KB5138318	2026-11	2026-11-25	OUT_OF_BAND	26100	33732	f	NEVER	KEEPS	KB5126646	secondary	articles quoting Microsoft support pages	hotpatch; mends the stop error of KB5131077	f	0	\N
windows-server-2022-azure-edition	KB9100001	2031-03	2031-03-11	CUMULATIVE	20348	9001	f	ALWAYS	BREAKS	\N	assumed	compatibility test	Größe: "1"	t	0	\N
\.
COPY report_tally (fleet, slot, outcome, reports) FROM stdin;
1	4	1	1
2	4	0	1
\.
COPY rollout (fleet, rollout, product, month, appeared, state, reason, started, changed, version, accepted, rings) FROM stdin;
1	2025-01-windows-server-2025	windows-server-2025	2025-01	28947960	FINISHED	\N	28988279	28988279	1	{}	{0,3,3,0,0,0,0}
1	2025-02-windows-server-2025	windows-server-2025	2025-02	28988280	RUNNING	\N	28988280	28988280	1	{}	{0,3,1,0,0,1,0}
2	2025-01-windows-server-2025	windows-server-2025	2025-01	28947960	FINISHED	\N	28988279	28988279	1	{}	{0,2,2,0,0,0,0}
2	2025-02-windows-server-2025	windows-server-2025	2025-02	28988280	RUNNING	\N	28988280	28988280	1	{}	{0,2,1,0,0,1,0}
\.
COPY rollout_decision (fleet, rollout, version, at, state, reason) FROM stdin;
1	2025-01-windows-server-2025	1	28988279	FINISHED	\N
1	2025-02-windows-server-2025	1	28988280	RUNNING	\N
2	2025-01-windows-server-2025	1	28988279	FINISHED	\N
2	2025-02-windows-server-2025	1	28988280	RUNNING	\N
\.
COPY unit (fleet, unit, ring, at, due, rested_from, settled, command, command_at, command_machine, command_fix, command_kb, command_hotpatch, command_restart, command_roles, command_reason, live, deferrals) FROM stdin;
1	1	0	28988281	28989231	28988281	0	2	28988281	1	f	KB5051987	f	t	1	STRATEGY	t	0
2	2	0	28988280	28989218	0	0	2	28988280	2	f	KB5052105	t	f	0	HOTPATCH	t	0
3	2	0	0	28947960	0	0	\N	\N	\N	\N	\N	\N	\N	\N	\N	f	0
2	1	0	28988281	28988281	28988281	0	\N	\N	\N	\N	\N	\N	\N	\N	\N	t	0
\.
COPY unit_due (fleet, unit, due) FROM stdin;
1	1	28989231
2	2	28989218
2	1	28988281
\.
select setval('fleet_fleet_seq', 10);
