-- The restarts that patch-service refused at the beginning of a scenario's present step, and the reason for each.
create table live_refusal (
    fleet bigint primary key references live_fleet (number) on delete cascade,
    at_seconds bigint not null,
    commands bigint[] not null,
    reasons text[] not null
);
