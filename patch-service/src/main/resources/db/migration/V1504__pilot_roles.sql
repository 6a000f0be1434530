-- In fleets from before 0.5.0, the roles that only agents report got no pilots unless the policy said so. Those that
-- choose pilots by role now state that.
update fleet f
set edited = jsonb_set(coalesce(edited, definition)::jsonb, '{policy,pilotRoles}', '"declared"')::text
from live_fleet l
where l.fleet = f.fleet and l.predates_reported_roles
    and coalesce(edited, definition)::jsonb #>> '{policy,pilotRoles}' is null
    and coalesce(edited, definition)::jsonb @? '$.policy.rings[*].perRole ? (@ > 0)';

alter table live_fleet drop column predates_reported_roles;
