package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Every single failure of a bed at every moment of its night.
final class FailureGrid {
    final PatchNight night;
    final List<SingleFailure> failures;
    /// The quiet one, those of the night in order of time, and then the arranged ones.
    final List<Moment> moments;

    private final Set<Case> atOnce = new LinkedHashSet<>();
    /// The subject stops during a later restart, which does not wait for the failure's end.
    private final Set<Case> later = new LinkedHashSet<>();
    private final Set<SingleFailure> whenQuiet = new HashSet<>();
    private Grade grade = Grade.SURVIVES;

    record Case(SingleFailure failure, Moment moment) {
        Message words(BedNames names) {
            Message what = names.words(failure);
            return moment.isQuiet()
                    ? StressText.STRESS_AT_ANY_TIME.of(what)
                    : StressText.STRESS_CASE.of(what, moment.words(names));
        }
    }

    /// The best first.
    enum Grade {
        SURVIVES,
        /// It has two members, and stops only if something fails while a member, the witness or the host of either
        /// restarts.
        PAIR,
        FAILS_DURING_PATCHING,
        FAILS_AT_ANY_TIME,
        NOT_TESTED,
        STOPPED_BY_PATCHING;

        boolean isEndangered() {
            return this != SURVIVES && this != PAIR && this != NOT_TESTED;
        }
    }

    private FailureGrid(PatchNight night) {
        this.night = night;
        this.failures = night.isStoppedAlready() ? List.of() : SingleFailure.all(night.bed, night.hosts);
        this.moments = new NightMoments(night).all();
    }

    static FailureGrid of(PatchNight night) {
        FailureGrid grid = new FailureGrid(night);
        CaseEffects effects = new CaseEffects(night);
        grid.whenQuiet.addAll(effects.stoppingAtOnce(grid.failures, grid.moments.getFirst()));
        grid.moments.forEach(moment -> grid.count(moment, effects));
        if (night.obstacle.isEmpty() && night.ownLosses.isEmpty()) {
            if (effects.mayStopLater()) {
                grid.runSurvivedCases(effects);
            }
            grid.addOverlaps(effects);
        }
        grid.grade = grid.judged();
        return grid;
    }

    private void count(Moment moment, CaseEffects effects) {
        StressWorkers.checkCancelled();
        effects.stoppingAtOnce(failures, moment).forEach(failure -> atOnce.add(new Case(failure, moment)));
    }

    /// A failure that the subject survives during every restart is harmless before them too.
    private void runSurvivedCases(CaseEffects effects) {
        for (SingleFailure failure : failures) {
            List<Moment> survived =
                    moments.stream().filter(moment -> !stops(failure, moment)).toList();
            for (Moment moment : survived.size() < moments.size() ? survived : List.<Moment>of()) {
                if (!moment.isQuiet() && effects.stopsLater(failure, moment)) {
                    later.add(new Case(failure, moment));
                }
            }
        }
    }

    private void addOverlaps(CaseEffects effects) {
        Overlaps overlaps = new Overlaps(night);
        for (SingleFailure failure : failures) {
            if (atOnce.stream().noneMatch(one -> one.failure().equals(failure))) {
                overlaps.stopping(failure).ifPresent(moment -> {
                    moments.add(moment);
                    count(moment, effects);
                });
            }
        }
    }

    private Grade judged() {
        if (isStoppedByPatching()) {
            return Grade.STOPPED_BY_PATCHING;
        }
        if (night.obstacle.isPresent()) {
            return Grade.NOT_TESTED;
        }
        if (!whenQuiet.isEmpty()) {
            return Grade.FAILS_AT_ANY_TIME;
        }
        if (failedCases() == 0) {
            return Grade.SURVIVES;
        }
        Set<String> own = BedHosts.ofMembersAndWitness(night.bed);
        boolean isPair = night.bed.members().size() == 2
                && later.isEmpty()
                && atOnce.stream().allMatch(one -> lacksAny(one, own));
        return isPair ? Grade.PAIR : Grade.FAILS_DURING_PATCHING;
    }

    Grade grade() {
        return grade;
    }

    int cases() {
        return failures.size() * moments.size();
    }

    int failedCases() {
        return atOnce.size() + later.size();
    }

    boolean stops(SingleFailure failure, Moment moment) {
        Case one = new Case(failure, moment);
        return atOnce.contains(one) || later.contains(one);
    }

    /// The failures that stop it without any patching.
    Set<SingleFailure> whenQuiet() {
        return whenQuiet;
    }

    boolean isStoppedByPatching() {
        return !night.ownLosses.isEmpty() && !night.isStoppedAlready();
    }

    /// Whether a failure stops it while several machines restart or are drained.
    boolean hasDangerousOverlap() {
        return atOnce.stream().anyMatch(one -> one.moment().absences().size() > 1);
    }

    /// For how long patching alone stops it.
    long outageMinutes() {
        List<Outage> losses = night.ownLosses.stream()
                .map(loss -> Outage.ofMachine("", Minutes.of(loss.from()), Minutes.of(loss.to()), false))
                .toList();
        return FleetOutages.joined(losses, 0, Minutes.NEVER).stream()
                .mapToLong(time -> time.to() - time.from())
                .sum();
    }

    /// Empty if it was not tested, or one node stops it at any time. The arranged moments exclude each other, so only
    /// the longest counts.
    Optional<Long> minutesAtRisk() {
        if (night.obstacle.isPresent() || whenQuiet.stream().anyMatch(SingleFailure::isOfNode)) {
            return Optional.empty();
        }
        Set<Moment> risky = new HashSet<>();
        atOnce.stream().filter(one -> !whenQuiet.contains(one.failure())).forEach(one -> risky.add(one.moment()));
        long ofNight = 0;
        long arranged = 0;
        for (Moment moment : risky) {
            if (moment.isArranged()) {
                arranged = Math.max(arranged, moment.to() - moment.from());
            } else if (!isDownAnyway(moment)) {
                ofNight += moment.to() - moment.from();
            }
        }
        return Optional.of(ofNight + arranged);
    }

    /// A failure that needs no patching comes first, then one that finds all members up, and then the likeliest. Empty
    /// if it survives, or stops anyway.
    Optional<Case> worst() {
        List<String> members = night.bed.members();
        Comparator<Case> order = Comparator.comparing(
                        (Case one) -> !one.moment().isQuiet())
                .thenComparing(one -> one.moment().isArranged())
                .thenComparing(one -> one.moment().isOnset())
                .thenComparing(one -> lacksAny(one, members))
                .thenComparingInt(one -> one.moment().absences().size())
                .thenComparing(one -> one.failure().kind())
                .thenComparing(one -> !one.moment().phases().containsValue(Moment.Phase.RESTARTS));
        return isStoppedByPatching() ? Optional.empty() : atOnce.stream().min(order);
    }

    /// Completes "it stops"; empty if it never does.
    ///
    /// @param bed one of the same shape, whose names to use
    Optional<Message> weakness(TestBed bed) {
        BedNames names = new BedNames(night.bed, bed);
        if (!isStoppedByPatching()) {
            return worst().map(one -> one.words(names));
        }
        Message when = moments.stream()
                .filter(this::isDownAnyway)
                .findFirst()
                .map(moment -> moment.activities(names))
                .orElse(StressText.STRESS_DURING_RESTART.of());
        return Optional.of(StressText.STRESS_ALONE.of(when));
    }

    private boolean isDownAnyway(Moment moment) {
        Instant at = Minutes.instant(moment.from());
        return !moment.isQuiet()
                && night.ownLosses.stream()
                        .anyMatch(loss -> !loss.from().isAfter(at) && loss.to().isAfter(at));
    }

    private static boolean lacksAny(Case one, Collection<String> machines) {
        return !Collections.disjoint(one.moment().absences().keySet(), machines);
    }
}
