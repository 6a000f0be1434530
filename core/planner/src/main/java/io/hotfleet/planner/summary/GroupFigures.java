package io.hotfleet.planner.summary;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.summary.FleetSummary.Group;
import io.hotfleet.planner.summary.SummarySource.Absence;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.ServingGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Counts the times when a group had too few machines up, by replaying their restarts and offline periods.
@NullMarked
final class GroupFigures {
    private static final int SECONDS_A_MINUTE = 60;

    private GroupFigures() {}

    /// In order of name. A live fleet has a log of each group, because its history lacks the machines that fell silent.
    static List<Group> read(SummarySource source, FleetModel fleet, long clock) {
        List<Dependencies.Group> groups = ServingGroups.of(fleet.topology()).stream()
                .filter(group ->
                        group.unregistered().isEmpty() && group.machines().size() > 1)
                .sorted(Comparator.comparing(Dependencies.Group::name))
                .toList();
        if (groups.isEmpty()) {
            return List.of();
        }
        if (fleet.plan().definition().live()) {
            Map<String, GroupLog> logs = source.groupLogs(
                    groups.stream().map(Dependencies.Group::name).toList());
            // Only related machines are logged, and a role relates no controllers under `coordination: none`.
            return groups.stream()
                    .filter(group ->
                            group.machines().stream().allMatch(fleet.topology().dependencies()::hasMachine))
                    .map(group -> {
                        GroupLog.Totals totals =
                                logs.getOrDefault(group.name(), GroupLog.NONE).totals(clock);
                        return new Group(
                                group.name(),
                                group.spec().kind().word(),
                                group.machines().size(),
                                totals.outages(),
                                totals.minutes());
                    })
                    .toList();
        }
        int[] machines = groups.stream()
                .flatMap(group -> group.machines().stream())
                .mapToInt(Integer::intValue)
                .distinct()
                .sorted()
                .toArray();
        Map<Integer, List<Absence>> absences = new HashMap<>();
        source.absences(machines, row -> absences.computeIfAbsent(row.machine(), unused -> new ArrayList<>())
                .add(row));
        long start = fleet.plan().start();
        long end = Math.min(clock, fleet.plan().periodEnd());
        List<Group> figures = new ArrayList<>();
        for (Dependencies.Group group : groups) {
            List<List<Outage>> members = group.machines().stream()
                    .map(machine -> outages(absences.getOrDefault(machine, List.of())))
                    .toList();
            List<Outage> times = FleetOutages.tooFewUp(group.name(), members, group.needed(), start, end);
            figures.add(new Group(
                    group.name(),
                    group.spec().kind().word(),
                    group.machines().size(),
                    times.size(),
                    times.stream().mapToLong(time -> time.to() - time.from()).sum()));
        }
        return figures;
    }

    private static List<Outage> outages(List<Absence> absences) {
        List<Outage> outages = new ArrayList<>();
        long offlineSince = Minutes.NEVER;
        for (Absence row :
                absences.stream().sorted(Comparator.comparingInt(Absence::seq)).toList()) {
            if (row.outcome() == NodeReport.Outcome.OFFLINE) {
                offlineSince = Math.min(offlineSince, row.at());
            } else if (row.outcome() == NodeReport.Outcome.ONLINE) {
                outages.add(Outage.ofMachine("", offlineSince, row.at(), false));
                offlineSince = Minutes.NEVER;
            } else {
                outages.add(Outage.ofMachine(
                        "", row.at() - Math.ceilDiv(row.downSeconds(), SECONDS_A_MINUTE), row.at(), true));
            }
        }
        outages.add(Outage.ofMachine("", offlineSince, Minutes.NEVER, false));
        return outages;
    }
}
