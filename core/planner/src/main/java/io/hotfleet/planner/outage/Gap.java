package io.hotfleet.planner.outage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A server, cluster or group is out of service from a minute (inclusive) to another (exclusive).
///
/// @param causes the machines whose downtime is behind it
record Gap(long from, long to, Set<String> causes) {

    /// In order of time. Gaps that overlap or touch become one, with all their causes.
    static List<Gap> joined(Collection<Gap> gaps) {
        List<Gap> sorted = new ArrayList<>(gaps);
        sorted.sort(Comparator.comparingLong(Gap::from));
        List<Gap> joined = new ArrayList<>();
        for (Gap gap : sorted) {
            if (joined.isEmpty() || joined.getLast().to < gap.from) {
                joined.add(new Gap(gap.from, gap.to, new TreeSet<>(gap.causes)));
            } else {
                Gap last = joined.removeLast();
                last.causes.addAll(gap.causes);
                joined.add(last.until(Math.max(last.to, gap.to)));
            }
        }
        return joined;
    }

    Gap until(long end) {
        return new Gap(from, end, causes);
    }

    boolean overlaps(long start, long end) {
        return from < end && start < to;
    }

    boolean covers(Gap other) {
        return from <= other.from && other.to <= to;
    }
}
