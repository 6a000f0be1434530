-- When a script last asked for a step of a simulated fleet, in real time.
create table step_script (
    fleet   integer     not null,
    step    text        not null,
    fetched timestamptz not null,
    primary key (fleet, step)
);
