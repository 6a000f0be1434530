package io.hotfleet.refresh;

import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.InventoryQuery;
import io.hotfleet.azure.Retries;
import io.hotfleet.azure.Subscriptions;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ServiceThread;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.Batches;
import io.hotfleet.simulator.client.Licensing;
import io.hotfleet.simulator.client.Licensing.KnownMachine;
import io.hotfleet.simulator.fleet.sharding.PresentShard;
import io.hotfleet.simulator.upload.Uploads;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Keeps live fleets of licensing-service as Azure tells them. Nothing is remembered here: each refresh compares
/// anew, so the next one completes what a crash has left undone. Of several simulators the first does it.
@Singleton
class ScheduledSources {
    private static final int PAGES_MAX = 1_000;

    private final SourceConfig config;
    private final Licensing licensing;
    private final PresentShard shard;
    private final Clock clock;
    private final MeterRegistry metrics;
    private final List<Thread> threads = new ArrayList<>();

    ScheduledSources(
            SourceConfig config,
            @RestClient Licensing licensing,
            PresentShard shard,
            Clock clock,
            MeterRegistry metrics) {
        this.config = config;
        this.licensing = licensing;
        this.shard = shard;
        this.clock = clock;
        this.metrics = metrics;
    }

    void start(@Observes StartupEvent event) {
        Map<FleetId, List<String>> sources = new LinkedHashMap<>();
        for (String pair : config.sources().orElse(List.of())) {
            String[] parts = pair.strip().split("=");
            if (parts.length != 2) {
                throw new IllegalArgumentException(
                        "hotfleet.azure.sources has " + pair + "; accepted: FLEET=SUBSCRIPTION");
            }
            sources.computeIfAbsent(new FleetId(parts[0]), _ -> new ArrayList<>())
                    .add(parts[1]);
        }
        if (!sources.isEmpty() && shard.present().ordinal() == 0) {
            sources.forEach(
                    (fleet, ids) -> threads.add(ServiceThread.start("azure-" + fleet, () -> follow(fleet, ids))));
        }
    }

    void stop(@Observes ShutdownEvent event) {
        threads.forEach(Thread::interrupt);
    }

    private void follow(FleetId fleet, List<String> subscriptions) {
        AtomicLong refreshed = new AtomicLong();
        Gauge.builder("hotfleet_azure_refreshed_timestamp_seconds", refreshed::get)
                .tag("fleet", fleet.value())
                .register(metrics);
        while (!Thread.currentThread().isInterrupted()) {
            try {
                apply(fleet, Refresh.of(inAzure(subscriptions), inFleet(fleet)));
                refreshed.set(clock.instant().getEpochSecond());
            } catch (IOException | RuntimeException e) {
                Log.warnf("Fleet %s is not refreshed from Azure: %s", fleet, e.getMessage());
            }
            try {
                Thread.sleep(config.refreshEvery());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /// An answer without any machine is refused: lost rights look the same.
    private List<Machine> inAzure(List<String> subscriptions) throws IOException {
        Path rows = Files.createTempFile("azure", ".json");
        try (ArmClient arm = new ArmClient(System.getenv(), clock, Retries.DEFAULT)) {
            Subscriptions.of(arm, subscriptions).export(InventoryQuery.MACHINES, rows);
            return Uploads.fleet(List.of(new Source("Resource Graph", () -> Files.newInputStream(rows))), false)
                    .machines();
        } finally {
            Files.deleteIfExists(rows);
        }
    }

    private List<KnownMachine> inFleet(FleetId fleet) {
        try {
            return allPages(fleet);
        } catch (CallRefused refusal) {
            if (refusal.status() != 404) {
                throw refusal;
            }
            licensing.putFleet(fleet, new Licensing.Lifetime(null, null));
            return List.of();
        }
    }

    private List<KnownMachine> allPages(FleetId fleet) {
        List<KnownMachine> machines = new ArrayList<>();
        String after = null;
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            Licensing.KnownMachines page = licensing.machines(fleet, after);
            // The verdicts, with their commands, are most of a page.
            page.items().forEach(one -> machines.add(new KnownMachine(one.machine(), null, null, one.facts(), null)));
            after = page.next();
            if (after == null) {
                return machines;
            }
        }
        throw new IllegalStateException("it has more than " + PAGES_MAX + " pages of machines");
    }

    private void apply(FleetId fleet, Refresh refresh) {
        Batches.of(refresh.added(), Licensing.BATCH_MAX).forEach(batch -> licensing.putMachines(fleet, batch));
        Batches.of(refresh.changed(), Licensing.BATCH_MAX).forEach(batch -> licensing.patchMachines(fleet, batch));
        if (!refresh.added().isEmpty() || !refresh.changed().isEmpty()) {
            Log.infof(
                    "Fleet %s follows Azure: %d machines added, %d changed",
                    fleet, refresh.added().size(), refresh.changed().size());
        }
        if (!refresh.ambiguous().isEmpty()) {
            Log.warnf(
                    "Fleet %s: %d names of Azure are ambiguous and passed over, such as %s",
                    fleet, refresh.ambiguous().size(), refresh.ambiguous().getFirst());
        }
    }
}
