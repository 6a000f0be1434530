# A fleet to apply: two clusters and 14 stand-alone servers, all up to date and with a maintenance window.
#   hotfleet apply --simulate examples/fabrikam.yaml
fleet: fabrikam
defaults:
  product: windows-server-2025
  hotpatching: enabled          # the prerequisites that this file omits are met
  kb: up-to-date                # or one-month-behind, or a KB number
  window: {day: wednesday, start: "22:00", hours: 6, zone: Europe/Berlin}
clusters:
  - name: sql                   # sql-1 to sql-4
    nodes: 4
    witness: cloud
    window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
  - name: files
    nodes: 2
    witness: disk
    window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
servers:
  - name: web-[01-02]           # the test servers
    roles: [web-server]
    window: {day: wednesday, start: "09:00", hours: 6, zone: Europe/Berlin}
  - name: web-[03-12]
    roles: [web-server]
  - name: legacy-[1-2]          # VBS is not running, so they get the cumulative update and restart
    vbs: configured
    roles: [erp]
policy:
  rings:
    - {name: test, machines: ["web-[01-02]"], soak: 8h}
    - {name: pilot, share: 10%, perRole: 1, soak: 1d}
    - {name: broad, share: 100%, batch: 50%, batchSoak: 1h}
