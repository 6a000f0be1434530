"""The questions of the README, asked with generated clients alone. Arguments: the examples, then three addresses."""
import os
import sys

import licensing
import patch
import simulator
import yaml


def client(package, address):
    return package.ApiClient(package.Configuration(host=address, access_token=os.environ["HOTFLEET_TOKEN"]))


examples = sys.argv[1]
of_licensing, of_patch, of_simulator = map(client, (licensing, patch, simulator), sys.argv[2:])
contoso = f"{examples}/contoso.yaml"
with open(contoso, encoding="utf-8") as file:
    fleet = yaml.safe_load(file)

rehearsals = simulator.RehearsalsApi(of_simulator)
begun = rehearsals.rehearsal_resource_begin_with_files(simulator.RehearsalJson(fleet=fleet, var_from="2025-01"))
rehearsals.rehearsal_resource_events(begun.id)
report = rehearsals.rehearsal_resource_report(begun.id)
print("rehearse", report.saved.restarts, int(report.strategies["HOTPATCH"].cost.total))

checks = simulator.ChecksApi(of_simulator)
check = checks.check_resource_check_files(simulator.CheckJson(fleet=fleet, at="2025-01-01"))
print("check", check.eligibility.eligible, check.servers)
print("explain", checks.explanation_resource_explain([contoso], ["legacy-01"], at="2025-01-01")[0].next.gate)
print("compliance", len(checks.compliance_resource_comply([contoso], at="2026-11-30").machines))
print("lint", len(simulator.LintsApi(of_simulator).lint_resource_lint([f"{examples}/template.json"]).files))

what_if = patch.TrackApi(of_patch).track_resource_what_if("KB5048794", "windows-server-2025")
print("what-if", what_if.release_date, what_if.next_baseline)
page = patch.ReleasesApi(of_patch).release_resource_list(var_from="2025-01", to="2025-01")
print("releases", page.items[0].month, page.next or "end")

plans = licensing.CostsApi(of_licensing).price_plan_resource_plans().items
print("prices", *[period.amount for plan in plans if plan.name == "dated" for period in plan.periods])
print("keys", licensing.EntitlementsApi(of_licensing).key_set_resource_keys().keys[0]["kty"])
