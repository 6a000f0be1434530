package io.hotfleet.planner.model;

import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the histories of [RolloutModelTest] with steps that fail, come late or never come. All of its oracles apply,
/// and so does the [StepOracle]. `-Dseed=17` runs one seed, and `-Dseeds=50 -Dfrom=200` runs 50 from seed 200 on.
@Tag("seeds")
class StepModelTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 100 : 15;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noHistoryWithStepsBreaksARule() {
        check((seed, coverage) -> StepHistories.general(seed, store(seed), coverage));
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noMonthOfAVirtualEstateWithStepsBreaksARule() {
        check((seed, coverage) -> StepHistories.ofHosts(seed, store(seed), coverage));
    }

    private static void check(BiConsumer<Long, Coverage> history) {
        Coverage all = new Coverage();
        seeds().parallel().forEach(seed -> {
            Coverage own = new Coverage();
            history.accept(seed, own);
            all.add(own);
        });
        all.check(Coverage.Rule.OF_STEPS);
    }

    private static FleetUnderTest.Factory store(long seed) {
        return new Dice(31 * seed + 17).oneIn(4) ? MemoryFleetUnderTest::limited : MemoryFleetUnderTest::hurrying;
    }

    private static LongStream seeds() {
        Long one = Long.getLong("seed");
        long first = Long.getLong("from", 0);
        int count = Boolean.getBoolean("hotfleet.all-seeds") ? 10_000 : Integer.getInteger("seeds", SEEDS);
        return one != null ? LongStream.of(one) : LongStream.range(first, first + count);
    }
}
