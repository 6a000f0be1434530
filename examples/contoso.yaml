# An example fleet: a SQL Server cluster of four nodes, 120 web servers, and ten old machines on which VBS is configured
# but not running. A fact that is omitted is assumed to pass its gate.
fleet: contoso
defaults:                       # a cluster or a server can override any of these
  product: windows-server-2025  # windows-server-2025 | windows-server-2022-azure-edition | windows-11-24h2 | windows-server-2022
  hotpatching: enabled          # the prerequisites that this file omits are met
  edition: datacenter
  platform: on-premises
  cores: 16
  firmware: uefi-secure-boot
  vbs: running
  arc: connected
  licence: enabled
  optIn: true
  kb: KB5048794                 # the release that is installed when the period starts
  roles: []
clusters:
  - name: sql-ag-01
    nodes: 4                    # sql-ag-01-1 to sql-ag-01-4
    witness: cloud
    clusteredRoles: 4
    window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
servers:
  - name: web-[001-120]         # standalone servers; the range stands for 120 names
    edition: standard
    cores: 8
  - name: legacy-[01-10]
    vbs: configured
assumptions:
  hotpatchInstall: 2m
  cumulativeInstall: 25m
  restart: {fixed: 8m}          # exactly 8 minutes; a plain 8m is the median of a random duration
  drainPerRole: 20s
  otherRestartsPerYear: 0
