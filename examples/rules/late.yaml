# The first wave has room for only two of its three servers. docs/rings.md shows what whenLate changes.
fleet: late
zone: Europe/Berlin
defaults: {product: windows-server-2025, kb: up-to-date}
servers:
  - {name: "app-[1-3]", window: "third saturday 22:00-23:30"}
  - {name: "file-[1-2]", window: "fourth saturday 22:00-04:00"}
neverTogether:
  - {name: app, machines: ["app-[1-3]"]}
policy:
  rings:
    - {name: wave-1, machines: ["app-*"], pilot: false, soak: 1d}
    - {name: wave-2, share: 100%}
