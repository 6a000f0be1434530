package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.registry.ClusterEdit;
import io.hotfleet.planner.registry.PolicyChange;
import io.hotfleet.planner.registry.ReportedQuorum;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.WitnessSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What nobody has answered holds only the machines that it concerns, and only until the fleet finds it out.
class UnknownFactsTest extends HostStory {
    private static final Duration TWO_DAYS = Duration.ofDays(2);

    @Test
    void aMachineOfUnknownEligibilityGetsTheHotpatchThatItsSourceOffers() {
        unknownServer();
        assertThat(obstacle("s-1")).isEqualTo("ELIGIBILITY_UNKNOWN");

        search("s-1", HOTPATCH, CUMULATIVE);

        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
    }

    @Test
    void itGetsTheCumulativeUpdateIfThatIsAllAfterTwoDays() {
        unknownServer();
        search("s-1", CUMULATIVE);
        assertThat(work()).isEmpty();

        settle(TWO_DAYS);
        assertThat(work()).as("the earlier search proves nothing").isEmpty();
        search("s-1", CUMULATIVE);

        assertThat(work()).containsExactly("s-1 " + CUMULATIVE + " restart");
    }

    @Test
    void aPolicyThatHoldsRestartsAlsoHoldsThatOne() {
        unknownServer("'ifRestartNeeded': 'hold'");
        settle(TWO_DAYS);

        search("s-1", CUMULATIVE);

        assertThat(work()).isEmpty();
    }

    @Test
    void anUnknownUpdateInTheTextOfAnEarlierAgentMayBeALaterHotpatch() {
        create();
        servers("s", 1);
        settle(TWO_DAYS);

        answer("s-1", Outcome.DEFERRED, "not offered by the update source; it offers " + CUMULATIVE + ", " + FIX);
        settle(Duration.ofDays(1));

        assertThat(open()).noneMatch(command -> command.endsWith("restart"));
    }

    @Test
    void anUpdateThatTheCatalogueLacksMayBeALaterHotpatch() {
        create();
        servers("s", 1);
        settle(TWO_DAYS);

        answer(command("s-1"), Outcome.DEFERRED, "not offered by the update source", List.of(CUMULATIVE, FIX));
        settle(Duration.ofDays(1));

        assertThat(open()).noneMatch(command -> command.endsWith("restart"));
    }

    @Test
    void aMachineThatWasTakenToBeEligibleFallsBackToo() {
        create();
        servers("s", 1);
        settle();
        answer(command("s-1"), Outcome.DEFERRED, "not offered by the update source", List.of(CUMULATIVE));
        settle();
        settle(TWO_DAYS);
        assertThat(open()).containsExactly("s-1 " + HOTPATCH);

        answer(command("s-1"), Outcome.DEFERRED, "not offered by the update source", List.of(CUMULATIVE));
        settle();
        settle(SOAK);

        assertThat(open()).containsExactly("s-1 " + CUMULATIVE + " restart");
    }

    @Test
    void aHotpatchedMachineIgnoresTheCumulativeUpdateOfItsMonth() {
        create();
        servers("s", 1);
        work();
        settle(TWO_DAYS);

        search("s-1", CUMULATIVE);

        assertThat(node("s-1").marks().isEmpty()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "2, unknown, false",
        "2, file-share, false",
        "2, cloud, true",
        "2, disk, true",
        "2, none, true",
        "3, unknown, true"
    })
    void aNodeWaitsOnlyForAnUnknownWitnessWhoseVoteItNeeds(int nodes, String witness, boolean restarts) {
        clusterWith(nodes, witness);

        assertThat(open()).hasSize(restarts ? 1 : 0);
        assertThat(Problems.of(fleet.context()))
                .extracting(Problem::id)
                .containsExactlyElementsOf(restarts ? List.of() : List.of("WITNESS_UNKNOWN"));
    }

    @Test
    void aHotpatchNeedsNoWitness() {
        create();
        cluster("sql", 2);
        state("unknown");

        assertThat(work()).hasSize(2);
    }

    @Test
    void aReportEndsTheWaitAndKeepsTheSharesServerApart() {
        clusterWith(2, "unknown");
        servers("fs", 1);
        settle();

        new ReportedQuorum("file-share", "FS-1.corp.example", false, true).record(fleet, member("sql-1"));
        settle();

        assertThat(open()).containsExactly("fs-1 " + BASELINE + " restart");
        assertThat(work()).hasSize(3);
    }

    @Test
    void aShareOnOneOfTwoNodesAllowsNoRestart() {
        clusterWith(2, "unknown");

        new ReportedQuorum("file-share", "sql-2", false, true).record(fleet, member("sql-1"));
        settle();

        assertThat(obstacle("sql-1")).isEqualTo("QUORUM");
    }

    @Test
    void noFileRevertsAReportButOneCanNameTheMachineBehindAnAlias() {
        clusterWith(2, "unknown");
        ReportedQuorum report = new ReportedQuorum("file-share", "files", true, true);
        report.record(fleet, member("sql-1"));

        StatedCluster stated =
                new StatedCluster("sql", "cloud", null, null, names("sql", 2), null, "fs-1", false, true);
        new ClusterEdit(fleet).apply("sql", stored -> stored.withSettingsOf(stated, fleet.minute()));
        assertThat(stored().mode().pool()).isTrue();
        report.record(fleet, member("sql-2"));

        assertThat(stored().witness()).isEqualTo("file-share");
        assertThat(stored().witnessHost()).isEqualTo("fs-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "cloud"})
    void aReportOfAFailedWitnessHoldsTheNodesWhateverWasStated(String witness) {
        inJanuary();
        create(EXTERNAL);
        cluster("sql", 2);
        state(witness);

        notice("sql-1", ReportMeaning.ReportCode.WITNESS_OFFLINE);
        settle();

        assertThat(slot("sql-2", "cau")).isEqualTo("QUORUM");
    }

    @Test
    void anOpenQuestionHoldsOnlyItsMachinesAndIsOneProblem() {
        ColumnQuestion question = new ColumnQuestion(
                ColumnQuestion.Topic.STATE,
                List.of("Status"),
                "Retired",
                List.of("state=Status"),
                List.of("ignore=Status"),
                ColumnQuestion.Proposal.YES);
        TableFindings found = new TableFindings(
                Map.of(), List.of(), List.of(), List.of(question), Map.of("s-2", question.key()), List.of(), Map.of());
        create(policy().with(PolicySetting.TABLES, TableChoices.NONE.with(found)));
        servers("s", 2);

        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
        assertThat(slot("s-2", "cau")).isEqualTo("QUESTION_OPEN");
        assertThat(Problems.of(fleet.context())).singleElement().satisfies(problem -> assertThat(problem.names())
                .containsExactly("s-2"));

        PolicyChange.apply(fleet, fleet.context().plan().definition(), policy());
        assertThat(work()).containsExactly("s-2 " + HOTPATCH);
    }

    private void unknownServer(String... settings) {
        entitled = false;
        create(settings);
        servers("s", 1);
        fleet.entitle(number("s-1"), new Entitlement(0, Minutes.NEVER, false, List.of(new Gate("LICENCE")), true));
        settle();
    }

    private void search(String machine, String... offered) {
        fleet.search(member(machine), List.of(offered));
        settle();
    }

    private void clusterWith(int nodes, String witness) {
        inJanuary();
        create();
        cluster("sql", nodes);
        state(witness);
        settle();
    }

    private void state(String witness) {
        new ClusterEdit(fleet)
                .apply(
                        "sql",
                        stored ->
                                stored.withWitness(witness, null, WitnessSource.STATED, stored.mode(), fleet.minute()));
    }

    private RegisteredCluster stored() {
        return fleet.members().clusters(List.of("sql")).getFirst();
    }

    private Member member(String machine) {
        return fleet.model().topology().find(machine).orElseThrow();
    }
}
