package io.hotfleet.rehearsal;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.inventory.Machine;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.rehearsal.RunSet.Run;
import io.hotfleet.rehearsal.simulation.Licences;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Says which runs of a rehearsal have the same events, so that only one of them is simulated.
///
/// - Fixes change nothing if no machine has any.
/// - A fleet that restarts every month does the same for a baseline as for a cumulative update. The two differ only in
///   how the next release supersedes them, which takes a late machine in a later ring.
/// - If every month has a baseline, a hotpatching fleet restarts every month too.
///
/// Only the run with cumulative updates shows whether a machine is late. `RunSetTest` compares these rules with the
/// simulation of all runs, on generated fleets.
@NullMarked
final class EqualRuns {
    /// Patch Tuesdays are at least 28 days apart, less a change of the clocks.
    private static final BigDecimal DAYS_IN_TIME = BigDecimal.valueOf(27);

    private final boolean hasFixes;
    private final boolean hasOneRing;
    private final boolean baselinesEqualiseStrategies;

    EqualRuns(RehearsalPlan plan) {
        SimulationInput input = plan.input();
        Policy policy = input.fleet().policy();
        this.hasFixes = input.fleet().machines().stream()
                .map(Machine::facts)
                .distinct()
                .anyMatch(facts -> Eligibility.decide(facts).fixable());
        this.hasOneRing = policy.rings().size() == 1;
        this.baselinesEqualiseStrategies = plan.outlook().isUncertain()
                && input.events().isEmpty()
                && !policy.holds()
                && !hasKnownRelease(plan)
                && !dependsOnEntitlements(input);
    }

    /// Whether no machine got an update after the next month's appeared. A machine that is held for good is not late,
    /// because it installs nothing in any run.
    static boolean isInTime(FleetSummary cumulative) {
        return cumulative.months().stream()
                .allMatch(month -> month.failed() == 0
                        && (month.exposureDays() == null
                                || month.exposureDays().max().compareTo(DAYS_IN_TIME) < 0));
    }

    /// The first run that has the same events.
    ///
    /// @param isInTime see [#isInTime]
    Run first(Run run, boolean isInTime) {
        return switch (run.strategy()) {
            case HOTPATCH_AFTER_FIXES ->
                hasFixes ? run : first(new Run(Strategy.HOTPATCH, run.allBaselines()), isInTime);
            case HOTPATCH -> run.allBaselines() && baselinesEqualiseStrategies && isInTime ? Run.CUMULATIVE : run;
            case CUMULATIVE -> hasOneRing || isInTime ? Run.CUMULATIVE : run;
        };
    }

    /// A month that is not open can have a hotpatch, also in the run with all baselines.
    private static boolean hasKnownRelease(RehearsalPlan plan) {
        Catalogue known = plan.vendor().catalogue().overlaid(plan.overlay());
        return plan.input().fleet().machines().stream()
                .map(machine -> SharedHistory.calendarOf(machine.facts().product()))
                .distinct()
                .flatMap(product -> known.releases(product).stream())
                .anyMatch(release ->
                        !release.month().isBefore(plan.terms().period().from()));
    }

    /// Only a hotpatching fleet has entitlements. They state Extended Security Updates, and with `perRole` they give
    /// pilots to both the eligible and the other machines of a product.
    private static boolean dependsOnEntitlements(SimulationInput input) {
        Licences licences = new Licences(input.fleet().machines(), input.period(), false);
        Map<String, Set<List<Boolean>>> eligibilities = new HashMap<>();
        for (int i = 0; i < input.names().length; i++) {
            Entitlement entitlement = licences.entitlement(i);
            if (entitlement.extendedUpdates() != null) {
                return true;
            }
            eligibilities
                    .computeIfAbsent(input.machine(i).facts().product(), absent -> new HashSet<>())
                    .add(List.of(entitlement.gates().isEmpty(), entitlement.unknown()));
        }
        return input.fleet().policy().perRoleRing() >= 0
                && eligibilities.values().stream().anyMatch(ofProduct -> ofProduct.size() > 1);
    }
}
