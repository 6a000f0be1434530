# The pilots share Saturday with production. docs/pace.md shows what that costs.
fleet: pace
zone: Europe/Berlin
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00"}
servers:
  - {name: "web-[1-6]"}
policy:
  rings:
    - {name: pilot, machines: [web-1], soak: 2d}
    - {name: broad, share: 100%}
