package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.rest.Page;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The table of live fleets. It reads every machine, so no polled page shows it.
@NullMarked
@Singleton
public class FleetLines {
    private final Rollouts rollouts;
    private final Inventory inventory;

    FleetLines(@RestClient Rollouts rollouts, @RestClient Inventory inventory) {
        this.rollouts = rollouts;
        this.inventory = inventory;
    }

    /// @param rollouts those that have not ended, and the latest in any case
    public record FleetLine(FleetView fleet, FleetOverview counts, List<RolloutView> rollouts) {}

    public Page<FleetLine> page(@Nullable String after) {
        Page<FleetView> page = rollouts.fleets(after);
        return new Page<>(
                page.items().stream()
                        // a fleet may be deleted between the calls
                        .flatMap(fleet -> Trouble.unlessMissing(() -> line(fleet)).stream())
                        .toList(),
                page.next());
    }

    private FleetLine line(FleetView fleet) {
        List<RolloutView> all = rollouts.rollouts(fleet.fleet()).items();
        return new FleetLine(
                fleet,
                inventory.counts(fleet.fleet()),
                all.reversed().stream()
                        .filter(one -> !one.ended() || one.equals(all.getLast()))
                        .toList());
    }
}
