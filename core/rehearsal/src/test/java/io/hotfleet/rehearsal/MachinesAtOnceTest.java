package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MachinesAtOnceTest {
    private final MachinesAtOnce room = new MachinesAtOnce(10);
    private final CompletableFuture<String> end = new CompletableFuture<>();

    @Test
    void smallFleetsRunBesideEachOther() {
        String inner = room.within(6, () -> room.within(4, () -> "beside"));

        assertThat(inner).isEqualTo("beside");
    }

    @Test
    void aFleetThatDoesNotFitWaitsUntilOthersHaveEnded() throws InterruptedException {
        CompletableFuture<String> larger = new CompletableFuture<>();
        Thread first = Thread.ofPlatform().start(() -> room.within(6, end::join));
        await().atMost(Duration.ofMinutes(1)).until(() -> first.getState() == Thread.State.WAITING);
        Thread second = Thread.ofPlatform().start(() -> larger.complete(room.within(1_000, () -> "alone")));
        await().atMost(Duration.ofMinutes(1)).until(() -> second.getState() == Thread.State.WAITING);
        assertThat(larger).isNotDone();

        end.complete("over");

        assertThat(larger.join()).isEqualTo("alone");
        first.join();
        second.join();
    }
}
