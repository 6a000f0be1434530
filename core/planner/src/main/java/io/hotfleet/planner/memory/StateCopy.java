package io.hotfleet.planner.memory;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.AwaitedGuests;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.RolloutStore;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Copies a live fleet into memory through [LiveState], so that the engine can run ahead without changing the original.
///
/// The copy gets no heartbeats and no new entitlements. Its machines therefore stay up, down or never seen, and an
/// entitlement that is valid now stays valid. Its real time is the fleet's time.
public final class StateCopy {

    private static final int UNITS_AT_ONCE = 1_000;

    private final FleetModel model;
    private final long minute;
    private final InMemoryLiveFleet copy;
    private final InMemoryLiveState state;
    private final Set<FleetHold> holds = new LinkedHashSet<>();

    /// @param model may differ from that of the original, as long as machines and units keep their numbers
    public StateCopy(String name, FleetModel model, long minute) {
        this.model = model;
        this.minute = minute;
        this.copy = new InMemoryLiveFleet(name, model, Minutes.instant(minute));
        this.state = copy.state();
        model.topology().units().forEach(unit -> state.units().save(UnitState.fresh(unit.number(), minute)));
        model.plan().blocks().byKb().forEach(state.rollouts()::block);
    }

    public static InMemoryLiveFleet of(LiveContext original) {
        StateCopy copy = new StateCopy(original.name(), original.model(), original.minute());
        copy.read(original);
        return copy.finish();
    }

    /// A copy whose policy, members and pause can be changed.
    ///
    /// @param state of the same fleet, at the same moment
    public static InMemoryLiveFleet editable(FleetTransaction original, LiveContext state) {
        InMemoryLiveFleet copy = of(state);
        Roster roster = original.members().roster();
        copy.state().registry().adopt(roster, original.members().extent());
        // A cluster without registered nodes is in no unit, so its state has not been copied yet.
        roster.clusters.values().stream()
                .filter(cluster -> !state.topology().hasUnit(cluster.unit()))
                .forEach(cluster -> copy.state().units().save(cluster.unit(), cluster.state()));
        original.members().declared().ifPresent(copy.members()::declare);
        original.holds().pause().ifPresent(copy.holds()::savePause);
        return copy;
    }

    /// Takes the state of every unit and machine that is also in the model.
    public void read(LiveContext original) {
        state.savePosition(original.state().position());
        readRollouts(original);
        Set<Long> answered = new HashSet<>();
        for (NodeReport report : NodeReport.inTime(original.state().pendingReports())) {
            state.addPending(report);
            if (report.outcome() != NodeReport.Outcome.PROGRESS) {
                answered.add(report.command());
            }
        }
        List<Integer> neverSeen = new ArrayList<>();
        int machinesRead = 0;
        UnitReader reader = new UnitReader(original, original.gates(List.of()));
        for (int from = 1; from <= original.topology().lastUnit(); from += UNITS_AT_ONCE) {
            List<UnitReader.Facts> units =
                    reader.read(IntStream.range(from, from + UNITS_AT_ONCE).filter(model.topology()::hasUnit));
            if (!units.isEmpty()) {
                units.forEach(unit -> readUnit(unit, answered));
                readRestraints(original, units.getFirst().restraints());
                units.getFirst().incidents().values().forEach(state::addIncidents);
                List<Integer> machines = units.stream()
                        .flatMap(unit -> unit.snapshot().nodes().stream())
                        .map(Node::machine)
                        .toList();
                neverSeen.addAll(original.state().liveness().neverSeen(machines).get());
                readSteps(original, machines);
                machinesRead += machines.size();
            }
        }
        // A fleet that is paused and has no agent yet is being set up. Its plan assumes that the agents come first.
        if (neverSeen.size() == machinesRead && holds.stream().anyMatch(FleetHold::pausesFleet)) {
            state.liveness().assumeAgents();
        }
        neverSeen.forEach(state.liveness()::registered);
        // A machine that is added to a simulated fleet gets its node at once.
        if (model.plan().definition().clock() != null) {
            state.liveness().assumeAgents();
        }
    }

    /// Adds or replaces the state of a machine.
    public void put(Node node) {
        state.units().save(node);
    }

    /// Adds or replaces the state of a cluster.
    public void put(int unit, ClusterState cluster) {
        state.units().save(unit, cluster);
    }

    public InMemoryLiveFleet finish() {
        state.restraints().adopt(holds);
        model.topology().machines().forEach(member -> {
            for (Entitlement one : model.entitlements().of(member.number())) {
                copy.entitle(member.number(), one.until() <= minute ? one : one.endless());
            }
        });
        return copy;
    }

    private void readRollouts(LiveContext original) {
        RolloutStore store = original.state().rollouts();
        Blocks blocks = model.plan().blocks();
        for (Rollout rollout : store.all().get()) {
            RolloutId id = rollout.key().id();
            state.rollouts().write(rollout);
            store.kept(id).ifPresent(counts -> state.rollouts().keep(id, counts));
            String kb = blocks.undone().get(id.value());
            if (kb != null) {
                state.rollouts()
                        .block(id, kb, Objects.requireNonNull(blocks.byKb().get(kb)), original.real());
            }
        }
    }

    private void readUnit(UnitReader.Facts facts, Set<Long> answered) {
        UnitSnapshot unit = facts.snapshot();
        int number = unit.unit().number();
        state.units().save(unit);
        unit.nodes().forEach(node -> put(expectingGuestsBack(node)));
        if (facts.held() != null) {
            state.units().obstacles().put(number, facts.held());
        }
        Command open = unit.state().open();
        if (open != null && !stays(open.machine())) {
            state.units().save(unit.state().left(open.machine(), minute));
        } else if (open != null && !answered.contains(open.id())) {
            state.withdrawals().add(number, open);
            if (unit.node(open.machine()).marks().has(Mark.Kind.STARTED)) {
                state.withdrawals().progressed(open.id());
            }
        }
    }

    /// No script works on a copy, so each of its steps is done after its usual time.
    private void readSteps(LiveContext original, List<Integer> machines) {
        if (!original.policy().allSteps().isEmpty()) {
            state.steps()
                    .save(original.state().steps().active(machines).stream()
                            .filter(run -> stays(run.offer().machine()))
                            .map(run -> run.fetched(null))
                            .toList());
        }
    }

    /// No host lists its virtual machines in a copy, so those that have yet to start would seem to stay off.
    private static Node expectingGuestsBack(Node node) {
        return node.with(
                node.marks().without(mark -> mark instanceof AwaitedGuests awaited && !awaited.isMalfunction()));
    }

    private void readRestraints(LiveContext original, Restraints restraints) {
        UnaryOperator<Instant> inFleetTime = real -> original.live()
                .clock()
                .at(original.real())
                .plus(original.live().clock().lasting(Duration.between(original.real(), real)));
        holds.addAll(restraints.holds());
        state.restraints().approved().addAll(restraints.approved());
        restraints.slots().forEach((unit, slot) -> state.slots()
                .put(
                        unit,
                        new RestartSlot(
                                slot.machine(),
                                slot.holder(),
                                inFleetTime.apply(slot.granted()),
                                inFleetTime.apply(slot.until()),
                                slot.step())));
        restraints.fences().forEach((unit, fences) -> fences.stream()
                .filter(fence -> stays(fence.machine()))
                .forEach(fence -> state.withdrawals().adopt(unit, fence)));
    }

    private boolean stays(int machine) {
        return model.topology().unitNumberOf(machine) != 0;
    }
}
