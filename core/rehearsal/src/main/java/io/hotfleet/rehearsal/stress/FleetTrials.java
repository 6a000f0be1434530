package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.stress.FailureGrid.Grade;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Runs the trials of all subjects, once for each shape.
///
/// 1. Each subject is tried as it is.
/// 2. Those that fail get the [ProposedMoves] of their participants.
/// 3. Each searches for its remedy among those moves.
/// 4. The [MoveList] makes all moves of the remedies at once. If a service is then worse off than its own remedy
///    promised, the moves that caused it are dropped, and the search returns to step 2. Each round pins a further
///    guest, so there are at most as many as the fleet has guests.
final class FleetTrials {
    private static final int PERCENT_AFTER_GRIDS = 30;
    private static final int PERCENT_AFTER_REMEDIES = 90;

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
    private final Map<String, SubjectTrials.Outcome> outcomesByShape = new HashMap<>();

    /// @param outcome the same instance for all subjects of one shape
    record Trial(StressSubject subject, SubjectTrials.Outcome outcome) {}

    /// @param trials the most endangered first
    record Result(List<Trial> trials, MoveList moves) {}

    /// @param grid of a bed of the same shape
    private record GradedBed(TestBed bed, FailureGrid grid) {}

    FleetTrials(TestBeds beds, StressMonths months, VendorData vendor, StressWorkers workers) {
        this.beds = beds;
        this.months = months;
        this.vendor = vendor;
        this.workers = workers;
        this.faultyTrials = new FaultyTrials(months, vendor.catalogue());
    }

    Result run(List<TestBed> testable) {
        List<FailureGrid> grids = grids(testable, PERCENT_AFTER_GRIDS);
        List<GradedBed> graded = IntStream.range(0, testable.size())
                .mapToObj(index -> new GradedBed(testable.get(index), grids.get(index)))
                .sorted(Comparator.comparing(GradedBed::grid, WORST_FIRST))
                .toList();

        ProposedMoves proposed = workers.run(() -> new ProposedMoves(beds));
        Set<String> pinned = new HashSet<>();
        while (true) {
            List<Trial> trials = trials(workers.run(() -> withMoves(graded, proposed, pinned)));
            MoveList moves = MoveList.tested(trials, beds, workers, moved -> grids(moved, PERCENT_AFTER_REMEDIES));
            if (!pinned.addAll(moves.harmfulGuests())) {
                return new Result(trials, moves);
            }
        }
    }

    private List<StressSubject> withMoves(List<GradedBed> graded, ProposedMoves proposed, Set<String> pinned) {
        List<StressSubject> subjects = new ArrayList<>();
        for (GradedBed one : graded) {
            StressWorkers.checkCancelled();
            List<GuestMove> moves = one.grid().grade() == Grade.SURVIVES
                    ? List.of()
                    : proposed.of(one.bed()).stream()
                            .filter(move -> !pinned.contains(move.guest()))
                            .toList();
            subjects.add(new StressSubject(beds, one.bed(), moves));
        }
        return subjects;
    }

    private List<FailureGrid> grids(List<TestBed> all, int untilPercent) {
        List<String> shapes = workers.map(all, TestBed::name, 0, bed -> BedText.shape(bed, months.tested()));
        return oncePerShape(
                all,
                shapes,
                gridsByShape,
                missing -> workers.map(
                        missing,
                        TestBed::name,
                        untilPercent,
                        bed -> FailureGrid.of(new PatchNight(bed, months.tested(), vendor))));
    }

    private List<Trial> trials(List<StressSubject> subjects) {
        List<String> shapes = workers.map(subjects, StressSubject::name, 0, subject -> subject.shape(months.tested()));
        List<SubjectTrials.Outcome> outcomes = oncePerShape(
                subjects,
                shapes,
                outcomesByShape,
                missing -> workers.map(missing, StressSubject::name, PERCENT_AFTER_REMEDIES, this::outcome));
        return IntStream.range(0, subjects.size())
                .mapToObj(index -> new Trial(subjects.get(index), outcomes.get(index)))
                .toList();
    }

    /// The search compares machines by their names, so it needs the grid of the subject's own bed.
    private SubjectTrials.Outcome outcome(StressSubject subject) {
        FailureGrid alike = Objects.requireNonNull(gridsByShape.get(BedText.shape(subject.bed(), months.tested())));
        FailureGrid own = alike.night.bed.equals(subject.bed())
                ? alike
                : FailureGrid.of(new PatchNight(subject.bed(), months.tested(), vendor));
        return new SubjectTrials(subject, own, months, vendor, faultyTrials).run();
    }

    /// @param work is given the first item of each shape that is not known yet
    private static <T, R> List<R> oncePerShape(
            List<T> items, List<String> shapes, Map<String, R> known, Function<List<T>, List<R>> work) {
        Map<String, T> missing = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++) {
            if (!known.containsKey(shapes.get(i))) {
                missing.putIfAbsent(shapes.get(i), items.get(i));
            }
        }
        List<R> results = work.apply(List.copyOf(missing.values()));
        int next = 0;
        for (String shape : missing.keySet()) {
            known.put(shape, results.get(next++));
        }
        return shapes.stream()
                .map(shape -> Objects.requireNonNull(known.get(shape)))
                .toList();
    }
}
