package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.simulation.UpdateWork;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A rehearsal and a simulated live fleet install the same updates in the same minutes. The live fleet runs every round
/// in full.
@Tag("thorough")
class LiveScheduleTest {

    private static final long DOWN = Minutes.of(Instant.parse("2025-10-10T00:00:00Z"));
    private static final long BACK = Minutes.of(Instant.parse("2025-10-27T00:00:00Z"));
    private static final long END = Minutes.of(Instant.parse("2026-03-01T00:00:00Z"));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSchedulesAreEqual(boolean offlinePilot) {
        for (int seed = 0; seed < 6; seed++) {
            Rehearsal rehearsal = Rehearsal.of(fleet(new Random(seed))
                            + (offlinePilot
                                    ? "events: [{from: '2025-10-10T00:00:00Z', to: '2025-10-27T00:00:00Z', machine: test-1, offline: true}]"
                                    : ""))
                    .from("2025-09")
                    .seed(seed)
                    .detailed();
            Set<String> rehearsed = new TreeSet<>();
            rehearsal.run().get("machinesInDetail").forEach(machine -> machine.get("installs")
                    .forEach(install -> rehearsed.add(machine.get("name").asText() + " "
                            + install.get("kb").asText() + " "
                            + install.get("at").asText())));

            Set<String> live = live(rehearsal.prepare(), offlinePilot);
            assertThat(live)
                    .as("seed %d", seed)
                    .filteredOn(line -> !rehearsed.contains(line))
                    .isEmpty();
            assertThat(live).hasSizeGreaterThan(60).hasSameSizeAs(rehearsed);
        }
    }

    private static String fleet(Random random) {
        return """
                fleet: f
                clusters:
                  - {name: sql, nodes: %d, witness: cloud, window: {day: saturday, start: "22:00", hours: %d}}
                  - {name: hv, nodes: 4, witness: cloud}
                servers:
                  - name: test-[1-3]
                  - name: app-[1-9]
                  - {name: "az-[1-3]", product: windows-server-2022-azure-edition}
                  - {name: wsus, roles: [wsus]}
                  - {name: off-track, kb: KB5063878}
                  - {name: "old-[1-3]", vbs: "off", window: {day: thursday, start: "20:00", hours: 4}}
                order: [{first: [sql], then: [app-1]}]
                policy:
                  clusterSoak: %dm
                  otherUpdates: report
                  outOfBand: %s
                  rings:
                    - {name: test, machines: ["test-*"], soak: %dh}
                    - {name: pilot, share: 20%%, soak: 1h}
                    - {name: broad, share: 100%%, batch: 50%%, batchSoak: %dm}
                """.formatted(
                        random.nextInt(2, 5),
                        random.nextInt(2, 7),
                        random.nextInt(2) * 30,
                        random.nextBoolean() ? "all" : "hotpatch-only",
                        random.nextInt(3) * 12,
                        random.nextInt(2) * 20);
    }

    private static Set<String> live(RehearsalPlan plan, boolean offlinePilot) {
        SimulationInput input = plan.input();
        InMemoryLiveFleet fleet = PlannerInput.applied(
                input, plan.vendor().catalogue(), input.period().start());
        fleet.redefine(
                fleet.context().plan().definition().through(input.period().to()),
                plan.vendor().catalogue());
        NavigableMap<Long, List<Runnable>> reports = new TreeMap<>();
        if (offlinePilot) {
            int pilot = SimulationInput.number(input.index("test-1"));
            reports.put(DOWN, List.of(() -> report(fleet, pilot, 0, null, Outcome.OFFLINE)));
            reports.put(BACK, List.of(() -> report(fleet, pilot, 0, null, Outcome.ONLINE)));
        }
        Set<String> installed = new TreeSet<>();
        for (long now = fleet.nextDue();
                now < END;
                now = Math.max(
                        now + 1, Math.min(fleet.nextDue(), Objects.requireNonNullElse(reports.higherKey(now), END)))) {
            fleet.setTime(Minutes.instant(now));
            reports.getOrDefault(now, List.of()).forEach(Runnable::run);
            for (Command command : fleet.settle()) {
                String name = input.names()[SimulationInput.indexOfNumber(command.machine())];
                long end = PlannerInput.durations(input.fleet(), input.seed())
                        .of(name, UpdateWork.of(command))
                        .endMinute(now);
                installed.add(name + " " + command.kb() + " " + Minutes.instant(end));
                reports.putIfAbsent(end, new ArrayList<>());
                reports.get(end)
                        .add(() -> report(
                                fleet,
                                command.machine(),
                                command.id(),
                                command.kb(),
                                command.restart() ? Outcome.RESTARTED : Outcome.INSTALLED));
            }
        }
        return installed;
    }

    private static void report(InMemoryLiveFleet fleet, int machine, long command, String kb, Outcome outcome) {
        fleet.report(
                new NodeReport(
                        machine,
                        fleet.node(machine).seq() + 1,
                        fleet.context().minute(),
                        command,
                        kb,
                        outcome,
                        null,
                        0,
                        0,
                        0,
                        null),
                true);
    }
}
