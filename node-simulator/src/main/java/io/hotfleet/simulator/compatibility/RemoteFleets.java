package io.hotfleet.simulator.compatibility;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.refresh.FollowedFleets;
import io.hotfleet.refresh.SourceConfig;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.Licensing;
import io.hotfleet.simulator.fleet.sharding.PresentShard;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.quarkus.logging.Log;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Refreshes the fleets of licensing-service over REST, for a deployment that sets `hotfleet.azure.sources` on
/// node-simulator. The setting cannot simply be forwarded, because only this service has been given the Azure identity.
@NullMarked
@Singleton
class RemoteFleets implements FollowedFleets {
    private static final int PAGES_MAX = 1_000;

    private final Licensing licensing;
    private final PresentShard shard;
    private final ServedVendorData vendorData;

    RemoteFleets(@RestClient Licensing licensing, PresentShard shard, ServedVendorData vendorData) {
        this.licensing = licensing;
        this.shard = shard;
        this.vendorData = vendorData;
    }

    static void warnIfUsed(@Observes StartupEvent event, SourceConfig config) {
        if (config.sources().isPresent()) {
            Log.warn("hotfleet.azure.sources is deprecated for node-simulator. Set it, and the Azure identity, on"
                    + " licensing-service instead");
        }
    }

    @Override
    public boolean isResponsible() {
        return shard.present().ordinal() == 0;
    }

    @Override
    public ImageList images() {
        return vendorData.images();
    }

    @Override
    public Map<String, Facts> open(FleetId fleet) {
        try {
            return allPages(fleet);
        } catch (CallRefused refusal) {
            if (refusal.status() != 404) {
                throw refusal;
            }
            licensing.putFleet(fleet, new Licensing.Lifetime(null, null));
            return Map.of();
        }
    }

    private Map<String, Facts> allPages(FleetId fleet) {
        Map<String, Facts> machines = new HashMap<>();
        String after = null;
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            Licensing.KnownMachines page = licensing.machines(fleet, after);
            page.items().forEach(one -> machines.put(one.machine(), Facts.fromJson(one.facts())));
            after = page.next();
            if (after == null) {
                return machines;
            }
        }
        throw new IllegalStateException("it has more than " + PAGES_MAX + " pages of machines");
    }

    @Override
    public void add(FleetId fleet, Map<String, Facts> machines) {
        licensing.putMachines(
                fleet,
                machines.entrySet().stream()
                        .map(machine -> new Licensing.MachineFacts(machine.getKey(), null, machine.getValue()))
                        .toList());
    }

    @Override
    public void change(FleetId fleet, Map<String, FactChanges> machines) {
        licensing.patchMachines(
                fleet,
                machines.entrySet().stream()
                        .map(machine -> new Licensing.FactChange(machine.getKey(), null, machine.getValue()))
                        .toList());
    }
}
