package io.hotfleet.rehearsal;

import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.planner.ahead.PaceComparison;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import java.time.YearMonth;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The two paces of the fleet that some files describe.
@NullMarked
public final class FleetPaces {
    private final RehearsalPlan prepared;
    private final PaceComparison comparison;

    /// @param month that of the next Patch Tuesday
    public FleetPaces(Fleet files, YearMonth month, VendorData vendor) {
        prepared = MonthPlan.prepare(files, month, FleetRings.DEFAULT_SEED, vendor, List.of());
        InMemoryLiveFleet fleet = MonthPlan.fleet(prepared);
        // Only a round knows which update each machine takes, and completes the pilots.
        fleet.round();
        comparison =
                new PaceComparison(fleet.context().policy(), fleet.context().topology(), month);
    }

    public Policy policy(Pace pace) {
        return comparison.policy(pace);
    }

    public List<PaceOption> options() {
        return Stream.of(Pace.values()).map(this::option).toList();
    }

    public PaceOption option(Pace pace) {
        return option(pace, () -> false);
    }

    /// @param outOfTime ends the plan early, which leaves the option without figures
    public PaceOption option(Pace pace, BooleanSupplier outOfTime) {
        return comparison.option(
                pace, MonthPlan.fleet(prepared), (fleet, scope) -> RunAhead.plan(fleet, scope, outOfTime));
    }
}
