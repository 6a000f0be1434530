package io.hotfleet.planner.model;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Seeded choices. Each event has its own, so that removing one event from a history changes the others little.
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    /// A stream for one feature of a history, so that adding the feature leaves the histories without it as they are.
    static Dice forFeature(long seed, Enum<?> feature) {
        return new Dice(new Dice(seed).seed() + feature.name().hashCode());
    }

    long seed() {
        return random.nextLong();
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    int of(int... choices) {
        return choices[below(choices.length)];
    }

    <T> T pick(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /// The first one that fits, from a random position on.
    <T> Optional<T> find(List<T> all, Predicate<T> fits) {
        int from = (int) (random.nextDouble() * all.size());
        return IntStream.range(0, all.size())
                .mapToObj(i -> all.get((from + i) % all.size()))
                .filter(fits)
                .findFirst();
    }
}
