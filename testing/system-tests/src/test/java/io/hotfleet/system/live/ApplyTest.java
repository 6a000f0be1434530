package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.LICENSING;
import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.SIMULATOR;
import static io.hotfleet.system.live.LiveStack.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.Tutorial;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `hotfleet apply`, as a user runs it on the local stack. Each case needs several services; what
/// patch-service decides alone is in its `RepeatedApplyTest`.
@BesideSharedStack
class ApplyTest {

    @RegisterExtension
    static final LiveStack STACK = LiveStack.shared();

    private static final String PRODUCT = "-windows-server-2025";

    /// `NAME` stands for the fleet's name.
    private static final String REAL = """
            fleet: NAME
            defaults: {kb: KB5126646, window: {day: saturday, start: "22:00", hours: 6, zone: UTC}}
            clusters: [{name: sql, nodes: 3, witness: cloud}]
            servers: [web-1, web-2]
            """;

    /// All machines lack October's baseline, and share one window.
    private static final String RELATED = """
            fleet: NAME
            defaults: {kb: KB5122871, window: {day: thursday, start: "20:00", hours: 8, zone: UTC}}
            clusters: [{name: sql, nodes: 2, witness: file-share, witnessHost: fs, storageSpacesDirect: true}]
            servers: [fs, dc-1, dc-2, web-1, web-2]
            neverTogether: [{name: dcs, kind: domain-controllers, machines: [dc-1, dc-2]}]
            """;

    /// The tutorial's commands name no fleet, so each test leaves none behind.
    @AfterEach
    void deleteFleets() {
        STACK.api(PATCH).get("fleets").path("items").forEach(fleet -> new LiveFleet(
                        STACK, fleet.path("fleet").asText())
                .delete());
    }

    @Test
    void theTutorialLeadsToAFinishedHotpatchRollout(@TempDir Path folder) throws IOException {
        assertThat(Tutorial.follow("docs/first-rollout.md", folder, ApplyTest::succeed))
                .containsSubsequence(
                        "up",
                        "apply --simulate --from 2026-11 examples/fabrikam.yaml",
                        "fleet resume",
                        "rollout status --watch");
    }

    @Test
    void theLiveRunRestartsTheSameMachinesInTheSameMonthsAsItsRehearsal() throws IOException {
        String file = file("twin", """
                fleet: NAME
                defaults: {kb: KB5122871, window: {day: thursday, start: "20:00", hours: 6, zone: Europe/Berlin}}
                clusters: [{name: sql, nodes: 3, window: {day: saturday, start: "22:00", hours: 6, zone: Europe/Berlin}}]
                servers:
                  - name: web-[1-4]
                  - {name: no-vbs, vbs: configured}
                  - {name: unlicensed, licence: disabled}
                policy: {rings: [{name: pilot, share: 25%, soak: 12h}, {name: broad, share: 100%}]}
                """);
        JsonNode report =
                Json.parse(succeed("rehearse", file, "--from=2026-10", "--to=2026-12", "--detail", "--json=-"));
        Set<String> rehearsed = new TreeSet<>();
        report.path("machinesInDetail").forEach(machine -> machine.path("installs")
                .forEach(install -> rehearsed.add(installation(
                        machine.path("name").asText(),
                        install,
                        install.path("restart").asBoolean()))));
        LiveFleet fleet = new LiveFleet(STACK, "twin");

        succeed("apply", "--simulate", "--from=2026-10", file);
        succeed("fleet", "resume", "twin");
        succeed("rollout", "status", "twin", "2026-12" + PRODUCT, "--watch");

        Set<String> live = new TreeSet<>();
        report.path("machinesInDetail").findValuesAsText("name").forEach(machine -> fleet.get(
                        PATCH, "/machines/" + machine + "/updates")
                .path("items")
                .forEach(update -> live.add(installation(
                        machine, update, update.path("outcome").asText().equals("RESTARTED")))));
        assertThat(live)
                .isEqualTo(rehearsed)
                .contains(
                        "web-1 2026-10 KB5126646 restart",
                        "web-1 2026-11 KB5131077",
                        "no-vbs 2026-11 KB5131080 restart");
        assertThat(fleet.get(PATCH, "/clusters/sql").path("quorumLosses").asInt(-1))
                .isZero();
        assertThat(fleet.get(PATCH, "/machines/web-1").path("hooks").asInt()).isPositive();
        assertThat(fleet.get(PATCH, "/machines/no-vbs").path("vbs").asText()).isEqualTo("configured");
    }

    /// Windows Update no longer offers November's hotpatch once December's is out.
    @Test
    void anUndoLeavesTheBaselineIfTheEarlierHotpatchIsSuperseded() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "restored");
        String text = "fleet: NAME\ndefaults: {kb: KB5131077}\nservers: [a, b]\npolicy: {outOfBand: none}\n";
        succeed("apply", "--simulate", "--any-time", "--from=2026-12", file("restored", text));
        succeed("fleet", "resume");
        succeed("rollout", "status", "--watch");

        succeed("rollout", "undo", "restored", "2026-12" + PRODUCT, "--yes");

        eventually(() -> assertThat(fleet.get(PATCH, "/machines").findValuesAsText("kb"))
                .containsExactly("KB5126646", "KB5126646"));
        eventually(() ->
                assertThat(fleet.get(PATCH, "/status").path("restarts").asInt()).isEqualTo(2));
    }

    /// The times come from the simulated nodes, not from the scheduler that is under test.
    @Test
    void aWitnessHostAndAGroupAreNeverDownTogether() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "related");
        succeed("apply", "--simulate", "--from=2026-10", file("related", RELATED));
        eventually(() -> assertThat(succeed("fleet", "show"))
                .containsPattern("sql +2 +- +1 +file-share on fs \\(up\\) +Storage Spaces Direct")
                .containsPattern("dcs +domain-controllers +one at a time +dc-1, dc-2"));
        assertThat(succeed("machine", "show", "fs")).containsPattern("Witness for: +sql");
        assertThat(succeed("machine", "show", "dc-1")).contains("dcs (domain-controllers; one at a time): dc-1, dc-2");

        succeed("fleet", "resume");
        succeed("rollout", "status", "related", "2026-10" + PRODUCT, "--watch");

        assertThat(overlap(fleet, "web-1", "web-2")).as("unrelated machines").isTrue();
        assertThat(overlap(fleet, "fs", "sql-1")).isFalse();
        assertThat(overlap(fleet, "fs", "sql-2")).isFalse();
        assertThat(overlap(fleet, "dc-1", "dc-2")).isFalse();
    }

    @Test
    void aTableAloneChangesNothingThatItLacksInAnyService() throws IOException {
        String text =
                RELATED.replace("web-2]", "{name: web-2, vbs: 'off', roles: [erp]}]") + "policy: {clusterSoak: 1h}\n";
        succeed("apply", "--simulate", file("tabled", text));
        String table = new OwnStack(STACK.cli())
                .file("tabled.csv", "name,product\nsql-1,windows-server-2025\nweb-2,windows-server-2025\n");

        JsonNode result = apply("--simulate", "--fleet=tabled", table);

        assertThat(changes(result)).containsExactly("MACHINE EXTRA  5");
        assertThat(result.path("changed").asBoolean(true)).isFalse();
    }

    @Test
    void aRepeatCountsTheMachinesThatStayAndComparesNoAssumedUpdate() throws IOException {
        String text = "fleet: NAME\nclusters: [{name: c, nodes: 2}]\nservers: [a, b]\n";
        String file = file("fewer", text);
        succeed("apply", "--simulate", "--any-time", "--from=2026-11", file);
        file("fewer", text.replaceFirst("clusters.*", ""));

        assertThat(succeed("apply", "--simulate", "--any-time", file))
                .contains("is unchanged: 4 machines, 1 cluster.", "AT ONCE: 1 machine");

        succeed("fleet", "resume");
        succeed("rollout", "status", "fewer", "2026-12" + PRODUCT, "--watch");
        assertThat(succeed("apply", "--simulate", "--any-time", "--prune", "--yes", file))
                .contains("- 1 cluster (c)")
                .doesNotContain("the files say");
        LiveFleet fleet = new LiveFleet(STACK, "fewer");
        assertThat(fleet.get(PATCH, "/clusters").path("items")).isEmpty();
        assertThat(fleet.get(PATCH, "/summary").path("clusters")).isEmpty();
    }

    @Test
    void theSimulatorsExplanationFollowsTheReportedVbsState() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "reported");
        succeed("apply", file("reported", REAL));

        fleet.call(PATCH, "POST", "/reports", "[{'machine': 'web-1', 'seq': 1, 'outcome': 'ONLINE', 'vbs': 'off'}]");

        assertThat(fleet.get(SIMULATOR, "/machines/web-1/explain").path("gates").findValuesAsText("gate"))
                .contains("VBS_NOT_RUNNING");
    }

    @Test
    void theFilesDoNotSeparateControllersWhoseDomainAnOperatorHasCorrected() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "corrected");
        String file = file("corrected", """
                fleet: NAME
                defaults: {kb: KB5126646, roles: [domain-controller], window: {day: saturday, start: "22:00", hours: 6, zone: UTC}}
                servers: [{name: dc-1, domain: corp.example}, {name: dc-2, domain: shop.example}]
                policy: {failureGate: auto}
                """);
        succeed("apply", file);
        assertThat(fleet.get(PATCH, "/services").toString()).contains("shop.example");
        fleet.call(LICENSING, "PATCH", "/machines", "[{'machine': 'dc-2', 'facts': {'domain': 'corp.example'}}]");
        eventually(() -> assertThat(fleet.get(PATCH, "/services").toString()).doesNotContain("shop.example"));

        JsonNode result = apply(file);

        assertThat(changes(result)).containsExactly("MACHINE KEEP domain 1");
        assertThat(result.path("changed").asBoolean(true)).isFalse();
    }

    @Test
    void releasesCanBeLookedUpWhilePatchServiceIsNotReady() {
        STACK.suspend(PATCH);
        try {
            assertThat(succeed("release", "show", "KB5131077")).contains("hotpatch");
        } finally {
            STACK.resume(PATCH);
        }
    }

    @Test
    void simulatedNodesReportTheirStateAndSendHeartbeatsWhileTheFleetIsPaused() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "present");
        succeed("apply", "--simulate", file("present", REAL));
        succeed(
                "apply",
                "--simulate",
                "--prune",
                "--yes",
                file("present", REAL.replace("web-2", "{name: web-3, vbs: 'off'}")));

        eventually(() -> assertThat(fleet.get(PATCH, "/machines").path("items"))
                .extracting(machine -> machine.path("machine").asText() + " "
                        + machine.path("vbs").asText())
                .containsExactly("sql-1 running", "sql-2 running", "sql-3 running", "web-1 running", "web-3 off"));
        String seen =
                fleet.get(PATCH, "/inventory/web-3").at("/machine/lastSeen").asText();
        eventually(() -> assertThat(fleet.get(PATCH, "/inventory/web-3")
                        .at("/machine/lastSeen")
                        .asText())
                .isNotEqualTo(seen));
        assertThat(fleet.get(SIMULATOR, "").path("size").asInt()).isEqualTo(5);
        assertThat(fleet.commands()).isEmpty();

        succeed("apply", "--simulate", file("present", REAL.replace("web-2", "{name: web-3, vbs: running}")));

        eventually(() -> assertThat(
                        fleet.get(PATCH, "/inventory/web-3").at("/machine/vbs").asText())
                .isEqualTo("configured"));
        assertThat(fleet.get(LICENSING, "/machines/web-3").at("/facts/vbs").asText())
                .isEqualTo("configured");
    }

    @Test
    void simulatedNodesNeverMeetRealMachines() throws IOException {
        String file = file("either", REAL);
        succeed("apply", "--simulate", file);
        assertThat(refusal("apply", file)).contains("is simulated");

        STACK.api(PATCH).ask("DELETE", "fleets/either", null);
        succeed("apply", file);

        eventually(() -> assertThat(
                        STACK.api(SIMULATOR).ask("GET", "fleets/either", null).status())
                .isEqualTo(404));
        assertThat(refusal("apply", "--simulate", file)).contains("is not simulated");
        assertThat(STACK.api(PATCH)
                        .ask("POST", "fleets/either/clock/skip", "{\"reportedUntil\": \"2099-01-01T00:00:00Z\"}")
                        .status())
                .isEqualTo(409);
    }

    @Test
    void aDryRunAndARefusalCreateNothing() throws IOException {
        String file = file("bare", "fleet: NAME\nservers: [a, b]\n");

        assertThat(succeed("apply", "--dry-run", file))
                .contains(
                        "would be created",
                        "requires --any-time",
                        "assumed to pass",
                        "installed update (`kb`) of a, b",
                        "held (");
        assertThat(refusal("apply", file)).contains("No maintenance window is specified for a, b");

        for (String service : List.of(PATCH, LICENSING)) {
            assertThat(STACK.api(service).ask("GET", "fleets/bare", null).status())
                    .isEqualTo(404);
        }
    }

    @Test
    void aNewFleetGetsNoCommandUntilItIsResumedAndApplyingAgainDoesNotResumeIt() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "waits");
        String text =
                "fleet: NAME\ndefaults: {kb: KB5122871}\nservers: [a]\npolicy: {rings: [{name: all, share: 100%}]}\n";
        assertThat(succeed("apply", "--any-time", file("waits", text)))
                .contains("WITH A RESTART, AT ONCE: 1 machine (a)");
        eventually(() -> assertThat(fleet.get(PATCH, "/rollouts").findValuesAsText("code"))
                .contains("FLEET_PAUSED"));

        succeed("apply", "--any-time", file("waits", text.replace("[a]", "[a, b]")));
        fleet.call(PATCH, "POST", "/heartbeats", "[{'machine': 'a'}, {'machine': 'b'}]");
        STACK.awaitRound();
        assertThat(fleet.commands()).isEmpty();

        succeed("fleet", "resume", "waits");
        eventually(() -> assertThat(fleet.commands()).hasSize(2));

        succeed("fleet", "pause", "waits", "--reason", "freeze");
        eventually(() -> assertThat(fleet.commands()).isEmpty());
        assertThat(fleet.get(PATCH, "").at("/paused/by").asText()).isEqualTo(System.getProperty("user.name"));
        assertThat(STACK.api(PATCH)
                        .ask("PUT", "fleets/waits/slots/a", "{\"holder\": \"test\"}")
                        .body())
                .contains("freeze");
    }

    @Test
    void applyingAgainChangesWhatTheFilesOwnAndKeepsWhatWasReported() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "again");
        succeed("apply", file("again", REAL));
        assertThat(apply(file("again", REAL)).path("changed").asBoolean(true)).isFalse();
        fleet.call(
                PATCH,
                "POST",
                "/reports",
                "[{'machine': 'web-1', 'seq': 1, 'outcome': 'INSTALLED', 'kb': 'KB5131077'}]");
        fleet.call(LICENSING, "PATCH", "/machines", "[{'machine': 'web-1', 'facts': {'vbs': 'off'}}]");
        fleet.call(PATCH, "PUT", "/policy", "{'approvalRequired': true}");
        String edited = file(
                "again",
                REAL.replace("kb: KB5126646", "kb: KB5122871, vbs: configured")
                                .replace("saturday", "sunday")
                                .replace("nodes: 3, witness: cloud", "nodes: 4, witness: none")
                        + "policy: {clusterSoak: 45m}\n");

        JsonNode preview = apply("--dry-run", edited);
        JsonNode result = apply(edited);

        assertThat(result.path("changes")).isEqualTo(preview.path("changes"));
        assertThat(changes(result))
                .contains(
                        "POLICY CHANGE clusterSoakMinutes 1",
                        "CLUSTER CHANGE witness 1",
                        "CLUSTER CHANGE window 1",
                        "MACHINE ADD  1",
                        "MACHINE CHANGE window 2",
                        "MACHINE CHANGE kb 4",
                        "MACHINE CHANGE vbs 4",
                        "MACHINE KEEP kb 1",
                        "MACHINE KEEP vbs 1");
        assertThat(fleet.get(PATCH, "/machines").findValuesAsText("kb"))
                .containsExactly("KB5122871", "KB5122871", "KB5122871", "KB5122871", "KB5131077", "KB5122871");
        assertThat(fleet.get(LICENSING, "/machines").path("items"))
                .extracting(machine -> machine.at("/facts/vbs").asText())
                .containsExactly("configured", "configured", "configured", "configured", "off", "configured");
        assertThat(fleet.get(PATCH, "/policy").path("approvalRequired").asBoolean())
                .isTrue();
        assertThat(fleet.get(PATCH, "/machines/web-2/window").path("day").asText())
                .isEqualTo("sunday");
        // four nodes without a witness
        assertThat(fleet.get(PATCH, "/clusters/sql").path("votes").asInt()).isEqualTo(3);
        assertThat(apply(edited).path("changed").asBoolean(true)).isFalse();
    }

    @Test
    void realMachinesAreAppliedWithoutTheSimulator() throws IOException {
        STACK.suspend(SIMULATOR);
        try {
            assertThat(succeed("apply", file("alone", REAL))).contains("was created");
            assertThat(succeed("apply", file("alone", REAL + "policy: {clusterSoak: 1h}")))
                    .contains("was updated");
        } finally {
            STACK.resume(SIMULATOR);
        }
        assertThat(new LiveFleet(STACK, "alone").get(LICENSING, "/machines").path("items"))
                .hasSize(5);
    }

    @Test
    void aPatchLevelRevokesTheUpdateThatEarlierFilesNamedAndRestartsNothing() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "level");
        succeed(
                "apply",
                "--any-time",
                file(
                        "level",
                        "fleet: NAME\nservers: [{name: a, kb: KB5122871}]\npolicy: {rings: [{name: all, share: 100%}]}"));
        String file = file("level", """
fleet: NAME
defaults: {kb: one-month-behind, hotpatching: enabled}
servers: [a, {name: b, vbs: configured}]
policy: {rings: [{name: all, share: 100%}]}
""");

        assertThat(succeed("apply", "--any-time", file))
                .contains("kb KB5122871 -> unknown", "counts as unknown", "held (")
                .doesNotContain("AT ONCE");
        fleet.call(PATCH, "POST", "/heartbeats", "[{'machine': 'a'}, {'machine': 'b'}]");
        succeed("fleet", "resume", "level");

        eventually(() -> assertThat(fleet.get(PATCH, "/rollouts").findValuesAsText("code"))
                .containsAnyOf("TRACK_UNKNOWN", "INSTALLED_UNKNOWN"));
        STACK.awaitRound();
        assertThat(fleet.commands()).isEmpty();

        fleet.call(
                PATCH,
                "POST",
                "/reports",
                "[{'machine': 'a', 'seq': 1, 'outcome': 'ONLINE', 'state': 'present; build 26100.33730'}]");
        eventually(() -> assertThat(fleet.commands()).singleElement().satisfies(command -> assertThat(
                        command.path("restart").asBoolean(true))
                .isFalse()));
        assertThat(apply("--any-time", file).path("changed").asBoolean(true)).isFalse();
    }

    @Test
    void pruneRefusesAMachineWithASlotOrAStartedCommandAndChangesNeitherService() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "busy");
        String text = "fleet: NAME\ndefaults: {kb: KB5122871}\nservers: [a]\n";
        succeed("apply", "--any-time", file("busy", text));
        fleet.call(PATCH, "POST", "/heartbeats", "[{'machine': 'a'}]");
        succeed("fleet", "resume", "busy");
        eventually(() -> assertThat(fleet.commands()).hasSize(1));
        String renamed = file("busy", text.replace("[a]", "[b]"));

        fleet.call(PATCH, "PUT", "/slots/a", "{'holder': 'test'}");
        assertThat(refusal("apply", "--any-time", "--prune", "--yes", renamed)).contains("cannot remove a");
        STACK.api(PATCH).ask("DELETE", "fleets/busy/slots/a", null);
        succeed("apply", "--dry-run", "--prune", renamed);
        JsonNode command = fleet.commands().iterator().next();
        fleet.call(
                PATCH,
                "POST",
                "/reports",
                "[{'machine': 'a', 'seq': 1, 'outcome': 'PROGRESS', 'command': %s, 'kb': %s}]"
                        .formatted(command.path("id"), command.path("kb")));
        assertThat(refusal("apply", "--any-time", "--prune", "--yes", renamed)).contains("cannot remove a");

        for (String service : List.of(PATCH, LICENSING)) {
            assertThat(fleet.get(service, "/machines").findValuesAsText("machine"))
                    .containsExactly("a");
        }
    }

    @Test
    void twoAppliesAtOnceLeaveBothServicesWithTheSameMachines() {
        LiveFleet fleet = new LiveFleet(STACK, "race");
        String token = succeed("token", "--role=operator").strip();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (int round = 0; round < 10; round++) {
                String text = REAL.replace("NAME", "race").replace("web-2", "%s-" + round);
                Stream.of(PATCH, SIMULATOR, SIMULATOR)
                        .map(service -> http.sendAsync(
                                upload(service, token, text.formatted(UUID.randomUUID())),
                                HttpResponse.BodyHandlers.ofString()))
                        .toList()
                        .forEach(sent -> assertThat(sent.join().statusCode())
                                .as(sent.join().body())
                                .isEqualTo(200));

                assertThat(fleet.get(PATCH, "/machines").findValuesAsText("machine"))
                        .hasSize(5)
                        .hasSameElementsAs(fleet.get(LICENSING, "/machines").findValuesAsText("machine"));
            }
        }
    }

    private static HttpRequest upload(String service, String token, String yaml) {
        String part = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n";
        return HttpRequest.newBuilder(URI.create(STACK.api(service).url() + "/api/v1/apply"))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(HttpRequest.BodyPublishers.ofString(
                        part.formatted("\"prune\"", true) + part.formatted("\"yes\"", true)
                                + part.formatted("\"files\"; filename=\"fleet.yaml\"", yaml) + "--b--\r\n"))
                .build();
    }

    /// Each service's part is removed in turn, which leaves what a failure before that step would have left.
    @Test
    void aRepeatCompletesWhatAFailureLeftHalfDone() throws IOException {
        LiveFleet fleet = new LiveFleet(STACK, "half");
        String file = file("half", REAL);
        succeed("apply", "--simulate", file);

        for (String service : List.of(SIMULATOR, PATCH, LICENSING)) {
            STACK.api(service).ask("DELETE", "fleets/half", null);
            assertThat(apply("--simulate", file).path("changed").asBoolean()).isTrue();
            assertThat(fleet.get(service, service.equals(SIMULATOR) ? "/nodes" : "/machines")
                            .path("items"))
                    .hasSize(5);
            assertThat(fleet.get(PATCH, "").hasNonNull("paused")).isTrue();
        }
    }

    @Test
    void aFleetWithMoreClustersThanABatchHoldsIsApplied() throws IOException {
        String clusters = IntStream.rangeClosed(1, 1_001)
                .mapToObj("  - {name: c%d, nodes: 2}\n"::formatted)
                .collect(Collectors.joining());

        apply("--any-time", file("wide", "fleet: NAME\ndefaults: {kb: KB5126646}\nclusters:\n" + clusters));

        assertThat(new LiveFleet(STACK, "wide").get(PATCH, "").path("machines").asInt())
                .isEqualTo(2_002);
    }

    @Test
    void aStoredRehearsalGoesLiveWithOneCallInTheNameOfItsCaller() throws IOException, InterruptedException {
        succeed("rehearse", file("rehearsed", REAL), "--from=2026-11", "--to=2026-11", "--seed=7");
        String id = STACK.api(SIMULATOR).get("rehearsals").at("/items/0/id").asText();
        String anna = succeed("token", "--role=operator", "--name=anna").strip();
        String other = succeed("token", "--role=operator", "--fleet=other").strip();

        assertThat(post(other, id).statusCode()).isEqualTo(403);
        HttpResponse<String> response = post(anna, id);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        JsonNode fleet = new LiveFleet(STACK, "rehearsed").get(PATCH, "");
        assertThat(fleet.at("/paused/by").asText()).isEqualTo("anna");
        assertThat(fleet.at("/definition/seed").asInt()).isEqualTo(7);
    }

    private static HttpResponse<String> post(String token, String rehearsal) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(STACK.api(SIMULATOR).url() + "/api/v1/apply"))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "--b\r\nContent-Disposition: form-data; name=\"rehearsal\"\r\n\r\n" + rehearsal
                                + "\r\n--b--\r\n"))
                .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private static boolean overlap(LiveFleet fleet, String one, String other) {
        List<Instant> first = firstRestart(fleet, one);
        List<Instant> second = firstRestart(fleet, other);
        return first.getFirst().isBefore(second.getLast()) && second.getFirst().isBefore(first.getLast());
    }

    /// The times of a simulated node's states, from its first offer to the end of its first restart.
    private static List<Instant> firstRestart(LiveFleet fleet, String node) {
        List<JsonNode> states = fleet.get(SIMULATOR, "/nodes/" + node + "/timeline")
                .path("items")
                .valueStream()
                .filter(event -> event.path("kind").asText().equals("state"))
                .toList();
        int restarting = states.stream()
                .map(event -> event.path("text").asText())
                .toList()
                .indexOf("restarting");
        assertThat(restarting).as("%s restarts", node).isPositive();
        return states.subList(0, restarting + 2).stream()
                .map(event -> Instant.parse(event.path("at").asText()))
                .toList();
    }

    private static String installation(String machine, JsonNode entry, boolean restart) {
        return "%s %s %s%s"
                .formatted(
                        machine,
                        entry.path("at").asText().substring(0, 7),
                        entry.path("kb").asText(),
                        restart ? " restart" : "");
    }

    private static List<String> changes(JsonNode result) {
        return result.path("changes")
                .valueStream()
                .map(change -> Stream.of("subject", "action", "field", "count")
                        .map(field -> change.path(field).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static JsonNode apply(String... arguments) {
        return Json.parse(succeed(Stream.concat(Stream.of("apply", "--json", "--yes"), Stream.of(arguments))
                .toArray(String[]::new)));
    }

    private static String succeed(String... arguments) {
        Cli.Result result = STACK.cli().run(arguments);
        assertThat(result.exitCode())
                .as("%s: %s %s", List.of(arguments), result.out(), result.err())
                .isZero();
        return result.out();
    }

    private static String refusal(String... arguments) {
        Cli.Result result = STACK.cli().run(arguments);
        assertThat(result.exitCode())
                .as("%s: %s %s", List.of(arguments), result.out(), result.err())
                .isEqualTo(2);
        return String.join("\n", result.err());
    }

    private static String file(String fleet, String text) throws IOException {
        return new OwnStack(STACK.cli()).file(fleet + ".yaml", text.replace("NAME", fleet));
    }
}
