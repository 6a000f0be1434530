package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class WebhookTest extends DeliveryTest {

    /// Test case 2 of RFC 4231.
    @Test
    void theSignatureIsHmacSha256OfAKeyAsTextOrBase64() {
        assertThat(List.of("Jefe", "whsec_SmVmZQ=="))
                .map(key -> CloudEvents.signature(key, "what do ya want for nothing?"))
                .containsOnly("v1,W9zBRr9gdU5qBCQmCJV1x1oAPwidJzmDnexYuWTsOEM=");
    }

    @Test
    void eventsComeSignedAndInOrderThoughTheFirstAttemptFails() throws IOException {
        receiver = new Receiver(_ -> receiver.calls.size() == 1 ? 503 : 200);
        hook("'kind': 'cloudevents', 'signingSecret': 's'").ok();

        rollOut();
        dispatch(3);

        assertThat(receiver.calls)
                .map(call -> call.at("/type") + " " + call.at("/data/done") + "/" + call.at("/data/machines"))
                .containsExactly(
                        "io.hotfleet.rollout.started 0/1",
                        "io.hotfleet.rollout.started 0/1",
                        "io.hotfleet.rollout.finished 1/1");
        assertThat(receiver.calls.get(1).body())
                .isEqualTo(receiver.calls.getFirst().body());
        assertThat(receiver.calls).allSatisfy(call -> assertThat(call.headers().getFirst("webhook-signature"))
                .isEqualTo(CloudEvents.signature(
                        secret,
                        call.at("/id") + "." + call.headers().getFirst("webhook-timestamp") + "." + call.body())));
    }

    @Test
    void whatIsGivenUpIsShownAndCanBeTriedAgain() throws IOException {
        receiver = new Receiver(_ -> receiver.calls.size() <= Dispatcher.ATTEMPTS_MAX ? 500 : 200);
        settle(Duration.ZERO);
        hook("'kind': 'cloudevents'").ok();

        dispatch(Dispatcher.ATTEMPTS_MAX + 1);

        JsonNode dead = Api.get(fleet.path("/deliveries?state=DEAD")).at("/items/0");
        assertThat(dead.path("error").asText()).isEqualTo("POST was answered with 500");
        Api.post(fleet.path("/deliveries/" + dead.get("delivery") + "/retry"), "")
                .ok();
        dispatch(1);
        assertThat(states()).containsExactly("DELIVERED");
    }

    @Test
    void aCommandToRestartAndItsEndAreToldToAlertmanagerAlone() throws IOException {
        receiver = new Receiver(_ -> 200);
        assertThat(hook("'kind': 'alertmanager', 'fields': {'alertname': '*Down'}")
                        .status())
                .isEqualTo(400);
        hook("'kind': 'alertmanager'").ok();

        rollOut();

        assertThat(Api.get(fleet.path("/deliveries")).findValuesAsText("type"))
                .containsExactly("restart.ended", "restart.planned");
    }

    @ParameterizedTest
    @CsvSource({
        "http://169.254.169.254/, s",
        "http://user:word@localhost/, s",
        "http://localhost/?key=1, s",
        "file:///etc/passwd, s",
        "http://localhost/, ../s",
        "http://localhost/, missing"
    })
    void otherHostsAndSecretsThatCannotBeKeptOrFoundAreRefused(String url, String name) {
        assertThat(Api.put(fleet.path("/webhooks/w"), Map.of("kind", "cloudevents", "url", url, "signingSecret", name))
                        .status())
                .isEqualTo(400);
    }
}
