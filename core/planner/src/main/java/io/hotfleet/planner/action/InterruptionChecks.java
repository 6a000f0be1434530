package io.hotfleet.planner.action;

import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Interruption.State;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.WorkingSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Notes what the policy's health checks show about an application that Hotfleet has not reconnected: that it is down,
/// or that it works again. The caller holds the fleet's lock.
@NullMarked
public record InterruptionChecks(LiveContext in) {

    private static final long HOUR_MINUTES = 60;

    /// An application gets this long to reconnect by itself.
    private static final long SETTLE_MINUTES = 15;

    /// The last results of a machine's checks in one hour. When in that hour they ran is unknown.
    ///
    /// @param hour its first minute
    public record Results(int machine, long hour, Map<String, Boolean> passed) {

        /// Whether they change any of the machine's marks.
        public boolean concern(Marks marks) {
            return !Interruption.changing(marks, this::after).equals(marks);
        }

        private Interruption after(Interruption mark) {
            if (passed.isEmpty() || (mark.state() != State.LEFT && mark.state() != State.FAILED)) {
                return mark;
            }
            Optional<String> failing = passed.keySet().stream()
                    .filter(check -> !passed.getOrDefault(check, true))
                    .sorted()
                    .findFirst();
            if (failing.isEmpty()) {
                return hour >= mark.at() ? mark.entering(State.ENDED, mark.isOpen() ? hour : mark.at()) : mark;
            }
            boolean isAfterwards = hour + HOUR_MINUTES > mark.at() + SETTLE_MINUTES;
            return mark.isOpen() && isAfterwards ? mark.failing(failing.get()) : mark;
        }
    }

    /// @param results in order of time
    public void record(List<Results> results) {
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        for (Results one : results) {
            if (in.topology().unitNumberOf(one.machine()) == 0) {
                continue;
            }
            SortedMap<Integer, UnaryOperator<Marks>> change = new TreeMap<>();
            change.put(one.machine(), marks -> Interruption.changing(marks, one::after));
            new NearbyUnits(in, units).changeMarks(change);
            units.put(units.ofMachine(one.machine()).due(in.minute()));
        }
        units.save();
    }
}
