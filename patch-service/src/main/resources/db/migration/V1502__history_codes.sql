-- Reports that were stored with their text alone get the code and the cause that this text stands for.
update history h set code = meant.code
from (
    select state, case
        when bare = 'present' then 'PRESENT'
        when bare = 'present; fixed' then 'PRESENT_AND_FIXED'
        when bare = 'rolled-back' then 'ROLLED_BACK'
        when bare = 'restarted without a command' then 'UNPROMPTED_RESTART'
        when bare = 'uninstalled' or bare like 'uninstalled;%' then 'UNINSTALLED'
        when bare like 'health check failed: %' then 'HEALTH_CHECK_FAILED'
        when bare like 'the cluster is not ready: %'
            or bare ~ '^(node \S+ is (Down|Joining)|the witness .+ is not online|virtual disk .+ is being repaired)$'
            then 'CLUSTER_NOT_READY'
        when bare like 'not removable; %' then 'NOT_REMOVABLE'
        when bare like 'not offered by the update source%' then 'NOT_OFFERED'
        end as code
    from (select distinct state from history where code is null) texts,
        regexp_replace(state, '; build [0-9]{1,6}\.[0-9]{1,6}$', '') bare) meant
where h.code is null and h.state = meant.state and meant.code is not null;

update history set cause = case state when 'stop error' then 'STOP_ERROR' else 'POWER_LOSS' end
where cause is null and state in ('stop error', 'power loss');
