package io.hotfleet.planner.memory;

import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.summary.CycleTotals;
import io.hotfleet.planner.summary.DepartedFigures;
import io.hotfleet.planner.summary.OfferLines;
import io.hotfleet.planner.summary.SummarySource;
import io.hotfleet.planner.topology.ServingGroups;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// What the summary needs from the history, accumulated as reports arrive. Only members of groups keep a history.
final class RunningTotals implements SummarySource {
    private final Topology topology;
    private final NodeTable nodes;
    private final @Nullable ClusterState[] clusters;
    private final InstallationTotals installations;
    private final TrackHistories tracks;
    private final BitSet grouped = new BitSet();
    private final CycleTotals cycles = new CycleTotals();
    private final List<Absence> absences = new ArrayList<>();

    /// @param nodes in their initial state; like `clusters`, they are read again for the summary
    RunningTotals(FleetPlan plan, Topology topology, NodeTable nodes, @Nullable ClusterState[] clusters) {
        this.topology = topology;
        this.nodes = nodes;
        this.clusters = clusters;
        this.installations = new InstallationTotals(OfferLines.of(plan, topology.products()), nodes.machines());
        this.tracks = new TrackHistories(plan, nodes);
        ServingGroups.of(topology).forEach(group -> group.machines().forEach(grouped::set));
    }

    void add(AppliedReport applied) {
        NodeReport report = applied.report();
        int machine = report.machine();
        if (report.outcome().installs() && !applied.fix() && applied.removed() == null && !report.isBareRestart()) {
            installations.add(topology.product(machine), report);
        }
        if (applied.movedTrack()) {
            tracks.add(applied);
        }
        if (grouped.get(machine)
                && (report.downSeconds() > 0
                        || report.outcome() == NodeReport.Outcome.OFFLINE
                        || report.outcome() == NodeReport.Outcome.ONLINE)) {
            absences.add(new Absence(machine, report.seq(), report.at(), report.outcome(), report.downSeconds()));
        }
        if (topology.isClustered(machine)) {
            cycles.add(
                    machine,
                    report.outcome(),
                    applied.drainRoles(),
                    report.drainSeconds() > 0,
                    1,
                    report.downSeconds());
        }
    }

    /// Machines cannot leave a rehearsed fleet.
    @Override
    public List<DepartedFigures.Machine> departed() {
        return List.of();
    }

    /// The lines equal those that were counted, because the plan and the products are fixed.
    @Override
    public void installations(OfferLines lines, Consumer<Installations> rows) {
        installations.all(rows);
    }

    @Override
    public void firstInstallations(OfferLines lines, Consumer<FirstInstallations> rows) {
        installations.firsts(topology, rows);
    }

    @Override
    public void machines(Consumer<MachineRow> rows) {
        for (int machine = 1; machine <= nodes.machines(); machine++) {
            Node node = nodes.get(machine);
            rows.accept(new MachineRow(
                    machine,
                    node.kb(),
                    node.track(),
                    node.failure() == null ? null : node.failure().update(),
                    node.restarts(),
                    Math.toIntExact(node.downSeconds()),
                    node.fix() == Node.Fix.DONE));
        }
    }

    @Override
    public void tracks(Consumer<TrackRow> rows) {
        tracks.replay(rows);
    }

    @Override
    public CycleTotals cycles(int[] machines) {
        return cycles;
    }

    @Override
    public void absences(int[] machines, Consumer<Absence> rows) {
        absences.forEach(rows);
    }

    /// Only a live fleet has any.
    @Override
    public Map<String, GroupLog> groupLogs(List<String> groups) {
        return Map.of();
    }

    @Override
    public void clusters(ObjIntConsumer<ClusterState> rows) {
        for (int unit = 1; unit < clusters.length; unit++) {
            ClusterState cluster = clusters[unit];
            if (cluster != null) {
                rows.accept(cluster, unit);
            }
        }
    }
}
