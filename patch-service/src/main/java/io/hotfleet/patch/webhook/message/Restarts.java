package io.hotfleet.patch.webhook.message;

import io.hotfleet.api.MessageTarget;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Tonight's restarts. A target's day begins at its `restartsAt`, and is one topic. So its list is sent then, and a
/// machine that is added later, by a new release or a resumed rollout, is news like any other.
@Singleton
final class Restarts {
    /// A day of 25 hours, and the time for which a plan is kept.
    private static final Duration AHEAD = Duration.ofHours(26);

    private static final Duration KEPT = Duration.ofMinutes(20);

    private final LivePlans plans;
    private final Map<FleetId, Outlook> outlooks = new ConcurrentHashMap<>();

    Restarts(LivePlans plans) {
        this.plans = plans;
    }

    /// @param problem why there is no plan
    private record Outlook(
            Instant made,
            Set<RolloutId> running,
            List<UpdatePlan.Entry> restarts,
            @Nullable String problem) {}

    /// Must not be called in a transaction.
    ///
    /// @param isConcerned takes the name of a machine
    Optional<Topic> topic(
            FleetId fleet,
            Set<RolloutId> running,
            MessageTarget.Settings settings,
            Predicate<String> isConcerned,
            Instant real,
            Instant fleetTime) {
        if (!settings.events().contains(Topic.Kind.RESTARTS.event)) {
            return Optional.empty();
        }
        ZonedDateTime end = endOfDay(settings, real);
        String day = end.toLocalDate().toString();
        Outlook outlook = outlook(fleet, running, real);
        String problem = outlook.problem();
        if (problem != null) {
            return running.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Topic.of(
                            Topic.Kind.RESTARTS_UNKNOWN,
                            null,
                            day,
                            words -> List.of(words.text("error", problem)),
                            Map.of()));
        }
        Instant until = fleetTime.plus(Duration.between(real, end.toInstant()));
        Map<String, Function<Words, String>> items = new LinkedHashMap<>();
        for (UpdatePlan.Entry entry : outlook.restarts()) {
            if (isConcerned.test(entry.name())
                    && entry.localStart().toInstant().isBefore(until)
                    && entry.localEnd().toInstant().isAfter(fleetTime)) {
                items.putIfAbsent(entry.name(), words -> line(entry, words));
            }
        }
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(Topic.of(
                        Topic.Kind.RESTARTS,
                        null,
                        day,
                        words -> List.of(words.text("restartsMean", words.zone())),
                        items));
    }

    private static ZonedDateTime endOfDay(MessageTarget.Settings settings, Instant real) {
        ZonedDateTime now = real.atZone(ZoneId.of(settings.zone()));
        LocalTime time = LocalTime.parse(settings.restartsAt());
        return ZonedDateTime.of(
                now.toLocalDate().plusDays(now.toLocalTime().isBefore(time) ? 0 : 1), time, now.getZone());
    }

    private Outlook outlook(FleetId fleet, Set<RolloutId> running, Instant real) {
        outlooks.values().removeIf(old -> old.made().plus(KEPT).isBefore(real));
        Outlook outlook = outlooks.get(fleet);
        if (outlook == null || !outlook.running().equals(running)) {
            outlook = plan(fleet, running, real);
            outlooks.put(fleet, outlook);
        }
        return outlook;
    }

    /// A plan that fails must not hold back the fleet's other messages.
    private Outlook plan(FleetId fleet, Set<RolloutId> running, Instant real) {
        try {
            UpdatePlan plan = plans.plan(fleet, new PlanScope.Within(AHEAD));
            boolean cutShort = plan.until().isBefore(plan.from().plus(AHEAD));
            return new Outlook(
                    real,
                    running,
                    plan.restarts(Instant.MIN, plan.until()),
                    cutShort ? plan.warnings().getFirst() : null);
        } catch (ProblemException e) {
            return new Outlook(real, running, List.of(), e.getMessage());
        } catch (RuntimeException e) {
            Log.warnf(e, "The next restarts of fleet %s could not be planned", fleet);
            return new Outlook(real, running, List.of(), "internal error; see the log");
        }
    }

    private static String line(UpdatePlan.Entry entry, Words words) {
        String line = words.time(entry.localStart().toInstant()) + ": " + entry.name();
        if (entry.kb() != null && !entry.forecast()) {
            line += " ("
                    + (entry.action() == UpdatePlan.Action.UNINSTALL ? words.text("removalOf", entry.kb()) : entry.kb())
                    + ")";
        }
        return entry.awaitsApproval() ? words.text("ifApproved", line) : line;
    }
}
