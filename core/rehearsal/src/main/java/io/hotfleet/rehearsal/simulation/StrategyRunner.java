package io.hotfleet.rehearsal.simulation;

import io.hotfleet.planner.ahead.DeadlineWatch;
import io.hotfleet.report.rehearsal.Report;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.Map;
import java.util.TreeMap;

/// Runs strategies from entry to figures.
public final class StrategyRunner {
    private static final String NO_MONEY = "0.00";
    private static final String CURRENCY = "USD";

    private final ControlPlane controlPlane;

    public StrategyRunner(ControlPlane controlPlane) {
        this.controlPlane = controlPlane;
    }

    /// Blocks until the run is over; interrupt the thread to stop it.
    public RunResult run(SimulationInput input, RunSpec spec) {
        ManagedFleet fleet = controlPlane.register(input, spec);
        StrategyRun run = new StrategyRun(input, spec, fleet);
        Map<String, String> digests = run.run();
        return new RunResult(
                run.dotNet().addedTo(fleet.summary()),
                run.dotNet().figures(),
                spec.progress().strategy().hotpatches() ? fleet.cost() : free(input.period()),
                digests,
                run.weekends(),
                spec.detail() ? fleet.restarts() : null,
                run.refusals(),
                fleet.deadlines().map(DeadlineWatch::late).orElse(null),
                run.installs());
    }

    /// Who never takes a licence pays nothing, whatever the file says of licences.
    private static Report.Cost free(Period period) {
        BigDecimal nothing = new BigDecimal(NO_MONEY);
        Map<String, BigDecimal> byMonth = new TreeMap<>();
        for (YearMonth month = period.from(); !month.isAfter(period.to()); month = month.plusMonths(1)) {
            byMonth.put(month.toString(), nothing);
        }
        return new Report.Cost(CURRENCY, nothing, nothing, byMonth, null);
    }
}
