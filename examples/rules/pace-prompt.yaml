# The fleet of pace.yaml with the two additional windows of the prompt pace.
fleet: pace-prompt
zone: Europe/Berlin
defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00"}
servers:
  - {name: "web-[1-6]"}
policy:
  hotpatchWindow: mon-fri 18:00-23:00
  rings:
    - {name: pilot, machines: [web-1], extraWindow: tuesday 19:00-23:00, soak: 2d}
    - {name: broad, share: 100%}
