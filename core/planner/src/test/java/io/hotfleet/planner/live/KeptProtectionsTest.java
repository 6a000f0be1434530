package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

/// No automatic move takes a machine's window, freezes or holds away, and no edit leaves it without a window unasked.
class KeptProtectionsTest extends FleetStory {
    private static final String PER_ROLE =
            "'rings': [{'name': 'pilot', 'sharePercent': 1, 'perRole': 1, 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String OWN_WINDOWS = "'ringWindows': {'pilot': 'daily 00:00 23h', 'broad': 'sat 22:00 6h'}";
    private static final String BROAD_WINDOW = "'ringWindows': {'broad': 'sat 22:00 6h'}";
    private static final String NAMED_PILOT =
            "'rings': [{'name': 'pilot', 'machines': ['s-1']}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String ONE_RING = "'rings': [{'name': 'broad', 'sharePercent': 100}]";

    @Test
    void aRingThatIsOnHoldCanBeNeitherRenamedNorRemoved() {
        create(RINGS);
        servers("s", 2);
        fleet.hold(new FleetHold("audit", "Broad", null, null, "audit", now, now.plus(SOAK)));

        for (Policy without : List.of(policy(RINGS.replace("broad", "production")), policy())) {
            assertThatThrownBy(() -> fleet.setPolicy(without))
                    .isInstanceOf(InvalidInput.class)
                    .hasMessageContaining("the hold audit is for the ring 'Broad'");
        }
        fleet.setPolicy(policy(RINGS.replace("pilot", "first")));

        fleet.setTime(now.plus(SOAK));
        fleet.setPolicy(policy(RINGS.replace("broad", "production")));
        assertThat(fleet.context().policy().ringName(1)).isEqualTo("production");
    }

    @Test
    void aFrozenServerDoesNotBecomeThePilotOfTheCumulativeUpdate() {
        fiveServers(AUTO, PER_ROLE);
        freezeBroad();
        List<String> broad = ring(1);

        notEligible(broad.get(0));
        notEligible(broad.get(1));

        assertThat(work()).isEmpty();
        assertThat(ring(1)).isEqualTo(broad);
    }

    @Test
    void aFrozenServerReplacesARetiredPilotOnlyAfterTheFreeze() {
        fiveServers(AUTO, PER_ROLE);
        freezeBroad();

        retireThePilots();
        assertThat(work()).isEmpty();
        assertThat(ring(0)).isEmpty();

        settle(Duration.ofDays(10));
        assertThat(work()).hasSize(1);
        assertThat(ring(0)).hasSize(1);
    }

    @Test
    void aHeldServerReplacesARetiredPilotOnlyAfterTheHold() {
        fiveServers(AUTO, PER_ROLE);
        fleet.hold(new FleetHold("audit", "broad", null, null, "audit", now, null));

        retireThePilots();
        assertThat(work()).isEmpty();

        fleet.lift("audit");
        assertThat(work()).hasSize(1);
        assertThat(ring(0)).hasSize(1);
    }

    @Test
    void aHeldServerDoesNotRefillARingWithAShare() {
        fiveServers(RINGS);
        fleet.hold(new FleetHold("audit", "broad", null, null, "audit", now, null));

        retireThePilots();
        assertThat(work()).isEmpty();

        fleet.lift("audit");
        assertThat(work()).hasSize(1);
    }

    @Test
    void aServerWithAnotherWindowStandsInWithoutChangingIt() {
        fiveServers(AUTO, PER_ROLE, OWN_WINDOWS);

        retireThePilots();
        assertThat(work()).isEmpty();
        assertThat(ring(0)).isEmpty();
        assertThat(Problems.of(fleet.context())).extracting(Problem::key).containsExactly("POLICY//pilot");

        settle(Duration.ofHours(3 * 24 + 10));
        assertThat(work()).hasSize(1);
        settle(SOAK);
        assertThat(work()).hasSize(3);
    }

    @Test
    void aServerKeepsItsWindowInANewRingThatHasNone() {
        fiveServers(ONE_RING, BROAD_WINDOW);
        MaintenanceWindow saturday = windowOf("s-1");

        fleet.setPolicy(policy(NAMED_PILOT, BROAD_WINDOW));

        assertThat(work()).isEmpty();
        assertThat(ring(0)).containsExactly("s-1");
        assertThat(windowOf("s-1")).isEqualTo(saturday);
    }

    @Test
    void aClusterKeepsItsWindowWhenItsRingIsRenamed() {
        create(ONE_RING, BROAD_WINDOW);
        cluster("c", 3);
        MaintenanceWindow saturday = windowOf("c-1");

        fleet.setPolicy(policy("'rings': [{'name': 'everything', 'sharePercent': 100}]"));

        assertThat(work()).isEmpty();
        assertThat(windowOf("c-1")).isEqualTo(saturday);
    }

    @Test
    void removingARingsWindowRemovesItFromItsServers() {
        fiveServers(ONE_RING, BROAD_WINDOW);

        fleet.setPolicy(policy(ONE_RING));

        assertThat(work()).hasSize(5);
    }

    private void fiveServers(String... settings) {
        create(settings);
        servers("s", 5);
        work();
    }

    private void freezeBroad() {
        Policy policy = fleet.context().policy();
        Freeze freeze =
                new Freeze("audit", LocalDate.parse("2025-02-12"), LocalDate.parse("2025-02-20"), "broad", null);
        fleet.setPolicy(policy.with(PolicySetting.FREEZES, List.of(freeze)));
    }

    private void retireThePilots() {
        ring(0).forEach(name -> fleet.remove(number(name)));
    }

    private MaintenanceWindow windowOf(String machine) {
        return fleet.context().topology().unitOf(number(machine)).window();
    }
}
