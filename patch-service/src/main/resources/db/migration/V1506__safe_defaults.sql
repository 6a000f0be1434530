-- Stored fleets get the policy's defaults wherever they omit a value. Nothing new is installed, and no machine waits for
-- an answer that nobody was asked for.

-- Java's String.hashCode, for ASCII.
create function pg_temp.checksum(value text) returns integer language plpgsql immutable as $$
declare
    total bigint := 0;
    letter text;
begin
    foreach letter in array string_to_array(value, null) loop
        total := (total * 31 + ascii(letter)) & 4294967295;
    end loop;
    return total::bit(32)::integer;
end $$;

-- A missing witness was stored as none, so none may be an assumption. So may the place of a share without a server.
alter table cluster add column witness_source text not null default 'STATED';
update cluster set witness_source = 'ASSUMED' where witness = 'none' or (witness = 'file-share' and witness_host is null);

-- `upgrade_notes` has the names of UpgradeNotice.Note.
alter table live_fleet add column upgraded_at timestamptz, add column upgrade_notes text[] not null default '{}';

-- The soak of 0 and the single ring were stored in place of an omission. They were edited if they differ from what the
-- last declaration wrote or, without one, from what the fleet was created with.
create temporary table former as
with stored as (
    select fleet, coalesce(edited, definition)::jsonb as whole, coalesce(edited, definition)::jsonb -> 'policy' as policy,
           definition::jsonb -> 'policy' as created, declared_policy::jsonb as declared, checksums::jsonb as sums
    from fleet join live_fleet using (fleet) left join applied_values using (fleet))
select fleet, whole, policy, declared is not null as was_applied, whole -> 'clock' is null as is_real,
       policy ->> 'clusterSoakMinutes' = '0' and declared ->> 'clusterSoakMinutes' is null
           and coalesce((sums ->> 'policy clusterSoak')::integer = pg_temp.checksum('0'), created ->> 'clusterSoakMinutes' = '0')
           as omits_soak,
       policy -> 'rings' in ('[{"name": "all", "sharePercent": 100, "soakMinutes": 0}]', '[{"name": "broad", "sharePercent": 100, "soakMinutes": 0}]')
           and declared ->> 'rings' is null
           and coalesce((sums ->> 'policy rings')::integer = pg_temp.checksum(format(
               '[Ring[name=%s, sharePercent=100.0, soakMinutes=0, machines=[], roles=[], assigned=null, perRole=null, batchPercent=null, batchSoakMinutes=null]]',
               policy #>> '{rings,0,name}')), created -> 'rings' = policy -> 'rings')
           -- A ring that something names was chosen, and new pilots would lack its window, freeze or hold.
           and not jsonb_path_exists(policy, '$.ringWindows.*') and not jsonb_path_exists(policy, '$.extraWindows.*')
           and not jsonb_path_exists(policy, '$.freezes[*].ring')
           and not exists (select from hold where hold.fleet = stored.fleet and ring is not null)
           as omits_rings,
       policy ->> 'installer' = 'external' and whole -> 'clock' is null
           and not exists (select from heartbeat where heartbeat.fleet = stored.fleet and seen_ms <> 0)
           as lacks_agents
from stored where policy is not null;

update fleet f
set topology = topology + 1, edited = (
    jsonb_set(whole, '{policy}',
        (jsonb_build_object('otherUpdates', 'report') || jsonb_strip_nulls(policy))
            - array_remove(array[case when omits_soak then 'clusterSoakMinutes' end, case when omits_rings then 'rings' end], null))
        - array_remove(array[case when lacks_agents then 'heartbeatSeconds' end], null))::text
from former where former.fleet = f.fleet;

-- A value without a checksum counts as applied at its default.
update applied_values a
set checksums = ((checksums::jsonb - array_remove(array[
        case when omits_soak then 'policy clusterSoak' end,
        case when omits_rings then 'policy rings' end,
        case when policy ->> 'healthFindings' is null then 'policy healthFindings' end,
        case when policy ->> 'whenLate' is null then 'policy whenLate' end], null))
    || case when policy ->> 'otherUpdates' is null
            then jsonb_build_object('policy otherUpdates', pg_temp.checksum('REPORT')) else '{}' end)::text
from former where former.fleet = a.fleet;

-- A rollout that has begun keeps its one ring. The first three texts are those of an empty clearance.
update rollout r
set clearance = case when clearance = '{}' then '{RING,-1,2147483647}' else clearance end || '{ONE_RING,"",""}'::text[]
from former where former.fleet = r.fleet and omits_rings;

update live_fleet l
set heartbeat_seconds = case when lacks_agents then null else heartbeat_seconds end,
    upgraded_at = now(),
    upgrade_notes = case when is_real then array_remove(array[
        case when omits_rings then 'PILOTS' end,
        case when omits_soak then 'CLUSTER_SOAK' end,
        case when policy #>> '{failureGate,auto}' is distinct from 'true' then 'GATE' end,
        case when policy ->> 'healthFindings' is null then 'FINDINGS' end,
        case when policy ->> 'whenLate' is null and jsonb_array_length(policy -> 'rings') > 1 then 'LATE_RINGS' end,
        case when policy ->> 'otherUpdates' is null and policy ->> 'installer' is distinct from 'external' then 'OTHER_UPDATES' end,
        case when policy -> 'ringWindows' is null and exists (
            select from machine m left join cluster c using (fleet, unit)
            where m.fleet = l.fleet and m.window_text is null and c.window_text is null) then 'ANY_TIME' end,
        case when policy ->> 'zone' is null and (
            exists (select from machine m where m.fleet = l.fleet and window_text like '%UTC%')
            or exists (select from cluster c where c.fleet = l.fleet and window_text like '%UTC%')) then 'UTC' end,
        case when exists (select from cluster c where c.fleet = l.fleet and witness_source = 'ASSUMED') then 'WITNESS' end,
        case when was_applied then 'FACTS' end,
        case when heartbeat_seconds is null and policy ->> 'installer' is distinct from 'external' then 'HEARTBEATS' end], null)
        else '{}' end
from former where former.fleet = l.fleet;

drop table former;
drop function pg_temp.checksum;
