package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.rehearsal.scenario.ScenarioTerms;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Weakness;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the result of a [SubjectTrials] for one of the beds of its shape, with that bed's names.
///
/// @param passes whether a scenario file passes, by the test and the kind of weakness that it was written for
record SubjectResult(TestBed bed, SubjectTrials test, VendorData vendor, Map<List<Object>, Boolean> passes) {
    private static final int GRID_SIDE_MAX = 40;

    static StressReport.Subject notTested(TestBed bed, Message why) {
        return new StressReport.Subject(
                bed.name(),
                bed.kind().word(),
                null,
                false,
                false,
                false,
                null,
                0,
                0,
                null,
                null,
                why,
                null,
                null,
                null);
    }

    StressReport.Subject subject(boolean withPicture) {
        FailureGrid grid = test.grid;
        boolean isTested = grid.night.obstacle.isEmpty();
        Optional<Weakness> failure = grid.weakness(naming(grid.night.bed, bed)).map(this::failure);
        Optional<Weakness> faulty = test.faulty.stream().findFirst().map(this::faultyUpdate);
        String remedy = Stream.concat(
                        test.cure.map(SubjectTrials.Cure::remedy).stream(),
                        test.faultyCure.map(SubjectTrials.Cure::remedy).stream())
                .flatMap(cure -> cure.apply(bed).steps().stream())
                .distinct()
                .map(Message::toString)
                .collect(Collectors.joining("; "));
        return new StressReport.Subject(
                bed.name(),
                bed.kind().word(),
                isTested ? grid.survives() : null,
                grid.failsWithoutPatching(),
                grid.isStoppedByPatching(),
                grid.isPair(),
                isTested ? faulty.isEmpty() : null,
                grid.cases(),
                grid.failedCases(),
                grid.minutesAtRisk().orElse(null),
                remedy.isEmpty() ? null : remedy,
                isTested ? null : ownNight().obstacle.orElseThrow(),
                failure.orElse(null),
                faulty.orElse(null),
                withPicture ? picture() : null);
    }

    private Weakness failure(Message words) {
        PatchNight night = test.grid.night;
        UnaryOperator<String> naming = naming(night.bed, bed);
        Optional<FailureGrid.Case> worst = test.grid.worst();
        long minute = worst.map(this::minuteOf)
                .orElseGet(() -> Minutes.of(night.ownLosses.getFirst().from()));
        List<Map<String, Object>> events = worst.stream()
                .map(one -> one.failure()
                        .renamed(naming)
                        .written(minute, night.restartedBefore(minute).map(naming)))
                .toList();
        Optional<Remedy> remedy = test.cure.map(cure -> cure.remedy().apply(bed));
        Optional<Message> remaining = test.cure.flatMap(cure -> cure.left()
                .weakness(naming(cure.left().night.bed, remedy.orElseThrow().bed())));
        return weakness(
                "failure",
                words,
                remedy,
                remaining,
                (written, comment) -> BedText.of(
                        written,
                        comment,
                        night.month,
                        lastMonth(night.month, Minutes.instant(minute)),
                        events,
                        List.of()));
    }

    /// What stops the subject at any time is replayed before the patching, so that no remedy moves a restart into it.
    private long minuteOf(FailureGrid.Case worst) {
        return worst.moment().isQuiet()
                ? Minutes.of(test.grid.night.scenario.terms().start()) + 1
                : worst.moment().minute();
    }

    private Weakness faultyUpdate(FaultyTrial trial) {
        return weakness(
                "faulty",
                trial.words(),
                test.faultyCure.map(cure -> cure.remedy().apply(bed)),
                test.faultyCure
                        .flatMap(cure -> cure.left().stream().findFirst())
                        .map(FaultyTrial::words),
                (written, comment) -> BedText.of(
                        written,
                        comment,
                        trial.month(),
                        lastMonth(trial.month(), trial.stopped()),
                        List.of(),
                        trial.faulty()));
    }

    private Weakness weakness(
            String kind,
            Message words,
            Optional<Remedy> remedy,
            Optional<Message> remaining,
            BiFunction<TestBed, String, String> file) {
        Optional<String> fixed = remedy.map(
                        found -> file.apply(found.bed(), "Passes with this remedy: %s.".formatted(found.words())))
                .filter(text -> passes.computeIfAbsent(List.of(test, kind), absent -> passes(text)));
        return new Weakness(
                words.toString(),
                words,
                remedy.map(Remedy::words).orElse(null),
                remaining.orElse(null),
                file.apply(bed, "Fails: %s stops %s.".formatted(bed.name(), words)),
                fixed.orElse(null));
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

    private StressReport.Picture picture() {
        FailureGrid grid = test.grid;
        UnaryOperator<String> naming = naming(grid.night.bed, bed);
        Optional<FailureGrid.Case> worst = grid.worst();
        List<SingleFailure> rows = shown(grid.failures, worst.map(FailureGrid.Case::failure));
        List<Moment> columns = shown(grid.moments, worst.map(FailureGrid.Case::moment));
        PatchNight night = ownNight();
        EndedScenario run = worst.map(one -> night.with(one.failure().renamed(naming), minuteOf(one)))
                .orElse(night.calm);
        Optional<ClusterTimeline> cluster =
                bed.ownClusters().stream().findFirst().map(run.outages()::timeline);
        List<ClusterTimeline.Lane> lanes = bed.nodes().stream()
                .map(node -> new ClusterTimeline.Lane(
                        node, Objects.requireNonNull(run.logs().get(node)).periods()))
                .toList();
        ScenarioTerms terms = night.scenario.terms();
        Instant end = Stream.concat(
                        Stream.of(terms.end()),
                        lanes.stream().flatMap(lane -> lane.periods().stream()).map(ClusterTimeline.Period::to))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new StressReport.Picture(
                rows.stream().map(row -> row.renamed(naming).words()).toList(),
                columns.stream().map(column -> column.words(naming)).toList(),
                rows.stream()
                        .map(row -> columns.stream()
                                .map(column -> grid.stops(row, column))
                                .toList())
                        .toList(),
                new ClusterTimeline(
                        bed.name(),
                        cluster.map(ClusterTimeline::witness).orElse("none"),
                        lanes,
                        cluster.map(ClusterTimeline::witnessDown).orElse(List.of()),
                        night.losses(run)),
                terms.start(),
                end,
                terms.zone());
    }

    private PatchNight ownNight() {
        return test.grid.night.bed.equals(bed) ? test.grid.night : new PatchNight(bed, test.grid.night.month, vendor);
    }

    private static <T> List<T> shown(List<T> all, Optional<T> worst) {
        return Stream.concat(all.stream().limit(GRID_SIDE_MAX), worst.stream())
                .distinct()
                .toList();
    }

    private static YearMonth lastMonth(YearMonth first, Instant stopped) {
        return Collections.max(List.of(first, PatchTuesday.monthOf(LocalDate.ofInstant(stopped, ZoneOffset.UTC))));
    }

    /// Beds of one shape list the same things in the same order.
    private static UnaryOperator<String> naming(TestBed from, TestBed to) {
        List<String> theirs = from.names();
        List<String> own = to.names();
        return name -> own.get(theirs.indexOf(name));
    }
}
