-- A withdrawn command keeps its row, so that a late report can still answer it; the unit's own columns are free for the
-- next command. `withdrawn` is the fleet's minute. While `fenced_until` is set, the machine may be restarting, and no
-- other node of its cluster goes down.
alter table open_command
    add column withdrawn        integer,
    add column fenced_until     integer,
    add column command_at       integer,
    add column command_machine  integer,
    add column command_fix      boolean,
    add column command_kb       text,
    add column command_hotpatch boolean,
    add column command_restart  boolean,
    add column command_roles    smallint,
    add column command_reason   text;

create index open_command_withdrawn on open_command (fleet, unit) where withdrawn is not null;

-- The stable code of a hold's reason; null until the unit is decided again.
alter table unit_hold add column code text;

-- Set for a live machine whose installed update is not in the catalogue: it may already have any release that had
-- appeared by this minute.
alter table machine add column unknown_since integer;

update machine m set unknown_since = f.clock
from fleet f join live_fleet using (fleet), node n
where m.fleet = f.fleet and n.fleet = m.fleet and n.machine = m.machine
  and not exists (select from release r where r.kb = n.kb);

-- A fingerprint of the releases and rules with which all units of the fleet were last decided; null before the first
-- round.
alter table live_fleet add column decided_with text;
