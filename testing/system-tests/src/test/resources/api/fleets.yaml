# What exists before requests are generated: by service, the body of a PUT to each path below /api/v1/fleets.
licensing-service:
  live: {clock: {at: "2025-01-14T17:50:00Z", factor: 0}}
  july: {clock: {at: "2025-07-09T00:00:00Z", factor: 0}}
  live/machines:
    - {machine: web-001, facts: {product: windows-server-2025, edition: standard, platform: on-premises, cores: 8}}
    - {machine: sql-1, cluster: sql, facts: {product: windows-server-2025, optIn: true, roles: [wsus]}}
  july/machines:
    - {machine: web-001, facts: {product: windows-server-2025, vbs: configured, licence: enabled}}
patch-service:
  live: {clock: {at: "2025-01-15T00:00:00Z", factor: 0}}
  july: {strategy: HOTPATCH, clock: {at: "2025-07-09T00:00:00Z", factor: 0}}
  live/clusters:
    - {cluster: sql, witness: cloud, nodes: [sql-1, sql-2]}
  live/machines:
    - {machine: web-001, product: windows-server-2025, kb: KB5048794}
    - {machine: sql-1, product: windows-server-2025, cluster: sql}
    - {machine: sql-2, product: windows-server-2025, cluster: sql}
  july/machines:
    - {machine: web-001, product: windows-server-2025}
node-simulator:
  live: {from: "2025-01-15T00:00:00Z", patchFleet: live, nodes: [{names: web-001}, {names: "sql-[1-2]"}]}
  july:
    from: "2025-07-09T00:00:00Z"
    nodes: [{names: web-001}, {names: sql-1}]
    events: [{at: "2025-08-12T18:00:00Z", offer: KB5064010}]
