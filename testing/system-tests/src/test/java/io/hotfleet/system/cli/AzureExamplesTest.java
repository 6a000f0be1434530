package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.ArmDouble;
import io.hotfleet.azure.ArmDouble.Reply;
import io.hotfleet.azure.ArmResponse;
import io.hotfleet.azure.SubscriptionDouble;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The double answers with the examples of Microsoft.HybridCompute's specification. They are Microsoft's, and no part
/// of this repository: `HOTFLEET_TEST_AZURE_EXAMPLES` names their folder.
@EnabledIfEnvironmentVariable(named = AzureExamplesTest.VARIABLE, matches = ".+")
class AzureExamplesTest {
    private static final Cli CLI = Cli.inTarget("azure home");

    static final String VARIABLE = "HOTFLEET_TEST_AZURE_EXAMPLES";
    private static final String OPERATION = "Azure-AsyncOperation";

    @AutoClose
    private final ArmDouble azure = new ArmDouble();

    private final SubscriptionDouble subscription = new SubscriptionDouble(azure);

    @TempDir
    private Path folder;

    static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(System.getenv(VARIABLE)))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void nothingIsLostAndNoMachineIsMadeUp(Path example) throws IOException {
        JsonNode responses = Json.parse(Files.readString(example)).required("responses");
        responses.forEachEntry(this::arrivesWhole);

        JsonNode body = responses.at("/200/body");
        List<JsonNode> resources = (body.has("value") ? body.get("value").valueStream() : Stream.of(body))
                .filter(one -> one.has("id"))
                .toList();
        if (!resources.isEmpty()) {
            reachTheVerdict(resources);
        }
    }

    /// The links of the examples are placeholders.
    private void arrivesWhole(String status, JsonNode response) {
        AtomicBoolean ended = new AtomicBoolean();
        boolean lasts = response.path("headers").has(OPERATION);
        Reply operation = azure.operation(() -> {
            ended.set(true);
            return "Succeeded";
        });
        azure.route(
                "GET",
                "/example",
                _ -> new Reply(
                        Integer.parseInt(status),
                        lasts ? operation.headers() : Map.of(),
                        response.path("body").toString()));
        try (ArmClient arm = azure.client()) {
            ArmResponse answer = arm.get("/example?api-version=2025-01-13");
            assertThat(answer.body().toString()).isEqualTo(response.path("body").toString());
            if (lasts) {
                arm.await(answer, Duration.ofMinutes(1));
                assertThat(ended).isTrue();
            }
        }
    }

    private void reachTheVerdict(List<JsonNode> resources) throws IOException {
        List<JsonNode> rows = new ArrayList<>(resources);
        rows.add(subscription.addMachine("ours"));
        azure.graph().table("resources", _ -> rows);

        Cli.Result result = CLI.start(azure.environment(), "azure", "connect", "--json=-", "--folder=" + folder)
                .await();

        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        assertThat(Files.readString(folder.resolve(ArmDouble.SUBSCRIPTION, "machines.json")))
                .contains(rows.stream().map(JsonNode::toString).toList());
        assertThat(Json.parse(result.out()).path("machines").valueStream().map(machine -> machine.path("name")
                        .asText()))
                .as(result.out())
                .containsExactlyInAnyOrderElementsOf(rows.stream()
                        .filter(row -> row.path("type").asText().equalsIgnoreCase("Microsoft.HybridCompute/machines"))
                        .map(row -> row.path("name").asText())
                        .toList());
    }
}
