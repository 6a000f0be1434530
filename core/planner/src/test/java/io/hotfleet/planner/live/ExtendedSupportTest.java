package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Server 2016 in February 2027, the first month after its end of servicing.
class ExtendedSupportTest extends FleetStory {
    private static final String SERVER_2016 = "windows-server-2016";
    private static final String LAST_REGULAR = "KB9001601";
    private static final String EXTENDED = "KB9001602";
    private static final String ROLLOUT = "2027-02-" + SERVER_2016;

    @BeforeEach
    void twoRings() {
        now = Instant.parse("2027-02-10T12:00:00Z");
        publish("2027-01-12", LAST_REGULAR);
        publish("2027-02-09", EXTENDED);
        create(
                AUTO,
                "'rings': [{'name': 'first', 'machines': ['a'], 'pilot': false}, {'name': 'rest', 'sharePercent': 100}]");
        for (String name : List.of("a", "b")) {
            fleet.register(List.of(new MachineSpec(
                    name, new Standing.Told(SERVER_2016, LAST_REGULAR, null, null), List.of(), null, null, null)));
        }
        state("b", true);
    }

    @Test
    void withoutTheLicenceAServerGetsNothingAndHoldsNoRing() {
        state("a", false);

        assertThat(work()).containsExactly("b " + EXTENDED + " restart");
        assertThat(named(ProblemKind.OUT_OF_SUPPORT)).containsExactly("a");
        assertThat(status(ROLLOUT)).isEqualTo("FINISHED");

        state("a", true);
        assertThat(work()).containsExactly("a " + EXTENDED + " restart");
    }

    @Test
    void whileItIsUnknownTheServerTriesAndIsAQuestion() {
        state("a", null);
        settle();

        assertThat(open()).contains("a " + EXTENDED + " restart");
        assertThat(named(ProblemKind.SUPPORT_UNKNOWN)).containsExactly("a");
        work();
        assertThat(named(ProblemKind.SUPPORT_UNKNOWN)).isEmpty();
    }

    @Test
    void whileItIsUnknownASourceThatOffersNothingHoldsNoRing() {
        state("a", null);
        settle();

        answer(command("a"), Outcome.DEFERRED, "not offered by the update source", List.of());
        settle();

        assertThat(open()).contains("b " + EXTENDED + " restart");
    }

    @Test
    void windowsRefusalAnswersNoAndIsNoEvidence() {
        state("a", null);
        settle();

        answer("a", Outcome.FAILED, "the installation failed with 0x80070661");
        settle(Duration.ofDays(1));

        assertThat(work()).containsExactly("b " + EXTENDED + " restart");
        assertThat(named(ProblemKind.OUT_OF_SUPPORT)).containsExactly("a");
        assertThat(named(ProblemKind.FAILED)).isEmpty();
        assertThat(counts(ROLLOUT).failed()).isZero();
    }

    private void state(String machine, Boolean hasExtendedUpdates) {
        fleet.entitle(
                number(machine),
                new Entitlement(0, Minutes.NEVER, false, List.of(new Gate("EDITION")), false, hasExtendedUpdates));
    }

    private List<String> named(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> problem.names().stream())
                .toList();
    }

    private void publish(String day, String kb) {
        LocalDate date = LocalDate.parse(day);
        releases.add(new Release(
                SERVER_2016,
                YearMonth.from(date),
                date,
                Release.Kind.CUMULATIVE,
                kb,
                14_393,
                date.getMonthValue(),
                false,
                Release.Restart.ALWAYS,
                Release.TrackEffect.BREAKS,
                null,
                null,
                null,
                null,
                null));
    }
}
