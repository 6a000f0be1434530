package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.windows.RecordedAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Records a release from its own build. `testing/releases/record` runs it.
public final class ReleaseRecorder {
    private static final ObjectMapper JSON = new JsonMapper();
    private static final int FILE_BYTES_MAX = 2_000_000;
    private static final int ARCHIVE_BYTES_MAX = 5_000_000;

    private final Release release;
    private final int format;
    private final Checkout checkout;
    private final Cli stack;
    private final String[] up = {
        "up",
        "--licensing-port=" + Ports.free(),
        "--patch-port=" + Ports.free(),
        "--simulator-port=" + Ports.free(),
        "--console-port=" + Ports.free(),
        "--database-port=" + Ports.free()
    };

    private ReleaseRecorder(Release release, int format, Path checkout) throws IOException {
        this.release = release;
        this.format = format;
        this.checkout = Checkout.of(checkout);
        this.stack = new Cli(Path.of("target", "recording " + release).toAbsolutePath(), null, checkout);
    }

    /// @param arguments the abbreviated commit, its format number, and its built checkout
    public static void main(String[] arguments) throws IOException, SQLException {
        new ReleaseRecorder(new Release(arguments[0]), Integer.parseInt(arguments[1]), Path.of(arguments[2])).record();
    }

    private void record() throws IOException, SQLException {
        Files.createDirectory(release.file(""));
        Files.write(release.file("migrations.txt"), Migrations.of(checkout).lines());
        Files.write(release.file("names.txt"), PublicNames.of(checkout));
        try (Receiver receiver = new Receiver()) {
            StoredHome.clear(stack);
            restart(receiver, "");
            Client client = new Client(stack);
            // First, because the tests send these calls to a stack that does not have the stored data.
            recordCalls(client);
            recordStoredData(client, receiver);
            for (String service : Client.SERVICES) {
                ObjectNode document = (ObjectNode) client.openApi(service);
                write("openapi/" + service + ".json", document.without("servers"));
            }
        } finally {
            stack.run("down");
        }
        Files.write(release.file("commands.txt"), Commands.discover(stack));
        requireSmallAndPortable();
        write(
                "release.json",
                JSON.createObjectNode()
                        .put("format", format)
                        .put("recorded", LocalDate.now(ZoneOffset.UTC).toString()));
    }

    /// The addresses stay the same, so a client outlasts a restart.
    private void restart(Receiver receiver, String javaOptions) {
        stack.run("down");
        Cli.Result result = stack.start(receiver.environment(javaOptions), up).await();
        assertThat(result.exitCode()).as("up printed %s", result.err()).isZero();
    }

    private static void succeed(Client client, List<Step> writes) {
        for (Step step : writes) {
            JsonNode response = client.run(step);
            assertThat(response.path("status").asInt())
                    .as("%s: %s", step.name(), response)
                    .isIn(0, 200, 201, 202, 204);
        }
    }

    private void recordStoredData(Client client, Receiver receiver) throws IOException, SQLException {
        JsonNode script = script("stored-data.yaml");
        List<Step> writes = Step.listOf(script.path("write"));
        client.variables().put("receiver", receiver.url());
        succeed(client, writes);
        try (RecordedAgent agent = new StoredFleet(client, "agent").agent()) {
            agent.record(checkout.root(), release.file("agent"));
        }
        restart(receiver, "-Dhotfleet.scheduler.tick-ms=" + Integer.MAX_VALUE);
        succeed(client, Step.listOf(script.path("last")));
        new StoredBackup(release).save(stack);
        StoredHome.save(stack, client.address("postgresql"), checkout, release);
        restart(receiver, "");
        ObjectNode recorded = JSON.createObjectNode().set("variables", JSON.valueToTree(client.variables()));
        ArrayNode checks = recorded.putArray("checks");
        Stream.concat(
                        Step.listOf(script.path("check")).stream(),
                        writes.stream().filter(step -> step.json().path("retry").asBoolean()))
                .forEach(step -> checks.add(step.json().<ObjectNode>deepCopy().set("response", client.run(step))));
        write("stored-data.json", recorded);
    }

    private void recordCalls(Client client) throws IOException {
        ArrayNode calls = JSON.createArrayNode();
        for (Step step : Step.listOf(script("calls.yaml").path("calls"))) {
            Set<String> lines = Responses.shape(client.run(step), step.texts("same"));
            step.texts("ignore").forEach(path -> lines.removeIf(line -> line.startsWith(path)));
            JsonNode shape = JSON.valueToTree(lines);
            calls.add(step.json().<ObjectNode>deepCopy().set("shape", shape));
        }
        write("calls.json", calls);
    }

    private void requireSmallAndPortable() throws IOException {
        try (Stream<Path> files = Files.walk(release.file(""))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.getFileName().toString().contains(".zip")) {
                    assertThat(Files.size(file)).as("size of %s", file).isLessThan(ARCHIVE_BYTES_MAX);
                    continue;
                }
                String content = Files.readString(file);
                assertThat(content.length()).as("size of %s", file).isLessThan(FILE_BYTES_MAX);
                assertThat(Stream.of(checkout.root(), Cli.ROOT).map(Path::toString))
                        .as("local paths in %s", file)
                        .noneMatch(content::contains);
            }
        }
    }

    private static JsonNode script(String name) throws IOException {
        return new YAMLMapper().readTree(Release.FOLDER.resolve(name).toFile());
    }

    /// One line for each member of the first levels: compact, and still readable in a diff.
    private void write(String name, JsonNode content) throws IOException {
        Files.createDirectories(release.file(name).getParent());
        Files.writeString(release.file(name), lines(content, name.startsWith("openapi") ? 3 : 2) + "\n");
    }

    private static String lines(JsonNode node, int levels) {
        if (levels == 0 || node.isValueNode() || node.isEmpty()) {
            return node.toString();
        }
        Stream<String> members = node.isArray()
                ? node.valueStream().map(item -> lines(item, levels - 1))
                : node.propertyStream()
                        .map(field -> JSON.valueToTree(field.getKey()) + ": " + lines(field.getValue(), levels - 1));
        String inner = String.join(",\n", members.toList()).indent(1);
        return node.isArray() ? "[\n" + inner + "]" : "{\n" + inner + "}";
    }
}
