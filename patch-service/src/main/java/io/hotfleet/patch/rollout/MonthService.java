package io.hotfleet.patch.rollout;

import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.action.Approvals;
import io.hotfleet.planner.action.MonthSteering;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.planner.month.MonthDecisions;
import io.hotfleet.planner.rollout.MonthDecision;
import io.hotfleet.planner.rollout.MonthDecision.MonthAction;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives a [MonthSteering] and [MonthDecisions] their transactions. A preview of the former makes the same decision,
/// and rolls it back.
@NullMarked
@ApplicationScoped
class MonthService {

    private final LiveFleets fleets;
    private final RolloutEvents publisher;

    MonthService(LiveFleets fleets, RolloutEvents publisher) {
        this.fleets = fleets;
        this.publisher = publisher;
    }

    private record Decided<T>(T decision, List<RolloutEvent> events) {}

    private static final class Previewed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient MonthDecision decision;

        Previewed(MonthDecision decision) {
            this.decision = decision;
        }
    }

    MonthDecision preview(FleetId fleet, YearMonth month, MonthAction action) {
        try {
            return fleets.change(fleet, in -> {
                throw new Previewed(steer(in, month, action, new Remark("preview", "preview"))
                        .decision());
            });
        } catch (Previewed rolledBack) {
            return rolledBack.decision;
        }
    }

    /// @param digest of the preview that was confirmed; null to accept whatever there is
    MonthDecision decide(FleetId fleet, YearMonth month, MonthAction action, Remark remark, @Nullable String digest) {
        Decided<MonthDecision> done = fleets.change(fleet, in -> {
            Decided<MonthDecision> decided = steer(in, month, action, remark);
            // A retry changes nothing, and succeeds.
            if (digest != null
                    && decided.decision().changesAnything()
                    && !digest.equals(decided.decision().digest())) {
                throw new ProblemException(
                        ProblemType.PREVIEW_OUTDATED,
                        "The rollouts of %s have changed since the preview, so nothing was done. Review them again."
                                .formatted(month));
            }
            return decided;
        });
        publisher.publish(done.events());
        return done.decision();
    }

    List<AwaitedDecision> awaited(FleetId fleet, boolean alone) {
        return fleets.read(fleet, in -> new MonthDecisions(in.context()).awaited(alone));
    }

    /// @param decision is made wholly or not at all
    DecisionOption decide(FleetId fleet, Function<MonthDecisions, DecisionOption> decision) {
        Decided<DecisionOption> done =
                fleets.change(fleet, in -> observed(in, context -> decision.apply(new MonthDecisions(context))));
        publisher.publish(done.events());
        return done.decision();
    }

    private static Decided<MonthDecision> steer(
            LiveTransaction in, YearMonth month, MonthAction action, Remark remark) {
        return observed(in, context -> new MonthSteering(context, new Approvals(in), month, remark).decide(action));
    }

    /// With an event for each rollout whose state it changes.
    private static <T> Decided<T> observed(LiveTransaction in, Function<LiveContext, T> work) {
        LiveContext context = PostgresLiveState.context(in, in.known());
        Map<Rollout.Key, RolloutState> before =
                context.state().rollouts().all().get().stream().collect(Collectors.toMap(Rollout::key, Rollout::state));
        T decision = work.apply(context);
        return new Decided<>(
                decision,
                context.state().rollouts().all().get().stream()
                        .filter(now -> !now.state().equals(before.get(now.key())))
                        .map(now -> RolloutEvent.changed(in.name(), now))
                        .toList());
    }
}
