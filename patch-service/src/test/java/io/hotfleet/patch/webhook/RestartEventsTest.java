package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The events of a restart. `web.1` restarts; the machines that it affects are up to date.
@QuarkusTest
class RestartEventsTest extends DeliveryTest {
    private static final String RESTARTS = "'kind': 'cloudevents', 'events': 'restarts'";
    private static final String PLANNED = "io.hotfleet.restart.planned web.1 ";
    private static final String ENDED = "io.hotfleet.restart.ended web.1 ";

    @Test
    void theEventsNameTheGuestsAndTheServersThatNeedThem() throws IOException {
        receiver = new Receiver(_ -> 200);
        addGuestAndApplication();
        hook(RESTARTS).ok();

        rollOut();
        dispatch(2);

        assertThat(events())
                .containsExactly(PLANNED + "[\"db\"] [\"app\",\"shop\"]", ENDED + "[\"db\"] [\"app\",\"shop\"]");
        assertThat(Api.get(fleet.path("/webhooks")).at("/items/0/target/events").asText())
                .isEqualTo("restarts");
    }

    @Test
    void aRetryIsUnchangedAndTheEndNamesAGuestThatHasMovedMeanwhile() throws IOException {
        receiver = new Receiver(_ -> receiver.calls.size() == 1 ? 503 : 200);
        addGuestAndApplication();
        hook(RESTARTS).ok();
        settle(Duration.ZERO);
        JsonNode command = fleet.commands().getFirst();
        dispatcher.dispatch();

        edit("'machines': ['db'], 'runsOn': 'esx-9'");
        fleet.done(command);
        settle(Duration.ofMinutes(2));
        dispatch(2);

        assertThat(events()).hasSize(3).last().isEqualTo(ENDED + "[\"db\"] [\"app\",\"shop\"]");
        assertThat(receiver.calls.get(1).body()).isEqualTo(receiver.calls.get(0).body());

        fleet.slot("web.1").ok();
        fleet.delete("/slots/web.1");
        dispatch(2);
        assertThat(events()).hasSize(5).endsWith(PLANNED + "[] []", ENDED + "[] []");
    }

    @Test
    void theSlotOfAnAgentExtendsItsRestartWhichEndsOnce() throws IOException {
        receiver = new Receiver(_ -> 200);
        hook(RESTARTS).ok();
        settle(Duration.ZERO);
        JsonNode command = fleet.commands().getFirst();

        Instant until = Instant.parse(agentTakesSlot().path("until").asText());
        fleet.delete("/slots/web.1");
        fleet.done(command);
        settle(Duration.ofMinutes(2));
        dispatch(4);

        assertThat(events()).containsExactly(PLANNED + "[] []", PLANNED + "[] []", ENDED + "[] []");
        assertThat(Instant.parse(receiver.calls.get(1).at("/data/until"))).isEqualTo(until);
    }

    @Test
    void aHotpatchIsNoRestart() throws IOException {
        receiver = new Receiver(_ -> 200);
        fleet.entitled(List.of("web.1"));
        rollOut();
        hook(RESTARTS).ok();
        fleet.skip(Duration.ofDays(28));
        settle(Duration.ofMinutes(2));
        assertThat(fleet.open()).containsExactly("web.1 KB5052105");

        agentTakesSlot();
        fleet.delete("/slots/web.1");
        fleet.done(fleet.commands().getFirst());
        settle(Duration.ofMinutes(2));

        assertThat(states()).isEmpty();
    }

    @Test
    void onlyCloudEventsHaveTheChoice() throws IOException {
        receiver = new Receiver(_ -> 200);

        assertThat(Stream.of("'kind': 'servicenow', 'events': 'restarts'", "'kind': 'cloudevents', 'events': 'all'"))
                .allSatisfy(fields -> assertThat(hook(fields).body().findValuesAsText("pointer"))
                        .containsExactly("/events"));
    }

    private void addGuestAndApplication() {
        fleet.having("windows-server-2025", "KB5050009").machines(null, List.of("db", "app", "shop", "other"));
        edit("'machines': ['db'], 'runsOn': 'web.1'");
        edit("'machines': ['app'], 'needs': ['db']");
        edit("'machines': ['shop'], 'needs': ['app']");
    }

    private void edit(String fields) {
        Api.post(fleet.path("/machine-edits"), "{%s}".formatted(fields).replace('\'', '"'))
                .ok();
    }

    private JsonNode agentTakesSlot() {
        return Api.put(fleet.path("/slots/web.1"), Map.of("holder", "agent", "seconds", 3600))
                .ok();
    }

    private List<String> events() {
        return receiver.calls.stream()
                .map(call -> Api.tree(call.body()))
                .map(event -> "%s %s %s %s"
                        .formatted(
                                event.path("type").asText(),
                                event.at("/data/machine").asText(),
                                event.at("/data/guests"),
                                event.at("/data/interrupts")))
                .toList();
    }
}
