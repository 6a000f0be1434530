package io.hotfleet.node.signal;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Node;
import java.time.Duration;
import java.util.List;

/// A fault that a machine has at some time.
///
/// @param seconds since it began, or since the last restart if that is later
public record ActiveFault(UpdateFault.Kind kind, long seconds) {
    /// Every simulated machine has 16 GiB.
    static final long MEMORY_KIB = 16L << 20;

    private static final long LEAK_KIB_PER_HOUR = MEMORY_KIB / 100;
    private static final long LEAK_KIB_MAX = MEMORY_KIB / 2;

    /// A fault lasts until its update is removed or replaced.
    ///
    /// @param atSeconds not after the node's present
    public static List<ActiveFault> of(Node node, long atSeconds) {
        Journal.Update last = node.journal().updates().reversed().stream()
                .filter(update -> update.atSeconds() <= atSeconds && update.how() != Journal.How.OTHER)
                .findFirst()
                .orElse(null);
        if (last == null || last.how() == Journal.How.UNINSTALLED) {
            return List.of();
        }
        long restarted = node.journal().restarts().stream()
                .mapToLong(Journal.Restart::atSeconds)
                .filter(time -> time <= atSeconds)
                .max()
                .orElse(0);
        return node.updateFaults().stream()
                .filter(fault -> fault.kb().equals(last.kb()))
                .map(fault -> new ActiveFault(
                        fault.kind(),
                        atSeconds
                                - Math.max(
                                        restarted,
                                        last.atSeconds() + fault.delay().toSeconds())))
                .filter(fault -> fault.seconds() >= 0)
                .toList();
    }

    public static long leakedKib(List<ActiveFault> faults) {
        long seconds = 0;
        for (ActiveFault fault : faults) {
            seconds += fault.kind == UpdateFault.Kind.LEAK ? fault.seconds : 0;
        }
        return Math.min(
                LEAK_KIB_MAX, LEAK_KIB_PER_HOUR * seconds / Duration.ofHours(1).toSeconds());
    }
}
