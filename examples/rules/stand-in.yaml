# The fleet of rings.yaml, whose only ERP pilot has a full disk. docs/rules.md explains who takes its place.
fleet: stand-in
defaults: {product: windows-server-2025, kb: up-to-date, window: "daily 22:00-04:00 Europe/Berlin"}
servers:
  - {name: test-1}
  - {name: "web-[1-3]", roles: [web-server]}
  - {name: "erp-[1-3]", roles: [erp]}
policy:
  rings:
    - {name: test, machines: ["test-*"], soak: 1d}
    - {name: pilot, share: 5%, perRole: 1, soak: 2d}
    - {name: broad, share: 100%}
events:
  - {from: 2026-10-14T10:00:00Z, to: 2026-10-20T10:00:00Z, machine: erp-3, fault: disk-full}
scenario: {from: 2026-10}
