package io.hotfleet.planner.unit;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.wait.Obstacle;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One node's work.
///
/// @param kb what is installed or removed; null for a fix
/// @param selected null unless it installs a release of Windows
/// @param others the other updates that it installs
/// @param doubt null unless something about the machine or the update is in the way
@NullMarked
public record Work(
        Member member,
        Command.Action action,
        @Nullable String kb,
        @Nullable SelectedUpdate selected,
        @Nullable Obstacle doubt,
        List<OtherLedger.Entry> others) {

    public Work(
            Member member,
            Command.Action action,
            @Nullable String kb,
            @Nullable SelectedUpdate selected,
            @Nullable Obstacle doubt) {
        this(member, action, kb, selected, doubt, List.of());
    }

    public Work with(List<OtherLedger.Entry> updates, @Nullable Obstacle obstacle) {
        return new Work(
                member,
                action,
                kb,
                selected,
                obstacle,
                updates.subList(0, Math.min(updates.size(), Command.OTHERS_MAX)));
    }

    public boolean isForOthers() {
        return selected == null && action == Command.Action.INSTALL;
    }

    /// What it installs after `kb`.
    public List<String> furtherKbs() {
        if (others.isEmpty()) {
            return List.of();
        }
        int skipped = isForOthers() ? 1 : 0;
        String[] further = new String[others.size() - skipped];
        for (int i = 0; i < further.length; i++) {
            further[i] = others.get(i + skipped).kb();
        }
        return List.of(further);
    }

    public boolean restart() {
        return isForOthers()
                ? others.stream().anyMatch(OtherLedger.Entry::mayRestart)
                : selected == null || selected.restart();
    }

    public RequestStep step() {
        return new RequestStep(action, kb, restart());
    }

    public String name() {
        return action.label(kb);
    }

    public boolean isRequested(Node node, long minute) {
        return node.marks().hasRequest() && node.marks().isRequested(step(), minute);
    }

    public Reason reason(Node node, long minute) {
        if (selected != null) {
            return selected.reason();
        }
        if (isForOthers()) {
            return Reason.Due.OTHER_UPDATES;
        }
        if (action == Command.Action.UNINSTALL) {
            return Reason.Due.UNDO;
        }
        return node.marks().isRequested(RequestAction.RESTART, minute) ? Reason.Due.REQUESTED : Reason.Due.FIX;
    }

    /// The first minute of the next attempt after a failure; 0 if it has not failed.
    public long retryAt(Node node, long minute) {
        return node.failure() != null && node.failure().is(action, kb) && reason(node, minute) != Reason.Due.REQUESTED
                ? node.failure().retryAt()
                : 0;
    }
}
