package io.hotfleet.system.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.BesideSharedStack;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The verdict reads the nodes' logs, and patch-service their reports. Both must find the same losses of quorum and
/// restarts, since no fault here hides a node from the service. `-Dhotfleet.all-seeds=true` runs 50 scenarios.
@ExtendWith(Simulation.class)
@BesideSharedStack
class GeneratedScenariosTest {
    private static final Instant FIRST_WINDOW = Instant.parse("2026-10-17T20:00:00Z");
    private static final List<String> WITNESSES = List.of("none", "cloud", "disk", "file-share, witnessHost: files");

    @TempDir
    Path folder;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Boolean.getBoolean("hotfleet.all-seeds") ? 50 : 5);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theVerdictAndPatchServiceAgree(int seed) {
        assertAgreement(scenario(seed));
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

    private JsonNode assertAgreement(String file) {
        JsonNode verdict = Simulation.verdict(Simulation.write(folder, file));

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
        JsonNode machines = patch.get("fleets/generated/machines").path("items");
        assertThat(verdict.at("/figures/restartsPerMachine").asInt())
                .as("%s%npatch-service: %s%nverdict: %s", file, machines, verdict.path("clusters"))
                .isEqualTo(machines.valueStream()
                        .mapToInt(machine -> machine.path("restarts").asInt())
                        .max()
                        .orElseThrow());
        return verdict;
    }

    /// Two clusters, whose events fall into the first hours of the first patch night.
    private static String scenario(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> clusters = new ArrayList<>();
        List<String> events = new ArrayList<>();
        for (String cluster : List.of("a", "b")) {
            int nodes = random.nextInt(2, 6);
            String witness = WITNESSES.get(random.nextInt(WITNESSES.size()));
            clusters.add("{name: %s, nodes: %d, witness: %s, dynamicQuorum: %b}"
                    .formatted(cluster, nodes, witness, random.nextInt(4) > 0));
            for (int i = random.nextInt(1, 5); i > 0; i--) {
                events.add(event(random, cluster, nodes, !witness.equals("none")));
            }
        }
        return """
                fleet: generated
                defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
                servers: [files]
                clusters:
                  - %s
                events:
                  - %s
                scenario: {from: 2026-10, seed: %d}
                """.formatted(String.join("\n  - ", clusters), String.join("\n  - ", events), seed);
    }

    private static String event(SplittableRandom random, String cluster, int nodes, boolean hasWitness) {
        String machine = cluster + "-" + random.nextInt(1, nodes + 1);
        String peer = cluster + "-" + random.nextInt(1, nodes + 1);
        Instant from = FIRST_WINDOW.plus(Duration.ofMinutes(random.nextInt(-10, 120)));
        String period = "from: %s, to: %s".formatted(from, from.plus(Duration.ofMinutes(random.nextInt(2, 120))));
        return switch (random.nextInt(hasWitness ? 8 : 6)) {
            case 0, 1 -> "{whenRestarting: %s, machine: %s, fault: power-loss}".formatted(peer, machine);
            case 2 -> "{at: %s, machine: %s, fault: power-loss}".formatted(from, machine);
            case 3 -> "{at: %s, machine: %s, restart: true}".formatted(from, machine);
            case 4 -> "{%s, machine: %s, offline: true}".formatted(period, machine);
            case 5 -> "{%s, machine: %s, shutdown: true}".formatted(period, machine);
            case 6 -> "{%s, cluster: %s, witness: offline}".formatted(period, cluster);
            default -> "{%s, machine: files, offline: true}".formatted(period);
        };
    }
}
