package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.FleetFiles;
import io.hotfleet.rehearsal.setup.PlanLimit;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Turns;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The plans of one set-up. They share one deadline, which begins with the first, and other uploads are read meanwhile.
@NullMarked
final class SetupPlans implements PlanLimit {
    /// Not the turns of live fleets' plans, which a set-up must not delay. It plans only small fleets.
    private static final Turns TURNS = new Turns(2, "Other set-ups are being planned.");

    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private final Supplier<BooleanSupplier> deadline;
    private @Nullable BooleanSupplier outOfTime;
    private boolean hasOmitted;

    /// @param deadline starts the clock
    SetupPlans(Supplier<BooleanSupplier> deadline) {
        this.deadline = deadline;
    }

    @Override
    public <T> Optional<T> run(Function<BooleanSupplier, T> plan) {
        if (outOfTime == null) {
            outOfTime = deadline.get();
        }
        BooleanSupplier isOver = outOfTime;
        Optional<T> result = hasOmitted || isOver.getAsBoolean()
                ? Optional.empty()
                : FleetFiles.whileOthersRead(
                        () -> inTurn(() -> plan.apply(isOver)).filter(_ -> !isOver.getAsBoolean()));
        hasOmitted = result.isEmpty();
        return result;
    }

    @Override
    public boolean hasOmitted() {
        return hasOmitted;
    }

    private static <T> Optional<T> inTurn(Supplier<T> plan) {
        try {
            return Optional.of(TURNS.take(WAIT_MAX, plan));
        } catch (ProblemException refused) {
            if (refused.type() != ProblemType.OVERLOADED) {
                throw refused;
            }
            return Optional.empty();
        }
    }
}
