package io.hotfleet.api;

import io.hotfleet.planner.progress.MachineState;
import io.hotfleet.report.check.Explanation;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A machine's line of the list, and the reasons for its verdict.
///
/// @param offered security updates first
/// @param state as on the map
public record MachineDetails(
        @Schema(implementation = FactsState.class) String factsState,
        MachineRow machine,
        Explanation explanation,
        List<OfferedUpdate> offered,

        @Schema(implementation = MachineState.class) String state) {}
