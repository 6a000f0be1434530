package io.hotfleet.rehearsal.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.scenario.ScenarioVerdict;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Simulated hosts, guests and agents follow the engine's model of what depends on what.
class RelatedMachinesScenarioTest {
    private static final VendorData VENDOR = VendorFiles.shipped();
    private static final String COMMON = """
            defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
            assumptions: {hotpatchInstall: {fixed: 3m}, cumulativeInstall: {fixed: 20m}, restart: {fixed: 10m}}
            """;
    private static final String BASELINE = "scenario: {from: 2026-10}\n";
    private static final String CONTROLLERS = "servers: [{name: [ad-1, ad-2], roles: [domain-controller]}]\n";

    @Test
    void twoHostsWithOneControllerEachTakeTurns() {
        String file = """
                servers: [left, right, ad-1, ad-2, {name: erp, window: "saturday 20:10-02:00 UTC"}]
                neverTogether: [{name: ad, kind: domain-controllers, machines: [ad-1, ad-2]}]
                failsTogether:
                  - {name: on-left, host: left, machines: [ad-1, erp]}
                  - {name: on-right, host: right, machines: [ad-2]}
                policy: {failureGate: auto, healthFindings: hold, clusterSoak: 30m}
                """;
        var planned = MonthPlan.of(Sources.read(COMMON + file), YearMonth.of(2026, 10), 1, VENDOR, List.of())
                .timed();
        Map<String, Instant> starts = new HashMap<>();
        planned.forEach(entry -> starts.putIfAbsent(entry.name(), entry.start()));

        Map.of("left", List.of("right", "ad-1", "ad-2", "erp"), "right", List.of("ad-1", "ad-2"))
                .forEach((host, others) -> assertThat(others)
                        .allSatisfy(other -> assertThat(Duration.between(starts.get(host), starts.get(other))
                                        .abs())
                                .isGreaterThanOrEqualTo(Duration.ofMinutes(30))));
        assertThat(verdict(file + BASELINE).figures())
                .containsEntry("groupsDown", 0L)
                .containsEntry("notUpdated", 0L);
    }

    @Test
    void updateAfterWhichThePilotsGuestStaysOffReachesNoOtherHost() {
        Map<String, MachineLog> logs = logs("""
                servers: [hv-a, hv-b, {name: a-1, runsOn: hv-a}, {name: b-1, runsOn: hv-b}]
                policy:
                  failureGate: auto
                  rings: [{name: pilot, machines: [hv-a], soak: 2d}, {name: broad, share: 100%}]
                events: [{whenRestarting: hv-a, machine: a-1, offline: true}]
                """ + BASELINE);

        assertThat(logs.get("hv-a").periods()).isNotEmpty();
        assertThat(logs.get("hv-b").periods()).isEmpty();
    }

    @Test
    void soakKeepsAFaultyHotpatchFromANodeOrFromItsWitnessHost() {
        assertThat(verdict("""
                servers: [share]
                clusters: [{name: db, nodes: 2, witnessHost: share}]
                policy: {failureGate: auto, healthFindings: hold, clusterSoak: 30m}
                scenario: {from: 2026-11, faulty: [KB5131077]}
                """).figures()).containsEntry("quorumLosses", 0L).containsEntry("harmed", 1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy: {failureGate: auto}", "order: [{first: ['*-2'], then: ['*-1']}]"})
    void machineDoesNotRestartIfARelatedOneFailsDuringItsInstallation(String relation) {
        MachineLog log = logs(CONTROLLERS + BASELINE
                        + "events: [{whenInstalling: ad-1, machine: ad-2, offline: true}]\n" + relation)
                .get("ad-1");

        assertThat(log.periods()).extracting(Period::activity).containsExactly(Activity.INSTALLING);
    }

    @Test
    void controllersThatAreKnownByTheirRoleCountAsAGroup() {
        assertThat(verdict(CONTROLLERS + BASELINE
                                + "\nevents: [{whenRestarting: ad-1, machine: ad-2, fault: power-loss}]")
                        .figures())
                .containsEntry("groupsDown", 1L);
    }

    @Test
    void guestsStopAndStartWithTheClusterOfTheirHosts() {
        ScenarioVerdict verdict = verdict(CONTROLLERS + """
                clusters: [{name: hv, nodes: 3, witness: cloud}]
                failsTogether: [{name: a, host: hv-1, machines: [ad-1]}, {name: b, host: hv-2, machines: [ad-2]}]
                events:
                  - {from: 2026-11-19T10:00Z, for: 1h, cluster: hv, witness: offline}
                  - {from: 2026-11-19T10:00Z, for: 1h, machine: hv-2, offline: true}
                  - {from: 2026-11-19T10:00Z, for: 1h, machine: hv-3, offline: true}
                scenario: {from: 2026-11, expect: {quorumLosses: 1, serviceDownMinutes: 60}}
                """);

        assertThat(verdict.figures()).containsEntry("groupsDown", 1L).containsEntry("downAtEnd", 0L);
        assertThat(verdict.failures().getFirst().at()).isEqualTo("2026-11-19T10:00:00Z");
        assertThat(verdict.failures().getFirst().text()).contains("the cluster of its hosts, hv, had stopped");
    }

    @Test
    void restartOfANodeTakesDownOnlyTheGuestsThatStayAndTheirOwnGuests() {
        Map<String, MachineLog> logs = logs(BASELINE + """
                clusters: [{name: hv, nodes: 2, witness: cloud}]
                servers:
                  - {name: moving, runsOn: hv-1}
                  - {name: staying, runsOn: hv-1, migrates: false}
                  - {name: nested, runsOn: staying}
                """);
        Downtime restart = logs.get("hv-1").ordered().getFirst();
        Downtime withHost = new Downtime(restart.fromSeconds(), restart.toSeconds(), Downtime.Reason.OFFLINE);

        assertThat(logs.keySet())
                .filteredOn(name -> logs.get(name).downtimes().contains(withHost))
                .containsExactlyInAnyOrder("staying", "nested");
    }

    @Test
    void aGuestThatStaysOutlivesItsHostsClusterAlsoIfFailsTogetherNamesItsHost() {
        Map<String, MachineLog> logs = logs("""
                clusters: [{name: hv, nodes: 2, witness: cloud}]
                servers: [{name: moving, runsOn: hv-1}, {name: staying, runsOn: hv-1, migrates: false}]
                failsTogether: [{name: a, host: hv-1, machines: [moving, staying]}]
                events:
                  - {from: 2026-11-19T10:00Z, for: 1h, cluster: hv, witness: offline}
                  - {from: 2026-11-19T10:00Z, for: 1h, machine: hv-2, offline: true}
                scenario: {from: 2026-11}
                """);
        long failure = Instant.parse("2026-11-19T10:30:00Z").getEpochSecond();

        assertThat(logs.keySet())
                .filteredOn(name -> logs.get(name).downtimes().stream().anyMatch(down -> down.covers(failure)))
                .containsExactlyInAnyOrder("hv-2", "moving");
    }

    private static Map<String, MachineLog> logs(String file) {
        return new InMemoryScenario(
                        CheckedScenario.of(Sources.read(COMMON + file), VENDOR.catalogue()), VENDOR.catalogue())
                .run()
                .logs();
    }

    private static ScenarioVerdict verdict(String file) {
        return InMemoryScenario.verdict(Sources.read(COMMON + file), VENDOR.catalogue());
    }
}
