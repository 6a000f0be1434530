package io.hotfleet.rehearsal;

import io.hotfleet.rehearsal.simulation.RunProgress;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.report.rehearsal.Progress;
import io.hotfleet.report.rehearsal.Report;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.NullMarked;

/// A rehearsal in this process, without services or a database. It can be run once.
@NullMarked
public final class LocalRehearsal {
    /// The heap that one machine takes in one run: about 280 bytes are live, and the old generation is two thirds of
    /// the heap. Runs that would exceed the heap wait until others have ended.
    private static final long BYTES_PER_MACHINE = 450;

    private final RehearsalPlan plan;
    private final RunSet runs;

    public LocalRehearsal(RehearsalPlan plan) {
        this.plan = plan;
        this.runs = RunSet.distinct(plan);
    }

    /// May be called from any thread.
    public Progress progress() {
        return RunProgress.total(runs.progress());
    }

    /// Simulates the strategies in parallel and blocks until the report is complete.
    ///
    /// @throws InterruptedException after all of its threads have stopped
    public Report run() throws InterruptedException {
        StrategyRunner runner = StrategyRunner.of(plan.vendor());
        // Virtual threads are not time-sliced: with three runs on two cores, one core would idle during the last.
        ThreadFactory threads =
                Thread.ofPlatform().daemon().name("strategy-", 1).factory();
        try {
            return runs.report(runner, new MachinesAtOnce(machinesThatFit()), threads);
        } catch (IllegalStateException e) {
            if (e.getCause() instanceof OutOfMemoryError outOfMemory) {
                throw outOfMemory;
            }
            throw e;
        }
    }

    /// The inventory is counted as one more run.
    private int machinesThatFit() {
        long machines = Runtime.getRuntime().maxMemory() / BYTES_PER_MACHINE
                - plan.input().names().length;
        return Math.clamp(machines, 1, Integer.MAX_VALUE);
    }
}
