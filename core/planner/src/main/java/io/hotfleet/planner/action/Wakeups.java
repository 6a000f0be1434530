package io.hotfleet.planner.action;

import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.RestraintStore;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyChange;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decides which units a change wakes. A unit sleeps until its next known event, so it would miss a change
/// that does not wake it. New machines are due from their registration. Blocks and releases can change for all fleets
/// at once, so each round compares them with those of the round before.
@NullMarked
public record Wakeups(RestraintStore store, long minute) {
    /// In a larger fleet, a unit is shown as held only from its next decision on.
    private static final int WOKEN_BY_HOLD_MAX = 10_000;

    public static Wakeups of(FleetTransaction in) {
        return new Wakeups(in.holds(), in.minute());
    }

    static Wakeups of(LiveContext in) {
        return new Wakeups(in.state().restraints(), in.minute());
    }

    /// A hold or the fleet's pause has begun, changed or ended.
    void holdsChanged(int units) {
        if (units <= WOKEN_BY_HOLD_MAX) {
            store.wakeAll(minute);
        } else {
            store.wake(minute);
        }
    }

    /// A rollout's state, approval or health verdict has changed.
    void rolloutChanged() {
        store.wakeAll(minute);
    }

    /// The policy or the settings of members have changed, or a restore has begun or ended.
    public void fleetChanged() {
        store.wakeAll(minute);
    }

    /// Machines have reported other roles, claims, hardware ids or guests.
    public void reported(TopologyChange change) {
        int[] units = change.units().stream().toArray();
        if (units.length > 0) {
            store.wakeUnits(units, minute);
        }
    }

    /// @param before still has the machine
    public void machineLeft(Topology before, String name) {
        Optional<Member> member = before.find(name);
        if (member.isEmpty()) {
            // A node that was only listed has no unit, but its cluster may have been waiting for its vote.
            store.wake(minute);
        } else if (before.dependencies().hasMachine(member.get().number())) {
            // Other units may be waiting for it, or may have had their witness on it.
            store.wakeAll(minute);
        } else {
            // Its command may have taken one of the places of `slotsMax`.
            store.wakeHeld(WaitCode.SLOT_LIMIT, 1, minute);
        }
    }
}
