-- A stored group keeps the name that a table gave it, even if a later table has a similar pool or label. The cells from
-- which the name came were not stored, so the next table that lists the group's members supplies them.
with owned as (
    select fleet, jsonb_object_agg(lower(name collate "default"), jsonb_build_object('source', '', 'machines', machines)) as owners
    from (select *, row_number() over (partition by fleet order by name) as position
          from machine_group
          where name ~ '^(pool|app|partners|doubtful-cluster)\..*-' and cardinality(machines) > 0
            and name <> 'partners.' || array_to_string(machines, '_')) ambiguous
    where position <= 5000
    group by fleet),
stored as (select fleet, coalesce(edited, definition)::jsonb as whole, owners from fleet join owned using (fleet))
update fleet f
set topology = topology + 1,
    edited = jsonb_set(whole, '{policy,tables,found}',
        coalesce(jsonb_strip_nulls(whole) #> '{policy,tables,found}', '{}') || jsonb_build_object('owners', owners))::text
from stored where stored.fleet = f.fleet and jsonb_typeof(whole #> '{policy,tables}') = 'object';
