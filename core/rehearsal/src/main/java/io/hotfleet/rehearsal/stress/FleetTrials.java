package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.stress.FailureGrid.Grade;
import io.hotfleet.rehearsal.stress.SubjectTrials.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Runs the trials of all subjects, once for each shape. The most important results come first, so that a caller can
/// stop after any stage.
///
/// 1. Each subject is tried as it is, which gives its verdict.
/// 2. Those that fail get the [ProposedMoves] of their participants.
/// 3. Each searches for its free remedy among those moves.
/// 4. The [MoveList] makes all moves of the remedies at once. If a service is then worse off than its own remedy
///    promised, the moves that caused it are dropped, and the search returns to step 2. Each round pins a further
///    guest, so there are at most as many as the fleet has guests.
/// 5. Each is tried with further machines and with faulty updates, the most endangered first.
final class FleetTrials {
    private static final int PERCENT_AFTER_GRIDS = 30;
    private static final int PERCENT_AFTER_REMEDIES = 45;
    private static final int PERCENT_AFTER_FAULTS = 90;

    private static final Comparator<FailureGrid> WORST_FIRST = Comparator.comparing(
                    (FailureGrid grid) -> !grid.night.isStoppedAlready())
            .thenComparing(grid -> !grid.isStoppedByPatching())
            .thenComparing(grid -> grid.minutesAtRisk().isPresent())
            .thenComparing(FailureGrid::grade, Comparator.reverseOrder())
            .thenComparingLong(grid -> -grid.minutesAtRisk().orElse(0L));

    private final TestBeds beds;
    private final StressMonths months;
    private final VendorData vendor;
    private final StressWorkers workers;
    private final FaultyTrials faultyTrials;
    private final Map<String, FailureGrid> gridsByShape = new HashMap<>();
    private final Map<String, Outcome> outcomesByShape = new HashMap<>();

    /// @param outcome the same instance for all subjects of one shape
    record Trial(StressSubject subject, Outcome outcome) {}

    /// @param trials the most endangered first
    /// @param late the beds for which the time did not suffice
    record Verdicts(List<Trial> trials, List<TestBed> late) {}

    record Remedies(List<Trial> trials, MoveList moves) {}

    /// Ends the search for remedies.
    private static final class SearchOutOfTime extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    FleetTrials(TestBeds beds, StressMonths months, VendorData vendor, StressWorkers workers) {
        this.beds = beds;
        this.months = months;
        this.vendor = vendor;
        this.workers = workers;
        this.faultyTrials = new FaultyTrials(months, vendor.catalogue());
    }

    Verdicts verdicts(List<TestBed> testable) {
        List<Optional<FailureGrid>> grids = grids(testable, PERCENT_AFTER_GRIDS);
        IdentityHashMap<FailureGrid, Outcome> outcomes = new IdentityHashMap<>();
        List<Trial> trials = new ArrayList<>();
        List<TestBed> late = new ArrayList<>();
        for (int i = 0; i < testable.size(); i++) {
            StressSubject subject = new StressSubject(beds, testable.get(i), List.of());
            grids.get(i)
                    .map(grid -> outcomes.computeIfAbsent(grid, absent -> Outcome.ofVerdict(subject, grid)))
                    .ifPresentOrElse(outcome -> trials.add(new Trial(subject, outcome)), () -> late.add(subject.bed()));
        }
        trials.sort(Comparator.comparing(trial -> trial.outcome().grid(), WORST_FIRST));
        return new Verdicts(trials, late);
    }

    /// Empty if the time runs out, because a move that was not tested with all others may harm a service.
    Optional<Remedies> remedies(List<Trial> verdicts) {
        ProposedMoves proposed = workers.run(() -> new ProposedMoves(beds));
        Set<String> pinned = new HashSet<>();
        try {
            while (true) {
                List<Trial> trials = withRemedies(workers.run(() -> withMoves(verdicts, proposed, pinned)));
                MoveList moves =
                        MoveList.tested(trials, beds, workers, moved -> all(grids(moved, PERCENT_AFTER_REMEDIES)));
                if (!pinned.addAll(moves.harmfulGuests())) {
                    return Optional.of(new Remedies(trials, moves));
                }
            }
        } catch (SearchOutOfTime unfinished) {
            return Optional.empty();
        }
    }

    /// If the time runs out, the last trials stay as they are.
    List<Trial> withFaults(List<Trial> remedied) {
        IdentityHashMap<Outcome, Outcome> extended = new IdentityHashMap<>();
        List<Outcome> distinct = new ArrayList<>();
        for (Trial trial : remedied) {
            if (extended.put(trial.outcome(), trial.outcome()) == null) {
                distinct.add(trial.outcome());
            }
        }
        List<Outcome> results = workers.mapInTime(
                distinct, outcome -> outcome.tried().name(), PERCENT_AFTER_FAULTS, outcome -> trialsOf(
                                outcome.tried(), outcome.grid())
                        .withFaults(outcome));
        for (int i = 0; i < results.size(); i++) {
            extended.put(distinct.get(i), results.get(i));
        }
        return remedied.stream()
                .map(trial -> new Trial(trial.subject(), Objects.requireNonNull(extended.get(trial.outcome()))))
                .toList();
    }

    private List<StressSubject> withMoves(List<Trial> verdicts, ProposedMoves proposed, Set<String> pinned) {
        List<StressSubject> subjects = new ArrayList<>();
        for (Trial one : verdicts) {
            StressWorkers.checkCancelled();
            TestBed bed = one.subject().bed();
            List<GuestMove> moves = one.outcome().grid().grade() == Grade.SURVIVES
                    ? List.of()
                    : proposed.of(bed).stream()
                            .filter(move -> !pinned.contains(move.guest()))
                            .toList();
            subjects.add(new StressSubject(beds, bed, moves));
        }
        return subjects;
    }

    private List<Optional<FailureGrid>> grids(List<TestBed> all, int untilPercent) {
        List<String> shapes = workers.map(all, TestBed::name, 0, bed -> BedText.shape(bed, months.tested()));
        return oncePerShape(
                all,
                shapes,
                gridsByShape,
                missing -> workers.mapInTime(
                        missing,
                        TestBed::name,
                        untilPercent,
                        bed -> FailureGrid.of(new PatchNight(bed, months.tested(), vendor))));
    }

    private List<Trial> withRemedies(List<StressSubject> subjects) {
        List<String> shapes = workers.map(subjects, StressSubject::name, 0, subject -> subject.shape(months.tested()));
        List<Outcome> outcomes = all(oncePerShape(
                subjects,
                shapes,
                outcomesByShape,
                missing -> workers.mapInTime(missing, StressSubject::name, PERCENT_AFTER_REMEDIES, this::outcome)));
        return IntStream.range(0, subjects.size())
                .mapToObj(index -> new Trial(subjects.get(index), outcomes.get(index)))
                .toList();
    }

    /// The search compares machines by their names, so it needs the grid of the subject's own bed.
    private Outcome outcome(StressSubject subject) {
        FailureGrid alike = Objects.requireNonNull(gridsByShape.get(BedText.shape(subject.bed(), months.tested())));
        FailureGrid own = alike.night.bed.equals(subject.bed())
                ? alike
                : FailureGrid.of(new PatchNight(subject.bed(), months.tested(), vendor));
        return trialsOf(subject, own).withRemedies();
    }

    private SubjectTrials trialsOf(StressSubject subject, FailureGrid own) {
        return new SubjectTrials(subject, own, months, vendor, faultyTrials);
    }

    private static <R> List<R> all(List<Optional<R>> results) {
        return results.stream()
                .map(result -> result.orElseThrow(SearchOutOfTime::new))
                .toList();
    }

    /// @param work is given the first item of each shape that is not known yet, and may omit the last results
    private static <T, R> List<Optional<R>> oncePerShape(
            List<T> items, List<String> shapes, Map<String, R> known, Function<List<T>, List<R>> work) {
        Map<String, T> missing = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++) {
            if (!known.containsKey(shapes.get(i))) {
                missing.putIfAbsent(shapes.get(i), items.get(i));
            }
        }
        List<R> results = work.apply(List.copyOf(missing.values()));
        List<String> missingShapes = List.copyOf(missing.keySet());
        for (int i = 0; i < results.size(); i++) {
            known.put(missingShapes.get(i), results.get(i));
        }
        return shapes.stream()
                .map(shape -> Optional.ofNullable(known.get(shape)))
                .toList();
    }
}
