package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the rollout engine in memory against seeded histories of everything that operators, machines and the vendor
/// can do ([Event]). The [Oracle] checks safety after every round and every slot request, and [Recovery] checks
/// progress at the end.
///
/// A failure prints a shortened history. `-Dseed=17` runs one seed, `-Dseeds=200` the first 200, and
/// `-Dhotfleet.all-seeds` runs 100,000. A seed's history changes with every new kind of event, so each fault that it
/// finds gets a directed test.
@Tag("seeds")
class RolloutModelTest {

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // 100,000 histories take longer than the default allows
    void noHistoryBreaksARule() {
        Long one = Long.getLong("seed");
        LongStream seeds = one != null
                ? LongStream.of(one)
                : LongStream.range(
                        0, Boolean.getBoolean("hotfleet.all-seeds") ? 100_000 : Integer.getInteger("seeds", 1_000));

        Optional<History> failing = seeds.parallel()
                .mapToObj(History::of)
                .filter(history -> history.run(MemoryFleetUnderTest::new).failure() != null)
                .findFirst();

        if (failing.isPresent()) {
            History shortest = failing.get().shortened(MemoryFleetUnderTest::new);
            throw shortest.error(shortest.run(MemoryFleetUnderTest::new));
        }
    }

    /// These have found faults. They show them only until a kind of event is added.
    @ParameterizedTest
    @ValueSource(
            longs = {
                259, 2591, 2759, 6133, 10_023, 15_503, 15_941, 20_747, 28_751, 33_274, 35_738, 36_931, 42_197, 49_652,
                61_310, 63_961, 65_854, 67_139, 69_846, 72_792, 75_092, 94_702
            })
    void aRareHistoryBreaksNoRule(long seed) {
        assertThat(History.of(seed).run(MemoryFleetUnderTest::new).failure()).isNull();
    }

    @Test
    void aSeedRepeatsItsHistory() {
        assertThat(History.of(1).trace(MemoryFleetUnderTest::new))
                .anyMatch(line -> line.contains("command for"))
                .isEqualTo(History.of(1).trace(MemoryFleetUnderTest::new));
    }
}
