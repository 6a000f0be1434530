package io.hotfleet.planner.memory;

import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The members of a live fleet in memory, across the tables that hold their parts.
final class MemoryMembers implements MemberStore {
    private final InMemoryLiveState state;
    private final Roster roster;
    private final Consumer<FleetDefinition> redefined;
    private @Nullable DeclaredPolicy declared;

    MemoryMembers(InMemoryLiveState state, Consumer<FleetDefinition> redefined) {
        this.state = state;
        this.roster = state.registry().roster;
        this.redefined = redefined;
    }

    @Override
    public MemberStore.Extent extent() {
        return state.registry().extent(state.position().clock());
    }

    @Override
    public Map<String, RegisteredMachine> machines(List<String> names) {
        return names.stream()
                .distinct()
                .filter(roster.machines::containsKey)
                .collect(Collectors.toMap(name -> name, roster.machines::get));
    }

    @Override
    public Roster roster() {
        Roster copy = new Roster();
        roster.clusters.forEach((name, cluster) -> copy.clusters.put(name, current(cluster)));
        copy.machines.putAll(roster.machines);
        copy.groups.putAll(roster.groups);
        return copy;
    }

    @Override
    public List<RegisteredCluster> clusters(Collection<String> names) {
        return names.stream()
                .map(roster.clusters::get)
                .filter(Objects::nonNull)
                .map(this::current)
                .toList();
    }

    @Override
    public List<RegisteredCluster> clustersListing(String node) {
        return roster.clusters.values().stream()
                .filter(cluster -> cluster.nodes().contains(node))
                .map(this::current)
                .toList();
    }

    @Override
    public boolean hasCluster(String name) {
        return roster.clusters.keySet().stream().anyMatch(name::equalsIgnoreCase);
    }

    @Override
    public Map<Integer, Node> nodes(Collection<Integer> machines) {
        return machines.stream().collect(Collectors.toMap(machine -> machine, state.units()::node));
    }

    @Override
    public Map<Integer, Node> lockNodes(Collection<Integer> machines) {
        return nodes(machines);
    }

    @Override
    public void save(Roster.Edit edit) {
        state.registry().save(edit);
        edit.conversions.forEach(one -> state.units()
                .save(one.node().apply(state.units().node(one.after().number()))));
        edit.clusters().forEach(cluster -> state.units().save(cluster.unit(), cluster.state()));
        for (Roster.Arrival arrival : edit.newMachines) {
            state.units().add(arrival);
            state.liveness().registered(arrival.machine().number());
        }
        List<Roster.Conversion> moves =
                edit.conversions.stream().filter(Roster.Conversion::changesUnit).toList();
        moves.forEach(one -> {
            state.units().join(one.after().unit(), one.before().unit(), extent().clock());
            state.withdrawals().removeMachine(one.before().unit(), one.before().number());
        });
        moves.stream()
                .map(one -> one.before().unit())
                .filter(unit -> !state.registry().topology().hasUnit(unit))
                .forEach(state.units()::remove);
    }

    @Override
    public void saveReports(List<RegisteredMachine> machines, Topology next) {
        state.registry().saveReports(machines, next);
    }

    @Override
    public boolean hasStoredRings() {
        return state.registry().hasStoredRings();
    }

    @Override
    public void correct(List<MemberStore.Correction> corrections) {
        Roster.Edit edit = new Roster.Edit();
        for (MemberStore.Correction one : corrections) {
            edit.changedMachines.add(one.machine().with(one.start()));
            Node node = one.locked().installed(one.start().kb(), one.start().track());
            state.units().save(node.failed(one.locked().failure()));
        }
        save(edit);
    }

    @Override
    public void define(FleetDefinition definition) {
        state.registry().define(definition);
        redefined.accept(definition);
    }

    @Override
    public Optional<DeclaredPolicy> declared() {
        return Optional.ofNullable(declared);
    }

    @Override
    public void declare(DeclaredPolicy policy) {
        declared = policy;
    }

    @Override
    public Set<String> updating(Collection<String> machines) {
        return machines.stream().filter(this::isUpdating).collect(Collectors.toSet());
    }

    @Override
    public List<NodeReport> takeReports(int machine) {
        return state.takeReportsOf(machine);
    }

    @Override
    public UnitSnapshot unit(Unit unit) {
        return state.units().snapshot(unit);
    }

    @Override
    public void saveUnit(UnitSnapshot unit) {
        state.units().save(unit);
    }

    @Override
    public void remove(Member member, UnitSnapshot unit, FleetModel model, long minute) {
        state.remove(member, unit.unit());
    }

    private boolean isUpdating(String name) {
        RegisteredMachine machine = roster.machines.get(name);
        if (machine == null) {
            return false;
        }
        Command open = state.units().state(machine.unit()).open();
        return open != null
                && open.machine() == machine.number()
                && state.withdrawals().isStarted(machine.unit(), open.id());
    }

    private RegisteredCluster current(RegisteredCluster cluster) {
        return cluster.with(cluster.nodes(), state.units().cluster(cluster.unit()));
    }
}
