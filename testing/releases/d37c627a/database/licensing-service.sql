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
1	3f8d03bc1e465a9312cc489bbfe0188c6ff157db2ee35c344424cae966dc740b	{"at":"2027-01-04T08:50:15.303Z","request":"e0c00199-f3c1-4a78-8164-f75479483738","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration"}
2	8f1e0f813f62c2197ab9310165dacac10aaf9fa026535773fd597a333477d64b	{"at":"2027-01-04T08:50:15.401Z","request":"e0c00199-f3c1-4a78-8164-f75479483738","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration","changes":[{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}},{"key":"compat-applied","before":null,"after":{"simulated":false,"machines":4}}]}
3	621218e47c5b2fa4bb3ac5f8b35b3c06e6f7e2133d763dac7c94138cf6d980d6	{"at":"2027-01-04T08:50:40.786Z","request":"393dce6a-7692-4d39-a344-9d91fa2f731d","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet"}
4	6a767fcdde9f73387528f769e58f637ab2ffc614584c5aece881d070da6b2ee9	{"at":"2027-01-04T08:50:40.952Z","request":"393dce6a-7692-4d39-a344-9d91fa2f731d","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet","changes":[{"key":"compat-applied","before":{"at":null,"until":null,"real_ms":0,"fleet_ms":0,"factor":1},"after":null}]}
5	1ec928c1a1713b294744e1e390c0d9ac38491924ea441c0057012505285aa462	{"at":"2027-01-04T08:50:41.637Z","request":"6746b0fa-c025-4c82-ae98-fe6c0047629a","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
6	70c9d8e6b2e162649aa7ae8a0fb4b6bd26b0824ad63c74efb20418749851dab9	{"at":"2027-01-04T08:50:41.730Z","request":"6746b0fa-c025-4c82-ae98-fe6c0047629a","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":null,"after":{"at":null,"until":null,"real_ms":1799052641652,"fleet_ms":1739293200000,"factor":0}}]}
7	49060b532283912644a17558a177536e10849efd49d5d5ba79f6043b6496ab85	{"at":"2027-01-04T08:50:41.886Z","request":"670e823c-871e-4819-9379-0ff313db5309","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
8	f00ad5413c3dcddb53bc4e5f05023d6cba48c87f8ba1436b0d7133b3896dedf6	{"at":"2027-01-04T08:50:41.908Z","request":"670e823c-871e-4819-9379-0ff313db5309","stage":"FAILED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","status":409,"changes":[]}
9	0c40f3a4bff94490379c4f14a49d35a3e04f85c540aa61f561280db6ddbdf6e4	{"at":"2027-01-04T08:50:42.009Z","request":"4f58a751-3a64-4af8-9843-02b42e9c6600","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
10	96831a991446ca6ec11f28cf4a0f1464c35eb1a7c15eb4ab7ff0802ac51f0799	{"at":"2027-01-04T08:50:42.066Z","request":"4f58a751-3a64-4af8-9843-02b42e9c6600","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-3","before":null,"after":{"cluster":"old","hardware_id":null,"timeline":"6e89861d-f712-5452-0ca9-f970d56aa0a4","facts":{"kb":"KB5050009","arc":"connected","vbs":"configured","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
11	b4117e2c18366c99b2ca87d783d2b1e16dcd7100ab98143b5dff1426710c63d7	{"at":"2027-01-04T08:50:42.139Z","request":"a752cf3e-395d-4e70-971e-add8e2ca1724","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
12	afc13de9d22d7191db5b520e25c36ca0ba7c4e3aa44c4e64fd200b142fbb04f4	{"at":"2027-01-04T08:50:42.210Z","request":"a752cf3e-395d-4e70-971e-add8e2ca1724","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-2","before":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null},"after":{"cluster":null,"hardware_id":null,"timeline":"ee914869-21f1-49db-81c3-7976a3e375a3","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
13	a8386db1bf64cb8ee8268b8cd63b67370d752fd475571078f391f7edd783523c	{"at":"2027-01-04T08:50:43.547Z","request":"d135d9b9-416f-4aa2-9b14-74f51e4ca629","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token"}
14	29dbfe059693da13275c4a7208d825bbdcd819505ef2e9b033adcad4ede4cfd7	{"at":"2027-01-04T08:50:43.614Z","request":"d135d9b9-416f-4aa2-9b14-74f51e4ca629","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token","changes":[{"key":"ecf199d6-ead8-4807-a755-e6de87142ca3","before":null,"after":{"id":"ecf199d6-ead8-4807-a755-e6de87142ca3","label":"compat","expires_at":"2027-01-05T08:50:43.588682+00:00","revoked_at":null,"uses_max":1000}}]}
15	c3cc4db02ac8e2ca3587cfb998b07b7686cb8f90ac55c206764dca6d2502570a	{"at":"2027-01-04T08:50:43.792Z","request":"69164384-b085-4118-8279-3555158e36ab","stage":"DONE","caller":"onboarding-token:ecf199d6-ead8-4807-a755-e6de87142ca3","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"compat","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"141ebe6c-caba-11af-d173-dbaa29f43fb6","facts":{"optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
16	6ebca9a0481539c17866a2fafba6c2a9c484121d9fabdd822996148f1acd1eff	{"at":"2027-01-04T08:50:44.018Z","request":"105f25c1-859f-4473-a8bd-a805ffe72e51","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/ecf199d6-ead8-4807-a755-e6de87142ca3","fleet":"compat","kind":"onboarding-token"}
17	2675240e3dba607f040a87b0d672f9b2d1417bb189639d3dc682b7e92483bb26	{"at":"2027-01-04T08:50:44.116Z","request":"105f25c1-859f-4473-a8bd-a805ffe72e51","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/ecf199d6-ead8-4807-a755-e6de87142ca3","fleet":"compat","kind":"onboarding-token","changes":[{"key":"ecf199d6-ead8-4807-a755-e6de87142ca3","before":{"id":"ecf199d6-ead8-4807-a755-e6de87142ca3","label":"compat","expires_at":"2027-01-05T08:50:43.588682+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"ecf199d6-ead8-4807-a755-e6de87142ca3","label":"compat","expires_at":"2027-01-05T08:50:43.588682+00:00","revoked_at":"2027-01-04T08:50:44.063446+00:00","uses_max":1000}}]}
18	e7057b7356ffff6aea4641ad3d30952ecbc78b3081b50e6b2dac71cbd28792e7	{"at":"2027-01-04T08:51:22.668Z","request":"ad3f9338-9ced-4f0e-bf2d-b8164dc07092","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
19	a3e92f5dfaaae5b1849e99a306ae80c64f64e7902032f39fff85c3f3a90cba13	{"at":"2027-01-04T08:51:22.683Z","request":"ad3f9338-9ced-4f0e-bf2d-b8164dc07092","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":{"at":null,"until":null,"real_ms":1799052641652,"fleet_ms":1739293200000,"factor":0},"after":null}]}
20	375f52d4c99379090eb628ca9c2248ecf94e2dc87164ca844f82cc05f0fd429c	{"at":"2027-01-04T08:51:46.386Z","request":"fa69a226-899e-4f0a-8272-009bf505cce3","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
21	f8a100e99f78d6709e4abe4f412614d4c686e356cb887b3037c6833f0ddb287b	{"at":"2027-01-04T08:51:46.400Z","request":"fa69a226-899e-4f0a-8272-009bf505cce3","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
22	3096d9c0965211a7fb40195b288e4ed3e8ca6dd19d1ff456c82ee20bcd94e370	{"at":"2027-01-04T08:51:52.353Z","request":"510aac4e-e7c2-4bf1-9aca-1089eb54f444","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
23	b155678a259ccefcd43b3f17a12b68abddc99f5aa197d524a9e9009212e6040c	{"at":"2027-01-04T08:51:52.366Z","request":"510aac4e-e7c2-4bf1-9aca-1089eb54f444","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1799052712256,"fleet_ms":1737936000000,"factor":0},"after":null}]}
24	a4a79060f9001b690ecbf93f0c6cff5328377db696191384fffc6ca6eaa0ab35	{"at":"2027-01-04T08:51:52.642Z","request":"1fc46239-b780-4f13-a496-5278d1108c4e","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
25	2af190888f75516fedfdf3fe3f5838d411ab6efeed6f200d653081bd7a75a6b9	{"at":"2027-01-04T08:51:52.668Z","request":"1fc46239-b780-4f13-a496-5278d1108c4e","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":3}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}}]}
28	782e548329c0ad0e539cb2e043976c2b8fe472f453027a9600b2308e2d4c476d	{"at":"2027-01-04T08:52:05.886Z","request":"d125b0b6-7311-4080-9368-9659944b9ea3","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
26	e0304f8eef7fe4d0113a2f257e5cf92dfc35da3efaefd68c637b054086a1e80e	{"at":"2027-01-04T08:52:05.837Z","request":"778643c6-2214-4562-bac9-8d1cb84e0819","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
27	cf0880d49155afea78dcb03e58a2f2a1c2e4df545dd55e75f2bfb1c222c6624a	{"at":"2027-01-04T08:52:05.852Z","request":"778643c6-2214-4562-bac9-8d1cb84e0819","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1798632000000,"fleet_ms":1739318400000,"factor":0},"after":null}]}
34	c541beb9a69c406b7562a7a389fb114e32ba97899abbec38357d33e8a69a1bd7	{"at":"2027-01-04T08:53:12.504Z","request":"79a746b5-d670-47b6-b9ce-c5789fc48399","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet"}
35	c38d80d46a998c165eae025511b45d125ad838b7f27b6c45012f83b9f58231b0	{"at":"2027-01-04T08:53:12.520Z","request":"79a746b5-d670-47b6-b9ce-c5789fc48399","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":null,"after":{"at":null,"until":null,"real_ms":1799052792510,"fleet_ms":1739293200000,"factor":0}}]}
36	5d3311544ae959fdc11852836f1a9f4313bd532428716e552de37e60cf086dbc	{"at":"2027-01-04T08:53:12.538Z","request":"f0f085b8-ef92-416b-a498-2c3ded0042e4","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine"}
37	66c0322036590a5fe176de560f42b38c853d2c8b456e877f467f91a9fbf60dab	{"at":"2027-01-04T08:53:12.564Z","request":"f0f085b8-ef92-416b-a498-2c3ded0042e4","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"ff064859-0f10-cbc8-7dc7-ff332e46ef0b","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"datacenter","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":null}}]}
38	18542297a194f2c0339b2cd0049a71ea5787d4d3d8fc4cdfeb3b43a005ac887a	{"at":"2027-01-04T08:53:12.613Z","request":"5681bb92-8505-4a6c-86a1-d5136ea52200","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet"}
39	fac052f58968b12223f1620bb770b39e38ec3e24eb85827ee6ea35b3e13f5c7d	{"at":"2027-01-04T08:53:12.631Z","request":"5681bb92-8505-4a6c-86a1-d5136ea52200","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet","changes":[{"key":"onboarding","before":null,"after":{"at":null,"until":null,"real_ms":1799052792624,"fleet_ms":1739293200000,"factor":0}}]}
40	7d56ebef55656e204135a1a9e9a7026f1096121838805606eb0ce6774c946e93	{"at":"2027-01-04T08:53:12.678Z","request":"5dfc9b00-af87-4279-9554-ceb47a71e8ef","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
41	66cadb628f63693bf0474759bb44e9abbd1894b96ca9da894d5f7e440c58353e	{"at":"2027-01-04T08:53:12.703Z","request":"5dfc9b00-af87-4279-9554-ceb47a71e8ef","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"79b397ac-028e-4ac6-9906-37900c80ed50","before":null,"after":{"id":"79b397ac-028e-4ac6-9906-37900c80ed50","label":"kept","expires_at":"2028-01-04T08:53:12.684433+00:00","revoked_at":null,"uses_max":5}}]}
42	28b922f8c80608166aa7ae7b0b9d77df3c23ca9f353440ed5009c6dc87e0f4fd	{"at":"2027-01-04T08:53:12.718Z","request":"a110a64e-0d86-445e-b11f-d5edcae94374","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
43	d61d660817ee0336577c6957f0db931fcf6d5a42f44e67f1edb4c918c94dfcb3	{"at":"2027-01-04T08:53:12.724Z","request":"a110a64e-0d86-445e-b11f-d5edcae94374","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"7c5f5006-11f0-48ef-b174-07215849dac5","before":null,"after":{"id":"7c5f5006-11f0-48ef-b174-07215849dac5","label":"revoked","expires_at":"2028-01-04T08:53:12.720342+00:00","revoked_at":null,"uses_max":1000}}]}
44	1fbf02f846dfa64fee2527f5960954d17cbbf5f44a3ee894bc0831c5026e737a	{"at":"2027-01-04T08:53:12.745Z","request":"3b36306e-3728-41e1-911b-64801606adfb","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/7c5f5006-11f0-48ef-b174-07215849dac5","fleet":"onboarding","kind":"onboarding-token"}
45	3288dec3f1c1f4782ec58760900fcedcd1eec960bf59ceb8d8eacaf8992c7888	{"at":"2027-01-04T08:53:12.764Z","request":"3b36306e-3728-41e1-911b-64801606adfb","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/7c5f5006-11f0-48ef-b174-07215849dac5","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"7c5f5006-11f0-48ef-b174-07215849dac5","before":{"id":"7c5f5006-11f0-48ef-b174-07215849dac5","label":"revoked","expires_at":"2028-01-04T08:53:12.720342+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"7c5f5006-11f0-48ef-b174-07215849dac5","label":"revoked","expires_at":"2028-01-04T08:53:12.720342+00:00","revoked_at":"2027-01-04T08:53:12.754959+00:00","uses_max":1000}}]}
29	23cbfe4e9ffe609bb58a37be85ce8affaee67ae59cc8b64288b94cf60046f878	{"at":"2027-01-04T08:52:05.893Z","request":"d125b0b6-7311-4080-9368-9659944b9ea3","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[]}
30	87be658d88e4c25a0767acdb537368c98403577348adf67075c08d3c083fde9e	{"at":"2027-01-04T08:52:30.057Z","request":"361218f2-a0b0-426b-8664-245f57654ccd","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-listed/declaration","fleet":"compat-listed","kind":"declaration"}
31	563e8776a0658752ac1dd61efb4025e277b2d7244e6dfd35af173d70185b5a3f	{"at":"2027-01-04T08:52:30.080Z","request":"361218f2-a0b0-426b-8664-245f57654ccd","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-listed/declaration","fleet":"compat-listed","kind":"declaration","changes":[{"key":"compat-listed","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
32	8866601f7da4d28793bf81a1c283ff8e303dbe9a07f25633e0423ad685612a7a	{"at":"2027-01-04T08:52:36.828Z","request":"24385ef0-a74e-4b51-83aa-9b7d01229f26","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-listed/simulation","fleet":"compat-listed","kind":"fleet"}
33	53dd579cd226e5f26036e1357639317162973e8b57f7efdaffa120f0ea59a924	{"at":"2027-01-04T08:52:36.845Z","request":"24385ef0-a74e-4b51-83aa-9b7d01229f26","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-listed/simulation","fleet":"compat-listed","kind":"fleet","changes":[{"key":"compat-listed","before":{"at":null,"until":null,"real_ms":1799052756221,"fleet_ms":1739296740000,"factor":0},"after":null}]}
47	2983817e81467aaf1a12e419652063cad6a6376ac0507ce77cd933abf312260e	{"at":"2027-01-04T08:53:28.191Z","request":"0bfac24b-f9d3-4ee7-83ef-018de75e8055","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration"}
48	323cf8ada37404a99d69f9bd7b1d3873d78766cf5914ed27d10d6cedd84bfe01	{"at":"2027-01-04T08:53:28.217Z","request":"0bfac24b-f9d3-4ee7-83ef-018de75e8055","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration","changes":[{"key":"0d73de18917062ddd6d0a1da32191d3e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"},"machines":2}},{"key":"56ca9b1f1c3162d1d3f49cce03fed51a","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"configured","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":1}},{"key":"applied","before":null,"after":{"simulated":false,"machines":7}},{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}}]}
49	cd5deb61f1fe190a28205be4286619d02954f8dde08b1ea2cfe44ce9819b9f90	{"at":"2027-01-04T08:53:34.029Z","request":"a24bf5a8-e0fc-45f8-a86e-38b91bbb8ce6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration"}
50	40a5ce1b523e19ca8044a9f51a71fcd86c288345b6e41aa5225f708717d9e456	{"at":"2027-01-04T08:53:34.066Z","request":"a24bf5a8-e0fc-45f8-a86e-38b91bbb8ce6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":2}},{"key":"simulated","before":null,"after":{"simulated":true,"machines":2}}]}
46	ac2f232702f78222dd7cb584989e6876abc6c976b8cbe53a02edbbf1a6d59e5e	{"at":"2027-01-04T08:53:12.809Z","request":"2554d201-6e2d-4de0-9767-ead208bea3ff","stage":"DONE","caller":"onboarding-token:79b397ac-028e-4ac6-9906-37900c80ed50","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"onboarding","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"3a743691-7a60-31dc-8bf7-35e5d5a345ca","facts":{"vbs":"configured","optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
51	91a7dee56a6e9bae76836e004fc37734cbcf2f99e2a60af555fd763cb99b80ee	{"at":"2027-01-04T08:53:34.708Z","request":"1fae512b-b95d-4117-a33c-724989bfac3d","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet"}
52	1bdef6f1b2842568d722c7ee45ea3ae487179304715a6fb56c4b24ff9a9c5e95	{"at":"2027-01-04T08:53:34.720Z","request":"1fae512b-b95d-4117-a33c-724989bfac3d","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet","changes":[{"key":"simulated","before":{"at":null,"until":null,"real_ms":1799052814080,"fleet_ms":1739296800000,"factor":1},"after":{"at":null,"until":null,"real_ms":1799052814712,"fleet_ms":1739296800632,"factor":0}}]}
53	ba8c9619403488bddd08ec2ebdb12135905dcf61f9a52570adb46ba642860130	{"at":"2027-01-04T08:53:34.835Z","request":"dfa3cdea-4577-4b03-954a-0df1f2137962","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet"}
54	a4be6cbd6b18e18be10546232602507af2e2b72d745cbad04ac9ba23c2122a62	{"at":"2027-01-04T08:53:34.857Z","request":"dfa3cdea-4577-4b03-954a-0df1f2137962","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet","changes":[{"key":"agent","before":null,"after":{"at":null,"until":null,"real_ms":1799052814841,"fleet_ms":1736881200000,"factor":0}}]}
55	dcd8710f2132bbf7d624aa2efc58dac618860c84c594f9dd2b32d6610fd13525	{"at":"2027-01-04T08:54:51.585Z","request":"141abcf4-9e0f-4bae-b161-4247a0978e06","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration"}
56	ad241fc5bb495ff7ee6fff497cfc832c5fae3215e7c6a81bb82b950669a2c2f7	{"at":"2027-01-04T08:54:51.642Z","request":"141abcf4-9e0f-4bae-b161-4247a0978e06","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":3}},{"key":"c33672dda265b4e23c59da1a343f1895","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"off","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":1}},{"key":"faulty","before":null,"after":{"simulated":true,"machines":4}}]}
57	ffa0d3728eddf935969177358d64129f596000002eed7ce3464cd8cc754499ba	{"at":"2027-01-04T08:55:01.118Z","request":"0a07b866-16cc-4272-8d2a-0ab75e651bd1","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet"}
58	9ed1673fa0b818d7fa24b8f320410464f72f623ae2aa736c7f508c75d4d98355	{"at":"2027-01-04T08:55:01.148Z","request":"0a07b866-16cc-4272-8d2a-0ab75e651bd1","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet","changes":[{"key":"faulty","before":{"at":null,"until":null,"real_ms":1799052900958,"fleet_ms":1739299740000,"factor":1},"after":{"at":null,"until":null,"real_ms":1799052901128,"fleet_ms":1739299740170,"factor":0}}]}
59	423691c3b3bd75ab05dc7099ed8c8101fc6e467ec48ca6413436b147cf1a1f6d	{"at":"2027-01-04T08:55:01.626Z","request":"d6c2f929-26ee-4834-911d-ddc6c80e8504","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration"}
60	d19e7ec2158d5c1a10dc2c07e67100e08a7655113a0b1134acb40fd57b09b1c7	{"at":"2027-01-04T08:55:01.652Z","request":"d6c2f929-26ee-4834-911d-ddc6c80e8504","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}},{"key":"scenario","before":null,"after":{"simulated":true,"machines":3}}]}
61	ca203b28e1b6eadc44e553105a24aabb24524044cbe020f0a3b2eac289251f84	{"at":"2027-01-04T08:55:20.541Z","request":"f110f630-ef52-414f-92de-3d7c996a0ef9","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet"}
62	b4122092a172090a23030a1b8a04e860f9df41d64d7be7d25e8a4e35ed53b774	{"at":"2027-01-04T08:55:20.568Z","request":"f110f630-ef52-414f-92de-3d7c996a0ef9","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet","changes":[{"key":"windowed","before":null,"after":{"at":null,"until":null,"real_ms":1799052920552,"fleet_ms":1739293200000,"factor":0}}]}
63	06e4318f97f984d0cbbd53e1e6b1a49fd66bcc91d93e5079bb75e50a9ac6aafa	{"at":"2027-01-04T08:55:20.593Z","request":"6251f453-86a1-4385-a12a-cc031691cc55","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine"}
64	25608480601ef659ca6a20439c43ada2aae970f4a6f92bba0bcac31475c62e1e	{"at":"2027-01-04T08:55:20.617Z","request":"6251f453-86a1-4385-a12a-cc031691cc55","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine","changes":[{"key":"legacy-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
65	e14afb44ec57d6b49783dc0fc0ffe7a2a598b8ab68f2e86cd2fb710f33dd3efa	{"at":"2027-01-04T08:55:21.221Z","request":"4c6d6af5-bc45-4629-8940-fb2325c1442a","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet"}
66	02a6c2118f94547ed214293134dbac38352874de2895add82bd3ad6d4f947c32	{"at":"2027-01-04T08:55:21.249Z","request":"4c6d6af5-bc45-4629-8940-fb2325c1442a","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet","changes":[{"key":"expedited","before":null,"after":{"at":null,"until":null,"real_ms":1799052921228,"fleet_ms":1739293200000,"factor":0}}]}
67	85e18ec8ddab7243fff6d7c0d2201c36a6a84a21384adc9a54d96826dca6c274	{"at":"2027-01-04T08:55:21.287Z","request":"ff8e135a-b917-4750-a769-c089d8227247","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine"}
68	e174d77ca8752391e45753956696a21c76341d40326647d164ecf119127e6848	{"at":"2027-01-04T08:55:21.308Z","request":"ff8e135a-b917-4750-a769-c089d8227247","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"sql-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
69	8024492a2d29427eba7e92d2a7478cb6bf45b81a9d8ff0935f42e44232be0dba	{"at":"2027-01-04T08:55:32.294Z","request":"673e5d83-1565-42a7-ae2a-7970e31a3d00","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed","fleet":"claimed","kind":"fleet"}
70	10d7bc81125b1802491ac5bab309ac9c4874b486b730fcf38d4a7938d3cc38a8	{"at":"2027-01-04T08:55:32.328Z","request":"673e5d83-1565-42a7-ae2a-7970e31a3d00","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed","fleet":"claimed","kind":"fleet","changes":[{"key":"claimed","before":null,"after":{"at":null,"until":null,"real_ms":1799052932298,"fleet_ms":1739300400000,"factor":0}}]}
71	85ddd727f8257ad91b9bee294b4606d86c88d98399fe1de25ae818047f008f26	{"at":"2027-01-04T08:55:32.348Z","request":"ded4cf61-48ef-49d3-80f4-1ada25947bbe","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed/machines","fleet":"claimed","kind":"machine"}
72	8046021b287060db43e0e5e4544927be0bb8ae4ef389030861aedf3772e30a69	{"at":"2027-01-04T08:55:32.384Z","request":"ded4cf61-48ef-49d3-80f4-1ada25947bbe","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed/machines","fleet":"claimed","kind":"machine","changes":[{"key":"hv-1","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"hv-2","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"hv-3","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":"WEBCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":"WEBCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
79	674adae5d6f41a2449549c24390e25b746e3a1bb44af94fa4196a7ec32e03deb	{"at":"2027-01-04T08:56:17.433Z","request":"2d0d9108-aa83-4336-8c95-445048ce4de3","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token"}
80	27afe44d6a79b6b84834d90973acfd3a86a9c6bc0cd2b7654466eb51c626dcba	{"at":"2027-01-04T08:56:17.514Z","request":"2d0d9108-aa83-4336-8c95-445048ce4de3","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token","changes":[{"key":"b83fad0e-9afc-40ce-b87d-1e0e6a029627","before":null,"after":{"id":"b83fad0e-9afc-40ce-b87d-1e0e6a029627","label":null,"expires_at":"2027-01-05T08:56:17.456222+00:00","revoked_at":null,"uses_max":1000}}]}
73	bd661f86c6b028cf55567cb02f60581278b6371a179e85cb4f66701aa2d43eec	{"at":"2027-01-04T08:55:41.569Z","request":"cbe6f089-256f-416f-92a6-d309e14666e6","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/answered/declaration","fleet":"answered","kind":"declaration"}
74	6b40de8b99eaecbe24d4cb7476d630f51706a59c46239a9dfb6a0e115bab3e53	{"at":"2027-01-04T08:55:41.631Z","request":"cbe6f089-256f-416f-92a6-d309e14666e6","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/answered/declaration","fleet":"answered","kind":"declaration","changes":[{"key":"5fd0f3a12d354069139e0368d213faa2","before":null,"after":{"facts":{"product":"windows-server-2025"},"machines":4}},{"key":"answered","before":null,"after":{"simulated":false,"machines":4}}]}
75	51725fa98c132bee5c562ac72dd4e6affdbd0951a536db05c5af913236d83a14	{"at":"2027-01-04T08:55:42.729Z","request":"e5abfff2-26f1-4745-8ee4-c00be3f06d93","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hosted/declaration","fleet":"hosted","kind":"declaration"}
76	dc0c6593ee0e25ada9fcc6772f79e49ea515084fdff95e4401ffc067db574ecd	{"at":"2027-01-04T08:55:42.768Z","request":"e5abfff2-26f1-4745-8ee4-c00be3f06d93","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hosted/declaration","fleet":"hosted","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":6}},{"key":"hosted","before":null,"after":{"simulated":true,"machines":6}}]}
77	02c09f838e035b0c7897f1ed96e791e4eeca565d312886db537ba7f6a5ea1561	{"at":"2027-01-04T08:56:13.092Z","request":"080942bc-982f-4f9b-9fb2-4cd728a63b93","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/mapped/declaration","fleet":"mapped","kind":"declaration"}
78	ad51f45dfc0284ef0313ed1d496efabddb37a76ea90da795aeee0694917ebc9b	{"at":"2027-01-04T08:56:13.133Z","request":"080942bc-982f-4f9b-9fb2-4cd728a63b93","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/mapped/declaration","fleet":"mapped","kind":"declaration","changes":[{"key":"5fd0f3a12d354069139e0368d213faa2","before":null,"after":{"facts":{"product":"windows-server-2025"},"machines":3}},{"key":"mapped","before":null,"after":{"simulated":false,"machines":3}}]}
81	de149280b3b0e218620fb1dcf7feabb631f67826aafb364681427d501094150b	{"at":"2027-01-04T08:56:36.366Z","request":"838cabab-045a-4eb5-b2e8-26197ed7f405","stage":"DONE","caller":"onboarding-token:b83fad0e-9afc-40ce-b87d-1e0e6a029627","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"agent","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":"hw-sql-1","timeline":"bd88ad34-5105-65c5-5f31-c5c95f5aa6ec","facts":{"arc":"connected","vbs":"running","build":"26100.2605","cores":8,"optIn":false,"edition":"datacenter","licence":"disabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","architecture":"x64","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":"9aP0MuyUjGo_v9rwA0xT-8kLAcaEsCc9dnGcVPbKFlk"}}]}
\.
COPY audit_head (one, number, hash) FROM stdin;
t	81	de149280b3b0e218620fb1dcf7feabb631f67826aafb364681427d501094150b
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
faulty	ea67dcea-cb41-0d90-b9dd-3e746606daf8	{"kb": "KB5050009", "arc": "connected", "vbs": "off", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
scenario	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
answered	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
hosted	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
mapped	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
agent	c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3	{"arc": "connected", "vbs": "running", "build": "26100.2605", "cores": 8, "optIn": false, "edition": "datacenter", "licence": "disabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
\.
COPY fleet (id, at, until, real_ms, fleet_ms, factor, clock_at, clock_factor, version, simulated) FROM stdin;
hosted	\N	\N	1799052961844	1739296740000	0	2025-01-14 18:00:00+00	\N	51	t
scenario	\N	\N	1799052911328	1739296740000	0	2025-01-14 18:00:00+00	\N	47	t
faulty	\N	\N	1799052901174	1739299740216	0	2025-02-11 18:00:00+00	\N	16	t
simulated	\N	\N	1799052814735	1739296800655	0	2025-02-11 18:00:00+00	\N	4	t
windowed	\N	\N	1799052920552	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
expedited	\N	\N	1799052921228	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
claimed	\N	\N	1799052932298	1739300400000	0	2025-02-11 19:00:00+00	0	0	f
answered	\N	\N	0	0	1	\N	\N	0	f
hotpatching	\N	\N	1799052792510	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
onboarding	\N	\N	1799052792624	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
applied	\N	\N	0	0	1	\N	\N	0	f
agent	\N	\N	1799052814841	1736881200000	0	2025-01-14 19:00:00+00	0	0	f
mapped	\N	\N	0	0	1	\N	\N	0	f
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	fleets and machines	SQL	db/migration/V1__fleets_and_machines.sql	498718873	licensing	2027-01-04 08:49:16.687443	93	t
2	2	enrolment and onboarding	SQL	db/migration/V2__enrolment_and_onboarding.sql	-429509170	licensing	2027-01-04 08:49:16.884524	42	t
3	3	fleet clocks	SQL	db/migration/V3__fleet_clocks.sql	-1452482117	licensing	2027-01-04 08:49:16.976396	33	t
4	4	versions of what is edited	SQL	db/migration/V4__versions_of_what_is_edited.sql	207723189	licensing	2027-01-04 08:49:17.053557	15	t
5	5	one spelling of hardware ids	SQL	db/migration/V5__one_spelling_of_hardware_ids.sql	530680515	licensing	2027-01-04 08:49:17.116012	19	t
6	6	machine keys	SQL	db/migration/V6__machine_keys.sql	1157611965	licensing	2027-01-04 08:49:17.161506	8	t
7	90	machine tallies	SQL	db/migration/V90__machine_tallies.sql	1493952638	licensing	2027-01-04 08:49:17.210642	60	t
8	91	tally stamps	SQL	db/migration/V91__tally_stamps.sql	154582516	licensing	2027-01-04 08:49:17.31344	18	t
9	120	imported vendor data	SQL	db/migration/V120__imported_vendor_data.sql	1980159797	licensing	2027-01-04 08:49:17.368016	29	t
10	130	declared facts	SQL	db/migration/V130__declared_facts.sql	-1152998355	licensing	2027-01-04 08:49:17.424932	53	t
11	540	machine resets	SQL	db/migration/V540__machine_resets.sql	-1174042771	licensing	2027-01-04 08:49:17.504983	20	t
12	600	revoked keys	SQL	db/migration/V600__revoked_keys.sql	2123812620	licensing	2027-01-04 08:49:17.564033	29	t
13	601	unverified machines	SQL	db/migration/V601__unverified_machines.sql	-355806135	licensing	2027-01-04 08:49:17.638829	25	t
14	630	user sessions	SQL	db/migration/V630__user_sessions.sql	647225837	licensing	2027-01-04 08:49:17.69587	60	t
15	\N	audit trail	SQL	db/migration/R__audit_trail.sql	1335967119	licensing	2027-01-04 08:49:17.788013	51	t
16	\N	audited state	SQL	db/migration/R__audited_state.sql	-77782327	licensing	2027-01-04 08:49:17.898294	30	t
\.
COPY machine (fleet, name, cluster, hardware_id, timeline, reset_at) FROM stdin;
hotpatching	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
hotpatching	web-2	\N	\N	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	\N
onboarding	app-1	\N	4C4C4544-0001-4000-8000-000000000001	3a743691-7a60-31dc-8bf7-35e5d5a345ca	\N
applied	dc-1	\N	\N	01039937-dc90-782c-6b25-384368c74aaa	\N
applied	dc-2	\N	\N	01039937-dc90-782c-6b25-384368c74aaa	\N
applied	fs-1	\N	\N	3777c0a5-504b-6ee4-9544-787783c9efe0	\N
applied	legacy-1	\N	\N	2cf6bcaf-eca2-ee4a-3c67-a2543faac965	\N
applied	sql-1	sql	\N	3777c0a5-504b-6ee4-9544-787783c9efe0	\N
applied	sql-2	sql	\N	3777c0a5-504b-6ee4-9544-787783c9efe0	\N
applied	sql-3	sql	\N	3777c0a5-504b-6ee4-9544-787783c9efe0	\N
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
claimed	hv-1	HVCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N
claimed	hv-2	HVCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N
claimed	hv-3	HVCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N
claimed	web-1	WEBCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N
claimed	web-2	WEBCL	\N	0b8f3738-e167-d428-97e9-330d3ec735f6	\N
answered	app-1	\N	\N	997f637c-0b1d-f1af-2560-4aa2ab1f0a06	\N
answered	db-1	\N	\N	997f637c-0b1d-f1af-2560-4aa2ab1f0a06	\N
answered	fs-1	\N	\N	997f637c-0b1d-f1af-2560-4aa2ab1f0a06	\N
answered	fs-2	\N	\N	997f637c-0b1d-f1af-2560-4aa2ab1f0a06	\N
hosted	hv-1	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	hv-2	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	sql-1	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	sql-2	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	sql-3	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	web-1	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
mapped	fs-1	\N	\N	bc521369-d8f3-449a-3b62-ec81da6e5826	\N
mapped	fs-2	\N	\N	bc521369-d8f3-449a-3b62-ec81da6e5826	\N
mapped	host-1	\N	\N	bc521369-d8f3-449a-3b62-ec81da6e5826	\N
agent	sql-1	\N	hw-sql-1	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	\N
\.
COPY machine_key (fleet, machine, thumbprint) FROM stdin;
agent	sql-1	9aP0MuyUjGo_v9rwA0xT-8kLAcaEsCc9dnGcVPbKFlk
\.
COPY machine_tally (fleet, timeline, machines, stamp) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	1	6b305e06-2d6e-4437-8526-ff7f0767ad8f
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	1	85686c9a-748b-4669-99ee-e4458366a0d0
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	1	2fb1812c-cda1-45ad-be00-7572775a9658
applied	2cf6bcaf-eca2-ee4a-3c67-a2543faac965	1	0a76f2ab-dbe8-4351-a57c-8abd25b87148
applied	01039937-dc90-782c-6b25-384368c74aaa	2	3202f6d6-d928-47cd-8122-4d81c2050910
applied	3777c0a5-504b-6ee4-9544-787783c9efe0	4	2cf5c253-2444-4324-8943-60786b5bd95c
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	2	e3bdbffa-6bc4-4440-ae7b-0e8f611825df
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	3	ca0832ac-d147-4d61-b64c-54123791cd79
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	1	5d7ad7ae-97c6-4738-a40b-0cf223bfafb7
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	3	13063a26-ad5a-4547-829b-2be01b68ad5e
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	1	50911437-906a-4feb-a962-528460d829c8
windowed	866be297-a685-a307-e9ee-843ebee6e23c	2	be3fc8dc-8a6b-461a-8ecd-c96d38e83faa
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	3	9302286d-e4ac-476a-a519-7e9616f7b8f2
expedited	866be297-a685-a307-e9ee-843ebee6e23c	1	d27dcde5-f604-40ad-98b0-587ba35b1dba
claimed	0b8f3738-e167-d428-97e9-330d3ec735f6	5	a4e53b4b-0d35-4438-9907-a41f96e56c54
answered	997f637c-0b1d-f1af-2560-4aa2ab1f0a06	4	66eee815-1bf8-4075-bed8-1518d06053f4
hosted	713ccfbc-990a-f4bb-77d8-ab9e770422de	6	233d2e1f-c261-424d-bfbd-04554bb15e2f
mapped	bc521369-d8f3-449a-3b62-ec81da6e5826	3	11f6f9f5-eed8-43d5-b8e3-85f570b35046
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	1	19152066-d5c3-42c6-9643-cd264026b896
\.
COPY onboarding_token (id, fleet, label, hash, created_at, expires_at, revoked_at, uses_max, uses, version, members_only) FROM stdin;
7c5f5006-11f0-48ef-b174-07215849dac5	onboarding	revoked	aadb4dbe47f112b0fdaedd8b1bf4d7d3846c44b7a8a2c29a20c939763dc7f9d9	2027-01-04 08:53:12.720342+00	2028-01-04 08:53:12.720342+00	2027-01-04 08:53:12.754959+00	1000	0	1	f
79b397ac-028e-4ac6-9906-37900c80ed50	onboarding	kept	e1b69d08844176b07339f6baf98fb87f31278c662a75c360d0b1b8bc0e77eb62	2027-01-04 08:53:12.684433+00	2028-01-04 08:53:12.684433+00	\N	5	1	0	f
b83fad0e-9afc-40ce-b87d-1e0e6a029627	agent	\N	8125e1a044366e7cccddf9818e7370a2a75779fd8e3288b644551dc44cf8c141	2027-01-04 08:56:17.456222+00	2027-01-05 08:56:17.456222+00	\N	1000	1	0	f
\.
COPY signing_key (kid, jwk, created_at) FROM stdin;
64aaea27-1cbd-44ca-af3f-676725053f7c	{"kty":"EC","kid":"64aaea27-1cbd-44ca-af3f-676725053f7c","use":"sig","alg":"ES256","x":"l6Wb5R36xAmVKBKk63AOo2tZSScDWt-tQsMajViIeNg","y":"Bp6a3XlDZccXmroG-UrnTSAwMKA4uRGnbFKhoMlqpTc","crv":"P-256","d":"dEdB9k2nDcDFZIXuF_Ne1JWSn_LKutnmU5CO5gqIoA8"}	2027-01-04 08:49:24.192022+00
\.
COPY timeline (fleet, id, since, facts) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	{"2025-02-11 17:00:00+00"}	{e78dcdab-5716-796d-39c5-72f45a55f36c}
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	{"2025-02-11 17:00:00+00"}	{08382049-d2d0-dccd-fa70-ab4b82bf546d}
applied	01039937-dc90-782c-6b25-384368c74aaa	{"2027-01-04 08:53:00+00"}	{a857418d-83c6-e636-abab-e5c1d9853423}
applied	2cf6bcaf-eca2-ee4a-3c67-a2543faac965	{"2027-01-04 08:53:00+00"}	{28cd120d-0b4d-c874-6403-c865966e8c49}
applied	3777c0a5-504b-6ee4-9544-787783c9efe0	{"2027-01-04 08:53:00+00"}	{5a681770-cbf6-0473-eba2-4c36a66c55df}
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	{"2025-02-11 18:00:00+00"}	{ea67dcea-cb41-0d90-b9dd-3e746606daf8}
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
windowed	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
expedited	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
claimed	0b8f3738-e167-d428-97e9-330d3ec735f6	{"2025-02-11 19:00:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
answered	997f637c-0b1d-f1af-2560-4aa2ab1f0a06	{"2027-01-04 08:55:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
hosted	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
mapped	bc521369-d8f3-449a-3b62-ec81da6e5826	{"2027-01-04 08:56:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	{"2025-01-14 19:00:00+00"}	{c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3}
\.
