-- What the audit trail shows of each kind that @Audited names. Columns are named one by one, so that no secret slips in.
-- $1 the kind, $2 the fleet, $3 the keys that the request names, $4 when it began.
create or replace function audited_state(text, text, text[], timestamptz) returns table (key text, shown json)
language plpgsql stable set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
begin
    case $1
    when 'fleet' then return query
        select $2, to_json(s) from (
            select request_hash, products, clock, now_seconds, patch_fleet from live_fleet where name = $2) s;
    when 'node' then return query
        select $3[1], to_json(s) from (
            select i.seq, i.at_seconds, i.input::json from live_fleet f join live_input i on i.fleet = f.number
            where f.name = $2 and i.node = $3[1] order by i.seq desc limit 1) s;
    when 'rehearsal' then return query
        select s.id, to_json(s) from (
            select id, state, fleet, servers, period_from, period_to from rehearsal
            where id = $3[1] or $3 = '{}' and created_at >= $4) s;
    when 'simulators' then return query
        -- their number is kept by Kubernetes
        select null::text, null::json where false;
    end case;
end $$;

drop function if exists is_audited;
