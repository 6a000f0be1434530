package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.slot.SlotCandidate;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Groups with `maxUnavailable`, `minAvailable` or `proposed`, in a month whose update restarts.
class GroupLimitsTest extends HostStory {

    @ParameterizedTest
    @CsvSource({
        "2,    ,    2 2 2",
        "50%,  ,    3 3",
        "10%,  ,    1 1 1 1 1 1",
        "100%, ,    5 1",
        "100%, 4,   2 2 2",
        "4,    60%, 2 2 2",
        ",     2,   1 1 1 1 1 1"
    })
    void asManyMembersRestartAtOnceAsBothLimitsAllow(String most, String least, String turns) {
        createFarm(6, most, least);

        assertThat(turns()).isEqualTo(turns);
    }

    @Test
    void aMemberTakesTheRoomAsSoonAsAnotherIsBack() {
        createFarm(6, 2, null);
        settle();

        finish("web-2");
        settle();

        assertThat(restarting()).containsExactlyInAnyOrder("web-1", "web-3");
    }

    @Test
    void aDeadMemberTakesRoomButStopsNobody() {
        createFarm(6, 3, null);
        switchOff("web-1");

        assertThat(turns()).isEqualTo("2 2 1");
    }

    @Test
    void deadMembersThatUseUpTheLimitAreAProblemUntilOneIsBack() {
        createFarm(6, 2, null);
        switchOff("web-1");
        switchOff("web-2");
        settle();

        assertThat(open()).isEmpty();
        assertThat(problems(ProblemKind.BLOCKED)).contains("web-3", "web-6");
        assertThat(refusal("web-3")).contains("is down, and group web can spare only 2 of its members at a time");

        switchOn("web-2");
        assertThat(turns()).isEqualTo("1 1 1 1 1");
    }

    @Test
    void oneMemberGoesFirstAndSoaksEvenIfItTakesLongerThanExpected() {
        createFarm(6, "50%", null, AUTO, "'clusterSoakMinutes': 30");
        settle();
        fleet.start(command("web-1"));

        settle(Duration.ofMinutes(40));
        assertThat(restarting()).containsExactly("web-1");

        finish("web-1");
        settle();
        settle(Duration.ofMinutes(20));
        assertThat(open()).isEmpty();

        settle(Duration.ofMinutes(15));
        assertThat(restarting()).hasSize(3);
    }

    @Test
    void theOtherMembersSayThatTheyWaitForTheSoak() {
        createFarm(6, "50%", null, AUTO, "'clusterSoakMinutes': 30");
        settle();
        finish("web-1");
        settle();

        Waiting waiting = rollout(JANUARY).waiting();

        assertThat(waiting.code()).isEqualTo(WaitCode.CLUSTER_SOAK);
        assertThat(waiting.message()).hasToString("web-2 waits until the first of its partners has soaked the update");
    }

    @Test
    void onlyTheYoungestCommandGivesWayToAFailure() {
        createFarm(6, 3, null);
        settle();
        assertThat(restarting()).containsExactly("web-1", "web-2", "web-3");

        switchOff("web-6");
        settle();
        settle();

        assertThat(restarting()).containsExactly("web-1", "web-2");
        assertThat(slot("web-1", "agent"))
                .as("while web-3 may still carry out its command")
                .isNotEqualTo("GRANTED");
    }

    @Test
    void anOlderCommandGivesWayToOneThatHasBegun() {
        createFarm(6, 3, null);
        settle();
        answer("web-3", Outcome.PROGRESS, "offered");

        switchOff("web-6");
        settle();

        assertThat(restarting()).containsExactly("web-1", "web-3");
    }

    @Test
    void aRequestForSeveralSlotsIsJudgedAsOneRestart() {
        createFarm(6, 3, null, EXTERNAL);
        settle();

        assertThat(getSlots("web-1", "web-2", "web-3")).isTrue();
        assertThat(getSlots("web-1", "web-2", "web-3", "web-4")).isFalse();

        switchOff("web-6");
        settle();
        assertThat(getSlots("web-1", "web-2")).isTrue();
        assertThat(getSlots("web-1", "web-2", "web-3")).isFalse();
    }

    @Test
    void theHostsInARequestCountWithTheirGuests() {
        createFarm(6, 3, null, EXTERNAL);
        servers("hv", 3);
        placeFarm(List.of("web-1", "web-2"), List.of("web-3"), List.of("web-4", "web-5"));
        settle();

        assertThat(getSlots("hv-1", "hv-2")).isTrue();
        assertThat(getSlots("hv-1", "web-6")).isTrue();
        assertThat(getSlots("hv-1", "hv-3")).isFalse();
        assertThat(getSlots("web-6", "hv-2", "hv-1")).isFalse();
    }

    @Test
    void aHostWithMoreMembersThanTheLimitRestartsWhileAllOthersAreUp() {
        createFarm(6, 2, null, EXTERNAL);
        servers("hv", 2);
        placeFarm(List.of("web-1", "web-2", "web-3"), List.of("web-4"));
        settle();
        assertThat(getSlots("hv-1")).isTrue();

        switchOff("web-6");
        settle();

        assertThat(getSlots("hv-1")).isFalse();
        assertThat(getSlots("hv-2")).isTrue();
    }

    @Test
    void aHostThatWouldLeaveTooFewMembersIsHeldUnlessTheOutageIsAllowed() {
        createFarm(3, null, 2, EXTERNAL);
        servers("hv", 2);
        placeFarm(List.of("web-1", "web-2"), List.of("web-3"));
        settle();
        assertThat(slot("hv-1", "cau")).isEqualTo("HOST_HELD");

        fleet.setPolicy(present().with(PolicySetting.ALLOW_OUTAGES, List.of("web")));
        settle();

        assertThat(slot("hv-1", "cau")).isEqualTo("GRANTED");
    }

    @Test
    void aMemberThatIsUnavailableItselfMayRestartInItsTurn() {
        createFarm(4, 2, null, EXTERNAL);
        settle();
        Stream.of("web-1", "web-2", "web-3").forEach(this::switchOff);
        settle();

        assertThat(slot("web-4", "cau")).isEqualTo("NODE_DOWN");
        assertThat(slot("web-1", "cau")).isEqualTo("GRANTED");
        assertThat(slot("web-2", "cau")).isEqualTo("GRANTED");
        assertThat(slot("web-3", "cau")).isEqualTo("RELATED_MACHINE");
    }

    @Test
    void aMemberThatWasNeverSeenHoldsItsPartnerOnlyOnceTheGroupIsConfirmed() {
        silent.add("web-2");
        createFarm(2, "50%", null);
        settle();
        assertThat(obstacle("web-1")).isEqualTo("NEVER_SEEN");

        limit(2, new LimitsBody("50%", null, true));
        settle();

        assertThat(restarting()).containsExactly("web-1");
    }

    @Test
    void theProblemOfAProposedGroupOffersToDeclineIt() {
        createFarm(2, "50%", null);
        limit(2, new LimitsBody("50%", null, true));
        switchOff("web-2");
        settle();

        Problem problem = Problems.of(fleet.context()).stream()
                .filter(one -> one.kind() == ProblemKind.BLOCKED && one.names().contains("web-1"))
                .findAny()
                .orElseThrow();

        assertThat(remedy(problem)).contains("If the members of web do not back each other up, decline the group");
        assertThat(problem.actions())
                .extracting(action -> action.view("story").path())
                .containsExactly("/api/v1/fleets/story/groups/web");
    }

    @Test
    void aGroupThatHasShrunkToItsMinimumSaysSo() {
        inJanuary();
        create();
        servers("web", 2);
        limit(3, new LimitsBody(null, 2, null));
        settle();

        assertThat(open()).isEmpty();
        assertThat(problems(ProblemKind.BLOCKED)).containsExactly("web-1", "web-2");
        assertThat(refusal("web-1")).contains("group web needs 2 members, and only 2 are in the fleet");
    }

    @Test
    void controllersInAFarmStillRestartOneAtATime() {
        inJanuary();
        create(AUTO);
        roles = List.of("domain-controller");
        servers("dc", 4);
        fleet.register(new MachineGroup("dc", MachineGroup.Kind.GENERAL, names("dc", 4), GroupLimits.PROPOSAL));

        assertThat(turns()).isEqualTo("1 1 1 1");
    }

    private void createFarm(int members, Object most, Object least, String... settings) {
        inJanuary();
        create(settings);
        servers("web", members);
        limit(members, new LimitsBody(most, least, null));
    }

    private void limit(int members, LimitsBody limits) {
        fleet.register(new MachineGroup("web", MachineGroup.Kind.GENERAL, names("web", members), limits.limits()));
    }

    @SafeVarargs
    private void placeFarm(List<String>... guestsByHost) {
        List<Placement> placements = new ArrayList<>();
        for (List<String> guests : guestsByHost) {
            placements.add(Placement.on("hv-" + (placements.size() + 1), guests, List.of()));
        }
        fleet.setPolicy(present().with(PolicySetting.PLACEMENTS, placements));
    }

    /// How many members restarted in each turn.
    private String turns() {
        List<String> turns = new ArrayList<>();
        for (settle(); !open().isEmpty(); settle()) {
            turns.add(String.valueOf(open().size()));
            restarting().forEach(this::finish);
        }
        return String.join(" ", turns);
    }

    private List<String> restarting() {
        return fleet.feed(0).stream().map(this::name).toList();
    }

    /// Stores nothing.
    private boolean getSlots(String... machines) {
        LiveContext in = fleet.context();
        List<SlotCandidate> candidates = Stream.of(machines)
                .map(name -> SlotCandidate.of(in.topology(), in.topology().machine(number(name))))
                .toList();
        MaintenanceWindow.Span span = new MaintenanceWindow.Span(in.minute(), in.minute());
        return new SlotGrants(in, "cau", span, now.plusSeconds(3_600)).judge(candidates) instanceof SlotGrants.Granted;
    }
}
