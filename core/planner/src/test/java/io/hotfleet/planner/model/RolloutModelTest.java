package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the rollout engine in memory against seeded histories of everything that operators, machines and the vendor
/// can do ([Event]). The [Oracle] checks safety after every round and every slot request, and [Recovery] checks
/// progress at the end.
///
/// A failure prints a shortened history. `-Dseed=17` runs one seed, and `-Dseeds=50 -Dfrom=200` runs 50 from seed 200
/// on. CI runs 1,000, and `-Dhotfleet.all-seeds` runs 100,000. The test also fails if the [Coverage] shows that a rule
/// is judged too rarely. A seed's history changes with every new kind of event, so never pin one: write each fault that
/// it finds as a story in the package `live`.
@Tag("seeds")
class RolloutModelTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 1_000 : 30;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // 100,000 histories take longer than the default allows
    void noHistoryBreaksARule() {
        Coverage coverage = new Coverage();
        OptionalLong failing = seeds().parallel()
                .filter(seed -> {
                    History.Run run = History.of(seed).run(store(seed));
                    coverage.add(run.world().coverage);
                    return run.failure() != null;
                })
                .findFirst();

        if (failing.isPresent()) {
            FleetUnderTest.Factory store = store(failing.getAsLong());
            History shortest = History.of(failing.getAsLong()).shortened(store);
            throw shortest.error(shortest.run(store));
        }
        coverage.check(Coverage.Rule.GENERAL);
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noMonthOfAVirtualEstateBreaksARule() {
        Coverage coverage = new Coverage();
        seeds().parallel().forEach(seed -> {
            HostHistory history = new HostHistory(seed);
            history.trace(store(seed));
            coverage.add(history.coverage());
        });
        coverage.check(Coverage.Rule.OF_HOSTS);
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noMonthOfAnApplicationBreaksARule() {
        Coverage coverage = new Coverage();
        seeds().parallel().forEach(seed -> {
            ApplicationHistory history = new ApplicationHistory(seed);
            history.trace(store(seed));
            coverage.add(history.coverage());
        });
        coverage.check(Coverage.Rule.OF_APPLICATIONS);
    }

    @Test
    void aSeedRepeatsItsHistory() {
        assertThat(History.of(1).trace(MemoryFleetUnderTest::new))
                .anyMatch(line -> line.contains("command for"))
                .isEqualTo(History.of(1).trace(MemoryFleetUnderTest::new));
    }

    private static LongStream seeds() {
        Long one = Long.getLong("seed");
        long first = Long.getLong("from", 0);
        int count = Boolean.getBoolean("hotfleet.all-seeds") ? 100_000 : Integer.getInteger("seeds", SEEDS);
        return one != null ? LongStream.of(one) : LongStream.range(first, first + count);
    }

    /// In some histories, a round decides only a few units, as in a large fleet. Others check the rounds that a
    /// simulation omits.
    static FleetUnderTest.Factory store(long seed) {
        Dice dice = new Dice(31 * seed + 17);
        if (dice.oneIn(4)) {
            return MemoryFleetUnderTest::limited;
        }
        return dice.oneIn(5) ? MemoryFleetUnderTest::checkingOmittedRounds : MemoryFleetUnderTest::new;
    }
}
