package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.workflow.Journal.Cause;
import io.hotfleet.planner.simulation.AgentLink;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What patch-service has been told of a node's coming and going.
///
/// A node that fails cannot say so, and a real one is missed after a minute without a heartbeat. A simulated day can
/// pass in less than that, and silence in real time only shows that a simulator is slow. So the simulator reports
/// OFFLINE for the node, with the time and the cause.
///
/// @param away whether the last report was OFFLINE
/// @param transitions how many beginnings and ends of the node's downtimes have been handled
/// @param watchedSeconds nothing earlier is reported
@NullMarked
record Presence(boolean away, int transitions, long watchedSeconds) {

    /// @param cause of going OFFLINE; null for coming ONLINE
    record Change(long atSeconds, @Nullable Cause cause) {}

    record News(List<Change> changes, Presence after) {}

    /// @param cutOff whether a partition hides the node, which looks like a loss of power
    News since(List<Downtime> downtimes, boolean cutOff, long nowSeconds) {
        List<Change> changes = new ArrayList<>();
        boolean down = away;
        for (int i = 0; i < downtimes.size(); i++) {
            Downtime downtime = downtimes.get(i);
            boolean over = downtime.toSeconds() <= nowSeconds;
            // The result of a command describes its restart well enough once that is over.
            boolean needless = over && downtime.reason() == Downtime.Reason.UPDATE;
            if (2 * i >= transitions && !down && !needless && downtime.fromSeconds() >= watchedSeconds) {
                changes.add(new Change(downtime.fromSeconds(), cause(downtime.reason())));
                down = true;
            }
            boolean interrupted =
                    i + 1 < downtimes.size() && downtimes.get(i + 1).fromSeconds() == downtime.toSeconds();
            if (2 * i + 1 >= transitions && down && over && !interrupted && !cutOff) {
                changes.add(new Change(downtime.toSeconds(), null));
                down = false;
            }
        }
        boolean off = !downtimes.isEmpty() && downtimes.getLast().toSeconds() > nowSeconds;
        if (down != (off || cutOff)) {
            changes.add(new Change(nowSeconds, down ? null : Cause.POWER_LOSS));
        }
        return new News(changes, new Presence(off || cutOff, 2 * downtimes.size() - (off ? 1 : 0), watchedSeconds));
    }

    private static Cause cause(Downtime.Reason reason) {
        return Cause.valueOf(AgentLink.cause(reason).name());
    }
}
