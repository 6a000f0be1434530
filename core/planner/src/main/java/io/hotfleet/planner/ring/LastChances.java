package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// How long machines can wait for earlier rings before that costs them a month's release. A [MonthWalk] is repeated
/// with ever later beginnings, until one more machine misses the next Patch Tuesday.
@NullMarked
public final class LastChances {
    /// For agents that poll late, and for work that takes longer than assumed.
    private static final int MARGIN_MINUTES = 120;

    private final FleetDefinition fleet;
    private final Topology topology;
    private final Map<List<?>, Long> known = new HashMap<>();

    LastChances(FleetDefinition fleet, Topology topology) {
        this.fleet = fleet;
        this.topology = topology;
    }

    /// The last minute in which the product's machines of a ring can begin, without a loss for them or later rings.
    ///
    /// @param opened when they could have begun
    public long ofRing(Offer month, int ring, long opened) {
        return known.computeIfAbsent(
                List.of(month.rollout(), ring, opened),
                absent -> latest(
                        month,
                        opened,
                        Cohort.of(topology).keySet().stream()
                                .filter(cohort -> cohort.ring() >= ring
                                        && cohort.products().contains(month.product()))
                                .toList()));
    }

    /// The same for one machine's server or cluster alone.
    long ofMachine(Offer month, int machine) {
        Unit unit = topology.unitOf(machine);
        int roles = topology.machine(machine).clusteredRoles();
        Cohort alone = new Cohort(
                unit.ring(),
                0,
                List.of(month.product()),
                unit.window(),
                unit.members().size(),
                roles,
                0,
                0,
                Set.of(),
                Set.of());
        return known.computeIfAbsent(
                List.of(month.rollout(), alone), absent -> latest(month, month.appears(), List.of(alone)));
    }

    private long latest(Offer month, long earliest, List<Cohort> cohorts) {
        MonthWalk.Interval interval = MonthWalk.Interval.of(month.month(), FreezeCalendar.of(fleet.policy()));
        List<Integer> lostAnyway = lost(month, interval, earliest, cohorts);
        long inTime = earliest;
        long tooLate = interval.next();
        while (tooLate - inTime > 1) {
            long middle = (inTime + tooLate) / 2;
            if (lost(month, interval, middle, cohorts).equals(lostAnyway)) {
                inTime = middle;
            } else {
                tooLate = middle;
            }
        }
        return inTime - MARGIN_MINUTES;
    }

    /// How many cohorts miss the month if work takes its usual time, and how many if it takes its longest.
    private List<Integer> lost(Offer month, MonthWalk.Interval interval, long begins, List<Cohort> cohorts) {
        int first = cohorts.stream().mapToInt(Cohort::ring).min().orElse(0);
        return Stream.of(false, true)
                .map(cautious -> {
                    MonthWalk walk = new MonthWalk(
                            fleet, interval, cautious, Map.of(month.product(), begins), Map.of(), List.of());
                    for (int next = first; next < fleet.policy().rings().size(); next++) {
                        int ring = next;
                        walk = walk.through(
                                ring,
                                cohorts.stream()
                                        .filter(cohort -> cohort.ring() == ring)
                                        .toList());
                    }
                    return walk.lost().size();
                })
                .toList();
    }
}
