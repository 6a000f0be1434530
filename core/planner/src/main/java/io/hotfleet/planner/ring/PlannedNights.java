package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The windows by which a month's release reaches the batches of some rings, if all work takes its usual time. A
/// cluster or group that needs several windows counts with its last one.
@NullMarked
public final class PlannedNights {
    private final Map<Batch, Long> ends = new HashMap<>();

    /// The units of one batch that have the same window and size.
    ///
    /// @param related whether they may have to wait for other units, and so count with the last of the whole batch
    public record Batch(int ring, int number, MaintenanceWindow window, int nodes, boolean related) {
        public Batch {
            nodes = related ? 0 : nodes;
        }
    }

    /// @param begins when work began in the first of the rings
    public PlannedNights(FleetDefinition fleet, Topology topology, Offer month, int firstRing, long begins) {
        List<Cohort> cohorts = new LastChances(fleet, topology).cohorts();
        // A ring that could pass late machines still waits for them as long as it can.
        MonthWalk walk = new MonthWalk(
                fleet.with(fleet.policy().with(PolicySetting.WHEN_LATE, null)),
                MonthWalk.Interval.of(month.month(), FreezeCalendar.of(fleet.policy())),
                false,
                topology.products().stream().collect(Collectors.toMap(product -> product, product -> begins)),
                Map.of(),
                List.of());
        for (int next = firstRing; next < fleet.policy().rings().size(); next++) {
            int ring = next;
            List<Cohort> own =
                    cohorts.stream().filter(cohort -> cohort.ring() == ring).toList();
            walk = walk.through(ring, own, (cohort, end) -> {
                if (cohort.window() != null && cohort.products().contains(month.product())) {
                    ends.merge(new Batch(ring, cohort.batch(), cohort.window(), 0, true), end, Math::max);
                    if (cohort.group() == 0 && cohort.after().isEmpty()) {
                        Batch alone = new Batch(ring, cohort.batch(), cohort.window(), cohort.nodes(), false);
                        ends.merge(alone, end, Math::max);
                    }
                }
            });
        }
    }

    /// When the first window opens that the ring uses; NEVER if it has none.
    public long firstOf(int ring) {
        return ends.keySet().stream()
                .filter(batch -> batch.ring == ring)
                .flatMap(batch -> of(batch).stream())
                .mapToLong(MaintenanceWindow.Span::start)
                .min()
                .orElse(Minutes.NEVER);
    }

    /// Empty if the batch cannot get the release before the next one.
    public Optional<MaintenanceWindow.Span> of(Batch batch) {
        long end = ends.getOrDefault(batch, Minutes.NEVER);
        return end == Minutes.NEVER
                ? Optional.empty()
                : Optional.of(batch.window().at(end - 1));
    }
}
