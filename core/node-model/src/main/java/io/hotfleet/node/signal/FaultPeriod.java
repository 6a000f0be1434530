package io.hotfleet.node.signal;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A time in which a machine has the fault of an update. It lasts until that update is removed or replaced.
///
/// @param toSeconds [Downtime#LASTING] if it has not been
public record FaultPeriod(UpdateFault.Kind kind, long fromSeconds, long toSeconds) {
    /// @param history oldest first
    public static List<FaultPeriod> of(List<UpdateFault> faults, List<Journal.Update> history) {
        List<FaultPeriod> periods = new ArrayList<>();
        long replaced = Downtime.LASTING;
        for (Journal.Update update : history.reversed()) {
            if (update.how() == Journal.How.OTHER) {
                continue;
            }
            for (UpdateFault fault : faults) {
                long from = update.effectiveSeconds() + fault.delay().toSeconds();
                if (update.how() != Journal.How.UNINSTALLED && fault.kb().equals(update.kb()) && from < replaced) {
                    periods.add(new FaultPeriod(fault.kind(), from, replaced));
                }
            }
            replaced = update.atSeconds();
        }
        return periods;
    }

    public static List<FaultPeriod> of(Node node) {
        return of(node.updateFaults(), node.journal().updates());
    }

    /// The node's downtimes, followed by the times in which it is or will be outside its cluster.
    public static List<Downtime> absences(Node node) {
        return Stream.concat(
                        node.journal().downtimes().stream(),
                        of(node).stream()
                                .filter(period -> period.kind == UpdateFault.Kind.CLUSTER_SERVICE)
                                .map(period -> new Downtime(
                                        period.fromSeconds, period.toSeconds, Downtime.Reason.CLUSTER_SERVICE)))
                .toList();
    }
}
