package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("thorough")
class FaultyUpdateTest {
    private static final String HOTPATCH = "KB5131077";

    @Test
    void withoutTimeBetweenItsNodesAWholeClusterIsReached() {
        FaultReport report = rehearse("clusterSoak: 0m, rings: [{name: all, share: 100%}]", HOTPATCH);

        assertThat(report.stop()).isNull();
        assertThat(report.undo().automatic()).isFalse();
        assertThat(report.undo().restarts()).isEqualTo(8);
        assertThat(report.text()).contains("8 of 8 machines and 2 of 2 clusters", "hv (4 of 4 nodes)");
    }

    @Test
    void aPilotAndASoakLimitItToOneNode() {
        FaultReport report = rehearse(
                "clusterSoak: 1h, failureGate: {number: 0}, onFailure: undo,"
                        + " rings: [{name: pilot, share: 50%, soak: 24h}, {name: broad, share: 100%}]",
                HOTPATCH);

        assertThat(report.reached()).hasSize(1);
        assertThat(report.stop().at()).isEqualTo(report.firstFault());
        assertThat(report.undo().automatic()).isTrue();
        assertThat(report.undo().finished()).isBetween(report.firstFault(), Instant.parse("2026-11-15T04:00:00Z"));
    }

    @Test
    void aPairThatLosesBothMembersIsNamed() {
        FaultReport report = rehearseFile("""
                servers: ["web-[1-2]"]
                neverTogether: [{name: shop, machines: ["web-[1-2]"]}]
                policy: {clusterSoak: 0m, rings: [{name: all, share: 100%}]}
                """, HOTPATCH);

        assertThat(report.text()).contains("Groups down  shop\n");
    }

    /// The pilot is down at first, and reports its stop error when it is back.
    @Test
    void aRolloutThatIsHeldAndThenStoppedShowsBoth() {
        FaultReport report = rehearseFile("""
                fleet: f
                servers: [{name: "web-[1-4]"}]
                policy:
                  failureGate: auto
                  rings: [{name: pilot, share: 25%, soak: 24h}, {name: broad, share: 100%}]
                """, HOTPATCH);

        assertThat(report.stop().state()).hasToString("HELD");
        assertThat(report.stopAfterHold().state()).hasToString("STOPPED");
        assertThat(report.text()).containsPattern("\nHeld .* is down.*\nStopped .* had a stop error");
    }

    @ParameterizedTest
    @CsvSource({
        "crash,workload.exe",
        "service,service Workload",
        "port,tcp/443",
        "volume,D:",
        "event,event 14",
        "cpu,processor",
        "leak,memory",
        "traffic,traffic"
    })
    void aFaultInTheSignalsEndsWithThePilots(String fault, String evidence) {
        FaultReport report = rehearseServers("hold", HOTPATCH + ":" + fault + "+2h");

        assertThat(report.ring()).isEqualTo("pilot");
        assertThat(report.stop().reason()).contains(evidence);
        assertThat(report.undo().automatic()).isFalse();
    }

    @Test
    void aPolicyThatOnlyWarnsLetsItReachEveryMachineOfTheRole() {
        FaultReport report = rehearseServers("warn", HOTPATCH + ":event@DC");

        assertThat(report.reached()).hasSize(16);
        assertThat(report.harmed()).isEqualTo(4);
        assertThat(report.stop()).isNull();
        assertThat(report.finding()).contains("domain-controller");
    }

    @ParameterizedTest
    @CsvSource({":fire,is not a fault", "@dhcp,no machine has the role", "+0m,from 1m to 30d", "+soon,must be KB"})
    void aWrongFaultIsRefusedUnderTheOptionsName(String suffix, String cause) {
        assertThatThrownBy(() -> rehearse("", HOTPATCH + suffix))
                .hasMessageStartingWith("--faulty: ")
                .hasMessageContaining(cause);
    }

    /// The first node restarts from 22:20 to 22:30, and the second from 22:50 to 23:00.
    @ParameterizedTest
    @CsvSource({"25m,1", "15m,0", "35m,0"})
    void aCrashDuringThePeersRestartCostsTheQuorum(String delay, int losses) {
        FaultReport report = rehearseFile("""
                fleet: f
                policy: {rings: [{name: all, share: 100%}], clusterSoak: 0m, otherUpdates: report}
                defaults: {window: {day: saturday, start: "22:00", hours: 6}}
                clusters: [{name: sql, nodes: 2, witness: cloud}]
                assumptions: {cumulativeInstall: {fixed: 20m}, restart: {fixed: 10m}, drainPerRole: {fixed: 0s}}
                """, "KB5126646+" + delay);

        assertThat(report.clusters().getFirst().losses()).hasSize(losses);
        assertThat(report.text()).contains(losses == 0 ? "never lost" : "sql-1, sql-2");
    }

    @Test
    void aBaselineCannotBeUndone() {
        assertThat(rehearse("", "KB5126646").undo()).isNull();
    }

    @Test
    void anUpdateThatNoMachineGetsIsNotReportedAsHarmless() {
        assertThatThrownBy(() -> rehearse("outOfBand: none", "KB5138318"))
                .hasMessageContaining("no machine would install");
        assertThatThrownBy(() -> rehearse("", "KB1234567")).hasMessageContaining("has no release");
    }

    private static FaultReport rehearseServers(String findings, String fault) {
        return rehearseFile("""
                fleet: f
                servers: [{name: "dc-[1-4]", roles: [domain-controller]}, {name: "web-[01-12]"}]
                policy:
                  healthFindings: %s
                  failureGate: {number: 0}
                  onFailure: undo
                  rings: [{name: pilot, share: 25%%, soak: 24h}, {name: broad, share: 100%%}]
                """.formatted(findings), fault);
    }

    private static FaultReport rehearse(String policy, String kb) {
        String fleet = """
                fleet: f
                defaults: {window: {day: saturday, start: "22:00", hours: 6}}
                clusters: [{name: hv, nodes: 4, witness: cloud}, {name: sql, nodes: 4, witness: cloud}]
                policy: {%s}
                """.formatted(policy);
        return rehearseFile(fleet, kb);
    }

    private static FaultReport rehearseFile(String fleet, String kb) {
        VendorData vendor = VendorFiles.shipped();
        return FaultyUpdate.rehearse(
                new Assessments(vendor).fleet(Rehearsal.of(fleet).files(), true), kb, 1, vendor, List.of());
    }
}
