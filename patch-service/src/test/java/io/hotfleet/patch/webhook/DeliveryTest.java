package io.hotfleet.patch.webhook;

import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// A fleet of one machine whose webhook calls a receiver of the test.
abstract class DeliveryTest extends LiveTest {

    final String secret = UUID.randomUUID().toString();

    @Inject
    Dispatcher dispatcher;

    Receiver receiver;

    @BeforeEach
    void enter() throws IOException {
        Files.writeString(
                Files.createDirectories(Path.of("target/webhook-secrets")).resolve("s"), secret + "\n");
        inJanuary("{}").machines(null, List.of("web.1"));
    }

    @AfterEach
    void close() {
        Optional.ofNullable(receiver).ifPresent(Receiver::close);
    }

    Api.Answer hook(String fields) {
        return Api.put(
                fleet.path("/webhooks/w"),
                "{'url': '%s', %s}".formatted(receiver.url(), fields).replace('\'', '"'));
    }

    void rollOut() {
        settle(Duration.ZERO);
        fleet.done(fleet.commands().getFirst());
        settle(Duration.ofMinutes(2));
    }

    void dispatch(int times) {
        for (int i = 0; i < times; i++) {
            dispatcher.dispatch();
            clock.move(Duration.ofHours(4));
        }
    }

    List<String> states() {
        return Api.get(fleet.path("/deliveries")).findValuesAsText("state");
    }
}
