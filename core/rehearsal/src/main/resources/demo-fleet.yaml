# The fleet of `hotfleet demo`. It begins in October 2026, with September's baseline.
fleet: demo
defaults:
  product: windows-server-2025
  hotpatching: enabled          # the prerequisites that this file omits are met
  kb: KB5122871
  window: {day: wednesday, start: "22:00", hours: 6, zone: Europe/Berlin}
clusters:
  - name: sql
    nodes: 4
    witness: cloud
    window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
  - name: files
    nodes: 2
    witness: disk
    window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
servers:
  - name: canary                # the test server
    roles: [web-server]
    window: {day: wednesday, start: "09:00", hours: 6, zone: Europe/Berlin}
  - name: web-[01-11]
    roles: [web-server]
  - name: legacy-[1-2]
    vbs: configured
    roles: [erp]
policy:
  rings:
    - {name: test, machines: [canary], soak: 8h}
    - {name: pilot, share: 10%, perRole: 1, soak: 1d}
    - {name: broad, share: 100%, batch: 50%, batchSoak: 1h}
  failureGate: {number: 0}
  onFailure: undo
