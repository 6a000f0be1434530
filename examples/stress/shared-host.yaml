# A guest cluster with two of its three nodes on the fleet's only host.
# Nothing has to fail: the host's own restart takes both down, and the quorum with them.
fleet: shared-host
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
clusters:
  - {name: sql, nodes: 3, witness: cloud}
servers:
  - {name: hv-1, window: "sunday 10:00-14:00 Europe/Berlin"}
failsTogether:
  - {name: guests-of-hv-1, machines: [sql-1, sql-2], host: hv-1}
