package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Release;
import java.util.List;

/// What to run.
///
/// @param names what the run is called in the event history; the strategy, and a suffix for a second run of it.
///     Further names are those of runs that would go the same way
/// @param overlay releases beside the catalogue
/// @param plan name of the price plan
/// @param detail whether figures of single machines  are wanted
public record RunSpec(List<String> names, List<Release> overlay, String plan, boolean detail, RunProgress progress) {
    public String name() {
        return names.getFirst();
    }
}
