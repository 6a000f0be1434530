package io.hotfleet.rehearsal;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.inventory.Machine;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.rehearsal.simulation.FleetEvent;
import io.hotfleet.rehearsal.simulation.RunProgress;
import io.hotfleet.rehearsal.simulation.RunResult;
import io.hotfleet.rehearsal.simulation.RunSpec;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.report.rehearsal.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.function.UnaryOperator;

/// The runs of one rehearsal: every strategy, and once more with a baseline in every open month where that may
/// differ.
public final class RunSet {
    static final String ALL_BASELINES = "-ALL";

    private record Run(Strategy strategy, String suffix) {}

    private final RehearsalPlan plan;
    private final List<RunSpec> specs = new ArrayList<>();

    /// The names of all runs, in the order of the report's digest.
    private final List<String> names = new ArrayList<>();

    /// Every run is a fleet of its own, as the services' progress lists them.
    public RunSet(RehearsalPlan plan) {
        this(plan, UnaryOperator.identity());
    }

    /// @param same the first run that goes the same way as a run
    private RunSet(RehearsalPlan plan, UnaryOperator<Run> same) {
        this.plan = plan;
        Map<Run, List<String>> distinct = new LinkedHashMap<>();
        for (String suffix : plan.outlook().isUncertain() ? List.of("", ALL_BASELINES) : List.of("")) {
            for (Strategy strategy : Strategy.values()) {
                names.add(strategy.name() + suffix);
                distinct.computeIfAbsent(same.apply(new Run(strategy, suffix)), absent -> new ArrayList<>())
                        .add(names.getLast());
            }
        }
        distinct.forEach((run, sameRuns) -> specs.add(spec(run.strategy(), run.suffix(), sameRuns)));
    }

    /// Simulates nothing twice. Fixes change nothing if no machine has any, and neither does an
    /// unplanned baseline for a fleet that restarts every month, unless a later ring is overtaken by it.
    static RunSet distinct(RehearsalPlan plan) {
        if (plan.input().events().stream().anyMatch(FleetEvent.Install.class::isInstance)) {
            // Each run warns in its own name of the installations that it refuses.
            return new RunSet(plan);
        }
        boolean hasFixes = plan.input().fleet().machines().stream()
                .map(Machine::facts)
                .distinct()
                .anyMatch(facts -> Eligibility.decide(facts).fixable());
        boolean hasOneRing = plan.input().fleet().policy().rings().size() == 1;
        return new RunSet(plan, run -> switch (run.strategy()) {
            case HOTPATCH -> run;
            case HOTPATCH_AFTER_FIXES -> hasFixes ? run : new Run(Strategy.HOTPATCH, run.suffix());
            case CUMULATIVE -> hasOneRing ? new Run(Strategy.CUMULATIVE, "") : run;
        });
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
        names.forEach(name -> results.put(name, null));
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(factory)) {
            CompletionService<RunResult> running = new ExecutorCompletionService<>(threads);
            int machines = plan.weight();
            specs.forEach(spec -> running.submit(() -> room.within(machines, () -> runner.run(plan.input(), spec))));
            try {
                for (int i = 0; i < specs.size(); i++) {
                    RunResult ended = running.take().get();
                    ended.digests().keySet().forEach(name -> results.put(name, ended));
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

    private RunSpec spec(Strategy strategy, String suffix, List<String> sameRuns) {
        List<Release> releases = new ArrayList<>(plan.overlay());
        releases.addAll(
                suffix.isEmpty() ? plan.outlook().planned() : plan.outlook().allBaselines());
        return new RunSpec(
                sameRuns,
                releases,
                plan.terms().pricePlan(),
                plan.terms().detail() && suffix.isEmpty(),
                new RunProgress(strategy, plan.terms().period()));
    }
}
