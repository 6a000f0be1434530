package io.hotfleet.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.grid.KeptFile;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadingLimitTest {
    private static final String TABLE = IntStream.range(0, 5_000)
            .mapToObj(row -> "srv" + row + ",Windows Server 2019\n")
            .collect(Collectors.joining("", "Name,OS\n", ""));

    @Test
    void readingEndsWithItsConnectionAlsoIfTheTableIsAlreadyParsed() {
        AtomicInteger checksLeft = new AtomicInteger(Integer.MAX_VALUE);
        List<Source> files =
                KeptFile.all(limited(TABLE, new ReadingLimit(() -> checksLeft.decrementAndGet() < 0, () -> 0)));
        assertThat(FleetReader.read(files).machines()).hasSize(5_000);

        checksLeft.set(3);

        assertThatThrownBy(() -> FleetReader.read(files)).hasMessageContaining("connection ended");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Name,OS\nsrv1,Windows Server 2019", "[{\"CSName\": \"srv1\", \"HotFixID\": \"KB5066836\"}]"})
    void deadlineBeginsWithTheFirstReading(String file) {
        AtomicLong nanos = new AtomicLong();
        List<Source> files = limited(file, new ReadingLimit(() -> false, nanos::get));
        nanos.addAndGet(ReadingLimit.TIME_MAX.toNanos() * 2);
        assertThat(FleetReader.read(files).machines()).hasSize(1);

        nanos.addAndGet(ReadingLimit.TIME_MAX.toNanos() + 1);

        assertThatThrownBy(() -> FleetReader.read(files)).hasMessageContaining("not read within 5 minutes");
    }

    private static List<Source> limited(String text, ReadingLimit limit) {
        return List.of(new Source(
                "servers.txt", limit.limited(() -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))));
    }
}
