package io.hotfleet.planner.slot;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// What becomes of the open commands of a fleet or rollout that has been stopped. Stores nothing.
@NullMarked
public record StoppedWork(LiveContext in) {

    /// The ids of those of the commands that an agent would have to return before its installer. This is for simulated
    /// agents, which take no slots.
    public List<Long> withdrawn(List<Command> commands) {
        if (commands.isEmpty()) {
            return List.of();
        }
        SlotRules rules = rules(commands);
        return commands.stream()
                .filter(command ->
                        rules.withdrawal(candidate(command), in.minute()).isPresent())
                .map(Command::id)
                .toList();
    }

    /// The names of the machines that still install a rollout's update although it is stopped, in order. Either their
    /// installer has begun, or their agent does not state its step.
    ///
    /// @param commanded the numbers of the units that have an open command
    public List<String> finishing(Rollout rollout, Supplier<List<Integer>> commanded) {
        if (!hasStop(rollout)) {
            return List.of();
        }
        List<Command> installations = in.load(commanded.get()).values().stream()
                .map(unit -> unit.state().open())
                .filter(open -> open != null && open.action() == Command.Action.INSTALL)
                .toList();
        if (installations.isEmpty()) {
            return List.of();
        }
        SlotRules rules = rules(installations);
        return installations.stream()
                .map(this::candidate)
                .filter(who -> finishes(rules, who, rollout.key().id().value()))
                .map(SlotCandidate::name)
                .sorted()
                .toList();
    }

    private boolean finishes(SlotRules rules, SlotCandidate who, String rollout) {
        UnitSnapshot unit = Objects.requireNonNull(rules.units().get(who.unit().number()));
        boolean hasBegun = rules.restraints()
                .slot(who.unit())
                .map(slot -> !slot.onlyPrepares())
                .orElseGet(
                        () -> unit.node(unit.state().open().machine()).marks().has(Mark.Kind.STARTED));
        return hasBegun
                && rules.stops().isOf(unit, rollout)
                && rules.withdrawal(who, in.minute()).isPresent()
                && !rules.halts(who, RestartSlot.AGENT, now());
    }

    private boolean hasStop(Rollout rollout) {
        // No unit has the number 0, so this reads only what concerns the whole fleet.
        return isStopped(rollout.gate(in.policy()))
                || !in.state().restraints().restraints(List.of(0)).get().holds().isEmpty();
    }

    private static boolean isStopped(RolloutGates.Entry rollout) {
        return switch (rollout.status()) {
            case HALTED, ABORTED -> true;
            case ACTIVE, FINISHED ->
                rollout.harm() != null || rollout.clearance().suspicion() != null;
        };
    }

    private SlotRules rules(List<Command> commands) {
        return new SlotGrants(in, RestartSlot.AGENT, now(), in.real())
                .rules(commands.stream().map(this::candidate).toList());
    }

    private SlotCandidate candidate(Command command) {
        return SlotCandidate.of(in.topology(), in.topology().machine(command.machine()));
    }

    private MaintenanceWindow.Span now() {
        return new MaintenanceWindow.Span(in.minute(), in.minute());
    }
}
