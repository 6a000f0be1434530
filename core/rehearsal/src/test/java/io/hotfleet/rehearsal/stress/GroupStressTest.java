package io.hotfleet.rehearsal.stress;

import static io.hotfleet.rehearsal.stress.StressRuns.DEFAULTS;
import static io.hotfleet.rehearsal.stress.StressRuns.assertEvidence;
import static io.hotfleet.rehearsal.stress.StressRuns.assumed;
import static io.hotfleet.rehearsal.stress.StressRuns.beds;
import static io.hotfleet.rehearsal.stress.StressRuns.only;
import static io.hotfleet.rehearsal.stress.StressRuns.page;
import static io.hotfleet.rehearsal.stress.StressRuns.run;
import static io.hotfleet.rehearsal.stress.StressRuns.subject;
import static io.hotfleet.rehearsal.stress.StressRuns.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.inventory.Sources;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.ProposedGroup;
import io.hotfleet.report.stress.StressReport.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which groups are services, and what their limits mean for a verdict.
class GroupStressTest {
    private static final String ONE_RING = "policy: {rings: [{name: all, share: 100%}], clusterSoak: 30m}\n";
    private static final String QUEUES = """
            servers: [{name: q-a, runsOn: vh-a}, {name: q-b, runsOn: vh-b}, {name: q-c, runsOn: vh-c}]
            neverTogether: [{name: queues, machines: [q-a, q-b, q-c]%s}]
            """;

    @Test
    void threeMembersSurviveOnlyOnTheAssumptionThatOneIsEnough() {
        StressReport report = run(ONE_RING + QUEUES.formatted(""));

        assertThat(report.subjects().getFirst().survives()).isTrue();
        assertThat(assumed(report.subjects().getFirst())).contains("one-member");
        assertThat(page(report)).contains("Assumes that one member is enough");
    }

    @Test
    void threeMembersThatNeedTwoAreAtRiskDuringEachRestart() {
        Subject queues = only(ONE_RING + QUEUES.formatted(", minAvailable: 2"));

        assertThat(queues.passes()).isFalse();
        assertThat(queues.failsWithoutPatching()).isFalse();
        assertThat(queues.minutesAtRisk()).isEqualTo(3 * 8);
        assertThat(assumed(queues)).doesNotContain("one-member");
        assertThat(queues.addedMachines().text()).startsWith("add 1 member");
        assertEvidence(queues.failure());
    }

    @Test
    void aFurtherMemberRaisesAMinimumThatIsAShare() {
        assertThat(only(ONE_RING + QUEUES.formatted(", minAvailable: 60%"))
                        .addedMachines()
                        .text())
                .startsWith("add 2 members");
    }

    @Test
    void anUpdateThatStopsTheServiceIsTriedAndTheLimitCoversOnlyCrashes() {
        StressReport report = run(ONE_RING + """
                servers: [login-a, login-b]
                neverTogether: [{name: logins, machines: [login-a, login-b]}]
                """);
        Subject logins = report.subjects().getFirst();

        assertThat(logins.survivesFaultyUpdate()).isFalse();
        assertThat(logins.faultyUpdate().text()).endsWith("causes its service to stop");
        assertThat(logins.faultyUpdateMinutes()).isNull();
        assertThat(logins.crashMinutes()).isEqualTo(30);
        assertEvidence(logins.faultyUpdate());
        assertThat(text(report))
                .contains("survives a crash that shows within 30 minutes", "cover only stop errors and boot loops");
    }

    /// In the undisturbed night, web-2 to web-4 restart together. Any three may do so in the real one.
    @ParameterizedTest
    @CsvSource({"web-5 web-6 web-7, false", "web-2 web-5 web-7, false", "web-5 web-6, true"})
    void anyMembersMayRestartTogetherWhileAHostFails(String onOneHost, boolean survives) {
        Subject web = only(ONE_RING + """
                servers: ["web-[1-7]"]
                neverTogether: [{name: web, machines: ["web-[1-7]"], maxUnavailable: 3, minAvailable: 2}]
                failsTogether: [{name: shelf, machines: [%s]}]
                """.formatted(onOneHost.replace(" ", ", ")));

        assertThat(web.survives()).isEqualTo(survives);
        assertThat(web.stoppedByPatching()).isFalse();
        if (!survives) {
            assertThat(web.freeRemedy().text()).isEqualTo("set maxUnavailable: 2");
            assertThat(web.freeRemedy().survives()).isTrue();
            assertThat(StressRuns.replay(web.failure().scenario()).passed()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"25%, 2", "50%, 0"})
    void aBedTakesTheShareOfAnotherGroupFromItsTrueSize(String share, int atOnce) {
        TestBed bed = beds(Sources.read(DEFAULTS + """
                servers: ["web-[1-8]"]
                neverTogether:
                  - {name: cache, machines: ["web-[1-4]"], maxUnavailable: 3}
                  - {name: web, machines: ["web-[1-8]"], maxUnavailable: %s}
                """.formatted(share))).getFirst();

        assertThat(bed.groups())
                .filteredOn(group -> group.name().equals("web"))
                .map(MachineGroup::limits)
                .map(limits -> limits.spare(4))
                .isEqualTo(atOnce == 0 ? List.of() : List.of(atOnce));
    }

    @Test
    void aProposedGroupIsNamedWithItsHostButIsNoService() {
        StressReport report = run(ONE_RING + """
                servers:
                  - {name: [shop-a, shop-b, hr-a, print], runsOn: vh-a}
                  - {name: hr-b, runsOn: vh-b}
                clusters: [{name: db, nodes: 4, witness: cloud}]
                neverTogether:
                  - {name: hr, machines: [hr-a, hr-b], proposed: true}
                  - {name: shop, machines: [shop-a, shop-b], proposed: true}
                """);

        assertThat(report.passes()).isTrue();
        assertThat(report.subjects()).map(Subject::name).containsExactly("db");
        assertThat(report.proposedGroups())
                .containsExactly(
                        new ProposedGroup("shop", List.of("shop-a", "shop-b"), List.of("vh-a")),
                        new ProposedGroup("hr", List.of("hr-a", "hr-b"), List.of()));
        assertThat(text(report))
                .contains("1 service: 1 survives", "shop would stop if vh-a failed", "1 server belongs to no cluster");
    }

    @ParameterizedTest
    @CsvSource({"twin, db-1 db-2", "named-like-controllers, x y", "doubtful-cluster.main, x y"})
    void aGroupThatIsNoServiceIsOnlyInTheJson(String name, String members) {
        StressReport report = run(ONE_RING + """
                servers: [{name: [x, y], runsOn: vh-a}]
                clusters: [{name: db, nodes: 2, witness: cloud}]
                neverTogether: [{name: %s, machines: [%s]}]
                """.formatted(name, members.replace(" ", ", ")));

        assertThat(subject(report, name).auxiliary()).isTrue();
        assertThat(report.passes()).isTrue();
        assertThat(report.moves()).isEmpty();
        assertThat(report.year().minutesWithoutHotpatching()).isEqualTo(12 * 2 * 8);
        assertThat(text(report))
                .contains("1 service:", "2 servers belong to no")
                .doesNotContain(name);
        assertThat(page(report)).doesNotContain(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"machines: [db-1, db-2]", "machines: ['db-[1-4]'], minAvailable: 3"})
    void aGroupThatNeedsMoreThanItsClusterIsAService(String fields) {
        assertThat(run("clusters: [{name: db, nodes: 4, witness: cloud}]\nneverTogether: [{name: role, %s}]"
                                .formatted(fields))
                        .services())
                .map(Subject::name)
                .containsExactly("role", "db");
    }
}
