package io.hotfleet.planner.round;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.cluster.OutageLog;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.ServingGroups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Enters the outages that a round learns of in the logs of a live fleet's groups. A rehearsal's history is complete,
/// so its summary replays that instead.
@NullMarked
final class GroupOutages {
    private final LiveContext in;
    private final Map<Integer, List<UnaryOperator<OutageLog>>> changes = new TreeMap<>();

    GroupOutages(LiveContext in) {
        this.in = in;
    }

    /// @param issued the minute of the command that the report answers; 0 if there is none
    void reported(NodeReport report, long issued) {
        if (report.concernsAvailability()) {
            add(
                    report.machine(),
                    log -> log.reported(Outage.Part.MACHINE, name(report.machine()), report, issued, false));
        }
    }

    /// The machine fell silent, or was seen again.
    void reached(int machine, boolean up) {
        add(
                machine,
                log -> up
                        ? log.ended(Outage.Part.MACHINE, name(machine), in.minute())
                        : log.began(Outage.Part.MACHINE, name(machine), Outage.Kind.SILENCE, in.minute()));
    }

    void save(WorkingSet units) {
        if (changes.isEmpty()) {
            return;
        }
        List<Dependencies.Group> groups = ServingGroups.of(in.topology()).stream()
                .filter(group -> !Collections.disjoint(changes.keySet(), group.machines()))
                .toList();
        Map<String, GroupLog> logs = new HashMap<>(in.state()
                .groupLogs(groups.stream().map(Dependencies.Group::name).toList()));
        for (Dependencies.Group group : groups) {
            GroupLog stored = logs.getOrDefault(group.name(), GroupLog.NONE);
            GroupLog log = withMembers(stored.needing(group.needed(), in.minute()), group.machines(), units);
            for (int machine : group.machines()) {
                for (UnaryOperator<OutageLog> change : changes.getOrDefault(machine, List.of())) {
                    log = log.after(change);
                }
            }
            logs.put(group.name(), log);
        }
        in.state().saveGroupLogs(logs);
        changes.clear();
    }

    private GroupLog withMembers(GroupLog log, List<Integer> machines, WorkingSet units) {
        List<String> names = machines.stream().map(this::name).toList();
        if (names.equals(log.machines())) {
            return log;
        }
        units.prefetch(machines.stream().map(in.topology()::unitNumberOf).toList());
        List<String> down = machines.stream()
                .filter(machine -> !units.ofMachine(machine).node(machine).online())
                .map(this::name)
                .toList();
        return log.regrouped(names, down, in.minute());
    }

    private void add(int machine, UnaryOperator<OutageLog> change) {
        if (in.plan().definition().live() && in.topology().dependencies().hasMachine(machine)) {
            changes.computeIfAbsent(machine, unused -> new ArrayList<>()).add(change);
        }
    }

    private String name(int machine) {
        return in.topology().machine(machine).name();
    }
}
