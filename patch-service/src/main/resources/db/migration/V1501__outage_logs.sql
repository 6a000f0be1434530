-- Every cluster gets a log of outages. Where it had none, or an instance without logs has changed its votes since, the
-- log continues from the totals. 2147483647 stands for "never".
update cluster_state s
set outages = json_build_object(
    'earlier', json_build_object(
        'nodes', n.names,
        'diskWitness', c.witness = 'disk',
        'resyncMinutes', 0,
        'votes', json_build_object(
            'nodes', s.nodes, 'witness', s.witness, 'up', s.up, 'votes', s.votes, 'witnessVotes', s.witness_votes,
            'basis', s.basis, 'basisWitness', s.basis_witness, 'since', s.changed, 'running', s.running,
            'voteless', s.voteless, 'witnessUp', s.witness_up,
            'mode', json_build_object('dynamic', s.dynamic, 'pool', s.pool)),
        'database', s.up | s.basis,
        'poolData', s.up | s.basis,
        'figures', json_build_object(
            'quorumLosses', s.losses, 'poolLosses', s.pool_losses, 'mostDown', s.down_max, 'endedMinutes', s.lost_minutes,
            'stoppedSince', case when s.lost_since < 0 then 2147483647 else s.lost_since end,
            'losses', array(
                select json_build_object(
                    'kind', case when s.running then 'POOL' else 'QUORUM' end,
                    'from', to_char(to_timestamp(s.lost_since * 60::bigint) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
                    'down', n.down,
                    'resynchronising', '{}'::text[],
                    'witnessDown', s.witness and not s.witness_up,
                    'byChance', false)
                where s.lost_since >= 0))),
    'recent', array(
        select json_build_object('part', part, 'name', name, 'kind', 'FAILURE', 'from', s.changed, 'to', 2147483647)
        from (select 'MACHINE', unnest(n.down) union all select 'WITNESS_HOST', '' where not s.witness_up) o (part, name)))::text
from cluster c join cluster_state v using (fleet, unit)
    -- A node's bit among the votes follows from its name.
    cross join lateral (
        select coalesce(array_agg(name order by place), '{}') as names,
               coalesce(array_agg(name order by place) filter (where (v.up >> place) & 1 = 0), '{}') as down
        from (select name, row_number() over (order by name collate "C")::int - 1 as place from unnest(c.nodes) name) p) n
where (c.fleet, c.unit) = (s.fleet, s.unit)
    and (s.outages is not null and s.outages_changed = s.changed and s.outages_up = s.up) is not true;

-- The logs of groups had no minimum before 0.8.0.
update machine_group set outages = (outages::jsonb || '{"needed": 1}')::text where outages::jsonb -> 'needed' is null;

alter table cluster_state
    drop column outages_changed,
    drop column outages_up,
    drop column lost_since,
    drop column lost_minutes,
    drop column losses,
    drop column pool_losses,
    drop column down_max,
    drop column restart_position,
    drop column restart_from,
    drop column restart_to;
