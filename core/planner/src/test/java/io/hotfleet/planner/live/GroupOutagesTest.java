package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.planner.cluster.GroupLog;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupOutagesTest extends FleetStory {
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void twoOfThreeMembersAreAnOutageOnlyBelowTheMinimum(int minimum, int outages) {
        create();
        servers("mq", 3);
        fleet.register(new MachineGroup(
                "mq", MachineGroup.Kind.GENERAL, names("mq", 3), new GroupLimits(null, MemberCount.of(minimum), null)));
        settle();

        switchOff("mq-2");
        switchOff("mq-3");
        settle(Duration.ZERO);
        advance(Duration.ofMinutes(10));

        GroupLog log = fleet.context().state().groupLogs(List.of("mq")).get("mq");
        GroupLog.Totals totals = log.totals(fleet.context().minute());
        assertThat(totals.outages()).isEqualTo(outages);
        assertThat(totals.minutes()).isEqualTo(10L * outages);
    }
}
