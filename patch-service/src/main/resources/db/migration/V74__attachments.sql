-- Files that go with each ticket of a fleet, such as the report of its rehearsal.
create table attachment (
    fleet integer not null,
    name text collate "C" not null,
    content bytea not null,
    sha256 text not null generated always as (encode(sha256(content), 'hex')) stored,
    primary key (fleet, name)
);
