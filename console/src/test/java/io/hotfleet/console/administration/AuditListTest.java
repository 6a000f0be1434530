package io.hotfleet.console.administration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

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
                .extracting(
                        StoredValue::subject,
                        StoredValue::field,
                        one -> one.before().items(),
                        one -> one.after().items())
                .containsExactly(
                        tuple("audit", "reason", List.of("a"), List.of("b")),
                        tuple("new", "reason", List.of(), List.of("c")));
    }

    @Test
    void generatedIdsAndTechnicalValuesAreLeftToTheDownload() throws IOException {
        AuditLine line = line("""
            {"operation": "PUT /api/v1/fleets/lab/requests/439a90034075", "changes": [{"key": "439a90034075", "after":
              {"targets": ["web-1", "web-2"], "expires": "2026-11-11T23:21:00+01:00", "pass_freeze": false,
               "request_hash": "3a6b", "first_machines": {"web-1": "FIX::true"}}}]}""");

        assertThat(line.subject()).isEmpty();
        assertThat(line.values()).extracting(StoredValue::field).containsExactly("targets", "expires");
        assertThat(line.values()).noneMatch(line::names);
        assertThat(line.values().getLast().after().time()).isEqualTo("2026-11-11T22:21:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DONE | [] | true
        DONE | [{"key": "lab"}] | false
        REQUESTED | [] | false
        """)
    void onlyAFinishedApplyThatHasStoredNothingIsAPreview(String stage, String changes, boolean isPreview)
            throws IOException {
        AuditLine line = line("""
            {"operation": "POST /api/v1/apply", "stage": "%s", "changes": %s}""".formatted(stage, changes));

        assertThat(line.isPreview()).isEqualTo(isPreview);
    }

    private static AuditLine line(String event) throws IOException {
        return new AuditLine(
                "patch-service",
                new AuditEntry(1, "", JsonMapper.builder().build().readTree(event)),
                List.of());
    }
}
