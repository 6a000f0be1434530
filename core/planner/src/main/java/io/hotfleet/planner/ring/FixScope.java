package io.hotfleet.planner.ring;

import io.hotfleet.domain.time.Minutes;
import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The machines for which a rollout is expedited because they lack the fix of an earlier release. The operator's
/// decision sets the first two components, and each round derives the others. The sets hold the numbers of machines,
/// and are never modified.
///
/// @param lacking by the minute from which a release contains what they lacked; at 0, the pilots that lacked nothing
/// @param pilots those that try the update for the others or have done so
/// @param covered those that still need the exception
/// @param released those of them whose turn has come, whether or not their ring is open
/// @param review when the next soak ends; or NEVER
@NullMarked
public record FixScope(Map<Long, BitSet> lacking, BitSet pilots, BitSet covered, BitSet released, long review) {

    public FixScope(Map<Long, BitSet> lacking, BitSet pilots) {
        this(lacking, pilots, new BitSet(), new BitSet(), Minutes.NEVER);
    }

    public boolean includes(int machine) {
        return pilots.get(machine) || isLacking(machine, 0);
    }

    /// @param has when the machine's installed release appeared; 0 if that is unknown
    public boolean isLacking(int machine, long has) {
        return lacking.entrySet().stream()
                .anyMatch(some -> has < some.getKey() && some.getValue().get(machine));
    }

    /// A pilot that had the update already gets no exception if it loses it, because the preview has not named it.
    public boolean mayTry(int machine) {
        BitSet updated = lacking.get(0L);
        return pilots.get(machine) && (updated == null || !updated.get(machine));
    }
}
