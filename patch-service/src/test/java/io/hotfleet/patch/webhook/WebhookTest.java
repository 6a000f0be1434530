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
        assertThat(dead.path("error").asText()).endsWith("returned status 500");
        assertThat(Api.get(fleet.path("/webhooks")).at("/items/0/failing")).isEqualTo(dead);
        Api.post(fleet.path("/deliveries/" + dead.get("delivery") + "/retry"), "")
                .ok();
        dispatch(1);
        assertThat(states()).containsExactly("DELIVERED");
        assertThat(Api.get(fleet.path("/webhooks")).at("/items/0").has("failing"))
                .isFalse();
    }

    /// "HTTP 1.1 Web Hooks" of CloudEvents, section 2.2: no request of any kind before the time of `Retry-After`.
    @Test
    void retryAfterPausesTheWebhook() throws IOException {
        receiver = new Receiver(
                _ -> receiver.calls.size() == 1 ? new Receiver.Reply(429, "", Map.of("Retry-After", "600")) : 204);
        hook("'kind': 'cloudevents'").ok();
        settle(Duration.ZERO);
        dispatcher.dispatch();

        fleet.having("windows-server-2022-azure-edition", "KB5048654").machines(null, List.of("old"));
        settle(Duration.ofSeconds(599));
        dispatcher.dispatch();
        assertThat(states()).containsExactly("PENDING", "PENDING");
        assertThat(receiver.calls).hasSize(1);

        clock.move(Duration.ofSeconds(1));
        dispatcher.dispatch();
        assertThat(states()).containsOnly("DELIVERED");
    }

    /// The same section: after 410, no further notifications.
    @Test
    void aReceiverThatIsGoneGetsNothingUntilADeliveryIsRetried() throws IOException {
        receiver = new Receiver(_ -> receiver.calls.size() == 1 ? 410 : 204);
        hook("'kind': 'cloudevents'").ok();
        rollOut();

        dispatch(3);
        assertThat(states()).containsExactly("DEAD", "DEAD");
        assertThat(receiver.calls).hasSize(1);

        Api.get(fleet.path("/deliveries")).findValuesAsText("delivery").forEach(number -> Api.post(
                        fleet.path("/deliveries/" + number + "/retry"), "")
                .ok());
        dispatch(2);
        assertThat(states()).containsOnly("DELIVERED");
    }

    @Test
    void aStoredWebhookCanBeProbed() throws IOException {
        receiver = new Receiver(_ -> 405);
        hook("'kind': 'cloudevents', 'signingSecret': 's'").ok();

        assertThat(Api.get(fleet.path("/webhooks/w/probe")).findValuesAsText("result"))
                .containsExactly("pass", "pass", "skipped");
        assertThat(Api.call("GET", fleet.path("/webhooks/other/probe"), null).status())
                .isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    /authorizationHeader     | 'kind': 'jira', 'fields': {'project': 'P'}, 'authorizationHeader': 'x-key'
                    /authorizationHeader     | 'kind': 'servicenow', 'authorizationSecret': 's', 'authorizationHeader': 'Host'
                    /oauth                   | 'kind': 'servicenow', 'authorizationSecret': 's', 'oauth': {'tokenUrl': 'http://localhost/t', 'clientId': 'c', 'clientSecretFile': 's'}
                    /oauth/tokenUrl          | 'kind': 'servicenow', 'oauth': {'tokenUrl': 'http://127.0.0.2/t', 'clientId': 'c', 'clientSecretFile': 's'}
                    /oauth/tokenUrl          | 'kind': 'servicenow', 'oauth': {'clientId': 'c', 'clientSecretFile': 's'}
                    /oauth/clientSecretFile  | 'kind': 'servicenow', 'oauth': {'tokenUrl': 'http://localhost/t', 'clientId': 'c', 'clientSecretFile': '../webhook-secrets/s'}
                    /oauth/clientSecretFile  | 'kind': 'servicenow', 'oauth': {'tokenUrl': 'http://localhost/t', 'clientId': 'c', 'clientSecretFile': 'absent'}
                    /fields/assignment_group | 'kind': 'servicenow', 'submit': true
                    /report                  | 'kind': 'cloudevents', 'report': 'ftp://localhost/report'
                    /report                  | 'kind': 'cloudevents', 'report': 'javascript:void(0)'
                    /report                  | 'kind': 'cloudevents', 'report': 'https://me:secret@localhost/report'
                    /submit                  | 'kind': 'cloudevents', 'submit': true
                    /transitions             | 'kind': 'jira', 'fields': {'project': 'P'}, 'transitions': []
                    /transitions             | 'kind': 'jira', 'fields': {'project': 'P', 'transition': 'A'}, 'transitions': ['B']
                    """)
    void settingsThatCannotWorkAreRejected(String pointer, String fields) throws IOException {
        receiver = new Receiver(_ -> 200);

        assertThat(hook(fields).body().findValuesAsText("pointer")).containsExactly(pointer);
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
        "http://127.0.0.2/, s",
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

    @Test
    void aCrashAfterTheEndIsSentOnce() throws IOException {
        receiver = new Receiver(_ -> 200);
        hook("'kind': 'cloudevents'").ok();
        rollOut();
        fleet.report("web.1", Map.of("outcome", "RESTARTED", "cause", "STOP_ERROR"));
        settle(Duration.ofMinutes(2));
        settle(Duration.ofMinutes(2));
        dispatch(4);
        assertThat(receiver.calls)
                .map(call -> call.at("/type") + " " + call.at("/data/state") + " " + call.at("/data/unhealthy"))
                .containsExactly(
                        "io.hotfleet.rollout.started RUNNING 0",
                        "io.hotfleet.rollout.finished FINISHED 0",
                        "io.hotfleet.rollout.harmed FINISHED 1");
    }
}
