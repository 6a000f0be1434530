-- Forms that releases before 0.9.0 stored, for PresentFormsMigrationTest.
set constraints all immediate;

insert into fleet (id, definition, releases, started, clock, topology, ringed)
values ('live', '{"policy": {"placements": [{"kind": "runs-on", "name": "ESX-1", "machines": ["gäst"]}], "rings": [
            {"name": "test", "sharePercent": 5.0, "soakMinutes": 60, "assigned": ["a"], "perRole": 1},
            {"name": "broad", "sharePercent": 100.0, "soakMinutes": 0}]}}', '[]', 0, 500, 3, 3),
       ('stepped', '{"strategy": "HOTPATCH", "from": "2025-01", "to": "2025-12"}', '[]', 28928160, 28928220, 3, 3),
       ('r0123456789ab-HOTPATCH', '{}', '[]', 0, 0, 3, 3);
insert into live_fleet (fleet, real_ms, fleet_ms, factor, predates_reported_roles) values (1, 0, 0, 1, true);
insert into applied_values values (1, '{"witness sql": 1, "policy rings": ${rings}}');

insert into machine (fleet, machine, name, unit, product, roles, fingerprint)
select fleet, 1, 'a', 1, 'server', '', '' from fleet;
insert into unit (fleet, unit, ring, at, rested_from, settled, live) select fleet, 1, 0, 0, 0, 0, fleet = 1 from fleet;
insert into node (fleet, machine, seq, kb, online, fix, failures, retry_at, restarts, hotpatches, down_seconds, hooks, patch_kib, retained_kib)
select fleet, 1, 1, 'KB2', true, 0, 0, 0, 2, 0, 0, 0, 0, 0 from fleet;

insert into history (fleet, seq, state, machine, at, outcome, fix, roles, drain_seconds, install_seconds, down_seconds,
                     track_moved, hooks, patch_kib, retained_kib)
select *, 1, 100, 1, false, 0, 0, 0, 0, false, 0, 0, 0
from (values (1, 1, 'present; build 26100.2894'), (1, 2, 'node b is Down'), (1, 3, 'stop error'), (1, 4, 'anything else'),
             (2, 1, null), (3, 1, null)) report;

-- Without a witness, the cluster has been stopped since it lost node a at minute 500. That was its third loss of quorum.
insert into cluster (fleet, unit, name, witness, roles, nodes, fingerprint) values (1, 1, 'sql', 'none', '{}', '{b,a}', '');
insert into cluster_state (fleet, unit, nodes, witness, up, votes, witness_votes, basis, basis_witness, changed, running,
                           lost_since, lost_minutes, losses, down_max, work, work_window, overruns)
values (1, 1, 2, false, 2, 1, false, 3, false, 500, false, 500, 70, 3, 2, 0, 0, 0);

insert into machine_group (fleet, name, kind, machines, outages) values (1, 'web', 'general', '{a}', '{"log": null}');

-- The month was aborted after its out-of-band release had appeared, and no ring was recorded as open.
insert into release (product, kb, month, release_date, kind, planned, restart, track, imported)
values ('server', 'KB3', '1970-01', '1970-01-03', 'OUT_OF_BAND', false, 'ALWAYS', 'BREAKS', false);
insert into rollout (fleet, rollout, product, month, appeared, state, started, changed, version, accepted)
values (1, 'january', 'server', '1970-01', 10, 'ABORTED', 10, 5000, 1, '{}');
