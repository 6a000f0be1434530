package io.hotfleet.planner.slot;

import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine that requests a slot.
///
/// @param member null for a machine that is not registered, and takes turns with the nodes of a cluster
/// @param step null unless an agent states it
@NullMarked
public record SlotCandidate(
        String name,
        Unit unit,
        @Nullable Member member,
        @Nullable AgentStep step) {
    public SlotCandidate(String name, Unit unit, @Nullable Member member) {
        this(name, unit, member, null);
    }

    public SlotCandidate at(@Nullable AgentStep next) {
        return new SlotCandidate(name, unit, member, next);
    }

    public static SlotCandidate of(Topology topology, Member member) {
        return new SlotCandidate(member.name(), topology.unitOf(member.number()), member);
    }
}
