# Requests and commands that `record` sends to a release. The tests send them again and compare status and fields.
# Step.java in the system tests lists the fields of a step.
# The steps remove what they create, because other tests share the stack.

calls:
  # ---- command line
  - {run: status --json}
  - {run: check fleet.yaml --at 2025-06-01 --json - -q, files: {fleet.yaml: "fleet: compat\nservers: [{name: app-1}, {name: app-2, vbs: configured}]\n"}}
  - {run: rehearse fleet.yaml --from 2025-01 --to 2025-02 --json - -q, files: {fleet.yaml: "fleet: compat\nservers: [{name: app-1}]\n"}}
  - {run: check broken.yaml -q, files: {broken.yaml: 'fleet: ['}}
  - {run: check no-such-file.yaml}
  - {run: rehearse --no-such-option}
  - {run: import broken.json, files: {broken.json: '[{"kb": 1}]'}}
  - {run: explain app-1 fleet.yaml --at 2025-06-01 --json - -q, files: {fleet.yaml: "fleet: compat\nservers: [{name: app-1}]\n"}}
  - {run: compliance fleet.yaml --at 2025-06-20 --fail --json - -q, files: {fleet.yaml: "fleet: compat\nservers: [{name: app-1, kb: KB5050009}]\n"}}
  - {run: token --days 0}
  - run: check fleet.yaml --at 2025-01-02 --json - -q
    note: many remedies
    files:
      fleet.yaml: |
        fleet: compat
        servers:
          - {name: a, edition: essentials}
          - {name: b, firmware: bios}
          - {name: c, firmware: uefi}
          - {name: d, vbs: "off"}
          - {name: e, vbs: unknown}
          - {name: f, arc: none}
          - {name: g, licence: disabled}
          - {name: h, optIn: false}
          - {name: i, osBuild: preview}
  - {run: release show KB5052105 --json}
  - run: apply fleet.yaml --any-time --json
    ignore: ['/body/next[]', /body/warnings, /body/diagnostics]
    files: {fleet.yaml: "fleet: compat-applied\ndefaults: {kb: KB5126646}\nclusters: [{name: sql, nodes: 2, witness: cloud}]\nservers: [a, b]\nneverTogether: [{name: pair, machines: [a, b]}]\n"}
  - {call: patch-service GET /api/v1/fleets/compat-applied/groups}
  - {call: patch-service POST /api/v1/fleets/compat-applied/resume}
  - {run: fleet pause compat-applied --reason freeze --json}
  - {run: fleet delete compat-applied --yes --json}

  # ---- licensing-service
  - {call: licensing-service PUT /api/v1/fleets/compat, body: {clock: {at: 2025-02-11T17:00:00Z, factor: 0}}}
  - {call: licensing-service PUT /api/v1/fleets/compat, note: another body, body: {}}
  - call: licensing-service PUT /api/v1/fleets/compat/machines
    body:
      - {machine: web-1, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: web-2, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: running, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
      - {machine: web-3, cluster: old, facts: {product: windows-server-2025, edition: standard, platform: on-premises, osBuild: released, installOption: desktop,
         firmware: uefi-secure-boot, vbs: configured, hotPatchTable: 'on', arc: connected, subscription: active, licence: enabled, optIn: true,
         updateSource: windows-update, cores: 8, kb: KB5050009, roles: []}}
  - {call: licensing-service PATCH /api/v1/fleets/compat/machines, body: [{machine: web-2, at: 2025-02-11T17:00:00Z, facts: {cores: 16}}]}
  - {call: licensing-service GET /api/v1/fleets/compat}
  - {call: licensing-service GET /api/v1/fleets/compat/clock}
  - {call: licensing-service GET /api/v1/fleets/compat/machines/web-3}
  - {call: licensing-service GET /api/v1/fleets/compat/machines/web-3/enrolment}
  - {call: 'licensing-service GET /api/v1/fleets/compat/machines?limit=1', same: [/body/items]}
  - {call: licensing-service GET /api/v1/fleets/compat/fixes}
  - {call: licensing-service GET /api/v1/fleets/compat/fixes/summary}
  - {call: 'licensing-service GET /api/v1/fleets/compat/costs?from=2025-02&to=2025-12'}
  - {call: 'licensing-service GET /api/v1/fleets/compat/costs/machines?from=2025-02&to=2025-12'}
  - {call: 'licensing-service GET /api/v1/fleets/compat/costs/clusters?from=2025-02&to=2025-12'}
  - {call: licensing-service GET /api/v1/price-plans}
  - {call: licensing-service GET /.well-known/jwks.json}
  - {call: licensing-service POST /api/v1/fleets/compat/entitlements, body: {page: {limit: 1}}}
  - {call: licensing-service POST /api/v1/fleets/compat/entitlements, note: by name, body: {machines: [web-1, web-2]}}
  - {call: licensing-service POST /api/v1/eligibility, body: {at: 2025-01-01T00:00:00Z, machines: [{machine: a, facts: {product: windows-server-2025, vbs: 'off'}}]}}
  - {call: licensing-service POST /api/v1/fleets/compat/onboarding-tokens, body: {label: compat}, keep: {secret: /body/secret, id: /body/token/id}}
  - call: licensing-service POST /api/v1/connect
    headers: {Authorization: 'Bearer ${secret}'}
    body: {hardwareId: 4C4C4544-0001-4000-8000-000000000001, machine: app-1, facts: {product: windows-server-2025}}
  - {call: licensing-service GET /api/v1/fleets/compat/onboarding-tokens}
  - {call: 'licensing-service DELETE /api/v1/fleets/compat/onboarding-tokens/${id}'}
  - {call: 'licensing-service GET /api/v1/fleets/compat/machines?limit=0'}
  - {call: licensing-service GET /api/v1/fleets/compat/machines/absent}
  - {call: licensing-service GET /api/v1/fleets/absent/machines}
  - {call: licensing-service PUT /api/v1/fleets/compat/machines, note: malformed, body: '[{'}
  - {call: licensing-service PUT /api/v1/fleets/compat/machines, note: unknown value, body: [{machine: a, facts: {product: windows-server-2025, vbs: maybe}}]}
  - {call: licensing-service GET /q/metrics}

  # ---- patch-service: catalogue
  - {call: 'patch-service GET /api/v1/releases?product=windows-server-2025&limit=5', same: [/body/items]}
  - {call: patch-service GET /api/v1/releases/windows-server-2025/KB5052105}
  - {call: patch-service GET /api/v1/releases/windows-server-2025/KB5052105/supersedes}
  - {call: patch-service GET /api/v1/releases/windows-server-2025/KB1}
  - {call: 'patch-service GET /api/v1/releases?limit=0'}
  - {call: 'patch-service GET /api/v1/releases?limit=1&colour=red'}
  - {call: 'patch-service GET /api/v1/releases?limit=1', note: no token, headers: {Authorization: ''}}
  - {call: patch-service GET /api/v1/products}
  - {call: 'patch-service GET /api/v1/products/windows-server-2025/calendar?from=2025-01&to=2025-12'}
  - {call: 'patch-service GET /api/v1/products/windows-server-2025/calendar.ics?from=2025-01&to=2025-12'}
  - {call: 'patch-service GET /api/v1/products/windows-server-2025/slots?from=2030-01&to=2030-06'}
  - {call: 'patch-service GET /api/v1/known-issues'}
  - {call: patch-service GET /api/v1/packages/trust}
  - {call: patch-service POST /api/v1/track, body: {at: 2025-11-01T00:00:00Z, machines: [{machine: a, product: windows-server-2025, kb: KB5070881, eligible: true}]}}
  - {call: patch-service GET /api/v1/leader, until: {/body/leads: true}}

  # ---- a fleet whose clock stands still
  - {call: patch-service PUT /api/v1/fleets/compat-planned, body: {strategy: CUMULATIVE, clock: {at: 2025-01-01T00:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/compat-planned, note: another body, body: {strategy: HOTPATCH, clock: {at: 2025-01-01T00:00:00Z, factor: 0}}}
  - {call: patch-service PUT /api/v1/fleets/compat-planned/machines, body: [{machine: a, product: windows-server-2025}]}
  - {call: patch-service PUT /api/v1/fleets/compat-planned/machines, note: unusual name, body: [{machine: SRV$01, product: windows-server-2025}]}
  - {call: patch-service DELETE /api/v1/fleets/compat-planned/machines/a}
  - {call: patch-service DELETE /api/v1/fleets/compat-planned}

  # ---- a live fleet
  - {call: patch-service PUT /api/v1/fleets/compat, body: {strategy: HOTPATCH, clock: {at: 2025-02-11T17:59:00Z, factor: 0}, heartbeatSeconds: 3600}}
  - {call: patch-service PUT /api/v1/fleets/compat/clusters, body: [{cluster: web, witness: cloud, nodes: [web-1, web-2]}]}
  - call: patch-service PUT /api/v1/fleets/compat/machines
    body:
      - {machine: web-1, product: windows-server-2025, kb: KB5050009, cluster: web}
      - {machine: web-2, product: windows-server-2025, kb: KB5050009, cluster: web}
  - {call: patch-service GET /api/v1/fleets/compat/entitlements, until: {/body/items/0/spans/0: '*'}}
  - {call: patch-service POST /api/v1/fleets/compat/heartbeats, body: [{machine: web-1}, {machine: web-2}]}
  - {call: patch-service POST /api/v1/fleets/compat/heartbeats, note: unknown machine, body: [{machine: absent}]}
  - {call: patch-service PUT /api/v1/fleets/compat/clock, body: {factor: 60}}
  - call: patch-service GET /api/v1/fleets/compat/changes?limit=1
    until: {/body/items/0: '*'}
    keep: {id: /body/items/0/id, machine: /body/items/0/machine, kb: /body/items/0/kb}
  - {call: patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/pause, same: [/body/state]}
  - call: patch-service POST /api/v1/fleets/compat/reports
    body: '[{"machine": "${machine}", "seq": 1, "command": ${id}, "kb": "${kb}", "outcome": "INSTALLED", "vbs": "running", "hooks": 11}]'
    same: [/body/applied]
  - {call: patch-service POST /api/v1/fleets/compat/reports, note: number as text, body: [{machine: web-1, seq: '2', outcome: ONLINE}]}
  - {call: patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/resume}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025, until: {/body/done: 1}}
  - {call: patch-service GET /api/v1/fleets/compat/machines}
  - {call: patch-service GET /api/v1/fleets/compat/summary}
  - {call: patch-service GET /api/v1/fleets/compat}
  - {call: patch-service GET /api/v1/fleets/compat/status}
  - {call: patch-service GET /api/v1/fleets/compat/policy}
  - {call: patch-service GET /api/v1/fleets/compat/clusters, until: {/body/items/0/updating: '*'}}
  - {call: 'patch-service GET /api/v1/fleets/compat/machines/${machine}/updates'}
  - {call: patch-service PUT /api/v1/fleets/compat/holds/accounts, body: {cluster: web, reason: annual accounts}}
  - {call: patch-service PUT /api/v1/fleets/compat/slots/web-1, note: during a hold, body: {holder: cau}}
  - {call: patch-service GET /api/v1/fleets/compat/holds}
  - {call: patch-service DELETE /api/v1/fleets/compat/holds/accounts}
  - {call: 'patch-service GET /api/v1/audit?fleet=compat&limit=1'}
  - {call: patch-service GET /q/metrics}
  - {call: patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/abort, same: [/body/state]}
  - {call: patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/pause, note: ended}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/units, ignore: ['/body/items[]/installing']}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/rings}
  - {run: rollout status compat 2025-02 --json}
  - {run: machine list compat --json, until: {/body/factsState: CURRENT}, ignore: ['/body/items[]/lastSeen']}
  - {run: release block KB5051987 --fleet compat --reason crashes --json}
  - {call: patch-service GET /api/v1/fleets/compat/blocks}
  - {call: patch-service DELETE /api/v1/fleets/compat/blocks/KB5051987}
  - {call: patch-service PUT /api/v1/fleets/compat/approvals/2025-03-windows-server-2025, body: {reference: CHG0030017}}
  - {call: 'patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/undo?reason=crashes', same: [/body/state], ignore: [/body/waitingFor, /body/held]}
  - {call: patch-service DELETE /api/v1/fleets/compat}
  - {call: licensing-service DELETE /api/v1/fleets/compat}

  # ---- a fleet whose restarts another installer asks for
  - {call: patch-service PUT /api/v1/fleets/compat, note: external, body: {strategy: CUMULATIVE, clock: {at: 2025-02-01T00:00:00Z, factor: 0}, policy: {installer: external}}}
  - {call: patch-service PUT /api/v1/fleets/compat/machines, note: external, body: [{machine: app-1, product: windows-server-2025, kb: KB5050009}]}
  - {call: patch-service PUT /api/v1/fleets/compat/slots/app-1, body: {holder: cau, seconds: 3600}}
  - {call: patch-service GET /api/v1/fleets/compat/slots}
  - {call: patch-service DELETE /api/v1/fleets/compat/slots/app-1}
  - {call: patch-service DELETE /api/v1/fleets/compat, note: external}

  # ---- named rings, an agent's observations, the plan, requests and the monthly report; the approval never comes, so nothing moves
  - call: patch-service PUT /api/v1/fleets/compat
    note: rings
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-02-11T19:00:00Z, factor: 60}
      policy:
        rings: [{name: test, machines: [app-1], soakMinutes: 60}, {name: broad, sharePercent: 100, batchPercent: 50}]
        approvalRequired: true
        deadlineMinutes: 20160
        otherUpdates: with-restart
        healthChecks: [{name: ldap, tcp: 389}]
  - call: patch-service PUT /api/v1/fleets/compat/machines
    note: rings
    body: [{machine: app-1, product: windows-server-2025, kb: KB5050009}, {machine: app-2, product: windows-server-2025, kb: KB5050009}]
  - {call: patch-service PUT /api/v1/fleets/compat/machines/app-1/agent, body: {version: 0.3.0, mode: PATCH, observes: true}}
  - call: patch-service PUT /api/v1/fleets/compat/machines/app-1/offered-updates
    body: {restartPending: false, updates: [{kb: KB9100002, title: .NET Framework, classification: SECURITY, product: DOTNET, mayRestart: true}]}
  - {call: patch-service GET /api/v1/fleets/compat/machines/app-1/checks}
  - call: patch-service POST /api/v1/fleets/compat/signals
    same: [/body/stored]
    body: [{machine: app-1, hour: 2025-02-11T18:00:00Z, metrics: {cpu: 12.5}, services: [DNS], ports: [tcp/53], volumes: ['C:'], crashes: {dns.exe: 1}, events: {DNS/4015: 2}, checks: {ldap: true}}]
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025, note: rings, until: {/body/state: HELD}}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/health, ignore: [/body/judgedAt, '/body/notes[]']}
  - {call: patch-service GET /api/v1/fleets/compat/plan}
  - {call: patch-service GET /api/v1/fleets/compat/calendar.ics}
  - {call: patch-service GET /api/v1/fleets/compat/map, ignore: [/body/tonight]}
  - {call: 'patch-service GET /api/v1/fleets/compat/request-preview?action=UPDATE&targets=app-1'}
  - {call: patch-service PUT /api/v1/fleets/compat/requests/now, body: {action: UPDATE, targets: [app-1], reason: urgent}}
  - {call: patch-service PUT /api/v1/fleets/compat/requests/now, note: another body, body: {action: RESTART, targets: [app-2]}}
  - {call: patch-service POST /api/v1/fleets/compat/requests/now/cancel}
  - {call: patch-service GET /api/v1/fleets/compat/requests}
  - {call: 'patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/expedite?reason=exploited'}
  - {call: 'patch-service POST /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/skip?machine=app-2&reason=retired'}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025/concerns, until: {/body/items/0: '*'}}
  - {call: patch-service GET /api/v1/fleets/compat/monthly-reports}
  - {run: report compat --month 2025-02 --json -}
  - {call: patch-service DELETE /api/v1/fleets/compat, note: rings}

  # ---- schedules, freezes, problems, edits, the export and a month's decisions; the freeze keeps everything still
  - call: patch-service PUT /api/v1/fleets/compat
    note: schedules
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-02-11T19:00:00Z, factor: 60}
      policy:
        zone: Europe/Berlin
        schedules: {weekend: saturday 22:00-04:00}
        rings: [{name: test, machines: [app-1], soakMinutes: 60}, {name: broad, sharePercent: 100}]
        ringWindows: {test: daily 19:00-06:00}
        freezes: [{name: audit, from: 2025-02-11, to: 2025-02-12}]
        failureGate: {number: 0, auto: true}
        approvalRequired: true
  - call: patch-service PUT /api/v1/fleets/compat/machines
    note: schedules
    body: [{machine: app-1, product: windows-server-2025, kb: KB5050009}, {machine: app-2, product: windows-server-2025, kb: KB5050009, window: {name: weekend}}]
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025, note: schedules, until: {/body/state: HELD}}
  - {call: patch-service GET /api/v1/fleets/compat/problems, until: {/body/items/0: '*'}}
  - {call: patch-service PUT /api/v1/fleets/compat/holds/easter, body: {from: 2025-04-18, to: 2025-04-21, reason: holidays}}
  - {call: patch-service GET /api/v1/fleets/compat/policy, note: schedules}
  - {call: patch-service GET /api/v1/fleets/compat/holds, note: freezes}
  - {call: patch-service GET /api/v1/fleets/compat/fleet.yaml}
  - {call: 'patch-service GET /api/v1/fleets/compat/months/2025-02/preview?action=APPROVE'}
  - {call: 'patch-service POST /api/v1/fleets/compat/months/2025-02/approve?reference=CHG0030020'}
  - {call: patch-service POST /api/v1/fleets/compat/months/2025-02/pause}
  - {call: patch-service POST /api/v1/fleets/compat/months/2025-02/resume}
  - {run: fleet show compat --json}
  - {call: patch-service GET /api/v1/fleets/compat/map/outlook}
  - {call: patch-service GET /api/v1/fleets/compat/missing-updates}
  - {call: patch-service DELETE /api/v1/fleets/compat, note: schedules}

  # ---- previews, paces, outages and an emergency during a freeze; the machines need restarts, so they stay frozen
  - call: patch-service PUT /api/v1/fleets/compat
    note: emergency
    body:
      strategy: CUMULATIVE
      clock: {at: 2025-02-11T19:00:00Z, factor: 60}
      policy:
        rings: [{name: test, machines: [app-1], soakMinutes: 60}, {name: broad, sharePercent: 100, pilot: false}]
        ringWindows: {test: saturday 22:00-04:00, broad: sunday 22:00-04:00}
        extraWindows: {test: thursday 19:00-23:00}
        hotpatchSchedule: mon-fri 18:00-23:00
        pilotRoles: all
        freezes: [{name: audit, from: 2025-02-11, to: 2025-02-12}]
  - {call: patch-service PUT /api/v1/fleets/compat/clusters, note: emergency, body: [{cluster: sql, witness: none, nodes: [sql-1, sql-2]}]}
  - call: patch-service PUT /api/v1/fleets/compat/machines
    note: emergency
    body:
      - {machine: app-1, product: windows-server-2025, kb: KB5050009}
      - {machine: sql-1, product: windows-server-2025, kb: KB5050009, cluster: sql}
      - {machine: sql-2, product: windows-server-2025, kb: KB5050009, cluster: sql}
  - {call: patch-service GET /api/v1/fleets/compat/rollouts/2025-02-windows-server-2025, note: emergency, until: {/body/waitingFor/code: WINDOW}}
  - {call: patch-service GET /api/v1/fleets/compat/policy, note: extra windows}
  - {call: patch-service GET /api/v1/fleets/compat/paces}
  - {call: patch-service POST /api/v1/fleets/compat/change-preview, body: {action: SET_MACHINE_WINDOW, name: app-1, window: {schedule: daily 01:00-05:00, zone: UTC}}}
  - {call: patch-service POST /api/v1/fleets/compat/change-preview, note: a field is missing, body: {action: SET_POLICY}}
  - {call: patch-service GET /api/v1/fleets/compat/halted-commands}
  - {call: patch-service PUT /api/v1/fixed-cves, body: [{product: windows-server-2025, kb: KB5051987, cves: [CVE-2099-0001]}]}
  - {call: patch-service PUT /api/v1/exploited-cves, body: [{cve: CVE-2099-0001, dateAdded: 2025-02-11}]}
  - {call: 'patch-service POST /api/v1/fleets/compat/months/2025-02/acknowledge?reason=unused', same: [/body/cves]}
  - {call: patch-service POST /api/v1/fleets/compat/change-preview, note: expedite, body: {action: EXPEDITE_FIX, fix: CVE-2099-0001, restartMinutes: 1440, passFreeze: true}}
  - {call: 'patch-service POST /api/v1/fleets/compat/fixes/CVE-2099-0001/expedite?passFreeze=true&reason=exploited'}
  - {call: patch-service DELETE /api/v1/fleets/compat/fixes/CVE-2099-0001/expedite}
  - {call: patch-service DELETE /api/v1/exploited-cves/CVE-2099-0001}
  - {call: patch-service DELETE /api/v1/fixed-cves/windows-server-2025/KB5051987}
  - call: patch-service POST /api/v1/fleets/compat/reports
    note: outages
    body: [{machine: sql-1, seq: 1, outcome: OFFLINE}, {machine: sql-2, seq: 1, outcome: OFFLINE}]
  - {call: patch-service GET /api/v1/fleets/compat/clusters/sql, until: {/body/recentLosses/0: '*'}}
  - call: patch-service PUT /api/v1/fleets/compat/machines/app-1/offered-updates
    note: unknown release
    body: {restartPending: false, updates: [{kb: KB9100005, title: Security Update, classification: SECURITY, product: WINDOWS, mayRestart: true}]}
  - {call: patch-service GET /api/v1/unknown-releases/KB9100005}
  - {call: 'patch-service POST /api/v1/unknown-releases/KB9100005?kind=OUT_OF_BAND'}
  - {call: 'patch-service GET /api/v1/audit/count?fleet=compat'}
  - {call: patch-service DELETE /api/v1/fleets/compat, note: emergency}
  - {call: patch-service DELETE /api/v1/releases/windows-server-2025/KB9100005}

  # ---- a scenario that fails; the command replaces the run that the request has started
  - call: node-simulator POST /api/v1/scenarios
    files: {scenario.yaml: "fleet: compat-scenario\nservers: [{name: a, kb: KB5048667}]\nscenario: {from: 2025-01}\n"}
  - run: simulate scenario.yaml --json - -q
    same: [/body/passed]
    files:
      scenario.yaml: |
        fleet: compat-scenario
        defaults: {kb: KB5048667}
        clusters: [{name: sql, nodes: 3, witness: none}]
        events: [{whenRestarting: sql-1, machine: sql-2, fault: power-loss}]
        scenario: {from: 2025-01}
  - {call: node-simulator GET /api/v1/scenarios/compat-scenario, same: [/body/finished]}
  - {call: 'node-simulator GET /api/v1/scenarios/compat-scenario?lang=de', headers: {Accept: text/html}}
  - {call: 'licensing-service GET /api/v1/entitlement-revisions?limit=1', ignore: [/body/next]}
  - {call: licensing-service POST /api/v1/fleets/compat-scenario/clock/follow, body: {real: 2026-12-30T12:00:00Z, at: 2025-02-12T00:00:00Z, factor: 0}}
  - {call: licensing-service DELETE /api/v1/fleets/compat-scenario/simulation}
  - {call: patch-service DELETE /api/v1/fleets/compat-scenario}

  # ---- stress tests, a scenario in memory, and the list of scenarios
  - call: node-simulator POST /api/v1/stress-tests
    ignore: ['/body/subjects[]/failure/message/arguments[]', '/body/subjects[]/faultyUpdate/message/arguments[]', '/body/notes[]']
    files: {fleet.yaml: "fleet: compat\ndefaults: {kb: KB5048667}\nclusters: [{name: sql, nodes: 3, witness: none}]\nscenario: {from: 2025-01}\n"}
  - run: stress fleet.yaml --json - -q
    ignore: ['/body/subjects[]/failure/message/arguments[]', '/body/subjects[]/faultyUpdate/message/arguments[]', '/body/notes[]']
    files: {fleet.yaml: "fleet: compat\ndefaults: {kb: KB5048667}\nclusters: [{name: sql, nodes: 3, witness: none}]\nscenario: {from: 2025-01}\n"}
  - run: simulate scenario.yaml --in-memory --json - -q
    same: [/body/passed]
    files: {scenario.yaml: "fleet: compat\nservers: [{name: a, kb: KB5048667}]\nscenario: {from: 2025-01}\n"}
  - call: node-simulator POST /api/v1/scenarios
    note: listed
    files: {scenario.yaml: "fleet: compat-listed\nservers: [{name: a, kb: KB5048667}]\nscenario: {from: 2025-01}\n"}
  - {call: node-simulator GET /api/v1/scenarios/compat-listed, until: {/body/finished: true}}
  - {call: node-simulator GET /api/v1/scenarios}
  - {call: node-simulator DELETE /api/v1/scenarios/compat-listed}

  # ---- hosts and guests, the stress test of a live fleet, and forecasts; the only guests of host-1 are both controllers
  - call: patch-service PUT /api/v1/fleets/compat-hosts
    body: {strategy: HOTPATCH, clock: {at: 2025-02-11T19:00:00Z, factor: 0}, policy: {failureGate: {number: 0, auto: true}}}
  - call: patch-service PUT /api/v1/fleets/compat-hosts/machines
    body:
      - {machine: host-1, product: windows-server-2025, kb: KB5050009}
      - {machine: host-2, product: windows-server-2025, kb: KB5050009}
      - {machine: dc-1, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
      - {machine: dc-2, product: windows-server-2025, kb: KB5050009, roles: [domain-controller]}
      - {machine: web-1, product: windows-server-2025, kb: KB5050009}
  - call: patch-service PUT /api/v1/fleets/compat-hosts/machines/host-1/agent/guests
    body: {vms: [{name: dc-1, running: true, clustered: false}, {name: Second, computerName: dc-2, running: true, clustered: false}]}
  - {call: patch-service PUT /api/v1/fleets/compat-hosts/machines/host-2/agent/guests, body: {vms: [{name: web-1, running: true, clustered: false}]}}
  - {call: patch-service GET /api/v1/fleets/compat-hosts/machines/host-1/placement, until: {/body/guests/1: '*'}}
  - {call: patch-service POST /api/v1/fleets/compat-hosts/machine-edits, body: {machines: [dc-1, dc-2], placements: RECORD}}
  - {call: patch-service POST /api/v1/fleets/compat-hosts/machine-edits, note: dismiss, body: {machines: [web-1], placements: DISMISS}}
  - {call: patch-service GET /api/v1/fleets/compat-hosts/machines/dc-1/placement}
  - {call: patch-service GET /api/v1/fleets/compat-hosts/host-risks}
  - call: node-simulator POST /api/v1/fleets/compat-hosts/stress-tests
    ignore: ['/body/subjects[]/failure/', '/body/subjects[]/faultyUpdate/', '/body/subjects[]/picture/', '/body/notes[]']
  - run: stress --fleet compat-hosts --json - -q
    ignore: ['/body/subjects[]/failure/', '/body/subjects[]/faultyUpdate/', '/body/subjects[]/picture/', '/body/notes[]']
  - {run: machine list compat-hosts --lacks KB5051987 --json, ignore: ['/body/items[]/gates']}
  - {run: hold add compat-hosts migration --machine web-1 --reason migration --let-rings-continue --json}
  - {call: patch-service DELETE /api/v1/fleets/compat-hosts}
  # The fields of a forecast depend on today's date.
  - call: node-simulator POST /api/v1/forecasts/year
    ignore: [/body/]
    files: {fleet.yaml: "fleet: compat\nservers: [{name: a, kb: KB5048667}]\n"}
  - call: node-simulator POST /api/v1/forecasts/month
    ignore: [/body/]
    files: {fleet.yaml: "fleet: compat\nservers: [{name: a, kb: KB5048667}]\n"}

  # ---- groups with limits, services, and a server's state
  - {call: patch-service PUT /api/v1/fleets/compat-farm, body: {strategy: CUMULATIVE, clock: {at: 2025-02-11T17:00:00Z, factor: 0}}}
  - call: patch-service PUT /api/v1/fleets/compat-farm/machines
    body:
      - {machine: web-1, product: windows-server-2025, kb: KB5050009}
      - {machine: web-2, product: windows-server-2025, kb: KB5050009}
      - {machine: web-3, product: windows-server-2025, kb: KB5050009}
  - {call: patch-service PUT /api/v1/fleets/compat-farm/groups, body: [{group: shop, machines: [web-1, web-2, web-3], maxUnavailable: 2, minAvailable: 1}]}
  - {call: patch-service POST /api/v1/fleets/compat-farm/machine-edits, body: {machines: [web-1, web-2, web-3], runsOn: esx-1}}
  - {call: patch-service GET /api/v1/fleets/compat-farm/groups}
  - {call: patch-service GET /api/v1/fleets/compat-farm/services}
  - {call: patch-service DELETE /api/v1/fleets/compat-farm}

  # ---- node-simulator
  - {call: node-simulator PUT /api/v1/fleets/compat, body: {seed: 11, from: 2025-07-09T02:00:00Z, nodes: [{names: 'web-[1-3]', kb: KB5062553}]}}
  - {call: node-simulator PUT /api/v1/fleets/compat, note: another body, body: {nodes: [{names: other}]}}
  - {call: node-simulator POST /api/v1/fleets/compat/clock, body: {to: 2025-08-12T18:00:00Z}}
  - {call: node-simulator POST /api/v1/fleets/compat/nodes/web-2/updates, headers: {Idempotency-Key: offer}, body: {kb: KB5064010}}
  - {call: node-simulator POST /api/v1/fleets/compat/nodes/web-2/restart, note: reused key, headers: {Idempotency-Key: offer}}
  - {call: node-simulator POST /api/v1/fleets/compat/clock, note: later, body: {to: 2025-08-12T20:00:00Z}}
  - {call: node-simulator GET /api/v1/fleets/compat/nodes}
  - {call: node-simulator GET /api/v1/fleets/compat/nodes/web-2}
  - {call: 'node-simulator GET /api/v1/fleets/compat/nodes/web-2?at=noon'}
  - {call: 'node-simulator GET /api/v1/fleets/compat/nodes/web-2/memory?image=rasl2tp.sys'}
  - {call: 'node-simulator GET /api/v1/fleets/compat/nodes/web-2/hooks?image=rasl2tp.sys'}
  - {call: node-simulator GET /api/v1/fleets/compat/nodes/web-2/timeline}
  - {call: node-simulator GET /api/v1/fleets/compat/nodes/web-2/updates}
  - {call: node-simulator GET /api/v1/fleets/compat/nodes/absent}
  - {call: node-simulator POST /api/v1/fleets/compat/nodes/web-1/arc, body: {connected: false}}
  - {call: node-simulator DELETE /api/v1/fleets/compat}
  - {call: node-simulator POST /api/v1/checks, files: {fleet.yaml: "fleet: compat\nservers: [{name: app-1, vbs: configured}]\n"}, body: {at: 2025-06-01}}
  - {call: node-simulator POST /api/v1/rehearsals, body: {fleet: {fleet: compat, servers: [{name: app-1}]}, from: 2025-01, to: 2025-01}, keep: {id: /body/id}, ignore: [/body/progress]}
  - {call: 'node-simulator GET /api/v1/rehearsals/${id}', until: {/body/state: DONE}}
  - {call: 'node-simulator GET /api/v1/rehearsals/${id}/report'}
  - {call: 'node-simulator DELETE /api/v1/rehearsals/${id}'}
  - {call: node-simulator POST /api/v1/rehearsals, note: months reversed, body: {fleet: {fleet: compat, servers: [{name: app-1}]}, from: 2025-02, to: 2025-01}}
  - {call: node-simulator GET /api/v1/simulators}
  - {call: node-simulator GET /q/metrics}
  - {call: node-simulator GET /q/health/live}
