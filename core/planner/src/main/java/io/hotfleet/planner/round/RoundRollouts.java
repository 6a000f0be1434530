package io.hotfleet.planner.round;

import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.state.LiveContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A fleet's rollouts during one round. Each change goes to the store at once, and its event is kept until the commit.
@NullMarked
final class RoundRollouts {
    private final LiveContext in;
    private final FleetMemory memory;
    private final Map<String, Rollout> byId;
    private final List<RolloutEvent> events = new ArrayList<>();
    private boolean written;
    private boolean moved;

    RoundRollouts(LiveContext in, FleetMemory memory, List<Rollout> stored) {
        this.in = in;
        this.memory = memory;
        this.byId = LinkedHashMap.newLinkedHashMap(stored.size());
        stored.forEach(this::add);
        memory.counts().forgetIfSteered(stored);
    }

    Collection<Rollout> all() {
        return byId.values();
    }

    boolean has(String id) {
        return byId.containsKey(id);
    }

    @Nullable
    Rollout get(String id) {
        return byId.get(id);
    }

    boolean isOpen(String id) {
        Rollout rollout = byId.get(id);
        return rollout != null && !rollout.state().ended();
    }

    RolloutGates gates() {
        return memory.gates(in, all());
    }

    /// Adds a rollout that is already stored.
    void add(Rollout rollout) {
        byId.put(rollout.key().id().value(), rollout);
    }

    void write(Rollout rollout) {
        Rollout before = get(rollout.key().id().value());
        moved = moved || before == null || !before.waitingFor(rollout.waiting()).equals(rollout);
        in.state().rollouts().write(rollout);
        memory.counts().written(rollout);
        add(rollout);
        written = true;
    }

    boolean hasWritten() {
        return written;
    }

    /// Whether more has changed than the wait that a rollout shows.
    boolean hasMoved() {
        return moved;
    }

    void announce(RolloutEvent event) {
        events.add(event);
    }

    List<RolloutEvent> events() {
        return events;
    }

    /// The offers that have appeared and need a rollout: each month since the newest one that has a rollout, or only
    /// the newest month if none has, and the out-of-band releases that no month has replaced.
    List<Offer> missing(String product) {
        long newest = Long.MIN_VALUE;
        for (Rollout rollout : all()) {
            if (rollout.key().kb() == null
                    && rollout.key().product().equals(product)
                    && rollout.offer(in.plan()).isPresent()) {
                newest = Math.max(newest, rollout.appeared());
            }
        }
        List<Offer> found = new ArrayList<>();
        Offer current = in.plan().monthAt(product, in.minute());
        for (Offer offer : in.plan().offers(product)) {
            boolean needed = current == null
                    || (offer instanceof Offer.OutOfBand
                            ? offer.appears() > current.appears()
                            : newest == Long.MIN_VALUE ? offer.index() == current.index() : offer.appears() > newest);
            if (needed && offer.appears() <= in.minute() && !has(offer.rollout())) {
                found.add(offer);
            }
        }
        return found;
    }
}
