-- When a node of a scenario began its first installation, if an event waits for that.
create table live_first_installation (
    fleet bigint not null references live_fleet (number) on delete cascade,
    node text not null,
    at_seconds bigint not null,
    primary key (fleet, node)
);
