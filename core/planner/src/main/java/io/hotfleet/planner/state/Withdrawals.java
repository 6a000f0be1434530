package io.hotfleet.planner.state;

import io.hotfleet.planner.machine.NodeReport;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Withdraws commands of a live fleet that have not been started.
///
/// A command counts as started once its machine holds a slot or has reported progress for it. An agent may also begin
/// without doing either, so a withdrawal is never taken as proof that nothing happens:
///
/// - The command leaves the feed but stays stored, so that a late report still answers it.
/// - A restart in a cluster leaves a [RestartFence], which blocks the other nodes.
@NullMarked
public interface Withdrawals {
    /// @param fencedUntil null if the command cannot take a node of a cluster down
    record Request(int unit, long command, @Nullable Integer fencedUntil) {}

    /// Numbers of units. Those in neither set have started their command.
    ///
    /// @param busy a report for their command is being written, or has been: they have to be looked at again
    record Result(Set<Integer> withdrawn, Set<Integer> busy) {}

    Result withdraw(List<Request> requests, long minute);

    /// The same, also for commands that have been started. They are never forgotten, because a repair can take months.
    Result abandon(List<Request> requests);

    /// Removes withheld commands, withdrawn or not. No report can answer them.
    void discard(List<Request> requests);

    /// Lifts the fences that reports show to be unnecessary. Agents carry out one command after the other, so a fence
    /// ends with the answer to a later command, with the commanded installation of the same KB, or with any report
    /// after its time. OFFLINE and PROGRESS reports lift none.
    void lift(List<NodeReport> reports, ToIntFunction<NodeReport> unit);

    /// Removes the commands of some units that were withdrawn before a minute.
    ///
    /// @param fenced whether those that still have a fence go, too
    void forget(Collection<Integer> units, long before, boolean fenced);
}
