# The fleet of rings.yaml, with an update that crashes the ERP servers. docs/bad-update.md shows how far it gets.
fleet: bad-update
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
scenario:
  from: 2026-10
  faulty: ["KB5126646@erp"]
  expect: {harmed: 1}
