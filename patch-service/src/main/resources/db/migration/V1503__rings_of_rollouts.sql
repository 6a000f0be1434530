-- The first two formats stored the progress of rings by offer, and a month's rollout covered its out-of-band releases.

-- Those releases now get rollouts of their own, which would begin although the month is halted.
update live_fleet l
set paused_by = 'upgrade', paused_since = now(),
    paused_reason = format('Rollout %s is halted, and its out-of-band releases now have rollouts of their own.', r.rollout)
from rollout r
where r.fleet = l.fleet and l.paused_by is null and r.opened is null and r.state in ('PAUSED', 'STOPPED', 'ABORTED')
    and exists (
        select from release fix
        where fix.product = r.product and fix.month = r.month
            and fix.release_date > (to_timestamp(r.appeared * 60::bigint) at time zone 'UTC')::date
            and fix.release_date <= (to_timestamp(r.changed * 60::bigint) at time zone 'UTC')::date);

-- A ring is open if one of its machines, or of a later ring, has had a command for the month. Its soak begins again.
with commanded as (
    select fleet, ring, command_kb as kb from unit where command_kb is not null
    union
    select fleet, u.ring, h.kb from history h join machine m using (fleet, machine) join unit u using (fleet, unit)
    where h.command is not null and fleet in (select fleet from rollout where opened is null))
update rollout r
set opened = array_fill(r.appeared, array[1 + coalesce((
    select max(c.ring) from commanded c join release using (kb)
    where c.fleet = r.fleet and release.product = r.product and release.month = r.month), 0)])
where r.opened is null;

alter table rollout alter column opened set not null;
drop table ring_progress;
