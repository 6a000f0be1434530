package io.hotfleet.planner.state;

import io.hotfleet.planner.restart.RestartSlot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The slots of one live fleet. Machines are identified by name, because a holder need not be registered.
@NullMarked
public interface SlotStore {
    Optional<RestartSlot> find(String machine);

    /// Those of some machines that hold a slot.
    Set<String> holding(List<String> machines);

    /// The number of slots outside some units.
    IntSupplier besides(Collection<Integer> units);

    void put(int unit, RestartSlot slot);

    /// Makes the slots of these machines last at least until a time.
    void extend(List<String> machines, Instant until);

    /// Returns slots. Their units are woken, and begin to soak unless the holder has only prepared its work.
    ///
    /// @param machine null for any, as `holder`
    void remove(@Nullable String machine, @Nullable String holder, long minute);
}
