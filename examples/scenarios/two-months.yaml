# Passes. October's baseline restarts the nodes in turn, and one loses power while its peer restarts.
# The last node and the witness keep the quorum. November's hotpatch then needs no restart.
fleet: two-months
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
clusters:
  - {name: sql, nodes: 3, witness: cloud}
events:
  - {whenRestarting: sql-1, machine: sql-2, fault: power-loss}
scenario:
  from: 2026-10
  to: 2026-11
  expect: {quorumLosses: 0, notUpdated: 0, restartsPerMachine: 2}
