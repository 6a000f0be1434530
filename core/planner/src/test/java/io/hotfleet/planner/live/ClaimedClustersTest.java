package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.FleetDifference;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The file calls the cluster `hv`, and Windows calls it `HVCLU01`. The file lacks its node `added-1`.
class ClaimedClustersTest extends FleetStory {

    @Test
    void recordingAnAddedNodeKeepsItsClustersSettings() {
        createCluster();
        new MachineConversions(fleet).record(List.of("added-1"), null, null);

        assertThat(fleet.members().roster().clusters.values()).singleElement().satisfies(cluster -> {
            assertThat(cluster.nodes()).containsExactly("added-1", "hv-1", "hv-2");
            assertThat(cluster.witnessHost()).isEqualTo("nas");
            assertThat(cluster.mode().pool()).isTrue();
        });
        assertThat(fleet.model().topology().claims()).isEmpty();
    }

    @Test
    void theNodesWaitForAClaimantsRestartUntilItIsOverdueAndOnlyOnce() {
        createCluster();
        letClaimantGoFirst();
        assertThat(open()).containsExactly("added-1 " + BASELINE + " restart");
        assertThat(slot("added-1", "agent")).isEqualTo("GRANTED");
        assertThat(slot("hv-1", "cau")).isEqualTo("RELATED_MACHINE");

        long overdue = fleet.context().patience().deadline(command("added-1"));
        settle(Duration.between(now, Minutes.instant(overdue + 1)));
        assertThat(slot("added-1", "agent")).isEqualTo("GRANTED");
        settle();

        assertThat(open()).contains("hv-1 " + BASELINE + " restart");
        assertThat(slot("added-1", "agent")).isEqualTo("RELATED_MACHINE");
    }

    @Test
    void theNodesWaitForAClaimantThatGoesDownWithItsHost() {
        createCluster();
        servers("host", 1);
        fleet.reportGuests(number("host-1"), List.of(new ReportedVm("added-1", null, null, true, false, false)));
        letClaimantGoFirst();

        assertThat(open()).containsExactly("host-1 " + BASELINE + " restart");
    }

    @Test
    void aClaimantDoesNotRestartBesideANodeThatIsDown() {
        createCluster();
        switchOff("hv-2");

        assertThat(work()).isEmpty();
        assertThat(obstacle("added-1")).isEqualTo("NODE_DOWN");
    }

    @Test
    void claimedNodesSoakAHotpatchOneAfterAnother() {
        create(AUTO, "'clusterSoakMinutes': 60");
        servers("n", 3);
        names("n", 3).forEach(this::claim);

        for (int node = 1; node <= 3; node++) {
            assertThat(work()).containsExactly("n-" + node + " " + HOTPATCH);
            settle(Duration.ofHours(1));
        }
    }

    @Test
    void evictedNodesNoLongerClaimTheirCluster() {
        createCluster();
        List<FleetDeclaration.Machine> alone = Stream.of("hv-1", "hv-2")
                .map(name -> new FleetDeclaration.Machine(
                        new MachineSpec(name, new Standing.Told(PRODUCT, OLD, null, true), List.of(), null, null, null),
                        false,
                        () -> name))
                .toList();
        FleetDifference difference = FleetDifference.of(
                fleet,
                new FleetDeclaration(
                        DeclaredPolicy.NONE, null, Map.of(), alone, List.of(), Map.of(), false, true, false, Set.of()),
                String::valueOf);
        difference.apply(fleet);
        difference.prune(batch -> batch.apply(fleet));
        names("hv", 2).forEach(this::claim);
        switchOff("hv-2");

        assertThat(fleet.model().topology().claims()).isEmpty();
        assertThat(work()).containsExactly("hv-1 " + BASELINE + " restart");
    }

    @Test
    void aClaimantThatHasUsedUpItsTurnNeverHasACommandBesideANode() {
        createCluster();
        letClaimantGoFirst();

        settle(Duration.ofHours(3));
        assertThat(open()).containsExactly("hv-1 " + BASELINE + " restart");
        finish("hv-1");
        settle();
        assertThat(open()).containsExactly("hv-2 " + BASELINE + " restart");
        finish("hv-2");
        assertThat(work()).containsExactly("added-1 " + BASELINE + " restart");
    }

    private void letClaimantGoFirst() {
        hold("hv");
        settle();
        fleet.lift("freeze");
        settle();
    }

    private void createCluster() {
        inJanuary();
        create();
        fleet.register(
                new ClusterSpec("hv", true, null, null, names("hv", 2), List.of(), "nas", new Quorum.Mode(true, true)));
        register("hv", names("hv", 2));
        servers("added", 1);
        List.of("hv-1", "hv-2", "added-1").forEach(this::claim);
    }

    private void claim(String machine) {
        fleet.reportFacts(number(machine), new Membership.Reported(List.of(), "HVCLU01", null));
    }
}
