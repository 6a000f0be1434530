package io.hotfleet.planner.unit;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The units of one fleet, by their numbers in its topology.
@NullMarked
public interface UnitStore {
    /// How far the fleet has been scheduled.
    ///
    /// @param clock the minute before which everything is decided
    /// @param cursor the id of the last command
    record Position(long clock, long cursor) {}

    /// @param more whether further units are due that did not fit
    record Due(List<UnitSnapshot> units, boolean more) {}

    /// A unit as it was loaded and as it is now.
    record Change(UnitSnapshot before, UnitSnapshot after) {}

    Position position();

    void savePosition(Position position);

    /// @param units distinct and in ascending order
    List<UnitSnapshot> load(int[] units);

    /// Stores the unit and cluster states, but not the nodes.
    ///
    /// @param changes in order of unit number
    void saveUnits(List<Change> changes);
}
