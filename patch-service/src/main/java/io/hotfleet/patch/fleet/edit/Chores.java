package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.body.ClusterBody;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.PolicyChange;
import io.hotfleet.planner.registry.RingMove;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/// Edits of a live fleet's members, each in one transaction. A node's ring and window are those of its cluster.
@NullMarked
record Chores(LiveTransaction in) {
    private static final int HOLD_NAME_MAX = 60;

    void moveToRing(List<String> machines, String ring) {
        FleetDefinition before = in.plan().definition();
        PolicyChange.apply(
                in, before, RingMove.of(before.policy(), units(machines).values(), ring));
    }

    void setWindow(List<String> machines, Window stated) {
        MaintenanceWindow window = Objects.requireNonNull(
                WindowBody.window(stated, in.plan().definition().policy()));
        Roster roster = in.members().roster();
        Map<String, RegisteredCluster> clusterOf = roster.clusterOfNode();
        Set<String> names = units(machines).keySet();
        in.members().change(List.of(), members -> {
            for (String name : names) {
                RegisteredMachine machine = Objects.requireNonNull(roster.machines.get(name));
                RegisteredCluster cluster = clusterOf.get(name);
                if (cluster == null) {
                    members.change(machine.with(machine.roles(), window.text(), machine.source()));
                } else {
                    members.change(cluster.with(window));
                }
            }
        });
    }

    /// Holds each machine until the end of the window that is open, or else of the next one that is not frozen.
    void skipNextWindow(List<String> machines, String reason, String by) {
        Holds holds = new Holds(in);
        FreezeCalendar freezes = FreezeCalendar.of(in.plan().definition().policy());
        units(machines).forEach((machine, unit) -> {
            MaintenanceWindow window = unit.window();
            if (window == null) {
                throw ProblemException.invalid(
                        "/machines", machine + " has no maintenance window to skip; place a hold instead");
            }
            String name = "skip-"
                    + (machine.length() <= HOLD_NAME_MAX && machine.matches("[\\w.-]+")
                            ? machine
                            : UUID.nameUUIDFromBytes(machine.getBytes(StandardCharsets.UTF_8)));
            if (!holds.hasRoomFor(name)) {
                throw new ProblemException(
                        ProblemType.LIMIT_REACHED,
                        "A fleet can have at most %,d holds. Hold a ring instead.".formatted(Holds.HOLDS_MAX));
            }
            Instant end = Minutes.instant(freezes.endOfNext(window, unit.ring(), Minutes.of(in.real())));
            if (holds.find(name)
                    .filter(hold -> machine.equals(hold.machine())
                            && (hold.until() == null || !hold.until().isBefore(end)))
                    .isEmpty()) {
                holds.place(new FleetHold(name, null, null, null, reason, in.real(), end, machine), by);
            }
        });
    }

    /// @param written the witness's host; empty for none
    void setWitness(String name, String witness, String written) {
        RegisteredCluster cluster = in.members().clusters(List.of(name)).stream()
                .findAny()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.CLUSTER_NOT_FOUND, "Fleet '%s' has no cluster '%s'.".formatted(in.name(), name)));
        String host = in.model()
                .topology()
                .machines()
                .map(Member::name)
                .filter(written::equalsIgnoreCase)
                .findAny()
                .orElse(written);
        ClusterBody body = new ClusterBody(
                name,
                witness,
                cluster.roles().stream().map(ClusteredRole::parse).toList(),
                null,
                cluster.nodes(),
                null,
                host,
                null,
                null);
        Faults faults = new Faults();
        body.check(faults);
        faults.throwIfAny();
        StatedCluster stated = new StatedCluster(
                name, witness, body.clusteredRoles(), cluster.window(), cluster.nodes(), null, host, null, null);
        in.members().change(List.of(name), members -> members.change(cluster.withSettingsOf(stated, in.minute())));
    }

    /// By the machine's name as the fleet spells it.
    private Map<String, Unit> units(List<String> machines) {
        Topology topology = in.model().topology();
        Map<String, Unit> units = new TreeMap<>();
        for (String name : machines) {
            Member member = topology.find(name)
                    .orElseThrow(() -> new ProblemException(
                            ProblemType.MACHINE_NOT_FOUND,
                            "Fleet '%s' has no machine '%s'.".formatted(in.name(), name)));
            units.put(member.name(), topology.unitOf(member.number()));
        }
        return units;
    }
}
