package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What nodes ask is answered alike on the fast path and by the resource methods, which an unusual `Accept` leads to.
@QuarkusTest
class FastPathTest extends LiveTest {
    private static final String USUAL = "application/json";
    private static final String UNUSUAL = "application/json, */*;q=0.1";

    @BeforeEach
    void enter() {
        fleet = new LiveFleetDriver("{\"strategy\": \"CUMULATIVE\"}").machines(null, List.of("m"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'machine': 'm'}]",
                "[{'machine': 'nobody'}]",
                "[{'machine': 'nobody', 'seq': 1, 'outcome': 'ONLINE'}]",
                "[{'machine': 'm', 'machine': 'm'}]",
                "[{'machine': 7}]",
                "[{'other': 1}]",
                "[{}]",
                "[null]",
                "[]",
                "[] []",
                "[",
                "{}",
                "null",
                " "
            })
    void bodies(String body) {
        for (String path : List.of(
                fleet.path("/reports"),
                fleet.path("/heartbeats"),
                fleet.path("-gone/reports"),
                fleet.path("!/reports"))) {
            HttpRequest.Builder request =
                    request(path).header("Content-Type", USUAL).POST(BodyPublishers.ofString(body.replace('\'', '"')));

            assertThat(status(request, USUAL)).isLessThan(500);
            assertThat(told(request, USUAL)).as(path).isEqualTo(told(request, UNUSUAL));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "?machine=m&after=0",
                "?machine=nobody",
                "?machine=",
                "?machine=m&machine=n",
                "?Machine=m",
                "?after=x",
                "?after=-1",
                "?limit=0",
                "?limit=7",
                "?other=1"
            })
    void queries(String query) {
        HttpRequest.Builder request = request(fleet.path("/changes" + query));

        assertThat(told(request, USUAL)).isEqualTo(told(request, UNUSUAL));
    }

    @Test
    void metricsNameThePathWithoutItsFleet() {
        assertThat(status(request(fleet.path("/changes")), USUAL)).isEqualTo(200);

        assertThat(told(request("/q/metrics"), "text/plain"))
                .contains("/api/v1/fleets/{fleet}/changes")
                .doesNotContain(fleet.path("/changes"));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(RestAssured.baseURI + ":" + RestAssured.port + "/api/v1/")
                        .resolve(path))
                .timeout(Duration.ofMinutes(1));
    }

    private static int status(HttpRequest.Builder request, String accept) {
        return send(request, accept).statusCode();
    }

    private static String told(HttpRequest.Builder request, String accept) {
        HttpResponse<String> answer = send(request, accept);
        return answer.statusCode() + " " + answer.body();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String accept) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.sendAsync(request.setHeader("Accept", accept).build(), BodyHandlers.ofString())
                    .join();
        }
    }
}
