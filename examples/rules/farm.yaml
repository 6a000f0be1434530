# Six web servers, of which two may be unavailable at once. docs/clusters.md explains their night.
fleet: farm
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
servers:
  - {name: "web-[1-6]"}
neverTogether:
  - {name: shop, machines: ["web-[1-6]"], maxUnavailable: 2}
scenario: {from: 2026-10}
