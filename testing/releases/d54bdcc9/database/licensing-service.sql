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
1	b8fab6c38d3662a02db7f67dc532dc939be2e66bcd85ee3e8660556c27a650a8	{"at":"2027-01-01T15:15:36.007Z","request":"c4ec5d56-538c-4917-aa7c-34be16b4a096","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration"}
2	7839d381f03d0043da66a7dc687ac493e7ed9ec9258cb1773c61c0a406bad385	{"at":"2027-01-01T15:15:36.267Z","request":"c4ec5d56-538c-4917-aa7c-34be16b4a096","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration","changes":[{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}},{"key":"compat-applied","before":null,"after":{"simulated":false,"machines":4}}]}
3	c8e0a8e10a7c68539e3b06c01097a9964ed07d96229dc9e9c6eef38c6885963c	{"at":"2027-01-01T15:15:52.165Z","request":"45d6c07b-57e2-4c7f-8d00-14b4a0ad070d","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet"}
4	fe716c80e9f53f2263425bb375b40175bdf0e4b59ef63b1bc09f7bba3a05d287	{"at":"2027-01-01T15:15:52.316Z","request":"45d6c07b-57e2-4c7f-8d00-14b4a0ad070d","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet","changes":[{"key":"compat-applied","before":{"at":null,"until":null,"real_ms":0,"fleet_ms":0,"factor":1},"after":null}]}
5	52ab51b7ca9ec778f542e313c91cf1261f08f0f199ea72d001f936edc5b986b5	{"at":"2027-01-01T15:15:52.804Z","request":"17ad3e36-0cff-4ffa-b1a2-a0d99607e6fe","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
6	0f90846478fe34f881069fc45161176d8c64b508b750a5263a26225c8faacf83	{"at":"2027-01-01T15:15:52.855Z","request":"17ad3e36-0cff-4ffa-b1a2-a0d99607e6fe","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":null,"after":{"at":null,"until":null,"real_ms":1798816552813,"fleet_ms":1739293200000,"factor":0}}]}
7	6553b223a12c33989daf572c4912d3dd8fca3143b5e53754836c59ea2a9493d6	{"at":"2027-01-01T15:15:52.887Z","request":"c5d54414-81e1-40bf-a6f8-3977a545e0fd","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
8	af976e9b2ae01a18cee840f1bc1614a562a6b8c9613c811b4991de07c9e40691	{"at":"2027-01-01T15:15:52.904Z","request":"c5d54414-81e1-40bf-a6f8-3977a545e0fd","stage":"FAILED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","status":409,"changes":[]}
9	dbebd130dba912b7e7cade410eded763b33b60f8995c8fe1efba0d23a27d3e9a	{"at":"2027-01-01T15:15:52.941Z","request":"b505f79c-3e27-42e7-994b-aaf65a023774","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
10	35181ea520f6e42cc338608a0020d4672bbef00cd4f0df2325071a5b592bb6c9	{"at":"2027-01-01T15:15:52.999Z","request":"b505f79c-3e27-42e7-994b-aaf65a023774","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-3","before":null,"after":{"cluster":"old","hardware_id":null,"timeline":"6e89861d-f712-5452-0ca9-f970d56aa0a4","facts":{"kb":"KB5050009","arc":"connected","vbs":"configured","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
11	d11fb9d5741a76490686a61e70361ea3f805cf6bf0aec21a2c0229225e731d29	{"at":"2027-01-01T15:15:53.039Z","request":"f1e11c37-e4ce-435f-b6ae-fff97425863e","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
12	4d0b3ea5873f2d0971c5fc348d9a2bc824cf905ad4fef3a5cae82b62c1dddfbf	{"at":"2027-01-01T15:15:53.078Z","request":"f1e11c37-e4ce-435f-b6ae-fff97425863e","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-2","before":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null},"after":{"cluster":null,"hardware_id":null,"timeline":"ee914869-21f1-49db-81c3-7976a3e375a3","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
13	60eae8ce12bc772c252d006f008999cd764441290a98aed7a96d125dd5362303	{"at":"2027-01-01T15:15:54.471Z","request":"6e3fa5fb-f608-4b61-9c4f-04fb22cb04c1","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token"}
14	041e3484dfa411082135664349f562a78cfeaa17b685749dbcea8365f508696e	{"at":"2027-01-01T15:15:54.523Z","request":"6e3fa5fb-f608-4b61-9c4f-04fb22cb04c1","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token","changes":[{"key":"58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","before":null,"after":{"id":"58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","label":"compat","expires_at":"2027-01-02T15:15:54.482913+00:00","revoked_at":null,"uses_max":1000}}]}
15	3fb0d3ec30dc698bc1024f646b606d663e0d86ea93177246ce07ad0ffb23be35	{"at":"2027-01-01T15:15:54.666Z","request":"42db7b37-6fba-4983-99f3-5a495de9e69d","stage":"DONE","caller":"onboarding-token:58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"compat","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"141ebe6c-caba-11af-d173-dbaa29f43fb6","facts":{"optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
16	f23709f017113790851de84b73347044c0eeb27acc04e6421feaf9b686606a7f	{"at":"2027-01-01T15:15:54.884Z","request":"b36c088f-5d83-43ac-a398-680358d88eb8","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","fleet":"compat","kind":"onboarding-token"}
17	194112f8c55ecd12a1060716fdd2fe63a4f78dfbe0d7355f0be6fec51942402d	{"at":"2027-01-01T15:15:54.952Z","request":"b36c088f-5d83-43ac-a398-680358d88eb8","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","fleet":"compat","kind":"onboarding-token","changes":[{"key":"58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","before":{"id":"58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","label":"compat","expires_at":"2027-01-02T15:15:54.482913+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"58aa830c-a855-4ba1-a3f3-26eaf1afa2d1","label":"compat","expires_at":"2027-01-02T15:15:54.482913+00:00","revoked_at":"2027-01-01T15:15:54.920093+00:00","uses_max":1000}}]}
18	69451b214b6ddc7d17cb3c679a9d09b44097ae3f165a7a46e31921efcb5ca013	{"at":"2027-01-01T15:16:13.059Z","request":"98773c5b-3708-43d0-8038-ebb789ebe8cb","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
19	90f7ee7ef51c0396269e03ab8f4849aa7112354462cf27f2c97d65e9e997a88e	{"at":"2027-01-01T15:16:13.103Z","request":"98773c5b-3708-43d0-8038-ebb789ebe8cb","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":{"at":null,"until":null,"real_ms":1798816552813,"fleet_ms":1739293200000,"factor":0},"after":null}]}
26	366d2802ec887d28c7ddca2c187d5da3834d55a5fc77b363c64adef22d679156	{"at":"2027-01-01T15:16:57.849Z","request":"2e443927-a1f5-4355-8fe2-8b25c4fa8e35","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
27	958c8064449fcc849bef1b6de8dded080917388bb3104808e5b10b677cc1162d	{"at":"2027-01-01T15:16:57.867Z","request":"2e443927-a1f5-4355-8fe2-8b25c4fa8e35","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1798632000000,"fleet_ms":1739318400000,"factor":0},"after":null}]}
30	899b9de03b87b6a564eebbef32eba0fc4423b1b0dc6cbec7c64bc6b4488452dd	{"at":"2027-01-01T15:17:07.988Z","request":"306bb105-07e5-4b4c-bb69-714b5b935b7d","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet"}
31	c78333a089e8c9ecd81ae1c6b2616a197277f4c6215f382f861599519c2d0ecb	{"at":"2027-01-01T15:17:08.013Z","request":"306bb105-07e5-4b4c-bb69-714b5b935b7d","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":null,"after":{"at":null,"until":null,"real_ms":1798816627995,"fleet_ms":1739293200000,"factor":0}}]}
32	3581c74e35a8f44cf0f884967d0dbb3e3dcf5ec1d2c54e2df8f7fa62fc0a4f8e	{"at":"2027-01-01T15:17:08.028Z","request":"619f13d9-f327-4167-aaec-e8ff1195da2d","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine"}
33	2ea0e4841682cda361d5533bf275c1db14d2b0f407b787a251c228def86d9b64	{"at":"2027-01-01T15:17:08.063Z","request":"619f13d9-f327-4167-aaec-e8ff1195da2d","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"ff064859-0f10-cbc8-7dc7-ff332e46ef0b","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"datacenter","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":null}}]}
34	ae812b4f2bf17fb78c9f64a6d1b0aae65750c54dcf09bae4420df0158ff180f1	{"at":"2027-01-01T15:17:08.111Z","request":"e8598ac0-304b-4980-a35f-a61bab99cda8","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet"}
20	a488a6db68a30ed938d4dee00d3cb8bc7d803fce51ebf73e692b2655d857a7bc	{"at":"2027-01-01T15:16:36.303Z","request":"750f227f-f323-4b24-aa32-c04db478b633","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
21	864611c58d5968fcebcbe969c2b03395ea4400402013fc73c509c3e606043285	{"at":"2027-01-01T15:16:36.344Z","request":"750f227f-f323-4b24-aa32-c04db478b633","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
22	3db0ed31bf3e4ce04ba9322522a03b519cdb7036c879ec3c669defe94bb7789b	{"at":"2027-01-01T15:16:43.109Z","request":"64cb85eb-55f2-432e-af12-beffc6c6466b","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
23	1da47bc5f226a6d09a9a83583610189a747898ffd24d92b098d4124930b98994	{"at":"2027-01-01T15:16:43.121Z","request":"64cb85eb-55f2-432e-af12-beffc6c6466b","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1798816602917,"fleet_ms":1737225420000,"factor":0},"after":null}]}
24	2f94d91f9449aee579cade579396b9c33593eb26f33951d309940ad35a4f9dfe	{"at":"2027-01-01T15:16:43.440Z","request":"4f68bba3-dd7b-4349-a8e9-b75a8579a751","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
25	ff6c3a70a7bbc112fd1e524c694f27ad2606e06ef1bc791cc58c22071cf4776a	{"at":"2027-01-01T15:16:43.483Z","request":"4f68bba3-dd7b-4349-a8e9-b75a8579a751","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":3}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}}]}
28	2901778e33104cc4ddfc56c0e1d801b230241e1f813c193abf561c419f93ae7b	{"at":"2027-01-01T15:16:57.905Z","request":"30b72a9f-7085-494b-b6f8-cecdd9b3e482","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
29	b4515bbf9f28029bac9b9666d09091363553129d5803ae71133304930b68afaf	{"at":"2027-01-01T15:16:57.911Z","request":"30b72a9f-7085-494b-b6f8-cecdd9b3e482","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[]}
43	e4005c36d1454c30f2a24ce63835a7b07d5ea3b2d668fded387c625d5934a323	{"at":"2027-01-01T15:17:28.812Z","request":"17779482-c8fa-435c-891e-c3670c5a6f2f","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration"}
44	803fd3efb8dcffccb2ede1b9bd52d88558e8f76e2164a72033472bed658ebbb8	{"at":"2027-01-01T15:17:28.879Z","request":"17779482-c8fa-435c-891e-c3670c5a6f2f","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration","changes":[{"key":"0d73de18917062ddd6d0a1da32191d3e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"},"machines":2}},{"key":"56ca9b1f1c3162d1d3f49cce03fed51a","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"configured","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":1}},{"key":"applied","before":null,"after":{"simulated":false,"machines":7}},{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}}]}
45	2b3c722998fea58e182b6c62bcd47d4a3ba2fefd4261cc6bf48af49db79880da	{"at":"2027-01-01T15:17:34.721Z","request":"001b03ca-cf8d-4243-a4c9-7c64ee514395","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration"}
46	ee25c461558181423138fec2479fd91f2f0ad3b733f09dc0572ea55a205850f0	{"at":"2027-01-01T15:17:34.758Z","request":"001b03ca-cf8d-4243-a4c9-7c64ee514395","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":2}},{"key":"simulated","before":null,"after":{"simulated":true,"machines":2}}]}
51	3ebe173ab992865e0cd9e6bd12460204a0e07207abf11dc3e8eb4895f2723e91	{"at":"2027-01-01T15:19:05.981Z","request":"863cefb6-ad4c-4f07-808a-617017a205b9","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration"}
35	be88703dde3d9993b26b8af1c0b59301439ca351f48a43b876def6b189d25411	{"at":"2027-01-01T15:17:08.144Z","request":"e8598ac0-304b-4980-a35f-a61bab99cda8","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet","changes":[{"key":"onboarding","before":null,"after":{"at":null,"until":null,"real_ms":1798816628120,"fleet_ms":1739293200000,"factor":0}}]}
36	2dfec33cf817ba959d560348b03c70e5a872dc438ca0b04085767c1eab09653b	{"at":"2027-01-01T15:17:08.172Z","request":"b475bfd1-7045-4e1b-946b-62952922d7b0","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
37	a57629b21ccdee3bbc54c61f74cea2e1948994ab1ff75813904dae07e1262258	{"at":"2027-01-01T15:17:08.195Z","request":"b475bfd1-7045-4e1b-946b-62952922d7b0","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"9a8b9e05-5c9e-4d6d-a1a8-9ef25d821a6d","before":null,"after":{"id":"9a8b9e05-5c9e-4d6d-a1a8-9ef25d821a6d","label":"kept","expires_at":"2028-01-01T15:17:08.179846+00:00","revoked_at":null,"uses_max":5}}]}
38	8acfcbcf40003c2eb9d1626546c783b1dab30a812f1bebcad4c4211684fb5b73	{"at":"2027-01-01T15:17:08.211Z","request":"3b20fe95-5c71-4b93-aadb-7a1d3413e7c6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
39	ce78c641e36cff70dd8300f62845ec221bc287d3b164b203755bb536707987a7	{"at":"2027-01-01T15:17:08.222Z","request":"3b20fe95-5c71-4b93-aadb-7a1d3413e7c6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"c7b089c2-5db4-4921-94a0-059c30a29e1b","before":null,"after":{"id":"c7b089c2-5db4-4921-94a0-059c30a29e1b","label":"revoked","expires_at":"2028-01-01T15:17:08.215877+00:00","revoked_at":null,"uses_max":1000}}]}
40	b1c23dad68cfb069c53b14bcc0e092b8d0f3449728b7a443ea942e6a12523df8	{"at":"2027-01-01T15:17:08.235Z","request":"5c11f7dd-fed1-4b31-8c9d-bb923bd4a6ea","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/c7b089c2-5db4-4921-94a0-059c30a29e1b","fleet":"onboarding","kind":"onboarding-token"}
41	bf59266cb48f5e6921b17efc3f72c0e2d863ca21009b0a5d5c0bdb193d5e2dee	{"at":"2027-01-01T15:17:08.252Z","request":"5c11f7dd-fed1-4b31-8c9d-bb923bd4a6ea","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/c7b089c2-5db4-4921-94a0-059c30a29e1b","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"c7b089c2-5db4-4921-94a0-059c30a29e1b","before":{"id":"c7b089c2-5db4-4921-94a0-059c30a29e1b","label":"revoked","expires_at":"2028-01-01T15:17:08.215877+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"c7b089c2-5db4-4921-94a0-059c30a29e1b","label":"revoked","expires_at":"2028-01-01T15:17:08.215877+00:00","revoked_at":"2027-01-01T15:17:08.241411+00:00","uses_max":1000}}]}
42	5d91de5b4a7182ec6023594693b9ca83df905cd84ffc3bd7f194a25b66325570	{"at":"2027-01-01T15:17:08.292Z","request":"2f6866b0-cae8-4310-87bb-11cdedd05966","stage":"DONE","caller":"onboarding-token:9a8b9e05-5c9e-4d6d-a1a8-9ef25d821a6d","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"onboarding","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"3a743691-7a60-31dc-8bf7-35e5d5a345ca","facts":{"vbs":"configured","optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
47	ce649ab41b63d1d9b1724389496be1d0538c3071559de003e64cb12c86a2fd20	{"at":"2027-01-01T15:17:35.451Z","request":"def32d3e-bae9-4bff-9066-256eb401efda","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet"}
48	222679d3c64c4421e5aa26172e44fad62f2e039dac50531848405599fb9d8c41	{"at":"2027-01-01T15:17:35.512Z","request":"def32d3e-bae9-4bff-9066-256eb401efda","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet","changes":[{"key":"simulated","before":{"at":null,"until":null,"real_ms":1798816654733,"fleet_ms":1739296800000,"factor":1},"after":{"at":null,"until":null,"real_ms":1798816655461,"fleet_ms":1739296800728,"factor":0}}]}
49	d3ced6094639c6655c37363fe79832bc078fdee8f80d053d143bb8921fd752f3	{"at":"2027-01-01T15:17:35.703Z","request":"0b46e340-0e32-481f-99ab-3760f1f42078","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet"}
50	76c9f9755ab890fb1c9129feab4a744848e80e6b794df03800580e1e18cd03d1	{"at":"2027-01-01T15:17:35.741Z","request":"0b46e340-0e32-481f-99ab-3760f1f42078","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet","changes":[{"key":"agent","before":null,"after":{"at":null,"until":null,"real_ms":1798816655723,"fleet_ms":1736881200000,"factor":0}}]}
53	738890bae99880cec881b3e27ce0a80fad18927fd7658f7b87640dbce7e1a666	{"at":"2027-01-01T15:19:18.537Z","request":"20f120f7-b3dd-4b89-823f-adc20f4aa4b7","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet"}
54	b4d04c393a8275f198ee9b119519278f5f0839ccf651f4494710f98c82f8e4fc	{"at":"2027-01-01T15:19:18.575Z","request":"20f120f7-b3dd-4b89-823f-adc20f4aa4b7","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet","changes":[{"key":"faulty","before":{"at":null,"until":null,"real_ms":1798816758407,"fleet_ms":1739299680000,"factor":1},"after":{"at":null,"until":null,"real_ms":1798816758552,"fleet_ms":1739299680145,"factor":0}}]}
57	00fb1704d575d4da9ca5056642186ed8612ed165f9df54f69bb6c90c8f406297	{"at":"2027-01-01T15:19:44.601Z","request":"fa817465-e1e8-4346-b507-5d4ef496f02d","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet"}
52	5b68b5f74c8a9cc4ae88dcf9970f526e5b54f5de8178f7ffe140b2ccf8e19fca	{"at":"2027-01-01T15:19:06.041Z","request":"863cefb6-ad4c-4f07-808a-617017a205b9","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":3}},{"key":"c33672dda265b4e23c59da1a343f1895","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"off","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":1}},{"key":"faulty","before":null,"after":{"simulated":true,"machines":4}}]}
55	3dbbf66d90a73d7819ce7ab9aec9e088d985755dbf01f46b699e91e8cc77440c	{"at":"2027-01-01T15:19:19.355Z","request":"d9ec9182-06f9-4593-adbc-5c513972b91b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration"}
56	032f030f275c16c0e834ee357bc1a6ad76758a31b9220122b2d38dae16547822	{"at":"2027-01-01T15:19:19.393Z","request":"d9ec9182-06f9-4593-adbc-5c513972b91b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}},{"key":"scenario","before":null,"after":{"simulated":true,"machines":3}}]}
58	69c1de1bc4d7885c76ea8bfaec5082130a8b016c8919f2c9a92c4fd59f320461	{"at":"2027-01-01T15:19:44.652Z","request":"fa817465-e1e8-4346-b507-5d4ef496f02d","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet","changes":[{"key":"windowed","before":null,"after":{"at":null,"until":null,"real_ms":1798816784613,"fleet_ms":1739293200000,"factor":0}}]}
59	e4f3e287da0afb76719e1a503692317dc5126c5cba69566a315c3dc04249b79d	{"at":"2027-01-01T15:19:44.664Z","request":"9a7916ce-642c-4267-9a9a-bdc187346ba7","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine"}
60	a9f966536b99bd157568966729922c549d24c07fbe4750cfcc3b2e7b60d9743e	{"at":"2027-01-01T15:19:44.698Z","request":"9a7916ce-642c-4267-9a9a-bdc187346ba7","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine","changes":[{"key":"legacy-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
61	1dec8a18f0a340bf53e8966af32257cda3e4c3812d55e9bd903db048fbc8257f	{"at":"2027-01-01T15:19:45.624Z","request":"ef0b4508-e541-499e-80f9-d4cc99a7ec10","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet"}
62	3b40780ecd41b32baaf3ac60a3f1d88d3501541233fd529b8612d43e610cb0aa	{"at":"2027-01-01T15:19:45.663Z","request":"ef0b4508-e541-499e-80f9-d4cc99a7ec10","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet","changes":[{"key":"expedited","before":null,"after":{"at":null,"until":null,"real_ms":1798816785644,"fleet_ms":1739293200000,"factor":0}}]}
63	45ce4c6f08db2555c9a194d2552e0ba00c0ab4ec17b688934f7f32de0ef21aa3	{"at":"2027-01-01T15:19:45.694Z","request":"6e775d82-c65c-4341-81d1-d1ded1cff98c","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine"}
64	fa7fdbe8845bac33cee43979c861f9d471ec7af6cd36ff2098378d30fd34a2a3	{"at":"2027-01-01T15:19:45.743Z","request":"6e775d82-c65c-4341-81d1-d1ded1cff98c","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"sql-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
65	baa6758e76b9a51ab9c3281505884caad6b0413946b7795a65157df2e13f03be	{"at":"2027-01-01T15:19:56.482Z","request":"4cad2e9f-b469-43d4-99e3-06db74ec1479","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token"}
66	8cd5a0c9f8bccd71d4ea2ebb0c0e98a81369897452a74ae5534397ea658ea55f	{"at":"2027-01-01T15:19:56.519Z","request":"4cad2e9f-b469-43d4-99e3-06db74ec1479","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token","changes":[{"key":"bd5f59d5-fb68-428c-8ab8-f28b80866a60","before":null,"after":{"id":"bd5f59d5-fb68-428c-8ab8-f28b80866a60","label":null,"expires_at":"2027-01-02T15:19:56.491415+00:00","revoked_at":null,"uses_max":1000}}]}
67	d9c227d2f9f90d91c4ce7272a85c78bbf2c1b39ef2aae1623a592dfef4716495	{"at":"2027-01-01T15:20:03.663Z","request":"dc6cf67e-c4fa-4c1a-a41c-02a506e52527","stage":"DONE","caller":"onboarding-token:bd5f59d5-fb68-428c-8ab8-f28b80866a60","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"agent","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":"hw-sql-1","timeline":"bd88ad34-5105-65c5-5f31-c5c95f5aa6ec","facts":{"arc":"connected","vbs":"running","build":"26100.2605","cores":8,"optIn":false,"edition":"datacenter","licence":"disabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","architecture":"x64","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":"o2KVGzHzxY1IAgsPUOAr7BcHyGQEjEHm016nBuB8S88"}}]}
\.
COPY audit_head (one, number, hash) FROM stdin;
t	67	d9c227d2f9f90d91c4ce7272a85c78bbf2c1b39ef2aae1623a592dfef4716495
\.
COPY declared_facts (fleet, facts, machines) FROM stdin;
applied	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"configured","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	legacy-1
applied	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"}	fs-1,sql-2,sql-1,sql-3
applied	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"}	dc-2,dc-1
simulated	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"}	web-1,web-2
faulty	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"off","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"}	legacy-1
faulty	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"}	test-1,web-1,web-2
scenario	{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"}	sql-2,sql-1,sql-3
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
faulty	ea67dcea-cb41-0d90-b9dd-3e746606daf8	{"kb": "KB5050009", "arc": "connected", "vbs": "off", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
scenario	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
windowed	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
windowed	d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7	{"vbs": "off", "product": "windows-server-2025"}
expedited	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
expedited	d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7	{"vbs": "off", "product": "windows-server-2025"}
agent	c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3	{"arc": "connected", "vbs": "running", "build": "26100.2605", "cores": 8, "optIn": false, "edition": "datacenter", "licence": "disabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
\.
COPY fleet (id, at, until, real_ms, fleet_ms, factor, clock_at, clock_factor, version, simulated) FROM stdin;
hotpatching	\N	\N	1798816627995	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
onboarding	\N	\N	1798816628120	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
applied	\N	\N	0	0	1	\N	\N	0	f
simulated	\N	\N	1798816655579	1739296800795	0	2025-02-11 18:00:00+00	\N	3	t
agent	\N	\N	1798816655723	1736881200000	0	2025-01-14 19:00:00+00	0	0	f
faulty	\N	\N	1798816758603	1739299680196	0	2025-02-11 18:00:00+00	\N	14	t
scenario	\N	\N	1798816775194	1739296740000	0	2025-01-14 18:00:00+00	\N	51	t
windowed	\N	\N	1798816784613	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
expedited	\N	\N	1798816785644	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	fleets and machines	SQL	db/migration/V1__fleets_and_machines.sql	498718873	licensing	2027-01-01 15:14:40.537555	40	t
2	2	enrolment and onboarding	SQL	db/migration/V2__enrolment_and_onboarding.sql	-429509170	licensing	2027-01-01 15:14:40.663756	31	t
3	3	fleet clocks	SQL	db/migration/V3__fleet_clocks.sql	-1452482117	licensing	2027-01-01 15:14:40.727652	24	t
4	4	versions of what is edited	SQL	db/migration/V4__versions_of_what_is_edited.sql	207723189	licensing	2027-01-01 15:14:40.807022	15	t
5	5	one spelling of hardware ids	SQL	db/migration/V5__one_spelling_of_hardware_ids.sql	530680515	licensing	2027-01-01 15:14:40.866395	28	t
6	6	machine keys	SQL	db/migration/V6__machine_keys.sql	1157611965	licensing	2027-01-01 15:14:40.924117	14	t
7	90	machine tallies	SQL	db/migration/V90__machine_tallies.sql	1493952638	licensing	2027-01-01 15:14:40.961046	49	t
8	91	tally stamps	SQL	db/migration/V91__tally_stamps.sql	154582516	licensing	2027-01-01 15:14:41.041364	14	t
9	120	imported vendor data	SQL	db/migration/V120__imported_vendor_data.sql	1980159797	licensing	2027-01-01 15:14:41.087292	19	t
10	130	declared facts	SQL	db/migration/V130__declared_facts.sql	-1152998355	licensing	2027-01-01 15:14:41.139012	35	t
11	540	machine resets	SQL	db/migration/V540__machine_resets.sql	-1174042771	licensing	2027-01-01 15:14:41.188571	12	t
12	600	revoked keys	SQL	db/migration/V600__revoked_keys.sql	2123812620	licensing	2027-01-01 15:14:41.223056	42	t
13	601	unverified machines	SQL	db/migration/V601__unverified_machines.sql	-355806135	licensing	2027-01-01 15:14:41.300467	15	t
14	630	user sessions	SQL	db/migration/V630__user_sessions.sql	647225837	licensing	2027-01-01 15:14:41.332548	32	t
15	\N	audit trail	SQL	db/migration/R__audit_trail.sql	1335967119	licensing	2027-01-01 15:14:41.418096	43	t
16	\N	audited state	SQL	db/migration/R__audited_state.sql	-77782327	licensing	2027-01-01 15:14:41.479015	22	t
\.
COPY machine (fleet, name, cluster, hardware_id, timeline, reset_at) FROM stdin;
hotpatching	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
hotpatching	web-2	\N	\N	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	\N
onboarding	app-1	\N	4C4C4544-0001-4000-8000-000000000001	3a743691-7a60-31dc-8bf7-35e5d5a345ca	\N
applied	dc-1	\N	\N	b4e4036b-d497-a425-d1ee-293bb0a3c439	\N
applied	dc-2	\N	\N	b4e4036b-d497-a425-d1ee-293bb0a3c439	\N
applied	fs-1	\N	\N	aa056451-78aa-b052-a530-0db46f912811	\N
applied	legacy-1	\N	\N	b0b7e5f0-7a5f-6ffa-8866-e4cac0032312	\N
applied	sql-1	sql	\N	aa056451-78aa-b052-a530-0db46f912811	\N
applied	sql-2	sql	\N	aa056451-78aa-b052-a530-0db46f912811	\N
applied	sql-3	sql	\N	aa056451-78aa-b052-a530-0db46f912811	\N
simulated	web-1	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N
simulated	web-2	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N
faulty	legacy-1	\N	\N	c9118882-445f-bbc7-1cb1-016ccf0010e3	\N
faulty	test-1	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N
faulty	web-1	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N
faulty	web-2	\N	\N	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	\N
scenario	sql-1	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
scenario	sql-2	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
scenario	sql-3	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
windowed	legacy-1	\N	\N	866be297-a685-a307-e9ee-843ebee6e23c	\N
windowed	test-1	\N	\N	866be297-a685-a307-e9ee-843ebee6e23c	\N
windowed	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
expedited	sql-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
expedited	sql-2	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
expedited	test-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
expedited	test-2	\N	\N	866be297-a685-a307-e9ee-843ebee6e23c	\N
agent	sql-1	\N	hw-sql-1	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	\N
\.
COPY machine_key (fleet, machine, thumbprint) FROM stdin;
agent	sql-1	o2KVGzHzxY1IAgsPUOAr7BcHyGQEjEHm016nBuB8S88
\.
COPY machine_tally (fleet, timeline, machines, stamp) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	1	18c4463e-ad89-4910-94b7-5b77e5e9c380
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	1	8f839d1d-8bce-4a07-9e42-620d74ba17bd
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	1	c574b7d6-aad4-4c0e-80ff-0fc1cca65d9a
applied	b0b7e5f0-7a5f-6ffa-8866-e4cac0032312	1	d809bc24-5794-466b-a1b7-93e497dc0fa3
applied	aa056451-78aa-b052-a530-0db46f912811	4	4fc3677a-7c8a-483f-b55c-1dbe1e6e3b27
applied	b4e4036b-d497-a425-d1ee-293bb0a3c439	2	6d1626d8-ecb5-475d-8527-8c9a2b396411
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	2	592fa0e3-e72c-4bbf-bbfd-0184d6440838
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	3	4f4b42d2-03b6-4f5c-8e11-61021403e747
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	1	dae59f85-633a-4db7-b3c3-f059f52b7da5
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	3	c5b25a7e-42b7-4207-b71e-fdd23244833e
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	1	25080919-591f-499d-8d78-4de82369e635
windowed	866be297-a685-a307-e9ee-843ebee6e23c	2	463466e7-ee4f-4348-a8d0-b045f34f1815
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	3	c70d2fce-dc40-48b5-8b3e-1d74608a4a08
expedited	866be297-a685-a307-e9ee-843ebee6e23c	1	f3d87db1-bf79-42ea-a608-1272298dc93a
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	1	413b9e58-b9db-46fd-8afc-a3d2bf09a99e
\.
COPY onboarding_token (id, fleet, label, hash, created_at, expires_at, revoked_at, uses_max, uses, version, members_only) FROM stdin;
c7b089c2-5db4-4921-94a0-059c30a29e1b	onboarding	revoked	98739619dd7344066ddb553095e09c2dcac135e0d0bdc44ec633ce708f28ca80	2027-01-01 15:17:08.215877+00	2028-01-01 15:17:08.215877+00	2027-01-01 15:17:08.241411+00	1000	0	1	f
9a8b9e05-5c9e-4d6d-a1a8-9ef25d821a6d	onboarding	kept	700d299310493b22c273ab64f6158ce5790c536b04439601e1677082e8728554	2027-01-01 15:17:08.179846+00	2028-01-01 15:17:08.179846+00	\N	5	1	0	f
bd5f59d5-fb68-428c-8ab8-f28b80866a60	agent	\N	3131ecb0f8792e6ce4055be33235dbf3cec0c38a5c442508d400aef92de8d2c7	2027-01-01 15:19:56.491415+00	2027-01-02 15:19:56.491415+00	\N	1000	1	0	f
\.
COPY signing_key (kid, jwk, created_at) FROM stdin;
d4d56780-0617-4ca2-9aa3-743f4ef948b3	{"kty":"EC","kid":"d4d56780-0617-4ca2-9aa3-743f4ef948b3","use":"sig","alg":"ES256","x":"7zxTAdqexTYajm6J8oCk9-Yc-6wXuwpb6qAZxnoXws8","y":"0paUDSbaicKOMj6PzHXtNnBFmpZDKWvDXCJC-1UXgSM","crv":"P-256","d":"9dq0NQxJz3i4AjFSaPDOeufyQ6KsLjjw4isMdW91y28"}	2027-01-01 15:14:42.411901+00
\.
COPY timeline (fleet, id, since, facts) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	{"2025-02-11 17:00:00+00"}	{e78dcdab-5716-796d-39c5-72f45a55f36c}
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	{"2025-02-11 17:00:00+00"}	{08382049-d2d0-dccd-fa70-ab4b82bf546d}
applied	aa056451-78aa-b052-a530-0db46f912811	{"2027-01-01 15:17:00+00"}	{5a681770-cbf6-0473-eba2-4c36a66c55df}
applied	b0b7e5f0-7a5f-6ffa-8866-e4cac0032312	{"2027-01-01 15:17:00+00"}	{28cd120d-0b4d-c874-6403-c865966e8c49}
applied	b4e4036b-d497-a425-d1ee-293bb0a3c439	{"2027-01-01 15:17:00+00"}	{a857418d-83c6-e636-abab-e5c1d9853423}
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	{"2025-02-11 18:00:00+00"}	{ea67dcea-cb41-0d90-b9dd-3e746606daf8}
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
windowed	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
expedited	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	{"2025-01-14 19:00:00+00"}	{c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3}
\.
