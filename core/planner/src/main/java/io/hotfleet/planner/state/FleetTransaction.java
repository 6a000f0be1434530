package io.hotfleet.planner.state;

import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.FleetModel;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// A live fleet for one change by an operator, who has it to itself. Unlike a [LiveContext], it loads the fleet's
/// machines only for a change that needs them.
@NullMarked
public interface FleetTransaction {
    String name();

    LiveFleet live();

    Instant real();

    /// The fleet's time at the instant [#real].
    long minute();

    /// The same, more exactly. Holds end by this clock.
    default Instant fleetTime() {
        return live().clock().at(real());
    }

    /// What the fleet's clock shows after a span that has to last in real time.
    default Instant fleetTimeAfter(Duration realSpan) {
        return fleetTime().plus(live().clock().lasting(realSpan));
    }

    /// Does not load the fleet's machines.
    FleetPlan plan();

    /// Call it before the first change of the members or the policy.
    FleetModel model();

    /// Like [#model], call it before the first change.
    LiveContext context();

    HoldStore holds();

    MemberStore members();

    SlotStore slots();

    StepStore steps();
}
