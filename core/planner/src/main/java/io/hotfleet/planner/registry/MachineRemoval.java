package io.hotfleet.planner.registry;

import io.hotfleet.planner.action.Wakeups;
import io.hotfleet.planner.intake.ReportApplier;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.progress.HarmedMachines;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Takes machines out of a live fleet. Each method needs a transaction of its own.
public record MachineRemoval(FleetTransaction in) {
    private static final int PRUNED_MAX = 200;

    /// Returns whether the machine was registered, or listed by a cluster.
    ///
    /// @throws ActionRefused if the name differs from a machine's only in case, which would seem to have removed it
    public boolean remove(String name) {
        FleetModel model = in.model();
        keepEvidence(model, List.of(name));
        if (remove(model, name)) {
            return true;
        }
        if (inOtherCase(model, name).isPresent()) {
            throw unknown(model, name);
        }
        return false;
    }

    private static Optional<String> inOtherCase(FleetModel model, String name) {
        return model.topology()
                .machines()
                .map(Member::name)
                .filter(name::equalsIgnoreCase)
                .findAny();
    }

    private ActionRefused unknown(FleetModel model, String name) {
        return new ActionRefused(
                ActionRefused.Why.MACHINE_NOT_FOUND,
                "Fleet '%s' has no machine '%s'.%s"
                        .formatted(
                                in.name(),
                                name,
                                inOtherCase(model, name)
                                        .map(" Did you mean '%s'?"::formatted)
                                        .orElse("")));
    }

    /// For a fleet in memory, whose model follows its changes at once. It refuses an unknown name.
    public void removeAll(Collection<String> names) {
        Set<String> left = new LinkedHashSet<>(names);
        keepEvidence(in.model(), left);
        while (!left.isEmpty()) {
            FleetModel model = in.model();
            for (String name : batch(model.topology(), left)) {
                if (!remove(model, name)) {
                    throw unknown(model, name);
                }
                left.remove(name);
            }
        }
    }

    /// Removes and returns the first of some machines.
    ///
    /// @param clusters are removed after the last machine, unless they have nodes
    Set<String> prune(Collection<String> leaving, Collection<String> clusters) {
        FleetModel model = in.model();
        List<String> batch = batch(model.topology(), leaving);
        requireIdle(batch);
        keepEvidence(model, batch);
        batch.forEach(name -> remove(model, name));
        if (batch.size() == leaving.size()) {
            removeEmpty(clusters);
        }
        return Set.copyOf(batch);
    }

    private void keepEvidence(FleetModel model, Collection<String> leaving) {
        Topology topology = model.topology();
        List<Integer> machines = leaving.stream()
                .flatMap(name -> topology.find(name).stream())
                .map(Member::number)
                .filter(machine ->
                        topology.isClustered(machine) || topology.dependencies().hasMachine(machine))
                .toList();
        List<Integer> units = in.members().nodes(machines).values().stream()
                .filter(node -> node.marks().mayConcernHealth())
                .map(node -> topology.unitNumberOf(node.machine()))
                .distinct()
                .sorted()
                .toList();
        if (!units.isEmpty()) {
            noteHarm(in.context(), units);
        }
    }

    /// No round may have seen the harm yet.
    private static void noteHarm(LiveContext state, List<Integer> units) {
        List<Rollout> rollouts = state.state().rollouts().all().get();
        UnitReader reader = new UnitReader(state, state.gates(rollouts));
        for (Rollout rollout : rollouts) {
            Map<Integer, HarmedMachine> harmed = new HarmedMachines(reader, rollout).including(units);
            if (!harmed.equals(rollout.clearance().harmed())) {
                state.state().rollouts().write(rollout.with(rollout.clearance().withHarmed(harmed)));
            }
        }
    }

    /// At most one machine of each unit, because the topology is read only once for all of them.
    private static List<String> batch(Topology topology, Collection<String> leaving) {
        Map<Integer, String> byUnit = new LinkedHashMap<>();
        for (Iterator<String> names = leaving.iterator(); names.hasNext() && byUnit.size() < PRUNED_MAX; ) {
            String name = names.next();
            // Unit 0 stands for the nodes that a cluster lists but that were never registered.
            byUnit.putIfAbsent(
                    topology.unitNumberOf(
                            topology.find(name).map(Member::number).orElse(0)),
                    name);
        }
        return List.copyOf(byUnit.values());
    }

    private void removeEmpty(Collection<String> names) {
        Roster.Edit edit = new Roster.Edit();
        in.members().clusters(names).stream()
                .filter(cluster -> cluster.nodes().isEmpty())
                .forEach(cluster -> edit.removedClusters.add(cluster.name()));
        in.members().save(edit);
    }

    /// A machine's slot and command would go with it, and its peers would be free to restart while it does. A slot that
    /// has expired counts too, as it does for those peers.
    void requireIdle(List<String> leaving) {
        NavigableSet<String> busy = new TreeSet<>(in.slots().holding(leaving));
        busy.addAll(in.members().updating(leaving));
        if (!busy.isEmpty()) {
            throw new ActionRefused(
                    ActionRefused.Why.MACHINE_BUSY,
                    ("--prune cannot remove %s, because it holds a slot or has started an update%s. Apply again when it has"
                                    + " finished. If it is gone for good, remove it with DELETE /api/v1/fleets/{fleet}/machines/%1$s.")
                            .formatted(
                                    busy.first(),
                                    busy.size() == 1 ? "" : " (like %,d more)".formatted(busy.size() - 1)));
        }
    }

    private boolean remove(FleetModel model, String name) {
        Optional<Member> member = model.topology().find(name);
        member.ifPresent(registered -> leaveUnit(model, registered));
        Roster.Edit edit = new Roster.Edit();
        for (RegisteredCluster cluster : in.members().clustersListing(name)) {
            edit.changedClusters.put(cluster.name(), cluster.leftBy(name, in.minute()));
        }
        if (member.isEmpty() && edit.changedClusters.isEmpty()) {
            return false;
        }
        in.members().save(edit);
        in.slots().remove(name, null, in.minute());
        Wakeups.of(in).machineLeft(model.topology(), name);
        return true;
    }

    /// The unit first learns of the machine's last reports.
    private void leaveUnit(FleetModel model, Member member) {
        MemberStore store = in.members();
        store.lockNodes(List.of(member.number()));
        List<NodeReport> late = store.takeReports(member.number());
        UnitSnapshot unit = store.unit(model.topology().unitOf(member.number()));
        if (!late.isEmpty()) {
            unit = new ReportApplier(model.plan()).learned(unit, late);
        }
        new RetirementHolds(in, model, unit, member).place();
        store.saveUnit(unit.with(unit.state().left(member.number(), in.minute())));
        in.steps()
                .save(in.steps().lockActive(List.of(member.number())).stream()
                        .map(run -> run.ended(in.minute()))
                        .toList());
        store.remove(member, unit, model, in.minute());
    }
}
