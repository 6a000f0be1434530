package io.hotfleet.rehearsal.stress;

import static io.hotfleet.inventory.setup.FleetText.fields;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.rehearsal.stress.RemedySearch.Cure;
import io.hotfleet.report.stress.StressReport.Weakness;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/// Writes the weaknesses of one shape as scenario files, with the names of each of its subjects. Not thread-safe.
final class SubjectEvidence {
    private final SubjectTrials.Outcome outcome;
    private final VendorData vendor;
    private final BooleanSupplier confirmsRemedies;
    /// Whether the file with the remedy passes, by the cure that it was written for.
    private final Map<Cure<?>, Boolean> passes = new HashMap<>();

    /// @param confirmsRemedies whether to run a file with a remedy, without which it is omitted
    SubjectEvidence(SubjectTrials.Outcome outcome, VendorData vendor, BooleanSupplier confirmsRemedies) {
        this.confirmsRemedies = confirmsRemedies;
        this.outcome = outcome;
        this.vendor = vendor;
    }

    /// The minute in which a run has the failure. What stops the subject at any time comes before the patching, so that
    /// no remedy moves a restart into it.
    static long minuteOf(PatchNight night, FailureGrid.Case worst) {
        return worst.moment().isQuiet() ? night.firstMinute() : worst.moment().minute();
    }

    Optional<Weakness> failure(StressSubject subject) {
        PatchNight night = outcome.grid().night;
        Optional<FailureGrid.Case> worst = outcome.grid().worst();
        return outcome.grid().weakness(subject.bed()).map(words -> {
            Instant stopped = worst.map(one -> Minutes.instant(minuteOf(night, one)))
                    .orElseGet(() -> night.ownLosses.getFirst().from());
            return weakness(
                    subject,
                    words,
                    outcome.cure(),
                    FailureGrid::weakness,
                    (bed, comment) -> BedText.of(
                            bed,
                            comment,
                            night.month,
                            lastMonth(night.month, stopped),
                            worst.map(one -> events(subject.bed(), one)).orElse(List.of()),
                            List.of()));
        });
    }

    Optional<Weakness> faultyUpdate(StressSubject subject) {
        return outcome.faulty().stream()
                .findFirst()
                .map(trial -> weakness(
                        subject,
                        trial.words(),
                        outcome.faultyCure(),
                        (left, bed) -> left.stream().findFirst().map(FaultyTrial::words),
                        (bed, comment) -> BedText.of(
                                bed,
                                comment,
                                trial.month(),
                                lastMonth(trial.month(), trial.stopped()),
                                List.of(),
                                trial.faulty())));
    }

    private List<Map<String, Object>> events(TestBed bed, FailureGrid.Case worst) {
        PatchNight night = outcome.grid().night;
        BedNames names = new BedNames(night.bed, bed);
        long minute = minuteOf(night, worst);
        List<Map<String, Object>> events = new ArrayList<>();
        for (String machine : worst.moment().arranged()) {
            events.add(fields(
                    "at",
                    Minutes.instant(worst.moment().from()).toString(),
                    "machine",
                    names.apply(machine),
                    "restart",
                    true));
        }
        events.add(worst.failure()
                .renamed(names)
                .written(bed, minute, night.restartedBefore(minute).map(names)));
        return events;
    }

    private <T> Weakness weakness(
            StressSubject subject,
            Message words,
            Optional<Cure<T>> cure,
            BiFunction<T, TestBed, Optional<Message>> remaining,
            BiFunction<TestBed, String, String> file) {
        String failing = file.apply(
                subject.bed(), "Fails: %s stops %s.".formatted(subject.bed().name(), words));
        if (cure.isEmpty()) {
            return new Weakness(words.toString(), words, null, null, failing, null);
        }
        Remedy remedy = cure.get().recipe().applyTo(subject);
        String fixed = file.apply(remedy.bed(), "Passes with this remedy: %s.".formatted(remedy.words()));
        boolean isConfirmed =
                confirmsRemedies.getAsBoolean() && passes.computeIfAbsent(cure.get(), absent -> passes(fixed));
        return new Weakness(
                words.toString(),
                words,
                remedy.words(),
                remaining.apply(cure.get().left(), remedy.bed()).orElse(null),
                failing,
                isConfirmed ? fixed : null);
    }

    private boolean passes(String file) {
        try {
            return InMemoryScenario.verdict(PatchNight.read(file, vendor), vendor.catalogue())
                    .failures()
                    .isEmpty();
        } catch (FleetInvalid beyondTheCatalogue) {
            return false;
        }
    }

    private static YearMonth lastMonth(YearMonth first, Instant stopped) {
        return Collections.max(List.of(first, PatchTuesday.monthOf(LocalDate.ofInstant(stopped, ZoneOffset.UTC))));
    }
}
