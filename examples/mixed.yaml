# A varied fleet of 151 machines: three clusters, all four products, machines that different gates block, machines with
# unknown facts, two rings, and a few events that disturb the year.
fleet: mixed
defaults:
  product: windows-server-2025
  hotpatching: enabled
  edition: standard
  cores: 16
  window: {day: sunday, start: "01:00", hours: 5, zone: Europe/Berlin}
clusters:
  - name: hv-01                                   # two nodes without a witness
    nodes: 2
    edition: datacenter
    cores: 32
    witness: none
    clusteredRoles: [{type: hyper-v, count: 40}]
    window: {day: saturday, start: "20:00", hours: 8, zone: Europe/Berlin}
  - name: sql-01
    edition: datacenter
    nodes: ["sql-01-[1-3]", {name: sql-01-4, vbs: configured}]
    witness: cloud
    clusteredRoles: [{type: sql-ag, count: 6}, {type: sql-fci, count: 2}]
    window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
  - name: files
    nodes: [files-a, files-b, {name: files-c, firmware: uefi, vbs: off}]
    witness: file-share
    witnessHost: dc-01                            # never restarts together with a node of this cluster
    clusteredRoles: [{type: file-server, count: 3}]
    window: {day: sunday, start: "23:30", hours: 4, zone: America/New_York}
servers:
  - name: web-[001-060]
    cores: 8
  - name: app-[01-20]
  - {name: "dc-[01-04]", roles: [domain-controller], window: {day: wednesday, start: "03:00", hours: 3, zone: UTC}}
  - {name: wsus-01, roles: [wsus]}
  - {name: "legacy-[01-08]", vbs: configured}     # VBS is enabled by policy, but not running
  - {name: "bios-[01-04]", firmware: bios, vbs: off}
  - {name: "branch-[01-05]", arc: disconnected}
  - {name: "new-[01-05]", licence: disabled, optIn: false}
  - {name: "paused-[01-03]", optIn: false}        # licensed, but hotpatching is switched off
  - {name: "drift-[01-04]", kb: KB5048667}        # installed the cumulative update of December 2024
  - {name: "behind-wsus-[01-02]", updateSource: wsus}
  - {name: lab-01, osBuild: preview}
  - {name: small-01, edition: essentials}
  - {name: "found-[01-06]", edition: unknown, vbs: unknown, licence: unknown, optIn: unknown}
  - {name: "az-[01-08]", product: windows-server-2022-azure-edition, cores: 4}
  - {name: az-09, product: windows-server-2022-azure-edition, image: other, cores: 4}
  - {name: az-10, product: windows-server-2022-azure-edition, patchMode: other, cores: 4}
  - {name: "old-[1-3]", product: windows-server-2022}
  - {name: "desk-[1-3]", product: windows-11-24h2, cores: 8}
  - {name: desk-arm, product: windows-11-24h2, chpe: on, cores: 8}
  - {name: desk-pro, product: windows-11-24h2, edition: pro, cores: 8}
neverTogether:                                    # only one machine of a group restarts at a time
  - {name: dcs, kind: domain-controllers, machines: ["dc-[01-04]"]}
assumptions:
  restart: 8m
  roleInterruption: {sql-ag: 8s}
  otherRestartsPerYear: 2
policy:
  outOfBand: hotpatch-only
  ifRestartNeeded: fall-back
  clusterSoak: 30m
  otherUpdates: report
  rings: [{name: canary, share: 5%, soak: 24h}, {name: broad, share: 100%}]
events:
  - {at: "2025-10-25", machine: web-001, install: KB5070881}                      # same build, but leaves the track
  - {from: "2025-04-01", to: "2025-05-20", machine: web-002, offline: true}       # misses a baseline
  - {at: "2025-09-01T08:00Z", machine: app-01, set: {vbs: configured}}
