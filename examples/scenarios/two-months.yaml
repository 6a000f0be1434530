# Passes, with the default policy. October's baseline restarts a pilot first, and a week later the nodes in turn.
# One loses power while its peer restarts, and the last node and the witness keep the quorum.
# The application stops only while one of its own servers restarts. November's hotpatches need no restart.
fleet: two-months
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
clusters:
  - {name: sql, nodes: 3, witness: cloud}
servers:
  - {name: erp-app, application: erp, needs: [sql]}
  - {name: erp-web, application: erp, needs: [erp-app]}
events:
  - {whenRestarting: sql-1, machine: sql-2, fault: power-loss}
scenario:
  from: 2026-10
  to: 2026-11
  expect: {restartsPerMachine: 2}
