-- The other two services delete the fleets that rehearsals of 0.2 and earlier left there.
alter table rehearsal drop column plays, drop column cleaned;

-- The first format named the result of a package's check `seal`.
update live_input set input = ((input::jsonb - 'seal') || jsonb_build_object('signature', input::jsonb -> 'seal'))::text
where input like '%"seal"%' and input::jsonb -> 'seal' is not null;

-- 0.5.0 had two keys for a refused restart, and stored no answer.
update live_input i set idempotency_key = regexp_replace(idempotency_key, ' refused$', ' halted')
where idempotency_key like '% refused' and input::jsonb ->> 'type' = 'restart-refused' and not exists (
    select from live_input other
    where (other.fleet, other.node) = (i.fleet, i.node)
        and other.idempotency_key = regexp_replace(i.idempotency_key, ' refused$', ' halted'));

update live_input
set input = (input::jsonb || '{"answer": {"outcome": "DEFERRED", "state": "a block, hold or freeze has stopped the command"}}')::text
where idempotency_key like '% halted' and input::jsonb -> 'answer' is null;

-- Scenarios get the lists that their release did not have yet.
create function pg_temp.with_defaults(list jsonb, defaults jsonb) returns jsonb language sql immutable as $$
    select coalesce(jsonb_agg(defaults || item order by place), '[]')
    from jsonb_array_elements(list) with ordinality i (item, place)
$$;

update live_fleet
set script = ('{"restartingSoftly": []}' || script::jsonb || jsonb_build_object(
    'hosts', pg_temp.with_defaults(script::jsonb -> 'hosts', '{"clusters": [], "refuges": []}'),
    'peers', (
        select coalesce(jsonb_agg(peers - 'cluster' order by place), '[]')
        from jsonb_array_elements(script::jsonb -> 'peers') with ordinality p (peers, place)
        where peers -> 'cluster' = 'true')))::text
where script is not null;

update scenario
set run = jsonb_set(run::jsonb, '{terms}', '{"faulty": []}' || (run::jsonb -> 'terms') || jsonb_build_object(
    'hosts', pg_temp.with_defaults(run::jsonb #> '{terms,hosts}', '{"clusters": [], "refuges": []}'),
    'groups', pg_temp.with_defaults(run::jsonb #> '{terms,groups}', '{"stated": {}}')))::text;

drop function pg_temp.with_defaults;
