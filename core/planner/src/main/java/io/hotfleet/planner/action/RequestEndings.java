package io.hotfleet.planner.action;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.RequestStore;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds out which [OpenRequest]s of the units in hand have ended, and moves their results to the request's record.
@NullMarked
public record RequestEndings(LiveContext in, WorkingSet units) {

    /// Touches the store only if one has ended.
    public void settle() {
        List<Integer> machines = new ArrayList<>();
        for (UnitSnapshot unit : units.snapshots()) {
            for (Node node : unit.nodes()) {
                if (!node.marks().isEmpty() && states(node).values().stream().anyMatch(state -> !state.isOpen())) {
                    machines.add(node.machine());
                }
            }
        }
        if (machines.isEmpty()) {
            return;
        }
        List<RequestStore.Ending> endings = new ArrayList<>();
        change(machines, node -> {
            Map<String, RequestState> ended = states(node);
            ended.values().removeIf(RequestState::isOpen);
            ended.forEach((id, state) -> endings.add(new RequestStore.Ending(
                    id, in.topology().machine(node.machine()).name(), state)));
            return withoutDeferredRestart(node.marks(), ended.keySet())
                    .without(mark -> mark instanceof Mark.RequestResult
                            || (mark instanceof OpenRequest request && ended.containsKey(request.id())));
        });
        in.state().requests().end(endings);
    }

    /// A requested restart is not tried again once its request has ended, so no later attempt would end its deferrals.
    private static Marks withoutDeferredRestart(Marks marks, Set<String> ended) {
        OpenRequest restart = recorded(marks, RequestAction.RESTART);
        Mark.Event deferred = marks.first(Mark.Kind.DEFERRED);
        return restart != null && ended.contains(restart.id()) && deferred != null && deferred.kb() == null
                ? marks.without(Mark.Kind.DEFERRED).withoutDeferrals()
                : marks;
    }

    /// The machine's request of this kind, even if it has expired or was cancelled; null if it has none.
    static @Nullable OpenRequest recorded(Marks marks, RequestAction action) {
        for (Mark mark : marks.entries()) {
            if (mark instanceof OpenRequest request && request.action() == action) {
                return request;
            }
        }
        return null;
    }

    /// Changes the marks of machines under the lock of their nodes, in the store and in the units in hand.
    void change(List<Integer> machines, Function<Node, Marks> change) {
        List<LiveState.NodeChange> changes = in.state().lockNodes(machines).values().stream()
                .map(node -> new LiveState.NodeChange(node, node.with(change.apply(node))))
                .toList();
        in.state().saveNodes(changes);
        changes.forEach(one -> units.put(units.ofMachine(one.after().machine()).with(one.after())));
    }

    /// The state of the machine in each request that its marks name, by id.
    Map<String, RequestState> states(Node node) {
        Map<String, RequestState> states = new HashMap<>();
        for (Mark mark : node.marks().entries()) {
            if (mark instanceof Mark.RequestResult result) {
                states.put(result.id(), result.succeeded() ? RequestState.DONE : RequestState.FAILED);
            } else if (mark instanceof OpenRequest request) {
                states.put(request.id(), state(request, node));
            }
        }
        return states;
    }

    RequestState state(OpenRequest request, Node node) {
        UnitSnapshot unit = units.ofMachine(node.machine());
        String product = in.topology().product(node.machine());
        if (request.action() != RequestAction.RESTART
                && request.steps().stream().allMatch(step -> isDone(step, unit, node, product))) {
            return RequestState.DONE;
        }
        if (request.isCommanded(unit.state().open(), node.machine())) {
            return RequestState.RUNNING;
        }
        if (!(request instanceof OpenRequest.Granted granted)
                || (request.action() == RequestAction.UNDO
                        && !in.plan()
                                .removes(product, request.steps().getFirst().kb()))) {
            return RequestState.CANCELLED;
        }
        return in.minute() < granted.until() ? RequestState.WAITING : RequestState.EXPIRED;
    }

    private boolean isDone(RequestStep step, UnitSnapshot unit, Node node, String product) {
        Offer.Regular chosen = CumulativeChoice.of(in.plan(), node, product, in.minute());
        if (chosen != null && CumulativeChoice.kb(chosen).equals(step.kb())) {
            return false;
        }
        Offer.Dated has = in.plan()
                .row(
                        product,
                        in.plan().isCumulative(product, step.kb())
                                ? node.certainUpdate(in.plan(), product)
                                : node.kb());
        Offer.Dated wanted = in.plan().row(product, step.kb());
        if (wanted == null && step.action() == Command.Action.INSTALL) {
            return node.marks().others().hasInstalled(Objects.requireNonNull(step.kb()));
        }
        return switch (step.action()) {
            case FIX, RECONNECT -> true;
            case UNINSTALL -> !hasOrInstalls(unit, node, Objects.requireNonNull(step.kb()));
            // Releases of one day follow each other by KB.
            case INSTALL ->
                has != null
                        && wanted != null
                        && (has.appears() == wanted.appears()
                                ? has.release().kind() != Release.Kind.OUT_OF_BAND
                                        || node.kb().compareTo(wanted.release().kb()) >= 0
                                : has.appears() > wanted.appears());
        };
    }

    static boolean hasOrInstalls(UnitSnapshot unit, Node node, String kb) {
        Command open = unit.state().open();
        return kb.equals(node.kb())
                || (open != null
                        && open.machine() == node.machine()
                        && open.action() == Command.Action.INSTALL
                        && kb.equals(open.kb()));
    }
}
