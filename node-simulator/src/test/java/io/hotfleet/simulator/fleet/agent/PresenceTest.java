package io.hotfleet.simulator.fleet.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.Downtime.Reason;
import io.hotfleet.node.workflow.Journal.Cause;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.simulator.fleet.agent.Presence.Change;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresenceTest {

    private static final long OPEN = NodeState.NEVER;

    private Presence told = new Presence(false, 0, 0);

    @Test
    void anOutageBetweenTwoLooksIsReportedOnceWithItsOwnTimes() {
        Downtime outage = new Downtime(100, 400, Reason.POWER_LOSS);

        assertThat(look(86_400, false, outage))
                .containsExactly(new Change(100, Cause.POWER_LOSS), new Change(400, null));
        assertThat(look(90_000, false, outage)).isEmpty();
    }

    @Test
    void aRestartThatAnOutageInterruptsIsOneAbsence() {
        assertThat(look(120, false, new Downtime(100, OPEN, Reason.UPDATE)))
                .containsExactly(new Change(100, Cause.CLEAN));

        Downtime restart = new Downtime(100, 160, Reason.UPDATE);
        assertThat(look(180, false, restart, new Downtime(160, OPEN, Reason.OFFLINE)))
                .isEmpty();
        assertThat(look(960, false, restart, new Downtime(160, 900, Reason.OFFLINE)))
                .containsExactly(new Change(900, null));
    }

    @Test
    void theFinishedRestartOfAnUpdateIsLeftToItsResult() {
        assertThat(look(600, false, new Downtime(100, 400, Reason.UPDATE))).isEmpty();
    }

    @Test
    void aPartitionHidesTheNodeAndItsRestarts() {
        Downtime restart = new Downtime(100, 400, Reason.REQUESTED);

        assertThat(look(60, true)).containsExactly(new Change(60, Cause.POWER_LOSS));
        assertThat(look(420, true, restart)).isEmpty();
        assertThat(look(600, false, restart)).containsExactly(new Change(600, null));
    }

    @Test
    void theDowntimesOfAnEarlierVersionAreNotReportedAgain() {
        told = new Presence(false, 0, 1_000);

        assertThat(look(2_000, false, new Downtime(100, 400, Reason.STOP_ERROR)))
                .isEmpty();
    }

    private List<Change> look(long now, boolean cutOff, Downtime... downtimes) {
        Presence.News news = told.since(List.of(downtimes), cutOff, now);
        told = news.after();
        return news.changes();
    }
}
