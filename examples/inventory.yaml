# The exports in examples/inventory/, written as a fleet file. Both describe the same fleet. Facts that the exports lack
# are written as unknown here, because a rehearsal assumes that a fact which a fleet file omits passes its gate.
fleet: inventory
defaults:
  product: windows-server-2025
  edition: standard
  platform: on-premises
  installOption: core
  image: unknown
  hotPatchTable: on
  patchMode: unknown
  extension: unknown
  policy: unknown
  cores: 8
  kb: KB5048794
clusters:
  - name: SQL-AG-01
    edition: datacenter
    installOption: desktop
    cores: 16
    nodes: ["SQL-N[1-4]"]
    witness: cloud
    dynamicQuorum: true
    storageSpacesDirect: false
    clusteredRoles: [{type: file-server, count: 1}, {type: generic, count: 1}, {type: sql-fci, count: 2}]
servers:
  - name: WEB-[01-02]
  - {name: WEB-03, optIn: false, kb: KB5048667}     # installed the cumulative update of December 2024
  - {name: WEB-04, firmware: unknown, optIn: unknown}
  - name: APP-01                                    # VBS is configured but not running; Secure Boot is off
    installOption: desktop
    firmware: uefi
    vbs: configured
    hotPatchTable: off
    licence: disabled
    optIn: unknown
    kb: KB5048667
  - name: FS-01                                     # BIOS firmware cannot run VBS
    installOption: desktop
    firmware: bios
    vbs: off
    hotPatchTable: unknown
    licence: disabled
    optIn: unknown
    updateSource: unknown
    kb: KB5048667
  - name: DC-01                                     # not in Resource Graph, and its Arc agent is disconnected
    platform: unknown
    firmware: unknown
    hotPatchTable: off
    arc: disconnected
    licence: unknown
    optIn: unknown
    updateSource: wsus
    kb: KB5048667
  - name: CLOUD-01
    edition: datacenter
    platform: other-cloud
    installOption: unknown
    firmware: unknown
    hotPatchTable: unknown
    updateSource: unknown
    chpe: unknown
    cores: 4
  - name: OLD-01
    product: windows-server-2022
    edition: standard
    platform: on-premises
    installOption: unknown
    firmware: unknown
    vbs: unknown
    hotPatchTable: unknown
    licence: disabled
    optIn: unknown
    updateSource: unknown
    chpe: unknown
    kb: KB5048654
# The exports propose this group, because the names of its servers are similar.
neverTogether:
  - {name: names.web, machines: [WEB-01, WEB-02, WEB-03, WEB-04], maxUnavailable: 50%, proposed: true}
