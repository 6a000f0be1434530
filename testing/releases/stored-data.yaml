# What `record` stores with a release, and what it reads back. Step.java in the system tests lists the fields of a step.
# Every clock stands still when the databases are dumped, or its fleet is paused, so the data opens the same on any later date.

write:
  - {run: token --role viewer --days 366 --name kept, keep: {token: /body}}
  - {run: token --role viewer --days 366 --name revoked, keep: {revoked: /body}}
  - {run: token --list, keep: {revokedId: /body}, match: '(?m)^(\S+) .* revoked$'}
  - {run: 'token --revoke ${revokedId}'}

  # an imported release, of a product that no other step uses
  - call: patch-service POST /api/v1/releases
    retry: true
    body:
      - {product: windows-server-2022-azure-edition, month: 2031-03, releaseDate: 2031-03-11, kind: CUMULATIVE, kb: KB9100001, build: 20348, revision: 9001,
         planned: false, restart: ALWAYS, track: BREAKS, confidence: assumed, source: compatibility test, note: 'Größe: "1"'}

  # licensing-service: a live fleet and onboarding tokens
  - {call: licensing-service PUT /api/v1/fleets/hotpatching, retry: true, body: {clock: {at: 2025-02-11T17:00:00Z, factor: 0}}}
  - call: licensing-service PUT /api/v1/fleets/hotpatching/machines
    retry: true
    body:
      - {machine: web-1, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: web-2, facts: {product: windows-server-2025, edition: datacenter, platform: on-premises, osBuild: released, installOption: core,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 16, kb: KB5050009, roles: []}}
  - {call: licensing-service PUT /api/v1/fleets/onboarding, body: {clock: {at: 2025-02-11T17:00:00Z, factor: 0}}}
  - {call: licensing-service POST /api/v1/fleets/onboarding/onboarding-tokens, body: {label: kept, validHours: 8760, usesMax: 5}, keep: {secret: /body/secret}}
  - {call: licensing-service POST /api/v1/fleets/onboarding/onboarding-tokens, body: {label: revoked, validHours: 8760}, keep: {revokedSecret: /body/secret, id: /body/token/id}}
  - {call: 'licensing-service DELETE /api/v1/fleets/onboarding/onboarding-tokens/${id}'}
  - call: licensing-service POST /api/v1/connect
    headers: {Authorization: 'Bearer ${secret}'}
    body: {hardwareId: 4C4C4544-0001-4000-8000-000000000001, machine: app-1, facts: {product: windows-server-2025, vbs: configured}}

  # patch-service: a cumulative rollout over a cluster, stopped after its first node
  - call: patch-service PUT /api/v1/fleets/restarting
    retry: true
    body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T17:59:00Z, factor: 0}, policy: {failureGate: {number: 1}}}
  - call: patch-service PUT /api/v1/fleets/restarting/clusters
    retry: true
    body: [{cluster: sql, witness: cloud, clusteredRoles: [{type: sql-ag, count: 2}], nodes: [sql-1, sql-2, sql-3]}]
  - call: patch-service PUT /api/v1/fleets/restarting/machines
    retry: true
    body:
      - {machine: sql-1, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-3, product: windows-server-2025, kb: KB5050009, cluster: sql}
  - {call: patch-service PUT /api/v1/fleets/restarting/clock, body: {factor: 60}}
  - call: patch-service GET /api/v1/fleets/restarting/changes
    until: {/body/items/0: '*'}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - call: patch-service POST /api/v1/fleets/restarting/reports
    body: '[{"machine": "${machine}", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "downSeconds": 1, "vbs": "running"}]'
  - {call: 'patch-service GET /api/v1/fleets/restarting/changes?after=${id}', until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/restarting/clock, body: {factor: 0}}
  - {call: patch-service GET /api/v1/fleets/restarting/rollouts/2025-02-windows-server-2025, until: {/body/done: 1}}

  # a hotpatch rollout, stopped after its first machine
  - {call: patch-service PUT /api/v1/fleets/hotpatching, retry: true, body: {strategy: HOTPATCH, clock: {at: 2025-02-11T17:59:00Z, factor: 0}}}
  - call: patch-service PUT /api/v1/fleets/hotpatching/machines
    body:
      - {machine: web-1, product: windows-server-2025, kb: KB5050009, eligible: true}
      - {machine: web-2, product: windows-server-2025, kb: KB5050009, eligible: true}
  - {call: patch-service GET /api/v1/fleets/hotpatching/entitlements, until: {/body/items/0/spans/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/hotpatching/clock, body: {factor: 60}}
  - call: patch-service GET /api/v1/fleets/hotpatching/changes
    until: {/body/items/1/package: HOTPATCH}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine, digest: /body/items/1/packageDigest}
  - call: patch-service POST /api/v1/fleets/hotpatching/reports
    body: '[{"machine": "${machine}", "seq": 1, "command": ${id}, "kb": "KB5052105", "outcome": "INSTALLED", "vbs": "running", "hooks": 11}]'
  - {call: patch-service GET /api/v1/fleets/hotpatching/rollouts/2025-02-windows-server-2025, until: {/body/done: 1}}
  - {call: patch-service PUT /api/v1/fleets/hotpatching/clock, body: {factor: 0}}

  # a fleet with windows and a release of its own
  - call: patch-service PUT /api/v1/fleets/planned
    retry: true
    body:
      strategy: HOTPATCH
      clock: {at: 2025-01-01T00:00:00Z, factor: 0}
      policy: {rings: [{name: canary, sharePercent: 5, soakMinutes: 1440}, {name: broad, sharePercent: 100, soakMinutes: 0}]}
      releases:
        - {product: windows-server-2025, month: 2025-05, releaseDate: 2025-05-20, kind: BASELINE, kb: KB9000001, build: 26100, revision: 4200,
           planned: false, restart: ALWAYS, track: SETS, baseline: KB9000001, confidence: assumed, source: what-if}
  - call: patch-service PUT /api/v1/fleets/planned/clusters
    retry: true
    body: [{cluster: files, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}, nodes: [files-1, files-2]}]
  - call: patch-service PUT /api/v1/fleets/planned/machines
    retry: true
    body: [{machine: wsus-1, product: windows-server-2025, kb: KB5048794, roles: [wsus], window: {day: sunday, start: '02:00', hours: 4, zone: UTC}}]
  - {call: patch-service PUT /api/v1/fleets/onboarding, body: {clock: {at: 2025-02-01T00:00:00Z, factor: 0}, policy: {approvalRequired: true}}}
  - {call: patch-service PUT /api/v1/fleets/onboarding/holds/accounts, body: {reason: annual accounts}}

  # an undo on a cluster: one node has removed the hotpatch, one has its command, and one waits
  - {call: patch-service PUT /api/v1/fleets/undoing, body: {strategy: HOTPATCH, clock: {at: 2025-02-11T19:00:00Z, factor: 60}}}
  - {call: patch-service PUT /api/v1/fleets/undoing/clusters, body: [{cluster: hv, witness: cloud, nodes: [hv-1, hv-2, hv-3]}]}
  - call: patch-service PUT /api/v1/fleets/undoing/machines
    body:
      - {machine: hv-1, product: windows-server-2025, kb: KB5050009, cluster: hv}
      - {machine: hv-2, product: windows-server-2025, kb: KB5050009, cluster: hv}
      - {machine: hv-3, product: windows-server-2025, kb: KB5050009, cluster: hv}
  - {call: patch-service GET /api/v1/fleets/undoing/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - call: patch-service POST /api/v1/fleets/undoing/reports
    headers: {Hotfleet-Capabilities: uninstall}
    body:
      - {machine: hv-1, seq: 1, kb: KB5052105, outcome: INSTALLED, vbs: running}
      - {machine: hv-2, seq: 1, kb: KB5052105, outcome: INSTALLED, vbs: running}
      - {machine: hv-3, seq: 1, kb: KB5052105, outcome: INSTALLED, vbs: running}
  - {call: patch-service GET /api/v1/fleets/undoing/rollouts/2025-02-windows-server-2025, until: {/body/state: FINISHED}}
  - {run: rollout undo undoing KB5052105 --reason crashes --yes}
  - call: patch-service GET /api/v1/fleets/undoing/changes
    headers: {Hotfleet-Capabilities: uninstall}
    until: {/body/items/0/action: UNINSTALL}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - call: patch-service POST /api/v1/fleets/undoing/reports
    headers: {Hotfleet-Capabilities: uninstall}
    body: '[{"machine": "${machine}", "seq": 2, "command": ${id}, "kb": "KB5052105", "outcome": "RESTARTED", "downSeconds": 1, "vbs": "running"}]'
  - {call: 'patch-service GET /api/v1/fleets/undoing/changes?after=${id}', headers: {Hotfleet-Capabilities: uninstall}, until: {/body/items/0/action: UNINSTALL}}
  - {call: patch-service PUT /api/v1/fleets/undoing/clock, body: {factor: 0}}

  # an approved rollout whose update is blocked for its fleet, and an update that is blocked for all fleets
  - {call: patch-service PUT /api/v1/fleets/blocked, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 60}, policy: {approvalRequired: true}}}
  - {call: patch-service PUT /api/v1/fleets/blocked/machines, body: [{machine: app-1, product: windows-server-2025, kb: KB5050009}]}
  - {call: patch-service PUT /api/v1/fleets/blocked/blocks/KB5051987, body: {reason: printing fails}}
  - {call: patch-service GET /api/v1/fleets/blocked/rollouts/2025-02-windows-server-2025, until: {/body/state: HELD}}
  - {call: patch-service PUT /api/v1/fleets/blocked/approvals/2025-02-windows-server-2025, body: {reference: CHG0030017}}
  - {call: patch-service PUT /api/v1/fleets/blocked/clock, body: {factor: 0}}
  - {call: patch-service PUT /api/v1/blocks/KB9100001, body: {reason: stop errors}}

  # two applied fleets, which are still paused: real machines on the real clock, and simulated ones
  - run: apply applied.yaml --json
    retry: true
    ignore: [/body/at, /body/next, /body/nextPatchTuesday, /body/diagnostics, /body/paused/reason]
    files:
      applied.yaml: |
        fleet: applied
        defaults: {edition: datacenter, kb: KB5126646, window: {day: wednesday, start: "22:00", hours: 6, zone: Europe/Berlin}}
        clusters:
          - name: sql
            nodes: 3
            witness: file-share
            witnessHost: fs-1
            dynamicQuorum: false
            storageSpacesDirect: true
            availabilityGroups: [sales]
            window: {afterPatchTuesday: 3d, start: "20:00", hours: 8}
        servers: [fs-1, {name: "dc-[1-2]", roles: [domain-controller]}, {name: legacy-1, vbs: configured}]
        neverTogether: [{name: dcs, kind: domain-controllers, machines: [dc-1, dc-2]}]
        assumptions: {restart: {fixed: 6m}, cumulativeInstall: 30m}
        policy:
          rings: [{name: pilot, share: 20%, soak: 1d}, {name: broad, share: 100%}]
          clusterSoak: 30m
          outOfBand: none
          failureGate: {number: 0}
          onFailure: undo
          approvalRequired: true
          slotsMax: 20
  - run: apply --simulate --any-time --from 2025-02 simulated.yaml
    files: {simulated.yaml: "fleet: simulated\ndefaults: {kb: KB5050009}\nservers: [web-1, web-2]\n"}
  - {call: licensing-service PUT /api/v1/fleets/simulated/clock, body: {factor: 0}}
  - {call: patch-service PUT /api/v1/fleets/simulated/clock, body: {factor: 0}}

  # a baseline for a cluster; after the last step, the release's Windows agent carries out this command up to the restart
  - {call: patch-service PUT /api/v1/fleets/agent, body: {clock: {at: 2025-01-14T19:00:00Z, factor: 60}}}
  - {call: licensing-service PUT /api/v1/fleets/agent, body: {clock: {at: 2025-01-14T19:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/agent/clusters, body: [{cluster: sql, witness: cloud, nodes: [sql-1, sql-2]}]}
  - call: patch-service PUT /api/v1/fleets/agent/machines
    body:
      - {machine: sql-1, product: windows-server-2025, kb: KB5048667, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5048667, cluster: sql}
  - {call: 'patch-service GET /api/v1/fleets/agent/changes?machine=sql-1', until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/agent/clock, body: {factor: 0}}

  # named rings with batches and an order: a finding on the pilot holds the rollout beyond its soak, and was sent to Teams
  - call: patch-service PUT /api/v1/fleets/ringed
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-02-11T19:00:00Z, factor: 0}
      policy:
        rings:
          - {name: test, machines: ['test-*'], soakMinutes: 600}
          - {name: broad, sharePercent: 100, batchPercent: 50}
          - {name: last, roles: [erp]}
        order: [{first: [db-1], then: ['app-*']}]
        failureGate: {number: 0}
        deadlineMinutes: 20160
        healthFindings: hold
        healthChecks: [{name: ldap, tcp: 389}]
  - call: patch-service PUT /api/v1/fleets/ringed/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
      - {machine: db-1, product: windows-server-2025, kb: KB5050009}
      - {machine: erp-1, product: windows-server-2025, kb: KB5050009, roles: [erp]}
      - {machine: test-1, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service PUT /api/v1/fleets/ringed/message-targets/channel, body: {kind: teams, urlSecret: channel, events: [finding, end]}}
  - call: patch-service POST /api/v1/fleets/ringed/signals
    hours: {from: 2025-02-04T19:00:00Z, count: 168}
    until: {/body/ignored: 0}
    body: [{machine: test-1, services: [DNS, Kdc, Spooler]}, {machine: app-1, services: [DNS, Kdc, Spooler]}, {machine: db-1, services: [DNS, Kdc, Spooler]}]
  - {call: patch-service PUT /api/v1/fleets/ringed/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/ringed/changes?machine=test-1', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - {call: patch-service POST /api/v1/fleets/ringed/reports, body: '[{"machine": "test-1", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'}
  - {call: patch-service PUT /api/v1/fleets/ringed/clock, body: {factor: 1800}}
  - call: patch-service POST /api/v1/fleets/ringed/signals
    hours: {from: 2025-02-11T19:00:00Z, count: 9}
    until: {/body/ignored: 0}
    body: [{machine: test-1, services: [DNS]}, {machine: app-1, services: [DNS, Kdc, Spooler]}, {machine: db-1, services: [DNS, Kdc, Spooler]}]
  - {call: patch-service PUT /api/v1/fleets/ringed/clock, body: {factor: 60}}
  - call: patch-service GET /api/v1/fleets/ringed/rollouts/2025-02-windows-server-2025/health
    until: {/body/findings/1: '*'}
    keep: {finding: /body/findings/0/id, id: /body/findings/1/id}
  - {call: 'patch-service PUT /api/v1/fleets/ringed/dismissals/${id}', body: {reason: retired}}
  - {call: patch-service PUT /api/v1/fleets/ringed/clock, body: {factor: 3600}}
  - call: patch-service POST /api/v1/fleets/ringed/signals
    hours: {from: 2025-02-12T04:00:00Z, count: 6}
    until: {/body/ignored: 0}
    body: [{machine: test-1, services: [DNS]}, {machine: app-1, services: [DNS, Kdc, Spooler]}, {machine: db-1, services: [DNS, Kdc, Spooler]}]
  - {call: patch-service PUT /api/v1/fleets/ringed/clock, body: {factor: 0}}
  - {call: patch-service GET /api/v1/fleets/ringed/rollouts/2025-02-windows-server-2025, until: {/body/state: HELD}}

  # targets of a fleet without machines, to which nothing is ever sent
  - {call: patch-service PUT /api/v1/fleets/quiet, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - call: patch-service PUT /api/v1/fleets/quiet/message-targets/ops
    retry: true
    body: {kind: email, to: [ops@contoso.example], language: de, zone: Europe/Berlin, restartsAt: '14:30', events: [approval, restarts]}
  - {call: patch-service PUT /api/v1/fleets/quiet/message-targets/channel, retry: true, body: {kind: teams, url: '${receiver}', events: [approval]}}
  - {call: patch-service PUT /api/v1/fleets/quiet/webhooks/events, retry: true, body: {kind: cloudevents, url: '${receiver}', signingSecret: events}}

  # marks: each machine is named after what has happened to it
  - {call: patch-service PUT /api/v1/fleets/marked, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - call: patch-service PUT /api/v1/fleets/marked/machines
    body:
      - {machine: accepted, product: windows-server-2025, kb: KB5050009}
      - {machine: crashed, product: windows-server-2025, kb: KB5050009}
      - {machine: deferred, product: windows-server-2025, kb: KB5050009}
      - {machine: down, product: windows-server-2025, kb: KB5050009}
      - {machine: excused, product: windows-server-2025, kb: KB5050009, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}
      - {machine: removed, product: windows-server-2025, kb: KB5050009}
      - {machine: restarted, product: windows-server-2025, kb: KB5050009}
      - {machine: skipped, product: windows-server-2025, kb: KB5050009, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}
      - {machine: started, product: windows-server-2025, kb: KB5050009}
      - {machine: superseded, product: windows-server-2025, kb: KB5050009}
      - {machine: unknown, product: windows-server-2025, kb: KB5050009, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}
      - {machine: unplugged, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service PUT /api/v1/fleets/marked/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=crashed', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "crashed", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=down', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - {call: patch-service POST /api/v1/fleets/marked/reports, body: '[{"machine": "down", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'}
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=removed', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "removed", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=restarted', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "restarted", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=unplugged', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "unplugged", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=accepted', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "accepted", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "FAILED", "state": "0x800f0922"}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=started', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "started", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "PROGRESS", "state": "installing"}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=superseded', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "superseded", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "DEFERRED", "state": "not offered by the update source", "offered": ["KB5053598", "KB9100003"]}]'
  - {call: 'patch-service GET /api/v1/fleets/marked/changes?machine=deferred', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/marked/reports
    body: '[{"machine": "deferred", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "DEFERRED", "state": "a restart is pending"}]'
  - call: patch-service POST /api/v1/fleets/marked/reports
    body:
      - {machine: crashed, seq: 2, kb: KB5051987, outcome: RESTARTED, state: restarted without a command, cause: STOP_ERROR}
      - {machine: unplugged, seq: 2, kb: KB5051987, outcome: RESTARTED, state: restarted without a command, cause: POWER_LOSS}
      - {machine: restarted, seq: 2, kb: KB5051987, outcome: RESTARTED, state: restarted without a command, cause: UNKNOWN}
      - {machine: removed, seq: 2, kb: KB5051987, outcome: RESTARTED, state: uninstalled; build 26100.2894, cause: CLEAN}
      - {machine: down, seq: 2, outcome: OFFLINE}
      - {machine: unknown, seq: 1, outcome: ONLINE, state: present; build 26100.2999}
  - {call: patch-service GET /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025, until: {/body/state: HELD}}
  - {call: 'patch-service POST /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025/accept?machine=accepted&reason=known'}
  - {call: 'patch-service POST /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025/accept?machine=excused&reason=later'}
  - {call: 'patch-service POST /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025/skip?machine=skipped&reason=retired'}
  - {call: patch-service PUT /api/v1/fleets/marked/clock, body: {factor: 0}}

  # a machine that fell silent during its installation, which an operator has given up
  - call: patch-service PUT /api/v1/fleets/silent
    body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}, heartbeatSeconds: 30, rebootTimeoutSeconds: 30}
  - call: patch-service PUT /api/v1/fleets/silent/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service POST /api/v1/fleets/silent/heartbeats, body: [{machine: app-1}]}
  - {call: patch-service PUT /api/v1/fleets/silent/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/silent/changes?machine=app-1', until: {/body/items/0: '*'}, keep: {abandoned: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/silent/reports
    body: '[{"machine": "app-1", "seq": 1, "command": ${abandoned}, "kb": "KB5051987", "outcome": "PROGRESS", "state": "installing"}]'
  - {call: patch-service GET /api/v1/fleets/silent/machines/app-1, until: {/body/online: false}}
  - {call: 'patch-service POST /api/v1/fleets/silent/rollouts/2025-02-windows-server-2025/accept?machine=app-1&reason=dead'}
  - {call: patch-service PUT /api/v1/fleets/silent/clock, body: {factor: 0}}

  # an update of .NET: one machine has it, it has failed on another, and the third has its command
  - {call: patch-service PUT /api/v1/other-updates, body: [{kb: KB9100002, kind: DOTNET, releaseDate: 2025-02-11}]}
  - call: patch-service PUT /api/v1/fleets/dotnet
    body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}, policy: {otherUpdates: install, excludeOtherUpdates: [KB9100004], approvalRequired: true}}
  - call: patch-service PUT /api/v1/fleets/dotnet/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
      - {machine: app-2, product: windows-server-2025, kb: KB5050009}
      - {machine: app-3, product: windows-server-2025, kb: KB5050009}
  - call: patch-service PUT /api/v1/fleets/dotnet/machines/app-1/offered-updates
    body: {restartPending: false, updates: [{kb: KB9100002, title: .NET Framework, classification: SECURITY, product: DOTNET, mayRestart: true}]}
  - call: patch-service PUT /api/v1/fleets/dotnet/machines/app-2/offered-updates
    body: {restartPending: false, updates: [{kb: KB9100002, title: .NET Framework, classification: SECURITY, product: DOTNET, mayRestart: true}]}
  - call: patch-service PUT /api/v1/fleets/dotnet/machines/app-3/offered-updates
    body: {restartPending: false, updates: [{kb: KB9100002, title: .NET Framework, classification: SECURITY, product: DOTNET, mayRestart: true}]}
  - call: patch-service PUT /api/v1/fleets/dotnet/machines/app-1/agent
    body: {version: 0.3.0, mode: PATCH, observes: true, selfTest: {passed: 20, failed: 1, skipped: 6, failures: [{check: Pending restart, detail: since Monday}]}}
  - {call: patch-service PUT /api/v1/fleets/dotnet/approvals/2025-02-windows-server-2025, body: {reference: CHG0030019}}
  - {call: patch-service PUT /api/v1/fleets/dotnet/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/dotnet/changes?machine=app-1', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/dotnet/reports
    body: '[{"machine": "app-1", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "others": [{"kb": "KB9100002", "outcome": "INSTALLED"}]}]'
  - {call: 'patch-service GET /api/v1/fleets/dotnet/changes?machine=app-3', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - {call: 'patch-service GET /api/v1/fleets/dotnet/changes?machine=app-2', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/dotnet/reports
    body: '[{"machine": "app-2", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "others": [{"kb": "KB9100002", "outcome": "FAILED"}]}]'
  - {call: patch-service PUT /api/v1/fleets/dotnet/clock, body: {factor: 0}}

  # a final monthly report with an approval, a hold and an unpatched machine
  - call: patch-service PUT /api/v1/fleets/reported
    body: {strategy: CUMULATIVE, clock: {at: 2025-03-11T06:00:00Z, factor: 0}, policy: {approvalRequired: true, deadlineMinutes: 20160}}
  - call: patch-service PUT /api/v1/fleets/reported/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
      - {machine: app-2, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service PUT /api/v1/fleets/reported/holds/accounts, body: {machine: app-2, reason: annual accounts}}
  - {call: patch-service PUT /api/v1/fleets/reported/approvals/2025-02-windows-server-2025, body: {reference: CHG0030018}}
  - {call: patch-service PUT /api/v1/fleets/reported/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/reported/changes?machine=app-1', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/reported/reports
    body: '[{"machine": "app-1", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - {call: patch-service PUT /api/v1/fleets/reported/clock, body: {factor: 50000}}
  - {call: patch-service GET /api/v1/fleets/reported/monthly-reports/2025-02, until: {/body/closed: true}}
  - {call: patch-service PUT /api/v1/fleets/reported/clock, body: {factor: 0}}

  # requests to act before the window: a removal, an update and restarts, whose first results follow under `last`
  - {call: patch-service PUT /api/v1/fleets/undoing-now, body: {strategy: HOTPATCH, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - call: patch-service PUT /api/v1/fleets/undoing-now/machines
    body:
      - {machine: web-1, product: windows-server-2025, kb: KB5050009, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}
  - {call: patch-service PUT /api/v1/fleets/undoing-now/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/undoing-now/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - call: patch-service POST /api/v1/fleets/undoing-now/reports
    headers: {Hotfleet-Capabilities: uninstall}
    body: [{machine: web-1, seq: 1, kb: KB5052105, outcome: INSTALLED, vbs: running}]
  - {call: patch-service GET /api/v1/fleets/undoing-now/rollouts/2025-02-windows-server-2025, until: {/body/state: FINISHED}}
  - call: patch-service PUT /api/v1/fleets/undoing-now/requests/undo
    body: {action: UNDO, rollout: 2025-02-windows-server-2025, targets: [web-1], reason: crashes}
  - call: patch-service GET /api/v1/fleets/undoing-now/changes?machine=web-1
    headers: {Hotfleet-Capabilities: uninstall}
    until: {/body/items/0: '*'}
    keep: {id: /body/items/0/id}
  - {call: patch-service PUT /api/v1/fleets/undoing-now/clock, body: {factor: 0}}
  - {call: patch-service PUT /api/v1/fleets/requested, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - call: patch-service PUT /api/v1/fleets/requested/clusters
    body: [{cluster: hv, witness: cloud, nodes: [hv-1, hv-2, hv-3], window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}]
  - call: patch-service PUT /api/v1/fleets/requested/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}
      - {machine: app-2, product: windows-server-2025, kb: KB5050009, window: {day: saturday, start: '22:00', hours: 6, zone: Europe/Berlin}}
      - {machine: hv-1, product: windows-server-2025, kb: KB5050009, cluster: hv}
      - {machine: hv-2, product: windows-server-2025, kb: KB5050009, cluster: hv}
      - {machine: hv-3, product: windows-server-2025, kb: KB5050009, cluster: hv}
  - {call: patch-service PUT /api/v1/fleets/requested/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/requested/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - {call: patch-service PUT /api/v1/fleets/requested/holds/backup, body: {machine: app-1, reason: backup}}
  - {call: patch-service PUT /api/v1/fleets/requested/requests/update, body: {action: UPDATE, targets: [app-1], expiresInMinutes: 1440}}
  - {call: patch-service PUT /api/v1/fleets/requested/requests/driver, body: {action: RESTART, targets: [hv, app-2], reason: new driver, expiresInMinutes: 1440}}
  - {call: 'patch-service GET /api/v1/fleets/requested/changes?machine=hv-1', until: {/body/items/0: '*'}, keep: {restarted: /body/items/0/id}}
  - {call: 'patch-service GET /api/v1/fleets/requested/changes?machine=app-2', until: {/body/items/0: '*'}, keep: {failed: /body/items/0/id}}
  - {call: patch-service PUT /api/v1/fleets/requested/clock, body: {factor: 0}}
  - {call: patch-service GET /api/v1/fleets/ringed/deliveries, until: {/body/items/0/state: DELIVERED}}

  # named schedules, a ring's window and two freezes, one of which is in force
  - call: patch-service PUT /api/v1/fleets/scheduled
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-02-11T19:00:00Z, factor: 0}
      policy:
        zone: Europe/Berlin
        schedules: {weekend: saturday 22:00-04:00; sunday 20:00 3h}
        rings: [{name: test, machines: ['test-*']}, {name: broad, sharePercent: 100}]
        ringWindows: {test: daily 19:00-06:00}
        freezes:
          - {name: audit, from: 2025-02-11, to: 2025-02-12, reason: Prüfung}
          - {name: closing, ring: broad, from: 2025-02-15, to: 2025-02-15}
  - call: patch-service PUT /api/v1/fleets/scheduled/machines
    body:
      - {machine: test-1, product: windows-server-2025, kb: KB5050009}
      - {machine: app-1, product: windows-server-2025, kb: KB5050009, window: {name: weekend}}
      - {machine: erp-1, product: windows-server-2025, kb: KB5050009, window: {schedule: last sunday 01:00-05:00}}
  - {call: patch-service PUT /api/v1/fleets/scheduled/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/scheduled/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - {call: patch-service PUT /api/v1/fleets/scheduled/clock, body: {factor: 0}}

  # the automatic gate has stopped a rollout for its pilot's stop error
  - call: patch-service PUT /api/v1/fleets/gated
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-02-11T19:00:00Z, factor: 0}
      policy:
        rings: [{name: test, machines: ['test-*'], soakMinutes: 60}, {name: broad, sharePercent: 100}]
        failureGate: {number: 0, auto: true}
  - call: patch-service PUT /api/v1/fleets/gated/machines
    body:
      - {machine: test-1, product: windows-server-2025, kb: KB5050009}
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
      - {machine: app-2, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service PUT /api/v1/fleets/gated/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/gated/changes?machine=test-1', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/gated/reports
    body: '[{"machine": "test-1", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - call: patch-service POST /api/v1/fleets/gated/reports
    body: [{machine: test-1, seq: 2, kb: KB5051987, outcome: RESTARTED, state: restarted without a command, cause: STOP_ERROR}]
  - {call: patch-service GET /api/v1/fleets/gated/rollouts/2025-02-windows-server-2025, until: {/body/state: STOPPED}}
  - {call: patch-service GET /api/v1/fleets/gated/problems, until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/gated/clock, body: {factor: 0}}

  # the undo of a cumulative update on a cluster: one node has removed it, one has its command, and one waits
  - {call: patch-service PUT /api/v1/fleets/undoing-cumulative, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/undoing-cumulative/clusters, body: [{cluster: hv, witness: cloud, nodes: [hv-1, hv-2, hv-3]}]}
  - call: patch-service PUT /api/v1/fleets/undoing-cumulative/machines
    body:
      - {machine: hv-1, product: windows-server-2025, kb: KB5050009, cluster: hv}
      - {machine: hv-2, product: windows-server-2025, kb: KB5050009, cluster: hv}
      - {machine: hv-3, product: windows-server-2025, kb: KB5050009, cluster: hv}
  - {call: patch-service PUT /api/v1/fleets/undoing-cumulative/clock, body: {factor: 60}}
  - call: 'patch-service GET /api/v1/fleets/undoing-cumulative/changes'
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    until: {/body/items/0/action: INSTALL}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - call: patch-service POST /api/v1/fleets/undoing-cumulative/reports
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    body: '[{"machine": "${machine}", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "downSeconds": 1}]'
  - call: 'patch-service GET /api/v1/fleets/undoing-cumulative/changes?after=${id}'
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    until: {/body/items/0/action: INSTALL}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - call: patch-service POST /api/v1/fleets/undoing-cumulative/reports
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    body: '[{"machine": "${machine}", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "downSeconds": 1}]'
  - call: 'patch-service GET /api/v1/fleets/undoing-cumulative/changes?after=${id}'
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    until: {/body/items/0/action: INSTALL}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - call: patch-service POST /api/v1/fleets/undoing-cumulative/reports
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    body: '[{"machine": "${machine}", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "downSeconds": 1}]'
  - {call: patch-service GET /api/v1/fleets/undoing-cumulative/rollouts/2025-02-windows-server-2025, until: {/body/state: FINISHED}}
  - {run: rollout undo undoing-cumulative KB5051987 --reason crashes --yes}
  - call: 'patch-service GET /api/v1/fleets/undoing-cumulative/changes?after=${id}'
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    until: {/body/items/0/action: UNINSTALL}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - call: patch-service POST /api/v1/fleets/undoing-cumulative/reports
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    body: '[{"machine": "${machine}", "seq": 2, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED", "downSeconds": 1}]'
  - call: 'patch-service GET /api/v1/fleets/undoing-cumulative/changes?after=${id}'
    headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}
    until: {/body/items/0/action: UNINSTALL}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine}
  - {call: patch-service PUT /api/v1/fleets/undoing-cumulative/clock, body: {factor: 0}}

  # simulated nodes with faults: a faulty hotpatch has stopped its rollout, one node lacks VBS, and one has lost its power
  - run: apply --simulate --any-time --from 2025-02 --faulty KB5052105 faulty.yaml
    files:
      faulty.yaml: |
        fleet: faulty
        defaults: {kb: KB5050009}
        servers: [test-1, web-1, web-2, {name: legacy-1, vbs: "off"}]
        policy:
          rings: [{name: test, machines: [test-1], soak: 1d}, {name: broad, share: 100%}]
          failureGate: auto
  - {call: node-simulator POST /api/v1/fleets/faulty/nodes/web-2/faults, body: {fault: power-loss}}
  - {run: fleet resume faulty}
  - {call: patch-service GET /api/v1/fleets/faulty/rollouts/2025-02-windows-server-2025, until: {/body/state: STOPPED}}
  - {call: patch-service POST /api/v1/fleets/faulty/pause, body: {}}
  - {call: licensing-service PUT /api/v1/fleets/faulty/clock, body: {factor: 0}}
  - {call: patch-service PUT /api/v1/fleets/faulty/clock, body: {factor: 0}}

  # a finished scenario whose verdict has failed: a cluster without a witness lost its quorum
  - call: node-simulator POST /api/v1/scenarios
    files:
      scenario.yaml: |
        fleet: scenario
        defaults: {kb: KB5048667, window: "saturday 22:00-04:00 Europe/Berlin"}
        clusters: [{name: sql, nodes: 3, witness: none}]
        events: [{whenRestarting: sql-1, machine: sql-2, fault: power-loss}]
        scenario: {from: 2025-01, expect: {quorumLosses: 0, notUpdated: 0}}
  - {call: node-simulator GET /api/v1/scenarios/scenario, until: {/body/finished: true, /body/figures/quorumLosses: 1}}

  # outages before any update is due: the cluster and the group have each been down once, and sql-3 and dc-1 are still down
  - {call: patch-service PUT /api/v1/fleets/outages, body: {strategy: CUMULATIVE, clock: {at: 2025-02-01T00:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/outages/clusters, body: [{cluster: sql, witness: none, nodes: [sql-1, sql-2, sql-3]}]}
  - call: patch-service PUT /api/v1/fleets/outages/machines
    body:
      - {machine: dc-1, product: windows-server-2025, kb: KB5050009}
      - {machine: dc-2, product: windows-server-2025, kb: KB5050009}
      - {machine: sql-1, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-3, product: windows-server-2025, kb: KB5050009, cluster: sql}
  - {call: patch-service PUT /api/v1/fleets/outages/groups, body: [{group: dcs, kind: domain-controllers, machines: [dc-1, dc-2]}]}
  - {call: patch-service PUT /api/v1/fleets/outages/clock, body: {factor: 7200}}
  # This waits for 04:00, because a signal may be two hours ahead of the clock.
  - call: patch-service POST /api/v1/fleets/outages/signals
    until: {/body/ignored: 0}
    body: [{machine: dc-1, hour: 2025-02-01T06:00:00Z, services: [DNS]}]
  - {call: patch-service PUT /api/v1/fleets/outages/clock, body: {factor: 0}}
  - call: patch-service POST /api/v1/fleets/outages/reports
    body:
      - {machine: sql-1, seq: 1, at: 2025-02-01T01:10:00Z, outcome: RESTARTED, downSeconds: 600, cause: POWER_LOSS}
      - {machine: sql-2, seq: 1, at: 2025-02-01T01:10:00Z, outcome: RESTARTED, downSeconds: 600, cause: POWER_LOSS}
      - {machine: sql-1, seq: 2, at: 2025-02-01T02:10:00Z, outcome: RESTARTED, downSeconds: 600, cause: POWER_LOSS}
      - {machine: sql-3, seq: 1, at: 2025-02-01T03:00:00Z, outcome: OFFLINE}
      - {machine: dc-1, seq: 1, at: 2025-02-01T01:10:00Z, outcome: RESTARTED, downSeconds: 600, cause: CLEAN}
      - {machine: dc-2, seq: 1, at: 2025-02-01T01:15:00Z, outcome: RESTARTED, downSeconds: 600, cause: CLEAN}
      - {machine: dc-1, seq: 2, at: 2025-02-01T02:10:00Z, outcome: RESTARTED, downSeconds: 600, cause: CLEAN}
      - {machine: dc-1, seq: 3, at: 2025-02-01T03:00:00Z, outcome: OFFLINE}
  - {call: patch-service GET /api/v1/fleets/outages/clusters/sql, until: {/body/quorumLosses: 1, /body/down/0: sql-3}}

  # a stored suspicion: the pilot that February's update crashed is retired, and March's update has its command for the other pilot
  - call: patch-service PUT /api/v1/fleets/suspected
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-03-11T13:00:00Z, factor: 0}
      policy:
        rings: [{name: test, machines: ['test-*'], soakMinutes: 2}, {name: broad, sharePercent: 100}]
        failureGate: {number: 0, auto: true}
  - call: patch-service PUT /api/v1/fleets/suspected/machines
    body:
      - {machine: test-1, product: windows-server-2025, kb: KB5050009}
      - {machine: test-2, product: windows-server-2025, kb: KB5050009}
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service PUT /api/v1/fleets/suspected/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/suspected/changes?machine=test-1', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/suspected/reports
    body: '[{"machine": "test-1", "seq": 1, "command": ${id}, "kb": "KB5051987", "outcome": "RESTARTED"}]'
  - call: patch-service POST /api/v1/fleets/suspected/reports
    body: [{machine: test-1, seq: 2, kb: KB5051987, outcome: RESTARTED, state: restarted without a command, cause: STOP_ERROR}]
  - {call: patch-service GET /api/v1/fleets/suspected/rollouts/2025-02-windows-server-2025, until: {/body/state: STOPPED}}
  - {call: patch-service DELETE /api/v1/fleets/suspected/machines/test-1}
  - {call: patch-service PUT /api/v1/fleets/suspected/clock, body: {factor: 3600}}
  - {call: patch-service GET /api/v1/fleets/suspected/rollouts/2025-03-windows-server-2025, until: {/status: 200}}
  - {call: patch-service PUT /api/v1/fleets/suspected/clock, body: {factor: 60}}
  - {call: 'patch-service GET /api/v1/fleets/suspected/changes?machine=test-2', until: {/body/items/0/kb: KB5053598}}
  - {call: patch-service PUT /api/v1/fleets/suspected/clock, body: {factor: 0}}

  # a ring's extra window and the window for hotpatches are open, the machines' own windows are not, and a hold keeps everything still
  - {call: licensing-service PUT /api/v1/fleets/windowed, body: {clock: {at: 2025-02-11T17:00:00Z, factor: 0}}}
  - call: licensing-service PUT /api/v1/fleets/windowed/machines
    body:
      - {machine: web-1, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: legacy-1, facts: {product: windows-server-2025, vbs: 'off'}}
      - {machine: test-1, facts: {product: windows-server-2025, vbs: 'off'}}
  - call: patch-service PUT /api/v1/fleets/windowed
    body:
      strategy: HOTPATCH
      clock: {at: 2025-02-11T19:00:00Z, factor: 0}
      policy:
        zone: Europe/Berlin
        rings: [{name: test, machines: ['test-*']}, {name: broad, sharePercent: 100, pilot: false}]
        ringWindows: {test: saturday 22:00-04:00, broad: sunday 22:00-04:00}
        extraWindows: {test: tuesday 19:00-06:00}
        hotpatchSchedule: mon-fri 18:00-07:00
  - call: patch-service PUT /api/v1/fleets/windowed/machines
    body:
      - {machine: legacy-1, product: windows-server-2025, kb: KB5050009}
      - {machine: test-1, product: windows-server-2025, kb: KB5050009}
      - {machine: web-1, product: windows-server-2025, kb: KB5050009, eligible: true}
  - {call: patch-service GET /api/v1/fleets/windowed/entitlements, until: {/body/items/0/spans/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/windowed/holds/backup, body: {reason: backup}}
  - {call: patch-service PUT /api/v1/fleets/windowed/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/windowed/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - {call: patch-service PUT /api/v1/fleets/windowed/clock, body: {factor: 0}}

  # the expedite of an exploited CVE passes a freeze: one node has its hotpatch command, and the pilot that needs a restart waits
  - {call: licensing-service PUT /api/v1/fleets/expedited, body: {clock: {at: 2025-02-11T17:00:00Z, factor: 0}}}
  - call: licensing-service PUT /api/v1/fleets/expedited/machines
    body:
      - {machine: test-1, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: sql-1, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: sql-2, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: test-2, facts: {product: windows-server-2025, vbs: 'off'}}
  - {call: patch-service PUT /api/v1/fixed-cves, body: [{product: windows-server-2025, kb: KB5052105, cves: [CVE-2099-0001]}, {product: windows-server-2025, kb: KB5051987, cves: [CVE-2099-0001]}]}
  - {call: patch-service PUT /api/v1/exploited-cves, body: [{cve: CVE-2099-0001, dateAdded: 2025-02-11}]}
  - call: patch-service PUT /api/v1/fleets/expedited
    body:
      strategy: HOTPATCH
      clock: {at: 2025-02-11T19:00:00Z, factor: 0}
      policy:
        rings: [{name: test, machines: ['test-*'], soakMinutes: 1440}, {name: broad, sharePercent: 100}]
        freezes: [{name: audit, from: 2025-02-11, to: 2025-02-14}]
  - {call: patch-service PUT /api/v1/fleets/expedited/clusters, body: [{cluster: sql, witness: cloud, nodes: [sql-1, sql-2]}]}
  - call: patch-service PUT /api/v1/fleets/expedited/machines
    body:
      - {machine: sql-1, product: windows-server-2025, kb: KB5050009, eligible: true, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5050009, eligible: true, cluster: sql}
      - {machine: test-1, product: windows-server-2025, kb: KB5050009, eligible: true}
      - {machine: test-2, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service GET /api/v1/fleets/expedited/entitlements, until: {/body/items/0/spans/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/expedited/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/expedited/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - {run: rollout expedite expedited CVE-2099-0001 --soak 1m --pass-freeze --reason exploited --yes}
  - {call: 'patch-service GET /api/v1/fleets/expedited/changes?machine=test-1', until: {/body/items/0: '*'}, keep: {id: /body/items/0/id}}
  - call: patch-service POST /api/v1/fleets/expedited/reports
    body: '[{"machine": "test-1", "seq": 1, "command": ${id}, "kb": "KB5052105", "outcome": "INSTALLED", "vbs": "running"}]'
  - {call: 'patch-service GET /api/v1/fleets/expedited/changes?machine=sql-1', until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/expedited/clock, body: {factor: 0}}

  # an acknowledged month, an offered update that the catalogue lacks, and a held request that passes a freeze
  - call: patch-service PUT /api/v1/fleets/acknowledged
    body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}, policy: {freezes: [{name: audit, from: 2025-02-11, to: 2025-02-14}]}}
  - {call: patch-service PUT /api/v1/fleets/acknowledged/machines, body: [{machine: app-1, product: windows-server-2025, kb: KB5050009}]}
  - {call: patch-service PUT /api/v1/fleets/acknowledged/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/acknowledged/rollouts/2025-02-windows-server-2025, until: {/status: 200}}
  - {call: 'patch-service POST /api/v1/fleets/acknowledged/months/2025-02/acknowledge?reason=unused'}
  - call: patch-service PUT /api/v1/fleets/acknowledged/machines/app-1/offered-updates
    body: {restartPending: false, updates: [{kb: KB9100005, title: Security Update, classification: SECURITY, product: WINDOWS, mayRestart: true}]}
  - {call: patch-service PUT /api/v1/fleets/acknowledged/holds/backup, body: {machine: app-1, reason: backup}}
  - {call: patch-service PUT /api/v1/fleets/acknowledged/requests/driver, body: {action: RESTART, targets: [app-1], passFreeze: true, expiresInMinutes: 1440}}

  # claimed clusters: hv-1 to hv-3 name one that nobody declared, and one of them has its command; the web servers' claim is dismissed
  - {call: licensing-service PUT /api/v1/fleets/claimed, body: {clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - call: licensing-service PUT /api/v1/fleets/claimed/machines
    body:
      - {machine: hv-1, cluster: HVCL, facts: {product: windows-server-2025}}
      - {machine: hv-2, cluster: HVCL, facts: {product: windows-server-2025}}
      - {machine: hv-3, cluster: HVCL, facts: {product: windows-server-2025}}
      - {machine: web-1, cluster: WEBCL, facts: {product: windows-server-2025}}
      - {machine: web-2, cluster: WEBCL, facts: {product: windows-server-2025}}
  - {call: patch-service PUT /api/v1/fleets/claimed, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/claimed/holds/setup, body: {reason: setup}}
  - call: patch-service PUT /api/v1/fleets/claimed/machines
    body:
      - {machine: hv-1, product: windows-server-2025, kb: KB5050009}
      - {machine: hv-2, product: windows-server-2025, kb: KB5050009}
      - {machine: hv-3, product: windows-server-2025, kb: KB5050009}
      - {machine: web-1, product: windows-server-2025, kb: KB5051987}
      - {machine: web-2, product: windows-server-2025, kb: KB5051987}
  # The two claims follow the exploited vulnerability and the hold.
  - {call: patch-service GET /api/v1/fleets/claimed/problems, until: {/body/items/3/id: webcl}}
  - {call: patch-service POST /api/v1/fleets/claimed/machine-edits, body: {machines: [web-1, web-2], claims: DISMISS}}
  - {call: patch-service DELETE /api/v1/fleets/claimed/holds/setup}
  - {call: patch-service PUT /api/v1/fleets/claimed/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/claimed/changes, until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/claimed/clock, body: {factor: 0}}

  # a paused fleet from a table, with answers about four columns and an open question about the last one
  - run: apply answered.csv --fleet answered --column state=Status --column neverTogether=Partner --column order=Sequence --column confirm=Blackout
    files:
      answered.csv: |
        Server,OS,Maintenance window,Status,Partner,Sequence,Blackout,Depends on
        app-1,Windows Server 2025,Sa 22:00-04:00 UTC,In service,,2,month end,
        db-1,Windows Server 2025,Sa 22:00-04:00 UTC,In service,,1,,
        fs-1,Windows Server 2025,Su 22:00-04:00 UTC,In service,fs-2,,,db-1
        fs-2,Windows Server 2025,Su 22:00-04:00 UTC,In service,fs-1,,,
        old-1,Windows Server 2025,Sa 22:00-04:00 UTC,Standby,,,,

  # a finished scenario with hosts: the restart of hv-1 took two guests down, and their cluster's quorum with them
  - call: node-simulator POST /api/v1/scenarios
    files:
      hosted.yaml: |
        fleet: hosted
        defaults: {kb: KB5048667, window: "saturday 22:00-04:00 Europe/Berlin"}
        clusters: [{name: sql, nodes: 3, witness: none}]
        servers: [{name: hv-1, window: "sunday 10:00-14:00 Europe/Berlin"}, hv-2, web-1]
        failsTogether:
          - {name: guests-of-hv-1, machines: [sql-1, sql-2], host: hv-1}
          - {name: guests-of-hv-2, machines: [web-1], host: hv-2}
        events: [{whenInstalling: hv-1, machine: hv-2, offline: true, for: 30m}]
        scenario: {from: 2025-01}
  - {call: node-simulator GET /api/v1/scenarios/hosted, until: {/body/finished: true}}
  - {call: patch-service PUT /api/v1/fleets/acknowledged/clock, body: {factor: 0}}

  # reported guests: each host carries one domain controller, and one host is in its restart; web-1's placement is dismissed
  - {call: patch-service PUT /api/v1/fleets/guests, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}, policy: {failureGate: {number: 0, auto: true}}}}
  - {call: patch-service PUT /api/v1/fleets/guests/holds/setup, body: {reason: setup}}
  - call: patch-service PUT /api/v1/fleets/guests/machines
    body:
      - {machine: host-1, product: windows-server-2025, kb: KB5050009, roles: [hyper-v]}
      - {machine: host-2, product: windows-server-2025, kb: KB5050009, roles: [hyper-v]}
      - {machine: dc-1, product: windows-server-2025, kb: KB5051987, roles: [domain-controller]}
      - {machine: dc-2, product: windows-server-2025, kb: KB5051987, roles: [domain-controller]}
      - {machine: web-1, product: windows-server-2025, kb: KB5051987}
  - call: patch-service PUT /api/v1/fleets/guests/machines/host-1/agent/guests
    body:
      vms:
        - {name: First controller, computerName: dc-1, running: true, clustered: false}
        - {name: web-1, running: true, clustered: false}
        - {name: appliance, hardwareId: 4C4C4544-0001-4000-8000-000000000009, running: false, clustered: false}
  - {call: patch-service PUT /api/v1/fleets/guests/machines/host-2/agent/guests, body: {vms: [{name: dc-2, running: true, clustered: false}]}}
  - {call: patch-service GET /api/v1/fleets/guests/machines/web-1/placement, until: {/body/hosts/0/name: host-1}}
  - {call: patch-service POST /api/v1/fleets/guests/machine-edits, body: {machines: [web-1], placements: DISMISS}}
  - {call: patch-service DELETE /api/v1/fleets/guests/holds/setup}
  - {call: patch-service PUT /api/v1/fleets/guests/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/guests/changes, until: {/body/items/0: '*'}, keep: {host: /body/items/0/machine}}
  - {call: patch-service PUT /api/v1/fleets/guests/clock, body: {factor: 0}}
  - {call: patch-service POST /api/v1/fleets/guests/reports, body: '[{"machine": "${host}", "seq": 1, "outcome": "OFFLINE"}]'}

  # one group with the controllers of two domains, of which one has its command
  - {call: patch-service PUT /api/v1/fleets/domains, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/domains/holds/setup, body: {reason: setup}}
  - call: patch-service PUT /api/v1/fleets/domains/machines
    body:
      - {machine: dc-1.contoso.example, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
      - {machine: dc-2.contoso.example, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
      - {machine: dc-3.fabrikam.example, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
  - call: patch-service PUT /api/v1/fleets/domains/groups
    body: [{group: domain-controllers, kind: domain-controllers, machines: [dc-1.contoso.example, dc-2.contoso.example, dc-3.fabrikam.example]}]
  - {call: patch-service DELETE /api/v1/fleets/domains/holds/setup}
  - {call: patch-service PUT /api/v1/fleets/domains/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/domains/changes, until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/domains/clock, body: {factor: 0}}

  # a paused fleet from a table, with answers about names, hosts, sites, states and remarks, and a hold that lets rings continue
  - run: apply mapped.yaml mapped.csv
    files:
      mapped.yaml: |
        fleet: mapped
        policy: {allowOutages: [domain-controllers]}
        tables:
          columns: [name=Asset, runsOn=Carrier, site=Building, state=Lifecycle, partnerNotes=Remarks, ignore=Cluster]
          keep: ["cell=Lifecycle: Standby"]
          leaveOut: [machine=lab-1]
      mapped.csv: |
        Asset,OS,Maintenance window,Carrier,Building,Lifecycle,Remarks,Cluster
        host-1,Windows Server 2025,Su 22:00-04:00 UTC,,North,In service,,
        fs-1,Windows Server 2025,Sa 22:00-04:00 UTC,host-1,North,In service,Partner of fs-2,Finance
        fs-2,Windows Server 2025,Sa 22:00-04:00 UTC,,South,Standby,Partner of fs-1,Finance
        lab-1,Windows Server 2025,Sa 22:00-04:00 UTC,,South,In service,,
        old-1,Windows Server 2025,Sa 22:00-04:00 UTC,,South,Mothballed,,
  - {call: patch-service PUT /api/v1/fleets/mapped/holds/migration, body: {machine: fs-2, reason: migration, letRingsContinue: true}}

  # groups with limits: two of the farm's servers and one broker have a command
  - {call: patch-service PUT /api/v1/fleets/limited, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/limited/holds/setup, body: {reason: setup}}
  - call: patch-service PUT /api/v1/fleets/limited/machines
    body:
      - {machine: mq-1, product: windows-server-2025, kb: KB5050009}
      - {machine: mq-2, product: windows-server-2025, kb: KB5050009}
      - {machine: mq-3, product: windows-server-2025, kb: KB5050009}
      - {machine: web-1, product: windows-server-2025, kb: KB5050009}
      - {machine: web-2, product: windows-server-2025, kb: KB5050009}
      - {machine: web-3, product: windows-server-2025, kb: KB5050009}
      - {machine: web-4, product: windows-server-2025, kb: KB5050009}
  - call: patch-service PUT /api/v1/fleets/limited/groups
    body:
      - {group: brokers, machines: [mq-1, mq-2, mq-3], maxUnavailable: 2, minAvailable: 2}
      - {group: shop, machines: [web-1, web-2, web-3, web-4], maxUnavailable: 50%, proposed: true}
  - {call: patch-service DELETE /api/v1/fleets/limited/holds/setup}
  - {call: patch-service PUT /api/v1/fleets/limited/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/limited/changes, until: {/body/items/2: '*'}}
  - {call: patch-service PUT /api/v1/fleets/limited/clock, body: {factor: 0}}

  # plain REST calls, without a policy, windows or heartbeats: in the middle of a rollout, and paused on the real clock
  - {call: patch-service PUT /api/v1/fleets/plain, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T19:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/plain/holds/setup, body: {reason: setup}}
  - {call: patch-service PUT /api/v1/fleets/plain/clusters, body: [{cluster: sql, nodes: [sql-1, sql-2, sql-3]}]}
  - call: patch-service PUT /api/v1/fleets/plain/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
      - {machine: dc-1, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
      - {machine: dc-2, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
      - {machine: sql-1, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-3, product: windows-server-2025, kb: KB5050009, cluster: sql}
  - {call: patch-service DELETE /api/v1/fleets/plain/holds/setup}
  - {call: patch-service PUT /api/v1/fleets/plain/clock, body: {factor: 60}}
  - {call: patch-service GET /api/v1/fleets/plain/changes, until: {/body/items/3: '*'}}
  - {call: patch-service PUT /api/v1/fleets/plain/clock, body: {factor: 0}}
  - {call: patch-service PUT /api/v1/fleets/plain-real, body: {strategy: HOTPATCH}}
  - {call: patch-service POST /api/v1/fleets/plain-real/pause, body: {reason: recording}}
  - {call: licensing-service PUT /api/v1/fleets/plain-real, body: {}}
  - call: licensing-service PUT /api/v1/fleets/plain-real/machines
    body:
      - {machine: app-1, facts: {product: windows-server-2025, kb: KB5126646}}
      - {machine: dc-1, facts: {product: windows-server-2025, kb: KB5126646, roles: [domain-controller], domain: corp.example}}
      - {machine: dc-2, facts: {product: windows-server-2025, kb: KB5126646, roles: [domain-controller], domain: shop.example}}
  - {call: patch-service PUT /api/v1/fleets/plain-real/clusters, body: [{cluster: sql, witness: file-share, nodes: [sql-1, sql-2]}]}
  - call: patch-service PUT /api/v1/fleets/plain-real/machines
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5126646, window: {day: saturday, start: '22:00', hours: 6, zone: UTC}}
      - {machine: dc-1, product: windows-server-2025, kb: KB5126646, roles: [domain-controller]}
      - {machine: dc-2, product: windows-server-2025, kb: KB5126646, roles: [domain-controller]}
      - {machine: sql-1, product: windows-server-2025, kb: KB5126646, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5126646, cluster: sql}

  # paused fleets from files: one without a policy, one that states each value that it could have omitted, and one with another installer
  - run: apply unstated.yaml
    files:
      unstated.yaml: |
        fleet: unstated
        defaults: {edition: standard, kb: KB5126646, window: {afterPatchTuesday: 4d, start: "22:00", hours: 6, zone: Europe/Berlin}}
        clusters: [{name: sql, nodes: 2}]
        servers:
          - {name: "dc-[1-2]", roles: [domain-controller], domain: corp.example}
          - {name: dc-3, roles: [domain-controller], domain: shop.example}
          - {name: "web-[1-4]", roles: [web]}
          - {name: "mq-[1-3]"}
        neverTogether:
          - {name: shop, machines: ["web-[1-4]"], maxUnavailable: 2}
          - {name: brokers, machines: ["mq-[1-3]"], minAvailable: 2}
  - run: apply stated.yaml --any-time
    files:
      stated.yaml: |
        fleet: stated
        defaults: {edition: standard, kb: KB5126646}
        clusters: [{name: sql, nodes: 2, witness: cloud}]
        servers: [app-1]
        policy:
          rings: [{name: all, share: 100%}]
          clusterSoak: 0m
          whenLate: wait
          healthFindings: warn
          otherUpdates: report
          knownIssues: warn
  - run: apply external.yaml --any-time
    files:
      external.yaml: |
        fleet: external
        defaults: {edition: standard, kb: KB5126646}
        clusters: [{name: sql, nodes: 2, witness: cloud}]
        servers: [{name: "dc-[1-2]", roles: [domain-controller]}]
        policy: {installer: external}

  # a paused fleet from the set-up, with answers about domains, pools, values and proposed groups
  - run: init - --from company.csv --fleet company --zone Europe/Berlin --accept-proposals --column domain=Forest --column pool=Balancer --value Image:Gold=windows-server-2025 --column product=Image --decline-group names.file
    keep: {company: /body}
    match: '(?s)(fleet: company.*)'
    files:
      company.csv: |
        Server,Image,Role,Application,Forest,Balancer,Host,Patch group,Maintenance window
        test-1,Gold,Web,Shop,corp.example,,esx-1,Test,Wed 19:00-23:00
        dc-1,Gold,Domain controller,,corp.example,,esx-1,Wave 1,Sat 22:00-04:00
        dc-2,Gold,Domain controller,,corp.example,,esx-2,Wave 2,Sun 22:00-04:00
        dc-3,Gold,Domain controller,,shop.example,,esx-2,Wave 1,Sat 22:00-04:00
        web-1,Gold,Web,Shop,corp.example,front,esx-1,Wave 1,Sat 22:00-04:00
        web-2,Gold,Web,Shop,corp.example,front,esx-2,Wave 1,Sat 22:00-04:00
        erp-blue,Gold,Application,ERP,corp.example,,esx-1,Wave 1,Sat 22:00-04:00
        erp-green,Gold,Application,ERP,corp.example,,esx-2,Wave 2,Sun 22:00-04:00
        file-1,Gold,,,corp.example,,esx-1,Wave 2,Sun 22:00-04:00
        file-2,Gold,,,corp.example,,esx-2,Wave 2,Sun 22:00-04:00
  - run: apply company.yaml company.csv
    files:
      company.yaml: '${company}'
      company.csv: |
        Server,Image,Role,Application,Forest,Balancer,Host,Patch group,Maintenance window
        test-1,Gold,Web,Shop,corp.example,,esx-1,Test,Wed 19:00-23:00
        dc-1,Gold,Domain controller,,corp.example,,esx-1,Wave 1,Sat 22:00-04:00
        dc-2,Gold,Domain controller,,corp.example,,esx-2,Wave 2,Sun 22:00-04:00
        dc-3,Gold,Domain controller,,shop.example,,esx-2,Wave 1,Sat 22:00-04:00
        web-1,Gold,Web,Shop,corp.example,front,esx-1,Wave 1,Sat 22:00-04:00
        web-2,Gold,Web,Shop,corp.example,front,esx-2,Wave 1,Sat 22:00-04:00
        erp-blue,Gold,Application,ERP,corp.example,,esx-1,Wave 1,Sat 22:00-04:00
        erp-green,Gold,Application,ERP,corp.example,,esx-2,Wave 2,Sun 22:00-04:00
        file-1,Gold,,,corp.example,,esx-1,Wave 2,Sun 22:00-04:00
        file-2,Gold,,,corp.example,,esx-2,Wave 2,Sun 22:00-04:00
  # what the console's forms send for a machine's ring, host and window, and for a policy
  - {call: patch-service POST /api/v1/fleets/company/machine-edits, note: ring, body: {machines: [file-1], ring: Wave-1}}
  - {call: patch-service POST /api/v1/fleets/company/machine-edits, note: host, body: {machines: [file-2], runsOn: esx-3}}
  - {call: patch-service PUT /api/v1/fleets/company/machines/web-2/window, body: {day: saturday, start: '23:00', hours: 5, zone: Europe/Berlin}}
  - {call: patch-service PUT /api/v1/fleets/unstated/policy, body: {deadlineMinutes: 20160}}

  # node-simulator: nodes with faults of their own
  - call: node-simulator PUT /api/v1/fleets/troubled
    retry: true
    body: {seed: 5, from: 2025-07-09T02:00:00Z, nodes: [{names: 'web-[1-3]', kb: KB5062553}]}
  - {call: node-simulator POST /api/v1/fleets/troubled/clock, body: {to: 2025-08-12T18:00:00Z}}
  - {call: node-simulator POST /api/v1/fleets/troubled/nodes/web-1/faults, body: {fault: vbs-lost}}
  - {call: node-simulator POST /api/v1/fleets/troubled/nodes/web-1/restart}
  - {call: node-simulator POST /api/v1/fleets/troubled/nodes/web-2/updates, body: {kb: KB5064010}}
  - {call: node-simulator POST /api/v1/fleets/troubled/nodes/web-3/updates, body: {kb: KB5064010}}
  - {call: node-simulator POST /api/v1/fleets/troubled/clock, body: {to: 2025-08-12T20:00:00Z}}
  - {call: node-simulator POST /api/v1/fleets/troubled/nodes/web-2/faults, body: {fault: power-loss}}
  - {call: node-simulator POST /api/v1/fleets/troubled/clock, body: {to: 2025-08-13T20:00:00Z}}

  # node-simulator: a node in the middle of a hotpatch, and two finished rehearsals
  - call: node-simulator PUT /api/v1/fleets/walk
    retry: true
    body: {seed: 11, from: 2025-07-09T02:00:00Z, nodes: [{names: 'web-[1-3]', kb: KB5062553}, {names: dc-1, shape: domain-controller}]}
  - {call: node-simulator POST /api/v1/fleets/walk/clock, body: {to: 2025-08-12T18:00:00Z}}
  - {call: node-simulator POST /api/v1/fleets/walk/nodes/web-2/updates, retry: true, headers: {Idempotency-Key: offer}, body: {kb: KB5064010}}
  - {call: node-simulator POST /api/v1/fleets/walk/clock, body: {to: 2025-08-12T18:01:40Z}}
  - call: node-simulator POST /api/v1/rehearsals
    note: form
    retry: true
    headers: {Idempotency-Key: form}
    files:
      fleet.yaml: "fleet: small\nservers: [{name: 'app-[1-2]'}]\n"
      releases.json:
        - {product: windows-server-2025, month: 2025-02, releaseDate: 2025-02-20, kind: BASELINE, kb: KB9000002, build: 26100, revision: 3300,
           planned: false, restart: ALWAYS, track: SETS, baseline: KB9000002, confidence: assumed, source: what-if}
    body: {from: 2025-01, to: 2025-02}
    keep: {rehearsal: /body/id}
  - {call: 'node-simulator GET /api/v1/rehearsals/${rehearsal}', until: {/body/state: DONE}}
  - call: node-simulator POST /api/v1/rehearsals
    note: JSON
    retry: true
    headers: {Idempotency-Key: json}
    body: {fleet: {fleet: tiny, servers: [{name: app-1}]}, from: 2025-01, to: 2025-01}
    keep: {second: /body/id}
  - {call: 'node-simulator GET /api/v1/rehearsals/${second}', until: {/body/state: DONE}}

# Sent while the scheduler stands still, so the data also has reports that no round has processed.
last:
  - {call: patch-service POST /api/v1/fleets/requested/reports, body: '[{"machine": "hv-1", "seq": 1, "command": ${restarted}, "outcome": "RESTARTED"}]'}
  - call: patch-service POST /api/v1/fleets/requested/reports
    body: '[{"machine": "app-2", "seq": 1, "command": ${failed}, "outcome": "FAILED", "state": "access denied"}]'

# Run after the dump: once by the release, and by the test on the restored data. The steps above with `retry` follow.
check:
  - {call: 'licensing-service GET /api/v1/audit?limit=1000', growing: [/body/items]}
  - {call: 'patch-service GET /api/v1/audit?limit=1000', growing: [/body/items]}
  - {call: 'node-simulator GET /api/v1/audit?limit=1000', growing: [/body/items]}
  - {call: patch-service GET /api/v1/fleets/planned/policy, note: kept token, validDays: 360, headers: {Authorization: 'Bearer ${token}'}}
  - {call: patch-service GET /api/v1/fleets/planned/policy, note: revoked token, headers: {Authorization: 'Bearer ${revoked}'}}

  - {call: licensing-service GET /.well-known/jwks.json, growing: [/body/keys]}
  - {call: licensing-service GET /api/v1/fleets}
  - {call: licensing-service GET /api/v1/fleets/hotpatching/clock}
  - {call: licensing-service GET /api/v1/fleets/hotpatching/machines}
  - {call: 'licensing-service GET /api/v1/fleets/hotpatching/costs?from=2025-02&to=2025-06'}
  - {call: licensing-service GET /api/v1/fleets/onboarding/machines/app-1}
  - {call: licensing-service GET /api/v1/fleets/onboarding/onboarding-tokens}
  - call: licensing-service POST /api/v1/connect
    note: kept token
    validDays: 360
    headers: {Authorization: 'Bearer ${secret}'}
    body: {hardwareId: 4C4C4544-0001-4000-8000-000000000002, machine: app-2, facts: {product: windows-server-2025, vbs: running}}
  - call: licensing-service POST /api/v1/connect
    note: revoked token
    headers: {Authorization: 'Bearer ${revokedSecret}'}
    body: {hardwareId: 4C4C4544-0001-4000-8000-000000000003, machine: app-3, facts: {product: windows-server-2025}}

  - {call: patch-service GET /api/v1/releases/windows-server-2022-azure-edition/KB9100001}
  - {call: patch-service GET /api/v1/packages/trust, ignore: [/body/revocationLists]}
  - {call: 'patch-service GET /api/v1/packages/${digest}', ignore: [/body]}
  - {call: patch-service GET /api/v1/fleets/restarting/clock}
  - {call: patch-service GET /api/v1/fleets/restarting/machines}
  - {call: patch-service GET /api/v1/fleets/restarting/changes}
  - {call: patch-service GET /api/v1/fleets/restarting/summary}
  - {call: patch-service GET /api/v1/fleets/restarting/rollouts/2025-02-windows-server-2025}
  - {call: patch-service GET /api/v1/fleets/restarting/rollouts/2025-02-windows-server-2025/units}
  - {call: patch-service GET /api/v1/fleets/hotpatching/machines}
  - {call: patch-service GET /api/v1/fleets/hotpatching/changes}
  - {call: patch-service GET /api/v1/fleets/hotpatching/rollouts/2025-02-windows-server-2025}
  - {call: patch-service GET /api/v1/fleets/hotpatching/entitlements}
  - {call: patch-service GET /api/v1/fleets/planned/machines}
  - {call: patch-service GET /api/v1/fleets/onboarding/holds}
  - {call: patch-service GET /api/v1/fleets/onboarding/policy}
  - call: patch-service GET /api/v1/fleets/undoing/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/waitingFor/reason, /body/updates]
  - {call: patch-service GET /api/v1/fleets/undoing/machines}
  - {call: patch-service GET /api/v1/fleets/undoing/blocks}
  - {call: patch-service GET /api/v1/fleets/undoing/rollouts/2025-02-windows-server-2025/decisions, ignore: ['/body/decisions[]/reason']}
  - {call: patch-service GET /api/v1/fleets/undoing/changes, headers: {Hotfleet-Capabilities: uninstall}}
  - {call: patch-service GET /api/v1/blocks}
  - {call: patch-service GET /api/v1/fleets/blocked/blocks}
  - {call: patch-service GET /api/v1/fleets/blocked/approvals}
  - {call: patch-service GET /api/v1/fleets/blocked/changes}
  - {call: patch-service GET /api/v1/fleets/agent/slots}
  - {call: patch-service GET /api/v1/fleets/agent/changes}
  # These machines never report and are on the real clock, so their liveness, track and entitlements change.
  - call: patch-service GET /api/v1/fleets/applied
    ignore: [/body/at, /body/paused/reason]
  - call: patch-service GET /api/v1/fleets/applied/clusters
    ignore: ['/body/items[]/down', '/body/items[]/votes', '/body/items[]/serves', '/body/items[]/quorumLosses', '/body/items[]/quorumMargin', '/body/items[]/witnessState', '/body/items[]/poolQuorumLosses']
  - call: patch-service GET /api/v1/fleets/applied/groups
    ignore: ['/body/items[]/down']
  - call: patch-service GET /api/v1/fleets/applied/machines
    ignore: ['/body/items[]/online', '/body/items[]/track', '/body/items[]/onTrack', '/body/items[]/hotpatch', '/body/items[]/gates']
  - {call: patch-service GET /api/v1/fleets/applied/changes}
  - call: patch-service GET /api/v1/fleets/simulated
    ignore: [/body/paused/reason]
  - call: licensing-service GET /api/v1/fleets/applied/machines
    ignore: ['/body/items[]/eligibility']

  - {call: patch-service GET /api/v1/fleets/ringed/policy}
  - call: patch-service GET /api/v1/fleets/ringed/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - {call: patch-service GET /api/v1/fleets/ringed/rollouts/2025-02-windows-server-2025/rings}
  - {call: patch-service GET /api/v1/fleets/ringed/rollouts/2025-02-windows-server-2025/health, ignore: [/body/judgedAt, /body/notes]}
  - {call: patch-service GET /api/v1/fleets/ringed/dismissals}
  - {call: patch-service GET /api/v1/fleets/ringed/message-targets}
  - {call: patch-service GET /api/v1/fleets/ringed/changes}
  - {call: patch-service GET /api/v1/fleets/quiet/message-targets}
  - {call: patch-service GET /api/v1/fleets/quiet/webhooks}
  - {call: patch-service GET /api/v1/fleets/marked/machines}
  - call: patch-service GET /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - {call: patch-service GET /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025/concerns}
  - {call: patch-service GET /api/v1/fleets/marked/rollouts/2025-02-windows-server-2025/decisions, ignore: ['/body/decisions[]/reason']}
  - {call: patch-service GET /api/v1/fleets/marked/changes}
  - {call: patch-service GET /api/v1/fleets/silent/machines}
  - {call: patch-service GET /api/v1/fleets/silent/rollouts/2025-02-windows-server-2025/concerns}
  - {call: patch-service GET /api/v1/fleets/silent/changes}
  - {call: patch-service GET /api/v1/fleets/dotnet/policy}
  - {call: patch-service GET /api/v1/fleets/dotnet/inventory, ignore: [/body/factsState, '/body/items[]/gates', '/body/items[]/contact', '/body/items[]/lastSeen']}
  - {call: patch-service GET /api/v1/fleets/dotnet/changes}
  - {call: patch-service GET /api/v1/fleets/reported/monthly-reports/2025-02}
  - {call: patch-service GET /api/v1/fleets/undoing-now/requests/undo, ignore: ['/body/machines[]/code', '/body/machines[]/reason', '/body/machines[]/message']}
  - {call: patch-service GET /api/v1/fleets/requested/requests/update, ignore: ['/body/machines[]/code', '/body/machines[]/reason', '/body/machines[]/message']}
  - {call: patch-service GET /api/v1/fleets/requested/requests/driver, ignore: ['/body/machines[]/code', '/body/machines[]/reason', '/body/machines[]/message']}

  - {call: patch-service GET /api/v1/fleets/scheduled/policy}
  - {call: patch-service GET /api/v1/fleets/scheduled/machines}
  - {call: patch-service GET /api/v1/fleets/scheduled/holds}
  - {call: patch-service GET /api/v1/fleets/scheduled/changes}
  - {call: patch-service GET /api/v1/fleets/gated/policy}
  - call: patch-service GET /api/v1/fleets/gated/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - {call: patch-service GET /api/v1/fleets/gated/changes}
  - call: patch-service GET /api/v1/fleets/undoing-cumulative/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - {call: patch-service GET /api/v1/fleets/undoing-cumulative/machines}
  - {call: patch-service GET /api/v1/fleets/undoing-cumulative/blocks}
  - {call: patch-service GET /api/v1/fleets/undoing-cumulative/changes, headers: {Hotfleet-Capabilities: 'uninstall, uninstall-cumulative'}}
  - {call: patch-service GET /api/v1/fleets/faulty/machines/test-1/updates}

  - {call: node-simulator GET /api/v1/scenarios/scenario}
  - {call: node-simulator GET /api/v1/fleets/scenario/nodes/sql-2/timeline}
  - {call: patch-service GET /api/v1/fleets/scenario/clock}
  - {call: licensing-service GET /api/v1/fleets/scenario/clock}
  - {call: patch-service GET /api/v1/fleets/scenario/clusters/sql}
  - {call: patch-service GET /api/v1/fleets/outages/clusters/sql}
  - {call: patch-service GET /api/v1/fleets/outages/groups}
  - {call: patch-service GET /api/v1/fleets/outages/summary, ignore: [/body/months]}
  - call: patch-service GET /api/v1/fleets/suspected/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - call: patch-service GET /api/v1/fleets/suspected/rollouts/2025-03-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - {call: patch-service GET /api/v1/fleets/suspected/changes}
  - {call: patch-service GET /api/v1/fleets/windowed/policy}
  - {call: patch-service GET /api/v1/fleets/windowed/changes}
  - call: patch-service GET /api/v1/fleets/expedited/rollouts/2025-02-windows-server-2025
    ignore: [/body/reason, /body/message, /body/waitingFor/reason, /body/waitingFor/message, /body/updates]
  - {call: patch-service GET /api/v1/fleets/expedited/changes}
  - {call: patch-service GET /api/v1/fixed-cves, growing: [/body/items]}
  - {call: patch-service GET /api/v1/exploited-cves, growing: [/body/items]}
  - {call: patch-service GET /api/v1/unknown-releases/KB9100005, ignore: [/body/choices]}
  - {call: patch-service GET /api/v1/fleets/acknowledged/requests/driver, ignore: ['/body/machines[]/code', '/body/machines[]/reason', '/body/machines[]/message']}

  - {call: patch-service GET /api/v1/fleets/claimed/machines}
  - {call: patch-service GET /api/v1/fleets/claimed/changes}
  - {call: patch-service GET /api/v1/fleets/answered/policy}
  - {call: patch-service GET /api/v1/fleets/answered/groups, ignore: ['/body/items[]/down']}
  - {call: node-simulator GET /api/v1/scenarios/hosted}
  - {call: node-simulator GET /api/v1/fleets/hosted/nodes/sql-1/timeline}
  - {call: patch-service GET /api/v1/fleets/hosted/clusters/sql}

  - {call: patch-service GET /api/v1/fleets/guests/machines/host-1/placement}
  - {call: patch-service GET /api/v1/fleets/guests/machines/dc-2/placement}
  - {call: patch-service GET /api/v1/fleets/guests/machines/web-1/placement}
  - {call: patch-service GET /api/v1/fleets/guests/changes}
  - {call: patch-service GET /api/v1/fleets/domains/groups}
  - {call: patch-service GET /api/v1/fleets/domains/changes}
  - {call: patch-service GET /api/v1/fleets/mapped/policy}
  - {call: patch-service GET /api/v1/fleets/mapped/groups, ignore: ['/body/items[]/down']}
  - {call: patch-service GET /api/v1/fleets/mapped/holds}
  - {call: patch-service GET /api/v1/fleets/mapped/machines/fs-1/placement}

  - {call: patch-service GET /api/v1/fleets/limited/groups}
  - {call: patch-service GET /api/v1/fleets/limited/changes}
  - {call: patch-service GET /api/v1/fleets/plain/clusters}
  - {call: patch-service GET /api/v1/fleets/plain/machines}
  - {call: patch-service GET /api/v1/fleets/plain/changes}
  - {call: patch-service GET /api/v1/fleets/plain/policy}
  - {call: patch-service GET /api/v1/fleets/plain-real/policy}
  - {call: patch-service GET /api/v1/fleets/unstated/policy}
  - {call: patch-service GET /api/v1/fleets/stated/policy}
  - {call: patch-service GET /api/v1/fleets/external/policy}
  - {call: patch-service GET /api/v1/fleets/company/policy}
  - {call: patch-service GET /api/v1/fleets/plain-real, ignore: [/body/at]}
  - {call: patch-service GET /api/v1/fleets/plain-real/machines/app-1/window}
  - {call: licensing-service GET /api/v1/fleets/plain-real/machines, ignore: ['/body/items[]/eligibility']}
  - {call: licensing-service GET /api/v1/fleets/unstated/machines, ignore: ['/body/items[]/eligibility']}
  - {call: patch-service GET /api/v1/fleets/unstated/groups, ignore: ['/body/items[]/down']}
  - {call: patch-service GET /api/v1/fleets/company/groups, ignore: ['/body/items[]/down']}
  - {call: patch-service GET /api/v1/fleets/company/machines/file-2/placement}
  - {call: patch-service GET /api/v1/fleets/company/machines/web-2/window}

  - {call: 'node-simulator GET /api/v1/fleets/faulty/nodes/test-1?at=2025-02-11T18:30:00Z'}
  - {call: 'node-simulator GET /api/v1/fleets/faulty/nodes/web-2?at=2025-02-11T18:30:00Z'}
  - {call: 'node-simulator GET /api/v1/fleets/faulty/nodes/legacy-1?at=2025-02-11T18:30:00Z'}
  - {call: node-simulator GET /api/v1/fleets/troubled/nodes}
  - {call: node-simulator GET /api/v1/fleets/troubled/nodes/web-1}
  - {call: node-simulator GET /api/v1/fleets/troubled/nodes/web-2}
  - {call: node-simulator GET /api/v1/fleets/troubled/nodes/web-2/timeline}
  - {call: node-simulator GET /api/v1/fleets/troubled/nodes/web-3}
  - {call: node-simulator GET /api/v1/fleets/troubled/nodes/web-3/hooks}
  - {call: node-simulator GET /api/v1/fleets/walk}
  - {call: node-simulator GET /api/v1/fleets/walk/nodes/web-2, note: during the hotpatch}
  - {call: node-simulator POST /api/v1/fleets/walk/clock, body: {to: 2025-08-12T20:00:00Z}}
  - {call: node-simulator GET /api/v1/fleets/walk/nodes/web-2, note: after the hotpatch}
  - {call: node-simulator GET /api/v1/fleets/walk/nodes/web-2/updates}
  - {call: 'node-simulator GET /api/v1/rehearsals/${rehearsal}'}
  - {call: 'node-simulator GET /api/v1/rehearsals/${rehearsal}/report'}
