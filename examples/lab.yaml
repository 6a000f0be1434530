# Two servers for docs/kubectl.md. web-1 cannot take a hotpatch yet, and is updated first.
fleet: lab
defaults:
  product: windows-server-2025
  hotpatching: enabled          # the prerequisites that this file omits are met
  kb: up-to-date
  cores: 16
  window: {day: wednesday, start: "22:00", hours: 6, zone: UTC}
servers:
  - {name: web-1, vbs: "off", arc: none, licence: disabled}
  - {name: web-2}
policy:
  approvalRequired: true        # each month waits for you
  rings:
    - {name: test, machines: [web-1], soak: 2h}
    - {name: broad, share: 100%}
