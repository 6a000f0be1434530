package io.hotfleet.postgres;

import io.hotfleet.rest.TaskFailures;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.NullMarked;

/// The meters that each of the three services has about itself.
@NullMarked
@Singleton
final class ServiceMeters {
    void register(
            @Observes StartupEvent event,
            MeterRegistry metrics,
            @ConfigProperty(name = "quarkus.application.version") String version) {
        Gauge.builder("hotfleet_release", () -> 1)
                .description("Always 1; its label is the version of this instance")
                .tag("version", version)
                .register(metrics);
        FunctionCounter.builder("hotfleet_task_failures", this, _ -> TaskFailures.total())
                .description("Failed attempts of background tasks, which are retried; the log names the task")
                .register(metrics);
    }
}
