-- The last report of each machine's search for updates. Times are the fleet's minutes.
create table update_search (
    fleet integer not null,
    machine integer not null,
    searched integer, -- null until a search is complete
    first_searched integer,
    restart_pending boolean not null,
    primary key (fleet, machine)
);

-- What each machine's source offers. A security update stays for a while after it is gone, for the monthly report.
create table offered_update (
    fleet integer not null,
    machine integer not null,
    name text not null, -- the KB, or else the title
    kb text,
    title text not null,
    classification text not null,
    product text not null,
    cumulative boolean not null,
    hidden boolean not null,
    may_restart boolean not null,
    since integer not null,
    gone integer,
    primary key (fleet, machine, name)
);
