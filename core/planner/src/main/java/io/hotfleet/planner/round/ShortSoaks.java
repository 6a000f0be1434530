package io.hotfleet.planner.round;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.MonthFit;
import io.hotfleet.planner.ring.ShortSoak;
import io.hotfleet.planner.rollout.Rollout;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Derives the [ShortSoak] of one rollout in one round.
@NullMarked
final class ShortSoaks {

    private final UnitReader reader;
    private final PilotWaits pilots;
    private long review = Minutes.NEVER;

    ShortSoaks(UnitReader reader, PilotWaits pilots) {
        this.reader = reader;
        this.pilots = pilots;
    }

    /// Null unless machines of the rollout still wait for the default pilots.
    ///
    /// @param awaited see [Clearance#awaited]
    @Nullable
    ShortSoak of(Rollout rollout, Set<String> awaited) {
        boolean isOpenToAll =
                rollout.rings().open() >= reader.in().policy().rings().size();
        if (!reader.in().policy().hasDefaultRings() || rollout.state().ended() || (isOpenToAll && awaited.isEmpty())) {
            return null;
        }
        MonthFit fit = reader.gates().fitAt(reader.minute());
        review = fit.end();
        ShortSoak before = rollout.clearance().shortSoak();
        Set<String> tried = new HashSet<>();
        for (String trait : awaited) {
            if ((before != null && before.tried().contains(trait)) || isTried(rollout, trait)) {
                tried.add(trait);
            }
        }
        return new ShortSoak(fit.month(), fit.digest(), Set.copyOf(tried));
    }

    /// The next minute in which time alone changes the result; or NEVER.
    long review() {
        return review;
    }

    private boolean isTried(Rollout rollout, String trait) {
        for (PilotWaits.Trial trial : pilots.trials(rollout, trait)) {
            long ends = trial.since() + MonthFit.SHORTEST_SOAK_MINUTES;
            if (pilots.isHealthyAt(trial.rollout(), ends) && !pilots.hasFailingCheck(trial.rollout())) {
                return true;
            }
            review = ends > reader.minute() ? Math.min(review, ends) : review;
        }
        return false;
    }
}
