package io.hotfleet.node.signal;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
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

    /// @param atSeconds not after the node's present
    public static List<ActiveFault> of(Node node, long atSeconds) {
        return of(FaultPeriod.of(node), node.journal().downtimes(), atSeconds);
    }

    public static List<ActiveFault> of(List<FaultPeriod> periods, List<Downtime> downtimes, long atSeconds) {
        long restarted = downtimes.stream()
                .filter(down -> down.reason().isRestart() && down.fromSeconds() <= atSeconds)
                .mapToLong(Downtime::fromSeconds)
                .max()
                .orElse(0);
        return periods.stream()
                .filter(period -> period.fromSeconds() <= atSeconds && atSeconds < period.toSeconds())
                .map(period -> new ActiveFault(period.kind(), atSeconds - Math.max(restarted, period.fromSeconds())))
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
