package io.hotfleet.system.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.inventory.RandomScenario;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A scenario has the same figures and timelines in memory and on the services. There, the verdict reads the nodes'
/// logs and patch-service their reports, so both must also agree unless a fault hides a node.
/// `-Dhotfleet.all-seeds=true` runs 200 scenarios, and `-Dseed=17,25` those two.
@ExtendWith(Simulation.class)
@BesideSharedStack
@Tag("essential")
@Tag("seeds")
class GeneratedScenariosTest {

    @TempDir
    Path folder;

    static IntStream seeds() {
        String chosen = System.getProperty("seed");
        return chosen != null
                ? Arrays.stream(chosen.split(",")).mapToInt(Integer::parseInt)
                : IntStream.rangeClosed(1, Boolean.getBoolean("hotfleet.all-seeds") ? 200 : 3);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void memoryAndTheServicesAgree(int seed) {
        assertAgreement(new RandomScenario(seed).file());
    }

    /// The node has left in order, so its failure a minute later costs no quorum, however the times are rounded.
    @Test
    void theyAgreeOnAFailureDuringTheNodesOwnRestart() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                clusters: [{name: b, nodes: 2, witness: none}]
                events: [{whenRestarting: b-2, machine: b-2, fault: power-loss}]
                scenario: {from: 2026-10, seed: 43}
                """);

        assertThat(verdict.at("/figures/quorumLosses").asInt()).isZero();
    }

    /// The figure counts the guest's power loss, and not its start with its host.
    @Test
    void theyAgreeOnAGuestThatLosesPowerAsItStartsWithItsHost() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                servers: [host]
                clusters: [{name: a, witness: cloud, nodes: [{name: a-1, runsOn: host}, a-2]}]
                events:
                  - {at: 2026-11-11, machine: a-1, fault: power-loss, step: restart}
                  - {at: 2026-11-12T08:00Z, machine: host, restart: true}
                scenario: {from: 2026-11}
                """);

        assertThat(verdict.at("/clusters/0/nodes/0/periods").findValuesAsText("activity"))
                .startsWith("DOWN", "DOWN");
        assertThat(verdict.at("/figures/restartsPerMachine").asInt()).isEqualTo(1);
    }

    @Test
    void theyAgreeOnANodeWhoseRolloutStopsDuringItsDrain() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                servers: [web]
                clusters: [{name: hv, nodes: 2, witness: disk, clusteredRoles: [{type: hyper-v, count: 140}]}]
                assumptions: {drainPerRole: {fixed: 50s}, cumulativeInstall: {fixed: 20m}, restart: {fixed: 5m}}
                policy: {failureGate: {number: 0}, rings: [{name: all, share: 100%}], otherUpdates: report}
                scenario: {from: 2026-10, faulty: [KB5126646]}
                """);

        assertThat(verdict.at("/figures/harmed").asInt()).isEqualTo(1);
    }

    @Test
    void theyAgreeOnARestartFromWhichAMachineNeverReturns() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                servers: [a]
                events: [{whenRestarting: a, machine: a, offline: true}]
                scenario: {from: 2026-10}
                """);

        assertThat(verdict.at("/figures/restartsPerMachine").asInt()).isEqualTo(1);
    }

    /// a-1 reports its installation and its stopped Cluster service together, after its return.
    @Test
    void theyAgreeOnAClusterServiceThatStopsWhileItsNodeIsOff() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                clusters: [{name: a, nodes: 3, witness: cloud, clusteredRoles: []}]
                assumptions: {hotpatchInstall: 4m}
                policy: {clusterSoak: 20m, outOfBand: none}
                events:
                  - {at: 2026-11-14T20:01:00Z, machine: a-1, install: KB5131077}
                  - {from: 2026-11-14T20:04:00Z, for: 85m, machine: a-1, shutdown: true}
                scenario: {from: 2026-11, seed: 3, faulty: ["KB5131077:cluster-service"]}
                """);

        assertThat(verdict.at("/clusters/0/nodes/1/periods")).isEmpty();
        assertThat(Simulation.api("patch-service")
                        .get("fleets/generated/clusters/a")
                        .path("down"))
                .extracting(JsonNode::asText)
                .containsExactly("a-1");
    }

    /// ad-2 stops with its hosts' cluster while ad-1 installs, so only the engine can keep ad-1 from restarting.
    @Test
    void theyAgreeOnNestedGuestsThatStopWithAClusterOfHosts() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                clusters: [{name: hv, nodes: 2, witness: cloud, window: "sunday 20:00-02:00 UTC"}]
                servers:
                  - {name: inner, runsOn: hv, window: "monday 20:00-02:00 UTC"}
                  - {name: ad-1, roles: [domain-controller]}
                  - {name: ad-2, roles: [domain-controller], runsOn: inner}
                policy: {failureGate: auto, outOfBand: none}
                events:
                  - {whenInstalling: ad-1, for: 2h, machine: hv-1, offline: true}
                  - {whenInstalling: ad-1, for: 2h, machine: hv-2, offline: true}
                scenario: {from: 2026-10}
                """);

        assertThat(verdict.at("/figures/groupsDown").asInt()).isZero();
        assertThat(verdict.at("/figures/notUpdated").asInt()).isZero();
    }

    /// hv-2 has taken sql-1 from hv-1, which is still up and installs.
    @Test
    void theyAgreeOnADrainedGuestThatStopsWithItsNewNode() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                clusters:
                  - {name: hv, nodes: 2, witness: cloud, window: "sunday 20:00-02:00 UTC"}
                  - {name: sql, witness: cloud, nodes: [{name: sql-1, runsOn: hv-1}, {name: sql-2, runsOn: hv-2}]}
                policy: {outOfBand: none}
                events: [{whenInstalling: hv-1, for: 2h, machine: hv-2, offline: true}]
                scenario: {from: 2026-10}
                """);

        assertThat(verdict.at("/figures/quorumLosses").asInt()).isEqualTo(1);
    }

    /// Only the database restarts. The members of the group take turns, and one of them is offline meanwhile.
    @Test
    void theyAgreeOnAnApplicationThatNeedsItsReconnectScripts() {
        JsonNode verdict = assertAgreement("""
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                servers:
                  - {name: db, application: erp, product: windows-server-2022, edition: standard}
                  - {name: "app-[1-3]", application: erp, needs: [db]}
                  - {name: web, application: erp, needs: [app]}
                  - {name: bi, application: bi, needs: [db]}
                neverTogether: [{name: app, machines: ["app-[1-3]"]}]
                events: [{whenRestarting: db, for: 3h, machine: app-3, offline: true}]
                scenario: {from: 2026-11, doesNotReconnect: [erp, bi], reconnectScripts: ["app-[1-3]", web]}
                """);

        assertThat(verdict.path("story")
                        .valueStream()
                        .filter(event -> event.path("kind").asText().equals("RECONNECT")))
                .extracting(event -> event.at("/machines/0").asText())
                .startsWith("app-1", "app-2", "web");
        assertThat(verdict.path("failures"))
                .extracting(failure -> failure.at("/machines/0").asText())
                .containsExactly("bi");
    }

    private JsonNode assertAgreement(String file) {
        Path written = Simulation.write(folder, file);
        JsonNode verdict = Simulation.verdict(written);
        JsonNode inMemory =
                Json.parse(Simulation.run(written, "--in-memory", "--json", "-").out());
        for (String part : List.of("passed", "figures", "clusters", "story", "outages")) {
            assertThat(inMemory.path(part)).as(file).isEqualTo(verdict.path(part));
        }
        if (file.contains("partition")) {
            return verdict;
        }

        Api patch = Simulation.api("patch-service");
        int losses = 0;
        for (JsonNode cluster : verdict.path("clusters")) {
            JsonNode live = patch.get(
                    "fleets/generated/clusters/" + cluster.path("cluster").asText());
            assertThat(cluster.path("losses").valueStream().filter(loss -> loss.path("quorum")
                            .asBoolean()))
                    .as("%s%npatch-service: %s%nverdict: %s", file, live, cluster)
                    .hasSize(live.path("quorumLosses").asInt());
            losses += live.path("quorumLosses").asInt();
        }
        assertThat(verdict.at("/figures/quorumLosses").asInt()).as(file).isEqualTo(losses);
        assertRestartsAgree(file, verdict, patch);
        return verdict;
    }

    /// A guest also reports its start with its host, which the verdict does not count. A machine that stays down, as in
    /// a boot loop, never reports its last restart.
    private static void assertRestartsAgree(String file, JsonNode verdict, Api patch) {
        JsonNode machines = patch.get("fleets/generated/machines").path("items");
        int least = 0;
        int most = 0;
        for (JsonNode machine : machines) {
            int reported = machine.path("restarts").asInt();
            String placement = "fleets/generated/machines/%s/placement"
                    .formatted(machine.path("machine").asText());
            if (patch.get(placement).path("hosts").isEmpty()) {
                least = Math.max(least, reported);
            }
            most = Math.max(most, machine.path("online").asBoolean() ? reported : reported + 1);
        }
        assertThat(verdict.at("/figures/restartsPerMachine").asInt())
                .as("%s%npatch-service: %s%nverdict: %s", file, machines, verdict.path("clusters"))
                .isBetween(least, most);
    }
}
