package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedStack.class)
class UnknownFormFieldsTest {
    private static final String PART = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n";
    private final Apis apis = Apis.of(SharedStack.CLI);

    @ParameterizedTest
    @ValueSource(strings = {"patch-service", "node-simulator"})
    void everyFormRefusesAMisspeltField(String service) {
        String form = PART.formatted("\"files\"; filename=\"f.yaml\"", "fleet: misspelt\nservers: [a]")
                + PART.formatted("\"dry-run\"", "true") + "--b--\r\n";
        List<String> refused = new ArrayList<>();

        Json.parse(apis.send(service, "GET", Apis.DOCUMENT, "").body())
                .path("paths")
                .forEachEntry((path, operations) -> operations.forEachEntry((method, operation) -> {
                    if (operation.at("/requestBody/content").has("multipart/form-data")) {
                        HttpResponse<String> answer = apis.send(
                                service,
                                method.toUpperCase(Locale.ROOT),
                                path.replaceAll("\\{\\w+}", "misspelt"),
                                "multipart/form-data; boundary=b",
                                form);
                        assertThat(answer.statusCode()).as(path).isEqualTo(400);
                        assertThat(answer.body()).as(path).contains("/dry-run", "is not a field of this form");
                        refused.add(path);
                    }
                }));

        assertThat(refused).contains("/api/v1/apply");
        assertThat(apis.send(service, "GET", "/api/v1/fleets/misspelt", "").statusCode())
                .isEqualTo(404);
    }
}
