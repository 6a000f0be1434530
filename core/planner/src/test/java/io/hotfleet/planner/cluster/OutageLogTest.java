package io.hotfleet.planner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ClusterLayout.Witness;
import io.hotfleet.planner.cluster.Outage.Kind;
import io.hotfleet.planner.cluster.Outage.Part;
import io.hotfleet.planner.machine.NodeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutageLogTest {
    private static final List<String> NODES = List.of("a", "b");
    private static final ClusterLayout PAIR =
            new ClusterLayout("c", NODES, List.of(), Witness.NONE, null, Quorum.Mode.DEFAULT, 0);

    /// Short gaps fill the log, and long ones age it.
    @ParameterizedTest
    @ValueSource(ints = {20, 3_000})
    void countingOldOutagesForGoodChangesNoTotal(int gapMinutes) {
        ClusterLayout pool =
                new ClusterLayout("c", NODES, List.of(), Witness.SHARE, null, new Quorum.Mode(true, true), 7);
        Random random = new Random(gapMinutes);
        List<Outage> all = new ArrayList<>();
        OutageLog log = OutageLog.of(pool);
        GroupLog group = GroupLog.NONE.regrouped(NODES, List.of(), 0);
        for (int i = 1; i <= 1_500; i++) {
            long from = (long) (i + random.nextInt(10)) * gapMinutes;
            all.add(Outage.ofMachine(
                    NODES.get(random.nextInt(2)),
                    from,
                    from + 1 + random.nextInt(2 * gapMinutes),
                    random.nextBoolean()));
            log = log.plus(all.getLast());
            group = group.after(own -> own.plus(all.getLast()));
        }

        OutageFigures whole = FleetOutages.count(List.of(pool), List.of(), all, Minutes.NEVER)
                .clusters()
                .get("c");

        List<Outage> allDown = FleetOutages.count(
                        List.of(), List.of(new MachineGroup("g", MachineGroup.Kind.GENERAL, NODES)), all, Minutes.NEVER)
                .groups()
                .get("g");
        assertThat(group.totals(Minutes.NEVER).outages()).isEqualTo(allDown.size());
        assertThat(group.totals(Minutes.NEVER).minutes())
                .isEqualTo(allDown.stream()
                        .mapToLong(time -> time.to() - time.from())
                        .sum());
        assertThat(group.log().recent()).hasSizeLessThanOrEqualTo(OutageLog.OUTAGES_MAX);
        assertThat(log.recent()).hasSizeLessThanOrEqualTo(OutageLog.OUTAGES_MAX);
        assertThat(log.earlier().figures().losses()).hasSize(OutageFigures.LOSSES_KEPT + 1);
        assertThat(log.figures().with(List.of())).isEqualTo(whole.with(List.of()));
        assertThat(log.figures().losses().getFirst()).isEqualTo(whole.losses().getFirst());
        assertThat(log.figures().recentLosses()).isEqualTo(whole.recentLosses());
    }

    @Test
    void anOutageThatIsReportedTooLateIsJudgedAlone() {
        OutageLog log = OutageLog.of(PAIR)
                .plus(Outage.ofMachine("a", 100, 110, true))
                .plus(Outage.ofMachine("a", 4 * OutageLog.KEPT_MINUTES, 4 * OutageLog.KEPT_MINUTES + 5, true))
                .plus(Outage.ofMachine("b", 10, 40, false));

        assertThat(log.figures().minutesWithoutService(Minutes.NEVER)).isEqualTo(30);
    }

    @Test
    void silenceJustAfterARestartIsNoCrash() {
        OutageLog silent =
                OutageLog.of(PAIR).began(Part.MACHINE, "a", Kind.SILENCE, 104).ended(Part.MACHINE, "a", 107);

        assertThat(silent.figures().quorumLosses()).isOne();
        assertThat(silent.plus(Outage.ofMachine("a", 100, 102, true)).figures().quorumLosses())
                .isZero();
    }

    @Test
    void aResultAfterLongHealthChecksDoesNotMoveItsRestart() {
        NodeReport result = new NodeReport(1, 9, 200, 7, "KB1", NodeReport.Outcome.RESTARTED, null, 0, 0, 480, null);
        OutageLog peer = OutageLog.of(PAIR).plus(Outage.ofMachine("b", 195, 205, true));
        OutageLog timed = peer.plus(Outage.ofMachine("a", 120, 128, true));
        OutageLog silent =
                peer.began(Part.MACHINE, "a", Kind.SILENT_RESTART, 125).ended(Part.MACHINE, "a", 128);

        assertThat(List.of(peer, timed, silent))
                .extracting(log -> log.reported(Part.MACHINE, "a", result, 90, true)
                        .figures()
                        .mostDown())
                .containsExactly(2, 1, 1);
    }
}
