package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Harm to one side of a service keeps the update from the other side. The rollout itself continues.
class HarmedPartnersTest extends FleetStory {
    @BeforeEach
    void soakOnPilots() {
        create(AUTO, "'rings': [{'name': 'test', 'machines': ['test-*']}, {'name': 'broad', 'sharePercent': 100}]");
        servers("test", 1);
        servers("other", 1);
        hold("other-1");
        work();
        settle(Duration.ofDays(2));
    }

    @Test
    void aControllerThatIsKnownOnlyByItsRoleHoldsTheOther() {
        roles = List.of("domain-controller");
        servers("dc", 2);

        updateAndLose("dc-1");

        assertThat(obstacle("dc-2")).isEqualTo("UNHEALTHY_PEER");
        steer(FEBRUARY).accept(List.of("dc-1"));
        assertThat(work()).containsExactly("dc-2 " + HOTPATCH);
    }

    @Test
    void aHostHoldsItsGuestsPartnerAndThatPartnersHost() {
        servers("hv", 2);
        placeGuests();

        updateAndLose("hv-1");

        assertThat(Stream.of("hv-2", "web-2").map(this::obstacle)).containsOnly("UNHEALTHY_PEER");
    }

    @Test
    void aGuestHoldsItsPartnersHostButNotItsOwn() {
        servers("hv", 2);
        placeGuests();

        updateAndLose("web-1");

        assertThat(open()).containsExactly("hv-1 " + HOTPATCH);
    }

    @Test
    void aClusteredHostHoldsThePartnerOnlyWhileItsGuestIsDownWithIt() {
        cluster("hv", 3);
        placeGuests();
        updateAndLose("hv-1");
        assertThat(open()).contains("web-2 " + HOTPATCH);

        switchOff("web-1");
        settle();

        assertThat(obstacle("web-2")).isEqualTo("UNHEALTHY_PEER");
        assertThat(slot("web-2", "cau")).isNotEqualTo("GRANTED");
        switchOn("hv-1");
        settle();
        assertThat(open()).contains("web-2 " + HOTPATCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retiringACrashedMachineReleasesNoPartner(boolean isCluster) {
        if (isCluster) {
            cluster("web", 3);
        } else {
            group("web", 2);
        }
        updateAndCrash("web-1");
        int retired = number("web-1");
        FleetChange retirement = new FleetChange.Edit(copy -> copy.remove(retired));
        assertThat(ChangeTrial.of(fleet, fleet.context(), retirement)
                        .preview(() -> false)
                        .summary())
                .anyMatch(line -> line.words().toString().matches("web-1 .*stop error.* until you accept .*: web-2.*"));

        fleet.remove(retired);
        settle(Duration.ofDays(3));

        assertThat(open()).isEmpty();
        assertThat(obstacle("web-2")).isEqualTo("UNHEALTHY_PEER");
        assertThat(slot("web-2", "cau")).isNotEqualTo("GRANTED");
        steer(FEBRUARY).accept(List.of("web-1"));
        assertThat(work()).contains("web-2 " + HOTPATCH);
    }

    @Test
    void aCrashedMachineThatLeavesItsGroupReleasesNoPartner() {
        group("web", 2);
        updateAndCrash("web-1");

        fleet.register(new MachineGroup("web", MachineGroup.Kind.GENERAL, List.of("web-2", "test-1")));
        settle(Duration.ofDays(3));

        assertThat(obstacle("web-2")).isEqualTo("UNHEALTHY_PEER");
        steer(FEBRUARY).accept(List.of("web-1"));
        assertThat(work()).containsExactly("web-2 " + HOTPATCH);
    }

    private void updateAndCrash(String machine) {
        settle();
        finish(machine);
        crash(machine);
        settle();
    }

    private void placeGuests() {
        group("web", 2);
        fleet.setPolicy(fleet.context()
                .policy()
                .with(
                        PolicySetting.PLACEMENTS,
                        List.of(
                                Placement.on("hv-1", List.of("web-1"), List.of()),
                                Placement.on("hv-2", List.of("web-2"), List.of()))));
    }

    private void updateAndLose(String machine) {
        settle();
        finish(machine);
        switchOff(machine);
        settle();
    }
}
