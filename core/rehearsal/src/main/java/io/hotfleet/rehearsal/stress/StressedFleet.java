package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.VSphereGuest;
import io.hotfleet.planner.topology.DeclaredTopology;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A fleet with the state in which its stress test begins.
///
/// @param clusters those of the files with their present votes, followed by the claimed ones
/// @param down the machines that stay down
/// @param claimed the names of clusters, like `failedWitnesses`
public record StressedFleet(
        Fleet files,
        long seed,
        List<Cluster> clusters,
        List<Placement> placements,
        Set<String> down,
        Set<String> neverSeen,
        Set<String> claimed,
        Set<String> failedWitnesses) {
    /// @throws FleetInvalid if a file could not be read, because it may state clusters or their hosts
    public static StressedFleet of(Fleet files) {
        for (Diagnostic diagnostic : files.diagnostics()) {
            if (diagnostic.code() == DiagnosticCode.FILE_SKIPPED) {
                throw new FleetInvalid(String.valueOf(diagnostic.arguments().get("reason")));
            }
        }
        Set<String> down = files.clusters().stream().flatMap(Cluster::down).collect(Collectors.toSet());
        return new StressedFleet(
                files,
                FleetRings.DEFAULT_SEED,
                files.clusters(),
                files.policy().allPlacements(),
                down,
                Set.of(),
                Set.of(),
                Set.of());
    }

    /// A failed witness counts as none, as it does in a cluster's export. A claimed cluster is assumed to have one, as
    /// it is by the engine.
    public static StressedFleet of(LiveStressInput live, VendorData vendor) {
        Fleet files = PatchNight.read(live.file(), vendor);
        Set<String> withoutVote = Set.copyOf(live.withoutVote());
        Set<String> failedWitnesses = Set.copyOf(live.failedWitnesses());
        List<Cluster> clusters = new ArrayList<>();
        for (Cluster cluster : files.clusters()) {
            Cluster now = ClusterEdits.withoutVotes(cluster, withoutVote);
            clusters.add(failedWitnesses.contains(cluster.name()) ? ClusterEdits.withWitness(now, "none") : now);
        }
        new TreeMap<>(live.claimedClusters())
                .forEach((name, nodes) -> clusters.add(new Cluster(name, "cloud", List.of(), null, nodes)));
        return new StressedFleet(
                files,
                live.seed(),
                clusters,
                live.placements(),
                Set.copyOf(live.down()),
                Set.copyOf(live.neverSeen()),
                live.claimedClusters().keySet(),
                failedWitnesses);
    }

    StressedFleet after(List<GuestMove> moves) {
        return new StressedFleet(
                files,
                seed,
                clusters,
                MovedPlacements.of(placements, moves),
                down,
                neverSeen,
                claimed,
                failedWitnesses);
    }

    VSphereGuest inVSphere(String machine) {
        return files.provenance().inVSphere().getOrDefault(machine, VSphereGuest.UNKNOWN);
    }

    /// The whole fleet in the month of another scenario, without events.
    Fleet asScenario(Scenario like) {
        Scenario scenario = new Scenario(
                like.place(),
                like.from(),
                like.to(),
                seed,
                List.of(),
                like.model(),
                Map.of(),
                Scenario.Reconnecting.NONE,
                List.of());
        return new Fleet(
                files.name(),
                files.machines(),
                files.clusters(),
                files.groups(),
                List.of(),
                files.assumptions(),
                files.statedPolicy().with(PolicySetting.PLACEMENTS, placements.isEmpty() ? null : placements),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                files.provenance(),
                scenario);
    }

    Topology topology() {
        return DeclaredTopology.of(
                PlannerInput.servers(files),
                clusters.stream()
                        .map(cluster -> PlannerInput.layout(cluster, 0))
                        .toList(),
                files.groups(),
                files.policy().with(PolicySetting.PLACEMENTS, placements.isEmpty() ? null : placements));
    }
}
