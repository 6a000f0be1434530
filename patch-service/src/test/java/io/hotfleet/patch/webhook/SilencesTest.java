package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Whom a silence covers, and for how long. `MonitoringTest` has a real Alertmanager.
class SilencesTest extends ReceiverCase {

    @Test
    void itCoversGuestsAndInterruptedServersAndLastsLongerForThem() throws IOException {
        assertThat(silencesOf(new Restart(null, List.of("db"), List.of("app", "shop"))))
                .containsExactly(
                        "new PT1H [WEB.1:9182, db.contoso.example, app, shop]",
                        "new PT20M [db.contoso.example, app, shop]",
                        "s1 PT5M [WEB.1:9182, db.contoso.example, app, shop]");
    }

    @Test
    void aMachineThatAffectsNobodyHasOneSilence() throws IOException {
        assertThat(silencesOf(new Restart(null, List.of(), List.of())))
                .containsExactly("new PT1H [WEB.1:9182]", "s1 PT5M [WEB.1:9182]");
    }

    private List<String> silencesOf(Restart restart) throws IOException {
        receiver = new Receiver(_ -> "{'silenceID': 's%d'}".formatted(receiver.calls.size()));
        Silences silences = new Silences(endpoint("'kind': 'alertmanager'"));
        String reference = null;
        for (String type : List.of("restart.planned", "restart.ended")) {
            Notice notice = new Notice("e1", "contoso", type, "web.1", clock.instant(), Api.tree("{}"), reference);
            reference = silences.tell(notice, restart, clock.instant());
        }
        return receiver.calls.stream().map(SilencesTest::silence).toList();
    }

    /// The silence that it replaces, its duration, and which of some instances it matches.
    private static String silence(Receiver.Call call) {
        List<String> matched = Stream.of("WEB.1:9182", "webx1", "db.contoso.example", "db2", "app", "shop", "other")
                .filter(instance -> instance.matches(call.at("/matchers/0/value")))
                .toList();
        return "%s %s %s"
                .formatted(
                        call.at("/id").isEmpty() ? "new" : call.at("/id"),
                        Duration.between(Instant.parse(call.at("/startsAt")), Instant.parse(call.at("/endsAt"))),
                        matched);
    }
}
