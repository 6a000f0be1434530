package io.hotfleet.rehearsal.stress;

import static io.hotfleet.rehearsal.stress.StressRuns.DEFAULTS;
import static io.hotfleet.rehearsal.stress.StressRuns.run;
import static io.hotfleet.rehearsal.stress.StressRuns.subject;
import static io.hotfleet.rehearsal.stress.StressRuns.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.planner.registry.ServiceRemedies;
import io.hotfleet.planner.registry.ServiceRisks;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Assumption;
import io.hotfleet.report.stress.StressReport.Move;
import io.hotfleet.report.stress.StressReport.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The moves of several services, and the rules that keep guests where they are.
class MoveListTest {
    @Test
    void movesSpreadOverTheHostsAlthoughOneIsTheEmptiest() {
        StressReport report = run("""
                servers:
                  - {name: [a-1, a-2, b-1, b-2, c-1, c-2], runsOn: vh-1}
                  - {name: x, runsOn: vh-2}
                  - {name: "y-[1-6]", runsOn: vh-3}
                  - {name: "z-[1-7]", runsOn: vh-4}
                neverTogether:
                  - {name: a, machines: ["a-[1-2]"]}
                  - {name: b, machines: ["b-[1-2]"]}
                  - {name: c, machines: ["c-[1-2]"]}
                """);

        assertThat(report.moves())
                .map(Move::text)
                .containsExactly("move a-2 to vh-2", "move b-2 to vh-3", "move c-2 to vh-4");
        assertThat(report.endangeredAfterMoves()).isEmpty();
        assertThat(text(report)).contains("move b-2 to vh-3, for b", "tested together", "rule for a, b");
    }

    @Test
    void theMovesAreThoseThatThePageServicesShows() {
        String file = """
                servers:
                  - {name: [dc-1, dc-2], runsOn: esx02, roles: [domain-controller]}
                  - {name: share, runsOn: esx02}
                  - {name: [web-1, web-2], runsOn: esx03}
                  - {name: "x-[1-3]", runsOn: esx04}
                  - {name: y, runsOn: esx05}
                clusters:
                  - {name: sql, witness: cloud, nodes: [{name: [sql-1, sql-2], runsOn: esx01}]}
                  - name: fs
                    witness: file-share
                    witnessHost: share
                    nodes: [{name: fs-1, runsOn: esx02}, {name: fs-2, runsOn: esx03}]
                neverTogether: [{name: web, machines: [web-1, web-2]}]
                """;
        Fleet fleet = FleetReader.read(List.of(Sources.text("fleet.yaml", DEFAULTS + file)));
        ServiceRisks risks = ServiceRisks.of(StressedFleet.of(fleet).topology(), fleet.policy());

        assertThat(run(file).moves())
                .map(move -> new ServiceRemedies.Move(move.guest(), move.from(), move.to()))
                .hasSizeGreaterThanOrEqualTo(3)
                .isSubsetOf(ServiceRemedies.of(risks).moves());
    }

    @Test
    void aGuestOfTwoServicesHasOneDestination() {
        StressReport report = run("""
                servers: [{name: [a, b, both], runsOn: vh-1}, {name: x, runsOn: vh-2}, {name: y, runsOn: vh-3}]
                neverTogether: [{name: first, machines: [a, both]}, {name: second, machines: [b, both]}]
                """);

        assertThat(report.moves()).singleElement().satisfies(move -> {
            assertThat(move.guest()).isEqualTo("both");
            assertThat(move.services()).containsExactly("first", "second");
        });
    }

    @Test
    void partnersThatTwoServicesMoveDoNotMeet() {
        StressReport report = run("""
                servers: [{name: [a1, a2], runsOn: vh-1}, {name: [b1, b2], runsOn: vh-2}, {name: x, runsOn: vh-3}]
                neverTogether: [{name: a, machines: [a1, a2]}, {name: b, machines: [b1, b2]}, {name: c, machines: [a2, b2]}]
                """);

        assertThat(report.moves()).map(Move::to).hasSize(2).doesNotHaveDuplicates();
        assertThat(report.endangeredAfterMoves()).isEmpty();
    }

    /// To move a2 would put two of the three members of `edge` into one site.
    @Test
    void aMoveThatHarmsAnotherServiceIsReplaced() {
        StressReport report = run("""
                servers:
                  - {name: [a1, a2], runsOn: vh-1, site: Ulm}
                  - {name: e, runsOn: vh-2, site: Hof}
                  - {name: x, runsOn: vh-3, site: Hof}
                  - {name: f, runsOn: vh-4, site: Kiel}
                  - {name: "y-[1-3]", runsOn: vh-4, site: Kiel}
                neverTogether:
                  - {name: a, machines: [a1, a2]}
                  - {name: edge, machines: [a2, e, f]}
                """);

        assertThat(subject(report, "edge").survives()).isTrue();
        assertThat(report.moves()).map(Move::guest).containsExactly("a1");
        assertThat(subject(report, "a").freeRemedy().text()).startsWith("move a1");
        assertThat(report.endangeredAfterMoves()).isEmpty();
    }

    @Test
    void theListNamesWhatItDoesNotCure() {
        StressReport report = run("""
                servers: [{name: [a1, a2, b1, b2], runsOn: vh-1}, {name: x, runsOn: vh-2}, "q-[1-3]"]
                neverTogether:
                  - {name: a, machines: [a1, a2]}
                  - {name: b, machines: [b1, b2]}
                  - {name: q, machines: ["q-[1-3]"], minAvailable: 2}
                """);

        assertThat(report.endangeredAfterMoves()).containsExactly("q");
        assertThat(text(report)).contains("Afterwards, q can still be stopped");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Main,Anti Affinity,apart                     | Main,Anti Affinity,apart | false
            Main,"Affinity, Anti Affinity","near, apart" | Main,Anti Affinity,apart | false
            Main,,                                       | Edge,,                   | false
            ,,                                           | Main,,                   | false
            Main,,                                       | Main,,                   | true
            Main,Affinity,near                           | Main,Affinity,near       | true
            Main,Anti Affinity,apart                     | Main,Anti Affinity,other | true
            """)
    void partnersInOneVSphereClusterNeedARuleThatHasBoth(String first, String second, boolean isAssumed) {
        String export = """
                VM,Host,OS according to the VMware Tools,Cluster,Cluster rule(s),Cluster rule name(s)
                web-a,vh-1,Microsoft Windows Server 2025 (64-bit),%s
                web-b,vh-2,Microsoft Windows Server 2025 (64-bit),%s
                """.formatted(first, second);
        Subject web = subject(
                run(FleetReader.read(List.of(
                        Sources.text("fleet.yaml", DEFAULTS + "neverTogether: [{name: web, machines: [web-a, web-b]}]"),
                        Sources.text("vinfo.csv", export)))),
                "web");

        assertThat(web.assumes())
                .filteredOn(assumption -> assumption.kind().equals("anti-affinity"))
                .map(Assumption::text)
                .isEqualTo(
                        isAssumed
                                ? List.of(
                                        "an anti-affinity rule in the vSphere cluster Main, which the export does not show")
                                : List.of());
    }

    @ParameterizedTest
    @CsvSource({"'{name: x, runsOn: vh-2}', true", "'{name: [vh-1, vh-2], roles: [hyper-v]}', false"})
    void aMoveNamesTheRuleUnlessItsHostsAreKnownToStandAlone(String servers, boolean needsRule) {
        StressReport report = run("""
                servers: [{name: [a, b], runsOn: vh-1}, %s]
                neverTogether: [{name: web, machines: [a, b]}]
                """.formatted(servers));

        assertThat(subject(report, "web").freeRemedy().withRule())
                .hasToString("move b to vh-2" + (needsRule ? "; add an anti-affinity rule" : ""));
    }
}
