package io.hotfleet.rehearsal.simulation;

import io.hotfleet.health.HealthFinding;
import io.hotfleet.health.HealthWords;
import io.hotfleet.health.Hours;
import io.hotfleet.health.Observation;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.progress.WatchedMachines;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.rehearsal.health.RolloutAnalysis;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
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

    private final InMemoryLiveFleet fleet;
    private final Signals signals;
    private final Map<RolloutId, Integer> judgedAt = new HashMap<>();
    private final Map<Occasion, List<HealthFinding>> verdicts = new HashMap<>();
    private final Map<RolloutId, List<HealthFinding>> latest = new HashMap<>();

    private record Occasion(RolloutId rollout, int hour) {}

    public HealthWatch(InMemoryLiveFleet fleet, Signals signals) {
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
        Duration watch = RolloutAnalysis.watch(rollout, fleet.context().policy());
        Optional<String> kb = machines.stream()
                .filter(machine -> RolloutAnalysis.isUpdatedWithin(watch, machine, now))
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
        List<HealthFinding> previous = latest.getOrDefault(id, List.of());
        RolloutAnalysis analysis =
                new RolloutAnalysis(kb, machines, previous, now, fleet.context().policy());
        for (WatchedMachines.Machine machine : machines) {
            analysis.add(
                    machine,
                    IntStream.range(Hours.of(analysis.from()), Hours.of(now))
                            .mapToObj(past -> signals.observe(machine.member().number(), past))
                            .toList());
        }
        Map<String, HealthFinding> byKey = new LinkedHashMap<>();
        analysis.findings().forEach(finding -> byKey.put(finding.key(), finding));
        previous.stream().filter(analysis::keeps).forEach(finding -> byKey.putIfAbsent(finding.key(), finding));
        return List.copyOf(byKey.values());
    }
}
