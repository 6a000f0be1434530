package io.hotfleet.planner.model;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The outage figures agree with a plain count. `-Dseed=17` runs one seed, and `-Dseeds=1000` more of them.
class OutageModelTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 40 : 5;

    static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one == null ? LongStream.range(0, Integer.getInteger("seeds", SEEDS)) : LongStream.of(one);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void reportsInAnyOrderGiveThePlainCount(long seed) {
        new RandomOutages(seed).assertLiveFigures(MemoryFleetUnderTest::new);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void outagesInAnyOrderGiveThePlainCount(long seed) {
        new RandomOutages(seed).assertFleetFigures();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {51, 105})
    void nodeThatJoinsThePoolWithoutQuorumStaysCurrentWhenItFailsNext(long seed) {
        new RandomOutages(seed).assertFleetFigures();
    }
}
