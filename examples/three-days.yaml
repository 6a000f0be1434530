# 60 servers that get each month's update within three days; see docs/deadlines.md.
#   hotfleet plan examples/three-days.yaml --month 2026-12
fleet: three-days
defaults:
  product: windows-server-2025
  hotpatching: enabled          # the prerequisites that this file omits are met
  kb: up-to-date
  window: {day: thursday, start: "22:00", hours: 6, zone: Europe/Berlin}
clusters:
  - {name: hv, nodes: 4, witness: cloud}
  - {name: sql, nodes: 2, witness: cloud}
servers:                        # the 24 servers without VBS get the cumulative update, and restart every month
  - name: test-[1-3]
    window: {day: wednesday, start: "08:00", hours: 4, zone: Europe/Berlin}
  - name: test-4
    vbs: configured
    window: {day: wednesday, start: "08:00", hours: 4, zone: Europe/Berlin}
  - name: dc-1
    roles: [domain-controller]
    vbs: configured
    window: {day: wednesday, start: "22:00", hours: 6, zone: Europe/Berlin}
  - name: app-[01-03]
    window: {day: wednesday, start: "22:00", hours: 6, zone: Europe/Berlin}
  - name: legacy-[01-02]
    vbs: configured
    window: {day: wednesday, start: "22:00", hours: 6, zone: Europe/Berlin}
  - {name: "dc-[2-4]", roles: [domain-controller], vbs: configured}
  - {name: "app-[04-27]"}
  - {name: "legacy-[03-19]", vbs: configured}
neverTogether:
  - {name: dcs, kind: domain-controllers, machines: [dc-1, dc-2, dc-3, dc-4]}
policy:
  deadline: 3d
  hotpatchWindow: ignore
  otherUpdates: report          # another tool installs .NET; the default lets it wait for the next restart
  rings:
    - {name: test, machines: ["test-*"], soak: 8h}
    - {name: pilot, machines: [dc-1, "app-[01-03]", "legacy-[01-02]"], soak: 16h}
    - {name: broad, share: 100%}
