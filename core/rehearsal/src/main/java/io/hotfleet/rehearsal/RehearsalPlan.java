package io.hotfleet.rehearsal;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.forecast.Outlook;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import java.util.List;

/// A rehearsal that nothing stands in the way of.
///
/// @param vendor without the overlay
/// @param overlay releases beside the catalogue, as the caller gave them
/// @param warnings what was found on the way
public record RehearsalPlan(
        SimulationInput input,
        RehearsalParameters terms,
        VendorData vendor,
        List<Release> overlay,
        Outlook outlook,
        List<Diagnostic> warnings) {
    /// A machine takes about this many times as much heap in a run as in the inventory.
    private static final int RUN_WEIGHT = 4;

    /// The heap that one run needs, as a number of machines.
    public int weight() {
        return input.names().length * RUN_WEIGHT;
    }
}
