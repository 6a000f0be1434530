-- `offline_seq`: the number of the OFFLINE report for which the machine is down; only later signs bring it back.
-- `restarting`: it fell silent with a command or a slot, and has its reboot timeout until it is seen again.
-- `awaited`: its unit is held until its next heartbeat.
alter table heartbeat
    add column offline_seq integer,
    add column restarting  boolean not null default false,
    add column awaited     boolean not null default false;

-- The instances that receive heartbeats; each updates its row once a second. It has listened without an outage since
-- `since_ms` and without a stall since `resumed_ms`, and what it received in the last `lag_ms` may be unwritten.
-- `alive_at` is the database's time; a row that is older than `stall_after` is that of an instance that stands still or
-- is gone.
create table listener (
    instance    uuid primary key,
    alive_at    timestamptz not null,
    stall_after interval    not null,
    since_ms    bigint      not null,
    resumed_ms  bigint      not null,
    lag_ms      bigint      not null
) with (fillfactor = 50);

-- One row, for all instances together. While none of them listens, both times are 2^62: later than any heartbeat.
create view observation as
select coalesce(max(since_ms), 1::bigint << 62) as since_ms, coalesce(max(resumed_ms), 1::bigint << 62) as resumed_ms,
       coalesce(max(lag_ms), 0) as lag_ms
from listener where alive_at + stall_after > now();
