package io.hotfleet.patch.rollout;

import io.hotfleet.planner.round.FleetMemory;
import io.hotfleet.rest.FleetId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Chooses the fleets that get a round in a tick. For many threads.
///
/// - A fleet with news ([FleetActivity]) gets one, and another in the next tick, which counts what the first has
///   decided. Rounds then continue until one has no effect.
/// - The engine counts time in whole minutes of the fleet's clock, so one round in each minute notices whatever time
///   alone changes. It reads no units.
/// - A sweep decides sleeping units again, in case a bug has not woken them. One follows soon after news, and then
///   they become rare.
@NullMarked
final class RoundSchedule {
    /// The time in which the sweeps of an idle fleet reach all units, unless the fleet is too large for that.
    static final Duration ALL_SWEPT_EVERY = Duration.ofMinutes(5);

    /// After this long without news in any fleet, the fleets are looked at only every [#CALM_TICK].
    private static final Duration CALM_AFTER = Duration.ofMinutes(1);

    private static final Duration CALM_TICK = Duration.ofSeconds(2);

    private final Map<FleetId, Latest> latest = new HashMap<>();
    private Instant lookedAt = Instant.MIN;
    private Instant newsAt = Instant.MIN;

    enum Cause {
        NEWS,
        MINUTE,
        SWEEP
    }

    record Due(FleetId id, Cause cause) {}

    /// A fleet's latest round.
    ///
    /// @param sweptAt when the latest round began that was allowed to sweep
    /// @param sweepsSoon whether no sweep has followed the latest news
    private record Latest(
            String revision, long minute, Instant at, Instant sweptAt, boolean sweepsSoon, boolean needsAnother) {
        static final Latest NONE = new Latest("", 0, Instant.MIN, Instant.MIN, true, true);

        Latest repeated() {
            return new Latest(revision, minute, at, sweptAt, sweepsSoon, true);
        }
    }

    /// Whether a tick should read the fleets' activity and [#take] those that are due.
    synchronized boolean isLookDue(Instant real) {
        return !hasPassed(CALM_AFTER, newsAt, real) || hasPassed(CALM_TICK, lookedAt, real);
    }

    /// Those that have waited longest come first, and count as served.
    synchronized List<Due> take(List<FleetActivity> fleets, Instant real, int limit) {
        latest.keySet().retainAll(fleets.stream().map(FleetActivity::id).collect(Collectors.toSet()));
        List<FleetActivity> due = fleets.stream()
                .filter(fleet -> cause(fleet, real).isPresent())
                .sorted(Comparator.comparing(fleet -> latest(fleet).at()))
                .limit(limit)
                .toList();
        // The fleets beyond the limit get the next tick.
        lookedAt = due.size() < limit ? real : Instant.MIN;
        return due.stream().map(fleet -> serve(fleet, real)).toList();
    }

    /// The fleet's round has had an effect, or has failed.
    synchronized void repeat(FleetId id) {
        latest.computeIfPresent(id, (_, round) -> round.repeated());
    }

    synchronized void clear() {
        latest.clear();
    }

    private Optional<Cause> cause(FleetActivity fleet, Instant real) {
        Latest before = latest(fleet);
        if (hasNews(fleet) || before.needsAnother()) {
            return Optional.of(Cause.NEWS);
        }
        if (fleet.minute() != before.minute()) {
            return Optional.of(Cause.MINUTE);
        }
        return hasPassed(sweepPause(fleet), before.sweptAt(), real) ? Optional.of(Cause.SWEEP) : Optional.empty();
    }

    private Due serve(FleetActivity fleet, Instant real) {
        Latest before = latest(fleet);
        Cause cause = cause(fleet, real).orElseThrow();
        boolean isMinute = cause == Cause.MINUTE;
        latest.put(
                fleet.id(),
                new Latest(
                        fleet.revision(),
                        fleet.minute(),
                        real,
                        isMinute ? before.sweptAt() : real,
                        isMinute ? before.sweepsSoon() : cause == Cause.NEWS,
                        hasNews(fleet) || (cause == Cause.NEWS && fleet.minute() != before.minute())));
        newsAt = cause == Cause.NEWS ? real : newsAt;
        return new Due(fleet.id(), cause);
    }

    /// Also if the system clock has been set back.
    private static boolean hasPassed(Duration time, Instant since, Instant real) {
        return Duration.between(since, real).abs().compareTo(time) >= 0;
    }

    private boolean hasNews(FleetActivity fleet) {
        return fleet.hasWork() || !fleet.revision().equals(latest(fleet).revision());
    }

    private Duration sweepPause(FleetActivity fleet) {
        Duration share = ALL_SWEPT_EVERY.dividedBy(Math.max(1, Math.ceilDiv(fleet.units(), FleetMemory.SWEEP_UNITS)));
        boolean isSoon =
                latest(fleet).sweepsSoon() || fleet.awaitsHeartbeats() || share.compareTo(FleetMemory.SWEEP_EVERY) < 0;
        return isSoon ? FleetMemory.SWEEP_EVERY : share;
    }

    private Latest latest(FleetActivity fleet) {
        return latest.getOrDefault(fleet.id(), Latest.NONE);
    }
}
