package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.topology.ClusterSpec;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A reported pause or failed witness holds the nodes' own restarts. The wait is a problem, and something ends it.
class ReportedClusterDangersTest extends HostStory {

    @BeforeEach
    void createCluster() {
        inJanuary();
        create();
        fleet.register(new ClusterSpec("sql", true, null, null, names("sql", 2), List.of(), null, Quorum.Mode.DEFAULT));
        register("sql", List.of("sql-1"));
        installed = BASELINE;
        register("sql", List.of("sql-2"));
    }

    @Test
    void aPausedPeerIsAProblemUntilItsAgentReportsItAsResumed() {
        report("sql-2", NodeReport.Outcome.PROGRESS, null, ReportMeaning.PAUSED);

        assertThat(work()).isEmpty();
        assertThat(Problems.of(fleet.context())).singleElement().asString().contains("sql-1", "sql-2 is paused");

        report("sql-2", NodeReport.Outcome.PROGRESS, null, ReportMeaning.REPORTING);
        assertThat(work()).containsExactly("sql-1 " + BASELINE + " restart");
    }

    @Test
    void aPausedPeerIsAProblemWithAnotherInstallerUnlessItHoldsTheSlot() {
        fleet.setPolicy(policy(EXTERNAL));
        settle();
        assertThat(slot("sql-2", "cau")).isEqualTo("GRANTED");
        report("sql-2", NodeReport.Outcome.PROGRESS, null, ReportMeaning.PAUSED);
        settle();
        assertThat(Problems.of(fleet.context())).isEmpty();

        fleet.releaseSlot(number("sql-2"));
        settle();

        assertThat(Problems.of(fleet.context())).singleElement().asString().contains("sql-1", "sql-2 is paused");
    }

    @Test
    void aPausedNodeMayRestartItself() {
        report("sql-1", NodeReport.Outcome.PROGRESS, null, ReportMeaning.PAUSED);

        assertThat(work()).containsExactly("sql-1 " + BASELINE + " restart");
    }

    @Test
    void aFailedWitnessIsAProblemUntilAnAgentReportsItAsOnline() {
        notice("sql-2", ReportCode.WITNESS_OFFLINE);

        assertThat(work()).isEmpty();
        assertThat(Problems.of(fleet.context())).singleElement().asString().contains("sql-1", "witness");

        notice("sql-1", ReportCode.WITNESS_ONLINE);
        assertThat(work()).containsExactly("sql-1 " + BASELINE + " restart");
    }

    @Test
    void aFailedWitnessIsForgottenWhenTheOperatorRemovesIt() {
        notice("sql-2", ReportCode.WITNESS_OFFLINE);
        settle();
        int unit = fleet.context().topology().unitNumberOf(number("sql-1"));
        ClusterState failed = fleet.context().load(List.of(unit)).get(unit).cluster();
        assertThat(failed.outages().hasFailedWitness()).isTrue();

        ClusterState without =
                failed.configured(ClusterLayout.Witness.NONE, 0, Quorum.Mode.DEFAULT, fleet.minute() + 1);

        assertThat(without.outages().hasFailedWitness()).isFalse();
    }
}
