package io.hotfleet.licensing.azure;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.machine.Batch;
import io.hotfleet.licensing.machine.Inventory;
import io.hotfleet.licensing.machine.Machine;
import io.hotfleet.licensing.machine.MachineStore;
import io.hotfleet.licensing.machine.Machines;
import io.hotfleet.postgres.audit.AuditTarget;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.postgres.vendor.ImportedVendorData;
import io.hotfleet.refresh.FollowedFleets;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.PageRequest;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/// Applies a refresh to this service's own fleets. Each batch and its entry in the audit trail are one transaction.
@Singleton
class StoredFleets implements FollowedFleets {
    /// Appears in the audit trail.
    static final String CALLER = "azure-refresh";

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    private final FleetStore fleets;
    private final MachineStore store;
    private final Machines machines;
    private final ImportedVendorData vendorData;
    private final AuditTrail trail;
    private final Clock clock;
    private final RefreshLock lock;

    StoredFleets(
            Pool pool,
            FleetStore fleets,
            MachineStore store,
            Machines machines,
            ImportedVendorData vendorData,
            AuditTrail trail,
            Clock clock) {
        this.fleets = fleets;
        this.store = store;
        this.machines = machines;
        this.vendorData = vendorData;
        this.trail = trail;
        this.clock = clock;
        this.lock = new RefreshLock(pool);
    }

    @Override
    public boolean isResponsible() {
        return lock.tryHold();
    }

    @Override
    public ImageList images() {
        return new ImageList(await(vendorData.current(Section.IMAGES)));
    }

    @Override
    public Map<String, Facts> open(FleetId id) {
        AuditTarget target = new AuditTarget("fleet", id.value(), List.of());
        await(store.inTransaction(
                client -> trail.within(client, request(), target, () -> fleets.createLive(client, id))));
        Fleet fleet = await(fleets.require(id));
        Instant present = fleet.present(clock);
        Map<String, Facts> facts = new HashMap<>();
        for (List<Machine> page = page(id, "");
                !page.isEmpty();
                page = page(id, page.getLast().id().value())) {
            page.forEach(machine -> facts.put(
                    machine.id().value(), machine.timeline().at(present).facts()));
        }
        return facts;
    }

    @Override
    public void add(FleetId fleet, Map<String, Facts> added) {
        List<Inventory.Told> told = added.entrySet().stream()
                .map(machine -> new Inventory.Told(
                        MachineId.told(machine.getKey()),
                        null,
                        null,
                        new Facts(machine.getValue().values())))
                .toList();
        write(fleet, added.keySet(), client -> machines.put(client, fleet, told));
    }

    @Override
    public void change(FleetId fleet, Map<String, FactChanges> changed) {
        List<Inventory.Change> changes = changed.entrySet().stream()
                .map(machine -> new Inventory.Change(
                        new MachineId(machine.getKey()),
                        null,
                        machine.getValue().values()))
                .toList();
        write(fleet, changed.keySet(), client -> machines.patch(client, fleet, changes));
    }

    private List<Machine> page(FleetId fleet, String after) {
        return await(store.snapshot(client -> store.page(client, fleet, PageRequest.of(after, BATCH_MAX))));
    }

    private void write(FleetId fleet, Set<String> names, Function<SqlClient, Uni<Batch>> change) {
        AuditTarget target = new AuditTarget("machine", fleet.value(), List.copyOf(names));
        AuditedRequest request = request();
        await(machines.write(client -> trail.within(client, request, target, () -> change.apply(client))));
    }

    private AuditedRequest request() {
        return new AuditedRequest(
                UUID.randomUUID(), clock.instant().truncatedTo(ChronoUnit.MILLIS), CALLER, "", "refresh from Azure");
    }

    private static <T> T await(Uni<T> result) {
        return result.await().atMost(WAIT_MAX);
    }
}
