package io.hotfleet.planner.month;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.month.AwaitedDecision.Situation;
import io.hotfleet.planner.month.DecisionOption.Choice;
import io.hotfleet.planner.month.DecisionOption.Left;
import io.hotfleet.planner.month.DecisionOption.Reason;
import io.hotfleet.planner.month.DecisionStep.Action;
import io.hotfleet.planner.month.RolloutStanding.Trouble;
import io.hotfleet.planner.month.RolloutStanding.Update;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which decision a fleet awaits, and what each option does. `DecisionPreviewTest` carries them out.
class DecisionRulesTest {

    private static final YearMonth MONTH = YearMonth.of(2026, 11);
    private static final String NEW = "2026-11-new";
    private static final String OLD = "2026-11-old";
    private static final String THIRD = "2026-11-third";
    private static final List<Update> UPDATES = List.of(new Update("KB1", true), new Update("KB2", false));
    private static final Trouble NO_TROUBLE = new Trouble(0, 0, 0, List.of());
    private static final DecisionStep UNDO = new DecisionStep(Action.UNDO, NEW, "KB1");
    private static final DecisionStep RELEASE = step(Action.RELEASE, OLD);

    private final List<RolloutStanding> rollouts = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    private enum State {
        STOPPED,
        SUSPECTED,
        UNDONE
    }

    @Test
    void everyOptionOfAStoppedMonthCoversTheProductThatWaits() {
        crashed(NEW, "KB1");
        held(OLD, NEW);
        problem(ProblemKind.APPROVAL, "", OLD, null);

        assertThat(all()).hasSize(1);
        assertThat(option(Choice.UNDO).steps()).containsExactly(UNDO, RELEASE);
        assertThat(option(Choice.CUMULATIVE).steps())
                .containsExactly(
                        UNDO, step(Action.INSTALL_CUMULATIVE, NEW), step(Action.END_PAUSE, NEW + "-KB2"), RELEASE);
        assertThat(option(Choice.RESUME).steps()).containsExactly(step(Action.RESUME, NEW));
        assertThat(decision().options())
                .allSatisfy(option -> assertThat(option.covered()).containsExactly(OLD));
        assertThat(option(Choice.UNDO).alone().steps()).containsExactly(UNDO);
        assertThat(unsettled()).map(Problem::kind).containsExactly(ProblemKind.APPROVAL);
    }

    @Test
    void productThatIsStoppedForItsFailuresIsTheNextDecision() {
        crashed(NEW, "KB1");
        stopped(THIRD, new Trouble(2, 0, 0, List.of("KB2")));
        held(OLD, NEW);

        assertThat(all()).map(AwaitedDecision::rollout).containsExactly(NEW, THIRD);
        assertThat(option(Choice.UNDO).steps()).containsExactly(UNDO, RELEASE);
        assertThat(option(Choice.UNDO).left()).map(Left::reason).containsExactly(Reason.OWN_TROUBLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {NEW, THIRD})
    void nothingIsReleasedWhileAThirdProductHasDoneHarm(String namedCause) {
        crashed(NEW, "KB1");
        crashed(THIRD, "KB2");
        held(OLD, namedCause);

        assertThat(decision().options()).allSatisfy(option -> {
            assertThat(option.steps()).doesNotContain(RELEASE);
            assertThat(option.covered()).isEmpty();
            assertThat(option.left()).map(Left::reason).containsExactly(Reason.OWN_TROUBLE, Reason.THIRD_PRODUCT);
        });
    }

    @Test
    void noResumeReleasesAHeldProductWithFailuresOnTheSide() {
        undone();
        held(OLD, NEW);
        held(THIRD, NEW, new Trouble(0, 0, 0, List.of("KB2")));

        assertThat(all()).hasSize(1);
        assertThat(decision().options())
                .flatMap(DecisionOption::steps)
                .noneMatch(step -> step.action() == Action.RELEASE);
        assertThat(unsettled()).as("they keep their own buttons").hasSize(2);
    }

    @Test
    void productThatStillSoaksIsLeftUnlessAnotherResumeReleasesIt() {
        crashed(NEW, "KB1");
        rollout(THIRD, State.SUSPECTED, NO_TROUBLE);
        assertThat(option(Choice.UNDO).left()).map(Left::reason).containsExactly(Reason.NOT_HELD_YET);
        assertThat(option(Choice.RESUME).covered()).hasSize(1);

        held(OLD, NEW);
        assertThat(option(Choice.UNDO).covered()).containsExactly(OLD, THIRD);
    }

    @Test
    void harmfulCumulativeUpdateIsNoWayOut() {
        crashed(NEW, "KB2");

        assertThat(decision().options()).map(DecisionOption::choice).containsExactly(Choice.UNDO, Choice.RESUME);
        assertThat(option(Choice.UNDO).kb()).isEqualTo("KB2");
    }

    @Test
    void afterAnUndoTheRestRemainsToBeDecided() {
        undone();
        held(OLD, NEW);
        rollouts.add(new RolloutStanding(
                NEW + "-KB2",
                "new",
                MONTH,
                "KB2",
                UPDATES.subList(1, 2),
                null,
                false,
                false,
                false,
                false,
                NO_TROUBLE));

        assertThat(decision().situation()).isEqualTo(Situation.UNDONE);
        assertThat(decision().options())
                .map(DecisionOption::choice)
                .containsExactly(Choice.WAIT, Choice.CUMULATIVE, Choice.RELEASE);
        assertThat(option(Choice.CUMULATIVE).steps())
                .as("an operator's pause stays")
                .containsExactly(step(Action.INSTALL_CUMULATIVE, NEW), RELEASE);
        assertThat(unsettled()).isEmpty();
    }

    @Test
    void productThatNamesAnotherUndoneUpdateAsItsCauseIsCoveredToo() {
        undone();
        rollout(THIRD, State.UNDONE, NO_TROUBLE);
        held(OLD, THIRD);

        assertThat(all()).hasSize(1);
        assertThat(option(Choice.RELEASE).steps()).containsExactly(RELEASE);
    }

    @Test
    void productsThatAreHeldForAnEarlierMonthAreOneDecision() {
        held(NEW, "2026-10-new");
        held(OLD, "2026-10-new");

        assertThat(all()).map(AwaitedDecision::situation).containsExactly(Situation.SUSPECTED);
        assertThat(option(Choice.RELEASE).steps()).containsExactly(step(Action.RELEASE, NEW), RELEASE);
    }

    private void crashed(String id, String kb) {
        stopped(id, new Trouble(0, 1, 0, List.of(kb)));
    }

    private void stopped(String id, Trouble trouble) {
        problem(ProblemKind.STOPPED, "1", id, id);
        rollout(id, State.STOPPED, trouble);
    }

    private void undone() {
        problem(ProblemKind.HOTPATCH_UNDONE, "", NEW, null);
        rollout(NEW, State.UNDONE, NO_TROUBLE);
    }

    private void held(String id, String source) {
        held(id, source, NO_TROUBLE);
    }

    private void held(String id, String source, Trouble trouble) {
        problem(ProblemKind.HELD, "SUSPECTED_UPDATE", id, source);
        rollout(id, State.SUSPECTED, trouble);
    }

    private void rollout(String id, State state, Trouble trouble) {
        boolean isUndone = state == State.UNDONE;
        rollouts.add(new RolloutStanding(
                id,
                id.substring("2026-11-".length()),
                MONTH,
                null,
                UPDATES,
                isUndone ? "KB1" : null,
                isUndone,
                state == State.STOPPED,
                false,
                state == State.SUSPECTED,
                trouble));
    }

    private void problem(ProblemKind kind, String id, String rollout, String incident) {
        Message text = Message.verbatim("any");
        problems.add(new Problem(
                kind,
                new RolloutId(rollout),
                id,
                text,
                text,
                0,
                0,
                0,
                List.of(),
                incident == null ? null : new RolloutId(incident),
                List.of(),
                List.of()));
    }

    private List<AwaitedDecision> all() {
        return new DecisionRules(rollouts, problems).all();
    }

    private List<Problem> unsettled() {
        return problems.stream()
                .filter(problem ->
                        all().stream().noneMatch(one -> one.problems().contains(AwaitedDecision.Settled.of(problem))))
                .toList();
    }

    private AwaitedDecision decision() {
        return all().getFirst();
    }

    private DecisionOption option(Choice choice) {
        return decision().option(choice).orElseThrow();
    }

    private static DecisionStep step(Action action, String rollout) {
        return new DecisionStep(action, rollout);
    }
}
