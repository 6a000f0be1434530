package io.hotfleet.patch.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The plan of each fleet's next 24 hours. All viewers share one, until it is a minute old or its inputs change.
@Singleton
final class Tonights {
    private static final Duration AHEAD = Duration.ofHours(24);
    private static final Duration KEPT = Duration.ofMinutes(1);
    private static final int ENTRIES_SHOWN = 3;

    private final LiveFleets fleets;
    private final LivePlans plans;
    private final Map<FleetId, Planned> planned = new ConcurrentHashMap<>();

    Tonights(LiveFleets fleets, LivePlans plans) {
        this.fleets = fleets;
        this.plans = plans;
    }

    private record Planned(Instant made, Object inputs, CompletableFuture<Optional<FleetMap.Tonight>> result) {}

    /// Empty if the fleet cannot be planned now. Must not be called in a transaction.
    Optional<FleetMap.Tonight> of(FleetId fleet, Object inputs) {
        Instant now = fleets.clock().instant();
        planned.values().removeIf(old -> old.made().plus(KEPT).isBefore(now));
        Planned own = new Planned(now, inputs, new CompletableFuture<>());
        Planned shared = planned.merge(fleet, own, (old, fresh) -> old.inputs().equals(inputs) ? old : fresh);
        if (shared.equals(own)) {
            own.result().completeAsync(() -> plan(fleet), Runnable::run).join();
        }
        return shared.result().join();
    }

    private Optional<FleetMap.Tonight> plan(FleetId fleet) {
        return plans.ifFree(
                        fleet,
                        () -> plans.run(
                                fleets.read(fleet, in -> StateCopy.of(PostgresLiveState.context(in, in.known()))),
                                new PlanScope.Within(AHEAD)))
                .filter(plan -> !plan.until().isBefore(plan.from().plus(AHEAD)))
                .map(Tonights::summary);
    }

    private static FleetMap.Tonight summary(UpdatePlan plan) {
        List<UpdatePlan.Entry> entries = plan.paused() ? List.of() : plan.timed();
        int restarting = machines(entries.stream().filter(UpdatePlan.Entry::restart));
        return new FleetMap.Tonight(
                restarting,
                machines(entries.stream()) - restarting,
                entries.stream().anyMatch(entry -> entry.awaitsApproval() || entry.forecast()),
                entries.stream()
                        .sorted(Comparator.comparing(entry -> !entry.restart()))
                        .limit(ENTRIES_SHOWN)
                        .toList());
    }

    private static int machines(Stream<UpdatePlan.Entry> entries) {
        return (int) entries.map(UpdatePlan.Entry::name).distinct().count();
    }
}
