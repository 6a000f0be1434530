package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A rehearsal restarts witness hosts, the nodes of pools and the machines of groups in turn. All machines have one
/// window and the same durations, so any two that the engine does not keep apart are down together.
@Tag("seeds")
class RelatedMachinesRehearsalTest {
    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("hotfleet.all-seeds") ? 500 : 10);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyMachineRestartsAndNoClusterPoolOrGroupStops(int seed) {
        Random random = new Random(seed);
        String fleet =
                """
                fleet: related
                defaults: {window: "saturday 12:00-06:00 UTC"}
                assumptions: {cumulativeInstall: {fixed: 25m}, restart: {fixed: 8m}}
                servers: [dc-1, dc-2, fs-1]
                clusters: [%s, %s]
                neverTogether: [{name: dcs, machines: [dc-1, dc-2]}, {name: replicas, machines: [a-%d, b-%d]}]
                """.formatted(cluster("a", random), cluster("b", random), random.nextInt(1, 3), random.nextInt(1, 3));

        JsonNode report =
                Rehearsal.of(fleet).to("2025-01").seed(seed).detailed().run();

        assertThat(figures(report, "machinesInDetail", "restarts")).as(fleet).containsOnly(1);
        assertThat(figures(report, "clustersInDetail", "serviceDowntimeMinutes"))
                .as(fleet)
                .containsExactly(0, 0);
        assertThat(figures(report, "groupsInDetail", "outages")).as(fleet).containsExactly(0, 0);
    }

    private static String cluster(String name, Random random) {
        String witnessHost = List.of("dc-1", "dc-2", "fs-1").get(random.nextInt(3));
        return "{name: %s, nodes: %d, witness: file-share, witnessHost: %s, dynamicQuorum: %b, storageSpacesDirect: %b}"
                .formatted(name, random.nextInt(2, 5), witnessHost, random.nextBoolean(), random.nextBoolean());
    }

    private static List<Integer> figures(JsonNode report, String list, String figure) {
        return report.required(list)
                .valueStream()
                .map(entry -> entry.required(figure).required("CUMULATIVE").asInt())
                .toList();
    }
}
