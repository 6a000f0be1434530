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
        List<Diagnostic> warnings) {}
