package io.hotfleet.rehearsal.setup;

import io.hotfleet.rehearsal.setup.PlannedMonth.Visit;
import io.hotfleet.rehearsal.setup.PlannedMonth.Wait;
import io.hotfleet.rehearsal.setup.ScheduledRings.Draft;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Chooses the draft whose batches, soaks and rings cost no server a window in the engine's plans of twelve months.
///
/// The measure is the plainest draft, which has the same pilots and soak, but no batches and as few production rings as
/// the user allows. Beginning with the most careful draft, each trial gives up what has made servers later
/// than they are there, or has made them lose a release.
final class RingChoice {
    /// Each takes at least one plan. After them, the plainest draft is taken.
    private static final int TRIALS_MAX = 8;

    private RingChoice() {}

    /// Once the time for plans has run out, the draft of that moment is taken.
    ///
    /// @param drafts the most careful one first, and the plainest last
    /// @param checks returns the same check for the same draft
    static Draft best(List<Draft> drafts, ScheduledRings scheduled, Function<Draft, ScheduleCheck> checks) {
        Draft plainest = drafts.getLast();
        Draft draft = drafts.getFirst();
        for (int trial = 0; trial < TRIALS_MAX && !draft.equals(plainest); trial++) {
            ScheduleCheck check = checks.apply(draft);
            Supplier<ScheduleCheck> measure = () -> checks.apply(plainest);
            Optional<NavigableMap<Integer, Wait>> late = check.costsAgainst(measure)
                    .findFirst()
                    .map(cost -> byRing(cost.month(), cost.servers(), Visit::waitsFor))
                    .or(() -> losingReleases(check, measure));
            if (late.isEmpty()) {
                return draft;
            }
            // A server that has no place in the plan shows no wait to give up.
            draft = late.get().isEmpty()
                    ? plainest
                    : scheduled.eased(draft, late.get()).orElse(plainest);
        }
        return plainest;
    }

    /// The calendar may lose a release only in a later year than the plans cover.
    private static Optional<NavigableMap<Integer, Wait>> losingReleases(
            ScheduleCheck check, Supplier<ScheduleCheck> measure) {
        Set<String> losing = new HashSet<>(check.losing());
        if (losing.isEmpty() || losing.size() <= measure.get().losing().size() || check.isInterrupted()) {
            return Optional.empty();
        }
        losing.removeAll(measure.get().losing());
        return check.month(0).map(month -> byRing(month, losing, visit -> Wait.OWN_RING));
    }

    /// The cause of the first of these servers in each ring.
    private static NavigableMap<Integer, Wait> byRing(
            PlannedMonth month, Set<String> servers, Function<Visit, Wait> cause) {
        NavigableMap<Integer, Wait> late = new TreeMap<>();
        month.visits().stream()
                .filter(visit -> servers.contains(visit.server()))
                .forEach(visit -> late.putIfAbsent(visit.ring(), cause.apply(visit)));
        return late;
    }
}
