package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.ProbeCheck;
import io.hotfleet.patch.outcome.PlannedPeriod;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.MovableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Calls receivers on loopback as the dispatcher does, without a database.
abstract class ReceiverCase implements TicketContext {
    static final String SECRET = "Bearer s3+cr&t=";

    final MovableClock clock = new MovableClock();
    final List<String> warnings = new ArrayList<>();
    final Map<String, byte[]> attachments = new TreeMap<>();
    final Map<String, String> environment = new HashMap<>();
    Receiver receiver;
    String ticket;

    @TempDir
    Path folder;

    private Endpoints endpoints;

    @BeforeEach
    void writeSecrets() throws IOException {
        clock.freeze();
        Files.writeString(folder.resolve("s"), SECRET + "\n");
        Files.writeString(folder.resolve("wrong"), "whsec_not-the-secret\n");
        WebhookConfig config = new WebhookConfig() {
            @Override
            public Optional<Path> secrets() {
                return Optional.of(folder);
            }

            @Override
            public List<String> hosts() {
                return List.of();
            }
        };
        endpoints = new Endpoints(new Secrets(config), Api.JSON, clock, environment);
    }

    @AfterEach
    void stopReceiver() {
        Optional.ofNullable(receiver).ifPresent(Receiver::close);
    }

    /// @param fields of the target, with single quotes; `URL` stands for the receiver's, and a backtick for a quote
    ///     within a text
    Endpoint endpoint(String fields) {
        String json = "{%s%s}"
                .formatted(fields.contains("'url'") ? "" : "'url': 'URL', ", fields)
                .replace("URL", receiver.url())
                .replace('\'', '"')
                .replace("`", "\\\"");
        return endpoints.open(Api.JSON.convertValue(Api.tree(json), Target.class), Duration.ofMinutes(1));
    }

    /// About a rollout of two machines.
    Notice notice(String type, int done) {
        JsonNode data = Api.tree("""
                {"product": "windows-server-2025", "month": "2025-01", "rings": [0, 2, %d, 0, 0, 0, 0]}""".formatted(done));
        return new Notice(
                "e1", "contoso", "rollout." + type, "2025-01-windows-server-2025", clock.instant(), data, ticket);
    }

    /// Both machines have the update, and some have had a stop error.
    Notice harmed(String type, int crashed) {
        Notice notice = notice(type, 2);
        ((ObjectNode) notice.data())
                .set("health", Api.tree("[0, %d, 0, 0, 0, 0, 0, %d, 0, 0, 0, 0, 0]".formatted(crashed, crashed)));
        return notice;
    }

    /// Each check as `name result`, after making sure that the probe changed nothing and shows no secret.
    List<String> results(List<ProbeCheck> checks) {
        assertThat(receiver.calls)
                .map(Receiver.Call::line)
                .allMatch(line -> line.matches("(GET|OPTIONS) .*|POST /oauth_token.do"));
        assertThat(checks.toString()).doesNotContain("s3", "not-the-secret");
        assertThat(checks)
                .allMatch(check -> check.result() != ProbeCheck.ProbeResult.FAIL
                        || !check.fix().isBlank());
        return checks.stream()
                .map(check -> check.check() + " " + check.result())
                .toList();
    }

    /// The only check that fails, as `name: detail`.
    String failure(String fields) {
        receiver.calls.clear();
        List<ProbeCheck> checks = Prober.probe(endpoint(fields));
        assertThat(results(checks))
                .filteredOn(result -> result.endsWith("FAIL"))
                .hasSize(1);
        return checks.stream()
                .filter(check -> check.result() == ProbeCheck.ProbeResult.FAIL)
                .map(check -> check.check() + ": " + check.detail())
                .collect(Collectors.joining());
    }

    @Override
    public List<String> attachments() {
        return List.copyOf(attachments.keySet());
    }

    @Override
    public Optional<byte[]> attachment(String name) {
        return Optional.ofNullable(attachments.get(name));
    }

    @Override
    public Optional<PlannedPeriod> plannedPeriod() {
        return Optional.of(
                new PlannedPeriod(Instant.parse("2025-01-18T21:00:00Z"), Instant.parse("2025-01-26T03:00:00Z")));
    }

    @Override
    public void recordNumber(String id, String number) {
        recordTicket(id);
    }

    @Override
    public void recordTicket(String id) {
        ticket = id;
    }

    @Override
    public void recordWarning(String text) {
        warnings.add(text);
    }
}
