package io.hotfleet.planner.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InMemoryFleetTest {
    private static final String SERVER = "windows-server-2025";
    private static final YearMonth APRIL = YearMonth.of(2025, 4);
    private static final Catalogue CATALOGUE = ShippedReleases.catalogue();

    private final InMemoryFleet.Builder builder = InMemoryFleet.builder(
            "fleet", FleetDefinition.rehearsal(Strategy.HOTPATCH, APRIL, APRIL, null, null), CATALOGUE);

    @Test
    void liveDefinitionIsRejected() {
        FleetDefinition live = new FleetDefinition(null, null, null, null, null, null, null, null, null, null);

        assertThatThrownBy(() -> InMemoryFleet.builder("fleet", live, CATALOGUE))
                .isInstanceOf(InvalidInput.class);
    }

    @Test
    void invalidMachinesAreRejectedAndTakeNoNumber() {
        builder.cluster(cluster("sql", List.of("sql-1")));
        builder.machine(machine("web", SERVER, null));

        assertThatThrownBy(() -> builder.machine(machine("web", SERVER, null))).hasMessageContaining("listed twice");
        assertThatThrownBy(() -> builder.machine(machine("a", "plan-9", null)))
                .hasMessageContaining("no product 'plan-9'");
        assertThatThrownBy(() -> builder.machine(machine("a", SERVER, "db"))).hasMessageContaining("no cluster 'db'");
        assertThatThrownBy(() -> builder.machine(machine("a", SERVER, "sql"))).hasMessageContaining("does not list it");
        assertThat(builder.machine(machine("sql-1", SERVER, "sql"))).isEqualTo(2);
    }

    @Test
    void invalidClustersAreRejected() {
        builder.cluster(cluster("sql", List.of("sql-1")));
        List<String> tooMany = IntStream.rangeClosed(0, Quorum.NODES_MAX)
                .mapToObj(node -> "n" + node)
                .toList();

        assertThatThrownBy(() -> builder.cluster(cluster("sql", List.of("a")))).hasMessageContaining("listed twice");
        assertThatThrownBy(() -> builder.cluster(cluster("none", List.of()))).hasMessageContaining("has 0 nodes");
        assertThatThrownBy(() -> builder.cluster(cluster("many", tooMany))).hasMessageContaining("has 65 nodes");
    }

    @Test
    void refusalFollowsWhatTheMachineHasInstalled() {
        InMemoryLiveFleet live = new InMemoryLiveFleet(
                "fleet",
                FleetDefinition.rehearsal(Strategy.HOTPATCH, APRIL, APRIL, null, null),
                CATALOGUE,
                Minutes.instant(Minutes.firstOf(APRIL)));
        int web = live.register(List.of(machine("web", SERVER, null))).getFirst();
        RehearsedFleet fleet = new RehearsedFleet(live);
        assertThat(fleet.refusal(web, "KB5055523")).isEmpty();

        fleet.time()
                .report(new NodeReport(
                        web,
                        1,
                        Minutes.firstOf(APRIL),
                        0,
                        "KB5055523",
                        NodeReport.Outcome.RESTARTED,
                        null,
                        0,
                        60,
                        60,
                        null));

        assertThat(fleet.refusal(web, "KB5055523")).isPresent();
        assertThat(live.node(web).restarts()).isOne();
        assertThatThrownBy(() -> fleet.refusal(web, "KB1234567")).isInstanceOf(InvalidInput.class);
    }

    @Test
    void emptyFleetPassesTheEndOfThePeriodAndOfTheRehearsal() {
        InMemoryFleet fleet = builder.build();
        List<Instant> barriers = new ArrayList<>();

        while (fleet.nextBarrier() != Minutes.NEVER) {
            barriers.add(
                    Minutes.instant(fleet.step(fleet.nextBarrier(), List.of()).until()));
        }

        assertThat(barriers)
                .containsExactly(Instant.parse("2025-05-01T00:00:00Z"), Instant.parse("2025-06-30T00:00:00Z"));
        assertThat(fleet.summary().months()).isEmpty();
    }

    private static ClusterSpec cluster(String name, List<String> nodes) {
        return new ClusterSpec(name, false, null, null, nodes, List.of());
    }

    private static MachineSpec machine(String name, String product, String cluster) {
        return new MachineSpec(name, new Standing.Told(product, null, null, true), List.of(), cluster, null, null);
    }
}
