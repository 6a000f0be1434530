package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.action.Approvals;
import io.hotfleet.planner.action.MonthSteering;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.MonthDecision.MonthAction;
import io.hotfleet.planner.rollout.MonthDecision.MonthNote;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// February has a hotpatch and an out-of-band fix for Server 2025, an update for Server 2016, and none for Server 2019.
class MonthSteeringTest extends FleetStory {

    private static final String OLDER = "2025-02-windows-server-2016";
    private static final String OLDER_UPDATE = "KB9000216";

    @Test
    void oneApprovalCoversEveryProductButNoOutOfBandRelease() {
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        now = now.plus(Duration.ofDays(1));
        threeProducts(APPROVAL);
        assertThat(work()).isEmpty();

        assertThat(decide(MonthAction.APPROVE))
                .containsExactly(
                        OLDER + " []",
                        "null MONTH_LACKS_RELEASE",
                        FEBRUARY + " []",
                        FEBRUARY + "-" + FIX + " MONTH_OMITS_OUT_OF_BAND");

        publish("2019", "2025-02-11", "KB9000219");
        assertThat(work()).hasSize(4).allMatch(one -> one.contains(HOTPATCH) || one.contains(OLDER_UPDATE));
        assertThat(decide(MonthAction.APPROVE))
                .contains("2025-02-windows-server-2019 []", OLDER + " MONTH_IS_APPROVED");
    }

    @Test
    void aPauseKeepsAStopAndAResumeListsWhatItAcceptsForEachProduct() {
        threeProducts(GATE);
        Command started = command("old-1");
        answer("old-1", NodeReport.Outcome.PROGRESS, "installing");
        finish("new-1");
        crash("new-1");
        settle();

        assertThat(decide(MonthAction.PAUSE)).contains(OLDER + " []", FEBRUARY + " MONTH_IS_HALTED");
        answer(started, NodeReport.Outcome.FAILED, "0x80070643", null);
        assertThat(work()).isEmpty();

        assertThat(decide(MonthAction.RESUME))
                .contains(OLDER + " [the installation failed on old-1]")
                .anyMatch(one -> one.startsWith(FEBRUARY) && one.contains("new-1 had a stop error"));
        assertThat(decide(MonthAction.RESUME))
                .contains(OLDER + " MONTH_NOTHING_TO_RESUME", FEBRUARY + " MONTH_NOTHING_TO_RESUME");
        assertThat(work()).contains("new-2 " + HOTPATCH, "old-2 " + OLDER_UPDATE + " restart");
    }

    @Test
    void anUndoneRolloutNeverStartsAgainWithItsMonth() {
        threeProducts(GATE);
        steer(FEBRUARY).undo();
        settle();

        assertThat(decide(MonthAction.RESUME)).contains(FEBRUARY + " MONTH_ENDED");
        work();
        assertThatThrownBy(() -> decide(MonthAction.PAUSE)).hasMessageContaining("have ended");
    }

    @Test
    void aRemedyNamesTheCommandThatFitsItsProblem() {
        threeProducts(APPROVAL);
        work();
        assertThat(remedies(ProblemKind.APPROVAL))
                .isNotEmpty()
                .allMatch(remedy -> remedy.contains(
                        "rollout approve " + fleet.name() + " 2025-02 --all-products --reference TICKET"));

        decide(MonthAction.PAUSE);
        assertThat(remedies(ProblemKind.PAUSED))
                .isNotEmpty()
                .allMatch(remedy -> remedy.contains("rollout resume") && !remedy.contains("false alarm"));
    }

    private List<String> remedies(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .map(problem -> remedy(problem))
                .toList();
    }

    private void threeProducts(String policy) {
        create(policy);
        publish("2016", "2025-01-14", "KB9000116");
        publish("2016", "2025-02-11", OLDER_UPDATE);
        publish("2019", "2025-01-14", "KB9000119");
        servers("new", 2);
        Map.of("old-1", "16", "old-2", "16", "oldest", "19").forEach((name, year) -> {
            fleet.register(List.of(new MachineSpec(
                    name,
                    new Standing.Told("windows-server-20" + year, "KB90001" + year, null, false),
                    roles,
                    null,
                    null,
                    null)));
            notEligible(name);
        });
        settle();
    }

    private void publish(String year, String day, String kb) {
        LocalDate date = LocalDate.parse(day);
        releases.add(new Release(
                "windows-server-" + year,
                YearMonth.from(date),
                date,
                Release.Kind.CUMULATIVE,
                kb,
                null,
                null,
                false,
                Release.Restart.ALWAYS,
                Release.TrackEffect.BREAKS,
                null,
                null,
                null,
                null,
                null));
        fleet.setCatalogue(Catalogue.of(releases));
    }

    private List<String> decide(MonthAction action) {
        return new MonthSteering(fleet.context(), new Approvals(fleet), YearMonth.of(2025, 2), REMARK)
                .decide(action).parts().stream()
                        .map(part -> part.rollout() + " "
                                + (part.unchanged() == null
                                        ? part.accepts().stream()
                                                .map(MonthNote::text)
                                                .toList()
                                        : part.unchanged().message().code()))
                        .toList();
    }
}
