package io.hotfleet.rehearsal;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.registry.ClusterEdit;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.WitnessSource;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// The plan of a fleet's files for one month, from its Patch Tuesday.
@NullMarked
public final class MonthPlan {

    private MonthPlan() {}

    /// The machines begin as in a rehearsal of that month, but what is unknown holds them, as in a live fleet.
    ///
    /// @throws InvalidInput if the month cannot be planned
    public static UpdatePlan of(Fleet files, YearMonth month, long seed, VendorData vendor, List<Release> overlay) {
        return of(files, month, seed, vendor, overlay, () -> false);
    }

    /// @param outOfTime ends the plan early, with a warning
    public static UpdatePlan of(
            Fleet files,
            YearMonth month,
            long seed,
            VendorData vendor,
            List<Release> overlay,
            BooleanSupplier outOfTime) {
        RehearsalPlan prepared = prepare(files, month, seed, vendor, overlay);
        InMemoryLiveFleet fleet = fleet(prepared);
        files.clusters().stream()
                .filter(cluster -> hasShareWithoutServer(cluster, files))
                .forEach(cluster -> forgetWitnessHost(fleet, cluster));
        List<Diagnostic> aboutFiles = new ArrayList<>(assumedFacts(files));
        aboutFiles.addAll(assumedWitnesses(files));
        if (!files.events().isEmpty()) {
            aboutFiles.add(Diagnostic.of(DiagnosticCode.PLAN_EVENTS_IGNORED));
        }
        prepared.warnings().stream()
                .filter(warning -> warning.code() == DiagnosticCode.RELEASE_UNUSED)
                .forEach(aboutFiles::add);
        aboutFiles.addAll(Assessment.sorted(prepared.input().assessment().diagnostics()));
        return RunAhead.plan(fleet, new PlanScope.Through(month), PlannerInput.restartingSoftly(files), outOfTime)
                .with(aboutFiles)
                .withPatchGroups(TableFindings.of(files.statedPolicy().tables()));
    }

    private static boolean hasShareWithoutServer(Cluster cluster, Fleet files) {
        return cluster.witness().equals(StatedCluster.FILE_SHARE)
                && cluster.witnessHost() == null
                && cluster.witnessCluster() == null
                && !files.provenance().stated().outsideShares().containsKey(cluster.name());
    }

    /// A rehearsal takes such a share to be out of reach, but the nodes of a live fleet would wait for its server.
    private static void forgetWitnessHost(InMemoryLiveFleet fleet, Cluster cluster) {
        new ClusterEdit(fleet)
                .apply(
                        cluster.name(),
                        stored -> stored.withWitness(
                                StatedCluster.FILE_SHARE, null, WitnessSource.STATED, stored.mode(), fleet.minute()));
    }

    private static List<Diagnostic> assumedFacts(Fleet files) {
        boolean assumesPrerequisite = Gate.DECIDED_BY_FACTS.stream()
                .map(Gate::fact)
                .anyMatch(files.provenance().assumed()::containsKey);
        return assumesPrerequisite ? List.of(Diagnostic.of(DiagnosticCode.PLAN_FACTS_ASSUMED)) : List.of();
    }

    /// An agent reports the witness before the first restart, so it delays nothing in a forecast.
    private static List<Diagnostic> assumedWitnesses(Fleet files) {
        List<String> nodes = files.clusters().stream()
                .filter(cluster -> !cluster.hasWitness()
                        && !files.provenance().stated().witnesses().contains(cluster.name()))
                .flatMap(cluster -> cluster.nodes().stream())
                .toList();
        return nodes.isEmpty()
                ? List.of()
                : List.of(Diagnostic.of(DiagnosticCode.PLAN_WITNESS_ASSUMED).about(nodes));
    }

    static RehearsalPlan prepare(Fleet files, YearMonth month, long seed, VendorData vendor, List<Release> overlay) {
        return RehearsalPlanner.prepare(
                files,
                RehearsalParameters.parse(month.toString(), month.toString(), Long.toString(seed), "", "", ""),
                vendor,
                overlay);
    }

    /// A new live fleet, on the first Patch Tuesday of the period.
    static InMemoryLiveFleet fleet(RehearsalPlan prepared) {
        InMemoryLiveFleet fleet = PlannerInput.applied(
                prepared.input(),
                prepared.vendor()
                        .catalogue()
                        .overlaid(prepared.overlay())
                        .overlaid(prepared.outlook().planned()),
                PatchTuesday.releaseInstant(
                        PatchTuesday.of(prepared.terms().period().from())));
        if (fleet.context().policy().installsOtherUpdates()) {
            // The files do not say what is missing, so the machines begin with every earlier .NET update.
            fleet.context().topology().machines().forEach(member -> fleet.offer(member.number(), List.of()));
        }
        prepared.input().fleet().clusters().stream().flatMap(Cluster::down).forEach(node -> reportDown(fleet, node));
        return fleet;
    }

    /// A node that an export shows as down stays down, as in every other simulation.
    private static void reportDown(InMemoryLiveFleet fleet, String node) {
        int number = fleet.model().topology().find(node).orElseThrow().number();
        fleet.report(
                new NodeReport(number, 1, fleet.minute(), 0, null, NodeReport.Outcome.OFFLINE, null, 0, 0, 0, null),
                true);
    }
}
