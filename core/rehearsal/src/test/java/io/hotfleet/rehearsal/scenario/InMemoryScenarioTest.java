package io.hotfleet.rehearsal.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.scenario.ScenarioVerdict;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InMemoryScenarioTest {
    private static final String DEFAULTS = "defaults: {kb: up-to-date, window: \"saturday 20:00-02:00 UTC\"}\n";
    private static final String CLUSTER = "clusters: [{name: db, nodes: 3, witness: cloud}]\n";

    @Test
    void aHotpatchThatCrashesAllNodesIsALoss() {
        ScenarioVerdict verdict = run(CLUSTER + """
                assumptions: {hotpatchInstall: {fixed: 2m}, restart: {fixed: 8m}}
                policy: {clusterSoak: 0m}
                scenario: {from: 2026-11, faulty: [KB5131077]}
                """);

        assertThat(verdict.figures()).containsEntry("quorumLosses", 1L).containsEntry("serviceDownMinutes", 8L);
        assertThat(failures(verdict))
                .contains("db-1", "db-2", "db-3", "stop error of the faulty update", "1 of 3 votes");
    }

    /// An out-of-band hotpatch replaces the faulty one on the pilot. That the pilot recovers does not clear the first.
    @Test
    void aFindingStaysWhenALaterUpdateCuresItsPilot() {
        ScenarioVerdict verdict = run("""
                servers: ["web-[1-6]"]
                scenario: {from: 2026-11, faulty: ["KB5131077:service+2h"]}
                """);

        assertThat(verdict.figures()).containsEntry("harmed", 1L);
    }

    @Test
    void aMachineThatLosesItsHotpatchGetsTheCumulativeUpdateUnlessThePolicyHoldsIt() {
        String file = """
                servers: [a, b]
                events:
                  - {at: 2026-11-20T10:00Z, machine: a, fault: vbs-lost}
                  - {at: 2026-11-21T10:00Z, machine: a, restart: true}
                scenario: {from: 2026-11, model: reapply}
                """;

        assertThat(run(file).figures()).containsEntry("notUpdated", 0L);
        assertThat(run(file + "policy: {ifRestartNeeded: hold}\n").figures()).containsEntry("notUpdated", 1L);
    }

    @Test
    void aWitnessHostDoesNotRestartIfANodeLeavesTheClusterDuringItsInstallation() {
        ScenarioVerdict verdict = run("""
                clusters: [{name: db, nodes: 2, witness: file-share, witnessHost: files}]
                servers: [{name: files, product: windows-server-2019}]
                assumptions: {hotpatchInstall: {fixed: 2m}, cumulativeInstall: {fixed: 25m}}
                policy: {clusterSoak: 30m, outOfBand: none, rings: [{name: all, share: 100%}]}
                scenario: {from: 2026-11, faulty: ["KB5131077:cluster-service"]}
                """);

        assertThat(verdict.figures())
                .containsEntry("harmed", 1L)
                .containsEntry("restartsPerMachine", 0L)
                .containsEntry("quorumLosses", 0L);
    }

    /// The server crashes after 40 minutes. By then, a node with 40 roles is installing, and one with 70 still drains.
    @ParameterizedTest
    @CsvSource({"80, 2", "140, 1"})
    void aGateThatStopsDuringADrainSparesTheNode(int roles, long harmed) {
        ScenarioVerdict verdict = run("""
                servers: [web]
                clusters: [{name: hv, nodes: 2, witness: disk, clusteredRoles: [{type: hyper-v, count: %d}]}]
                assumptions: {drainPerRole: {fixed: 50s}, cumulativeInstall: {fixed: 20m}, restart: {fixed: 5m}}
                policy: {failureGate: {number: 0}, otherUpdates: report, rings: [{name: all, share: 100%%}]}
                scenario: {from: 2026-10, faulty: [KB5126646]}
                """.formatted(roles));

        assertThat(verdict.figures()).containsEntry("harmed", harmed);
    }

    @Test
    void drainsFillTheWindow() {
        ScenarioVerdict verdict = run("""
                clusters:
                  - {name: hv, nodes: 4, witness: disk, clusteredRoles: [{type: hyper-v, count: 240}],
                     window: "saturday after patch tuesday 20:00-02:00 UTC"}
                assumptions: {drainPerRole: {fixed: 1m}}
                scenario: {from: 2026-10, expect: {notUpdated: 0}}
                """);

        Period first =
                verdict.clusters().getFirst().nodes().getFirst().periods().getFirst();
        assertThat(first.activity()).isEqualTo(Activity.DRAINING);
        assertThat(Duration.between(first.from(), first.to())).hasMinutes(60);
        assertThat(verdict.figures()).containsEntry("notUpdated", 1L);
        assertThat(failures(verdict)).contains("hv-4", "window");
    }

    @Test
    void anAvailabilityGroupWithoutReplicasDoesNotServe() {
        assertThat(run("""
                clusters: [{name: db, nodes: 3, witness: cloud, availabilityGroups: [{name: crm, replicas: [db-2, db-3]}]}]
                events:
                  - {from: 2026-11-19T08:00Z, for: 5h, machine: db-2, offline: true}
                  - {from: 2026-11-19T09:00Z, for: 2h, machine: db-3, offline: true}
                scenario: {from: 2026-11}
                """).figures()).containsEntry("quorumLosses", 0L).containsEntry("serviceDownMinutes", 120L);
    }

    @Test
    void aPoolThatGoesOfflineFailsWithoutAnyExpectation() {
        assertThat(failures(run("""
                clusters: [{name: s, nodes: 3, witness: cloud, storageSpacesDirect: true}]
                events: [{whenRestarting: s-2, machine: s-3, fault: power-loss}]
                scenario: {from: 2026-10}
                """))).contains("serviceDownMinutes", "pool");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {at: 2026-11-12T08:00Z, machine: db-1, restart: true}                | 2026-11-12T08:08:00Z
            {from: 2026-11-12T08:00Z, for: 20m, machine: db-1, shutdown: true}   | 2026-11-12T08:20:00Z
            {from: 2026-11-12T08:00Z, for: 20m, machine: host, offline: true}    | 2026-11-12T08:20:00Z
            """)
    void aPowerLossInTheRestartStepEndsTheNextBootWhateverItsCause(String event, Instant boot) {
        ScenarioVerdict verdict = run("""
                servers: [host]
                clusters: [{name: db, witness: cloud, nodes: [{name: db-1, runsOn: host}, db-2]}]
                assumptions: {restart: {fixed: 8m}}
                events: [{at: 2026-11-11, machine: db-1, fault: power-loss, step: restart}, %s]
                scenario: {from: 2026-11}
                """.formatted(event));

        assertThat(verdict.clusters().getFirst().nodes().getFirst().periods())
                .containsOnlyOnce(new Period(Activity.DOWN, boot, boot.plus(Duration.ofMinutes(8)), null));
    }

    @Test
    void aFaultyUpdateThatMatchesNoMachineFails() {
        assertThat(failures(run(CLUSTER + "scenario: {from: 2026-11, faulty: [\"KB5131077@sql-sever\"]}")))
                .contains("KB5131077");
    }

    @Test
    void aNodeThatNeverFinishesItsRestartIsNotUpdated() {
        assertThat(run(CLUSTER
                                + "events: [{whenRestarting: db-3, machine: db-3, offline: true}]\nscenario: {from: 2026-10}")
                        .figures())
                .containsEntry("notUpdated", 1L)
                .containsEntry("downAtEnd", 1L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            events: [{at: 2026-10-14, machine: db-1, fault: disk-full}]            |                     | disk
            policy: {freezes: [{name: audit, from: 2026-10-01, to: 2026-11-30}]}   |                     | audit
            events: []                                                            | KB5126646:boot-loop | db-1
            """)
    void aMissingUpdateHasItsCause(String line, String faulty, String cause) {
        assertThat(failures(run(CLUSTER
                        + line
                        + "\nscenario: {from: 2026-10, faulty: [%s], expect: {notUpdated: 0}}"
                                .formatted(faulty == null ? "" : '"' + faulty + '"'))))
                .containsPattern("Cause: .*" + cause);
    }

    @Test
    void nodesKeepTheirOrderWhileThePoolResynchronises() {
        ScenarioVerdict verdict = run("""
                clusters: [{name: s, nodes: 4, witness: cloud, storageSpacesDirect: true}]
                assumptions: {storageResync: {fixed: 3h}}
                policy: {rings: [{name: all, share: 100%}], clusterSoak: 0m, otherUpdates: report}
                scenario: {from: 2026-10}
                """);

        assertThat(verdict.clusters().getFirst().nodes())
                .extracting(lane ->
                        lane.periods().getFirst().from().atZone(ZoneOffset.UTC).getDayOfMonth())
                .containsExactly(17, 17, 24, 24);
    }

    @ParameterizedTest
    @CsvSource({"alone, 1", "hv-1, 0"})
    void guestsGoDownWithARestartOnlyOfAStandAloneHost(String host, long losses) {
        assertThat(run("""
                servers: [alone]
                clusters: [{name: hv, nodes: 3, witness: cloud}, {name: db, nodes: 2, witness: cloud, window: "sunday 10:00-16:00 UTC"}]
                failsTogether: [{name: guests, machines: [db-1, db-2], host: %s}]
                policy: {allowOutages: [db]}
                scenario: {from: 2026-10}
                """.formatted(host)).figures()).containsEntry("quorumLosses", losses);
    }

    @Test
    void aFaultThatNeedsTheServicesIsRefusedWithItsLine() {
        assertThatThrownBy(() -> run(CLUSTER
                        + "events: [{at: 2026-11-11, machine: db-1, fault: hook-fails}]\nscenario: {from: 2026-11}"))
                .hasMessageContainingAll(":3", "without --in-memory");
    }

    @Test
    void theErrorForAnUnknownFaultListsEveryKind() {
        assertThatThrownBy(() -> run(CLUSTER
                        + "events: [{at: 2026-11-11, machine: db-1, fault: meteor}]\nscenario: {from: 2026-11}"))
                .hasMessageContainingAll(
                        Stream.of(Fault.values()).map(NodeView::word).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"cluster-service, 1", "service, 1", "cpu, 0"})
    void aGroupIsDownWhileAnUpdateHasStoppedTheServiceOfEveryMember(String fault, long outages) {
        ScenarioVerdict verdict = run("""
                servers: [login-a, login-b]
                neverTogether: [{name: logins, machines: [login-a, login-b]}]
                policy: {outOfBand: none, rings: [{name: all, share: 100%%}]}
                scenario: {from: 2026-11, faulty: ["KB5131077:%s+3h"]}
                """.formatted(fault));

        assertThat(verdict.figures()).containsEntry("groupsDown", outages).containsEntry("downAtEnd", 2 * outages);
        if (outages > 0) {
            assertThat(failures(verdict)).contains("the faulty update had stopped the service of login-b");
        }
    }

    @Test
    void aWitnessOutlivesTheStoppedServiceOfItsServer() {
        ScenarioVerdict verdict = run("""
                clusters: [{name: db, nodes: 2, witness: file-share, witnessHost: files}]
                servers: [{name: files, roles: [file-server]}, spare]
                neverTogether: [{name: shares, machines: [files, spare]}]
                policy: {outOfBand: none}
                scenario: {from: 2026-11, faulty: ["KB5131077:cluster-service@file-server"]}
                """);

        assertThat(verdict.figures()).containsEntry("downAtEnd", 1L);
        assertThat(verdict.clusters().getFirst().witnessDown()).noneMatch(down -> down.activity() == Activity.DOWN);
    }

    @ParameterizedTest
    @CsvSource({"'maxUnavailable: 2', 0", "'minAvailable: 2', 0", "'minAvailable: 3', 1", "'minAvailable: 60%', 1"})
    void aGroupIsDownBelowItsMinimum(String limit, long outages) {
        ScenarioVerdict verdict = run("""
                servers: ["mq-[1-4]"]
                neverTogether: [{name: mq, machines: ["mq-[1-4]"], %s}]
                events:
                  - {from: 2026-11-25T10:00Z, for: 1h, machine: mq-1, offline: true}
                  - {from: 2026-11-25T10:40Z, for: 1h, machine: mq-3, offline: true}
                scenario: {from: 2026-11}
                """.formatted(limit));

        assertThat(verdict.figures()).containsEntry("groupsDown", outages);
        if (outages > 0) {
            assertThat(failures(verdict)).contains("needs 3 members", "without mq-1, mq-3", "20 minutes");
        }
    }

    @ParameterizedTest
    @CsvSource({"files, files", "'{name: files, runsOn: hv}', hv"})
    void aWitnessRestartsWithItsServerAndFailsWithIt(String server, String failing) {
        ScenarioVerdict verdict = run("""
                clusters: [{name: db, nodes: 2, witness: file-share, witnessHost: files}]
                servers: [%s, hv]
                events: [{at: 2026-11-05T10:00Z, machine: %s, fault: power-loss}]
                scenario: {from: 2026-10}
                """.formatted(server, failing));

        List<Activity> drawn = verdict.clusters().getFirst().witnessDown().stream()
                .map(ClusterTimeline.Period::activity)
                .toList();
        assertThat(drawn.getLast()).isEqualTo(Activity.DOWN);
        assertThat(drawn.subList(0, drawn.size() - 1)).containsOnly(Activity.RESTARTING);
    }

    private static ScenarioVerdict run(String file) {
        return InMemoryScenario.verdict(
                Sources.read(DEFAULTS + file), VendorFiles.shipped().catalogue());
    }

    private static String failures(ScenarioVerdict verdict) {
        assertThat(verdict.passed()).isFalse();
        return verdict.failures().stream().map(ScenarioVerdict.Finding::text).collect(Collectors.joining("\n"));
    }
}
