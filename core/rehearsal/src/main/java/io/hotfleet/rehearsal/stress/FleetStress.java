package io.hotfleet.rehearsal.stress;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.report.stress.StressReport;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests every cluster and group of a fleet.
public final class FleetStress {
    /// The most machines that a subject may have, with those that it depends on.
    static final int MACHINES_MAX = 200;

    private static final int PICTURES_MAX = 50;

    private static final Comparator<SubjectResult> WORST_FIRST = Comparator.comparing(
            result -> result.test().grid,
            Comparator.comparing((FailureGrid grid) -> !grid.isStoppedByPatching())
                    .thenComparing(grid -> grid.minutesAtRisk().isPresent())
                    .thenComparing(grid -> !grid.failsWithoutPatching())
                    .thenComparing(FailureGrid::survives)
                    .thenComparing(FailureGrid::isPair)
                    .thenComparingLong(grid -> -grid.minutesAtRisk().orElse(0L)));

    private FleetStress() {}

    /// Is called before each subject.
    @FunctionalInterface
    public interface Progress {
        void reached(int percent, String subject);
    }

    /// @param month empty for the catalogue's latest baseline month, without freezes
    /// @throws FleetInvalid if the catalogue lacks that month, or a file could not be read, because it may state
    ///     clusters or their hosts
    public static StressReport run(Fleet files, Optional<YearMonth> month, VendorData vendor, Progress progress) {
        for (Diagnostic diagnostic : files.diagnostics()) {
            if (diagnostic.code() == DiagnosticCode.FILE_SKIPPED) {
                throw new FleetInvalid(String.valueOf(diagnostic.arguments().get("reason")));
            }
        }
        Catalogue catalogue = vendor.catalogue();
        StressMonths months = StressMonths.of(
                files.machines().stream()
                        .map(machine -> machine.facts().product())
                        .collect(Collectors.toSet()),
                month,
                catalogue);
        List<TestBed> beds =
                new TestBeds(SimulatedStart.of(files, catalogue, months.tested()), month.isPresent()).all();
        Map<String, SubjectTrials> byShape = new HashMap<>();
        Map<List<Object>, Boolean> passes = new HashMap<>();
        List<SubjectResult> results = new ArrayList<>();
        List<StressReport.Subject> untested = new ArrayList<>();
        for (TestBed bed : beds) {
            progress.reached(100 * (results.size() + untested.size()) / beds.size(), bed.name());
            refusal(bed, months, catalogue)
                    .ifPresentOrElse(
                            why -> untested.add(SubjectResult.notTested(bed, why)),
                            () -> results.add(new SubjectResult(
                                    bed,
                                    byShape.computeIfAbsent(
                                            BedText.shape(bed, months.tested()),
                                            absent -> new SubjectTrials(bed, months, vendor)),
                                    vendor,
                                    passes)));
        }
        results.sort(WORST_FIRST);
        List<StressReport.Subject> subjects = new ArrayList<>();
        results.forEach(result -> subjects.add(result.subject(subjects.size() < PICTURES_MAX)));
        subjects.addAll(
                (int) subjects.stream()
                        .takeWhile(subject -> subject.stoppedByPatching() || subject.minutesAtRisk() == null)
                        .count(),
                untested);
        return new StressReport(
                files.name(),
                months.tested().toString(),
                subjects,
                year(results, files.policy(), months.tested(), catalogue),
                warnings(files));
    }

    private static Optional<Message> refusal(TestBed bed, StressMonths months, Catalogue catalogue) {
        if (bed.servers().size() > MACHINES_MAX) {
            return Optional.of(StressText.STRESS_TOO_LARGE.of(MACHINES_MAX));
        }
        if (bed.members().size() == 1) {
            return Optional.of(StressText.STRESS_ONE_NODE.of());
        }
        return Stream.of(months.tested(), months.baseline())
                .flatMap(month -> Stream.of(month, month.minusMonths(1)))
                .flatMap(month -> bed.servers().stream()
                        .filter(server ->
                                catalogue.regular(server.product(), month).isEmpty())
                        .map(server -> StressText.STRESS_NO_UPDATE.of(server.product(), month)))
                .findFirst();
    }

    /// With hotpatching, machines restart for the planned baselines, and for .NET if the policy gives it own restarts.
    private static StressReport.Year year(
            List<SubjectResult> results, Policy policy, YearMonth last, Catalogue catalogue) {
        Set<YearMonth> dotNet = catalogue.dotNetUpdates(Product.SERVER_2025.id()).stream()
                .filter(update -> policy.otherUpdates() == Policy.OtherUpdates.INSTALL)
                .map(update -> YearMonth.from(update.appears().atZone(ZoneOffset.UTC)))
                .collect(Collectors.toSet());
        int all = Month.values().length;
        long restarting = IntStream.range(0, all)
                .mapToObj(last::minusMonths)
                .filter(month -> Cadence.planned(month) == Release.Kind.BASELINE || dotNet.contains(month))
                .count();
        List<SubjectTrials> tests = results.stream().map(SubjectResult::test).toList();
        return new StressReport.Year(
                tests.stream().mapToLong(test -> test.minutesInYear(restarting)).sum(),
                tests.stream().mapToLong(test -> test.minutesInYear(all)).sum(),
                (int) tests.stream().filter(test -> !test.faulty.isEmpty()).count(),
                (int) tests.stream()
                        .filter(test -> test.faulty.stream().anyMatch(trial -> !trial.isHotpatch()))
                        .count());
    }

    private static List<String> warnings(Fleet files) {
        Stream<Diagnostic> pools = files.clusters().stream()
                .filter(cluster ->
                        cluster.storageSpacesDirect() && files.assumptions().storageResync() == null)
                .limit(1)
                .map(cluster -> Diagnostic.of(DiagnosticCode.STORAGE_RESYNC_NOT_ASSUMED, cluster.name()));
        return Diagnostic.messages(Assessment.sorted(
                Stream.concat(pools, files.diagnostics().stream()).toList()));
    }
}
