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
reset role;
-- no trigger fires, and the order of tables does not matter
set session_replication_role = replica;
truncate fact_set, fleet, flyway_schema_history, licence, machine, onboarding_token, signing_key, timeline;
COPY fact_set (fleet, id, facts) FROM stdin;
hotpatching	98c143c6-6d99-b8ce-9112-a154b07faac8	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 8, "optIn": true, "edition": "standard", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "desktop"}
hotpatching	e78dcdab-5716-796d-39c5-72f45a55f36c	{"kb": "KB5050009", "arc": "connected", "vbs": "running", "cores": 16, "optIn": true, "edition": "datacenter", "licence": "enabled", "osBuild": "released", "product": "windows-server-2025", "firmware": "uefi-secure-boot", "platform": "on-premises", "subscription": "active", "updateSource": "windows-update", "hotPatchTable": "on", "installOption": "core"}
onboarding	08382049-d2d0-dccd-fa70-ab4b82bf546d	{"vbs": "configured", "optIn": false, "licence": "disabled", "product": "windows-server-2025"}
\.
COPY fleet (id, at, until, real_ms, fleet_ms, factor, clock_at, clock_factor) FROM stdin;
hotpatching	\N	\N	1798264021211	1739293200000	0	2025-02-11 17:00:00+00	0
onboarding	\N	\N	1798264021822	1739293200000	0	2025-02-11 17:00:00+00	0
\.
COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM stdin;
1	1	fleets and machines	SQL	db/migration/V1__fleets_and_machines.sql	498718873	licensing	2026-12-26 05:46:36.434012	121	t
2	2	enrolment and onboarding	SQL	db/migration/V2__enrolment_and_onboarding.sql	-429509170	licensing	2026-12-26 05:46:36.723397	62	t
3	3	fleet clocks	SQL	db/migration/V3__fleet_clocks.sql	-1452482117	licensing	2026-12-26 05:46:36.886554	54	t
\.
COPY machine (fleet, name, cluster, hardware_id, timeline) FROM stdin;
hotpatching	web-1	\N	\N	7a722477-b10a-3a53-8265-5b7a1f48f787
hotpatching	web-2	\N	\N	ff064859-0f10-cbc8-7dc7-ff332e46ef0b
onboarding	app-1	\N	4C4C4544-0001-4000-8000-000000000001	3a743691-7a60-31dc-8bf7-35e5d5a345ca
\.
COPY onboarding_token (id, fleet, label, hash, created_at, expires_at, revoked_at, uses_max, uses) FROM stdin;
a9530ca8-e95e-42bf-96dd-2fb77a3c0919	onboarding	revoked	f6e25118fdab21320919405b19b579335666de8716cadfd6af0094e733b6c820	2026-12-26 05:47:03.339979+00	2027-12-26 05:47:03.339979+00	2026-12-26 05:47:03.430341+00	1000	0
151717d4-24b6-4c79-9eb9-968817c3829f	onboarding	kept	c12f361838ca4322bf8d9504d85dce7506fcc8a2e19ec575cb89db77b59b40fb	2026-12-26 05:47:01.933666+00	2027-12-26 05:47:01.933666+00	\N	5	1
\.
COPY signing_key (kid, jwk, created_at) FROM stdin;
1ffb3fc8-c5e0-405d-bf42-20b87fdd52e1	{"kty":"EC","kid":"1ffb3fc8-c5e0-405d-bf42-20b87fdd52e1","use":"sig","alg":"ES256","x":"By8f65LzwPxd3Rq7-xdDwyfIz1mEWmolaa8FQTVyk18","y":"kb88ZXXvLuMV1AvmcS3OjF5EfvAKRjtFZUkTQ_lX-1Q","crv":"P-256","d":"B9R8YF-VYzYVdadsi5QEktWperRNZnpyeYkXvSTqdvg"}	2026-12-26 05:46:38.758863+00
\.
COPY timeline (fleet, id, since, facts) FROM stdin;
hotpatching	ff064859-0f10-cbc8-7dc7-ff332e46ef0b	{"2025-02-11 17:00:00+00"}	{e78dcdab-5716-796d-39c5-72f45a55f36c}
hotpatching	7a722477-b10a-3a53-8265-5b7a1f48f787	{"2025-02-11 17:00:00+00"}	{98c143c6-6d99-b8ce-9112-a154b07faac8}
onboarding	3a743691-7a60-31dc-8bf7-35e5d5a345ca	{"2025-02-11 17:00:00+00"}	{08382049-d2d0-dccd-fa70-ab4b82bf546d}
\.
