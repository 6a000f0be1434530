package io.hotfleet.console.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.decision.Decision.Situation;
import io.hotfleet.console.decision.Option.Choice;
import io.hotfleet.console.decision.Option.Reason;
import io.hotfleet.domain.fleet.FleetProblem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which decision a map awaits, and what each option does. `DecisionInBrowserTest` carries them out.
class DecisionTest {
    private static final ObjectMapper JSON =
            JsonMapper.builder().findAndAddModules().build();
    private static final String NEW = "2026-11-new";
    private static final String OLD = "2026-11-old";
    private static final String THIRD = "2026-11-third";
    private static final Step UNDO = new Step.Undo(NEW, "KB1");
    private static final Step RELEASE = new Step.Release(OLD);

    private final ObjectNode fleet = JSON.createObjectNode();
    private final ArrayNode rollouts = fleet.putArray("rollouts");
    private final ArrayNode problems = fleet.putArray("problems");

    @Test
    void everyOptionOfAStoppedMonthCoversTheProductThatWaits() {
        crashed(NEW, "KB1");
        held(OLD, NEW);
        problem("APPROVAL", "", OLD, null);

        assertThat(Decision.all(map())).hasSize(1);
        assertThat(option(Choice.UNDO).steps()).containsExactly(UNDO, RELEASE);
        assertThat(option(Choice.CUMULATIVE).steps())
                .containsExactly(UNDO, new Step.Cumulative(NEW), new Step.EndPause(NEW + "-KB2"), RELEASE);
        assertThat(option(Choice.RESUME).steps()).containsExactly(new Step.Resume(NEW));
        assertThat(decision().options())
                .allSatisfy(option ->
                        assertThat(option.covered()).map(RolloutView::id).containsExactly(OLD));
        assertThat(option(Choice.UNDO).alone().steps()).containsExactly(UNDO);
        assertThat(Decision.otherProblems(map())).map(FleetProblem::kind).containsExactly("APPROVAL");
    }

    @Test
    void productThatIsStoppedForItsFailuresIsTheNextDecision() {
        crashed(NEW, "KB1");
        stopped(THIRD, "KB2").put("failed", 2);
        held(OLD, NEW);

        assertThat(Decision.all(map())).map(one -> one.rollout().id()).containsExactly(NEW, THIRD);
        assertThat(option(Choice.UNDO).steps()).containsExactly(UNDO, RELEASE);
        assertThat(option(Choice.UNDO).left()).map(Option.Left::reason).containsExactly(Reason.OWN_TROUBLE);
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
            assertThat(option.left())
                    .map(Option.Left::reason)
                    .containsExactly(Reason.OWN_TROUBLE, Reason.THIRD_PRODUCT);
        });
    }

    @Test
    void noResumeReleasesAHeldProductWithFailuresOnTheSide() {
        undone();
        held(OLD, NEW);
        held(THIRD, NEW).putArray("suspects").add("KB2");

        assertThat(Decision.all(map())).hasSize(1);
        assertThat(decision().options()).flatMap(Option::steps).noneMatch(Step.Release.class::isInstance);
        assertThat(Decision.otherProblems(map()))
                .as("they keep their own buttons")
                .hasSize(2);
    }

    @Test
    void productThatStillSoaksIsLeftUnlessAnotherResumeReleasesIt() {
        crashed(NEW, "KB1");
        rollout(THIRD, "RUNNING").put("suspected", true);
        assertThat(option(Choice.UNDO).left()).map(Option.Left::reason).containsExactly(Reason.NOT_HELD_YET);
        assertThat(option(Choice.RESUME).covered()).hasSize(1);

        held(OLD, NEW);
        assertThat(option(Choice.UNDO).covered()).map(RolloutView::id).containsExactly(OLD, THIRD);
    }

    @Test
    void harmfulCumulativeUpdateIsNoWayOut() {
        crashed(NEW, "KB2");

        assertThat(decision().options()).map(Option::choice).containsExactly(Choice.UNDO, Choice.RESUME);
        assertThat(option(Choice.UNDO).kb()).isEqualTo("KB2");
    }

    @Test
    void afterAnUndoTheRestRemainsToBeDecided() {
        undone();
        held(OLD, NEW);
        rollout(NEW + "-KB2", "PAUSED").put("product", "new").put("kb", "KB2").put("changed", "2026-11-12T00:00:00Z");

        assertThat(decision().situation()).isEqualTo(Situation.UNDONE);
        assertThat(decision().options())
                .map(Option::choice)
                .containsExactly(Choice.WAIT, Choice.CUMULATIVE, Choice.RELEASE);
        assertThat(option(Choice.CUMULATIVE).steps())
                .as("an operator's pause stays")
                .containsExactly(new Step.Cumulative(NEW), RELEASE);
        assertThat(Decision.otherProblems(map())).isEmpty();
    }

    @Test
    void productThatNamesAnotherUndoneUpdateAsItsCauseIsCoveredToo() {
        undone();
        rollout(THIRD, "UNDONE");
        held(OLD, THIRD);

        assertThat(Decision.all(map())).hasSize(1);
        assertThat(option(Choice.RELEASE).steps()).containsExactly(RELEASE);
    }

    @Test
    void productsThatAreHeldForAnEarlierMonthAreOneDecision() {
        held(NEW, "2026-10-new");
        held(OLD, "2026-10-new");

        assertThat(Decision.all(map())).map(Decision::situation).containsExactly(Situation.SUSPECTED);
        assertThat(option(Choice.RELEASE).steps()).containsExactly(new Step.Release(NEW), RELEASE);
    }

    @Test
    void furtherHarmOutdatesOnlyTheResume() {
        ObjectNode rollout = crashed(NEW, "KB1");
        String undo = decision().digest(option(Choice.UNDO));
        String resume = decision().digest(option(Choice.RESUME));

        rollout.put("unhealthy", 2);

        assertThat(decision().digest(option(Choice.UNDO))).isEqualTo(undo);
        assertThat(decision().digest(option(Choice.RESUME))).isNotEqualTo(resume);
    }

    @Test
    void productThatFailsAfterThePreviewIsNotResumed() {
        ObjectNode old = held(OLD, NEW);
        List<String> resumed = new ArrayList<>();
        StepRunner runner = new StepRunner(new Resumes(old, resumed), "lab", null, null);

        runner.run(RELEASE);
        old.putArray("suspects").add("KB2");
        runner.run(RELEASE);

        assertThat(resumed).containsExactly(OLD);
    }

    private record Resumes(ObjectNode present, List<String> resumed) implements DecisionCalls {
        @Override
        public RolloutView rollout(String fleet, String rollout) {
            return JSON.convertValue(present, RolloutView.class);
        }

        @Override
        public void resume(String fleet, String rollout, String reason) {
            resumed.add(rollout);
        }

        @Override
        public FleetMap map(String fleet) {
            throw new AssertionError();
        }

        @Override
        public void undo(String fleet, String rollout, String kb, String reason) {
            throw new AssertionError();
        }

        @Override
        public void installCumulative(String fleet, String rollout, String fingerprint, String reason) {
            throw new AssertionError();
        }
    }

    private ObjectNode crashed(String id, String kb) {
        return stopped(id, kb).put("unhealthy", 1);
    }

    private ObjectNode stopped(String id, String kb) {
        problem("STOPPED", "1", id, id);
        ObjectNode rollout = rollout(id, "STOPPED");
        rollout.putArray("suspects").add(kb);
        return rollout;
    }

    private void undone() {
        problem("HOTPATCH_UNDONE", "", NEW, null);
        rollout(NEW, "UNDONE").putObject("undo").put("kb", "KB1");
    }

    private ObjectNode held(String id, String source) {
        problem("HELD", "SUSPECTED_UPDATE", id, source);
        ObjectNode rollout = rollout(id, "HELD").put("suspected", true);
        rollout.putObject("waitingFor").put("code", "SUSPECTED_UPDATE");
        return rollout;
    }

    /// KB1 is its hotpatch, and KB2 its cumulative update.
    private ObjectNode rollout(String id, String state) {
        ObjectNode rollout = rollouts.addObject()
                .put("id", id)
                .put("month", "2026-11")
                .put("product", id.substring("2026-11-".length()))
                .put("state", state)
                .put("started", "2026-11-10T18:00:00Z")
                .put("changed", "2026-11-10T18:00:00Z");
        ArrayNode updates = rollout.putArray("updates");
        updates.addObject().put("kb", "KB1").put("hotpatch", true);
        updates.addObject().put("kb", "KB2");
        return rollout;
    }

    private void problem(String kind, String id, String rollout, String incident) {
        problems.addObject()
                .put("kind", kind)
                .put("id", id)
                .put("rollout", rollout)
                .put("incident", incident);
    }

    private FleetMap map() {
        return JSON.convertValue(fleet, FleetMap.class);
    }

    private Decision decision() {
        return Decision.awaited(map()).orElseThrow();
    }

    private Option option(Choice choice) {
        return decision().options().stream()
                .filter(option -> option.choice() == choice)
                .findAny()
                .orElseThrow();
    }
}
