package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.body.ClusterBody;
import io.hotfleet.patch.fleet.body.FleetBody;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.registry.ApplicationChange;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.PolicyChange;
import io.hotfleet.planner.registry.RecordedMove;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.registry.RingMove;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.WitnessSource;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Edits of a live fleet's policy and members, in one transaction or in a preview's copy. A node's ring and window are
/// those of its cluster.
@NullMarked
record Chores(FleetTransaction in, FleetPlan plan) {
    private static final int HOLD_NAME_MAX = 60;

    Chores(LiveTransaction in) {
        this(in, in.plan());
    }

    /// Returns the policy in effect afterwards.
    ///
    /// @param reset see [StatedPolicy#appliedTo]
    Policy setPolicy(StatedPolicy stated, List<String> reset) {
        FleetDefinition before = plan.definition();
        Policy policy = stated.appliedTo(before.policy(), reset);
        Faults faults = new Faults();
        FleetBody.check(faults, policy, "");
        faults.throwIfAny();

        PolicyChange.apply(in, before, policy);
        return policy;
    }

    void edit(ChoreResource.MachineEdit edit, String by) {
        if (edit.claims() == ChoreResource.ClaimDecision.RECORD) {
            new MachineConversions(in)
                    .record(
                            units(edit.machines()).keySet(),
                            edit.witness(),
                            WindowBody.window(edit.window(), plan.definition().policy()));
        } else if (edit.claims() == ChoreResource.ClaimDecision.DISMISS) {
            new MachineConversions(in).dismiss(units(edit.machines()).keySet());
        } else if (edit.placements() == ChoreResource.ClaimDecision.RECORD) {
            new ReportedGuests(in).record(members(edit.machines()), host(edit));
        } else if (edit.placements() == ChoreResource.ClaimDecision.DISMISS) {
            new ReportedGuests(in).dismiss(members(edit.machines()), host(edit));
        } else if (edit.runsOn() != null) {
            new RecordedMove(in).record(List.copyOf(units(edit.machines()).keySet()), edit.runsOn());
        } else if (edit.application() != null || edit.needs() != null) {
            ApplicationChange.apply(in, units(edit.machines()).keySet(), edit.application(), edit.needs());
        } else if (edit.ring() != null) {
            moveToRing(edit.machines(), edit.ring());
        } else if (edit.window() != null) {
            setWindow(edit.machines(), edit.window());
        } else {
            skipNextWindow(
                    edit.machines(),
                    Objects.requireNonNull(edit.skipReason()),
                    Boolean.TRUE.equals(edit.letRingsContinue()),
                    by);
        }
    }

    /// Returns the cluster's own window afterwards.
    @Nullable
    MaintenanceWindow setClusterWindow(String name, @Nullable Window window) {
        RegisteredCluster before = cluster(name);
        MaintenanceWindow wanted = WindowBody.window(window, plan.definition().policy());
        change(List.of(name), members -> {
            if (!before.with(wanted).equals(before)) {
                members.change(before.with(wanted));
            }
        });
        return wanted;
    }

    /// Returns the machine's own window afterwards.
    @Nullable
    String setMachineWindow(RegisteredMachine before, @Nullable Window body) {
        MaintenanceWindow window = WindowBody.window(body, plan.definition().policy());
        RegisteredMachine after = before.with(before.roles(), window == null ? null : window.text(), before.source());
        change(List.of(), members -> members.change(after));
        return after.window();
    }

    /// @param registered by name; it need not have the other machines
    RegisteredMachine standAlone(String machine, Map<String, RegisteredMachine> registered) {
        RegisteredMachine found = Optional.ofNullable(registered.get(machine))
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MACHINE_NOT_FOUND,
                        "Fleet '%s' has no machine '%s'.".formatted(in.name(), machine)));
        List<RegisteredCluster> clusters = in.members().clustersListing(machine);
        if (!clusters.isEmpty()) {
            throw new ProblemException(
                    ProblemType.MACHINE_REFUSED,
                    "'%s' is a node of cluster '%s', and has the cluster's window."
                            .formatted(machine, clusters.getFirst().name()));
        }
        return found;
    }

    private RegisteredCluster cluster(String name) {
        return in.members().clusters(List.of(name)).stream()
                .findAny()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.CLUSTER_NOT_FOUND, "Fleet '%s' has no cluster '%s'.".formatted(in.name(), name)));
    }

    /// @param clusters the names of those that the work concerns
    void change(List<String> clusters, Consumer<Membership> work) {
        Membership membership =
                new Membership(plan, in.members().extent(), in.members().clusters(clusters));
        work.accept(membership);
        membership.save(in.members(), in.holds());
    }

    void removeGroup(String name) {
        if (!in.members().roster().groups.containsKey(name)) {
            throw new ProblemException(
                    ProblemType.NOT_FOUND, "Fleet '%s' has no group '%s'.".formatted(in.name(), name));
        }
        change(List.of(), members -> members.removeGroup(name));
    }

    private void moveToRing(List<String> machines, String ring) {
        FleetDefinition before = plan.definition();
        PolicyChange.apply(
                in, before, RingMove.of(before.policy(), units(machines).values(), ring));
    }

    private void setWindow(List<String> machines, Window stated) {
        MaintenanceWindow window = Objects.requireNonNull(
                WindowBody.window(stated, plan.definition().policy()));
        Roster roster = in.members().roster();
        Map<String, RegisteredCluster> clusterOf = roster.clusterOfNode();
        Set<String> names = units(machines).keySet();
        change(List.of(), members -> {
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
    private void skipNextWindow(List<String> machines, String reason, boolean letRingsContinue, String by) {
        Holds holds = new Holds(in);
        FreezeCalendar freezes = FreezeCalendar.of(plan.definition().policy());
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
            Instant end = Minutes.instant(freezes.endOfNext(window, unit.ring(), in.minute()));
            FleetHold hold = holds.find(name)
                    .filter(earlier -> machine.equals(earlier.machine())
                            && (earlier.until() == null || !earlier.until().isBefore(end)))
                    .orElseGet(() -> new FleetHold(name, null, null, null, reason, in.real(), end, machine));
            holds.place(hold.lettingRingsContinue(letRingsContinue), by);
        });
    }

    void setWitness(String name, ChoreResource.WitnessEdit edit) {
        RegisteredCluster cluster = cluster(name);
        String witness = edit.witness();
        String written = Objects.toString(edit.witnessHost(), "");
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
        // Unlike a file, an operator may overrule a report until the next one.
        RegisteredCluster edited = cluster.withWitness(
                        cluster.witness(), cluster.witnessHost(), WitnessSource.STATED, cluster.mode(), in.minute())
                .withSettingsOf(stated, in.minute());
        change(List.of(name), members -> members.change(edited));
    }

    private @Nullable Member host(ChoreResource.MachineEdit edit) {
        return edit.host() == null ? null : members(List.of(edit.host())).getFirst();
    }

    private List<Member> members(List<String> machines) {
        return units(machines).keySet().stream()
                .map(name -> in.model().topology().find(name).orElseThrow())
                .toList();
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
