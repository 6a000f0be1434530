package io.hotfleet.planner.state;

import io.hotfleet.planner.machine.StepRun;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Reads the steps of a live fleet, without locking them. Each list is in the order in which they were offered.
@NullMarked
public interface StepReader {
    /// The steps of some machines whose command has not ended.
    List<StepRun> active(List<Integer> machines);

    /// The steps of some machines whose "afterwards" is owed, now or later.
    List<StepRun> owed(List<Integer> machines);

    /// The steps whose "afterwards" has been owed since before a minute, the longest first.
    List<StepRun> owedBefore(long minute, int limit);
}
