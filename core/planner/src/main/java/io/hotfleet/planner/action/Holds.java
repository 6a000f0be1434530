package io.hotfleet.planner.action;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.HoldStore;
import io.hotfleet.planner.step.LostSteps;
import io.hotfleet.planner.topology.FleetModel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Places and lifts the holds and the pause of a fleet. Every action is idempotent.
@NullMarked
public final class Holds {
    public static final int HOLDS_MAX = 1_000;
    public static final int REASON_CHARACTERS_MAX = 500;

    private final FleetTransaction in;
    private final HoldStore store;
    private final Map<String, FleetHold> standing = new HashMap<>();
    private @Nullable FleetModel model;
    private boolean woken;

    public Holds(FleetTransaction in) {
        this.in = in;
        this.store = in.holds();
        store.all().forEach(hold -> standing.put(hold.hold(), hold));
    }

    public Optional<FleetHold> find(String name) {
        return Optional.ofNullable(standing.get(name));
    }

    /// The name of a hold that differs from this one only in case.
    public Optional<String> inOtherCase(String name) {
        return standing.containsKey(name)
                ? Optional.empty()
                : standing.keySet().stream().filter(name::equalsIgnoreCase).findAny();
    }

    public boolean hasRoomFor(String name) {
        return standing.size() < HOLDS_MAX || standing.containsKey(name);
    }

    /// A misspelt name would hold nothing, and nobody would notice.
    public boolean coversSomething(FleetHold hold) {
        if (hold.ring() == null
                && hold.role() == null
                && hold.machine() == null
                && hold.application() == null
                && (hold.cluster() == null || in.members().hasCluster(hold.cluster()))) {
            return true;
        }
        model = model == null ? in.model() : model;
        Policy policy = model.plan().definition().policy();
        return model.topology().units().anyMatch(unit -> hold.covers(unit, policy));
    }

    /// For an automatic hold.
    public void place(FleetHold hold) {
        place(hold, null);
    }

    public void place(FleetHold hold, @Nullable String by) {
        if (!hold.equals(standing.put(hold.hold(), hold))) {
            store.put(hold, by);
            wake();
        }
    }

    /// Lets an open-ended hold run out after the grace time. A repeated call does not extend it.
    public void release(String name, Message cause, Duration grace) {
        find(name).filter(hold -> hold.until() == null).ifPresent(hold -> {
            Instant end = in.fleetTimeAfter(grace);
            if (grace.isZero()) {
                lift(name);
            } else {
                place(hold.ending(end).because(HoldText.GRACE_TIME.of(cause, end.truncatedTo(ChronoUnit.SECONDS))));
            }
        });
    }

    public void lift(String name) {
        if (standing.remove(name) != null) {
            store.remove(name);
            wake();
        }
    }

    /// Returns the pause in effect. An earlier one stays.
    public FleetPause pause(String by, @Nullable String reason) {
        return store.pause().orElseGet(() -> {
            FleetPause pause = new FleetPause(by, reason, in.real());
            store.savePause(pause);
            wake();
            return pause;
        });
    }

    /// @param trustBackup whether to accept the backup's state for the machines that are missing after a [Restore]
    public void resume(boolean trustBackup) {
        if ((trustBackup && store.restore().trustAll()) || store.pause().isPresent()) {
            new LostSteps(in).owe();
            store.savePause(null);
            wake();
        }
    }

    private void wake() {
        if (!woken) {
            Wakeups.of(in).holdsChanged(in.members().extent().units());
            woken = true;
        }
    }
}
