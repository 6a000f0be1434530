-- What the audit trail shows of each kind that @Audited names. Columns are named one by one, so that no secret slips in.
-- $1 the kind, $2 the fleet, $3 the keys that the request names, $4 when it began.
create or replace function audited_state(text, text, text[], timestamptz) returns table (key text, shown json)
language plpgsql stable set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
begin
    case $1
    when 'fleet' then return query
        select $2, to_json(s) from (select real_ms, fleet_ms, factor from fleet where id = $2) s;
    when 'declaration' then return query
        -- machines are counted by their facts, so that the entry stays small
        select $2, json_build_object('simulated', f.simulated, 'machines',
            (select sum(machines) from machine_tally t where t.fleet = $2))
        from fleet f where f.id = $2
        union all
        select md5(d.facts), json_build_object('facts', d.facts::json, 'machines', cardinality(string_to_array(d.machines, ',')))
        from declared_facts d where d.fleet = $2;
    when 'machine' then return query
        select k, to_json(s) from unnest($3) k cross join lateral (
            select m.cluster, m.hardware_id, m.timeline,
                (select facts from fact_set where fleet = $2 and id = (
                    select t.facts[cardinality(t.facts)] from timeline t where t.fleet = $2 and t.id = m.timeline)),
                (select state from licence where fleet = $2 and machine = m.name) as licence,
                (select thumbprint from machine_key where fleet = $2 and machine = m.name)
            from machine m where m.fleet = $2 and m.name = k offset 0) s;
    when 'onboarding-token' then return query
        select s.id::text, to_json(s) from (
            select id, label, expires_at, revoked_at, uses_max from onboarding_token
            where fleet = $2 and (id::text = lower($3[1]) or $3 = '{}' and created_at >= $4)) s;
    when 'session' then return query
        select s.id, json_build_object('user', s.name, 'sid', s.sid, 'granted', s.granted, 'ends_at', s.ends_at)
        from user_session s where s.id = $3[1];
    when 'price-plan', 'image' then return query
        select e.key, e.content::json from imported_entry e where e.section = case $1 when 'image' then 'images' else 'pricePlans' end;
    end case;
end $$;

drop function if exists is_audited;
