package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.EditChoices;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.FleetSettings;
import io.hotfleet.planner.registry.LostProtections;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.StatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
    void nodeThatIsPrunedFromItsClusterNoLongerClaimsIt() {
        createCluster();
        new MachineConversions(fleet).record(List.of("added-1"), null, null);

        prune(Map.of("hv", names("hv", 2)), "added-1");
        claim("added-1");

        assertThat(fleet.model().topology().claims()).isEmpty();
    }

    @Test
    void nodesOfAPrunedClusterAreClaimantsAtOnceIfTheirAgentsNameIt() {
        inJanuary();
        create();
        servers("n", 3);
        names("n", 3).forEach(this::connect);
        new MachineConversions(fleet).record(names("n", 3), "none", null);
        names("n", 3).forEach(this::connect);

        List<Message> lost = prune(Map.of(), "n-1", "n-2", "n-3");

        assertThat(lost).singleElement().asString().contains("quorum", "one at a time", "n-1");
        for (int reports = 0; reports < 2; reports++) {
            assertThat(fleet.model().topology().claims()).hasSize(3);
            settle();
            assertThat(open()).containsExactly("n-1 " + BASELINE + " restart");
            names("n", 3).forEach(this::connect);
        }
    }

    @Test
    void nodesOfAPrunedClusterThatOnlyTheFilesHaveNamedAreNoClaimants() {
        inJanuary();
        create();
        cluster("n", 2);
        // licensing-service repeats the declared name for a machine that has never connected.
        names("n", 2).forEach(name -> fleet.reportFacts(number(name), new Membership.Reported(List.of(), "n", null)));

        List<Message> lost = prune(Map.of(), "n-1", "n-2");

        assertThat(fleet.model().topology().claims()).isEmpty();
        assertThat(lost).singleElement().asString().contains("no longer kept apart");
    }

    @Test
    void dismissedClaimsStaySoAfterAPrune() {
        inJanuary();
        create();
        servers("n", 2);
        names("n", 2).forEach(this::connect);
        new MachineConversions(fleet).dismiss(names("n", 2));

        prune(Map.of(), "n-1", "n-2");
        names("n", 2).forEach(this::connect);

        assertThat(fleet.model().topology().claims()).isEmpty();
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

    private void connect(String machine) {
        fleet.reportFacts(number(machine), new Membership.Reported(List.of(), "HVCLU01", null, "id-" + machine));
    }

    /// Applies a file with these clusters and stand-alone machines, with `--prune`. Returns the protections that it
    /// loses.
    private List<Message> prune(Map<String, List<String>> nodesByCluster, String... standAlone) {
        Map<StatedCluster, String> clusters = new HashMap<>();
        List<FleetDeclaration.Machine> machines = new ArrayList<>();
        nodesByCluster.forEach((cluster, nodes) -> {
            clusters.put(
                    StatedCluster.of(
                            new ClusterSpec(cluster, true, null, null, nodes, List.of(), null, Quorum.Mode.DEFAULT)),
                    cluster);
            nodes.forEach(node -> machines.add(declared(node, cluster)));
        });
        Stream.of(standAlone).forEach(name -> machines.add(declared(name, null)));
        Reconciliation difference = Reconciliation.of(
                fleet,
                new FleetDeclaration(
                        DeclaredPolicy.NONE,
                        null,
                        clusters,
                        machines,
                        List.of(),
                        Map.of(),
                        false,
                        true,
                        false,
                        EditChoices.NONE,
                        null,
                        Set.of()),
                AppliedValues.NONE);
        FleetSettings before = FleetSettings.of(fleet);
        difference.apply(fleet);
        difference.prune(batch -> batch.apply(fleet));
        return new LostProtections(before, FleetSettings.of(fleet), List.of()).all();
    }

    private static FleetDeclaration.Machine declared(String name, String cluster) {
        return new FleetDeclaration.Machine(
                new MachineSpec(name, new Standing.Told(PRODUCT, OLD, null, true), List.of(), cluster, null, null),
                false,
                () -> name);
    }
}
