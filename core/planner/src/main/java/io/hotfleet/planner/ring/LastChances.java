package io.hotfleet.planner.ring;

import static io.hotfleet.planner.ring.MonthFit.MARGIN_MINUTES;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.time.YearMonth;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// How long machines can wait for earlier rings before that costs them a month's release. A [MonthWalk] is repeated
/// with ever later beginnings, until one more machine misses the next Patch Tuesday.
@NullMarked
public final class LastChances {
    /// Every round asks for the same last windows, so they are kept for as long as the topology.
    private static final Map<Topology, Shared> SHARED = Collections.synchronizedMap(new WeakHashMap<>());

    private record Shared(
            FleetDefinition fleet,
            List<Cohort> cohorts,
            Map<RingStart, Long> lastWindows,
            Map<RingStart, Long> lastMinutes) {}

    private record RingStart(String rollout, int ring, long earliest) {}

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
        return shared().lastMinutes()
                .computeIfAbsent(
                        new RingStart(month.rollout(), ring, opened),
                        absent ->
                                latest(month, interval(month.month()), opened, cohorts(month, ring)) - MARGIN_MINUTES);
    }

    /// When a soak of the pilots that begins in this minute has to end, so that the later rings get the month's
    /// release. It is NEVER if the month is over by then.
    public long ofPilotSoak(Offer offer, long begins) {
        return begins < interval(offer.month()).next()
                ? Math.max(begins, ofRing(offer, fleet.policy().lastPilotRing() + 1, begins))
                : Minutes.NEVER;
    }

    /// When the last window opens in which the product's machines of a ring can begin, without a loss for them or later
    /// rings. It is not before `earliest`, and NEVER if by then waiting longer costs nothing more.
    public long lastWindow(Offer offer, int ring, long earliest) {
        return shared().lastWindows()
                .computeIfAbsent(
                        new RingStart(offer.rollout(), ring, earliest),
                        absent -> Math.max(earliest, findLastWindow(offer, ring, earliest)));
    }

    private long findLastWindow(Offer offer, int ring, long earliest) {
        List<Cohort> cohorts = cohorts(offer, ring);
        int first = cohorts.stream().mapToInt(Cohort::ring).min().orElse(ring);
        // The rings without such machines only soak.
        long soaks = fleet.policy().rings().subList(ring, first).stream()
                .mapToLong(Policy.Ring::soak)
                .sum();
        // An out-of-band release can appear before the Patch Tuesday of its month.
        MonthWalk.Interval own = interval(offer.month());
        MonthWalk.Interval interval = offer.appears() < own.release() && offer instanceof Offer.OutOfBand
                ? interval(offer.month().minusMonths(1))
                : own;
        // A cohort that cannot finish in any case still has a window to lose for its first machines.
        List<Cohort> firstMachines =
                cohorts.stream().map(Cohort::firstMachine).distinct().toList();
        long begins = Minutes.NEVER;
        for (List<Cohort> some : List.of(cohorts, firstMachines)) {
            if (!lost(offer, interval, earliest + soaks, some).equals(lost(offer, interval, interval.next(), some))) {
                begins = Math.min(begins, latest(offer, interval, earliest + soaks, some));
            }
        }
        return begins == Minutes.NEVER ? begins : opening(firstMachines, first, begins) - soaks;
    }

    /// The first opening of a ring's windows that are open in a minute. Without a window, a margin takes its place.
    private static long opening(List<Cohort> cohorts, int ring, long minute) {
        return cohorts.stream()
                .filter(cohort -> cohort.ring() == ring)
                .mapToLong(cohort -> cohort.window() == null
                        ? minute - MARGIN_MINUTES
                        : cohort.window().at(minute).start())
                .filter(start -> start <= minute)
                .min()
                .orElse(minute - MARGIN_MINUTES);
    }

    private Shared shared() {
        Shared shared = SHARED.get(topology);
        if (shared == null || !shared.fleet().equals(fleet)) {
            shared = new Shared(
                    fleet,
                    List.copyOf(Cohort.of(topology, fleet.policy()).keySet()),
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>());
            SHARED.put(topology, shared);
        }
        return shared;
    }

    List<Cohort> cohorts() {
        return shared().cohorts();
    }

    private List<Cohort> cohorts(Offer offer, int fromRing) {
        return cohorts().stream()
                .filter(cohort -> cohort.ring() >= fromRing && cohort.products().contains(offer.product()))
                .toList();
    }

    private MonthWalk.Interval interval(YearMonth month) {
        return MonthWalk.Interval.of(month, FreezeCalendar.of(fleet.policy()));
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
                false,
                Set.of(),
                Set.of(),
                unit.members().size(),
                Cohort.stepMinutes(unit, fleet.policy()));
        return known.computeIfAbsent(
                List.of(month.rollout(), alone),
                absent -> latest(month, interval(month.month()), month.appears(), List.of(alone)) - MARGIN_MINUTES);
    }

    private long latest(Offer month, MonthWalk.Interval interval, long earliest, List<Cohort> cohorts) {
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
        return inTime;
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
