package io.hotfleet.clusternode.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.protocol.UpdateReport.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Against the same golden bodies as patch-service's own tests.
class UpdateCommandTest {
    private static final Path CONTRACT = Path.of("../../testing/contract/patch");
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    @Test
    void readsACommand() throws IOException {
        JsonNode body = golden("changes.json").get("items").get(0);

        UpdateCommand command = JSON.treeToValue(body, UpdateCommand.class);

        assertThat(command)
                .isEqualTo(new UpdateCommand(
                        17,
                        "web-001",
                        Instant.parse("2025-02-11T18:00:00Z"),
                        UpdateCommand.Action.INSTALL,
                        "KB5052105",
                        "HOTPATCH",
                        "sha256:" + "9f".repeat(32),
                        false,
                        "HOTPATCH",
                        List.of(),
                        0));
        assertThat(command.hotpatches()).isTrue();
    }

    @Test
    void writesAReport() throws IOException {
        JsonNode golden = golden("live-reports.json").get(1);
        UpdateReport report = new UpdateReport(
                "web-001",
                4,
                Instant.parse("2025-02-11T18:05:00Z"),
                17L,
                "KB5052105",
                Outcome.INSTALLED,
                null,
                118,
                0,
                "running",
                11,
                268,
                2,
                null,
                List.of());

        JsonNode written = JSON.readTree(JSON.writeValueAsBytes(report));

        List<String> wanted = new ArrayList<>();
        golden.fieldNames().forEachRemaining(wanted::add);
        assertThat(written.fieldNames()).toIterable().containsExactlyInAnyOrderElementsOf(wanted);
        wanted.forEach(field -> assertThat(written.get(field)).as(field).isEqualTo(golden.get(field)));
    }

    @Test
    void readsAnUnsentReportThatAnEarlierReleaseStored() throws IOException {
        UpdateReport report = JSON.readValue("""
                {"machine": "sql-0", "seq": 4, "outcome": "RESTARTED", "drainSeconds": 0, "patchKiB": 2, "cause": "POWER_LOSS"}""", UpdateReport.class);

        assertThat(JSON.writeValueAsString(report))
                .contains("POWER_LOSS", "\"patchKiB\":2")
                .doesNotContain("command", "others");
    }

    private static JsonNode golden(String name) throws IOException {
        return JSON.readTree(CONTRACT.resolve(name).toFile());
    }
}
