# An example fleet file. It names no installed updates, so it stays valid: each machine is assumed to be up to date.
fleet: woodgrove
defaults:
  product: windows-server-2025
  hotpatching: enabled          # the prerequisites that this file omits are met
  edition: standard
  platform: on-premises
  cores: 16
  firmware: uefi-secure-boot
  vbs: running
  arc: connected
  licence: enabled
  optIn: true
  window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}
clusters:
  - {name: hv, nodes: 4, witness: cloud, edition: datacenter, clusteredRoles: [{type: hyper-v, count: 24}]}
  - {name: sql, nodes: 2, witness: file-share, witnessHost: file-1, clusteredRoles: [{type: sql-ag, count: 2}]}
servers:
  - name: web-[01-24]
  - {name: "file-[1-4]", vbs: "off"}
  - {name: "print-[1-2]", licence: disabled}
  - {name: "erp-[1-3]", product: windows-server-2022}
policy:
  rings:
    - {name: pilot, share: 10%}
    - {name: broad, share: 100%}
