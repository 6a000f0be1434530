package io.hotfleet.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.validation.constraints.Size;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Bodies that have no end: each is refused long before a memory is full.
class StrictJsonTest {
    /// Says the same for ever.
    private static final class Endless extends InputStream {
        private final byte[] begin;
        private final byte[] again;
        private long read;

        Endless(String begin, String again) {
            this.begin = begin.getBytes(StandardCharsets.UTF_8);
            this.again = again.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public int read() {
            long at = read++;
            return at < begin.length ? begin[(int) at] : again[(int) ((at - begin.length) % again.length)];
        }
    }

    static Stream<Arguments> endless() {
        return Stream.of(
                argumentSet("a batch", "[", "{},", 20_000),
                argumentSet("a batch in a field", "{\"items\": [", "{},", 20_000),
                argumentSet("an array deeper inside", "{\"rest\": {\"a\": [", "[],", 2_000_000),
                argumentSet("an object's fields", "{\"rest\": {\"a\": 1", ",\"b\": 1", 2_000_000),
                argumentSet("levels", "{\"rest\": ", "[", 20_000),
                argumentSet("a text", "{\"rest\": \"", "a", 3_000_000),
                argumentSet("a field's name", "{\"", "a", 20_000),
                argumentSet("a number", "{\"rest\": 1", "1", 3_000_000),
                argumentSet("blanks", "", " ", 5_000_000));
    }

    @ParameterizedTest
    @MethodSource("endless")
    void whatHasNoEndIsRefusedEarly(String begin, String again, long bytesMax) {
        Endless body = new Endless(begin, again);

        ProblemException refused =
                catchThrowableOfType(ProblemException.class, () -> StrictJson.read(body, JsonNode.class));

        assertThat(refused.type()).isIn(ProblemType.TOO_LARGE, ProblemType.BAD_JSON);
        assertThat(body.read).isLessThan(bytesMax);
    }

    @Test
    void theItemAfterTheLastOneIsRefused() {
        assertThat(StrictJson.read(items(1_000), JsonNode.class).get("items")).hasSize(1_000);

        ProblemException refused =
                catchThrowableOfType(ProblemException.class, () -> StrictJson.read(items(1_001), JsonNode.class));

        assertThat(refused.type()).isEqualTo(ProblemType.TOO_LARGE);
    }

    /// A cluster has many nodes, and a batch many clusters.
    @Test
    void whatItemsHoldIsNotCountedAsItems() {
        String cluster = IntStream.range(0, 64).mapToObj(Integer::toString).collect(Collectors.joining(",", "[", "]"));
        String body = IntStream.range(0, 1_000).mapToObj(_ -> cluster).collect(Collectors.joining(",", "[", "]"));

        JsonNode read = StrictJson.read(bytes(body), JsonNode.class);

        assertThat(read).hasSize(1_000);
    }

    private static InputStream items(int number) {
        return bytes("{\"items\": [{}" + ",{}".repeat(number - 1) + "]}");
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    record Texts(
            String usual,
            List<String> many,
            @Size(max = 5_000) String own) {}

    @Test
    void everyTextHasALimit() {
        assertThat(texts("{'usual': '%s'}", 4_096).usual()).hasSize(4_096);
        assertThat(texts("{'own': '%s'}", 4_097).own()).hasSize(4_097);
        assertThatThrownBy(() -> texts("{'usual': '%s'}", 4_097)).hasMessageStartingWith("/usual: has more than 4");
        assertThatThrownBy(() -> texts("{'many': ['%s']}", 4_097)).hasMessageStartingWith("/many/0: has more than 4");
    }

    private static Texts texts(String body, int characters) {
        String json = body.replace('\'', '"').formatted("a".repeat(characters));
        return StrictJson.read(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)), Texts.class);
    }
}
