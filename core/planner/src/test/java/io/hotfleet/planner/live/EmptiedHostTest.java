package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.registry.Membership;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A host with both controllers is held if the fleet has another host. That one need not have the role `hyper-v`.
class EmptiedHostTest extends HostStory {
    @BeforeEach
    void createHostsWithoutRoles() {
        inJanuary();
        create(AUTO);
        servers("hv", 2);
        installed = BASELINE;
        roles = List.of("domain-controller");
        servers("dc", 2);
    }

    @Test
    void hostWhoseLastGuestHasLeftStillCounts() {
        lists("hv-1", "dc-1");
        lists("hv-2", "dc-2");

        lists("hv-1", "dc-1", "dc-2");
        lists("hv-2");
        lists("hv-2");
        fleet.reportFacts(number("hv-2"), new Membership.Reported(List.of(), null, null, "id"));

        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(problems(ProblemKind.HOST_HELD)).contains("hv-1");
    }

    @Test
    void hostWhoseGuestsAreAllOutsideTheFleetCounts() {
        lists("hv-1", "dc-1", "dc-2");
        lists("hv-2", "linux");

        assertThat(work()).containsExactly(SECOND_HOST);
    }

    @Test
    void emptiedHostThatReportsTheRemovalOfItsRoleCountsNoLonger() {
        lists("hv-1", "dc-1", "dc-2");
        lists("hv-2", "linux");
        lists("hv-2");
        fleet.reportRoles(number("hv-2"), List.of("hyper-v"));

        fleet.reportRoles(number("hv-2"), List.of());

        assertThat(work()).contains(FIRST_HOST);
    }
}
