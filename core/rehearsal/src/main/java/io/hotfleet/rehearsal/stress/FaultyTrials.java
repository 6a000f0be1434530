package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.catalog.Catalogue;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Runs the faulty updates of a fleet's subjects, from several threads. No update reaches a host, rack or site outside
/// the fleet, so beds that differ only in those share their results.
final class FaultyTrials {
    private final StressMonths months;
    private final Catalogue catalogue;
    private final Map<String, List<FaultyTrial>> failing = new ConcurrentHashMap<>();
    private final Map<String, Long> crashMinutes = new ConcurrentHashMap<>();
    private final Map<String, Boolean> worse = new ConcurrentHashMap<>();

    /// The undisturbed night of a bed in a month.
    interface Nights extends BiFunction<TestBed, YearMonth, PatchNight> {}

    FaultyTrials(StressMonths months, Catalogue catalogue) {
        this.months = months;
        this.catalogue = catalogue;
    }

    /// Those that stop the subject, the hotpatches first.
    List<FaultyTrial> failing(TestBed bed, Nights nights) {
        return remembered(failing, shape(bed), () -> {
            List<FaultyTrial> found = new ArrayList<>();
            months.hotpatch(bed, catalogue)
                    .ifPresent(month -> found.addAll(FaultyTrial.failing(nights.apply(bed, month), true)));
            found.addAll(FaultyTrial.failing(nights.apply(bed, months.baseline()), false));
            return found;
        });
    }

    /// See [FaultyLimit].
    long crashMinutes(TestBed bed, Nights nights) {
        return remembered(crashMinutes, shape(bed), () -> {
            long limit = FaultyLimit.MINUTES_MAX;
            for (YearMonth month : monthsOf(bed).toList()) {
                limit = new FaultyLimit(nights.apply(bed, month)).minutes(limit);
            }
            return limit;
        });
    }

    /// Whether the change leaves a further machine unpatched, or lets patching alone stop the subject more often.
    boolean isWorse(TestBed changed, TestBed bed, Nights nights) {
        return remembered(
                worse, shape(changed) + shape(bed), () -> monthsOf(bed).anyMatch(month -> {
                    PatchNight before = nights.apply(bed, month);
                    PatchNight after = nights.apply(changed, month);
                    return after.delaysAnyOf(before) || after.ownLosses.size() > before.ownLosses.size();
                }));
    }

    private Stream<YearMonth> monthsOf(TestBed bed) {
        return Stream.concat(months.hotpatch(bed, catalogue).stream(), Stream.of(months.baseline()));
    }

    private String shape(TestBed bed) {
        boolean hasHostInFleet = bed.domains().stream().anyMatch(domain -> domain.host() != null);
        return BedText.shape(hasHostInFleet ? bed : bed.withDomains(List.of()), months.baseline());
    }

    /// `computeIfAbsent` would block other threads for the length of a simulation.
    private static <T> T remembered(Map<String, T> known, String shape, Supplier<T> work) {
        T result = known.get(shape);
        if (result == null) {
            result = work.get();
            known.put(shape, result);
        }
        return result;
    }
}
