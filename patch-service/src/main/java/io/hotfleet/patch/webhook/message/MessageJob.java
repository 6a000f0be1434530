package io.hotfleet.patch.webhook.message;

import io.hotfleet.patch.fleet.FleetWorkers;
import io.hotfleet.patch.leadership.Leadership;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Runs the [Watcher] while this instance leads, for two fleets at a time, so that a large one delays no other.
@NullMarked
@Singleton
final class MessageJob {
    /// With the tick of the round that comes first, a change is noticed within ten seconds.
    private static final Duration EVERY = Duration.ofSeconds(8);

    private static final int THREADS = 2;

    private final FleetWorkers workers = new FleetWorkers();

    void start(@Observes StartupEvent event, Leadership leadership, Watcher watcher, UnscheduledMessages unscheduled) {
        workers.start("messages", THREADS);
        leadership.repeat("messages", EVERY, _ -> {
            watcher.watch(workers::offer);
            return false;
        });
        leadership.repeatOrStandIn("unscheduled-messages", EVERY, () -> true, () -> {
            unscheduled.announce();
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        workers.stop();
    }
}
