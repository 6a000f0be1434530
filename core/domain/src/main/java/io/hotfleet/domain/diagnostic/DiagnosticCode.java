package io.hotfleet.domain.diagnostic;

import static io.hotfleet.domain.diagnostic.Severity.ERROR;
import static io.hotfleet.domain.diagnostic.Severity.INFO;
import static io.hotfleet.domain.diagnostic.Severity.WARNING;

import java.util.List;
import java.util.regex.Pattern;

/// The kinds of [Diagnostic], each with its severity and English template. docs/diagnostics.md is generated.
///
/// The names of the codes and of their placeholders appear in JSON output and must stay stable; the wording may change.
/// `{machines}` stands for the first few machines concerned, and every other placeholder for an argument.
public enum DiagnosticCode {
    // Files and rows
    FILE_SKIPPED(ERROR, "{reason} (the file is skipped; with --strict the command fails)"),
    ROWS_REJECTED(ERROR, "{summary}"),
    ROWS_SKIPPED(INFO, "{summary}"),
    ROWS_LEFT_OUT(WARNING, "{reason}: {machines}"),
    EXEMPT_MACHINES_UPDATED(WARNING, "{reason}: {machines}"),
    CELLS_REJECTED(ERROR, "{fact} is unknown for {machines}, because {reason}"),
    ROW_REPEATED(WARNING, "{machines}: the machine is also in line {firstLine}; facts that differ are unknown"),
    ROWS_MERGED(WARNING, "{reason}. The rows are read as one machine: {machines}"),
    HEADING_UNRECOGNISED(
            WARNING,
            "{machines} is read as a machine; if it is a heading, delete it or pass it with --column name=HEADING"),
    EXPORT_EMPTY(WARNING, "the export has no rows"),
    EXPORT_INCOMPLETE(
            WARNING,
            "the export is incomplete (rows: {rows} of {total}); query again with --first 1000 and " + "--skip-token"),
    EXPORT_HAS_NEXT_PAGE(
            WARNING,
            "the export is incomplete (rows: {rows} of {total}); fetch its nextLink and pass that file as " + "well"),
    EXPORT_AT_PAGE_LIMIT(
            WARNING,
            "the export may be incomplete: it has exactly {rows} rows, which is a default limit of az graph "
                    + "query and Search-AzGraph"),
    KIND_COLUMN_MISSING(
            WARNING, "the platform is unknown for rows without the column kind, which identifies Azure Local"),
    DATE_ORDER_MIXED(
            WARNING,
            "some dates start with the day and others with the month; these dates are ignored, and the order "
                    + "of releases is used"),
    DATE_ORDER_AMBIGUOUS(
            WARNING,
            "{date} may start with the day or with the month; such dates are ignored, and the order of "
                    + "releases is used"),
    DATE_UNREADABLE(WARNING, "dates such as \"{date}\" cannot be read and are ignored"),
    BUILD_TRUNCATED(
            WARNING,
            "{machines}: the revision is unknown because a spreadsheet may have dropped a trailing 0 from "
                    + "build {build}"),
    BUILD_READ_AS_WRITTEN(
            WARNING,
            "{machines}: build {build} is read as written; it is outdated even if a spreadsheet has dropped a trailing 0"),
    BUILD_RESTORED(WARNING, "a spreadsheet has changed build {build}, which is read as {restored}: {machines}"),
    DIAGNOSTICS_OMITTED(
            WARNING, "{count} more warnings are omitted; hotfleet explain shows all warnings for a machine"),

    // Machine identity
    NAME_AMBIGUOUS(
            WARNING,
            "{name} is truncated to 15 characters and matches several machines; facts that conflict with this"
                    + " row are unknown for: {machines}"),
    DUPLICATE_RESOURCES(
            WARNING, "{machines}: {count} Azure resources describe this host: {resources}; the first one is used"),
    DUPLICATE_RESOURCES_UNORDERED(
            WARNING,
            "{machines}: {count} Azure resources describe this host: {resources}; none is known to be the "
                    + "newest, so the facts in which they differ are unknown"),
    DUPLICATE_RESOURCES_HARDWARE(
            WARNING,
            "{machines}: {count} Azure resources describe this host: {resources}; their hardware ids differ, "
                    + "so the facts in which they differ are unknown"),
    HARDWARE_ID_SHARED(
            WARNING,
            "These machines have the same hardware id, so they are clones or one machine with several names; "
                    + "each is counted separately: {machines}"),
    HARDWARE_ID_PLACEHOLDER(
            INFO,
            "{machines}: SMBIOS id {id} is a placeholder that many machines share, so only the name "
                    + "identifies the machine"),

    // Excluded machines
    NOT_WINDOWS(INFO, "Excluded because the operating system is not Windows: {machines}"),
    AZURE_LOCAL_HOST(WARNING, "Excluded because Azure Local hosts are not supported: {machines}"),
    PRODUCT_UNSUPPORTED(WARNING, "Excluded because Hotfleet does not support {version}: {machines}"),
    PRODUCT_CONTRADICTORY(
            WARNING, "Excluded because some fields describe a client and others a server ({fields}): {machines}"),
    BUILD_OF_OTHER_PRODUCT(
            WARNING,
            "Excluded because build {build} ({version}) does not belong to {product}, the product that the files "
                    + "state or imply: "
                    + "{machines}"),
    MACHINE_ROW_MISSING(WARNING, "Excluded because the exports have child resources but no machine row: {machines}"),

    // Facts
    FACT_OVERRIDDEN(WARNING, "{machines}: {fact} is {value} ({source}), not {otherValue} ({otherSource})"),
    FACT_CONFLICT(
            WARNING,
            "{machines}: {fact} is unknown because exports report both {value} ({source}) and {otherValue} "
                    + "({otherSource}); remove the outdated export"),
    BUILD_OUTDATED(
            WARNING,
            "{machines}: {source} reports build {build}, but another file reports the newer build "
                    + "{newerBuild}, which is used"),
    STATUS_UNRECOGNISED(WARNING, "{machines}: {field} is {value}, so {fact} is unknown"),
    FACT_NOT_PROVEN(
            WARNING, "{field} suggests that {fact} is {value} but does not prove it, so it is unknown: {machines}"),
    SECURE_BOOT_NOT_REPORTED(
            WARNING,
            "{machines}: Confirm-SecureBootUEFI returned no result; it fails on BIOS firmware and without "
                    + "administrator rights"),
    ENROLMENT_PENDING(
            WARNING, "{machines}: Azure is still enrolling the machine ({field} is {value}); export it again later"),
    ENROLMENT_FAILED(WARNING, "{machines}: Azure could not enable hotpatching ({field} is {value}): {error}"),
    OPT_IN_UNCONFIRMED(
            WARNING,
            "{machines}: enableHotpatching is true, but the export has no hotpatchEnablementStatus to confirm it"),
    IMAGE_UNLISTED_ON_AZURE_LOCAL(
            WARNING,
            "Microsoft documents hotpatching for Azure Edition installed from ISO on Azure Local, but another of its "
                    + "pages requires a listed image; make sure that hotpatches are offered to: {machines}"),
    DEFAULTS_NOT_APPLIED(
            WARNING,
            "Facts that the fleet file omits are unknown, because an unreadable file or row may describe "
                    + "these machines: {machines}"),
    PRODUCT_ASSUMED(WARNING, "No file specifies the product, so {product} is assumed: {machines}"),
    PRODUCT_UNKNOWN(
            WARNING,
            "The files do not show the product, so only what holds for every product is reported; a simulation "
                    + "uses the most likely one, without hotpatches: {machines}"),
    COLUMN_SUGGESTED(
            WARNING,
            "the column {heading} is not read; if it shows what the machines run now, pass --column {column}=\"{heading}\""),
    PRODUCT_ONLY_SUGGESTED(WARNING, "{tool} reports \"{system}\", which does not prove the product: {machines}"),
    EDITION_OF_OTHER_PRODUCT(
            WARNING, "{product} has no edition {edition}, so the product or the edition is wrong: {machines}"),
    SERVER_ON_ARM(WARNING, "The architecture is arm64, but Windows Server is released only for x64: {machines}"),
    CLIENT_ON_WSUS(
            WARNING,
            "The update source is WSUS, but clients get hotpatches only from Windows Update; make sure that "
                    + "the update policy takes quality updates from Windows Update: {machines}"),
    ROLE_WITHOUT_PILOT(
            WARNING,
            "The role {role} has no pilot: it has no server or cluster to spare, or a later ring names them. Add a test server with this role, or accept untested updates on: {machines}"),
    PILOTS_WITHOUT_ROLES(
            WARNING,
            "The roles of the member servers are unknown, so the pilots stand only for their Windows versions, and an update that harms one kind of server can pass them. Add `roles`; agents report only common ones, such as SQL Server and IIS."),
    PILOT_PREVENTED_BY_ORDER(
            WARNING,
            "The role {role} has no pilot, because the order puts its machines after {first}, which is in a later ring. Add a test server with this role, or leave one of these out of the order: {machines}"),
    RING_SPELLING_DIFFERS(
            WARNING,
            "\"{written}\" is read as the ring {ring}, although the names differ in more than case and spacing. If it is another group, add a ring with its name; otherwise, spell both alike"),
    RING_CHOSEN_BY_WINDOW(
            WARNING, "These machines join ring {ring}, which would otherwise wait for their late window: {machines}"),
    RING_MOVED_BY_ORDER(WARNING, "The order moves these machines into ring {ring}: {machines}"),
    PATTERN_MISSPELT(
            WARNING,
            "No machine or cluster matches {pattern} in {setting}, so it has no effect; did you mean {nearest}?"),
    PATTERN_UNMATCHED(WARNING, "No machine or cluster matches {pattern} in {setting}"),
    ROLE_UNKNOWN(
            WARNING,
            "The role {role} is unknown, so no known issues are matched to it (they are matched to "
                    + "{knownRoles}): {machines}"),
    IMAGE_VERSION_DIFFERS(
            INFO, "{machines}: the image is {image}, but the instance view reports {version}, which is used"),
    SAFETY_CHECKS_BYPASSED(
            WARNING,
            "{machines}: enableHotpatching and bypassPlatformSafetyChecksOnUserSchedule are both true; Azure "
                    + "rejected this combination in 2025-03 (HTTP 400), although an unconfirmed source from 2026-10 "
                    + "says that it is allowed"),
    EVENT_MACHINE_LEFT_OUT(WARNING, "The event is ignored, because its machine is not part of the result: {machines}"),
    /// Only stored reports have it.
    STORAGE_RESYNC_NOT_ASSUMED(
            WARNING,
            "{cluster}: when this report was made, a node counted for the storage pool as soon as it was back, so outages of the pool may be missing"),
    SCENARIO_IGNORED(
            WARNING,
            "The `scenario` section is ignored, with its months, seed, faulty updates and expectations. `hotfleet simulate` runs it."),
    SCENARIO_EVENTS_IGNORED(
            WARNING,
            "Events with `fault`, `restart` or `whenRestarting` are ignored ({count} in all). `hotfleet simulate` runs them."),
    UPGRADE_BEFORE_RELEASE(
            WARNING,
            "{machines}: the upgrade to {version} at {time} is before its release on {released}; it is "
                    + "simulated anyway"),

    // Clusters
    NODE_COUNT_IGNORED(INFO, "{cluster}: the named nodes are used instead of the node count in {source}"),
    WITNESS_OVERRIDDEN(WARNING, "{cluster}: witness is {witness} ({source}), not {otherWitness} (an earlier file)"),
    WITNESS_NOT_SPECIFIED(WARNING, "{cluster}: no file specifies the witness, so the cluster is assumed to have none"),
    WITNESS_MISSING(
            WARNING,
            "{cluster}: QuorumType is {quorumType}, but QuorumResource is empty, so the cluster is assumed to"
                    + " have no witness"),
    WITNESS_OFFLINE(WARNING, "{cluster}: the witness is not online (State {state}), so it is not counted"),
    WITNESS_TYPE_ASSUMED(
            INFO,
            "{cluster}: the type of the witness \"{witness}\" is unknown, so a disk is assumed; every type "
                    + "has one vote"),
    CLUSTER_WITHOUT_VOTES(
            WARNING,
            "{cluster}: no node has a vote, which is impossible in a running cluster, so every node is "
                    + "assumed to have one"),
    CLUSTER_WITHOUT_NODES(
            WARNING,
            "{cluster}: the cluster is ignored because no file names a node that can be assessed; any"
                    + " of its nodes in the fleet count as standalone servers until you add the export of Get-ClusterNode"),
    CLUSTER_WITH_ONE_NODE(
            WARNING,
            "{cluster}: {machines} is the only node, so each restart stops the clustered roles; a rehearsal counts "
                    + "this only as node downtime"),
    CLUSTER_WITH_ONE_VOTE(
            WARNING,
            "{cluster}: only {machines} has a vote; restarting it would stop the cluster, so its restart is "
                    + "held until another node has a vote"),
    NODE_NOT_UP(
            WARNING,
            "{cluster}: node {machines} is {state}; no role can move to it, and no other node should restart "
                    + "until it is up"),
    NODE_NOT_UP_WITHOUT_VOTE(
            WARNING,
            "{cluster}: node {machines} is {state} and currently has no vote; no role can move to it, and no "
                    + "other node should restart until it is up"),
    NODE_WITHOUT_VOTE(INFO, "{cluster}: node {machines} has no vote (NodeWeight 0)"),
    WITNESS_HOST_NOT_SPECIFIED(
            WARNING,
            "{cluster}: the host of the file-share witness is unknown, so a restart that needs its vote waits; "
                    + "set witnessHost in the fleet file, or let a node's agent report it"),
    WITNESS_HOST_NOT_MANAGED(
            WARNING,
            "{cluster}: the witness host {host} is not a machine of the fleet, so Hotfleet cannot keep its "
                    + "restarts apart from those of the nodes; add it to the fleet, set witnessHost if it has another "
                    + "name there, or restart it only outside the cluster's window"),
    WITNESS_HOST_CONFLICT(
            WARNING,
            "{cluster}: the witness host is {host} in {source}, but {otherHost} in {otherSource}; each that "
                    + "is in the fleet is kept from restarting together with a node"),
    WITNESS_ON_OWN_NODE(
            WARNING,
            "{cluster}: the witness host {host} is part of the cluster itself, so the witness is not "
                    + "counted, and a cluster of two nodes is not restarted; move the share to a machine outside the "
                    + "cluster"),
    WITNESS_ON_OTHER_CLUSTER(
            WARNING,
            "{cluster}: the witness share on {host} is served by the cluster {otherCluster}, so the nodes of both "
                    + "clusters restart one at a time; quorum margins assume that the share is always available"),
    WITNESS_ON_CLUSTER_NODE(
            WARNING,
            "{cluster}: the witness host {host} is a node of {otherCluster}, and only this node is kept from "
                    + "restarting together with the cluster's nodes; if the share belongs to a clustered file server, "
                    + "set witnessHost to {otherCluster}"),
    STORAGE_POOL_WITHOUT_WITNESS(
            WARNING,
            "{cluster}: Microsoft requires a witness for Storage Spaces Direct on two nodes; restarts are held until you add a witness"),
    STATIC_QUORUM_WITHOUT_MARGIN(
            WARNING,
            "{cluster}: dynamic quorum is off, so restarting one of {machines} would stop the cluster; these"
                    + " restarts are held until you add a witness or set DynamicQuorum to 1"),
    CLUSTER_SETTING_CONFLICT(
            WARNING,
            "{cluster}: {setting} is {value} in {source}, but {otherValue} in {otherSource}; the first is "
                    + "used because it is at least as safe. Correct the outdated file"),
    CLUSTER_SETTINGS_ASSUMED(
            WARNING,
            "The cluster exports lack S2DEnabled or DynamicQuorum, so dynamic quorum without Storage Spaces "
                    + "Direct is assumed; export again with the current script, or declare the clusters of these nodes"
                    + " in a fleet file: {machines}"),
    CLUSTER_NAME_DIFFERS(
            INFO,
            "{cluster}: the exports of the cluster {exportedName} are used for it, because they name the "
                    + "same nodes"),
    NODES_NOT_DECLARED(
            WARNING,
            "{cluster}: the export lists nodes that your files omit from the cluster; they count as nodes: "
                    + "{machines}"),
    NODES_NOT_EXPORTED(
            WARNING,
            "{cluster}: your files list nodes that the export does not; they count as nodes until you remove"
                    + " them: {machines}"),
    NODES_NOT_DESCRIBED(
            WARNING,
            "{cluster}: only the cluster's node list names these machines, so their facts are unknown; "
                    + "export them too: {machines}"),
    NODES_EXCLUDED(
            WARNING,
            "{cluster}: these nodes are excluded from the fleet, so Hotfleet neither counts their votes nor "
                    + "knows when they restart: {machines}"),
    AVAILABILITY_GROUPS(
            INFO,
            "These machines host SQL Server availability groups. Hotfleet's agent checks synchronisation and"
                    + " fails over through SQL Server before a restart; with any other patching tool, you must do "
                    + "both: {machines}"),
    GROUP_MEMBERS_EXCLUDED(
            WARNING,
            "{group}: the files omit or exclude these members. Unless they remain in this group of a live fleet, "
                    + "Hotfleet cannot keep their restarts apart from those of the others: {machines}"),
    /// Only stored reports have it.
    DOMAIN_CONTROLLERS_NOT_GROUPED(
            WARNING,
            "When this report was made, these domain controllers could restart at the same time as the others: {machines}"),
    ONLY_DOMAIN_CONTROLLER(
            WARNING,
            "The only known controller of a domain is a single point of failure, and each restart stops that domain: "
                    + "{machines}"),
    SOFT_RESTART_DURATION_MISSING(
            WARNING,
            "{cluster}: full restarts are assumed because assumptions.softRestart is not set, and Microsoft "
                    + "publishes no duration"),
    SOFT_RESTART_TOO_LONG(
            WARNING,
            "{cluster}: full restarts are assumed because softRestart may take longer than restart, which is "
                    + "used to plan windows"),
    SOFT_RESTART_UNDOCUMENTED(
            WARNING,
            "{cluster}: soft restarts are assumed as specified, although they are documented only for Azure "
                    + "Local"),

    // Assessment
    KB_NOT_IN_CATALOGUE(WARNING, "{product}: {kb} is not in the catalogue, so the track is unknown: {machines}"),
    KB_NOT_IN_CATALOGUE_IGNORED(
            INFO, "{product}: {kb} is installed but not in the catalogue; {evidence} decides the result: {machines}"),
    KB_RELEASED_LATER(
            WARNING,
            "{product}: {kb} appeared in {released}, so the KB that was installed in {month} is unknown: {machines}"),
    KB_WITHOUT_DATE(
            WARNING,
            "{product}: {kb} has no installation date or was also uninstalled, and would change the result, so "
                    + "the KB is unknown: {machines}"),
    KB_CONTRADICTS_BUILD(
            WARNING, "{product}: {kb} and build {build} contradict each other, so the KB is unknown: {machines}"),
    UPDATES_NOT_IN_CATALOGUE(
            WARNING, "{product}: none of the installed updates is in the catalogue, so the KB is unknown: {machines}"),
    BUILD_WITHOUT_REVISION(
            WARNING,
            "{product}: build {build} has no revision and no installed update is in the catalogue, so the KB is"
                    + " unknown: {machines}"),
    BUILD_NOT_IN_CATALOGUE(
            WARNING, "{product}: build {build} is not in the catalogue, so the KB is unknown: {machines}"),
    BUILD_NEWER_THAN_KB(
            WARNING,
            "{product}: build {build} is not in the catalogue and is newer than {kb}, so the KB is unknown:"
                    + " {machines}"),
    BUILD_AMBIGUOUS(WARNING, "{product}: build {build} may be {kbs}, so the KB is unknown: {machines}"),
    TRACK_DECIDED_BY_OLDER_KB(
            INFO,
            "{product}: {kb} was installed since the last baseline and decides the track, although {newerKb} is"
                    + " newer: {machines}"),
    SERVICING_ENDED(
            WARNING,
            "Servicing of {version} (edition {edition}) ended on {day}; only LTSC editions get updates for longer: "
                    + "{machines}"),
    SERVER_SERVICING_ENDED(
            WARNING,
            "Servicing of {product} ended on {day}; later updates require Extended Security Updates. State extendedSecurityUpdates as true or false for: {machines}"),
    SERVER_OUT_OF_SUPPORT(
            WARNING,
            "Without Extended Security Updates, {product} is out of support after {day}, and gets no later update: {machines}"),
    SERVER_SERVICING_ENDS(
            WARNING,
            "Servicing of {product} ends on {day}; later updates require Extended Security Updates. State extendedSecurityUpdates as true or false for: {machines}"),
    RELEASE_UNCERTAIN(
            WARNING,
            "The result rests on {kb}, which the catalogue marks as uncertain; compare it with Microsoft's release "
                    + "notes: {machines}"),
    MACHINE_OFFLINE(WARNING, "patch-service currently receives no heartbeat from {machines}"),
    TRACK_UNKNOWN(
            WARNING,
            "The track of these machines is unknown, so they take cumulative updates until a baseline: {machines}"),

    // Rehearsal
    NODE_STAYS_DOWN(
            WARNING,
            "{machines} is down and no file says until when, so it stays down and no other node of its cluster"
                    + " restarts; add an event with from, to and offline: true to specify when it returns"),
    INSTALL_POSTPONED(
            WARNING,
            "{machines}: the event that installs {kb} at {time} waits until {released}, when the release appears"),
    INSTALL_REFUSED(WARNING, "{strategy}: {machines} does not install {kb}: {reason}"),
    ROLLOUT_STALLED(
            WARNING,
            "The rollout {rollout} keeps healthy machines waiting from {date}, unless an operator intervenes: {reason}"),
    UPGRADE_IGNORED(
            WARNING,
            "{machines}: the upgrade at {time} is ignored because the catalogue has no updates for that month"),
    EVENT_OUTSIDE_PERIOD(WARNING, "{machines}: the event at {time} is outside the period and is ignored"),
    RELEASE_UNUSED(
            WARNING,
            "The additional release {kb} of {product} ({month}) is ignored because no machine uses this product's"
                    + " releases, or because the month is after the period"),
    CORES_UNKNOWN(WARNING, "The number of cores is unknown, so prices per core are not counted: {machines}"),
    PLAN_ROLE_WITHOUT_PILOT(
            WARNING,
            "The role {role} has no pilot, so its machines get updates that no earlier ring has tried on this role: {machines}"),
    PLAN_UPDATE_WITHOUT_PILOT(
            WARNING, "{kb} has no pilot on {product}, so it reaches ring {ring} untested: {machines}"),
    PLAN_EXPECTED_UPDATE_WITHOUT_PILOT(
            WARNING, "An expected update has no pilot on {product}, so it reaches ring {ring} untested: {machines}"),
    DEADLINE_MISSED(WARNING, "These machines miss a deadline of the policy: {machines}"),
    DEADLINE_BEFORE_RESTART(
            WARNING,
            "With `otherUpdates: with-restart`, a security update waits for the next restart and misses its deadline. Set `otherUpdates: install` to meet it on: {machines}"),
    DEADLINE_CVES_UNKNOWN(
            WARNING,
            "`exploitedDeadline` cannot be applied to every update, because CISA's catalogue or a month's CVEs have not been imported. `hotfleet import --online` fetches the catalogue and the last two months."),
    PLAN_ONE_RING(
            WARNING,
            "The policy has only one ring, so no role and no update has a pilot. Without `rings`, it gets pilots."),
    SOAK_TOO_SHORT(
            WARNING,
            "Findings in error events and metrics need a soak of {hours} hours, so the next ring can open before they hold the rollout. Lengthen the soak of these rings: {rings}"),
    PLAN_SOAK_SHORTENED(
            WARNING,
            "These machines follow their pilots after less than a day, because they would otherwise lose the month. For the full soak, give the pilots a window at least a day earlier: {machines}"),
    PLAN_NO_SOAK_FITS(
            WARNING,
            "No soak of the pilots fits before the last window of these machines, so they get the update before it has been tried. Give the pilots an earlier window, or these machines a longer or a second one: {machines}"),
    PLAN_CLUSTER_SOAK_SHORTENED(
            WARNING,
            "These machines follow their cluster's nodes or their partners after less than 30 minutes, because some would otherwise lose the month. For the full soak, give them a longer or a second window: {machines}"),
    PLAN_OMITS_OTHER_UPDATES(
            WARNING,
            "These machines restart without the security updates of .NET, because their turns would otherwise not fit into the month. Give them a longer or a second window: {machines}"),
    PLAN_RING_OVERTAKEN(
            WARNING,
            "The next Patch Tuesday, {date}, overtakes ring {ring}, so its update may be superseded before it is installed. Shorten the soak times or move the windows: {machines}"),
    RINGS_LOSE_RELEASES(WARNING, "{cause}. Updates are lost on {machines}. {layout}."),
    PLAN_IN_THE_PAST(
            WARNING,
            "This plan begins in the past, and does not show what has happened. For a live fleet, use --fleet."),
    PLAN_OMITS_CATCH_UP(
            WARNING,
            "Some machines already lack an update. A live fleet would install it before this plan begins, which may restart them; `hotfleet apply --dry-run` shows when: {machines}"),
    PLAN_CLUSTER_SPLIT(
            WARNING,
            "These clusters need more than one night, and run on mixed builds in between. Lengthen their windows, or shorten the soak times: {machines}"),
    PLAN_GROUP_AT_ONCE(
            WARNING,
            "The group {group} keeps only restarts apart, so a bad hotpatch could stop several of its machines at once. An order or different rings would separate: {machines}"),
    PLAN_HOST_HELD(
            WARNING,
            "A restart of the host {machines} would stop {services}, so it is held, and gets no Windows update from the next baseline on. Move a guest to another host, or list the service under `allowOutages` in the policy."),
    PLAN_HOST_STOPS_SERVICE(
            WARNING,
            "Each restart of the host {machines} stops {services}. Moving a guest to another host would avoid that."),
    PLAN_GUESTS_OUTSIDE_WINDOW(
            WARNING, "A host restarts in its own window, so these guests go down outside theirs: {machines}"),
    PLAN_GUESTS_GO_DOWN(INFO, "These guests go down when {host} restarts: {machines}"),
    PLAN_NOT_RECONNECTED(
            WARNING,
            "The restart of {server} interrupts {machines}, and no restart or known reconnect script follows in that night. If the application does not reconnect by itself, install the agent there with -ReconnectScript."),
    PLAN_INTERRUPTED_OUTSIDE_WINDOW(
            WARNING, "{server} restarts in its own window, so it interrupts these servers outside theirs: {machines}"),
    PLAN_FORECAST(
            WARNING,
            "The catalogue does not have all updates from {month} on. The plan assumes that they follow Microsoft's schedule and are imported on time. A hotpatch month can still become a baseline, with restarts."),
    PLAN_EXTERNAL_INSTALLER(
            WARNING,
            "Another tool installs the updates. The plan assumes that it does so as early as the rules allow."),
    PLAN_FACTS_ASSUMED(
            INFO,
            "The plan assumes that the prerequisites of hotpatching that the files omit are met; a machine that lacks one restarts. `check` and a real fleet assume this only with `hotpatching: enabled`."),
    PLAN_ELIGIBILITY_UNKNOWN(
            WARNING,
            "It is unknown whether these machines can be hotpatched, so the plan gives them the cumulative update and a restart. One whose update source offers the hotpatch gets that instead. State `hotpatching: enabled` or `disabled` under `defaults`: {machines}"),
    PLAN_WITNESS_ASSUMED(
            WARNING,
            "No file states the witness of these nodes' cluster, so the plan assumes that it has none. In a real fleet, a restart that needs its vote waits until an agent reports the witness, or you state `witness`: {machines}"),
    PLAN_EVENTS_IGNORED(WARNING, "The `events` of the files apply only to rehearsals, and are not part of the plan."),
    PLAN_INCOMPLETE(WARNING, "The plan ends at {time}, because it took too long to compute (hotfleet.plan.time-max)."),
    PLAN_OMITTED(
            WARNING,
            "A plan was omitted, because it took too long (hotfleet.plan.time-max) or other plans were being computed. The rings may not suit the windows, so read the fleet's plan before you resume it."),
    PLAN_UNAVAILABLE(
            WARNING,
            "The next updates have only their earliest possible times, without rings, order or holds. The plan is busy, has failed or took too long (hotfleet.plan.time-max), or the fleet has more than {limit} machines (hotfleet.plan.machines-max)."),
    NO_DATA(WARNING, "{product} {month}: the catalogue has no regular release."),
    NO_HOTPATCH(
            WARNING,
            "{product} {month}: there is no hotpatch, so machines install the cumulative update and leave the hotpatch track."),
    NO_CUMULATIVE(
            WARNING,
            "{product} {month}: there is no cumulative update, so machines that cannot install the hotpatch wait."),
    UNKNOWN_KB(WARNING, "{count} machine(s) have a KB that is not in the catalogue."),
    KNOWN_ISSUE(WARNING, "{issue} Affected: {machines}"),
    KNOWN_ISSUE_HELD(WARNING, "{issue} The policy withholds the release from: {machines}"),
    OUT_OF_REACH(
            WARNING,
            "{kb} is available only from {channels}. These machines are not known to use that source, so it must be"
                    + " installed manually: {machines}"),
    LATEST_UPDATE_NOT_IMPORTED(
            WARNING,
            "The catalogue lacks the latest update of {product}. Until `hotfleet import --online` adds it, it is not installed on: {machines}"),
    WINDOW_OMITS_OTHER_UPDATES(
            WARNING,
            "With `otherUpdates: with-restart`, the security updates of .NET are never installed if the window is too short for them and the Windows update together. Lengthen it to {minutes} minutes, or set `otherUpdates: install`, for: {machines}"),
    AZURE_MAY_PATCH(
            WARNING,
            "Azure updates and restarts a VM in the patch mode AutomaticByPlatform, and ignores slots, rings and blocks."
                    + " In Azure Update Manager, make sure that the patch orchestration of these VMs is Customer Managed"
                    + " Schedules: {machines}"),
    WINDOW_IN_UTC(
            WARNING,
            "A maintenance window or freeze has no time zone, so its times are in UTC. State the fleet's zone at the top of a fleet file, such as `zone: {zone}`, or give each window its own: {machines}"),
    COLUMN_KEEPS_APART(
            WARNING,
            "The column \"{heading}\" seems to name servers that back each other up, so they take turns to restart: {example}. If they may restart together, add {options}"),
    DOMAIN_COLUMN_UNREAD(
            WARNING,
            "The column \"{heading}\" is not read, so these controllers count as one domain, although it has {domains}. If those are their domains, add `--column domain=HEADING`: {machines}"),
    COLUMN_QUESTION(WARNING, "{question}"),
    HOST_MISSPELT(
            WARNING,
            "The host {host} is not part of the fleet, so its restarts are not coordinated with its guests; did you mean {nearest}?"),
    HOST_CYCLE(WARNING, "The host {host} is ignored for the machines on which it runs itself: {machines}"),
    HOST_NODE_UNKNOWN(
            WARNING,
            "A guest that does not migrate is protected only if its host is a node, and not the cluster {cluster}: {machines}"),
    NEED_UNKNOWN(
            WARNING, "{name} is no machine, cluster or group of the fleet, so it is ignored as a need of {machines}"),
    NEED_CYCLE(WARNING, "Needs that form a cycle, or a chain of more than {tiers} tiers, are ignored for {machines}"),
    OUTAGE_SERVICE_UNKNOWN(WARNING, "allowOutages names {name}, which is no service of these files, such as {nearest}"),
    COLUMN_NOT_FOLLOWED(WARNING, "{reason}: {machines}"),
    REMARKS_NOT_FOLLOWED(
            WARNING, "These remarks may restrict their servers, but Hotfleet does not follow them: {remarks}"),
    /// Only in the stored reports of earlier releases.
    CLUSTER_COLUMN_UNREAD(
            WARNING,
            "The column \"{heading}\" seems to name clusters or pairs, but is not read, so it does not keep their members from restarting together. Read failover clusters with --column cluster=HEADING, or list the groups under neverTogether and add --column ignore=HEADING: {machines}"),
    WINDOW_COLUMN_UNREAD(
            WARNING,
            "The column \"{heading}\" looks like part of a maintenance window, but is not used. Map it with --column as window, windowDay, windowWeek, windowStart, windowEnd, windowLength or zone, or switch it off with --column ignore=HEADING: {machines}"),
    WINDOW_UNREAD(
            WARNING,
            "A maintenance window cannot be read, so `plan` and `apply` refuse the file ({reason}): {machines}"),
    FREEZE(WARNING, "Nothing starts that would run into a freeze, and no deadline is extended: {freeze}."),
    FREEZE_SKIPS_RELEASE(
            WARNING,
            "A freeze leaves no window for an update of {month} with a restart before the next Patch Tuesday: {machines}"),
    WINDOW_TOO_SHORT(
            WARNING,
            "A cumulative update with its restart may take longer than the whole window, so it never starts:"
                    + " {machines}"),
    WINDOW_OVERRUN(WARNING, "{cluster}: the updates needed {windows} additional maintenance window(s).");

    static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-zA-Z]+)}");
    static final String MACHINES = "machines";

    private final Severity severity;
    private final String template;

    DiagnosticCode(Severity severity, String template) {
        this.severity = severity;
        this.template = template;
    }

    public Severity severity() {
        return severity;
    }

    public String template() {
        return template;
    }

    /// The placeholders other than `{machines}`, in the order of their first appearance.
    public List<String> argumentNames() {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .map(placeholder -> placeholder.group(1))
                .filter(name -> !name.equals(MACHINES))
                .distinct()
                .toList();
    }
}
