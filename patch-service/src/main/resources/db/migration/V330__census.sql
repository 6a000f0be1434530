-- How many machines of each ring are in which state, as JSON. The leader derives it, and replaces it when it changes.
create table census (
    fleet integer primary key,
    counts text not null
);

create index agent_status_failing on agent_status (fleet) where status ~ '"failed":[1-9]';
