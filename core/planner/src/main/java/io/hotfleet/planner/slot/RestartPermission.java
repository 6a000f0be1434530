package io.hotfleet.planner.slot;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Until when a machine's permission to restart holds those who wait for it only on its own word, or as its guests.
@NullMarked
record RestartPermission(LiveContext in, UnitSnapshot unit, Member member, Restraints restraints) {
    /// No renewal makes a slot count for longer. A run of Update Manager lasts at most half of it.
    static final Duration SLOT_MAX = Duration.ofHours(8);

    /// Null unless the machine has an open command with a restart.
    @Nullable
    Command command() {
        Command open = unit.state().open();
        return open != null && open.restart() && open.machine() == member.number() ? open : null;
    }

    Optional<RestartSlot> slot() {
        return restraints
                .slot(unit.unit())
                .filter(slot -> slot.machine().equals(member.name())
                        && !RestartSlot.staysUp(slot.holder(), unit.state().open()));
    }

    /// Without a command, an agent has its slot only because a check has failed after its restart.
    boolean exists() {
        return command() != null
                || slot().filter(slot -> !slot.holder().equals(RestartSlot.AGENT))
                        .isPresent()
                || restraints
                        .fence(
                                unit.unit(),
                                machine -> machine == member.number(),
                                in.minute(),
                                in.plan().definition())
                        .isPresent();
    }

    /// Whether the agent is overdue with its slot, as after a failed check. It asks again before any further restart.
    boolean needsRenewal() {
        return slot().filter(slot -> slot.holder().equals(RestartSlot.AGENT)).isPresent() && overdue() <= in.minute();
    }

    /// The minute in which the restart is overdue; 0 if there is none.
    long overdue() {
        Command command = command();
        long overdue = command == null
                ? 0
                : command.expectedEnd(in.patience().assumed()) + in.patience().grace();
        for (RestartFence fence : restraints.fences(unit.unit())) {
            if (fence.machine() == member.number()) {
                overdue = Math.max(overdue, fence.until());
            }
        }
        return overdue;
    }

    /// The same when its slot has just been granted or renewed. An agent renews it just before it restarts.
    long overdueAfterGrant() {
        RestartSlot slot = slot().orElse(null);
        if (slot == null) {
            return overdue();
        }
        Command command = command();
        long minutes = command != null && slot.holder().equals(RestartSlot.AGENT)
                ? command.expectedEnd(in.patience().assumed()) - command.at()
                : leaseMinutes(slot);
        return Math.max(overdue(), in.minute() + minutes + in.patience().grace());
    }

    private long leaseMinutes(RestartSlot slot) {
        Duration lease = Duration.between(in.real(), slot.until());
        return in.live()
                .clock()
                .lasting(lease.compareTo(SLOT_MAX) < 0 ? lease : SLOT_MAX)
                .toMinutes();
    }
}
