-- Test data. The keys in this file protect nothing.
set role licensing;
create table flyway_schema_history (installed_rank integer not null, version character varying(50), description character varying(200) not null, type character varying(20) not null, script character varying(1000) not null, checksum integer, installed_by character varying(100) not null, installed_on timestamp without time zone not null default now(), execution_time integer not null, success boolean not null, primary key (installed_rank));
-- V1__fleets_and_machines.sql
create table fleet (
    id text primary key,
    -- null: the fleet lives on the wall clock
    at timestamptz,
    until timestamptz
);

-- A set of facts is stored once a fleet; its id is a digest of its text, so that writers need not look it up.
create table fact_set (
    fleet text not null references fleet on delete cascade,
    id uuid not null,
    facts jsonb not null,
    primary key (fleet, id)
);

-- What a machine's facts were from which minute on. Machines with the same history share one row:
-- gates and bills are worked out once for all of them.
create table timeline (
    fleet text not null references fleet on delete cascade,
    id uuid not null,
    since timestamptz[] not null,
    facts uuid[] not null,
    primary key (fleet, id)
);

-- No foreign key to timeline: both are written in one transaction and removed with the fleet alone.
create table machine (
    fleet text not null references fleet on delete cascade,
    name text collate "C" not null,
    cluster text collate "C",
    hardware_id text,
    timeline uuid not null,
    primary key (fleet, name)
);

create unique index machine_hardware on machine (fleet, hardware_id) where hardware_id is not null;
create index machine_cluster on machine (fleet, cluster, timeline) where cluster is not null;

create table signing_key (
    kid text primary key,
    -- a JSON Web Key with its private part: never logged, never in an answer
    jwk text not null,
    created_at timestamptz not null
);
;
-- V2__enrolment_and_onboarding.sql
-- What the licence's switch of a live machine brought about last; the state of now follows from it and the time.
create table licence (
    fleet text not null,
    machine text collate "C" not null,
    state text not null check (state in ('Disabled', 'Enabling', 'Enabled', 'Disabling', 'Failed')),
    since timestamptz not null,
    until timestamptz,
    obstacle text,
    given_back boolean not null,
    primary key (fleet, machine),
    foreign key (fleet, machine) references machine on delete cascade
);

create table onboarding_token (
    id uuid primary key,
    fleet text not null references fleet on delete cascade,
    label text,
    -- SHA-256 of the secret, which is shown once and kept nowhere
    hash text not null unique,
    created_at timestamptz not null,
    expires_at timestamptz not null,
    revoked_at timestamptz,
    uses_max int not null,
    uses int not null default 0
);

create index onboarding_token_fleet on onboarding_token (fleet, id);
;
-- V3__fleet_clocks.sql
-- The clock of a live fleet showed `fleet_ms` at `real_ms` (both milliseconds since 1970) and runs `factor` times as
-- fast as a real one; a rehearsal has none.
alter table fleet
    add column real_ms bigint,
    add column fleet_ms bigint,
    add column factor double precision,
    -- as it was told when the fleet was set up, so that the same body again is known as such
    add column clock_at timestamptz,
    add column clock_factor double precision;

update fleet set real_ms = 0, fleet_ms = 0, factor = 1 where at is null;

alter table fleet add constraint live_fleets_have_clocks check (num_nulls(at, real_ms) = 1
    and num_nulls(real_ms, fleet_ms, factor) in (0, 3) and (at is null or num_nonnulls(clock_at, clock_factor) = 0));
;
-- V4__versions_of_what_is_edited.sql
-- Counts of edits: who edits what somebody else has edited meanwhile is told so.
alter table fleet add column version int not null default 0;
alter table onboarding_token add column version int not null default 0;
;
-- V5__one_spelling_of_hardware_ids.sql
-- Ids came as tools spell them, in either case and with braces or without. Two machines of one id are clones, and keep
-- what they told.
update machine
set hardware_id = upper(btrim(hardware_id, '{}'))
where hardware_id ~* '^\{?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\}?$'
  and not exists (
    select from machine other
    where other.fleet = machine.fleet
      and other.name <> machine.name
      and upper(btrim(other.hardware_id, '{}')) = upper(btrim(machine.hardware_id, '{}')));
;
-- V6__machine_keys.sql
-- The key that a machine connected with, by its thumbprint (RFC 7638). Whoever holds it gets that machine's tokens.
create table machine_key (
    fleet      text not null,
    machine    text collate "C" not null,
    thumbprint text not null unique,
    primary key (fleet, machine),
    foreign key (fleet, machine) references machine on delete cascade
);
;
-- V90__machine_tallies.sql
-- How many machines live on each timeline: work lists and bills read this instead of all machines. Only the sum of a
-- timeline's rows means anything.
create table machine_tally (
    fleet text not null references fleet on delete cascade,
    timeline uuid not null,
    machines bigint not null
);

create index machine_tally_timeline on machine_tally (fleet, timeline);

-- A writer folds the rows that nobody else holds into its own: none waits for another, and rows stay few.
create function add_to_tally(of_fleet text, of_timeline uuid, more bigint) returns void language plpgsql
set enable_seqscan = off as $$
begin
    with folded as (
        delete from machine_tally where ctid = any(array(
            select ctid from machine_tally where fleet = of_fleet and timeline = of_timeline for update skip locked))
        returning machines)
    insert into machine_tally
    select of_fleet, of_timeline, total from (select more + coalesce(sum(machines), 0) from folded) f (total)
    where total <> 0;
end $$;

create function tally_machines() returns trigger language plpgsql as $$
begin
    if tg_op <> 'INSERT' then
        perform add_to_tally(g.fleet, g.timeline, -count(*)) from gone g join fleet f on f.id = g.fleet
        group by g.fleet, g.timeline;
    end if;
    if tg_op <> 'DELETE' then
        perform add_to_tally(c.fleet, c.timeline, count(*)) from come c group by c.fleet, c.timeline;
    end if;
    return null;
end $$;

create trigger machines_entered after insert on machine referencing new table as come
    for each statement execute function tally_machines();
create trigger machines_changed after update on machine referencing old table as gone new table as come
    for each statement execute function tally_machines();
create trigger machines_removed after delete on machine referencing old table as gone
    for each statement execute function tally_machines();

insert into machine_tally select fleet, timeline, count(*) from machine group by fleet, timeline;

-- For lists in the order of a fact. The condition holds for all rows, and keeps the index from statements that do not
-- name it: without statistics of a new fleet the planner might take it to look up names.
create index machine_timeline on machine (fleet, timeline, name) where length(name) > 0;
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
        select $2, to_json(s) from (select at, until, real_ms, fleet_ms, factor from fleet where id = $2) s;
    when 'machine' then return query
        select k, to_json(s) from unnest($3) k cross join lateral (
            select m.cluster, m.hardware_id, m.timeline,
                (select facts from fact_set where fleet = $2 and id = (
                    select t.facts[cardinality(t.facts)] from timeline t where t.fleet = $2 and t.id = m.timeline)),
                (select state from licence where fleet = $2 and machine = m.name) as licence,
                (select thumbprint from machine_key where fleet = $2 and machine = m.name)
            from machine m where m.fleet = $2 and m.name = k offset 0) s;
    when 'onboarding-token' then return query
        select s.id::text, to_json(s) from (
            select id, label, expires_at, revoked_at, uses_max from onboarding_token
            where fleet = $2 and (id::text = lower($3[1]) or $3 = '{}' and created_at >= $4)) s;
    end case;
end $$;

-- What happens within the fleet of a rehearsal changes no machine. $1 the kind, $2 the fleet.
create or replace function is_audited(text, text) returns boolean language sql stable as $$
    select $1 = 'fleet' or not exists (select from fleet where id = $2 and at is not null)
$$;
;
reset role;
-- no trigger fires, and the order of tables does not matter
set session_replication_role = replica;
truncate audit_entry, audit_head, fact_set, fleet, flyway_schema_history, licence, machine, machine_key, machine_tally, onboarding_token, signing_key, timeline;
COPY audit_entry (number, hash, event) FROM stdin;
1	302b41793fd57b9c13dbf54632671dd8fdb53dac2f1f5e93466c47b5883a7f39	{"at":"2026-12-26T05:45:10.265Z","request":"d58df027-f18c-4d9b-abaf-6aacf93dc816","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet"}
2	2677910fcaad188b5d9e684f040834212e6b2148d03437259682c3730c2594fc	{"at":"2026-12-26T05:45:10.412Z","request":"d58df027-f18c-4d9b-abaf-6aacf93dc816","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":null,"after":{"at":null,"until":null,"real_ms":1798263910311,"fleet_ms":1739293200000,"factor":0}}]}
3	a5011338b59f527cda2c010f480c3895ff8ed3c3cd936a279ca09ea584210152	{"at":"2026-12-26T05:45:10.549Z","request":"a23a8c6a-78fb-4469-ae45-2db93b0bbcc9","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine"}
4	159a890e7b13d78dd8c7b135e5e2bce90a6c479c9a384eb3dbb1fc731137095e	{"at":"2026-12-26T05:45:10.692Z","request":"a23a8c6a-78fb-4469-ae45-2db93b0bbcc9","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"ff064859-0f10-cbc8-7dc7-ff332e46ef0b","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"datacenter","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":null}}]}
5	331d63a47281fb53d7f6552f49567af63f3a10ba39b4428bf1a035c2f3e2eeef	{"at":"2026-12-26T05:45:10.934Z","request":"6654d6fe-fad7-43dd-9029-9684903165c3","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet"}
6	f95ed219d8164014d42cf2d15c2b073201ae828fa4bbf9dab6a82d9f895365e4	{"at":"2026-12-26T05:45:10.987Z","request":"6654d6fe-fad7-43dd-9029-9684903165c3","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet","changes":[{"key":"onboarding","before":null,"after":{"at":null,"until":null,"real_ms":1798263910942,"fleet_ms":1739293200000,"factor":0}}]}
7	94776fb10860dc8f2a716e916807913ec89e71da745578d35648dead624d373e	{"at":"2026-12-26T05:45:11.056Z","request":"8f3a2c7e-8102-4d08-b1a6-7da21caa3b43","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
8	6701a09c36931e0293f810caa698c40b6d9a79b2e2d47c2aa3748c01cd8ceb5f	{"at":"2026-12-26T05:45:11.124Z","request":"8f3a2c7e-8102-4d08-b1a6-7da21caa3b43","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"67a10535-0fe9-4167-8159-dde3233830c4","before":null,"after":{"id":"67a10535-0fe9-4167-8159-dde3233830c4","label":"kept","expires_at":"2027-12-26T05:45:11.099487+00:00","revoked_at":null,"uses_max":5}}]}
9	57987007b052af030d6ac1c11dbd0209618ad0c160047d1e631661b3732a0f94	{"at":"2026-12-26T05:45:11.187Z","request":"109d0170-4985-459e-ba04-aa027ac76a2f","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
10	889dd554ef9e7bc1adf97845f49c1bcd6e120a65a7c14e0d5c5c01b55b681702	{"at":"2026-12-26T05:45:11.242Z","request":"109d0170-4985-459e-ba04-aa027ac76a2f","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","before":null,"after":{"id":"5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","label":"revoked","expires_at":"2027-12-26T05:45:11.218297+00:00","revoked_at":null,"uses_max":1000}}]}
11	6da5561305237ce4eb8a574880504451e5a04f93b5b8e1b83d36f454b46730b2	{"at":"2026-12-26T05:45:11.280Z","request":"156fde35-cb2b-43c8-8346-649605943fdc","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","fleet":"onboarding","kind":"onboarding-token"}
12	93560cc52904fe22c7466a8f6993d5d9bdb31cc6dc372f2534872cb7955a4ba4	{"at":"2026-12-26T05:45:11.560Z","request":"156fde35-cb2b-43c8-8346-649605943fdc","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","before":{"id":"5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","label":"revoked","expires_at":"2027-12-26T05:45:11.218297+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"5b3fd1f6-07e8-45c3-ac10-877bb7a2df98","label":"revoked","expires_at":"2027-12-26T05:45:11.218297+00:00","revoked_at":"2026-12-26T05:45:11.487222+00:00","uses_max":1000}}]}
13	abff50be9094cf3fc206adfe35613d6cb5b465ce98f2af9b6d665d5a058c8993	{"at":"2026-12-26T05:45:11.789Z","request":"eaaac4d9-f338-48cc-8201-76986e95e3eb","stage":"DONE","caller":"onboarding-token:67a10535-0fe9-4167-8159-dde3233830c4","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"onboarding","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"3a743691-7a60-31dc-8bf7-35e5d5a345ca","facts":{"vbs":"configured","optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
14	ddf977211b5eefae9e0038fe66845b78938f13cdc3b71469a87126127b623683	{"at":"2026-12-26T05:45:31.193Z","request":"34d28cab-03e0-485f-b1c2-46566cd411be","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet"}
15	bccc914780c85adecbea7330e7996d80031ff3d7099251a16e8ec14e7f1860ab	{"at":"2026-12-26T05:45:31.316Z","request":"34d28cab-03e0-485f-b1c2-46566cd411be","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH","before":null,"after":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-30T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null}}]}
16	995cc6c32cc5139966d36414128e165fac30c0fae752dfe73b56082c88e84414	{"at":"2026-12-26T05:45:31.380Z","request":"49e891b2-2707-4ad0-914d-a6608b0d69ab","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet"}
17	6bc8a270b03de91e191239e03b3a5c462874bbff40eb33f744a8c0a9f09ab9ae	{"at":"2026-12-26T05:45:31.508Z","request":"49e891b2-2707-4ad0-914d-a6608b0d69ab","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","before":null,"after":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-30T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null}}]}
18	a103cf7107585ea035f0f2167c2f15107b3cbcb99fa89c9ec219393eade1e221	{"at":"2026-12-26T05:45:34.702Z","request":"6be22ffa-5ad5-4e76-b1f7-89f3106ca31a","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet"}
19	3dd192dadde70175cf162e01e193e29722697ad5e6fd4f5662c938407f617f30	{"at":"2026-12-26T05:45:34.796Z","request":"6be22ffa-5ad5-4e76-b1f7-89f3106ca31a","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH","fleet":"r313ed91e22e3-HOTPATCH","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH","before":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-30T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
20	d08d2f8c50d9b48f075a0ab41d7730a32e592a16087b1b76c052cef26b293271	{"at":"2026-12-26T05:45:34.986Z","request":"e56fa1a8-c5a1-421f-bd52-83fbad1b8f62","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet"}
21	dbfd223ae6e22a16849032262f31384d1f7d1931bc6f9e012270a681846d4082	{"at":"2026-12-26T05:45:35.055Z","request":"e56fa1a8-c5a1-421f-bd52-83fbad1b8f62","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-HOTPATCH_AFTER_FIXES","fleet":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"r313ed91e22e3-HOTPATCH_AFTER_FIXES","before":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-30T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
22	a085820ddd8a21fb0a4f073465c80398bd44f8c1056c9802e7139fb7b6fda68c	{"at":"2026-12-26T05:45:35.357Z","request":"ce7fc611-4819-4db8-a7b2-d9859484305e","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-CUMULATIVE","fleet":"r313ed91e22e3-CUMULATIVE","kind":"fleet"}
23	17cd99120fe86ef84480348ecf17302318b36dff9b33ab1206b2198fb4f7e93c	{"at":"2026-12-26T05:45:35.383Z","request":"ce7fc611-4819-4db8-a7b2-d9859484305e","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/r313ed91e22e3-CUMULATIVE","fleet":"r313ed91e22e3-CUMULATIVE","kind":"fleet","changes":[]}
24	0bd53d5ed9ff7f12635da58559a72d7aef70d244f539d0c6cd3effd2921e71c4	{"at":"2026-12-26T05:45:35.509Z","request":"40ff3c32-b4ec-415e-aafc-4e05ccc2b5fe","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet"}
25	3811f6be11b82c9f35738d3e376b3d9e74be9621f832ef2264455c77245b93ee	{"at":"2026-12-26T05:45:35.563Z","request":"f48080a2-8189-4741-b134-6af9875666fc","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet"}
26	7330b10a8b6cdf62e3eb76cfe0502e9794cd6d1b23cf0940fd3e20eb67a7c8a4	{"at":"2026-12-26T05:45:35.642Z","request":"40ff3c32-b4ec-415e-aafc-4e05ccc2b5fe","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH","before":null,"after":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-02T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null}}]}
27	9450690a8530505970d365f17f5836c3d5094bcf7432f80686148099993134b5	{"at":"2026-12-26T05:45:35.679Z","request":"f48080a2-8189-4741-b134-6af9875666fc","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"PUT /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH_AFTER_FIXES","before":null,"after":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-02T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null}}]}
28	07d3c2d3095fc5f2ab970ead2402f63e77acc9bbd3d8e9cf6f5e7356a2328f01	{"at":"2026-12-26T05:45:36.959Z","request":"829c3a14-44ce-49cc-9a50-26b4c8055e69","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet"}
29	aaaf63dabd737bdc9d1455ed071f6c4ff449ef9d5da050b444b766ce256a95c5	{"at":"2026-12-26T05:45:37.008Z","request":"829c3a14-44ce-49cc-9a50-26b4c8055e69","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH","fleet":"rc732cf919a29-HOTPATCH","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH","before":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-02T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
30	79f0ccca3c73ec4570c6b09c873c10ec5b719133417039d006a4f067dbdf53e6	{"at":"2026-12-26T05:45:37.104Z","request":"c94c575b-0a92-4578-8bbe-37c318527530","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet"}
31	39b45518a23a32a04c6e0073965be340feed5ce64d485bc4dd444c9f3a6edf01	{"at":"2026-12-26T05:45:37.139Z","request":"c94c575b-0a92-4578-8bbe-37c318527530","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-HOTPATCH_AFTER_FIXES","fleet":"rc732cf919a29-HOTPATCH_AFTER_FIXES","kind":"fleet","changes":[{"key":"rc732cf919a29-HOTPATCH_AFTER_FIXES","before":{"at":"2024-12-31T00:00:00+00:00","until":"2025-04-02T00:00:00+00:00","real_ms":null,"fleet_ms":null,"factor":null},"after":null}]}
32	7219392e3d514540b86daa58294b250676888c12e3726b18b2e3261620e1305f	{"at":"2026-12-26T05:45:37.216Z","request":"0faa21d7-24bf-4a25-8315-13443db215bd","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-CUMULATIVE","fleet":"rc732cf919a29-CUMULATIVE","kind":"fleet"}
33	a366d869211c3079fba71ca9c4434fd02985f372f3a566a9bc371f9e6ea1ba98	{"at":"2026-12-26T05:45:37.250Z","request":"0faa21d7-24bf-4a25-8315-13443db215bd","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/rc732cf919a29-CUMULATIVE","fleet":"rc732cf919a29-CUMULATIVE","kind":"fleet","changes":[]}
\.
COPY audit_head (one, number, hash) FROM stdin;
t	33	a366d869211c3079fba71ca9c4434fd02985f372f3a566a9bc371f9e6ea1ba98
\.
COPY fact_set (fleet, id, facts) FROM stdin;
hotpatching	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
hotpatching	e78dcdab-5716-796d-39c5-72f45a55f36c	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 16, "optIn": true, "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
onboarding	08382049-d2d0-dccd-fa70-ab4b82bf546d	{"vbs": "configured", "optIn": false, "licence": "disabled", "product": "windows-server-2025"}
\.
COPY fleet (id, at, until, real_ms, fleet_ms, factor, clock_at, clock_factor, version) FROM stdin;
hotpatching	\N	\N	1798263910311	1739293200000	0	2025-02-11 17:00:00+00	0	0
onboarding	\N	\N	1798263910942	1739293200000	0	2025-02-11 17:00:00+00	0	0
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	fleets and machines	SQL	db/migration/V1__fleets_and_machines.sql	498718873	licensing	2026-12-26 05:44:26.190925	165	t
2	2	enrolment and onboarding	SQL	db/migration/V2__enrolment_and_onboarding.sql	-429509170	licensing	2026-12-26 05:44:26.481625	83	t
3	3	fleet clocks	SQL	db/migration/V3__fleet_clocks.sql	-1452482117	licensing	2026-12-26 05:44:26.666522	40	t
4	4	versions of what is edited	SQL	db/migration/V4__versions_of_what_is_edited.sql	207723189	licensing	2026-12-26 05:44:26.789859	39	t
5	5	one spelling of hardware ids	SQL	db/migration/V5__one_spelling_of_hardware_ids.sql	530680515	licensing	2026-12-26 05:44:26.911836	30	t
6	6	machine keys	SQL	db/migration/V6__machine_keys.sql	1157611965	licensing	2026-12-26 05:44:27.029927	36	t
7	90	machine tallies	SQL	db/migration/V90__machine_tallies.sql	1493952638	licensing	2026-12-26 05:44:27.124028	77	t
8	\N	audit trail	SQL	db/migration/R__audit_trail.sql	1335967119	licensing	2026-12-26 05:44:27.270303	81	t
9	\N	audited state	SQL	db/migration/R__audited_state.sql	-2097792276	licensing	2026-12-26 05:44:27.411191	41	t
\.
COPY machine (fleet, name, cluster, hardware_id, timeline) FROM stdin;
hotpatching	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787
hotpatching	web-2	\N	\N	ff064859-0f10-cbc8-7dc7-ff332e46ef0b
onboarding	app-1	\N	4C4C4544-0001-4000-8000-000000000001	3a743691-7a60-31dc-8bf7-35e5d5a345ca
\.
COPY machine_tally (fleet, timeline, machines) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	1
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	1
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	1
\.
COPY onboarding_token (id, fleet, label, hash, created_at, expires_at, revoked_at, uses_max, uses, version) FROM stdin;
5b3fd1f6-07e8-45c3-ac10-877bb7a2df98	onboarding	revoked	2c93505144693370a45b8a91be68e8967239b78996f08462f5aae39cab73fa71	2026-12-26 05:45:11.218297+00	2027-12-26 05:45:11.218297+00	2026-12-26 05:45:11.487222+00	1000	0	1
67a10535-0fe9-4167-8159-dde3233830c4	onboarding	kept	d7f46f29295dd9ddd5a6c8df69bdf43d4dc32d01b75744f342ae731c8d861122	2026-12-26 05:45:11.099487+00	2027-12-26 05:45:11.099487+00	\N	5	1	0
\.
COPY signing_key (kid, jwk, created_at) FROM stdin;
d247da68-ff66-4918-b318-1ea5400ab4d5	{"kty":"EC","kid":"d247da68-ff66-4918-b318-1ea5400ab4d5","use":"sig","alg":"ES256","x":"AeR5QysguDnKhPsNcl_Bhxsnd5lIlA2xDU_UmFBpLJA","y":"7hteQjsyGKtBxhLE62NYkZsSaoZrp-8B3sUlOZe_LzM","crv":"P-256","d":"xSrggpD2TwdnZiUwpCjUPqb5CH-H3S4mqCU-aAJyNmY"}	2026-12-26 05:44:29.003027+00
\.
COPY timeline (fleet, id, since, facts) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	{"2025-02-11 17:00:00+00"}	{e78dcdab-5716-796d-39c5-72f45a55f36c}
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	{"2025-02-11 17:00:00+00"}	{08382049-d2d0-dccd-fa70-ab4b82bf546d}
\.
