-- What the audit trail shows of each kind that @Audited names. Columns are named one by one, so that no secret slips in.
-- $1 the kind, $2 the fleet, $3 the keys that the request names, $4 when it began.
create or replace function audited_state(text, text, text[], timestamptz) returns table (key text, shown json)
language plpgsql stable set enable_seqscan = off set plan_cache_mode = force_generic_plan set jit = off as $$
begin
    case $1
    when 'fleet' then return query
        select $2, to_json(s) from (
            select coalesce(edited, definition)::json as definition, real_ms, fleet_ms, factor
            from fleet left join live_fleet using (fleet) where id = $2) s;
    when 'pause' then return query
        select $2, to_json(s) from (
            select paused_by, paused_reason from fleet join live_fleet using (fleet) where id = $2) s
        union all
        select 'restore', json_build_object('trusted_machines', count(*)) from restored_machine
        where fleet = (select fleet from fleet where id = $2) and trusted having count(*) > 0;
    when 'declaration' then return query
        -- machines are counted by their settings, so that the entry stays small
        select $2, to_json(s) from (
            select coalesce(edited, definition)::json as definition, simulated, paused_by
            from fleet join live_fleet using (fleet) where id = $2) s
        union all
        select 'cluster ' || s.name::text collate "default", to_json(s) from (
            select name, witness, roles, nodes, window_text, witness_host, storage_spaces_direct, dynamic_quorum from cluster
            where fleet = (select fleet from fleet where id = $2)) s
        union all
        select 'group ' || s.name::text collate "default", to_json(s) from (
            select name, kind, machines, max_unavailable, min_available, proposed
            from machine_group where fleet = (select fleet from fleet where id = $2)) s
        union all
        select format('machines (%s; %s; %s)', product, roles, window_text), json_build_object('count', count(*))
        from machine where fleet = (select fleet from fleet where id = $2) group by product, roles, window_text;
    when 'entitlements' then return query
        select $2, to_json(s) from (select entitlements as revision from fleet where id = $2) s;
    when 'cluster' then return query
        select k, to_json(s) from fleet f, unnest($3) k, lateral (
            select witness, roles, nodes, window_text, witness_host, storage_spaces_direct, dynamic_quorum
            from cluster where fleet = f.fleet and name = k offset 0) s
        where f.id = $2;
    when 'group' then return query
        select k, to_json(s) from fleet f, unnest($3) k, lateral (
            select kind, machines, max_unavailable, min_available, proposed
            from machine_group where fleet = f.fleet and lower(name) = lower(k collate "C") offset 0) s
        where f.id = $2;
    when 'machine' then return query
        select k, to_json(s) from fleet f, unnest($3) k, lateral (
            select product, roles, window_text, baseline, update_source,
                (select fix from node n where n.fleet = m.fleet and n.machine = m.machine)
            from machine m where fleet = f.fleet and name = k offset 0) s
        where f.id = $2;
    when 'rollout' then return query
        select $3[1], to_json(s) from (
            select r.state, r.reason from fleet f join rollout r using (fleet) where f.id = $2 and r.rollout = $3[1]) s
        union all
        select $3[1] || '/expedite', json_build_object('soak_minutes', expedited_soak, 'restarts_until', to_timestamp(restarts_until * 60.0),
            'passes_freezes_before', to_timestamp(freezes_before * 60.0))
        from fleet f join rollout r using (fleet) where f.id = $2 and r.rollout = $3[1] and expedited_soak is not null
        union all
        select b.kb::text || '/undo' collate "default", json_build_object('passes_freezes_before', to_timestamp(b.freezes_before * 60.0))
        from fleet f join fleet_block b using (fleet) where f.id = $2 and b.freezes_before is not null;
    when 'dismissal' then return query
        select $3[1], to_json(s) from (
            select finding_key, reason from fleet f join dismissal using (fleet) where f.id = $2 and finding = $3[1]) s
        union all
        select $3[1], json_build_object('dismissed', true)
        from fleet f join rollout r using (fleet), generate_series(1, cardinality(r.findings), 3) i
        where f.id = $2 and r.findings[i] = 'DISMISSED' and r.rollout || '/' || r.findings[i + 1] = $3[1];
    when 'hold' then return query
        select s.name::text collate "default", to_json(s) from (
            select h.name, ring, cluster, role, machine, reason, until, let_rings_continue, except_machine, application from fleet f join hold h using (fleet) where f.id = $2) s;
    when 'request' then return query
        select $3[1], to_json(s) from (
            select action, targets, rollout, reason, to_timestamp(expires * 60.0) as expires, cancelled_by, pass_freeze,
                (select json_object_agg(machine, steps order by machine) from (
                    select machine, steps from requested_machine p
                    where p.fleet = r.fleet and p.request = r.id order by machine limit 100) p) as first_machines
            from fleet f join machine_request r using (fleet) where f.id = $2 and r.id = $3[1]) s;
    when 'step' then return query
        -- the key is machine/step, and the line of a skip in `marks` is: STEP_SKIP minute false step user
        select $3[1], json_build_object(
            'skips_before', coalesce(n.marks ~ ('(?n)^STEP_SKIP \d+ false ' || substring($3[1] from '/([a-z0-9-]+)$') || ' '), false),
            'owed_afterwards', (select json_agg(s.before_note order by s.command) from step_run s
                where s.fleet = f.fleet and s.state = 'OWED' and s.step = split_part($3[1], '/', 2)
                    and s.subject::json ->> 'machine' = split_part($3[1], '/', 1)))
        from fleet f left join machine m on m.fleet = f.fleet and m.name = split_part($3[1], '/', 1)
            left join node n on n.fleet = m.fleet and n.machine = m.machine
        where f.id = $2;
    when 'block' then return query
        select s.kb::text collate "default", to_json(s) from (
            select b.kb, reason, blocked_by from fleet f join fleet_block b using (fleet) where f.id = $2) s;
    when 'release-block' then return query
        select s.kb::text collate "default", to_json(s) from (select kb, reason, blocked_by from release_block) s;
    when 'accepted-roles' then return query
        select $3[1], json_build_object('acceptedRoles', a.condition::json -> 'acceptedRoles')
        from fleet f join machine m using (fleet) join agent_status a using (fleet, machine) where f.id = $2 and m.name = $3[1];
    when 'slot' then return query
        select $3[1], to_json(s) from (
            select holder, granted, until from fleet f join slot using (fleet) where f.id = $2 and machine = $3[1]) s;
    when 'month' then return query
        select r.rollout::text collate "default", json_build_object('state', r.state, 'reason', r.reason)
        from fleet f join rollout r using (fleet) where f.id = $2 and starts_with(r.rollout, $3[1])
        union all
        select a.rollout::text collate "default" || '/approval', json_build_object('reference', a.reference)
        from fleet f join approval a using (fleet) where f.id = $2 and starts_with(a.rollout, $3[1]);
    when 'decision' then return query
        select r.rollout::text collate "default", json_build_object('state', r.state, 'reason', r.reason)
        from fleet f join rollout r using (fleet) where f.id = $2;
    when 'fix' then return query
        select r.rollout::text collate "default" || '/expedite', json_build_object('soak_minutes', expedited_soak,
            'restarts_until', to_timestamp(restarts_until * 60.0), 'passes_freezes_before', to_timestamp(freezes_before * 60.0))
        from fleet f join rollout r using (fleet) where f.id = $2 and expedited_soak is not null
        union all
        select a.month || '/acknowledged', json_build_object('cves', a.cves, 'reason', a.reason)
        from fleet f join acknowledged_month a using (fleet) where f.id = $2;
    when 'approval' then return query
        select $3[1], to_json(s) from (
            select reference from fleet f join approval using (fleet) where f.id = $2 and rollout = $3[1]) s;
    when 'webhook' then return query
        select $3[1], target::json from fleet f join webhook w using (fleet) where f.id = $2 and w.name = $3[1];
    when 'message-target' then return query
        select $3[1], json_build_object('settings', t.settings::json, 'url_sha256', encode(sha256(convert_to(t.url, 'UTF8')), 'hex'))
        from fleet f join message_target t using (fleet) where f.id = $2 and t.name = $3[1];
    when 'attachment' then return query
        select $3[1], json_build_object('sha256', a.sha256)
        from fleet f join attachment a using (fleet) where f.id = $2 and a.name = $3[1];
    when 'delivery' then return query
        select $3[1], to_json(s) from (
            select webhook, type, subject, state from fleet f join delivery d using (fleet)
            where f.id = $2 and d.delivery = $3[1]::bigint) s;
    when 'release' then return query
        select s.product || '/' || s.kb, to_json(s) from (
            select product, kb, month, release_date, kind, build, revision, planned, restart, track, baseline, channels,
                confidence, source, note
            from release) s;
    when 'package' then return query
        select s.sha256, to_json(s) from (
            select sha256, product, kb, signer, replaced from package where lower(product || '/' || kb) = lower($3[1])) s;
    when 'known-issue' then return query
        select e.key, e.content::json from imported_entry e where e.section = 'knownIssues';
    when 'other-update' then return query
        select e.key, e.content::json from imported_entry e where e.section = 'otherUpdates';
    when 'fixed-cves' then return query
        select e.key, json_build_object('cves', jsonb_array_length(e.content -> 0 -> 'cves'), 'md5', md5(e.content::text))
        from imported_entry e where e.section = 'fixedCves';
    when 'exploited-cve' then return query
        -- the first import has thousands, so they are grouped by the month in which they were added
        select left(e.content -> 0 ->> 'dateAdded', 7), json_object_agg(e.key, (e.content -> 0) - 'cve' order by e.key)
        from imported_entry e where e.section = 'exploitedCves' group by 1;
    end case;
end $$;

drop function if exists is_audited;
