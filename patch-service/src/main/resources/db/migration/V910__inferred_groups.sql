-- Like machine_group.outages, for the domain controllers that are known only by their role.
create table inferred_group (
    fleet integer not null,
    name text collate "C" not null,
    outages text not null,
    primary key (fleet, name)
);
