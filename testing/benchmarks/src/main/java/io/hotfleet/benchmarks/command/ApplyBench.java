package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Times `hotfleet apply` as a whole process: for a new fleet, and again without changes.
@NullMarked
record ApplyBench(StackLease lease, Home home) {

    static final String HEADER = "%9s  %9s  %9s".formatted("machines", "first (s)", "again (s)");

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private record Run(double seconds, JsonNode result) {}

    /// Prints one row, and returns whether both services have the machines and the second run changed nothing.
    boolean run(GeneratedEstate estate) {
        Path file = estate.write();
        String name = "bench-apply-" + ProcessHandle.current().pid();
        String path = "/api/v1/fleets/" + name;
        try {
            Run first = apply(file, name);
            Run again = apply(file, name);
            JsonNode live = ServiceClient.json(send(Service.PATCH, "GET", path));
            // `changed` is false only if licensing-service has every machine too.
            boolean right = first.result().path("created").asBoolean()
                    && !again.result().path("changed").asBoolean(true)
                    && live.path("machines").asInt()
                            == first.result().path("machines").asInt()
                    && live.hasNonNull("paused");
            System.out.printf(
                    "%9d  %9.1f  %9.1f%s%n",
                    estate.machines().size(), first.seconds(), again.seconds(), right ? "" : "  WRONG");
            return right;
        } catch (IOException e) {
            throw Failure.of("cannot measure apply", e);
        } finally {
            ServiceClient.json(send(Service.PATCH, "DELETE", path));
            ServiceClient.json(send(Service.LICENSING, "DELETE", path));
        }
    }

    private Run apply(Path file, String name) throws IOException {
        Path output = Files.createTempFile("hotfleet-bench", ".json");
        output.toFile().deleteOnExit();
        ProcessUsage usage = ProcessUsage.measure(new ProcessBuilder(
                        home.checkout().resolve("hotfleet").toString(),
                        "apply",
                        "--local",
                        "--any-time",
                        "--json",
                        "--fleet",
                        name,
                        file.toString())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        if (usage.exitCode() != 0) {
            throw Failure.of("hotfleet apply exited with code " + usage.exitCode());
        }
        return new Run(usage.seconds(), JSON.readTree(output.toFile()));
    }

    private HttpResponse<InputStream> send(Service service, String method, String path) {
        ServiceClient client = lease.client(service);
        return client.send(client.request(path)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build());
    }
}
