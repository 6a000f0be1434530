# A Hotfleet fleet file. Replace the example machines with your own, then run:
#
#   hotfleet check FILE              which machines can be hotpatched, and what blocks the others
#   hotfleet rehearse FILE           restarts, downtime and cost of the next twelve months
#   hotfleet apply FILE --dry-run    what would change if this became a live fleet
#
# Name inventory exports after FILE to use measured facts. docs/fleet-file.md lists every field.
fleet: my-fleet

# These apply to every machine. A cluster, a server or a single node can override any of them.
defaults:
  product: windows-server-2025      # or windows-server-2022-azure-edition, windows-server-2022, -2019, -2016, windows-11-24h2
  edition: datacenter               # or standard
  platform: on-premises             # or azure, azure-local, other-cloud
  cores: 16
  # Machines are updated and restarted only during their maintenance window.
  # For a monthly window, replace "day" with, for example, "afterPatchTuesday: 10d". Each ring needs a later day
  # than the one before: 1d for the test servers, 3d for the pilots and 10d for the rest. So that you know which
  # servers are pilots, replace that ring's share and perRole with their names: machines: [web-01, dc-01].
  # The zone is a name such as Europe/Berlin or W. Europe Standard Time.
  window: {day: saturday, start: "22:00", hours: 6, zone: UTC}

  # A prerequisite that you leave out is unknown. "enabled" states that hotpatching is switched on in Azure, and that the
  # omitted prerequisites are met; "disabled" states that there is no licence. Uncomment what you know.
  # hotpatching: enabled
  # firmware: uefi-secure-boot      # or uefi, bios
  # vbs: running                    # or configured, off (virtualization-based security)
  # arc: connected                  # or disconnected, none (the Azure Arc agent)
  # licence: enabled                # or disabled (the hotpatch licence in Azure Arc)
  # optIn: true                     # or false (hotpatching is switched on for the machine)
  # updateSource: windows-update    # or wsus
  # kb: unknown                     # the installed update; "hotfleet release list" shows the KB numbers

# The nodes of a failover cluster are updated one at a time, without losing quorum.
clusters:
  - name: sql-01
    nodes: [sql-01a, sql-01b]
    witness: cloud                  # or file-share, disk, none
    clusteredRoles: [{type: sql-fci, count: 2}]
    # witnessHost: dc-01            # for a file-share witness: its server never restarts together with a node
    # storageSpacesDirect: true     # the storage pool has a quorum of its own
    # dynamicQuorum: false          # if you have switched it off in Windows
    # availabilityGroups: [sales]   # SQL Server availability groups

# Stand-alone machines. A range in brackets stands for several.
servers:
  - name: test-[01-02]
    window: {day: wednesday, start: "10:00", hours: 6, zone: UTC}
  - name: web-[01-08]
    roles: [web-server]             # your own roles, such as erp, work too
    edition: standard
    cores: 8
  - name: dc-[01-02]
    roles: [domain-controller]      # known issues of an update often affect only certain roles
    window: {day: sunday, start: "03:00", hours: 3, zone: UTC}

# Only one machine of a group restarts at a time, and only while the others are up.
neverTogether:
  - {name: dcs, kind: domain-controllers, machines: [dc-01, dc-02]}

# The machines in "then" are updated after those in "first" are done and healthy.
# order:
#   - {first: [sql-01], then: ["web-*"]}

# Without a policy, pilots of each role get an update a day before the rest, and a rollout stops when it does harm.
policy:
  # A ring opens when the one before has finished and soaked. Shares are cumulative; docs/rings.md has the details.
  rings:
    - {name: test, machines: ["test-*"], soak: 1d}
    - {name: pilot, share: 5%, perRole: 1}                    # at least one machine of each role
    - {name: broad, share: 100%, batch: 50%, batchSoak: 1h}   # half of the ring at a time

  # These show the defaults. State one only to change it.
  # clusterSoak: 30m                # between two nodes of a cluster; it shrinks by itself only if you leave it out
  # healthFindings: hold            # hold a rollout if updated machines behave worse than the others; or warn
  # whenLate: continue              # a late server in production does not cost a later ring its month; or wait
  # ifRestartNeeded: fall-back      # a machine that cannot take the hotpatch gets the cumulative update; or hold
  # otherUpdates: with-restart      # .NET security updates come with the next update that restarts; or install, or report
  # knownIssues: by-role            # skip a release whose confirmed issue names the server's role; or hold, or warn

  # These are off unless you state them.
  # failureGate: {number: 0}        # stop at a fixed number or share of failures, even if they are a server's own trouble
  # hotpatchWindow: "mon-fri 18:00-23:00 UTC"   # hotpatches need no restart, and may also use these hours (docs/pace.md)

  # These apply only to the live fleet. If you delete one of the first two, "hotfleet apply" keeps its live value.
  # installer: external             # Update Manager or Cluster-Aware Updating installs; the default is hotfleet
  # approvalRequired: true          # each rollout waits until an operator approves it
  # slotsMax: 20                    # how many machines may be updated at the same time
