package io.hotfleet.planner.ring;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.ExtraWindows;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How far the soaks that a policy omits have to shrink between two Patch Tuesdays, so that every unit keeps its month.
///
/// Each [Workload] is laid into its windows backwards from the next Patch Tuesday, once as restarts and once as
/// hotpatches, with every update taking its longest time and clear of the freezes.
///
/// 1. An omitted `clusterSoak` is the longest of a few with which all turns fit.
/// 2. The first turn then has a latest start. Shortly before it, the unit's wait for the default pilots ends, provided
///    that they have had the update for [#SHORTEST_SOAK_MINUTES].
/// 3. A unit whose latest start comes before its pilots can have done that does not wait for them at all.
///
/// Unless the policy states `otherUpdates`, restarts omit .NET if the turns would otherwise not fit even at their usual
/// time.
///
/// A unit without a window, or without one in the month, has nothing to lose by waiting, and keeps its soaks.
@NullMarked
public final class MonthFit {

    /// Long enough for an update that crashes its machine to show that.
    public static final int SHORTEST_SOAK_MINUTES = 30;

    /// For agents that poll late, and for waits that a [Workload] does not know.
    static final int MARGIN_MINUTES = 120;

    private static final int SECONDS_A_MINUTE = 60;
    private static final List<Integer> CLUSTER_SOAKS = List.of(Policy.CLUSTER_SOAK_MINUTES, 20, 10, 0);

    /// Every round asks, so the fits are kept for as long as the topology. They must not refer to it.
    private static final Map<Topology, Known> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    /// @param loadOf by unit, a position in `loads`
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Known(
            FleetDefinition fleet,
            List<Workload> loads,
            int[] loadOf,
            List<Unit> pilots,
            Map<YearMonth, MonthFit> months) {}

    /// @param latestStart of the first turn; NEVER if waiting costs nothing, and the release if not all turns fit
    private record Room(long latestStart, int clusterSoak, boolean hasOthers) {}

    /// The minutes of one update.
    private record Length(long usual, long longest) {}

    private final Known known;
    private final Policy policy;
    private final YearMonth month;
    private final MonthWalk.Interval interval;
    private final List<Room> forRestarts;
    private final List<Room> forHotpatches;

    /// By role and by product, when its first pilot can have the update.
    private final Map<String, Long> pilotsDone = new HashMap<>();

    private final int digest;

    private MonthFit(Known known, YearMonth month) {
        this.known = known;
        this.policy = known.fleet.policy();
        this.month = month;
        this.interval = MonthWalk.Interval.of(month, FreezeCalendar.of(policy));
        this.forRestarts = rooms(true);
        this.forHotpatches = rooms(false);
        known.pilots.forEach(this::addPilot);
        this.digest = List.of(Arrays.hashCode(known.loadOf), forRestarts, forHotpatches, pilotsDone)
                .hashCode();
    }

    public static MonthFit of(Topology topology, FleetDefinition fleet, YearMonth month) {
        Known cached = KNOWN.get(topology);
        Known known = cached != null && cached.fleet.equals(fleet) ? cached : remember(topology, fleet);
        return known.months.computeIfAbsent(month, absent -> new MonthFit(known, month));
    }

    /// For the month of the last Patch Tuesday up to this minute.
    public static MonthFit at(Topology topology, FleetDefinition fleet, long minute) {
        return of(
                topology, fleet, PatchTuesday.nextMonth(Minutes.instant(minute)).minusMonths(1));
    }

    private static Known remember(Topology topology, FleetDefinition fleet) {
        List<Workload> loads = new ArrayList<>();
        int[] loadOf = new int[topology.lastUnit() + 1];
        List<Unit> pilots = new ArrayList<>();
        Workload.of(topology, fleet.policy()).forEach((load, units) -> {
            units.forEach(unit -> loadOf[unit] = loads.size());
            loads.add(load);
            if (fleet.policy().hasDefaultRings() && fleet.policy().isPilotRing(load.ring())) {
                units.forEach(unit -> pilots.add(topology.unit(unit)));
            }
        });
        Known known = new Known(fleet, loads, loadOf, pilots, new ConcurrentHashMap<>());
        KNOWN.put(topology, known);
        return known;
    }

    public YearMonth month() {
        return month;
    }

    public boolean contains(long minute) {
        return minute >= interval.release() && minute < interval.next();
    }

    /// The next Patch Tuesday.
    public long end() {
        return interval.next();
    }

    /// Differs between two fits that may give a unit different times.
    public int digest() {
        return digest;
    }

    public int clusterSoak(int unit, boolean restart) {
        return room(unit, restart).clusterSoak;
    }

    public boolean hasRoomForOthers(int unit) {
        return room(unit, true).hasOthers;
    }

    /// The last minute in which the unit's first restart can begin without costing a machine its month; or NEVER.
    public long latestRestart(int unit) {
        return room(unit, true).latestStart;
    }

    /// By when the pilots must have the update, so that all other units can still wait for the shortest soak.
    public long latestPilotEnd() {
        long latest = interval.next();
        for (int load = 0; load < known.loads.size(); load++) {
            if (!policy.isPilotRing(known.loads.get(load).ring())) {
                latest = Math.min(latest, forRestarts.get(load).latestStart);
            }
        }
        return latest - SHORTEST_SOAK_MINUTES;
    }

    /// From when the unit no longer waits for the full soak of its pilots; or NEVER.
    public long patienceEnds(int unit, boolean restart) {
        long latest = room(unit, restart).latestStart;
        return latest == Minutes.NEVER ? latest : latest - MARGIN_MINUTES;
    }

    /// Whether even the shortest soak of its pilots would cost the machine its month.
    public boolean cannotWait(int unit, Member member, boolean restart) {
        // A product without pilots follows those of any other.
        long ready = pilotsDone.containsKey(member.product())
                ? pilotsDone.get(member.product())
                : pilotsDone.values().stream().min(Long::compare).orElse(0L);
        for (String role : member.roles()) {
            ready = Math.max(ready, pilotsDone.getOrDefault(role, 0L));
        }
        long latest = room(unit, restart).latestStart;
        return latest < Minutes.NEVER && latest < ready + SHORTEST_SOAK_MINUTES;
    }

    private Room room(int unit, boolean restart) {
        return (restart ? forRestarts : forHotpatches).get(known.loadOf[unit]);
    }

    private void addPilot(Unit pilot) {
        Workload load = known.loads.get(known.loadOf[pilot.number()]);
        long minutes = length(load, true, hasRoomForOthers(pilot.number())).longest;
        long start = interval.unfrozenStart(load.ring(), load.window(), interval.release(), minutes * SECONDS_A_MINUTE);
        for (Member member : pilot.members()) {
            pilotsDone.merge(member.product(), start + minutes, Math::min);
            member.roles().forEach(role -> pilotsDone.merge(role, start + minutes, Math::min));
        }
    }

    /// Those that wait in an order are laid out first, because the others have to be done before them.
    private List<Room> rooms(boolean restart) {
        Map<Integer, Long> neededBy = new HashMap<>();
        List<Room> rooms = new ArrayList<>();
        for (Workload load : known.loads.reversed()) {
            long end = Minutes.NEVER;
            for (Integer entry : load.before()) {
                end = Math.min(end, neededBy.getOrDefault(entry, Minutes.NEVER));
            }
            Room room = room(load, restart, end);
            rooms.add(room);
            load.after().forEach(entry -> neededBy.merge(entry, room.latestStart, Math::min));
        }
        return List.copyOf(rooms.reversed());
    }

    private Room room(Workload load, boolean restart, long neededBy) {
        MaintenanceWindow window = window(load, restart);
        if (window == null
                || lastStart(load, window, length(load, restart, false).longest, Minutes.NEVER) < interval.release()) {
            return new Room(Minutes.NEVER, policy.clusterSoak(), true);
        }
        // Hurrying is of no use to those whose last window comes before this one's first.
        boolean isOutOfReach = neededBy > interval.release() && neededBy < interval.opening(window);
        long end = isOutOfReach ? Minutes.NEVER : neededBy;
        List<Integer> soaks = policy.clusterSoakMinutes() == null ? CLUSTER_SOAKS : List.of(policy.clusterSoak());
        boolean hasOthers = policy.otherUpdates() != null
                || latestStart(load, window, length(load, restart, true), soaks.getLast(), end) >= interval.release();
        long longest = length(load, restart, hasOthers).longest;
        for (int soak : soaks) {
            long start = latestStart(load, window, new Length(longest, longest), soak, end);
            if (start >= interval.release()) {
                return new Room(start, soak, hasOthers);
            }
        }
        return new Room(interval.release(), soaks.getLast(), hasOthers);
    }

    /// Of the first turn. Each turn follows after the usual time, but begins only if it would fit at its longest.
    private long latestStart(Workload load, MaintenanceWindow window, Length length, int soak, long end) {
        Assumptions.Span assumed =
                Objects.requireNonNullElse(known.fleet.assumptions().storageResync(), Assumptions.STORAGE_RESYNC);
        long resync = load.hasPool() ? Minutes.notBefore(assumed.seconds()) : 0;
        long start = end;
        for (int turn = load.turns() - 1; turn >= 0 && start >= interval.release(); turn--) {
            long pause = turn < load.soaks() ? soak + resync : 0;
            start = lastStart(load, window, length.longest, start - pause + length.longest - length.usual);
        }
        return start;
    }

    /// The last minute of the month in which an update can begin that has to be done by `end`; 0 if there is none.
    private long lastStart(Workload load, MaintenanceWindow window, long minutes, long end) {
        for (MaintenanceWindow.Span span : interval.spansOf(window).reversed()) {
            long start = Math.min(Math.min(span.end(), end) - minutes, interval.next() - 1);
            if (start >= span.start()) {
                return interval.freezes()
                        .during(load.ring(), start, start + minutes)
                        .map(freeze -> lastStart(load, window, minutes, freeze.start()))
                        .orElse(start);
            }
        }
        return 0;
    }

    private @Nullable MaintenanceWindow window(Workload load, boolean restart) {
        if (restart || load.window() == null) {
            return load.window();
        }
        return policy.hotpatchesAtAnyTime() ? null : load.window().plus(ExtraWindows.forHotpatches(policy));
    }

    /// The engine omits .NET from a restart if the window is too short for both.
    private Length length(Workload load, boolean restart, boolean mayHaveOthers) {
        Assumptions assumed = known.fleet.assumptions();
        long steps = (long) load.stepMinutes() * SECONDS_A_MINUTE;
        if (!restart) {
            return minutes(
                    steps + assumed.hotpatchInstall().seconds(),
                    steps + assumed.hotpatchInstall().longestSeconds());
        }
        long usual = steps
                + assumed.cumulativeInstall().seconds()
                + assumed.restart().seconds()
                + (long) load.roles() * assumed.drainPerRole().seconds();
        long longest = steps + assumed.longestSeconds(assumed.cumulativeInstall(), true, load.roles());
        long withOthers = longest + assumed.furtherInstall().longestSeconds();
        boolean hasOthers = mayHaveOthers
                && policy.installsOtherUpdates()
                && (load.window() == null || withOthers <= load.window().seconds());
        return hasOthers ? minutes(usual + assumed.furtherInstall().seconds(), withOthers) : minutes(usual, longest);
    }

    private static Length minutes(long usualSeconds, long longestSeconds) {
        return new Length(
                Math.ceilDiv(usualSeconds, SECONDS_A_MINUTE),
                Math.max(1, Math.ceilDiv(longestSeconds, SECONDS_A_MINUTE)));
    }
}
