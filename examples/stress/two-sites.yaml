# A cluster stretched over two sites, with its witness in one of them.
# It survives the loss of any node, but not that of site-a, which has three of the five votes.
fleet: two-sites
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
clusters:
  - {name: sql, nodes: 4, witness: file-share}
failsTogether:
  - {name: site-a, machines: [sql-1, sql-2], witnesses: [sql]}
  - {name: site-b, machines: [sql-3, sql-4]}
