# A cluster, and the server of its witness. docs/clusters.md explains their night.
fleet: cluster
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
clusters:
  - {name: sql, nodes: 2, witness: file-share, witnessHost: fs-1}
servers:
  - {name: fs-1}
scenario: {from: 2026-10}
