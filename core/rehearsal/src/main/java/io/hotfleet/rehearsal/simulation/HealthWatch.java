package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.health.HealthAnalysis;
import io.hotfleet.health.HealthFinding;
import io.hotfleet.health.HealthWords;
import io.hotfleet.health.Hours;
import io.hotfleet.health.Observation;
import io.hotfleet.health.Subject;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.progress.WatchedMachines;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Judges the rollouts of a fleet in memory and gives the findings to its engine, as patch-service does for a live one.
@NullMarked
public final class HealthWatch {
    public interface Signals {
        Observation observe(int machine, int hour);
    }

    private final SimulationInput input;
    private final InMemoryLiveFleet fleet;
    private final Signals signals;
    private final Map<RolloutId, Integer> judgedAt = new HashMap<>();
    private final Map<Occasion, List<HealthFinding>> verdicts = new HashMap<>();
    private final Map<RolloutId, List<HealthFinding>> latest = new HashMap<>();

    private record Occasion(RolloutId rollout, int hour) {}

    public HealthWatch(SimulationInput input, InMemoryLiveFleet fleet, Signals signals) {
        this.input = input;
        this.fleet = fleet;
        this.signals = signals;
    }

    /// Saves the work of a run that repeats an earlier one.
    public void reuse(HealthWatch earlier) {
        verdicts.putAll(earlier.verdicts);
    }

    /// Does nothing if the rollout was judged in this hour already, because no signal has arrived since.
    public void judge(Rollout rollout, Instant now) {
        int hour = Hours.of(now);
        if (Objects.equals(judgedAt.put(rollout.key().id(), hour), hour)) {
            return;
        }
        List<WatchedMachines.Machine> machines = WatchedMachines.of(fleet.context(), rollout);
        Duration watch = input.fleet().policy().signalWatch();
        // A finding that is open at the end of the watch may still lapse.
        long watched = watch.toHours() + (rollout.findings().open().isEmpty() ? 0 : Hours.WEEK);
        Optional<String> kb = machines.stream()
                .filter(machine -> machine.updatedAt() != null && hour <= Hours.of(machine.updatedAt()) + watched)
                .map(WatchedMachines.Machine::kb)
                .findFirst();
        if (kb.isEmpty()) {
            return;
        }
        RolloutId id = rollout.key().id();
        List<HealthFinding> findings =
                verdicts.computeIfAbsent(new Occasion(id, hour), unused -> findings(id, kb.get(), machines, now));
        latest.put(id, findings);
        fleet.setFindings(
                id,
                findings.stream()
                        .map(finding ->
                                new Findings.Item(finding.key(), finding.strong(), HealthWords.message("", finding)))
                        .toList());
    }

    private List<HealthFinding> findings(RolloutId id, String kb, List<WatchedMachines.Machine> machines, Instant now) {
        Policy policy = input.fleet().policy();
        HealthAnalysis analysis = new HealthAnalysis(
                kb, machines.stream().map(this::subject).toList(), now, policy.signalWatch(), policy.everyday());
        analysis.recall(latest.getOrDefault(id, List.of()));
        for (WatchedMachines.Machine machine : machines) {
            analysis.add(
                    machine.member().name(),
                    IntStream.range(Hours.of(analysis.from()), Hours.of(now))
                            .mapToObj(past -> signals.observe(machine.member().number(), past))
                            .toList());
        }
        return analysis.findings();
    }

    private Subject subject(WatchedMachines.Machine machine) {
        return new Subject(
                machine.member().name(),
                input.machine(SimulationInput.indexOfNumber(machine.member().number()))
                        .facts()
                        .roles(),
                machine.cluster(),
                machine.updatedAt(),
                machine.pilot(),
                machine.kb(),
                machine.group());
    }
}
