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
-- V91__tally_stamps.sql
-- Every write of machines replaces rows of the tally, so the stamps of a fleet's rows change whenever its facts do.
-- Unlike a counter on the fleet's row, they make no writer wait for another.
alter table machine_tally add column stamp uuid not null default gen_random_uuid();
;
-- V120__imported_vendor_data.sql
-- Imported price plans and Azure images, in the form of a vendor data file.
create table imported_entry (
    section text  not null,
    key     text  not null,
    content jsonb not null check (jsonb_typeof(content) = 'array'),
    primary key (section, key)
);

-- Everything that was imported. The command line of a local stack reads this view, too.
create view imported_vendor_data (section, key, content) as
    select section, key, content from imported_entry;
;
-- V130__declared_facts.sql
-- The clock of a simulated fleet skips ahead in patch-service only, so its entitlements do not expire.
alter table fleet add column simulated boolean not null default false;

-- The facts that the last declaration gave to each machine. A live fact that differs from them was reported since.
create table declared_facts (
    fleet text not null references fleet on delete cascade,
    facts text not null,
    -- names, separated by commas
    machines text not null
);

create index declared_facts_fleet on declared_facts (fleet);
;
-- V540__machine_resets.sql
-- Only an onboarding token that was created after this time enrols the machine.
alter table machine add reset_at timestamptz;
;
-- V600__revoked_keys.sql
-- Keys that were removed lately. patch-service refuses the access tokens that they still have.
create table revoked_key (
    fleet      text not null,
    machine    text collate "C" not null,
    thumbprint text not null,
    revoked_at timestamptz not null default clock_timestamp(),
    -- false if the key was deleted together with its machine
    by_itself  boolean not null,
    primary key (fleet, machine, thumbprint)
);

-- A trigger, because keys are also deleted by cascade, with their machine or fleet.
create function note_revoked_key() returns trigger language plpgsql as $$
begin
    insert into revoked_key (fleet, machine, thumbprint, by_itself)
    values (old.fleet, old.machine, old.thumbprint, exists (select from machine where fleet = old.fleet and name = old.machine))
    on conflict (fleet, machine, thumbprint) do update set revoked_at = excluded.revoked_at, by_itself = excluded.by_itself;
    return null;
end $$;

create trigger note_revoked_key after delete on machine_key for each row execute function note_revoked_key();
;
-- V601__unverified_machines.sql
-- Whether the token refuses machines that the fleet lacks. Earlier tokens keep admitting them.
alter table onboarding_token add members_only boolean not null default false;

-- What a machine stated about itself when such a token refused it.
create table unverified_machine (
    fleet       text not null references fleet on delete cascade,
    name        text collate "C" not null,
    hardware_id text not null,
    product     text,
    cluster     text,
    token       uuid not null,
    first_seen  timestamptz not null,
    last_seen   timestamptz not null,
    primary key (fleet, name)
);
;
-- V630__user_sessions.sql
-- Sign-ins to the console. Only a row with a SID is a session of Active Directory, which can get tokens. The others
-- keep the sign-in with a token from being audited twice.
create table user_session (
    -- The SHA-256 of the session's secret, or of the token and the address
    id text primary key,
    name text not null,
    sid text,
    -- The user's groups that have a grant, or the token's roles
    granted text[] not null,
    -- The account's pwdLastSet, which changes with its password
    password_set bigint not null,
    checked_at timestamptz not null,
    ends_at timestamptz not null
);
create index on user_session (name, ends_at);
create index on user_session (ends_at);

-- Sign-ins that have failed or are in progress.
create table sign_in_attempts (
    -- The SHA-256 of the account or address, because users sometimes enter their password as their name
    key text primary key,
    attempts integer not null,
    ends_at timestamptz not null
);
create index on sign_in_attempts (ends_at);
;
-- V1000__clones.sql
-- Clones of one template share their hardware id, and each may enrol under its own name.
drop index machine_hardware;
create index machine_hardware on machine (fleet, hardware_id) where hardware_id is not null;
;
-- V1170__unconfirmed_clusters.sql
-- Whether the cluster of a connected machine comes from files, and the machine has not named it. That is unknown for
-- earlier rows, whose names stay as if the machine had reported them.
alter table machine add cluster_unconfirmed boolean not null default false;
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
    when 'declaration' then return query
        -- machines are counted by their facts, so that the entry stays small
        select $2, json_build_object('simulated', f.simulated, 'machines',
            (select sum(machines) from machine_tally t where t.fleet = $2))
        from fleet f where f.id = $2
        union all
        select md5(d.facts), json_build_object('facts', d.facts::json, 'machines', cardinality(string_to_array(d.machines, ',')))
        from declared_facts d where d.fleet = $2;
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
    when 'session' then return query
        select s.id, json_build_object('user', s.name, 'sid', s.sid, 'granted', s.granted, 'ends_at', s.ends_at)
        from user_session s where s.id = $3[1];
    when 'price-plan', 'image' then return query
        select e.key, e.content::json from imported_entry e where e.section = case $1 when 'image' then 'images' else 'pricePlans' end;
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
truncate audit_entry, audit_head, declared_facts, fact_set, fleet, flyway_schema_history, imported_entry, licence, machine, machine_key, machine_tally, onboarding_token, revoked_key, sign_in_attempts, signing_key, timeline, unverified_machine, user_session;
COPY audit_entry (number, hash, event) FROM stdin;
1	2ad8f924a6dfa32551396024a598db210b5159d9ec7a9700bd70e8102a5e9ea6	{"at":"2027-01-05T14:23:25.602Z","request":"8928ffe6-1efc-44c4-a16c-5f66df54e6bc","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration"}
2	5c9cdf4205430cf5e2ce4e8477f75ad8a245787a160c3532b789fb5c3ab79839	{"at":"2027-01-05T14:23:25.778Z","request":"8928ffe6-1efc-44c4-a16c-5f66df54e6bc","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration","changes":[{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}},{"key":"compat-applied","before":null,"after":{"simulated":false,"machines":4}}]}
3	98b30a541783ee95cba53fb903bbfb81edb13f7e7aa12e411826bb7e97a19858	{"at":"2027-01-05T14:23:34.999Z","request":"c8141cce-12e2-4d57-b3b5-fd55051a01b6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet"}
4	a2df0c3f57318846a3062e6d7e2694e63ca4dfef42565febb0ac3b8c45389e17	{"at":"2027-01-05T14:23:35.074Z","request":"c8141cce-12e2-4d57-b3b5-fd55051a01b6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet","changes":[{"key":"compat-applied","before":{"at":null,"until":null,"real_ms":0,"fleet_ms":0,"factor":1},"after":null}]}
5	a8c07bf1dd8448e854ecd1e632310130c451e307f080509e9db7f30299272e0d	{"at":"2027-01-05T14:23:35.503Z","request":"ca99e944-4abb-492f-9e69-653a332a5a7a","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
6	b7339803d72b84f8695537a01b035276192a77d777c04ee76eca043d40a0a6c8	{"at":"2027-01-05T14:23:35.570Z","request":"ca99e944-4abb-492f-9e69-653a332a5a7a","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":null,"after":{"at":null,"until":null,"real_ms":1799159015515,"fleet_ms":1739293200000,"factor":0}}]}
7	0f7c23939db39c3be8d5ebea7e71e81539e6ae791441ea929c15bdaad1252229	{"at":"2027-01-05T14:23:35.593Z","request":"73286028-ad67-4817-8f13-9d458f0ae589","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
8	17fd3db8e9823d7fd936bdc24f0acc810eb5383f8c0d7189e34229b60bc2aab9	{"at":"2027-01-05T14:23:35.614Z","request":"73286028-ad67-4817-8f13-9d458f0ae589","stage":"FAILED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","status":409,"changes":[]}
9	5be9629095adaeb356119d3027484c914b9da6a5385e2b1e65475c2ae046c054	{"at":"2027-01-05T14:23:35.679Z","request":"d287dc57-22d8-40af-baac-602605e85160","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
10	9bfcf520cad8e96183f30aa4de7a7cadc19192d46ae26840347075586b210590	{"at":"2027-01-05T14:23:35.712Z","request":"d287dc57-22d8-40af-baac-602605e85160","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-3","before":null,"after":{"cluster":"old","hardware_id":null,"timeline":"6e89861d-f712-5452-0ca9-f970d56aa0a4","facts":{"kb":"KB5050009","arc":"connected","vbs":"configured","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
11	9b9a1599810d409a529d7cfb8793776a18c1217692ccfdff9c25dd8b89299062	{"at":"2027-01-05T14:23:35.745Z","request":"a879a15a-0c08-48ee-b15c-42fa9086710c","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
12	4851e16964c34030705fa0d147df274b223ecec96f60511b016b94c7974ad97e	{"at":"2027-01-05T14:23:35.772Z","request":"a879a15a-0c08-48ee-b15c-42fa9086710c","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-2","before":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null},"after":{"cluster":null,"hardware_id":null,"timeline":"ee914869-21f1-49db-81c3-7976a3e375a3","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
13	21dd5bd55e9b8044d5149fb773dbfac246eea3376ace8a36018b6d8729b09d47	{"at":"2027-01-05T14:23:36.351Z","request":"9c9c3bfd-6abe-48ec-a3d3-0ba537c3596a","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token"}
14	4758bb8bbc2ae6839fdd262014299e18b80874eb9e9c013ccf97bc02b328c346	{"at":"2027-01-05T14:23:36.380Z","request":"9c9c3bfd-6abe-48ec-a3d3-0ba537c3596a","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token","changes":[{"key":"86cd0222-ca5b-47ea-8130-bd7837443769","before":null,"after":{"id":"86cd0222-ca5b-47ea-8130-bd7837443769","label":"compat","expires_at":"2027-01-06T14:23:36.366424+00:00","revoked_at":null,"uses_max":1000}}]}
15	d9c151330bf5d4504aea806262d7b6d7372b419e6a75371171cd74efcea74656	{"at":"2027-01-05T14:23:36.451Z","request":"57429cba-e167-4572-a399-e2782e03c8f8","stage":"DONE","caller":"onboarding-token:86cd0222-ca5b-47ea-8130-bd7837443769","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"compat","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"141ebe6c-caba-11af-d173-dbaa29f43fb6","facts":{"optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
16	8846af1f9417acfadb68810d6617bb0a651d196efc216393980562a5b9409328	{"at":"2027-01-05T14:23:36.576Z","request":"29efd41c-ec58-4c41-9b23-54d7b4f97dcb","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/86cd0222-ca5b-47ea-8130-bd7837443769","fleet":"compat","kind":"onboarding-token"}
17	4f90cebdcd4e57b6a72bc1e09e0eed123f9b2e77789702814e95a32c2da1bc3d	{"at":"2027-01-05T14:23:36.625Z","request":"29efd41c-ec58-4c41-9b23-54d7b4f97dcb","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/86cd0222-ca5b-47ea-8130-bd7837443769","fleet":"compat","kind":"onboarding-token","changes":[{"key":"86cd0222-ca5b-47ea-8130-bd7837443769","before":{"id":"86cd0222-ca5b-47ea-8130-bd7837443769","label":"compat","expires_at":"2027-01-06T14:23:36.366424+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"86cd0222-ca5b-47ea-8130-bd7837443769","label":"compat","expires_at":"2027-01-06T14:23:36.366424+00:00","revoked_at":"2027-01-05T14:23:36.600293+00:00","uses_max":1000}}]}
18	8acb291a4e21605cd09d5514c7774c34e56dbf32c2023a2c4da4bedf0841f1b7	{"at":"2027-01-05T14:23:48.596Z","request":"fc1ef63f-ac1b-4597-b95d-1a554f773dd2","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
19	dfc81cd7f7c69af7510c55689477709d6ea7c07f5f3afecc1c3ea40ef1a92669	{"at":"2027-01-05T14:23:48.624Z","request":"fc1ef63f-ac1b-4597-b95d-1a554f773dd2","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":{"at":null,"until":null,"real_ms":1799159015515,"fleet_ms":1739293200000,"factor":0},"after":null}]}
22	b3de99be8ab0c5f6128d4001de80ace52c85f2c0806a44b6d63623eeb2611155	{"at":"2027-01-05T14:24:02.502Z","request":"17bae5d8-9143-4134-acde-a8ba4f8d2787","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
23	8165a8f9eae6405d63d6428d9026355811f2f96071cb63d70c19d057f21c2085	{"at":"2027-01-05T14:24:02.510Z","request":"17bae5d8-9143-4134-acde-a8ba4f8d2787","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1799159042441,"fleet_ms":1736879640000,"factor":0},"after":null}]}
26	8311074160f3964bdc3e5046073ecca927dbd5055a656b2b9afdc5d4685f15f2	{"at":"2027-01-05T14:24:11.141Z","request":"865d087d-0247-4478-b411-3bb8043dcbf6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
27	81b95d66a215cc95f04e623c5de91c7352184bdd21e5210f95f56b2b016ea5d2	{"at":"2027-01-05T14:24:11.151Z","request":"865d087d-0247-4478-b411-3bb8043dcbf6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1798632000000,"fleet_ms":1739318400000,"factor":0},"after":null}]}
28	554a72c612025cce307e620115999663cf291390630d7372702dd5377b741a70	{"at":"2027-01-05T14:24:11.183Z","request":"9404c51a-a2e3-4739-bf0f-3d3695c562ac","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
29	0a7007aa522874a2799dea1f1229d57e35b943e454d295ec117d0e216848dac0	{"at":"2027-01-05T14:24:11.187Z","request":"9404c51a-a2e3-4739-bf0f-3d3695c562ac","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[]}
32	b958436f07fa887b7a6e7185bd6b9de96c187ba9f3164002e19bb6f892fc2b90	{"at":"2027-01-05T14:24:23.531Z","request":"eec7c117-dfd1-494d-9af6-ca7992ae325d","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-listed/simulation","fleet":"compat-listed","kind":"fleet"}
33	3cd5a6baf29cb1be307ba6b1c0e4f6b2ab0e4fc0a46904dd719c0dacd5dc0eb8	{"at":"2027-01-05T14:24:23.547Z","request":"eec7c117-dfd1-494d-9af6-ca7992ae325d","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-listed/simulation","fleet":"compat-listed","kind":"fleet","changes":[{"key":"compat-listed","before":{"at":null,"until":null,"real_ms":1799159063056,"fleet_ms":1739296740000,"factor":0},"after":null}]}
34	5d250150cff39b585b2405ce02bf245521a733d3858d912771d2a502fe262978	{"at":"2027-01-05T14:24:35.785Z","request":"553c42cf-7070-4de4-8ede-776135a357a0","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet"}
20	b6afd747cc923aa83738ac42ca647a55cc3acfab22a03a58498c2ca1226c2b31	{"at":"2027-01-05T14:24:00.353Z","request":"91d41af9-0f80-41ea-85f9-b0a30370f52b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
21	55599df2b5d1d56b5e8af6660567132f3a5fbd3271ff7e79d97fa8059122a80b	{"at":"2027-01-05T14:24:00.364Z","request":"91d41af9-0f80-41ea-85f9-b0a30370f52b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
24	32f7a26898416e0ffc3e4ff11a4cdfca5590f466e8041b3b6e9cbb93a17c5b0f	{"at":"2027-01-05T14:24:02.658Z","request":"d66a5ef5-5f96-4593-8a69-77ba801a03b9","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
25	1901f3d5f8b1a296ad1350f405ec10777a2c5254bb30b279d04af701e488b99d	{"at":"2027-01-05T14:24:02.669Z","request":"d66a5ef5-5f96-4593-8a69-77ba801a03b9","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":3}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}}]}
30	f5cb6c5b3bdb4c6686a9b232da64194fdf2b956a0fdab38c2cb2f6fa6bfcb0f4	{"at":"2027-01-05T14:24:17.850Z","request":"d67f8828-b741-4e79-b6ad-12ffa5e7ec66","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-listed/declaration","fleet":"compat-listed","kind":"declaration"}
31	33fb6c39387c74b36a205af46eaa748b98e4d3182bb08512a8c24de2c3ce9e2a	{"at":"2027-01-05T14:24:17.872Z","request":"d67f8828-b741-4e79-b6ad-12ffa5e7ec66","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-listed/declaration","fleet":"compat-listed","kind":"declaration","changes":[{"key":"compat-listed","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
47	45a4052f11c2df26b175ebf783495f4ca3d55edc32a5fe4f9b5c72e2c359765d	{"at":"2027-01-05T14:24:45.676Z","request":"5a585614-2669-465e-9d81-4fdebd40d154","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration"}
48	769b62800d51bd221f567aae3563b8ce1350b2e13ccc6f6361114053125e69e6	{"at":"2027-01-05T14:24:45.687Z","request":"5a585614-2669-465e-9d81-4fdebd40d154","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration","changes":[{"key":"0d73de18917062ddd6d0a1da32191d3e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"},"machines":2}},{"key":"56ca9b1f1c3162d1d3f49cce03fed51a","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"configured","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":1}},{"key":"applied","before":null,"after":{"simulated":false,"machines":7}},{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}}]}
49	fa5cd6dd4667ddd281afe7b67f078273eaab42b1c2d5f5bd016628f257d4f034	{"at":"2027-01-05T14:24:47.027Z","request":"781802aa-1da2-4790-8169-07374a326f88","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration"}
50	dfff74e752cd13dfd617eca361c3a33087222911276d9a0de7663b1b695d17b7	{"at":"2027-01-05T14:24:47.035Z","request":"781802aa-1da2-4790-8169-07374a326f88","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":2}},{"key":"simulated","before":null,"after":{"simulated":true,"machines":2}}]}
35	8ad36283c12d1db79920a9d28ce9be07aa9fce2433e01e15361b54ea4f0790b2	{"at":"2027-01-05T14:24:35.792Z","request":"553c42cf-7070-4de4-8ede-776135a357a0","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":null,"after":{"at":null,"until":null,"real_ms":1799159075787,"fleet_ms":1739293200000,"factor":0}}]}
36	b6dd45c97b7fdca96416002a524d3b9dfcde149e4c185d382ba5e53ca0b384b5	{"at":"2027-01-05T14:24:35.799Z","request":"cb7e2f43-ec25-4ca2-bd46-497d0c9daa50","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine"}
37	f042640b60c50eead17f458e08ad362fab924e74c7c411aacc08273445c75704	{"at":"2027-01-05T14:24:35.806Z","request":"cb7e2f43-ec25-4ca2-bd46-497d0c9daa50","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"ff064859-0f10-cbc8-7dc7-ff332e46ef0b","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"datacenter","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":null}}]}
38	9329967702406883d6424915dbf52a3eba8c80aa707c934607cc478b9f0dc4c0	{"at":"2027-01-05T14:24:35.820Z","request":"40c4abdb-feae-4823-a22c-212ec4b0b737","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet"}
39	ec197846d13fdb932f281eeb9ea1cf0419bcaab2edeb114200c28a01517a7802	{"at":"2027-01-05T14:24:35.826Z","request":"40c4abdb-feae-4823-a22c-212ec4b0b737","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet","changes":[{"key":"onboarding","before":null,"after":{"at":null,"until":null,"real_ms":1799159075821,"fleet_ms":1739293200000,"factor":0}}]}
40	2d29610adf15f9590e202e621e0a010b8e87e5534c5157a7e63a0c17a92f7265	{"at":"2027-01-05T14:24:35.832Z","request":"b7cd62cc-c629-4e58-a01f-f4a97f25b2c6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
41	ac11d60f28431cb534e4e1ebd4308864286b525df202a5de6b5699a5186a44ab	{"at":"2027-01-05T14:24:35.838Z","request":"b7cd62cc-c629-4e58-a01f-f4a97f25b2c6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"12f51b8b-ed95-4cfe-95e3-625db9a3c71d","before":null,"after":{"id":"12f51b8b-ed95-4cfe-95e3-625db9a3c71d","label":"kept","expires_at":"2028-01-05T14:24:35.83471+00:00","revoked_at":null,"uses_max":5}}]}
42	06891a2e310e0e82d6dfba7486d5beb0038da76581183771138fbf587e97a63e	{"at":"2027-01-05T14:24:35.844Z","request":"3297efbf-ac60-463c-ad10-781fe8d1edd8","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
43	5767c4f9b4cdcfb98f9166c4befa731eedeef0972e79a10cd0e05724ac06f0c1	{"at":"2027-01-05T14:24:35.853Z","request":"3297efbf-ac60-463c-ad10-781fe8d1edd8","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"274810c6-d080-4421-b5eb-0917e07ada8f","before":null,"after":{"id":"274810c6-d080-4421-b5eb-0917e07ada8f","label":"revoked","expires_at":"2028-01-05T14:24:35.848267+00:00","revoked_at":null,"uses_max":1000}}]}
44	0cad79d3726bae2ed1f4373cb9c72cc109f926dc41926b1d2157120ab1576c64	{"at":"2027-01-05T14:24:35.858Z","request":"ad6b75fc-e145-4f9a-88f0-fde2829c12c9","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/274810c6-d080-4421-b5eb-0917e07ada8f","fleet":"onboarding","kind":"onboarding-token"}
45	b8b441c9da4b0c1e10d12a8cfd765b27785bf8faa412231e0a032b92236dda95	{"at":"2027-01-05T14:24:35.865Z","request":"ad6b75fc-e145-4f9a-88f0-fde2829c12c9","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/274810c6-d080-4421-b5eb-0917e07ada8f","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"274810c6-d080-4421-b5eb-0917e07ada8f","before":{"id":"274810c6-d080-4421-b5eb-0917e07ada8f","label":"revoked","expires_at":"2028-01-05T14:24:35.848267+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"274810c6-d080-4421-b5eb-0917e07ada8f","label":"revoked","expires_at":"2028-01-05T14:24:35.848267+00:00","revoked_at":"2027-01-05T14:24:35.863197+00:00","uses_max":1000}}]}
46	59b1503ae2b6a73b3b4f4b2a1ca9e32b83bdce0234f511be4933eb8ea608923c	{"at":"2027-01-05T14:24:35.876Z","request":"88e30550-b15b-40d5-a215-4164b10a7888","stage":"DONE","caller":"onboarding-token:12f51b8b-ed95-4cfe-95e3-625db9a3c71d","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"onboarding","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"3a743691-7a60-31dc-8bf7-35e5d5a345ca","facts":{"vbs":"configured","optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
51	e013dc763e6e53b5a86e100739d2939f66c883b2d972eaa9db04f046b4534546	{"at":"2027-01-05T14:24:47.442Z","request":"5aa95a5b-fc8e-4ed4-b2f4-fe67331d9a63","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet"}
75	1553b0fa9f212fb0d7ff1a23d283d73a797189f983b4f8af94d94c5ec319a64f	{"at":"2027-01-05T14:26:26.198Z","request":"a3020b99-2037-4228-a03c-58e5b0b5edac","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hosted/declaration","fleet":"hosted","kind":"declaration"}
52	de190c851704456b14aa1a90f9591fd060443d7af9b283b7436359417fb61798	{"at":"2027-01-05T14:24:47.459Z","request":"5aa95a5b-fc8e-4ed4-b2f4-fe67331d9a63","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet","changes":[{"key":"simulated","before":{"at":null,"until":null,"real_ms":1799159087039,"fleet_ms":1739296800000,"factor":1},"after":{"at":null,"until":null,"real_ms":1799159087445,"fleet_ms":1739296800406,"factor":0}}]}
53	29b976fd895835b77b5ef3576613038fe0905cf48370baa277a1c4b0df10dd53	{"at":"2027-01-05T14:24:47.522Z","request":"68bb5160-4fd1-4322-83bf-b5fcd01a2d86","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet"}
54	927afb383ecd32524742a068cf9e11c631302509f40cdfa7679778dd5cc53cb2	{"at":"2027-01-05T14:24:47.533Z","request":"68bb5160-4fd1-4322-83bf-b5fcd01a2d86","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet","changes":[{"key":"agent","before":null,"after":{"at":null,"until":null,"real_ms":1799159087525,"fleet_ms":1736881200000,"factor":0}}]}
55	99783115c177507509390ae7874c869e9505654daecba9d3d6e1403fe9870bb9	{"at":"2027-01-05T14:25:54.874Z","request":"460f5260-a594-40bd-b582-ccde3ac401bd","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration"}
56	f40d28b06e5ec2c7372af483c912823097fc917146f55142dd9063c420573420	{"at":"2027-01-05T14:25:54.896Z","request":"460f5260-a594-40bd-b582-ccde3ac401bd","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":3}},{"key":"c33672dda265b4e23c59da1a343f1895","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"off","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":1}},{"key":"faulty","before":null,"after":{"simulated":true,"machines":4}}]}
57	4cef9cc1d3a3a583232b42438e6655cdd77e10db96b1c028faeb841133a01c2f	{"at":"2027-01-05T14:25:59.626Z","request":"0e786345-221e-4b37-875e-980676063611","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet"}
58	7ab0aadfe3852fb82bc1c199940965b1e24765da5461c7365ae24267afd25ea1	{"at":"2027-01-05T14:25:59.641Z","request":"0e786345-221e-4b37-875e-980676063611","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet","changes":[{"key":"faulty","before":{"at":null,"until":null,"real_ms":1799159159123,"fleet_ms":1739299200000,"factor":1},"after":{"at":null,"until":null,"real_ms":1799159159633,"fleet_ms":1739299200510,"factor":0}}]}
59	3fd5e27b5dde708589d53567943a26f4978facbf89282b9d898935ec9d268cd6	{"at":"2027-01-05T14:26:00.133Z","request":"bd2ec2cc-4697-4dc6-b427-e24c61b6c5ea","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration"}
60	8d568ecfc83e9ad8e6e71bd411a48a0dc4fd4399f86f09f6a2fcea796a195b44	{"at":"2027-01-05T14:26:00.152Z","request":"bd2ec2cc-4697-4dc6-b427-e24c61b6c5ea","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}},{"key":"scenario","before":null,"after":{"simulated":true,"machines":3}}]}
61	432e7b8e5d813e57e32cf08fd2ae23b4a2f9339c4162b7c8026beb644835044b	{"at":"2027-01-05T14:26:17.080Z","request":"183a4a14-223e-454e-a1d6-bcfeea0936be","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet"}
62	e0fb686ce28814b742179bfc92d285cd78f06fca56f2d5601600187e268741de	{"at":"2027-01-05T14:26:17.100Z","request":"183a4a14-223e-454e-a1d6-bcfeea0936be","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet","changes":[{"key":"windowed","before":null,"after":{"at":null,"until":null,"real_ms":1799159177084,"fleet_ms":1739293200000,"factor":0}}]}
63	5288be39be5851b28daf02c0993cf9ca06f91a142d50398819846d57e01e1a7e	{"at":"2027-01-05T14:26:17.112Z","request":"893ee82d-3397-46ae-9ad3-dc581cbcb6a2","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine"}
73	b13b0e8593f97a4af153630781a95aac9eb06f05bced63286beb25877304f95a	{"at":"2027-01-05T14:26:25.260Z","request":"08ed122f-40f8-47fe-b3a7-8cc4a091e0a6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/answered/declaration","fleet":"answered","kind":"declaration"}
74	90b4f14e884a08dcba255faf5b8ed3271b9e955d8c4f3d7e24c58af8cdc32ff8	{"at":"2027-01-05T14:26:25.280Z","request":"08ed122f-40f8-47fe-b3a7-8cc4a091e0a6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/answered/declaration","fleet":"answered","kind":"declaration","changes":[{"key":"5fd0f3a12d354069139e0368d213faa2","before":null,"after":{"facts":{"product":"windows-server-2025"},"machines":4}},{"key":"answered","before":null,"after":{"simulated":false,"machines":4}}]}
64	3f12dcd04a0fea5a9f23a576aa5e58ddb40b8c6e00d8dc133062dbb99faf3cd6	{"at":"2027-01-05T14:26:17.124Z","request":"893ee82d-3397-46ae-9ad3-dc581cbcb6a2","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine","changes":[{"key":"legacy-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
65	0a53bc65bb06c2396dc04a8d6876772575322616db456778f429b4512e53e181	{"at":"2027-01-05T14:26:17.654Z","request":"09cd1c07-8734-4663-bc89-d80fd9c4d903","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet"}
66	b5aad6ebc2e0354de26e08c07f1958d27033071d811eea83e961c7f72376dcf4	{"at":"2027-01-05T14:26:17.669Z","request":"09cd1c07-8734-4663-bc89-d80fd9c4d903","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet","changes":[{"key":"expedited","before":null,"after":{"at":null,"until":null,"real_ms":1799159177659,"fleet_ms":1739293200000,"factor":0}}]}
67	5af9fd78cdb6e5bf4793dcac736f9cd77f1587ce4c9476eac6b257c69849802c	{"at":"2027-01-05T14:26:17.694Z","request":"1f5b7cc5-2041-41b8-8861-fd7e73f880d7","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine"}
68	a47fe6cd701c73f2d14fce6e1d591ee82dd3946efc8a7bfa4807d199b384cbb8	{"at":"2027-01-05T14:26:17.704Z","request":"1f5b7cc5-2041-41b8-8861-fd7e73f880d7","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"sql-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
69	76102f9363e490f104593f411c7ea366079c6eb348154ffec87fede1bbb402e1	{"at":"2027-01-05T14:26:21.799Z","request":"68a39f47-ce8d-4080-9c8d-da03745440db","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed","fleet":"claimed","kind":"fleet"}
70	9b3a8b013fbb95f83d76dd747df468d715ae8802e191132f3738c0dc4ea5df25	{"at":"2027-01-05T14:26:21.828Z","request":"68a39f47-ce8d-4080-9c8d-da03745440db","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed","fleet":"claimed","kind":"fleet","changes":[{"key":"claimed","before":null,"after":{"at":null,"until":null,"real_ms":1799159181804,"fleet_ms":1739300400000,"factor":0}}]}
71	e7b354f0d2094c6cc4d725db689ccaec15995058bdff442f548ebaa1350d47ae	{"at":"2027-01-05T14:26:21.840Z","request":"fd94df23-7007-47b0-84ce-4f044214d42c","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed/machines","fleet":"claimed","kind":"machine"}
72	097868bd84860b701c17c85b2ba07fdd65ebf86a05cef2a6e8d0382eb7e97cbc	{"at":"2027-01-05T14:26:21.860Z","request":"fd94df23-7007-47b0-84ce-4f044214d42c","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed/machines","fleet":"claimed","kind":"machine","changes":[{"key":"hv-1","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"hv-2","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"hv-3","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":"WEBCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":"WEBCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
79	850daa8a2f4dbed61ad2d041a88710b5789376c387cf2992fc88308a4f5226f8	{"at":"2027-01-05T14:26:41.335Z","request":"299fe9ae-ac10-45ff-a5c3-1e604c0a0a39","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/plain-real","fleet":"plain-real","kind":"fleet"}
80	1c1d71312301503de7b2246914c8c7bb6b496f3a6bcd0a606c8b099686a3d748	{"at":"2027-01-05T14:26:41.353Z","request":"299fe9ae-ac10-45ff-a5c3-1e604c0a0a39","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/plain-real","fleet":"plain-real","kind":"fleet","changes":[{"key":"plain-real","before":null,"after":{"at":null,"until":null,"real_ms":0,"fleet_ms":0,"factor":1}}]}
81	92a1d14f7f128fa45ce465895e0ec5ebb3b0784c666dc4c07070daab407e7923	{"at":"2027-01-05T14:26:41.363Z","request":"b06a826a-2ad9-4c3a-881b-209827772a40","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/plain-real/machines","fleet":"plain-real","kind":"machine"}
76	1a61924aeed0cd2b7891f63fd3043c4034be5d596aff9e44f0dd9856251f4414	{"at":"2027-01-05T14:26:26.220Z","request":"a3020b99-2037-4228-a03c-58e5b0b5edac","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hosted/declaration","fleet":"hosted","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":6}},{"key":"hosted","before":null,"after":{"simulated":true,"machines":6}}]}
77	bb5f02af153d1b0f029af1332fe92e744145b6d42900279628b6a9154e76388a	{"at":"2027-01-05T14:26:39.955Z","request":"087d2c77-5558-45be-9ace-b89fc3af97b5","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/mapped/declaration","fleet":"mapped","kind":"declaration"}
78	802f3c38d724e258bd1841c017895a556c0b6787f880b073cfddc86b63714d7a	{"at":"2027-01-05T14:26:39.972Z","request":"087d2c77-5558-45be-9ace-b89fc3af97b5","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/mapped/declaration","fleet":"mapped","kind":"declaration","changes":[{"key":"5fd0f3a12d354069139e0368d213faa2","before":null,"after":{"facts":{"product":"windows-server-2025"},"machines":3}},{"key":"mapped","before":null,"after":{"simulated":false,"machines":3}}]}
83	556b30f7f19e073be91becaac3763b7230605b7fd9e33d7403b193b1545544d9	{"at":"2027-01-05T14:26:42.430Z","request":"6b2f78c2-e34c-475f-bfd8-413f92bdf817","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/unstated/declaration","fleet":"unstated","kind":"declaration"}
84	73c4d7cf00521009826cad5a570ef5e43067dadcaa7d26d8581432a54ffdb671	{"at":"2027-01-05T14:26:42.448Z","request":"6b2f78c2-e34c-475f-bfd8-413f92bdf817","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/unstated/declaration","fleet":"unstated","kind":"declaration","changes":[{"key":"5d80d9f54ccfb33fa5987678dd3e7d6f","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["web"],"architecture":"x64"},"machines":4}},{"key":"65ee48f8791e2fc1ecebe85046b0d094","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64","domain":"shop.example"},"machines":1}},{"key":"6c71bb9a1227cc9415640bb39de4160c","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64","domain":"corp.example"},"machines":2}},{"key":"9a176e11f99b7dc2c1f1cf8963a9d0ef","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":5}},{"key":"unstated","before":null,"after":{"simulated":false,"machines":12}}]}
85	9306ce351fa66b86bb9d575c6274142718ee07a29c89b811315df4e68237bff4	{"at":"2027-01-05T14:26:43.910Z","request":"c66a26b3-4707-42ba-a88e-62ed6ec7b9ad","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/stated/declaration","fleet":"stated","kind":"declaration"}
86	d7187ed52fb687a907eb98f5f3a22891affeed67fce27d40f6e434c2f4450951	{"at":"2027-01-05T14:26:43.924Z","request":"c66a26b3-4707-42ba-a88e-62ed6ec7b9ad","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/stated/declaration","fleet":"stated","kind":"declaration","changes":[{"key":"9a176e11f99b7dc2c1f1cf8963a9d0ef","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":3}},{"key":"stated","before":null,"after":{"simulated":false,"machines":3}}]}
87	68c3f6a96294daeb03ca03a0ed45c8e9543f7ca99f78a56b4e5f936d4f500100	{"at":"2027-01-05T14:26:45.366Z","request":"25063ced-c7ba-48da-8bb3-424f4faf8446","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/external/declaration","fleet":"external","kind":"declaration"}
88	5baaf7a199832588e6d6507c5fc91f371e057094ce52ee38585fa4a5f4624a80	{"at":"2027-01-05T14:26:45.372Z","request":"25063ced-c7ba-48da-8bb3-424f4faf8446","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/external/declaration","fleet":"external","kind":"declaration","changes":[{"key":"7ddbcf69f213b80d7725e7de972a0857","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"},"machines":2}},{"key":"9a176e11f99b7dc2c1f1cf8963a9d0ef","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":2}},{"key":"external","before":null,"after":{"simulated":false,"machines":4}}]}
89	12f03692e125ae8716eacb0dfd8923905fd1ee4fa7a7d4af4b3b74491b3d440b	{"at":"2027-01-05T14:26:49.112Z","request":"82c0dd0d-869d-46b6-90ee-318b3412caa6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/company/declaration","fleet":"company","kind":"declaration"}
82	0ad17caa2ed9a971fe7956c6430ea6bed9ae6b94a196d9eb1e6a428bcfe1e8a6	{"at":"2027-01-05T14:26:41.377Z","request":"b06a826a-2ad9-4c3a-881b-209827772a40","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/plain-real/machines","fleet":"plain-real","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"d2c19e1b-194f-1a75-ca6c-ba338229c6a1","facts":{"kb":"KB5126646","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"dc-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"1845d4ce-c8f6-ad05-3204-3828c8a716f1","facts":{"kb":"KB5126646","roles":["domain-controller"],"domain":"corp.example","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"dc-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"68a1cf28-e122-6a5f-f669-f235eb0f4077","facts":{"kb":"KB5126646","roles":["domain-controller"],"domain":"shop.example","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
91	c607b6dbca945606eabc33d5c0286b5e4da5cd36871cf04dab9460ec1b512c4c	{"at":"2027-01-05T14:26:50.836Z","request":"f16dee2a-318a-4357-bc84-cee2e1e9e303","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token"}
92	32519aca762c2e5ddcac5d4af8ddc6e2a4e1620ae6da642ad754ba42c592f112	{"at":"2027-01-05T14:26:50.862Z","request":"f16dee2a-318a-4357-bc84-cee2e1e9e303","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token","changes":[{"key":"efc002c8-e11d-4f80-9277-b7691a42d270","before":null,"after":{"id":"efc002c8-e11d-4f80-9277-b7691a42d270","label":null,"expires_at":"2027-01-06T14:26:50.846625+00:00","revoked_at":null,"uses_max":1000}}]}
93	ac1a75b00386400e9b1040e4b023329fe8ecf73bb009fd260a4089a81c78cde9	{"at":"2027-01-05T14:26:53.832Z","request":"0866d8d2-2dac-4298-aa49-6b434895831e","stage":"DONE","caller":"onboarding-token:efc002c8-e11d-4f80-9277-b7691a42d270","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"agent","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":"hw-sql-1","timeline":"bd88ad34-5105-65c5-5f31-c5c95f5aa6ec","facts":{"arc":"connected","vbs":"running","build":"26100.2605","cores":8,"optIn":false,"edition":"datacenter","licence":"disabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","architecture":"x64","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":"q-UTg7I1hOhhoCb3c_UN_e7WJmS-kIkcQhbOKXT40dM"}}]}
90	bdc7f880743720cdc09f853633edcc20954b5bb051388b6ef5277c0d7ec2c6f1	{"at":"2027-01-05T14:26:49.119Z","request":"82c0dd0d-869d-46b6-90ee-318b3412caa6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/company/declaration","fleet":"company","kind":"declaration","changes":[{"key":"1bfac5c43dac56a5b96616fddb3b0ccf","before":null,"after":{"facts":{"product":"windows-server-2025","roles":["domain-controller"],"domain":"corp.example"},"machines":2}},{"key":"5ef10a084037f5769ff8ef655a9eef68","before":null,"after":{"facts":{"product":"windows-server-2025","roles":["domain-controller"],"domain":"shop.example"},"machines":1}},{"key":"5fd0f3a12d354069139e0368d213faa2","before":null,"after":{"facts":{"product":"windows-server-2025"},"machines":2}},{"key":"7f726fa788909378e494fdcc9d59321a","before":null,"after":{"facts":{"product":"windows-server-2025","roles":["application"]},"machines":2}},{"key":"88ae83b9e980b5e9b471ce8fa92417d1","before":null,"after":{"facts":{"product":"windows-server-2025","roles":["web"]},"machines":3}},{"key":"company","before":null,"after":{"simulated":false,"machines":10}}]}
\.
COPY audit_head (one, number, hash) FROM stdin;
t	93	ac1a75b00386400e9b1040e4b023329fe8ecf73bb009fd260a4089a81c78cde9
\.
COPY declared_facts (fleet, facts, machines) FROM stdin;
applied	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"configured","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	legacy-1
applied	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	fs-1,sql-2,sql-1,sql-3
applied	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"}	dc-2,dc-1
simulated	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"}	web-1,web-2
faulty	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"off","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"}	legacy-1
faulty	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"}	test-1,web-1,web-2
scenario	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"}	sql-2,sql-1,sql-3
answered	{"product":"windows-server-2025"}	fs-1,fs-2,db-1,app-1
hosted	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"}	hv-2,hv-1,web-1,sql-2,sql-1,sql-3
mapped	{"product":"windows-server-2025"}	fs-1,fs-2,host-1
unstated	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["web"],"architecture":"x64"}	web-1,web-2,web-3,web-4
unstated	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	mq-3,sql-2,mq-2,sql-1,mq-1
unstated	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64","domain":"corp.example"}	dc-2,dc-1
unstated	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64","domain":"shop.example"}	dc-3
stated	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	sql-2,sql-1,app-1
external	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	sql-2,sql-1
external	{"product":"windows-server-2025","edition":"standard","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"}	dc-2,dc-1
company	{"product":"windows-server-2025","roles":["application"]}	erp-blue,erp-green
company	{"product":"windows-server-2025","roles":["web"]}	test-1,web-1,web-2
company	{"product":"windows-server-2025"}	file-1,file-2
company	{"product":"windows-server-2025","roles":["domain-controller"],"domain":"corp.example"}	dc-2,dc-1
company	{"product":"windows-server-2025","roles":["domain-controller"],"domain":"shop.example"}	dc-3
\.
COPY fact_set (fleet, id, facts) FROM stdin;
hotpatching	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
hotpatching	e78dcdab-5716-796d-39c5-72f45a55f36c	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 16, "optIn": true, "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
onboarding	08382049-d2d0-dccd-fa70-ab4b82bf546d	{"vbs": "configured", "optIn": false, "licence": "disabled", "product": "windows-server-2025"}
applied	28cd120d-0b4d-c874-6403-c865966e8c49	{"kb": "KB5126646", "arc": "connected", "vbs": "configured", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
applied	5a681770-cbf6-0473-eba2-4c36a66c55df	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
applied	a857418d-83c6-e636-abab-e5c1d9853423	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "roles": ["domain-controller"], "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
simulated	76f27fca-0e9a-67bb-9440-7ae99d98d646	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
faulty	76f27fca-0e9a-67bb-9440-7ae99d98d646	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
windowed	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
windowed	d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7	{"vbs": "off", "product": "windows-server-2025"}
expedited	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
expedited	d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7	{"vbs": "off", "product": "windows-server-2025"}
claimed	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
plain-real	67f31c1d-89cd-3ef9-f18e-547ec5e61dd2	{"kb": "KB5126646", "product": "windows-server-2025"}
plain-real	a2e6dd2f-5889-1010-09ab-61d0c1794a25	{"kb": "KB5126646", "roles": ["domain-controller"], "domain": "shop.example", "product": "windows-server-2025"}
plain-real	fcc65c09-5bde-1ad4-4326-f7486b7fcc5a	{"kb": "KB5126646", "roles": ["domain-controller"], "domain": "corp.example", "product": "windows-server-2025"}
agent	c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3	{"arc": "connected", "vbs": "running", "build": "26100.2605", "cores": 8, "optIn": false, "edition": "datacenter", "licence": "disabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
faulty	ea67dcea-cb41-0d90-b9dd-3e746606daf8	{"kb": "KB5050009", "arc": "connected", "vbs": "off", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
scenario	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
answered	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
hosted	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
mapped	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
unstated	1d566f77-9a5d-5606-6edc-8e36a73296a6	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "roles": ["domain-controller"], "domain": "shop.example", "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
unstated	7f22c2ea-1206-c721-1a19-0d76ba817f36	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
unstated	c0e60d01-f31f-040c-8ed8-7bbb9c1cf2c4	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "roles": ["domain-controller"], "domain": "corp.example", "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
unstated	eed7e60a-e68e-abde-9b6f-08be6fcad592	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "roles": ["web"], "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
stated	7f22c2ea-1206-c721-1a19-0d76ba817f36	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
external	00406b97-1bbe-ff71-f3b1-e3c45a881c51	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "roles": ["domain-controller"], "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
external	7f22c2ea-1206-c721-1a19-0d76ba817f36	{"kb": "KB5126646", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
company	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
company	112f91ff-e444-4058-67be-3195be3d7f73	{"roles": ["web"], "product": "windows-server-2025"}
company	60a48543-6f51-d096-922b-6c0203369ffb	{"roles": ["application"], "product": "windows-server-2025"}
company	67fc38ee-edee-4635-6db1-e2c47d9d057e	{"roles": ["domain-controller"], "domain": "shop.example", "product": "windows-server-2025"}
company	b68f77f0-3084-8973-a2b9-8c39355fb811	{"roles": ["domain-controller"], "domain": "corp.example", "product": "windows-server-2025"}
\.
COPY fleet (id, at, until, real_ms, fleet_ms, factor, clock_at, clock_factor, version, simulated) FROM stdin;
external	\N	\N	0	0	1	\N	\N	0	f
company	\N	\N	0	0	1	\N	\N	0	f
scenario	\N	\N	1799159168708	1739296740000	0	2025-01-14 18:00:00+00	\N	47	t
simulated	\N	\N	1799159087501	1739296800462	0	2025-02-11 18:00:00+00	\N	4	t
hosted	\N	\N	1799159196647	1739296740000	0	2025-01-14 18:00:00+00	\N	52	t
faulty	\N	\N	1799159159652	1739299200529	0	2025-02-11 18:00:00+00	\N	12	t
windowed	\N	\N	1799159177084	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
expedited	\N	\N	1799159177659	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
claimed	\N	\N	1799159181804	1739300400000	0	2025-02-11 19:00:00+00	0	0	f
answered	\N	\N	0	0	1	\N	\N	0	f
hotpatching	\N	\N	1799159075787	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
onboarding	\N	\N	1799159075821	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
applied	\N	\N	0	0	1	\N	\N	0	f
agent	\N	\N	1799159087525	1736881200000	0	2025-01-14 19:00:00+00	0	0	f
mapped	\N	\N	0	0	1	\N	\N	0	f
plain-real	\N	\N	0	0	1	\N	\N	0	f
unstated	\N	\N	0	0	1	\N	\N	0	f
stated	\N	\N	0	0	1	\N	\N	0	f
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	fleets and machines	SQL	db/migration/V1__fleets_and_machines.sql	498718873	licensing	2027-01-05 14:22:50.017185	45	t
2	2	enrolment and onboarding	SQL	db/migration/V2__enrolment_and_onboarding.sql	-429509170	licensing	2027-01-05 14:22:50.098255	25	t
3	3	fleet clocks	SQL	db/migration/V3__fleet_clocks.sql	-1452482117	licensing	2027-01-05 14:22:50.162416	19	t
4	4	versions of what is edited	SQL	db/migration/V4__versions_of_what_is_edited.sql	207723189	licensing	2027-01-05 14:22:50.214673	14	t
5	5	one spelling of hardware ids	SQL	db/migration/V5__one_spelling_of_hardware_ids.sql	530680515	licensing	2027-01-05 14:22:50.237538	18	t
6	6	machine keys	SQL	db/migration/V6__machine_keys.sql	1157611965	licensing	2027-01-05 14:22:50.277954	23	t
7	90	machine tallies	SQL	db/migration/V90__machine_tallies.sql	1493952638	licensing	2027-01-05 14:22:50.320479	32	t
8	91	tally stamps	SQL	db/migration/V91__tally_stamps.sql	154582516	licensing	2027-01-05 14:22:50.373522	8	t
9	120	imported vendor data	SQL	db/migration/V120__imported_vendor_data.sql	1980159797	licensing	2027-01-05 14:22:50.392519	9	t
10	130	declared facts	SQL	db/migration/V130__declared_facts.sql	-1152998355	licensing	2027-01-05 14:22:50.412299	19	t
11	540	machine resets	SQL	db/migration/V540__machine_resets.sql	-1174042771	licensing	2027-01-05 14:22:50.440814	6	t
12	600	revoked keys	SQL	db/migration/V600__revoked_keys.sql	2123812620	licensing	2027-01-05 14:22:50.460459	11	t
13	601	unverified machines	SQL	db/migration/V601__unverified_machines.sql	-355806135	licensing	2027-01-05 14:22:50.481264	9	t
14	630	user sessions	SQL	db/migration/V630__user_sessions.sql	647225837	licensing	2027-01-05 14:22:50.503911	21	t
15	1000	clones	SQL	db/migration/V1000__clones.sql	486568040	licensing	2027-01-05 14:22:50.536114	2	t
16	1170	unconfirmed clusters	SQL	db/migration/V1170__unconfirmed_clusters.sql	-847237868	licensing	2027-01-05 14:22:50.551852	5	t
17	\N	audit trail	SQL	db/migration/R__audit_trail.sql	1335967119	licensing	2027-01-05 14:22:50.568803	13	t
18	\N	audited state	SQL	db/migration/R__audited_state.sql	-77782327	licensing	2027-01-05 14:22:50.588325	8	t
\.
COPY machine (fleet, name, cluster, hardware_id, timeline, reset_at, cluster_unconfirmed) FROM stdin;
hotpatching	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N	f
hotpatching	web-2	\N	\N	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	\N	f
onboarding	app-1	\N	4C4C4544-0001-4000-8000-000000000001	3a743691-7a60-31dc-8bf7-35e5d5a345ca	\N	f
applied	dc-1	\N	\N	7bf2a62e-aede-405e-ce57-1e49dab8a0dc	\N	f
applied	dc-2	\N	\N	7bf2a62e-aede-405e-ce57-1e49dab8a0dc	\N	f
applied	fs-1	\N	\N	ac5f08a5-abeb-8ef6-ed62-4491cefaa167	\N	f
applied	legacy-1	\N	\N	21f583b1-cf9e-215a-ed41-77db91db1da6	\N	f
applied	sql-1	sql	\N	ac5f08a5-abeb-8ef6-ed62-4491cefaa167	\N	f
applied	sql-2	sql	\N	ac5f08a5-abeb-8ef6-ed62-4491cefaa167	\N	f
applied	sql-3	sql	\N	ac5f08a5-abeb-8ef6-ed62-4491cefaa167	\N	f
simulated	web-1	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N	f
simulated	web-2	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N	f
faulty	legacy-1	\N	\N	c9118882-445f-bbc7-1cb1-016ccf0010e3	\N	f
faulty	test-1	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N	f
faulty	web-1	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N	f
faulty	web-2	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N	f
scenario	sql-1	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
scenario	sql-2	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
scenario	sql-3	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
windowed	legacy-1	\N	\N	866be297-a685-a307-e9ee-843ebee6e23c	\N	f
windowed	test-1	\N	\N	866be297-a685-a307-e9ee-843ebee6e23c	\N	f
windowed	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N	f
expedited	sql-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N	f
expedited	sql-2	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N	f
expedited	test-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N	f
expedited	test-2	\N	\N	866be297-a685-a307-e9ee-843ebee6e23c	\N	f
claimed	hv-1	HVCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N	f
claimed	hv-2	HVCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N	f
claimed	hv-3	HVCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N	f
claimed	web-1	WEBCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N	f
claimed	web-2	WEBCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N	f
answered	app-1	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
answered	db-1	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
answered	fs-1	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
answered	fs-2	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
hosted	hv-1	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
hosted	hv-2	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
hosted	sql-1	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
hosted	sql-2	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
hosted	sql-3	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
hosted	web-1	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N	f
mapped	fs-1	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
mapped	fs-2	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
mapped	host-1	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
plain-real	app-1	\N	\N	d2c19e1b-194f-1a75-ca6c-ba338229c6a1	\N	f
plain-real	dc-1	\N	\N	1845d4ce-c8f6-ad05-3204-3828c8a716f1	\N	f
plain-real	dc-2	\N	\N	68a1cf28-e122-6a5f-f669-f235eb0f4077	\N	f
unstated	dc-1	\N	\N	fd6872e8-8a39-4f78-626f-d6d91acd8c26	\N	f
unstated	dc-2	\N	\N	fd6872e8-8a39-4f78-626f-d6d91acd8c26	\N	f
unstated	dc-3	\N	\N	fe007334-6c07-e2a1-29d0-353abea6349e	\N	f
unstated	mq-1	\N	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
unstated	mq-2	\N	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
unstated	mq-3	\N	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
unstated	sql-1	sql	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
unstated	sql-2	sql	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
unstated	web-1	\N	\N	c72cde84-7ec6-66b4-e096-9848c20c80c2	\N	f
unstated	web-2	\N	\N	c72cde84-7ec6-66b4-e096-9848c20c80c2	\N	f
unstated	web-3	\N	\N	c72cde84-7ec6-66b4-e096-9848c20c80c2	\N	f
unstated	web-4	\N	\N	c72cde84-7ec6-66b4-e096-9848c20c80c2	\N	f
stated	app-1	\N	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
stated	sql-1	sql	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
stated	sql-2	sql	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
external	dc-1	\N	\N	37e8eb89-e769-83c5-0952-2ec70aad1b52	\N	f
external	dc-2	\N	\N	37e8eb89-e769-83c5-0952-2ec70aad1b52	\N	f
external	sql-1	sql	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
external	sql-2	sql	\N	644b76cf-7297-2a50-92db-9dc7656d5f20	\N	f
company	dc-1	\N	\N	b6266121-a9ce-ebb3-6357-ac95bb7c392c	\N	f
company	dc-2	\N	\N	b6266121-a9ce-ebb3-6357-ac95bb7c392c	\N	f
company	dc-3	\N	\N	9274c843-c660-5101-aac1-3cc34341b72a	\N	f
company	erp-blue	\N	\N	8f645daa-d3e2-7d55-84d4-67ec9596cd31	\N	f
company	erp-green	\N	\N	8f645daa-d3e2-7d55-84d4-67ec9596cd31	\N	f
company	file-1	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
company	file-2	\N	\N	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	\N	f
company	test-1	\N	\N	b772734c-a573-5ad5-f993-cd688292ffa3	\N	f
company	web-1	\N	\N	b772734c-a573-5ad5-f993-cd688292ffa3	\N	f
company	web-2	\N	\N	b772734c-a573-5ad5-f993-cd688292ffa3	\N	f
agent	sql-1	\N	hw-sql-1	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	\N	f
\.
COPY machine_key (fleet, machine, thumbprint) FROM stdin;
agent	sql-1	q-UTg7I1hOhhoCb3c_UN_e7WJmS-kIkcQhbOKXT40dM
\.
COPY machine_tally (fleet, timeline, machines, stamp) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	1	20d545cb-ab90-43ef-a604-4851b79159fb
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	1	38be730a-6cda-4829-a351-919b6be40511
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	1	f89346cb-9896-40da-9617-f28e3c29b62d
applied	ac5f08a5-abeb-8ef6-ed62-4491cefaa167	4	0e33514e-e734-4aeb-b1e9-d66f09fc39f8
applied	21f583b1-cf9e-215a-ed41-77db91db1da6	1	41395e7e-5488-4090-8d58-6f9c420c3fee
applied	7bf2a62e-aede-405e-ce57-1e49dab8a0dc	2	018f7786-9ec1-440c-834c-da121702c0f3
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	2	1cf8e5ab-69d6-463b-ba9a-12f3912b2e04
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	3	fce95edc-536f-4b0f-9553-6f7573bb891f
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	1	e498ffd5-43a2-4bb2-babb-e59d194ea424
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	3	97f2c2fa-5689-4aec-842a-6b9f0ffbee2b
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	1	0959ada3-f081-4103-b019-89ab7cfe412f
windowed	866be297-a685-a307-e9ee-843ebee6e23c	2	762a43e1-5559-4d10-bccc-06de76f14c6e
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	3	e913de05-a75d-4379-90b6-38882d6ee61d
expedited	866be297-a685-a307-e9ee-843ebee6e23c	1	4580a27e-fe4c-4370-8c24-3ae5e5e5f636
claimed	0b8f3738-e167-d428-97e9-330d3ec735f6	5	b1e5119d-465d-4ddb-ba52-39798319c483
answered	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	4	1930890c-2c85-44c7-a900-acaff3dc7874
hosted	713ccfbc-990a-f4bb-77d8-ab9e770422de	6	4f2ab977-9679-41af-91df-178749dd0c29
mapped	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	3	e6ca5283-046a-4cca-8f70-a477279ea1f0
plain-real	d2c19e1b-194f-1a75-ca6c-ba338229c6a1	1	447e442c-ee4c-4cae-89df-ffe5a9774d7d
plain-real	1845d4ce-c8f6-ad05-3204-3828c8a716f1	1	28c16903-5475-4097-b0fe-12e5a87111d2
plain-real	68a1cf28-e122-6a5f-f669-f235eb0f4077	1	254308dd-5154-464a-ab9d-ae6a7f53226e
unstated	c72cde84-7ec6-66b4-e096-9848c20c80c2	4	bdc9f0ee-2051-4e1c-af8a-d779a83d1433
unstated	fd6872e8-8a39-4f78-626f-d6d91acd8c26	2	17c803fd-6d1b-410a-b8f3-8fa28fad1a4e
unstated	644b76cf-7297-2a50-92db-9dc7656d5f20	5	7cf3c065-1202-4090-8cc8-b6956693444a
unstated	fe007334-6c07-e2a1-29d0-353abea6349e	1	c1a3ecda-689b-4d05-a84c-93d46209ab4a
stated	644b76cf-7297-2a50-92db-9dc7656d5f20	3	784d3c3c-4229-41ca-9869-56e16c1240a1
external	37e8eb89-e769-83c5-0952-2ec70aad1b52	2	2076ca05-6e43-49ab-8e3b-3036d21d51d6
external	644b76cf-7297-2a50-92db-9dc7656d5f20	2	3b5da7c5-6833-42d9-9b2a-18dac1e8574b
company	b772734c-a573-5ad5-f993-cd688292ffa3	3	00a7ac80-75db-4e59-9021-0ccb0c2d19fc
company	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	2	0f3e6360-faba-4cbd-8e91-c92f8ff79dac
company	8f645daa-d3e2-7d55-84d4-67ec9596cd31	2	cdcdfc50-030f-4e3c-b00a-e3e74a1bb23a
company	9274c843-c660-5101-aac1-3cc34341b72a	1	a48a358f-2e2a-476a-8c18-176142757640
company	b6266121-a9ce-ebb3-6357-ac95bb7c392c	2	ba59881e-4917-4f0a-9dd1-e1579a2eaa36
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	1	966809ad-5357-4bf2-bf65-23a97828f317
\.
COPY onboarding_token (id, fleet, label, hash, created_at, expires_at, revoked_at, uses_max, uses, version, members_only) FROM stdin;
274810c6-d080-4421-b5eb-0917e07ada8f	onboarding	revoked	f799bc406fb4ec5f7f1142c77b66a6e7838c1b29a3b0c27a480975a11214af9e	2027-01-05 14:24:35.848267+00	2028-01-05 14:24:35.848267+00	2027-01-05 14:24:35.863197+00	1000	0	1	f
12f51b8b-ed95-4cfe-95e3-625db9a3c71d	onboarding	kept	35c461be4b7ac10e2343f581682a646cd08f3109881c211cfe41b965fcb7646d	2027-01-05 14:24:35.83471+00	2028-01-05 14:24:35.83471+00	\N	5	1	0	f
efc002c8-e11d-4f80-9277-b7691a42d270	agent	\N	a94c3370d8eed5e1319766af61f5138f4c1b755cd843abbefdfb49a2ea83c7c6	2027-01-05 14:26:50.846625+00	2027-01-06 14:26:50.846625+00	\N	1000	1	0	f
\.
COPY signing_key (kid, jwk, created_at) FROM stdin;
86cbac29-f359-4f31-9ae4-c8f888de5e0d	{"kty":"EC","kid":"86cbac29-f359-4f31-9ae4-c8f888de5e0d","use":"sig","alg":"ES256","x":"gwtl8pXEluVIcE3KbkCoVQj696dEBj3Mi3jlWmymAQo","y":"XWJNPLHZNwvZncsEDsCrp3Yp_DiYnaeI9ASkME5WewQ","crv":"P-256","d":"LfIRdoKwN41ktn4Lmes-CPe53RlEk3aHcKMOXjiJt4A"}	2027-01-05 14:22:51.372063+00
\.
COPY timeline (fleet, id, since, facts) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	{"2025-02-11 17:00:00+00"}	{e78dcdab-5716-796d-39c5-72f45a55f36c}
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	{"2025-02-11 17:00:00+00"}	{08382049-d2d0-dccd-fa70-ab4b82bf546d}
applied	21f583b1-cf9e-215a-ed41-77db91db1da6	{"2027-01-05 14:24:00+00"}	{28cd120d-0b4d-c874-6403-c865966e8c49}
applied	7bf2a62e-aede-405e-ce57-1e49dab8a0dc	{"2027-01-05 14:24:00+00"}	{a857418d-83c6-e636-abab-e5c1d9853423}
applied	ac5f08a5-abeb-8ef6-ed62-4491cefaa167	{"2027-01-05 14:24:00+00"}	{5a681770-cbf6-0473-eba2-4c36a66c55df}
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	{"2025-02-11 18:00:00+00"}	{ea67dcea-cb41-0d90-b9dd-3e746606daf8}
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
windowed	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
expedited	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
claimed	0b8f3738-e167-d428-97e9-330d3ec735f6	{"2025-02-11 19:00:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
answered	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	{"2027-01-05 14:26:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
hosted	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
mapped	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	{"2027-01-05 14:26:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
plain-real	1845d4ce-c8f6-ad05-3204-3828c8a716f1	{"2027-01-05 14:26:00+00"}	{fcc65c09-5bde-1ad4-4326-f7486b7fcc5a}
plain-real	68a1cf28-e122-6a5f-f669-f235eb0f4077	{"2027-01-05 14:26:00+00"}	{a2e6dd2f-5889-1010-09ab-61d0c1794a25}
plain-real	d2c19e1b-194f-1a75-ca6c-ba338229c6a1	{"2027-01-05 14:26:00+00"}	{67f31c1d-89cd-3ef9-f18e-547ec5e61dd2}
unstated	644b76cf-7297-2a50-92db-9dc7656d5f20	{"2027-01-05 14:26:00+00"}	{7f22c2ea-1206-c721-1a19-0d76ba817f36}
unstated	c72cde84-7ec6-66b4-e096-9848c20c80c2	{"2027-01-05 14:26:00+00"}	{eed7e60a-e68e-abde-9b6f-08be6fcad592}
unstated	fd6872e8-8a39-4f78-626f-d6d91acd8c26	{"2027-01-05 14:26:00+00"}	{c0e60d01-f31f-040c-8ed8-7bbb9c1cf2c4}
unstated	fe007334-6c07-e2a1-29d0-353abea6349e	{"2027-01-05 14:26:00+00"}	{1d566f77-9a5d-5606-6edc-8e36a73296a6}
stated	644b76cf-7297-2a50-92db-9dc7656d5f20	{"2027-01-05 14:26:00+00"}	{7f22c2ea-1206-c721-1a19-0d76ba817f36}
external	37e8eb89-e769-83c5-0952-2ec70aad1b52	{"2027-01-05 14:26:00+00"}	{00406b97-1bbe-ff71-f3b1-e3c45a881c51}
external	644b76cf-7297-2a50-92db-9dc7656d5f20	{"2027-01-05 14:26:00+00"}	{7f22c2ea-1206-c721-1a19-0d76ba817f36}
company	8f645daa-d3e2-7d55-84d4-67ec9596cd31	{"2027-01-05 14:26:00+00"}	{60a48543-6f51-d096-922b-6c0203369ffb}
company	9274c843-c660-5101-aac1-3cc34341b72a	{"2027-01-05 14:26:00+00"}	{67fc38ee-edee-4635-6db1-e2c47d9d057e}
company	9e5459d0-d3e5-8ea2-cc56-b829c00c15ca	{"2027-01-05 14:26:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
company	b6266121-a9ce-ebb3-6357-ac95bb7c392c	{"2027-01-05 14:26:00+00"}	{b68f77f0-3084-8973-a2b9-8c39355fb811}
company	b772734c-a573-5ad5-f993-cd688292ffa3	{"2027-01-05 14:26:00+00"}	{112f91ff-e444-4058-67be-3195be3d7f73}
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	{"2025-01-14 19:00:00+00"}	{c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3}
\.
