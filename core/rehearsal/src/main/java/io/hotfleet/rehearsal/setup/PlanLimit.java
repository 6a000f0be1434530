package io.hotfleet.rehearsal.setup;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Limits the time that all plans of one set-up may take. A service needs that, and the command does not.
@NullMarked
public interface PlanLimit {
    PlanLimit NONE = new PlanLimit() {
        @Override
        public <T> Optional<T> run(Function<BooleanSupplier, T> plan) {
            return Optional.of(plan.apply(() -> false));
        }

        @Override
        public boolean hasOmitted() {
            return false;
        }
    };

    /// Empty if the plan was omitted or has ended early. Every later plan is then omitted too.
    ///
    /// @param plan is given the condition that ends it early
    <T> Optional<T> run(Function<BooleanSupplier, T> plan);

    boolean hasOmitted();
}
