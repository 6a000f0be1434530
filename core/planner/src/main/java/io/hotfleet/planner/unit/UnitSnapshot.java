package io.hotfleet.planner.unit;

import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MessageCode;
import io.hotfleet.domain.message.StepText;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.wait.Decision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A unit with the state of its nodes, in the order of its members.
///
/// @param cluster null for a stand-alone machine
public record UnitSnapshot(Unit unit, UnitState state, List<Node> nodes, ClusterState cluster) {
    public int indexOf(int machine) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).machine() == machine) {
                return i;
            }
        }
        throw new IllegalArgumentException("machine " + machine + " does not belong to unit " + unit.name());
    }

    public boolean hasMarks() {
        for (Node node : nodes) {
            if (!node.marks().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    public boolean hasHealthMarks() {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).marks().mayConcernHealth()) {
                return true;
            }
        }
        return false;
    }

    public Node node(int machine) {
        return nodes.get(indexOf(machine));
    }

    public UnitSnapshot with(UnitState now) {
        return new UnitSnapshot(unit, now, nodes, cluster);
    }

    public UnitSnapshot with(ClusterState now) {
        return new UnitSnapshot(unit, state, nodes, now);
    }

    public UnitSnapshot with(Node now) {
        if (nodes.size() == 1) {
            return new UnitSnapshot(unit, state, Arrays.asList(now), cluster);
        }
        List<Node> copy = new ArrayList<>(nodes);
        copy.set(indexOf(now.machine()), now);
        return new UnitSnapshot(unit, state, copy, cluster);
    }

    /// Whose answer it waits for, as a person says it.
    public Message awaited() {
        Command open = state.open();
        if (open.isWithheld()) {
            return StepText.STEPS_AWAITED.of(unit.member(open.machine()).name(), open.subject());
        }
        return awaited(
                switch (state.open().action()) {
                    case RECONNECT -> InterruptionText.RECONNECTION_AWAITED;
                    case INSTALL -> WaitText.INSTALLATION_AWAITED;
                    case UNINSTALL -> WaitText.REMOVAL_AWAITED;
                    case FIX -> WaitText.RESTART_AWAITED;
                });
    }

    /// The same after the time for the command has passed.
    public Message overdue() {
        return awaited(WaitText.RESULT_OVERDUE);
    }

    private Message awaited(MessageCode code) {
        Command open = state.open();
        return code.of(unit.member(open.machine()).name(), open.subject());
    }

    /// The same open command in another form.
    public UnitSnapshot withOpen(Command open) {
        return with(new UnitState(state.unit(), state.at(), state.due(), state.restedFrom(), state.deferrals(), open));
    }

    /// The snapshot after its open command was withdrawn.
    public UnitSnapshot withdrawn(long minute) {
        return with(state.withdrawn(minute));
    }

    /// Somebody looks at it at a minute, whatever becomes of its command.
    public UnitSnapshot due(long minute) {
        return with(state.idle(minute));
    }

    /// A decision that came due while the unit was busy is due when it is free.
    public UnitSnapshot overtaken() {
        return state.due() < state.at() ? with(state.idle(state.at())) : this;
    }

    /// The snapshot after a decision.
    public UnitSnapshot after(Decision decision, long cursor) {
        return switch (decision) {
            case Decision.Act(Command command, long offer, long window) -> {
                UnitSnapshot acting = with(state.commanded(command.numbered(cursor)));
                yield cluster == null || offer == 0 ? acting : acting.with(cluster.working(offer, window));
            }
            case Decision.Wait wait -> with(state.idle(wait.until()));
            case Decision.Rest(long until) -> with(state.idle(until));
            case Decision.Hold hold -> with(state.idle(hold.until()));
        };
    }

    public boolean hasRequests() {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).marks().hasRequest()) {
                return true;
            }
        }
        return false;
    }

    /// The minute up to which a request lets the open command begin outside the window; 0 if none does.
    public long requestedUntil(long minute) {
        return node(state.open().machine()).marks().freeUntil(RequestStep.of(state.open()), minute);
    }

    /// The soak between its nodes begins no earlier than this minute.
    public UnitSnapshot soakingFrom(long minute) {
        return with(state.soakingFrom(minute));
    }
}
