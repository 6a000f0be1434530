package io.hotfleet.rehearsal.stress;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.Severity;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.rehearsal.stress.FailureGrid.Grade;
import io.hotfleet.rehearsal.stress.FleetTrials.Trial;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.report.stress.StressOmission;
import io.hotfleet.report.stress.StressOmission.Part;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.wording.Language;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests every cluster and group of a fleet.
public final class FleetStress {
    /// The most machines that a subject may have, with those that it depends on.
    static final int MACHINES_MAX = 200;

    private static final int PICTURES_MAX = 50;

    /// A larger fleet's whole night would take longer than the test.
    private static final int WHOLE_NIGHT_MACHINES_MAX = 2_000;
    private static final int PERCENT_BEFORE_PICTURES = 95;

    private final StressedFleet fleet;
    private final StressMonths months;
    private final VendorData vendor;
    private final StressWorkers workers;
    private final SubjectResult.Writer writer;
    private final Detail detail;

    /// What a report contains.
    public enum Detail {
        /// Which failure stops which service. It has the remedies only if a summary of the verdicts depends on them.
        VERDICTS,
        /// All that its text shows, which includes the remedies and the faulty updates.
        TEXT,
        /// Also the pictures and the scenarios with remedies, each of which costs a whole run.
        EVIDENCE
    }

    /// @param missing the first part that is incomplete
    private record Tried(List<Trial> trials, MoveList moves, Optional<Part> missing) {}

    private FleetStress(
            StressedFleet fleet, StressMonths months, VendorData vendor, StressWorkers workers, Detail detail) {
        this.detail = detail;
        this.fleet = fleet;
        this.months = months;
        this.vendor = vendor;
        this.workers = workers;
        this.writer = new SubjectResult.Writer(fleet, vendor);
    }

    /// Is called on the caller's thread, at least ten times a second. An exception ends all work of the test.
    @FunctionalInterface
    public interface Progress {
        void reached(int percent, String subject);

        /// Once this is true, the test runs no further simulation, and reports what it has.
        default boolean isOutOfTime() {
            return false;
        }
    }

    public static StressReport run(Fleet files, Optional<YearMonth> month, VendorData vendor, Progress progress) {
        return run(StressedFleet.of(files), month, vendor, progress);
    }

    public static StressReport run(
            StressedFleet fleet, Optional<YearMonth> month, VendorData vendor, Progress progress) {
        return run(fleet, month, vendor, Detail.EVIDENCE, progress);
    }

    /// @param month empty for the catalogue's latest baseline month, without freezes
    /// @throws FleetInvalid if the catalogue lacks that month
    public static StressReport run(
            StressedFleet fleet, Optional<YearMonth> month, VendorData vendor, Detail detail, Progress progress) {
        Set<String> products = fleet.files().machines().stream()
                .map(machine -> machine.facts().product())
                .collect(Collectors.toSet());
        StressMonths months = StressMonths.of(products, month, vendor.catalogue());
        try (StressWorkers workers = new StressWorkers(progress)) {
            return new FleetStress(fleet, months, vendor, workers, detail).report(month.isPresent());
        }
    }

    private StressReport report(boolean withFreezes) {
        Fleet files = fleet.files();
        TestBeds beds = workers.run(() -> new TestBeds(
                fleet,
                SimulatedStart.of(files, vendor.catalogue(), months.tested()).assessment(),
                withFreezes));
        List<TestBed> testable = new ArrayList<>();
        List<StressReport.Subject> untested = new ArrayList<>();
        for (TestBed bed : workers.run(beds::all)) {
            refusal(bed, months, vendor.catalogue())
                    .ifPresentOrElse(why -> untested.add(writer.notTested(beds, bed, why)), () -> testable.add(bed));
        }
        FleetTrials trials = new FleetTrials(beds, months, vendor, workers);
        FleetTrials.Verdicts verdicts = trials.verdicts(testable);
        verdicts.late().forEach(bed -> untested.add(writer.notTested(beds, bed, StressText.STRESS_NO_TIME_LEFT.of())));
        Tried tried = afterVerdicts(trials, verdicts, beds);
        boolean wereTrialsCut = workers.isOutOfTime();

        List<SubjectResult> results = written(tried.trials());
        List<StressReport.Subject> subjects = withPictures(results);
        Optional<StressOmission> omitted = tried.missing()
                .map(part -> StressOmission.of(part, wereTrialsCut))
                .or(this::omittedEvidence);
        long worse = subjects.stream()
                .takeWhile(subject -> subject.stoppedByPatching() || subject.minutesAtRisk() == null)
                .count();
        subjects.addAll((int) worse, untested);
        List<SubjectResult> services =
                results.stream().filter(result -> !result.written().auxiliary()).toList();
        List<StressReport.ProposedGroup> proposed = workers.run(() -> ProposedGroups.of(beds.topology, fleet.down()));
        List<Diagnostic> warnings = warnings(files);
        return new StressReport(
                files.name(),
                months.tested().toString(),
                subjects,
                tried.missing().isPresent()
                        ? null
                        : StressYear.of(services, files.policy(), months.tested(), vendor.catalogue()),
                Diagnostic.messages(warnings),
                notes(files),
                !months.tested().equals(months.baseline()),
                proposed,
                serversWithoutService(subjects, proposed),
                tried.moves().written(),
                tried.moves().endangered(),
                omitted.orElse(null));
    }

    /// Runs the further stages that were requested, as far as the time lasts.
    private Tried afterVerdicts(FleetTrials trials, FleetTrials.Verdicts verdicts, TestBeds beds) {
        if (!verdicts.late().isEmpty()) {
            return new Tried(verdicts.trials(), MoveList.empty(), Optional.of(Part.VERDICTS));
        }
        boolean needsRemedies = detail != Detail.VERDICTS || workers.run(() -> summaryNeedsRemedies(verdicts, beds));
        Optional<FleetTrials.Remedies> remedies = needsRemedies ? trials.remedies(verdicts.trials()) : Optional.empty();
        if (remedies.isEmpty()) {
            return new Tried(verdicts.trials(), MoveList.empty(), Optional.of(Part.REMEDIES));
        }
        MoveList moves = remedies.get().moves();
        if (detail == Detail.VERDICTS) {
            return new Tried(remedies.get().trials(), moves, Optional.of(Part.FAULTY_UPDATES));
        }
        List<Trial> all = trials.withFaults(remedies.get().trials());
        boolean isWhole =
                all.stream().allMatch(trial -> trial.outcome().faults().isPresent());
        return new Tried(all, moves, isWhole ? Optional.empty() : Optional.of(Part.FAULTY_UPDATES));
    }

    /// A summary names the remedy of the only endangered service. It also counts the verdicts that assume something,
    /// and a remedy can replace the assumption of an anti-affinity rule. One service's moves depend on all others.
    private boolean summaryNeedsRemedies(FleetTrials.Verdicts verdicts, TestBeds beds) {
        List<Trial> failing = verdicts.trials().stream()
                .filter(trial -> !beds.isAuxiliary(trial.subject().bed()))
                .filter(trial -> trial.outcome().grid().night.obstacle.isEmpty())
                .filter(trial -> trial.outcome().grid().grade() != Grade.SURVIVES)
                .toList();
        long endangered = failing.stream()
                .filter(trial -> trial.outcome().grid().grade().isEndangered())
                .count();
        if (endangered == 1) {
            return true;
        }
        List<TestBed> assumingRule = failing.stream()
                .map(Trial::subject)
                .filter(new VerdictAssumptions(fleet)::isOnlyOfRule)
                .map(StressSubject::bed)
                .toList();
        return !assumingRule.isEmpty() && new ProposedMoves(beds).concernAny(assumingRule);
    }

    private Optional<StressOmission> omittedEvidence() {
        return detail == Detail.EVIDENCE && workers.isOutOfTime()
                ? Optional.of(StressOmission.of(Part.EVIDENCE, true))
                : Optional.empty();
    }

    private int serversWithoutService(List<StressReport.Subject> subjects, List<StressReport.ProposedGroup> proposed) {
        Set<String> members = new HashSet<>();
        subjects.stream().filter(subject -> !subject.auxiliary()).forEach(subject -> members.addAll(subject.members()));
        proposed.forEach(group -> members.addAll(group.members()));
        return fleet.files().machines().size() - members.size();
    }

    /// In the order of the trials. Those of one shape share their evidence.
    private List<SubjectResult> written(List<Trial> trials) {
        IdentityHashMap<SubjectTrials.Outcome, List<Trial>> byOutcome = new IdentityHashMap<>();
        trials.forEach(trial -> byOutcome
                .computeIfAbsent(trial.outcome(), absent -> new ArrayList<>())
                .add(trial));

        IdentityHashMap<StressSubject, SubjectResult> results = new IdentityHashMap<>();
        for (List<SubjectResult> alike : workers.map(
                List.copyOf(byOutcome.values()),
                group -> group.getFirst().subject().name(),
                PERCENT_BEFORE_PICTURES,
                this::writtenAlike)) {
            alike.forEach(result -> results.put(result.subject(), result));
        }
        return trials.stream().map(Trial::subject).map(results::get).toList();
    }

    private List<SubjectResult> writtenAlike(List<Trial> alike) {
        SubjectEvidence evidence = new SubjectEvidence(
                alike.getFirst().outcome(), vendor, () -> detail == Detail.EVIDENCE && !workers.isOutOfTime());
        List<SubjectResult> results = new ArrayList<>();
        for (Trial trial : alike) {
            StressWorkers.checkCancelled();
            results.add(writer.write(trial.subject(), trial.outcome(), evidence));
        }
        return results;
    }

    private List<StressReport.Subject> withPictures(List<SubjectResult> results) {
        int count = detail == Detail.EVIDENCE ? Math.min(results.size(), PICTURES_MAX) : 0;
        List<SubjectResult> drawn = results.subList(0, count);
        List<Scenario> firstStopped = drawn.stream()
                .map(SubjectResult::grid)
                .filter(FailureGrid::isStoppedByPatching)
                .limit(1)
                .map(grid -> Scenario.of(grid.night.scenario.start().fleet()))
                .toList();
        Optional<EndedScenario> wholeNight =
                workers.mapInTime(firstStopped, unnamed -> "", 0, this::wholeNight).stream()
                        .flatMap(Optional::stream)
                        .findFirst();
        List<StressReport.Subject> subjects = new ArrayList<>(
                workers.mapInTime(drawn, result -> result.written().name(), 100, result -> result.written()
                        .with(new SubjectPicture(result.subject().bed(), result.grid(), vendor).draw(wholeNight))));
        results.subList(subjects.size(), results.size()).forEach(result -> subjects.add(result.written()));
        return subjects;
    }

    /// A bed lacks the earlier rings, so its night can have another date than the plan's.
    private Optional<EndedScenario> wholeNight(Scenario ofBed) {
        if (fleet.files().machines().size() > WHOLE_NIGHT_MACHINES_MAX
                || fleet.files().policy().rings().size() == 1) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InMemoryScenario(
                            CheckedScenario.of(fleet.asScenario(ofBed), vendor.catalogue()), vendor.catalogue())
                    .run());
        } catch (FleetInvalid productWithoutUpdate) {
            return Optional.empty();
        }
    }

    private static Optional<Message> refusal(TestBed bed, StressMonths months, Catalogue catalogue) {
        if (bed.servers().size() > MACHINES_MAX) {
            return Optional.of(StressText.STRESS_TOO_LARGE.of(MACHINES_MAX));
        }
        if (bed.kind() == TestBed.Kind.GROUP) {
            GroupLimits limits = bed.ownGroup().limits();
            int members = bed.members().size();
            if (GroupNames.isOfDoubtfulCluster(bed.name()) && !limits.hasMinimum()) {
                return Optional.of(StressText.STRESS_DOUBTFUL.of());
            }
            if (members > 1 && limits.spare(members) == 0) {
                return Optional.of(StressText.STRESS_AT_MINIMUM.of(limits.needed(members), members));
            }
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

    /// The most harmful first.
    private static List<Message> notes(Fleet files) {
        List<Message> notes = new ArrayList<>();
        files.controllerDomains().sole().forEach(name -> notes.add(StressText.STRESS_ONLY_CONTROLLER.of(name)));
        List<Diagnostic> warnings = Assessment.sorted(files.diagnostics()).stream()
                .filter(warning -> warning.severity() != Severity.INFO)
                .toList();
        List<String> english = Language.EN.render(() -> WarningDigest.allKinds(warnings));
        List<String> german = Language.DE.render(() -> WarningDigest.allKinds(warnings));
        for (int i = 0; i < english.size(); i++) {
            notes.add(CommonText.BILINGUAL.of(english.get(i), german.get(i)));
        }
        return notes;
    }

    private static List<Diagnostic> warnings(Fleet files) {
        Stream<Diagnostic> soleControllers = files.controllerDomains().warning().stream();
        return Assessment.sorted(Stream.of(soleControllers, files.diagnostics().stream())
                .flatMap(some -> some)
                .toList());
    }
}
