package io.hotfleet.console.administration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuditListTest {
    private static final int HEAD = 3_000;
    private static final int PAGE = 7;

    @ParameterizedTest
    @ValueSource(ints = {1, 13, 997, HEAD + 1})
    void aFilteredTrailIsReadBackwardsWithoutGapsOrRepetitions(int everyNthMatches) {
        List<Long> matching = LongStream.rangeClosed(1, HEAD)
                .filter(number -> number % everyNthMatches == 0)
                .boxed()
                .toList();
        LongFunction<Page<AuditEntry>> pages = after -> {
            List<Long> later =
                    matching.stream().filter(number -> number > after).toList();
            return new Page<>(
                    later.stream()
                            .limit(PAGE)
                            .map(number -> new AuditEntry(number, "", NullNode.getInstance()))
                            .toList(),
                    later.size() > PAGE ? "more" : null);
        };
        List<Long> read = new ArrayList<>();

        NewestFirst trail = new NewestFirst(HEAD, pages);
        while (trail.peek() != null) {
            read.add(trail.take().number());
            if (read.size() % 50 == 0) {
                trail = new NewestFirst(trail.position(), pages);
            }
        }

        assertThat(read).isEqualTo(matching.reversed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PUT /api/v1/fleets/lab/holds/pause | PUT.holds | pause
        DELETE /api/v1/fleets/lab | DELETE | ''
        POST /api/v1/fleets/lab/rollouts/2026-11-x/updates/KB1/undo | POST.rollouts.updates.undo | 2026-11-x, KB1
        DELETE /api/v1/releases/windows-server-2025/KB1 | DELETE.releases | windows-server-2025, KB1
        """)
    void aRouteHasAKindAndASubject(String operation, String kind, String subject) throws IOException {
        AuditLine line = line("{\"operation\": \"%s\"}".formatted(operation));

        assertThat(line.kind()).isEqualTo(kind);
        assertThat(line.subject()).isEqualTo(subject);
    }

    @Test
    void onlyTheValuesThatDifferAreShown() throws IOException {
        AuditLine line = line("""
            {"changes": [{"key": "audit", "before": {"ring": "test", "reason": "a"}, "after": {"ring": "test", "reason": "b"}},
                         {"key": "new", "before": null, "after": {"until": null, "reason": "c"}}]}""");

        assertThat(line.values())
                .containsExactly(
                        new AuditLine.Value("audit › reason", "a", "b"), new AuditLine.Value("new › reason", "", "c"));
    }

    private static AuditLine line(String event) throws IOException {
        return new AuditLine(
                "patch-service",
                new AuditEntry(1, "", JsonMapper.builder().build().readTree(event)),
                List.of());
    }
}
