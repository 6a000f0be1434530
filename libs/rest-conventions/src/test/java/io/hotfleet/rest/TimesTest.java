package io.hotfleet.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    @ParameterizedTest
    @ValueSource(strings = {"2024-02-29T23:59:59Z", "2025-12-31T20:00:00Z", "2025-01-01T00:00:00Z"})
    void whatIsReadByHandIsWhatTheLibraryReadsWhicheverCharacterIsAnother(String usual) {
        for (int place = 0; place < usual.length(); place++) {
            for (char other : "0123456789+-:.TZtz \u0663".toCharArray()) {
                String text = usual.substring(0, place) + other + usual.substring(place + 1);

                assertThat(read(Times::parse, text)).as(text).isEqualTo(read(Instant::parse, text));
            }
        }
    }

    private static Optional<Instant> read(Function<String, Instant> parser, String text) {
        try {
            return Optional.of(parser.apply(text));
        } catch (DateTimeException refused) {
            return Optional.empty();
        }
    }
}
