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
1	ca6de33f0c8a277855fdb04e030e7fab5a40e83ffe608e7b62dd2672b0ab0de4	{"at":"2027-01-02T17:10:18.080Z","request":"2905f46a-23b4-48a5-b64f-dd7758d4c349","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration"}
2	f7d2ea1e1258d349ab0cb5cc80dd28d637bccb00a3da6c156b88f0304a0dc7d7	{"at":"2027-01-02T17:10:18.643Z","request":"2905f46a-23b4-48a5-b64f-dd7758d4c349","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-applied/declaration","fleet":"compat-applied","kind":"declaration","changes":[{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}},{"key":"compat-applied","before":null,"after":{"simulated":false,"machines":4}}]}
3	277c2c478b5595a0874e46408118a8e848d303b15f58ee9db935ad0fdf40e5d1	{"at":"2027-01-02T17:10:51.319Z","request":"76943141-8f63-4341-aecb-6eeca064af07","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet"}
4	2ee1cf4f029f36fa0b1fff4484d6fccde9e605ae25a3cca40c0b1237fbb1ef1c	{"at":"2027-01-02T17:10:51.648Z","request":"76943141-8f63-4341-aecb-6eeca064af07","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-applied","fleet":"compat-applied","kind":"fleet","changes":[{"key":"compat-applied","before":{"at":null,"until":null,"real_ms":0,"fleet_ms":0,"factor":1},"after":null}]}
5	a3147a50c060072bda0498d1b906d1d51191e2d3a6fef23da86b9ad113028814	{"at":"2027-01-02T17:10:52.302Z","request":"08aa761b-d097-4b9c-82c0-3fcb32a24495","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
6	93969910e5fab94b91c9dfd1a4e60a72f173ebd3548f08241a85449d4f8afaff	{"at":"2027-01-02T17:10:52.510Z","request":"08aa761b-d097-4b9c-82c0-3fcb32a24495","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":null,"after":{"at":null,"until":null,"real_ms":1798909852351,"fleet_ms":1739293200000,"factor":0}}]}
7	d2c30d7672bd5806e16c6ae79f3aa7438e5a6a4e9068a6cf48879c59222d7480	{"at":"2027-01-02T17:10:52.619Z","request":"d72ba130-24c8-45d0-ab17-460ebf1116a7","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
8	401e9419f9d203702442470c1cebc4f3cbe1d4620c6d3f170fee58dcd6e4e372	{"at":"2027-01-02T17:10:52.648Z","request":"d72ba130-24c8-45d0-ab17-460ebf1116a7","stage":"FAILED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat","fleet":"compat","kind":"fleet","status":409,"changes":[]}
9	a3956a0db4b602233b585c42979259b7686275b2b88111ce62b71cbb15a96ba8	{"at":"2027-01-02T17:10:52.784Z","request":"2a22e5fc-3995-43c3-a567-fffffcd32df7","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
10	eff93086d3ae79b7f5e442faf83d65b7e9765852fca143ce60b7803c7e60248d	{"at":"2027-01-02T17:10:53.155Z","request":"2a22e5fc-3995-43c3-a567-fffffcd32df7","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-3","before":null,"after":{"cluster":"old","hardware_id":null,"timeline":"6e89861d-f712-5452-0ca9-f970d56aa0a4","facts":{"kb":"KB5050009","arc":"connected","vbs":"configured","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
11	40f310fca44347a5710616f650a2f20c8e8c1c474689f40c102495ed033718c6	{"at":"2027-01-02T17:10:53.275Z","request":"324391ce-943d-430b-8bea-eb9da77af646","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine"}
12	67a247ba1b5b58d7aa88846bde4f1c9b73a5d6e3feaa7f97160d1b203262490c	{"at":"2027-01-02T17:10:53.391Z","request":"324391ce-943d-430b-8bea-eb9da77af646","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PATCH /api/v1/fleets/compat/machines","fleet":"compat","kind":"machine","changes":[{"key":"web-2","before":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null},"after":{"cluster":null,"hardware_id":null,"timeline":"ee914869-21f1-49db-81c3-7976a3e375a3","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
13	034cd4fada6fec19f6ab53f93104be0fd4bea1a30d63cfe45b5985aea1eda38a	{"at":"2027-01-02T17:10:55.700Z","request":"15d10c84-af93-4ec0-8e05-ccc0e9f5f763","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token"}
14	760d590a4f4c27cd3da7dc5c1b118b651335d0d083789de2d225ef2d020a03b9	{"at":"2027-01-02T17:10:55.768Z","request":"15d10c84-af93-4ec0-8e05-ccc0e9f5f763","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/compat/onboarding-tokens","fleet":"compat","kind":"onboarding-token","changes":[{"key":"ad2cfa75-db7e-42f2-9228-b86007eaacd1","before":null,"after":{"id":"ad2cfa75-db7e-42f2-9228-b86007eaacd1","label":"compat","expires_at":"2027-01-03T17:10:55.736613+00:00","revoked_at":null,"uses_max":1000}}]}
15	0e31c5a75b639d47ffbe53d9631045231d0dfd46fbeaac66b4ffc114d903745e	{"at":"2027-01-02T17:10:55.955Z","request":"0d0206ff-35cc-4814-a0a9-3dd3530c1f48","stage":"DONE","caller":"onboarding-token:ad2cfa75-db7e-42f2-9228-b86007eaacd1","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"compat","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"141ebe6c-caba-11af-d173-dbaa29f43fb6","facts":{"optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
16	0cfe305fd7fd46f5c0942003d491a0279ce387c88bdfebe9565d8e92fb7de0f7	{"at":"2027-01-02T17:10:56.321Z","request":"efdcbd3d-d986-47a1-a661-345db07c39ad","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/ad2cfa75-db7e-42f2-9228-b86007eaacd1","fleet":"compat","kind":"onboarding-token"}
17	4dad84db1df178eb1fff1b3c40e04537f077817f7ba6fe1680c6507edf41f9e9	{"at":"2027-01-02T17:10:56.450Z","request":"efdcbd3d-d986-47a1-a661-345db07c39ad","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat/onboarding-tokens/ad2cfa75-db7e-42f2-9228-b86007eaacd1","fleet":"compat","kind":"onboarding-token","changes":[{"key":"ad2cfa75-db7e-42f2-9228-b86007eaacd1","before":{"id":"ad2cfa75-db7e-42f2-9228-b86007eaacd1","label":"compat","expires_at":"2027-01-03T17:10:55.736613+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"ad2cfa75-db7e-42f2-9228-b86007eaacd1","label":"compat","expires_at":"2027-01-03T17:10:55.736613+00:00","revoked_at":"2027-01-02T17:10:56.39465+00:00","uses_max":1000}}]}
20	e9ebf932797ce329653a7f1c3a50f06c54272e3bdf5aa476872c17b3e3b4a138	{"at":"2027-01-02T17:12:29.436Z","request":"98c782c9-8dda-4128-9c6b-27d89ad9d9d4","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
21	21e694406f2057f0032d5515588e718f55419866916187ab8336d451b29ecfaa	{"at":"2027-01-02T17:12:29.507Z","request":"98c782c9-8dda-4128-9c6b-27d89ad9d9d4","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
22	0e630f9550493b0942a8e64bfd2b20e70e2a3449d09d1a45525c423d751c9e74	{"at":"2027-01-02T17:12:52.841Z","request":"578e9e73-724a-492c-9340-3e217a3683a2","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
23	583f6b0eac93f65cc03b96cc5d3485091fc5e298f17c78388bdf7d2b91cac3b9	{"at":"2027-01-02T17:12:52.875Z","request":"578e9e73-724a-492c-9340-3e217a3683a2","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1798909972652,"fleet_ms":1737849600000,"factor":0},"after":null}]}
24	24750a011cbce379cd7233dfcd4983be19ad03867a85364c86b55de4cc01d1d4	{"at":"2027-01-02T17:12:54.021Z","request":"f329e1dd-ba78-456c-918a-3d125699492b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration"}
25	a24fb4f5fceffe5d45777e51b57c1350c045731f5cc5353eb649cccb3293dc04	{"at":"2027-01-02T17:12:54.103Z","request":"f329e1dd-ba78-456c-918a-3d125699492b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-scenario/declaration","fleet":"compat-scenario","kind":"declaration","changes":[{"key":"compat-scenario","before":null,"after":{"simulated":true,"machines":3}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}}]}
28	511eb964c1c1f4707fd2b5ac04ec1a1fcdfa124f2a49da2b9f1e7e193c4c25fd	{"at":"2027-01-02T17:13:34.914Z","request":"63838d59-c762-4415-96b4-5b7c7ad616c7","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
29	5e1c3f9784379d8098eb997d4a096ab049235aa038401857f82c81ebd7155bdd	{"at":"2027-01-02T17:13:34.941Z","request":"63838d59-c762-4415-96b4-5b7c7ad616c7","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[]}
30	a4a02f169b3180b2cfc96636dc4b45d97d5d18410fcf60ca84d775e4f19d3e0e	{"at":"2027-01-02T17:14:24.690Z","request":"710eb586-af83-41a8-a67f-4a8d2947642f","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-listed/declaration","fleet":"compat-listed","kind":"declaration"}
18	feeda9df5a3e3fdc43797cb7438423895357d030111c89145994cd85733cc5be	{"at":"2027-01-02T17:11:41.796Z","request":"6e7c962d-032b-498d-b998-6e2407817cb0","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet"}
19	ea3d8b43c6190c38790aebbf42710a1a1d492e21ce296b889405ebe08abd9648	{"at":"2027-01-02T17:11:41.959Z","request":"6e7c962d-032b-498d-b998-6e2407817cb0","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat","fleet":"compat","kind":"fleet","changes":[{"key":"compat","before":{"at":null,"until":null,"real_ms":1798909852351,"fleet_ms":1739293200000,"factor":0},"after":null}]}
26	ee4dee9a9e2a5bb1f09761b78a7fc68c4279230e85c3e8a80920d5c887e487af	{"at":"2027-01-02T17:13:34.711Z","request":"0e36bcbb-f8c8-402e-a8c9-7e0a9f9ae866","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet"}
27	e43fb68cb639f218477e0fb2f62d9739dde3566b6d7b22309cc8f40e450f3f51	{"at":"2027-01-02T17:13:34.755Z","request":"0e36bcbb-f8c8-402e-a8c9-7e0a9f9ae866","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-scenario/simulation","fleet":"compat-scenario","kind":"fleet","changes":[{"key":"compat-scenario","before":{"at":null,"until":null,"real_ms":1798632000000,"fleet_ms":1739318400000,"factor":0},"after":null}]}
34	f6847d0b8af4338b2d4d3e9380b954164b04549e9288f921f16d20aafd372833	{"at":"2027-01-02T17:15:42.093Z","request":"1c5d4469-8e41-48c4-b954-c461330e2c13","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet"}
35	4634d1dda9a8781a4a6402a220173b997a7e95b96f19ebf217b3a5b3048b82f5	{"at":"2027-01-02T17:15:42.177Z","request":"1c5d4469-8e41-48c4-b954-c461330e2c13","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching","fleet":"hotpatching","kind":"fleet","changes":[{"key":"hotpatching","before":null,"after":{"at":null,"until":null,"real_ms":1798910142116,"fleet_ms":1739293200000,"factor":0}}]}
36	30b3c54ebeac09c796a5c158abbb6da16f6b2d1bdeff10723d95ecb0949b35ec	{"at":"2027-01-02T17:15:42.205Z","request":"8ece4cce-8f0b-438c-bbe5-9de137699b90","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine"}
37	645336912553799cf45d12fa291f2548cc0f9ee9bdec44ed607adbdb1a994589	{"at":"2027-01-02T17:15:42.272Z","request":"8ece4cce-8f0b-438c-bbe5-9de137699b90","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hotpatching/machines","fleet":"hotpatching","kind":"machine","changes":[{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"ff064859-0f10-cbc8-7dc7-ff332e46ef0b","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":16,"optIn":true,"edition":"datacenter","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":null}}]}
38	50dfb654e0dbc9d82235d5bcd4c8ed8857272f8313d58b6238f66858dc55189e	{"at":"2027-01-02T17:15:42.339Z","request":"f34c6c30-3f9a-4dc4-bb98-5f80b5103029","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet"}
39	5c7ce24135ae63be76a2411b6f9d0696936d965747af7453f34a484ef5af3256	{"at":"2027-01-02T17:15:42.383Z","request":"f34c6c30-3f9a-4dc4-bb98-5f80b5103029","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/onboarding","fleet":"onboarding","kind":"fleet","changes":[{"key":"onboarding","before":null,"after":{"at":null,"until":null,"real_ms":1798910142347,"fleet_ms":1739293200000,"factor":0}}]}
40	7594cdd43cab28e893df8fdb48283235d70aa45c8e9b3e2300e0c072826c6bd3	{"at":"2027-01-02T17:15:42.452Z","request":"c52f9e9f-5c7d-4571-92a9-fba72b48db77","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
41	29d2ca42b93ef61437c9d17b7d5cec9444f0efe986a65b0d6f0cc631d565efbb	{"at":"2027-01-02T17:15:42.528Z","request":"c52f9e9f-5c7d-4571-92a9-fba72b48db77","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"48911d3c-1180-4ffb-9f8d-9ce7b16c0c76","before":null,"after":{"id":"48911d3c-1180-4ffb-9f8d-9ce7b16c0c76","label":"kept","expires_at":"2028-01-02T17:15:42.495822+00:00","revoked_at":null,"uses_max":5}}]}
42	a265e1e9b8fe79170e32b8cbfec5c5899782f70a6127e5464bb9cd41c72f0edd	{"at":"2027-01-02T17:15:42.588Z","request":"5d9a5377-308c-445e-928b-2da3439a3810","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token"}
43	cd2b5d8618a8badb3a7e98bb644916aeef5aac6b2bc7dcb76ff659eac7850dd3	{"at":"2027-01-02T17:15:42.648Z","request":"5d9a5377-308c-445e-928b-2da3439a3810","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/onboarding/onboarding-tokens","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"ec14d733-65e4-42f2-8ee6-d6c93d774ec9","before":null,"after":{"id":"ec14d733-65e4-42f2-8ee6-d6c93d774ec9","label":"revoked","expires_at":"2028-01-02T17:15:42.607459+00:00","revoked_at":null,"uses_max":1000}}]}
44	dcb1553e629e3a107432884801e4f49cf91444b35da84dc13759fb62b3f345ad	{"at":"2027-01-02T17:15:42.683Z","request":"1f4a2f5e-a842-4e4f-abaa-2d7db88e802a","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/ec14d733-65e4-42f2-8ee6-d6c93d774ec9","fleet":"onboarding","kind":"onboarding-token"}
31	b69f4a640aea518727bef45598d0e2d59ceb43bb0da00133da80a09d3216bd9c	{"at":"2027-01-02T17:14:24.834Z","request":"710eb586-af83-41a8-a67f-4a8d2947642f","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/compat-listed/declaration","fleet":"compat-listed","kind":"declaration","changes":[{"key":"compat-listed","before":null,"after":{"simulated":true,"machines":1}},{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":1}}]}
32	b259da616c029e6b021357af664e9db0d044ae668bc36588f986a863658ed2dd	{"at":"2027-01-02T17:15:05.218Z","request":"124daf19-dd23-4afe-b273-2f8d91962bf5","stage":"REQUESTED","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-listed/simulation","fleet":"compat-listed","kind":"fleet"}
33	98730f0eb77099b9943a2d80eecf1777f92b48bd02776efd7d50201d254daf39	{"at":"2027-01-02T17:15:05.299Z","request":"124daf19-dd23-4afe-b273-2f8d91962bf5","stage":"DONE","caller":"node-simulator","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/compat-listed/simulation","fleet":"compat-listed","kind":"fleet","changes":[{"key":"compat-listed","before":{"at":null,"until":null,"real_ms":1798910102955,"fleet_ms":1739296740000,"factor":0},"after":null}]}
47	ca4627e80ef0ddbf5b5f9dee9c613f9b701de8dc26692d3caa44c48aef3b2ba1	{"at":"2027-01-02T17:16:12.903Z","request":"8360421e-f202-4b8b-a16d-3bcc5b150152","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration"}
48	44ef9b87ab31c3de6f59518668a23add048bd730bfa182b7ee8b601d3798a425	{"at":"2027-01-02T17:16:13.015Z","request":"8360421e-f202-4b8b-a16d-3bcc5b150152","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/applied/declaration","fleet":"applied","kind":"declaration","changes":[{"key":"0d73de18917062ddd6d0a1da32191d3e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","roles":["domain-controller"],"architecture":"x64"},"machines":2}},{"key":"56ca9b1f1c3162d1d3f49cce03fed51a","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"configured","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":1}},{"key":"applied","before":null,"after":{"simulated":false,"machines":7}},{"key":"be91fa2207f19673155dd1f6ca7ebeba","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5126646","architecture":"x64"},"machines":4}}]}
49	8cde543786b7f9f3fcc001f0230e3e3c27b095d622464c2aafc9500f3552022a	{"at":"2027-01-02T17:16:23.811Z","request":"88fd3b85-8bdb-4861-a1f7-71283786d5a0","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration"}
50	71c5b9bbbf6535c4e2581427a63a3ccda3d0d0536961c0e83ed1301e5ccb9b8a	{"at":"2027-01-02T17:16:23.891Z","request":"88fd3b85-8bdb-4861-a1f7-71283786d5a0","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/declaration","fleet":"simulated","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":2}},{"key":"simulated","before":null,"after":{"simulated":true,"machines":2}}]}
51	e28afc8a98351c757ce407a2c4edd93d91aeeb39a7e5df1f1b60a4641419f6a0	{"at":"2027-01-02T17:16:24.719Z","request":"d15be5fc-3b5b-4104-a8ba-176f0968812a","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet"}
52	d54778fe39c6b1084e2d662b46e411104d7a04de693b924a63a187d2ad3c31bc	{"at":"2027-01-02T17:16:24.949Z","request":"d15be5fc-3b5b-4104-a8ba-176f0968812a","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/simulated/clock","fleet":"simulated","kind":"fleet","changes":[{"key":"simulated","before":{"at":null,"until":null,"real_ms":1798910183845,"fleet_ms":1739296800000,"factor":1},"after":{"at":null,"until":null,"real_ms":1798910184774,"fleet_ms":1739296800929,"factor":0}}]}
53	4fca0369ac8f144baecb5a96a879e6fa77bd6e2df55db372dee76e792b6b5cbf	{"at":"2027-01-02T17:16:25.850Z","request":"83176e41-ed90-49cd-83f6-800b8fd00918","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet"}
54	cf8e07f67e958b65f43191be522132fdb0c23457f4588aa866ce570b0c07e947	{"at":"2027-01-02T17:16:25.938Z","request":"83176e41-ed90-49cd-83f6-800b8fd00918","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/agent","fleet":"agent","kind":"fleet","changes":[{"key":"agent","before":null,"after":{"at":null,"until":null,"real_ms":1798910185877,"fleet_ms":1736881200000,"factor":0}}]}
45	5cc97955ae6d23c6a6e29809d198feedfcf708a1fecafe846fd1cb631843b8f9	{"at":"2027-01-02T17:15:42.775Z","request":"1f4a2f5e-a842-4e4f-abaa-2d7db88e802a","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"DELETE /api/v1/fleets/onboarding/onboarding-tokens/ec14d733-65e4-42f2-8ee6-d6c93d774ec9","fleet":"onboarding","kind":"onboarding-token","changes":[{"key":"ec14d733-65e4-42f2-8ee6-d6c93d774ec9","before":{"id":"ec14d733-65e4-42f2-8ee6-d6c93d774ec9","label":"revoked","expires_at":"2028-01-02T17:15:42.607459+00:00","revoked_at":null,"uses_max":1000},"after":{"id":"ec14d733-65e4-42f2-8ee6-d6c93d774ec9","label":"revoked","expires_at":"2028-01-02T17:15:42.607459+00:00","revoked_at":"2027-01-02T17:15:42.743967+00:00","uses_max":1000}}]}
46	c8959ee6e346d9db5971ffec312ba25750e0ee002f3c009944356001eda97343	{"at":"2027-01-02T17:15:42.860Z","request":"7261301e-0caa-48b7-8551-5165446f7e88","stage":"DONE","caller":"onboarding-token:48911d3c-1180-4ffb-9f8d-9ce7b16c0c76","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"onboarding","kind":"machine","changes":[{"key":"app-1","before":null,"after":{"cluster":null,"hardware_id":"4C4C4544-0001-4000-8000-000000000001","timeline":"3a743691-7a60-31dc-8bf7-35e5d5a345ca","facts":{"vbs":"configured","optIn":false,"licence":"disabled","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
55	f63f9231f0e3875f284306b6464f8527cf39c00c69618678b4b058ee02e27966	{"at":"2027-01-02T17:18:06.049Z","request":"8af60f21-2092-4cde-afe6-8da3a396f196","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration"}
56	ba0f5bb42587ecf4e408fc2e9ca49c735192668e0fa1bfc929c5953de4c4efaf	{"at":"2027-01-02T17:18:06.105Z","request":"8af60f21-2092-4cde-afe6-8da3a396f196","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/declaration","fleet":"faulty","kind":"declaration","changes":[{"key":"50b390800fd135d949212430ad41ab8e","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":3}},{"key":"c33672dda265b4e23c59da1a343f1895","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"off","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5050009","architecture":"x64"},"machines":1}},{"key":"faulty","before":null,"after":{"simulated":true,"machines":4}}]}
57	76fdd0a45c341d4f619acae973fc1db9a2d56b6bc44d9b797c66889bed828ffd	{"at":"2027-01-02T17:18:29.552Z","request":"f99a7ea9-a6ce-4d99-b361-e744dac051b9","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet"}
58	0e36831ac9c7c8feb665181b20aeea14bdcf20eeac9c60c09bbc43adb30fdfac	{"at":"2027-01-02T17:18:29.749Z","request":"f99a7ea9-a6ce-4d99-b361-e744dac051b9","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/faulty/clock","fleet":"faulty","kind":"fleet","changes":[{"key":"faulty","before":{"at":null,"until":null,"real_ms":1798910308775,"fleet_ms":1739299680000,"factor":1},"after":{"at":null,"until":null,"real_ms":1798910309612,"fleet_ms":1739299680837,"factor":0}}]}
59	f2504320fd2bdce59b08522caf1517a95163b553faa509c4e7e487e738cc73df	{"at":"2027-01-02T17:18:32.496Z","request":"bebd3139-907a-4315-a13c-5cf134fc3086","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration"}
60	6f68feac2d1458775d95d810b68f4e617371496bd47bae2cffbb2c748e39c7d8	{"at":"2027-01-02T17:18:32.627Z","request":"bebd3139-907a-4315-a13c-5cf134fc3086","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/scenario/declaration","fleet":"scenario","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":3}},{"key":"scenario","before":null,"after":{"simulated":true,"machines":3}}]}
61	d0ea89e0cb37f15814ece835c0130c1cd22b0a5639c155f0d8b21cd2b279930d	{"at":"2027-01-02T17:19:42.292Z","request":"9247e6c1-e934-4274-985e-1f84a82f10dd","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet"}
62	32c9412c13c71ad66471b8132dad3846eba5a41923f5159834eed5f8851bfb24	{"at":"2027-01-02T17:19:42.468Z","request":"9247e6c1-e934-4274-985e-1f84a82f10dd","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed","fleet":"windowed","kind":"fleet","changes":[{"key":"windowed","before":null,"after":{"at":null,"until":null,"real_ms":1798910382316,"fleet_ms":1739293200000,"factor":0}}]}
63	c18e99f9074fca4e1d157bdadc61176b43c31811068fda760a2c0e0338fa25e1	{"at":"2027-01-02T17:19:42.658Z","request":"3a87f8ad-5e95-4c6e-90de-25970407476b","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine"}
69	0804a8636b4fe9325f6c972b607aaf6a1c32d4132e5b2ea9904291dd346028de	{"at":"2027-01-02T17:20:29.508Z","request":"6d74a090-e9b6-490a-ae51-91dc14830db8","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed","fleet":"claimed","kind":"fleet"}
70	b161c27c31dbba8ad790b2e4259bd41403a0dc6cb4211c0d06e624910f9fee52	{"at":"2027-01-02T17:20:29.780Z","request":"6d74a090-e9b6-490a-ae51-91dc14830db8","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed","fleet":"claimed","kind":"fleet","changes":[{"key":"claimed","before":null,"after":{"at":null,"until":null,"real_ms":1798910429597,"fleet_ms":1739300400000,"factor":0}}]}
64	de2cb11e14b6855a968bd1f9a5693b2e84c9ab635c6955d34b110d34bdfa0991	{"at":"2027-01-02T17:19:42.778Z","request":"3a87f8ad-5e95-4c6e-90de-25970407476b","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/windowed/machines","fleet":"windowed","kind":"machine","changes":[{"key":"legacy-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}}]}
65	8ea737f20aac730d188343d072f34f916a8dbfe944bed5ed4f098aa08c9755b9	{"at":"2027-01-02T17:19:45.501Z","request":"75624954-cbe3-4eb9-9023-e0f6daa89d76","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet"}
66	f05b303d6a3b508247d5843b2c37c814bbb79dbde2d3215fc2784be9dcdc6a51	{"at":"2027-01-02T17:19:45.615Z","request":"75624954-cbe3-4eb9-9023-e0f6daa89d76","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited","fleet":"expedited","kind":"fleet","changes":[{"key":"expedited","before":null,"after":{"at":null,"until":null,"real_ms":1798910385538,"fleet_ms":1739293200000,"factor":0}}]}
67	925498c8ef77d2c41f84f5129d00d196ef57d5645a1cc100021fd74abff04a1c	{"at":"2027-01-02T17:19:45.690Z","request":"fa531051-eeeb-42f5-9c43-0dafb17ea384","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine"}
68	eb16013c8dc7cfae3c309785f325ff8495c624084c4ac7114c71b0e338d90a53	{"at":"2027-01-02T17:19:45.896Z","request":"fa531051-eeeb-42f5-9c43-0dafb17ea384","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/expedited/machines","fleet":"expedited","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"sql-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-1","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"7a722477-b10a-3a53-8265-5b7a1f48f787","facts":{"kb":"KB5050009","arc":"connected","vbs":"running","cores":8,"optIn":true,"edition":"standard","licence":"enabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"desktop"},"licence":null,"thumbprint":null}},{"key":"test-2","before":null,"after":{"cluster":null,"hardware_id":null,"timeline":"866be297-a685-a307-e9ee-843ebee6e23c","facts":{"vbs":"off","product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
77	a9e4fe5e8b034386517d6bf9ed924bf33752a2caa9a5440fb0658ad55d5232f5	{"at":"2027-01-02T17:22:24.129Z","request":"a3fec748-9755-4c49-9308-e713f598f160","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token"}
78	1aed228cdd9bbe2733ce1cd54664cc6b9465af5c0ea787fe28a23b2e3ee18910	{"at":"2027-01-02T17:22:24.262Z","request":"a3fec748-9755-4c49-9308-e713f598f160","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"POST /api/v1/fleets/agent/onboarding-scripts","fleet":"agent","kind":"onboarding-token","changes":[{"key":"1ed35a9e-575a-4525-ae4e-4268009080eb","before":null,"after":{"id":"1ed35a9e-575a-4525-ae4e-4268009080eb","label":null,"expires_at":"2027-01-03T17:22:24.171825+00:00","revoked_at":null,"uses_max":1000}}]}
71	864f9b5e1e0d748b9dbe5bda8ea09b1ba987824f6c0309edac5b559cfe0fec63	{"at":"2027-01-02T17:20:29.940Z","request":"6da5fc92-fc4e-419e-a9ff-38dec960c6a0","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed/machines","fleet":"claimed","kind":"machine"}
72	2fc28f6c6d111252bcbea3524bf3cebc503c7af4218c92870325f60d7b7d894e	{"at":"2027-01-02T17:20:30.255Z","request":"6da5fc92-fc4e-419e-a9ff-38dec960c6a0","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/claimed/machines","fleet":"claimed","kind":"machine","changes":[{"key":"hv-1","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"hv-2","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"hv-3","before":null,"after":{"cluster":"HVCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-1","before":null,"after":{"cluster":"WEBCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}},{"key":"web-2","before":null,"after":{"cluster":"WEBCL","hardware_id":null,"timeline":"0b8f3738-e167-d428-97e9-330d3ec735f6","facts":{"product":"windows-server-2025"},"licence":null,"thumbprint":null}}]}
73	1faed4a62b186b1f807e1cb2925a53a8dd1e622259f9101c10bed25472046d1d	{"at":"2027-01-02T17:20:59.061Z","request":"ea42a776-4bb9-4185-a6f5-c3b2502e7d51","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/answered/declaration","fleet":"answered","kind":"declaration"}
74	d68da6fce4b2f9b6af90e5e214d05d29515db41a7ea0e3a9140d50aa5e262041	{"at":"2027-01-02T17:20:59.181Z","request":"ea42a776-4bb9-4185-a6f5-c3b2502e7d51","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/answered/declaration","fleet":"answered","kind":"declaration","changes":[{"key":"5fd0f3a12d354069139e0368d213faa2","before":null,"after":{"facts":{"product":"windows-server-2025"},"machines":4}},{"key":"answered","before":null,"after":{"simulated":false,"machines":4}}]}
75	c690dbb37503575298274c9bd689f956e80d545e92dad951611255ccccf56863	{"at":"2027-01-02T17:21:03.640Z","request":"309b2e58-8400-4681-a46d-6b7427ba4c01","stage":"REQUESTED","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hosted/declaration","fleet":"hosted","kind":"declaration"}
76	7241ca33c41402d4e0af9188f51aa889333271d064ddc7e078638385217986aa	{"at":"2027-01-02T17:21:03.675Z","request":"309b2e58-8400-4681-a46d-6b7427ba4c01","stage":"DONE","caller":"root","address":"127.0.0.1","operation":"PUT /api/v1/fleets/hosted/declaration","fleet":"hosted","kind":"declaration","changes":[{"key":"d5ac4037854ec59220e86aa912dfa4fd","before":null,"after":{"facts":{"product":"windows-server-2025","edition":"datacenter","platform":"on-premises","osBuild":"released","installOption":"desktop","image":"listed","firmware":"uefi-secure-boot","vbs":"running","hotPatchTable":"on","arc":"connected","subscription":"active","licence":"enabled","optIn":true,"patchMode":"automatic-by-platform","extension":"healthy","updateSource":"windows-update","policy":"allow","chpe":"off","cores":16,"kb":"KB5048667","architecture":"x64"},"machines":6}},{"key":"hosted","before":null,"after":{"simulated":true,"machines":6}}]}
79	f0988519991bfa84bdfaa9159e7be6440f94174be6a7e6f98934d149775d3b66	{"at":"2027-01-02T17:23:05.488Z","request":"aab7feb9-cd52-4ab9-b3eb-e1f10906f6fb","stage":"DONE","caller":"onboarding-token:1ed35a9e-575a-4525-ae4e-4268009080eb","address":"127.0.0.1","operation":"POST /api/v1/connect","fleet":"agent","kind":"machine","changes":[{"key":"sql-1","before":null,"after":{"cluster":null,"hardware_id":"hw-sql-1","timeline":"bd88ad34-5105-65c5-5f31-c5c95f5aa6ec","facts":{"arc":"connected","vbs":"running","build":"26100.2605","cores":8,"optIn":false,"edition":"datacenter","licence":"disabled","osBuild":"released","product":"windows-server-2025","firmware":"uefi-secure-boot","platform":"on-premises","architecture":"x64","subscription":"active","updateSource":"windows-update","hotPatchTable":"on","installOption":"core"},"licence":null,"thumbprint":"9nl4yCirmWv_4p7PYhYspkQfgmF-pRi51A4f-0vTVbQ"}}]}
\.
COPY audit_head (one, number, hash) FROM stdin;
t	79	f0988519991bfa84bdfaa9159e7be6440f94174be6a7e6f98934d149775d3b66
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
faulty	ea67dcea-cb41-0d90-b9dd-3e746606daf8	{"kb": "KB5050009", "arc": "connected", "vbs": "off", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
scenario	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
claimed	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
answered	0e879378-fe8f-c9cb-48ce-13969ebd7b27	{"product": "windows-server-2025"}
hosted	ce192dc6-0db0-50fe-00c5-2abfb2f180c7	{"kb": "KB5048667", "arc": "connected", "vbs": "running", "chpe": "off", "cores": 16, "image": "listed", "optIn": true, "policy": "allow", "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "extension": "healthy", "patchMode": "automatic-by-platform", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
agent	c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3	{"arc": "connected", "vbs": "running", "build": "26100.2605", "cores": 8, "optIn": false, "edition": "datacenter", "licence": "disabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "architecture": "x64", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
\.
COPY fleet (id, at, until, real_ms, fleet_ms, factor, clock_at, clock_factor, version, simulated) FROM stdin;
scenario	\N	\N	1798910369961	1739296740000	0	2025-01-14 18:00:00+00	\N	47	t
faulty	\N	\N	1798910309963	1739299681188	0	2025-02-11 18:00:00+00	\N	14	t
hosted	\N	\N	1798910529112	1739296740000	0	2025-01-14 18:00:00+00	\N	55	t
simulated	\N	\N	1798910185340	1739296801421	0	2025-02-11 18:00:00+00	\N	5	t
windowed	\N	\N	1798910382316	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
expedited	\N	\N	1798910385538	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
claimed	\N	\N	1798910429597	1739300400000	0	2025-02-11 19:00:00+00	0	0	f
answered	\N	\N	0	0	1	\N	\N	0	f
hotpatching	\N	\N	1798910142116	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
onboarding	\N	\N	1798910142347	1739293200000	0	2025-02-11 17:00:00+00	0	0	f
applied	\N	\N	0	0	1	\N	\N	0	f
agent	\N	\N	1798910185877	1736881200000	0	2025-01-14 19:00:00+00	0	0	f
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	fleets and machines	SQL	db/migration/V1__fleets_and_machines.sql	498718873	licensing	2027-01-02 17:07:41.669174	135	t
2	2	enrolment and onboarding	SQL	db/migration/V2__enrolment_and_onboarding.sql	-429509170	licensing	2027-01-02 17:07:41.956613	56	t
3	3	fleet clocks	SQL	db/migration/V3__fleet_clocks.sql	-1452482117	licensing	2027-01-02 17:07:42.074899	42	t
4	4	versions of what is edited	SQL	db/migration/V4__versions_of_what_is_edited.sql	207723189	licensing	2027-01-02 17:07:42.148275	29	t
5	5	one spelling of hardware ids	SQL	db/migration/V5__one_spelling_of_hardware_ids.sql	530680515	licensing	2027-01-02 17:07:42.211978	29	t
6	6	machine keys	SQL	db/migration/V6__machine_keys.sql	1157611965	licensing	2027-01-02 17:07:42.286709	34	t
7	90	machine tallies	SQL	db/migration/V90__machine_tallies.sql	1493952638	licensing	2027-01-02 17:07:42.37921	67	t
8	91	tally stamps	SQL	db/migration/V91__tally_stamps.sql	154582516	licensing	2027-01-02 17:07:42.519421	30	t
9	120	imported vendor data	SQL	db/migration/V120__imported_vendor_data.sql	1980159797	licensing	2027-01-02 17:07:42.587418	35	t
10	130	declared facts	SQL	db/migration/V130__declared_facts.sql	-1152998355	licensing	2027-01-02 17:07:42.652183	38	t
11	540	machine resets	SQL	db/migration/V540__machine_resets.sql	-1174042771	licensing	2027-01-02 17:07:42.760112	29	t
12	600	revoked keys	SQL	db/migration/V600__revoked_keys.sql	2123812620	licensing	2027-01-02 17:07:42.831945	27	t
13	601	unverified machines	SQL	db/migration/V601__unverified_machines.sql	-355806135	licensing	2027-01-02 17:07:42.895686	35	t
14	630	user sessions	SQL	db/migration/V630__user_sessions.sql	647225837	licensing	2027-01-02 17:07:43.015466	112	t
15	\N	audit trail	SQL	db/migration/R__audit_trail.sql	1335967119	licensing	2027-01-02 17:07:43.254146	185	t
16	\N	audited state	SQL	db/migration/R__audited_state.sql	-77782327	licensing	2027-01-02 17:07:43.588024	27	t
\.
COPY machine (fleet, name, cluster, hardware_id, timeline, reset_at) FROM stdin;
hotpatching	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787	\N
hotpatching	web-2	\N	\N	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	\N
onboarding	app-1	\N	4C4C4544-0001-4000-8000-000000000001	3a743691-7a60-31dc-8bf7-35e5d5a345ca	\N
applied	dc-1	\N	\N	21f0a9ec-2e65-4d1f-f612-ef7faac9bbb0	\N
applied	dc-2	\N	\N	21f0a9ec-2e65-4d1f-f612-ef7faac9bbb0	\N
applied	fs-1	\N	\N	41a0557d-fffe-58dc-efc9-0a1723e39aaa	\N
applied	legacy-1	\N	\N	529e97af-9ab5-04b6-1b4d-bca77a35d553	\N
applied	sql-1	sql	\N	41a0557d-fffe-58dc-efc9-0a1723e39aaa	\N
applied	sql-2	sql	\N	41a0557d-fffe-58dc-efc9-0a1723e39aaa	\N
applied	sql-3	sql	\N	41a0557d-fffe-58dc-efc9-0a1723e39aaa	\N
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
answered	app-1	\N	\N	ed708614-b25e-b527-5cb6-1b6a50e42771	\N
answered	db-1	\N	\N	ed708614-b25e-b527-5cb6-1b6a50e42771	\N
answered	fs-1	\N	\N	ed708614-b25e-b527-5cb6-1b6a50e42771	\N
answered	fs-2	\N	\N	ed708614-b25e-b527-5cb6-1b6a50e42771	\N
hosted	hv-1	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	hv-2	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	sql-1	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	sql-2	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	sql-3	sql	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
hosted	web-1	\N	\N	713ccfbc-990a-f4bb-77d8-ab9e770422de	\N
agent	sql-1	\N	hw-sql-1	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	\N
\.
COPY machine_key (fleet, machine, thumbprint) FROM stdin;
agent	sql-1	9nl4yCirmWv_4p7PYhYspkQfgmF-pRi51A4f-0vTVbQ
\.
COPY machine_tally (fleet, timeline, machines, stamp) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	1	b94d8bc0-d764-4b36-a8b9-5f10e64699e9
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	1	8bd96766-1b54-48f2-b2c9-c7f5bd736e56
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	1	5b288ffc-7cfb-41e3-b739-77855df1a9a7
applied	41a0557d-fffe-58dc-efc9-0a1723e39aaa	4	e4f255c7-2d4b-49e0-ba1c-b39983535b71
applied	21f0a9ec-2e65-4d1f-f612-ef7faac9bbb0	2	7ded61a3-1d03-436d-b990-8842a952157e
applied	529e97af-9ab5-04b6-1b4d-bca77a35d553	1	402feb93-8c77-4e2e-9e2c-4ab80eb0489e
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	2	7de16f13-beeb-4f1a-abff-4f3de6da9dd1
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	3	0e579191-f98b-4e02-84fe-611558e6e5f8
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	1	97220b6d-d05e-456a-ac9d-2854608e2895
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	3	011b3c52-146d-4642-9fb6-eb673a530427
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	1	e3c59ca0-5f28-438a-b8b0-f10ef2b161d6
windowed	866be297-a685-a307-e9ee-843ebee6e23c	2	b2ab6691-751a-4f4f-b9b0-d9777d84268b
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	3	8a37225a-5b65-40f4-9221-cea8b06b5980
expedited	866be297-a685-a307-e9ee-843ebee6e23c	1	54191663-9956-4bb0-afc6-b75b62aff194
claimed	0b8f3738-e167-d428-97e9-330d3ec735f6	5	ace893de-3337-4bcf-b6df-f1b4ffb18409
answered	ed708614-b25e-b527-5cb6-1b6a50e42771	4	c99b009f-1111-4e9f-a99f-8793ea0acd93
hosted	713ccfbc-990a-f4bb-77d8-ab9e770422de	6	5618e7f0-baea-4b7d-88c5-74f369f85254
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	1	106f58e5-8ecb-46ad-9993-81547e1cc4df
\.
COPY onboarding_token (id, fleet, label, hash, created_at, expires_at, revoked_at, uses_max, uses, version, members_only) FROM stdin;
ec14d733-65e4-42f2-8ee6-d6c93d774ec9	onboarding	revoked	1f708e17bc8023f59e813da9931aa6eccee6d75481c3d76424667c6f1d2615a5	2027-01-02 17:15:42.607459+00	2028-01-02 17:15:42.607459+00	2027-01-02 17:15:42.743967+00	1000	0	1	f
48911d3c-1180-4ffb-9f8d-9ce7b16c0c76	onboarding	kept	54e640e5fd8723dd8e04f8663095fc58e7c61b63e422cff890099cc6d3922314	2027-01-02 17:15:42.495822+00	2028-01-02 17:15:42.495822+00	\N	5	1	0	f
1ed35a9e-575a-4525-ae4e-4268009080eb	agent	\N	57cd97a1252b6cd11e606b7ab8c2b0527822db955e19e64bc964e7985d390ca4	2027-01-02 17:22:24.171825+00	2027-01-03 17:22:24.171825+00	\N	1000	1	0	f
\.
COPY signing_key (kid, jwk, created_at) FROM stdin;
81275024-6873-446d-8277-9a1d510f7e74	{"kty":"EC","kid":"81275024-6873-446d-8277-9a1d510f7e74","use":"sig","alg":"ES256","x":"bHf9COnAu_tuMMgHvym5jBOabQx-_X1xsV2F2hqNNTo","y":"UrpA1wnoPfOEYQCi7CRSty3wdikYFwEoelkz6kvyYRE","crv":"P-256","d":"GNSmW63EToCI1k90KPsGJcy8JP1s7x0Yik0Z2wHSNLY"}	2027-01-02 17:08:04.981342+00
\.
COPY timeline (fleet, id, since, facts) FROM stdin;
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	{"2025-02-11 17:00:00+00"}	{e78dcdab-5716-796d-39c5-72f45a55f36c}
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	{"2025-02-11 17:00:00+00"}	{08382049-d2d0-dccd-fa70-ab4b82bf546d}
applied	21f0a9ec-2e65-4d1f-f612-ef7faac9bbb0	{"2027-01-02 17:16:00+00"}	{a857418d-83c6-e636-abab-e5c1d9853423}
applied	41a0557d-fffe-58dc-efc9-0a1723e39aaa	{"2027-01-02 17:16:00+00"}	{5a681770-cbf6-0473-eba2-4c36a66c55df}
applied	529e97af-9ab5-04b6-1b4d-bca77a35d553	{"2027-01-02 17:16:00+00"}	{28cd120d-0b4d-c874-6403-c865966e8c49}
simulated	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	9815e88d-04d0-e13d-0d0d-3d89deaf51c9	{"2025-02-11 18:00:00+00"}	{76f27fca-0e9a-67bb-9440-7ae99d98d646}
faulty	c9118882-445f-bbc7-1cb1-016ccf0010e3	{"2025-02-11 18:00:00+00"}	{ea67dcea-cb41-0d90-b9dd-3e746606daf8}
scenario	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
windowed	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
windowed	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
expedited	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
expedited	866be297-a685-a307-e9ee-843ebee6e23c	{"2025-02-11 17:00:00+00"}	{d9ca6d9d-dbd6-2ca8-d61c-46cfdac5d8f7}
claimed	0b8f3738-e167-d428-97e9-330d3ec735f6	{"2025-02-11 19:00:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
answered	ed708614-b25e-b527-5cb6-1b6a50e42771	{"2027-01-02 17:20:00+00"}	{0e879378-fe8f-c9cb-48ce-13969ebd7b27}
hosted	713ccfbc-990a-f4bb-77d8-ab9e770422de	{"2025-01-14 18:00:00+00"}	{ce192dc6-0db0-50fe-00c5-2abfb2f180c7}
agent	bd88ad34-5105-65c5-5f31-c5c95f5aa6ec	{"2025-01-14 19:00:00+00"}	{c72ef9a8-34dd-e57f-a0f0-633db6cfa4e3}
\.
