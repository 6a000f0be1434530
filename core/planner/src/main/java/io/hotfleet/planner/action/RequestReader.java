package io.hotfleet.planner.action;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.decision.RequestSteps;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.decision.WaitReasons;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.progress.HealthGate;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Part;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Judges some machines as the next round will, to show what a request does and what it waits for. Stores nothing.
@NullMarked
final class RequestReader {
    private final LiveContext in;
    private final boolean verdictOverdue;
    private final WorkingSet units;
    private final UnitDecider planner;
    private final RequestSteps steps;
    private final Map<Integer, Obstacle> held;

    RequestReader(LiveContext in, List<Rollout> rollouts, List<Member> machines) {
        this.in = in;
        this.verdictOverdue = new HealthGate(in).isOverdue();
        this.units = new WorkingSet(in.state(), in.topology());
        Set<Integer> numbers = new TreeSet<>();
        machines.forEach(member -> numbers.add(in.topology().unitNumberOf(member.number())));
        numbers.addAll(in.topology().dependencies().readFor(numbers));
        units.prefetch(numbers);
        Restraints restraints = in.state().restraints().restraints(numbers).get();
        List<Integer> neverSeen = in.state()
                .liveness()
                .neverSeen(in.topology().machinesOf(numbers))
                .get();
        FleetDefinition fleet = in.plan().definition();
        RestartRules rules = new RestartRules(
                fleet,
                restraints,
                new RelatedMachines(in.topology().dependencies(), units),
                Set.of(),
                Set.copyOf(neverSeen),
                in.patience().grace());
        UpdateSelector selector = in.selector(in.gates(rollouts));
        this.planner = new UnitDecider(selector, rules);
        this.steps = new RequestSteps(selector, rules, in.minute());
        this.held = in.state().restraints().held(numbers).get();
    }

    /// The machine's part of a new request.
    ///
    /// @param undone the hotpatch of an undo
    Part planned(MachineRequest.Scope scope, Member member, @Nullable String undone) {
        RequestAction action = scope.action();
        UnitSnapshot unit = units.ofMachine(member.number());
        Node node = unit.node(member.number());
        List<RequestStep> planned =
                switch (action) {
                    case UPDATE -> steps.update(unit, member);
                    case RESTART -> List.of(RequestStep.RESTART);
                    case UNDO -> steps.undo(unit, member, Objects.requireNonNull(undone));
                };
        if (planned.isEmpty()) {
            Obstacle withheld = steps.withheld(node, member).orElse(null);
            return new Part(
                    member.name(),
                    planned,
                    withheld == null ? RequestState.UP_TO_DATE : RequestState.WITHHELD,
                    withheld);
        }
        OpenRequest request = new OpenRequest.Granted(action, "preview", planned, Minutes.NEVER, scope.passFreeze());
        return new Part(
                member.name(),
                planned,
                RequestState.WAITING,
                obstacle(request, unit.with(node.with(node.marks().with(request))), member));
    }

    /// A stored part as it stands now. One whose mark is gone was ended by a restore or by its machine's removal.
    Part current(MachineRequest request, Part part) {
        if (!mayChange(part)) {
            return part;
        }
        Member member = in.topology().find(part.machine()).orElse(null);
        if (member == null) {
            return part.with(RequestState.CANCELLED, null);
        }
        UnitSnapshot unit = units.ofMachine(member.number());
        Node node = unit.node(member.number());
        if (part.state() == RequestState.WITHHELD) {
            return part.with(part.state(), steps.withheld(node, member).orElse(null));
        }
        RequestState state =
                new RequestEndings(in, units).states(node).getOrDefault(request.id(), RequestState.CANCELLED);
        OpenRequest open = RequestEndings.recorded(node.marks(), request.scope().action());
        return part.with(state, open != null && state.isOpen() ? obstacle(open, unit, member) : null);
    }

    static boolean mayChange(Part part) {
        return part.state().isOpen() || part.state() == RequestState.WITHHELD;
    }

    private @Nullable Obstacle obstacle(OpenRequest request, UnitSnapshot unit, Member member) {

        Obstacle found = held.get(unit.unit().number());
        if (request.isCommanded(unit.state().open(), member.number())) {
            return found;
        }
        if (unit.state().open() != null) {
            return new Obstacle(WaitCode.NODE_REPORT, unit.awaited());
        }
        return new WaitReasons(planner)
                .obstacleTo(request, unit, member, in.minute())
                .or(() -> Optional.ofNullable(found)
                        .filter(hold -> !isRemedy(request, hold))
                        .filter(hold -> hold.code().has(WaitCode.Trait.FOUND_BY_ROUNDS)
                                || (request.action() == RequestAction.UPDATE && isAboutFirstMachine(hold))))
                .orElse(verdictOverdue && request.action() != RequestAction.RESTART ? HealthGate.OVERDUE : null);
    }

    private static boolean isRemedy(OpenRequest request, Obstacle hold) {
        return request.action() == RequestAction.RESTART && hold.message().is(WaitText.LASTS_UNTIL_RESTART);
    }

    /// A request for an other update skips rings and soaks, but waits for the result of its first machine.
    private static boolean isAboutFirstMachine(Obstacle hold) {
        return hold.code() == WaitCode.OTHER_UPDATE_FAILED
                || hold.message().code().equals(WaitText.OTHER_UPDATE_TRIED.name());
    }
}
