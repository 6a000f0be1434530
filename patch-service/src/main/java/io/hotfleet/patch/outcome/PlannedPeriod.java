package io.hotfleet.patch.outcome;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.plan.CalendarGroup;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// When a rollout begins and ends in its fleet's plan. An update may take longer than usual, so the period includes the
/// rest of the last maintenance window.
@NullMarked
public record PlannedPeriod(Instant start, Instant end) {

    /// Empty if no machine has a time in this rollout. Without a complete plan, the period follows from the windows.
    public static Optional<PlannedPeriod> of(FleetId fleet, String rollout, LiveFleets fleets, LivePlans plans) {
        Optional<UpdatePlan> plan = plans.complete(fleet, new PlanScope.Next(false));
        return fleets.read(fleet, in -> {
            KnownFleet known = in.known();
            return plan.isPresent()
                    ? of(plan.get(), rollout, known.topology())
                    : known.topology().products().stream()
                            .flatMap(product -> known.plan().rolloutOffers(product))
                            .filter(offer -> offer.rollout().equals(rollout))
                            .findFirst()
                            .map(offer -> byWindows(known, offer.product(), Math.max(offer.appears(), in.minute())));
        });
    }

    /// Each ring takes the first window of each of its units, and the next opens when the last of these has ended.
    private static PlannedPeriod byWindows(KnownFleet known, String product, long from) {
        Map<Integer, Set<CalendarGroup>> byRing = known.topology()
                .units()
                .flatMap(unit -> unit.members().stream()
                        .filter(member -> member.product().equals(product))
                        .map(member -> CalendarGroup.of(unit, member)))
                .collect(Collectors.groupingBy(CalendarGroup::ring, Collectors.toSet()));
        List<Policy.Ring> rings = known.plan().definition().policy().rings();
        long start = Minutes.NEVER;
        long end = from;
        long opens = from;
        for (int ring = 0; ring < rings.size(); ring++) {
            for (CalendarGroup group : byRing.getOrDefault(ring, Set.of())) {
                MaintenanceWindow.Span span =
                        group.firstSpan(known.plan().definition().policy(), opens);
                start = Math.min(start, span.start());
                end = Math.max(end, span.end());
            }
            opens = Math.max(opens, end) + rings.get(ring).soak();
        }
        return new PlannedPeriod(Minutes.instant(start), Minutes.instant(end));
    }

    private static Optional<PlannedPeriod> of(UpdatePlan plan, String rollout, Topology topology) {
        List<UpdatePlan.Entry> entries = plan.timed().stream()
                .filter(entry -> rollout.equals(entry.rollout()))
                .toList();
        return entries.stream()
                .map(entry -> latestEnd(entry, topology))
                .max(Comparator.naturalOrder())
                .map(end -> new PlannedPeriod(entries.getFirst().localStart().toInstant(), end));
    }

    private static Instant latestEnd(UpdatePlan.Entry entry, Topology topology) {
        long start = Minutes.of(entry.localStart().toInstant());
        return topology.find(entry.name())
                .map(member -> topology.unitOf(member.number()).window())
                .map(window -> window.at(start))
                .filter(span -> span.start() <= start)
                .map(span -> Minutes.instant(span.end()))
                .orElse(entry.localEnd().toInstant());
    }
}
