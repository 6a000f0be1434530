package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.report.rehearsal.DotNetReport;
import io.hotfleet.report.rehearsal.Report;
import java.util.List;
import java.util.Map;

/// What came of a run.
///
/// @param digests of its history in hexadecimal, by each name of the run
/// @param refusals installs of the fleet file that could not take place
/// @param restarts by machine, in the fleet's order; null unless asked for
public record RunResult(
        FleetSummary summary,
        DotNetReport.DotNetFigures dotNet,
        Report.Cost costs,
        Map<String, String> digests,
        RestartWeekends weekends,
        int[] restarts,
        List<Diagnostic> refusals,
        List<LateMachines> late,
        InstallLog installs) {}
