package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Plans the fleet that a declaration or another change would leave. Plans build on rollouts, which build on this
/// package.
///
/// A parameter `abandoned` ends the plans early when nobody waits for them any more.
@NullMarked
public interface DeclarationPlanner {
    int machinesMax();

    /// For a caller that makes its own copy and then calls [#run]. It must not be in a transaction. The result is
    /// empty if the work fails, or if other plans would keep it waiting.
    <T> Optional<T> ifFree(FleetId fleet, Supplier<T> work);

    /// The state to copy.
    LiveContext context(Transaction sql, FleetRow row, LiveFleet live, KnownFleet known, Instant real);

    /// Starts the clock. The result becomes true when plans that begin now have to end, and stays so.
    BooleanSupplier deadline(BooleanSupplier abandoned);

    UpdatePlan run(InMemoryLiveFleet copy, PlanScope scope, BooleanSupplier abandoned);

    /// Empty if the change is refused, or the fleet cannot be planned now.
    Optional<ChangePreview> planned(FleetId fleet, FleetChange change, BooleanSupplier abandoned);

    /// Stores nothing, and takes no lock. The preview has only the risks if the plans exceed a limit or fail.
    ChangePreview preview(FleetId fleet, FleetChange change, BooleanSupplier abandoned);

    /// The same with only the risks and the outcome, which takes one plan instead of two.
    ChangePreview outcome(FleetId fleet, FleetChange change, BooleanSupplier abandoned);

    /// The difference and the risks alone.
    ChangePreview unplanned(FleetId fleet, FleetChange change);
}
