package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkEntryTest {
    @ParameterizedTest(name = "{0} machines and {1} more at each of 12 looks: {2} turns")
    @CsvSource({"1000, 1000, 12", "500000, 0, 12", "500000, 1, 12", "500000, 1000, 1", "20000, 100, 2"})
    void onlyALargeFleetThatGrowsFastMissesTurnsAndNotAll(int machines, int more, int turns) {
        BulkEntry entry = new BulkEntry();

        long had = IntStream.range(0, 12)
                .filter(look -> !entry.goesOn(1, machines + look * more))
                .count();

        assertThat(had).isEqualTo(turns);
    }
}
