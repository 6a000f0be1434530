-- `kb`: of an out-of-band release with a rollout of its own; null for a month.
-- `opened`: the minute in which each ring opened; null until a leader has looked at the rollout.
-- `soak_from`: the minute in which the last open ring was complete; null while it is not.
-- `accepted_unhealthy`: machines of each ring that failed the health check, and that an operator accepted.
-- `health`: four more counts for each ring of `rings`. `wait_*`: what the leader last found it waiting for.
alter table rollout
    add column kb                 text,
    add column opened             integer[],
    add column soak_from          integer,
    add column accepted_unhealthy integer[] not null default '{}',
    add column health             integer[],
    add column wait_code          text,
    add column wait_reason        text,
    add column wait_until         integer;

create or replace function rollout_event(r rollout) returns text language sql stable as $$
    select json_build_object(
        'product', r.product, 'month', r.month, 'kb', r.kb, 'state', r.state, 'reason', r.reason, 'rings', r.rings)::text
$$;

-- What went wrong on a machine of a live fleet, by the report that showed it: FAILED, RESTARTED (without a command) or
-- ROLLED_BACK. `kb` is the update concerned.
create table incident (
    fleet   integer not null,
    machine integer not null,
    seq     integer not null,
    at      integer not null,
    kind    text    not null,
    kb      text    not null,
    detail  text,
    primary key (fleet, machine, seq)
);

insert into incident
select h.fleet, h.machine, h.seq, h.at, 'FAILED', h.kb, h.state
from history h join live_fleet using (fleet) join machine using (fleet, machine)
where h.outcome = 2 and h.kb is not null;
