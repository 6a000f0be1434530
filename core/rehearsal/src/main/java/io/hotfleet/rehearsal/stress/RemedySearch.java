package io.hotfleet.rehearsal.stress;

import io.hotfleet.rehearsal.stress.FailureGrid.Grade;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Finds the smallest free remedy against single failures, and what further machines would add to it.
///
/// Changes often help only together, so it begins with all free ones, and then drops each that is not needed, the
/// dearest first. Every step is judged by a new night and grid.
final class RemedySearch {
    private final Comparator<FailureGrid> byVerdict =
            Comparator.comparing(FailureGrid::grade).thenComparingLong(this::singlePoints);
    /// A setting is also worth changing if it only shortens the risk.
    private final Comparator<FailureGrid> byRisk =
            byVerdict.thenComparingLong(grid -> grid.minutesAtRisk().orElse(Long.MAX_VALUE));

    private final StressSubject subject;
    private final FailureGrid before;
    private final Function<TestBed, PatchNight> nights;
    private final List<String> untriedLocations;
    private final Map<TestBed, FailureGrid> grids = new HashMap<>();

    /// A remedy in a form that applies to every subject of one shape.
    ///
    /// @param moves their positions among the subject's
    record Recipe(List<Integer> moves, List<UnaryOperator<Remedy>> changes) {
        static final Recipe NONE = new Recipe(List.of(), List.of());

        Remedy applyTo(StressSubject subject) {
            Remedy remedy = Remedy.moving(subject, movesOf(subject));
            for (UnaryOperator<Remedy> change : changes) {
                remedy = change.apply(remedy);
            }
            return remedy;
        }

        List<GuestMove> movesOf(StressSubject subject) {
            return moves.stream().map(subject.moves()::get).toList();
        }

        Recipe plus(UnaryOperator<Remedy> change) {
            return new Recipe(moves, TestBed.union(changes, List.of(change)));
        }
    }

    /// @param left the result with it
    record Cure<T>(Recipe recipe, T left) {}

    RemedySearch(StressSubject subject, FailureGrid before, Function<TestBed, PatchNight> nights) {
        this.subject = subject;
        this.before = before;
        this.nights = nights;
        this.untriedLocations =
                subject.untriedLocations().stream().map(TestBed.Domain::name).toList();
        grids.put(subject.bed(), before);
    }

    Optional<Cure<FailureGrid>> free() {
        if (before.grade() == Grade.SURVIVES) {
            return Optional.empty();
        }
        Recipe best = new Recipe(promisingMoves(), Remedy.FREE);
        if (result(best).hasDangerousOverlap() && result(best).grade() == Grade.FAILS_DURING_PATCHING) {
            best = better(best.plus(Remedy::hostsFirst), best, byVerdict);
        }
        if (result(best).grade() == Grade.FAILS_DURING_PATCHING) {
            best = better(best.plus(Remedy::fewerAtOnce), best, byVerdict);
        }
        for (Integer move : best.moves().reversed()) {
            best = better(best, new Recipe(without(best.moves(), move), best.changes()), byVerdict);
        }
        for (UnaryOperator<Remedy> change : Remedy.FREE.reversed()) {
            best = better(best, new Recipe(best.moves(), without(best.changes(), change)), byRisk);
        }
        return byRisk.compare(result(best), before) < 0
                ? Optional.of(new Cure<>(best, result(best)))
                : Optional.empty();
    }

    /// The free remedy, and as its last step the fewest machines that give the best verdict.
    Optional<Cure<FailureGrid>> withMachines(Optional<Cure<FailureGrid>> found) {
        found.ifPresent(cure -> grids.put(cure.recipe().applyTo(subject).bed(), cure.left()));
        Recipe free = found.map(Cure::recipe).orElse(Recipe.NONE);
        Recipe best = free;
        for (UnaryOperator<Remedy> addition : Additions.ALL) {
            if (result(best).grade() != Grade.SURVIVES
                    && before.weakness(subject.bed()).isPresent()) {
                best = better(free.plus(addition), best, byVerdict);
            }
        }
        return best.equals(free) ? Optional.empty() : Optional.of(new Cure<>(best, result(best)));
    }

    /// A place that may be no host is left only if its failure stops the subject at any time.
    private List<Integer> promisingMoves() {
        return IntStream.range(0, subject.moves().size())
                .filter(index -> {
                    TestBed.Domain from = subject.moves().get(index).from();
                    return from.type() == TestBed.Domain.Type.HOST
                            || before.whenQuiet().contains(new SingleFailure(SingleFailure.Kind.DOMAIN, from.name()));
                })
                .boxed()
                .toList();
    }

    /// A site that is tried only after a move out of it would have stopped the subject before the move too.
    private long singlePoints(FailureGrid grid) {
        return grid.whenQuiet().stream()
                .filter(failure -> !untriedLocations.contains(failure.target()))
                .count();
    }

    private Recipe better(Recipe dearer, Recipe cheaper, Comparator<FailureGrid> order) {
        return order.compare(result(dearer), result(cheaper)) < 0 ? dearer : cheaper;
    }

    /// A remedy gains nothing if it leaves a further machine unpatched, or patching alone stops the subject.
    private FailureGrid result(Recipe recipe) {
        return grids.computeIfAbsent(recipe.applyTo(subject).bed(), bed -> {
            PatchNight night = nights.apply(bed);
            boolean isSound = night.obstacle.isEmpty() && night.ownLosses.isEmpty() && !night.delaysAnyOf(before.night);
            return isSound ? FailureGrid.of(night) : before;
        });
    }

    private static <T> List<T> without(List<T> items, T item) {
        return items.stream().filter(other -> !other.equals(item)).toList();
    }
}
