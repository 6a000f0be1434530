package io.hotfleet.rehearsal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.RandomScenario;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.RehearsalPlan;
import io.hotfleet.rehearsal.RehearsalPlanner;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.report.scenario.ClusterTimeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.MethodSource;

/// What all simulations in memory have in common.
@Tag("seeds")
@Tag("thorough")
class OneSimulationTest {
    private static final VendorData VENDOR = VendorFiles.shipped();
    private static final int DAY = 1440;

    static IntStream calmSeeds() {
        return IntStream.rangeClosed(1, 200).filter(seed -> new RandomScenario(seed).isCalm());
    }

    static IntStream someCalmSeeds() {
        return calmSeeds().limit(Boolean.getBoolean("hotfleet.all-seeds") ? 50 : 4);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("calmSeeds")
    void aPlanARehearsalAndAScenarioBeginEachMachineInTheSameMinute(int seed) {
        Fleet files = Sources.read(new RandomScenario(seed).file());
        Scenario scenario = files.scenario();
        Map<String, Instant> simulated = new TreeMap<>();
        Map<String, Instant> planned = new TreeMap<>();
        Map<String, Instant> rehearsed = new TreeMap<>();

        new InMemoryScenario(CheckedScenario.of(files, VENDOR.catalogue()), VENDOR.catalogue())
                .run()
                .logs()
                .forEach((name, log) -> log.periods().stream()
                        .filter(period -> period.activity() != ClusterTimeline.Activity.DOWN)
                        .findFirst()
                        .ifPresent(first -> simulated.put(name, first.from())));
        MonthPlan.of(files, scenario.from(), seed, VENDOR, List.of())
                .timed()
                .forEach(entry -> planned.putIfAbsent(entry.name(), entry.start()));
        RehearsalPlan plan = prepare(files, seed);
        RunSpec spec = new RunSpec(
                List.of("run"),
                List.of(),
                "dated",
                false,
                new RunProgress(Strategy.HOTPATCH, plan.terms().period()));
        new StrategyRun(plan.input(), spec, VENDOR, (product, kb) -> Optional.empty()) {
            @Override
            public void began(SimulatedMachine machine, AgentJob job) {
                super.began(machine, job);
                rehearsed.putIfAbsent(machine.name(), Minutes.instant(job.start()));
            }
        }.run();

        planned.values().removeIf(scenario.end()::isBefore);
        rehearsed.values().removeIf(scenario.end()::isBefore);
        assertThat(simulated)
                .isNotEmpty()
                .as("plan")
                .isEqualTo(planned)
                .as("rehearsal")
                .isEqualTo(rehearsed);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("someCalmSeeds")
    void skippingTimeChangesNoCommand(int seed) {
        assertThat(commands(seed, false)).isNotEmpty().isEqualTo(commands(seed, true));
    }

    /// The Windows agent's tests read the same table.
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(files = "../../testing/contract/agent-decisions.csv", numLinesToSkip = 1)
    void theAgentDecidesAsTheContractSays(
            String name,
            String restart,
            String peerDown,
            String witnessDown,
            String resyncing,
            String superseded,
            String decision) {
        Fleet files = Sources.read("""
                clusters: [{name: c, nodes: 4, witness: cloud, storageSpacesDirect: true}]
                assumptions: {storageResync: 1h}
                scenario: {from: %s}
                """.formatted(restart.equals("yes") ? "2026-07" : "2026-08"));
        VirtualTime time = start(files, 1);
        SimulatedSite site = new SimulatedSite(
                time, PlannerInput.durations(files, 1), SimulatedSite.Reporting.RESULTS, new Conditions() {
                    @Override
                    public void deliver(NodeReport report, VirtualTime to) {
                        // The engine learns nothing, so only the agent can refuse.
                    }
                });
        site.connect(PlannerInput.peers(files), List.of());
        List<Command> issued = new ArrayList<>();
        time.runUntil(time.minute() + 1, issued::add);
        long now = time.minute();
        if (peerDown.equals("yes")) {
            site.machine("c-2").switchOff(Downtime.Reason.OFFLINE);
        }
        if (witnessDown.equals("yes")) {
            site.planWitnessOutage(List.of("c-1"), now, now + DAY);
        }
        if (resyncing.equals("yes")) {
            site.machine("c-3").switchOff(Downtime.Reason.OFFLINE);
            time.at(now + 1, VirtualTime.Turn.RETURN, site.machine("c-3")::switchOn);
        }
        time.runUntil(now + (superseded.equals("yes") ? 100 * DAY : 15), issued::add);

        site.receive(issued.getFirst());

        assertThat(issued.getFirst().restart()).isEqualTo(restart.equals("yes"));
        assertThat(site.machine("c-1").agent().isFree() ? "return" : "install")
                .as(name)
                .isEqualTo(decision);
    }

    /// Two weeks, with an outage in the first patch night.
    private static List<Command> commands(int seed, boolean everyMinute) {
        Fleet files = Sources.read(new RandomScenario(seed).file());
        VirtualTime time = start(files, seed);
        SimulatedSite site = new SimulatedSite(
                time, PlannerInput.durations(files, seed), SimulatedSite.Reporting.EVERYTHING, new Conditions() {});
        site.connect(PlannerInput.peers(files), List.of());
        long failure = time.minute() + 4 * DAY + 180 + seed;
        time.at(failure, VirtualTime.Turn.EVENT, () -> site.machine("a-2").switchOff(Downtime.Reason.OFFLINE));
        time.at(failure + 45, VirtualTime.Turn.EVENT_END, site.machine("a-2")::switchOn);
        long end = time.minute() + 14 * DAY;
        for (long minute = time.minute(); everyMinute && minute < end; minute++) {
            time.changeAt(minute, () -> {});
        }
        List<Command> commands = new ArrayList<>();
        time.runUntil(end, command -> {
            commands.add(command);
            site.receive(command);
        });
        return commands;
    }

    private static VirtualTime start(Fleet files, int seed) {
        return new VirtualTime(PlannerInput.applied(
                prepare(files, seed).input(),
                VENDOR.catalogue(),
                files.scenario().start()));
    }

    private static RehearsalPlan prepare(Fleet files, int seed) {
        String month = files.scenario().from().toString();
        return RehearsalPlanner.prepare(
                files,
                RehearsalParameters.parse(month, month, Integer.toString(seed), null, null, "false"),
                VENDOR,
                List.of());
    }
}
