package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.pricing.PricePlans;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.health.Hours;
import io.hotfleet.health.Observation;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.node.signal.ActiveFault;
import io.hotfleet.node.signal.SimulatedSignals;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.rehearsal.simulation.HealthWatch;
import io.hotfleet.rehearsal.simulation.Period;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Our own model of twenty real bad updates, on 200 servers with everyday noise and the policy that `init` writes.
/// Roles, signals and delays are model-labelled. The long tier runs all cases and twelve months.
@Tag("seeds")
@Tag("thorough")
class BadUpdateCasesTest {
    private static final boolean ALL = Boolean.getBoolean("hotfleet.all-seeds");
    private static final VendorData VENDOR = VendorFiles.shipped();
    private static final Path TEMPLATE = Path.of("../../cli/src/main/resources/io/hotfleet/cli/command/fleet.yaml");
    private static final long SEED = 1;
    private static final String MACHINES = """
            fleet: cases
            defaults: {window: {day: saturday, start: "22:00", hours: 6}}
            clusters:
              - {name: hv1, nodes: 4, witness: cloud, roles: [hyper-v]}
              - {name: hv2, nodes: 4, witness: cloud, roles: [hyper-v]}
              - {name: sql1, nodes: 2, witness: cloud, roles: [sql-server]}
              - {name: sql2, nodes: 2, witness: cloud, roles: [sql-server]}
            servers:
              - {name: "test-[1-4]", window: {day: wednesday, start: "10:00", hours: 6}}
              - {name: "dc-[1-4]", roles: [domain-controller]}
              - {name: "dhcp-[1-2]", roles: [dhcp]}
              - {name: "mail-[1-4]", roles: [exchange]}
              - {name: "gateway-[1-2]", roles: [remote-access]}
              - {name: "router-[1-2]", roles: [ipv6-router-advertisement]}
              - {name: "rds-[01-20]", roles: [rds]}
              - {name: "file-[01-20]", roles: [file-server]}
              - {name: "web-[01-50]", roles: [web-server]}
              - {name: "app-[01-80]", roles: [app-server]}
            """;

    private final Map<String, Observation[]> cache = new HashMap<>();

    /// @param visible what the agent's signals show of the fault in an hour; null for nothing
    /// @param evidence in the reason of the stop; null if the update gets past the pilots
    record Case(String name, String fault, UnaryOperator<ActiveFault> visible, String evidence) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                        new Case("2026-10 Exchange stalls", "event@exchange+36h", every(1), "event 14"),
                        new Case("2024-07 RD Gateway crashes", "crash@remote-access+16h", every(16), "workload.exe"),
                        new Case("2022-01 LSASS restart loop", "crash@dc+10m", every(1), "workload.exe"),
                        new Case("2022-01 ReFS volumes are gone", "volume@hyper-v+1m", every(1), "volume D:"),
                        new Case("2022-05 certificate logons fail", "event@dc+34h", every(2), "event 14"),
                        new Case("2022-11 Kerberos logons fail", "event@dc+1h", every(1), "event 14"),
                        new Case("2025-04 key-trust logons fail", "event@dc+34h", every(1), "event 14"),
                        new Case("2025-06 DHCP stops", "service@dhcp+2h", every(6), "service Workload"),
                        new Case("2025-07 cluster service restarts", "event@hyper-v+3h", every(3), "event 14"),
                        new Case("2025-12 MSMQ cannot write", "event@web-server+1h", every(1), "event 14"),
                        new Case("2026-04 restart loop", "crash@dc+1m", every(1), "workload.exe"),
                        new Case(
                                "2026-11 stop error 0x139",
                                "stop-error@ipv6-router-advertisement+2h",
                                every(1),
                                "router-"),
                        new Case(
                                "2022-11 LSASS leaks over days",
                                "leak@dc+1h",
                                fault -> new ActiveFault(fault.kind(), fault.seconds() / 4),
                                null),
                        new Case(
                                "2024-03 LSASS leaks and crashes after three days",
                                "leak@dc+1h",
                                fault -> hours(fault) % 72 == 71
                                        ? new ActiveFault(UpdateFault.Kind.CRASH, 0)
                                        : new ActiveFault(fault.kind(), hours(fault) % 72 * 3_600),
                                "workload.exe"),
                        new Case("2024-04 NTLM traffic surges", "cpu@dc+34h", every(1), null),
                        withoutSignal("2026-10 SQL connections leak", "sql-server"),
                        withoutSignal("2023-02 no boot at the second restart", "app-server"),
                        withoutSignal("2025-02 Remote Desktop freezes", "rds"),
                        withoutSignal("2025-09 PowerShell Direct fails", "hyper-v"),
                        withoutSignal("2026-09 Remote Desktop logons hang", "rds"))
                .limit(ALL ? Long.MAX_VALUE : 1);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aCaseEndsAsTheManualSays(Case bad) throws IOException {
        assertEnd(bad, fleet(), bad.evidence() != null);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void thePromptPaceGivesUpOnlyTheCrashAfterThreeDays(Case bad) throws IOException {
        Policy prompt = new FleetPaces(fleet(), YearMonth.of(2026, 12), VENDOR).policy(Pace.PROMPT);
        String file = file().replace(
                                "share: 5%,",
                                "machines: %s, soak: %sm, extraWindow: \"%s\","
                                        .formatted(
                                                prompt.rings().get(1).machines(),
                                                prompt.rings().get(1).soak(),
                                                prompt.extraWindows().get("pilot")))
                + "\n  hotpatchWindow: " + prompt.hotpatchSchedule();

        assertEnd(bad, fleet(file), bad.evidence() != null && !bad.name().endsWith("after three days"));
    }

    private void assertEnd(Case bad, Fleet fleet, boolean caught) {
        FaultReport report = FaultyUpdate.rehearse(
                fleet,
                UpdateFault.parse("", "KB5131077:" + bad.fault()),
                SEED,
                VENDOR,
                List.of(),
                (seed, machine, hour, faults) -> observe(
                        machine,
                        hour,
                        faults.isEmpty()
                                ? faults
                                : Stream.ofNullable(bad.visible().apply(faults.getFirst()))
                                        .toList()));

        System.out.printf(
                "%s: reached %d, harmed %d, %s%n", bad, report.reached().size(), report.harmed(), report.stop());
        assertThat(report.machines()).isEqualTo(200);
        assertThat(report.ring()).isEqualTo(caught ? "pilot" : "broad");
        if (caught) {
            assertThat(report.stop().reason()).contains(bad.evidence());
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void withoutAFaultEveryMonthFinishesUnattended() throws IOException {
        Map<String, Long> unwatched = finishingMinutes(false);

        finishingMinutes(true)
                .forEach((rollout, minute) -> System.out.printf(
                        "%s: delayed by %d h%n", rollout, (minute - unwatched.getOrDefault(rollout, minute)) / 60));
    }

    /// Asserts that every rollout finishes.
    private Map<String, Long> finishingMinutes(boolean watched) throws IOException {
        int months = ALL ? 12 : 1;
        Period period = new Period(YearMonth.of(2026, 1), YearMonth.of(2026, months));
        RehearsalPlan plan = RehearsalPlanner.prepare(
                fleet(), new RehearsalParameters(period, SEED, PricePlans.DEFAULT, 1, false), VENDOR, List.of());
        SimulationInput input = plan.input();
        InMemoryLiveFleet fleet =
                PlannerInput.entitled(input, plan.vendor().catalogue().overlaid(plan.overlay()));
        VirtualTime time = new VirtualTime(fleet);
        HealthWatch watch = new HealthWatch(
                fleet,
                (machine, hour) -> observe(input.names()[SimulationInput.indexOfNumber(machine)], hour, List.of()));
        Stream.iterate(period.start(), period.settled()::isAfter, day -> day.plus(Duration.ofDays(1)))
                .forEach(day -> time.changeAt(Minutes.of(day), () -> {}));
        Map<String, Integer> installations = new TreeMap<>();
        Set<String> findings = new TreeSet<>();

        SimulatedSite site = new SimulatedSite(
                time, PlannerInput.durations(input.fleet(), SEED), SimulatedSite.Reporting.RESULTS, new Conditions() {
                    @Override
                    public void finished(SimulatedMachine machine, AgentJob job, NodeReport result) {
                        installations.merge(result.kb(), 1, Integer::sum);
                    }
                });
        time.observe(new VirtualTime.Observer() {
            @Override
            public void beforeRounds() {
                fleet.rollouts().stream()
                        .filter(rollout -> watched && rollout.state().name() != RolloutState.Name.FINISHED)
                        .forEach(rollout -> watch.judge(rollout, fleet.real()));
            }

            @Override
            public void afterRounds() {
                fleet.rollouts().forEach(rollout -> rollout.findings()
                        .open()
                        .forEach(finding -> findings.add(rollout.key().id().value() + " " + finding.id())));
            }
        });
        time.runUntil(Minutes.of(period.settled()), site::receive);

        System.out.printf("Installations: %s%nFindings: %s%n", installations, findings);
        assertThat(fleet.rollouts())
                .allSatisfy(rollout -> assertThat(rollout.state().name())
                        .as(rollout.state().reason())
                        .isEqualTo(RolloutState.Name.FINISHED));
        assertThat(installations.values()).filteredOn(count -> count == 200).hasSizeGreaterThanOrEqualTo(months);
        return new TreeMap<>(fleet.rollouts().stream()
                .collect(Collectors.toMap(rollout -> rollout.key().id().value(), Rollout::changed)));
    }

    /// Every verdict reads the same hours again, so those without a fault are cached.
    private Observation observe(String machine, int hour, List<ActiveFault> faults) {
        if (!faults.isEmpty()) {
            return generate(machine, hour, faults);
        }
        Observation[] own = cache.computeIfAbsent(machine, name -> new Observation[3 * Hours.WEEK]);
        int slot = hour % own.length;
        if (own[slot] == null || Hours.of(own[slot].hour()) != hour) {
            own[slot] = generate(machine, hour, faults);
        }
        return own[slot];
    }

    private static Observation generate(String machine, int hour, List<ActiveFault> faults) {
        return EverydayNoise.add(SEED, machine, SimulatedSignals.observe(SEED, machine, hour, faults));
    }

    private static Case withoutSignal(String name, String role) {
        return new Case(name, "event@" + role, fault -> null, null);
    }

    private static UnaryOperator<ActiveFault> every(int hours) {
        return fault -> hours(fault) % hours == 0 ? fault : null;
    }

    private static long hours(ActiveFault fault) {
        return Duration.ofSeconds(fault.seconds()).toHours();
    }

    private static Fleet fleet() throws IOException {
        return fleet(file());
    }

    private static Fleet fleet(String file) {
        return new Assessments(VENDOR).fleet(Rehearsal.of(file).files(), true);
    }

    private static String file() throws IOException {
        String policy = Files.readString(TEMPLATE)
                .lines()
                .dropWhile(line -> !line.startsWith("policy:"))
                .takeWhile(line -> line.startsWith("policy:") || !line.matches("[a-z].*"))
                .collect(Collectors.joining("\n"));
        // The cases take place before the vendor has listed their issues.
        return MACHINES + policy + "\n  knownIssues: warn";
    }
}
