package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Policy;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The soaks that a policy omits, on seeded fleets with monthly and short windows. The checks know nothing of how a
/// soak shrinks: they compare with a policy without soaks, and count a machine's windows.
///
/// `-Dseed=17` runs one seed, and `-Dseeds=2000` the first 2,000.
@Tag("seeds")
class DefaultsModelTest {
    private static final int DAY = 1_440;

    @Test
    void theDefaultsCostNoMachineItsMonth() {
        forEachSeed(seed -> {
            DefaultMonth plain = new DefaultMonth(seed, FleetStory.policy()).run(false);
            DefaultMonth careful = new DefaultMonth(seed, Policy.DEFAULT).run(false);

            assertThat(careful.placesUsed()).as(() -> story(seed, careful)).containsAll(plain.placesUsed());
        });
    }

    @Test
    void aMachineWithWindowsToSpareWaitsADayForItsPilots() {
        forEachSeed(seed -> {
            DefaultMonth month = new DefaultMonth(seed, Policy.DEFAULT).run(false);
            List<String> pilots = month.ring(0);
            long soaked = pilots.stream()
                            .filter(month.updated::containsKey)
                            .mapToLong(month.updated::get)
                            .min()
                            .orElse(0)
                    + DAY;

            month.commanded.forEach((machine, minute) -> {
                if (!pilots.contains(machine) && minute < soaked) {
                    assertThat(month.openingsAfter(machine, minute))
                            .as(() -> machine + " " + story(seed, month))
                            .isLessThan(month.turns.get(machine));
                }
            });
        });
    }

    @Test
    void aCrashStaysWithThePilotsUnlessWaitingForThemCostsTheMonth() {
        forEachSeed(seed -> {
            DefaultMonth month = new DefaultMonth(seed, Policy.DEFAULT).run(true);
            List<String> pilots = month.ring(0);

            month.commanded.forEach((machine, minute) -> {
                if (!pilots.isEmpty() && !pilots.contains(machine)) {
                    assertThat(month.openingsAfter(machine, minute))
                            .as(() -> machine + " " + story(seed, month))
                            .isLessThan(month.turns.get(machine));
                }
            });
        });
    }

    private static void forEachSeed(LongConsumer check) {
        Long one = Long.getLong("seed");
        int seeds = Integer.getInteger("seeds", Boolean.getBoolean("thorough") ? 300 : 30);
        (one == null ? LongStream.range(0, seeds) : LongStream.of(one))
                .parallel()
                .forEach(check);
    }

    private static String story(long seed, DefaultMonth month) {
        return "-Dseed=%d, pilots %s%n%s".formatted(seed, month.ring(0), String.join("\n", month.log));
    }
}
