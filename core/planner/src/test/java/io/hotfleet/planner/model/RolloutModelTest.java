package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the rollout engine in memory against seeded histories of everything that operators, machines and the vendor
/// can do ([Event]). The [Oracle] checks safety after every round and every slot request, and [Recovery] checks
/// progress at the end.
///
/// A failure prints a shortened history. `-Dseed=17` runs one seed, `-Dseeds=50` the first 50, CI runs 1,000, and
/// `-Dhotfleet.all-seeds` runs 100,000. A seed's history changes with every new kind of event, so each fault that it
/// finds gets a directed test.
@Tag("seeds")
class RolloutModelTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 1_000 : 30;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // 100,000 histories take longer than the default allows
    void noHistoryBreaksARule() {
        Optional<History> failing = seeds().parallel()
                .mapToObj(History::of)
                .filter(history -> history.run(MemoryFleetUnderTest::new).failure() != null)
                .findFirst();

        if (failing.isPresent()) {
            History shortest = failing.get().shortened(MemoryFleetUnderTest::new);
            throw shortest.error(shortest.run(MemoryFleetUnderTest::new));
        }
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noMonthOfAVirtualEstateBreaksARule() {
        seeds().parallel().forEach(seed -> new HostHistory(seed).trace(MemoryFleetUnderTest::new));
    }

    @Test
    void aSeedRepeatsItsHistory() {
        assertThat(History.of(1).trace(MemoryFleetUnderTest::new))
                .anyMatch(line -> line.contains("command for"))
                .isEqualTo(History.of(1).trace(MemoryFleetUnderTest::new));
    }

    private static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one != null
                ? LongStream.of(one)
                : LongStream.range(
                        0, Boolean.getBoolean("hotfleet.all-seeds") ? 100_000 : Integer.getInteger("seeds", SEEDS));
    }
}
