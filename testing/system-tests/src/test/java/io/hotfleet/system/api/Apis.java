package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Service;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.PublicStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The REST interfaces of a stack, as an administrator and the programs that one starts reach them.
///
/// @param addresses by service, in the order of [#SERVICES]
record Apis(Map<String, String> addresses, String token, HttpClient http) {
    static final List<String> SERVICES = List.of("licensing-service", "patch-service", "node-simulator");
    static final Path RESOURCES = Path.of("src/test/resources/api").toAbsolutePath();
    static final String DOCUMENT = "/q/openapi?format=json";
    static final String INTERNAL_DOCUMENT = "/q/openapi-internal?format=json";

    /// Names a Python that has `requirements.txt`.
    static final String PYTHON = "HOTFLEET_TEST_PYTHON";

    private static final Duration LONGEST = Duration.ofMinutes(30);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static Apis of(Cli cli) {
        Map<String, String> addresses = new LinkedHashMap<>();
        SERVICES.forEach(service ->
                addresses.put(service, new OwnStack(cli).member(service).address()));
        return new Apis(addresses, SharedStack.token(cli), HTTP);
    }

    /// Through the gateway.
    static Apis of(PublicStack stack) {
        Map<String, String> addresses = new LinkedHashMap<>();
        Service.keepingData().forEach(service -> addresses.put(service.module(), stack.url(service)));
        return new Apis(addresses, SharedStack.token(stack.cli()), stack.http());
    }

    HttpResponse<String> send(String service, String method, String path, String json) {
        return send(service, method, path, "application/json", json);
    }

    HttpResponse<String> send(String service, String method, String path, String type, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(addresses.get(service) + path))
                .headers(
                        "Authorization",
                        "Bearer " + token,
                        "Content-Type",
                        type,
                        "Accept",
                        "application/json, */*;q=0.1")
                .timeout(LONGEST)
                .method(method, BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, BodyHandlers.ofString()).join();
    }

    /// Runs a program, which has to succeed.
    ///
    /// @param log takes what it prints; it runs in that folder
    String run(Path log, List<String> command) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(log.getParent());
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment()
                .putAll(Map.of(
                        "HOTFLEET_TOKEN", token,
                        "PYTHONPATH", folder + File.pathSeparator + RESOURCES,
                        "PYTHONDONTWRITEBYTECODE", "1",
                        "PYTHONHASHSEED", "0",
                        "PYTHONUTF8", "1",
                        "SCHEMATHESIS_HOOKS", "hooks"));
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        if (!process.waitFor(LONGEST)) {
            process.destroyForcibly();
        }
        String printed = Files.readString(log);
        assertThat(process.waitFor()).as("%s", printed).isZero();
        return printed;
    }
}
