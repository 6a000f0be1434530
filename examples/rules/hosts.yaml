# Two hosts with one domain controller each. docs/hosts.md explains their night.
fleet: hosts
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
servers:
  - {name: "hv-[1-2]", roles: [hyper-v]}
  - {name: dc-1, roles: [domain-controller], runsOn: hv-1}
  - {name: dc-2, roles: [domain-controller], runsOn: hv-2}
scenario: {from: 2026-10}
