# A test server, a pilot for each role, and the rest. docs/rings.md follows an update through them.
fleet: rings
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
