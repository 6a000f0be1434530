package io.hotfleet.rehearsal.stress;

import static io.hotfleet.rehearsal.stress.StressRuns.beds;
import static io.hotfleet.rehearsal.stress.StressRuns.grid;
import static io.hotfleet.rehearsal.stress.StressRuns.replay;
import static io.hotfleet.rehearsal.stress.StressRuns.run;
import static io.hotfleet.rehearsal.stress.StressRuns.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Sources;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Holds the verdicts of generated estates against scenarios of the whole fleet, whose durations vary.
@Tag("seeds")
@Tag("thorough")
class VirtualEstateStressTest {
    private static final int SEEDS =
            Integer.getInteger("hotfleet.seeds", Boolean.getBoolean("hotfleet.all-seeds") ? 100 : 4);
    private static final int FAILURES = 30;
    private static final int CASES_COMPARED = 12;
    private static final Map<Integer, StressReport> REPORTS = new ConcurrentHashMap<>();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, SEEDS);
    }

    @Test
    void aQuarterOfTheSubjectsSurviveAndAQuarterFail() {
        List<Subject> all = seeds().mapToObj(VirtualEstateStressTest::report)
                .flatMap(report -> report.subjects().stream())
                .toList();
        long surviving = all.stream().filter(VirtualEstateStressTest::survives).count();
        long failing = all.stream()
                .filter(subject -> subject.survives() != null && !subject.passes())
                .count();
        System.out.printf("%d subjects: %d survive, %d fail%n", all.size(), surviving, failing);

        assertThat(4 * Math.min(surviving, failing)).isGreaterThanOrEqualTo(all.size());
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noSingleFailureStopsASubjectThatSurvives(int seed) {
        VirtualEstate estate = new VirtualEstate(seed);
        String scenario = estate.file() + "scenario: {from: 2026-10, seed: %d}\n".formatted(seed);
        List<Period> busy = simulate(scenario).logs().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(log -> log.getValue().periods().stream())
                .toList();
        for (int i = 0; i < FAILURES; i++) {
            Instant at = estate.pick(busy)
                    .from()
                    .truncatedTo(ChronoUnit.MINUTES)
                    .plus(Duration.ofMinutes(estate.pick(List.of(-1, 0, 1, 2, 5, 9))));
            String file = scenario + estate.failure(at);
            EndedScenario run = simulate(file);
            assertThat(report(seed).subjects())
                    .as(file)
                    .filteredOn(subject -> survives(subject) && stops(run, subject))
                    .map(Subject::name)
                    .isEmpty();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachWorstCaseStopsItsSubjectWhenItIsReplayed(int seed) {
        for (Subject subject : report(seed).subjects()) {
            Stream.of(subject.failure(), subject.faultyUpdate())
                    .filter(Objects::nonNull)
                    .forEach(weakness -> {
                        assertThat(stops(simulate(weakness.scenario()), subject))
                                .as(weakness.scenario())
                                .isTrue();
                        assertThat(replay(weakness.scenario()).passed())
                                .as(weakness.scenario())
                                .isFalse();
                    });
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachFreeRemedyDoesWhatItSaysInTheWholeFleet(int seed) {
        for (Subject subject : report(seed).subjects()) {
            StressReport.Advice advice = subject.freeRemedy();
            if (advice == null) {
                continue;
            }
            VirtualEstate estate = new VirtualEstate(seed);
            estate.follow(subject.name(), advice.message());

            FailureGrid after = grid(beds(Sources.read(estate.file())).stream()
                    .filter(bed -> bed.name().equals(subject.name()))
                    .findFirst()
                    .orElseThrow());

            assertThat(after.grade())
                    .as("%s: %s%n%s", subject.name(), advice.text(), estate.file())
                    .isLessThanOrEqualTo(promised(advice));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theCountAgreesWithWholeRuns(int seed) {
        VirtualEstate estate = new VirtualEstate(seed);
        for (TestBed bed : beds(Sources.read(estate.file()))) {
            FailureGrid grid = grid(bed);
            for (int i = 0; i < CASES_COMPARED && !grid.isStoppedByPatching(); i++) {
                SingleFailure failure = estate.pick(grid.failures);
                // A node that fails in the minute of its partner's return is judged as if that had rejoined.
                Moment moment = estate.pick(grid.moments.stream()
                        .filter(one -> one.isQuiet() || one.reducesMargin() || one.minute() > one.from())
                        .toList());

                EndedScenario run = grid.night.with(failure, moment, moment.minute());
                if (moment.isOnset() && preventsARestart(run, moment)) {
                    continue;
                }
                boolean stops = !grid.night.losses(run).isEmpty();

                assertThat(grid.stops(failure, moment))
                        .as("%s: %s at %s%n%s", bed.name(), failure, moment, estate.file())
                        .isEqualTo(stops);
            }
        }
    }

    /// In a run, a failure comes before a restart of the same minute. The count assumes the worse order.
    private static boolean preventsARestart(EndedScenario run, Moment moment) {
        Instant at = Minutes.instant(moment.minute());
        return moment.phases().entrySet().stream()
                .filter(phase -> phase.getValue() == Moment.Phase.RESTARTS)
                .anyMatch(phase -> run.logs().get(phase.getKey()).periods().stream()
                        .filter(period -> period.activity() != ClusterTimeline.Activity.INSTALLING)
                        .noneMatch(period ->
                                !period.from().isAfter(at) && period.to().isAfter(at)));
    }

    private static FailureGrid.Grade promised(StressReport.Advice advice) {
        if (advice.survives() || advice.pair()) {
            return advice.pair() ? FailureGrid.Grade.PAIR : FailureGrid.Grade.SURVIVES;
        }
        return advice.failsWithoutPatching()
                ? FailureGrid.Grade.FAILS_AT_ANY_TIME
                : FailureGrid.Grade.FAILS_DURING_PATCHING;
    }

    private static boolean survives(Subject subject) {
        return Boolean.TRUE.equals(subject.survives());
    }

    /// An availability group, such as sql.orders, stops with its cluster.
    private static boolean stops(EndedScenario run, Subject subject) {
        return run.outages().all().stream()
                .anyMatch(outage -> (subject.name() + ".").startsWith(outage.subject() + "."));
    }

    private static StressReport report(int seed) {
        return REPORTS.computeIfAbsent(seed, absent -> run(Sources.read(new VirtualEstate(seed).file())));
    }
}
