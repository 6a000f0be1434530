package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hotfleet.system.access.AccessStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The [AccessStack] with the fleets of `fleets.yaml`, for tests that leave nonsense in its catalogue and fleets.
final class SampleStack implements BeforeAllCallback, AfterAllCallback {
    final Cli cli = AccessStack.CLI;
    private Apis apis;

    Apis apis() {
        return apis;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        apis = Apis.of(AccessStack.running(context));
        JsonNode fleets =
                new YAMLMapper().readTree(Apis.RESOURCES.resolve("fleets.yaml").toFile());
        fleets.forEachEntry((service, bodies) -> bodies.forEachEntry((path, body) -> {
            HttpResponse<String> answer = apis.send(service, "PUT", "/api/v1/fleets/" + path, body.toString());
            assertThat(answer.statusCode()).as("%s", answer.body()).isBetween(200, 201);
        }));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        AccessStack.discard(context);
    }
}
