package io.hotfleet.rehearsal;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.rehearsal.simulation.FleetEvent;
import io.hotfleet.rehearsal.simulation.RunProgress;
import io.hotfleet.rehearsal.simulation.RunResult;
import io.hotfleet.rehearsal.simulation.RunSpec;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.report.rehearsal.Report;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/// The runs of one rehearsal: every strategy, and once more with a baseline in every open month where that may
/// differ.
public final class RunSet {
    static final String ALL_BASELINES = "-ALL";

    record Run(Strategy strategy, boolean allBaselines) {
        static final Run CUMULATIVE = new Run(Strategy.CUMULATIVE, false);

        String name() {
            return strategy.name() + (allBaselines ? ALL_BASELINES : "");
        }
    }

    /// See [EqualRuns#first].
    private interface FirstEqual {
        Run of(Run run, boolean isInTime);
    }

    private final RehearsalPlan plan;
    private final FirstEqual firstEqual;

    /// In the order of the report's digest.
    private final List<Run> runs = new ArrayList<>();

    private final Set<Run> simulated = new HashSet<>();
    private final List<RunSpec> specs = new CopyOnWriteArrayList<>();

    /// Every run is a fleet of its own, as the services' progress lists them.
    public RunSet(RehearsalPlan plan) {
        this(plan, (run, isInTime) -> run);
    }

    private RunSet(RehearsalPlan plan, FirstEqual firstEqual) {
        this.plan = plan;
        this.firstEqual = firstEqual;
        for (boolean allBaselines : plan.outlook().isUncertain() ? List.of(false, true) : List.of(false)) {
            for (Strategy strategy : Strategy.values()) {
                runs.add(new Run(strategy, allBaselines));
            }
        }
        addSpecs(/* isInTime= */ true);
    }

    /// Simulates nothing twice. It begins with the runs that suffice if no machine is late, and adds others if one is.
    static RunSet distinct(RehearsalPlan plan) {
        if (plan.input().events().stream().anyMatch(FleetEvent.Install.class::isInstance)) {
            // Each run warns in its own name of the installations that it refuses.
            return new RunSet(plan);
        }
        return new RunSet(plan, new EqualRuns(plan)::first);
    }

    /// Returns those that were not among the specs yet.
    private List<RunSpec> addSpecs(boolean isInTime) {
        Map<Run, List<String>> namesByFirst = new LinkedHashMap<>();
        for (Run run : runs) {
            namesByFirst
                    .computeIfAbsent(firstEqual.of(run, isInTime), absent -> new ArrayList<>())
                    .add(run.name());
        }
        List<RunSpec> added = new ArrayList<>();
        namesByFirst.forEach((first, names) -> {
            if (simulated.add(first)) {
                added.add(spec(first, names));
            }
        });
        specs.addAll(added);
        return added;
    }

    public RehearsalPlan plan() {
        return plan;
    }

    public List<RunSpec> specs() {
        return specs;
    }

    public List<RunProgress> progress() {
        return specs.stream().map(RunSpec::progress).toList();
    }

    /// Runs all runs beside each other, as far as there is room, each on a thread of its own. The first that
    /// fails stops the others.
    public Report report(StrategyRunner runner, MachinesAtOnce room, ThreadFactory threads)
            throws InterruptedException {
        return new ReportComposer(plan, run(runner, room, threads)).compose();
    }

    /// @return results by the run's name, in order
    private Map<String, RunResult> run(StrategyRunner runner, MachinesAtOnce room, ThreadFactory factory)
            throws InterruptedException {
        Map<String, RunResult> results = new LinkedHashMap<>();
        runs.forEach(run -> results.put(run.name(), null));
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(factory)) {
            CompletionService<RunResult> running = new ExecutorCompletionService<>(threads);
            int machines = plan.weight();
            Consumer<RunSpec> start =
                    spec -> running.submit(() -> room.within(machines, () -> runner.run(plan.input(), spec)));
            specs.forEach(start);
            try {
                for (int i = 0; i < specs.size(); i++) {
                    RunResult ended = running.take().get();
                    ended.digests().keySet().forEach(name -> results.put(name, ended));
                    if (ended.digests().containsKey(Run.CUMULATIVE.name()) && !EqualRuns.isInTime(ended.summary())) {
                        // Their results replace those that this run has stood in for.
                        addSpecs(/* isInTime= */ false).forEach(start);
                    }
                }
            } catch (ExecutionException e) {
                threads.shutdownNow();

                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                threads.shutdownNow();
                throw e;
            }
        }
        return results;
    }

    private RunSpec spec(Run run, List<String> sameRuns) {
        List<Release> releases = new ArrayList<>(plan.overlay());
        releases.addAll(
                run.allBaselines()
                        ? plan.outlook().allBaselines()
                        : plan.outlook().planned());
        return new RunSpec(
                sameRuns,
                releases,
                plan.terms().pricePlan(),
                plan.terms().detail() && !run.allBaselines(),
                new RunProgress(run.strategy(), plan.terms().period()));
    }
}
