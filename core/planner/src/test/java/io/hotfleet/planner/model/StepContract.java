package io.hotfleet.planner.model;

import static io.hotfleet.planner.machine.StepAnswer.Result.DONE;
import static io.hotfleet.planner.machine.StepAnswer.Result.FAILED;
import static io.hotfleet.planner.machine.StepAnswer.Result.NOT_YET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.model.FleetUnderTest.Heartbeat;
import io.hotfleet.planner.model.FleetUnderTest.StepVerdict;
import io.hotfleet.planner.model.StepRoutes.Item;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.step.StepItems.Phase;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What steps do in every store. The fleet has a cluster of the machines 1 and 2, and the server 3, which all lack the
/// newest baseline. Only the step `backup` applies to the cluster.
public abstract class StepContract {
    private static final int KEEP = 600;
    private static final UpdateStep BACKUP = new UpdateStep("backup", null, null, null, null);
    private static final UpdateStep SNAPSHOT = new UpdateStep("snapshot", List.of("erp"), 2, KEEP, null);

    protected FleetUnderTest fleet;
    private Policy policy;
    private long now;
    private int seq;

    protected abstract FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start);

    @Test
    public void stepsRunInOrderAndTheCommandBeginsWithItsDelivery() {
        start();
        assertThat(fleet.steps().fetch("snapshot", 10)).isEmpty();
        assertThat(fleet.steps().fetch("backup", 10)).extracting(Item::machine).containsExactly("c-1", "erp");
        assertThat(fleet.requestSlot(3, "cau")).contains(WaitCode.NODE_REPORT);

        answer("backup", "erp", DONE);
        pass(3);
        assertThat(fleet.feed()).isEmpty();
        answer("snapshot", "erp", DONE);
        Command ofServer = fleet.feed().getFirst();
        answer("backup", "c-1", DONE);

        assertThat(ofServer.at()).isEqualTo(now);
        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(3, 1);
        assertThat(fleet.feed().getLast().id()).isGreaterThan(ofServer.id());
    }

    @Test
    public void afterwardsIsDueKeepAfterTheWorkAndUntilItIsDone() {
        Command command = deliver();
        pass(20);
        report(command, Outcome.RESTARTED);
        assertThat(find("backup", "erp").phase()).isEqualTo(Phase.AFTERWARDS);

        pass(KEEP - 1);
        assertThat(items("snapshot", "erp")).isEmpty();
        pass(1);
        fleet.setPaused(true);
        Item owed = find("snapshot", "erp");
        assertThat(owed.before()).isEqualTo("note of snapshot");
        assertThat(find("snapshot", "erp")).isEqualTo(owed);

        fleet.steps().answer(owed, FAILED, "locked");
        assertThat(items("snapshot", "erp")).isEmpty();
        pass(5);
        fleet.steps().answer(find("snapshot", "erp"), DONE, "");
        fleet.steps().answer(owed, FAILED, "a repeated request");
        pass(60);
        assertThat(items("snapshot", "erp")).isEmpty();
    }

    @Test
    public void aDeferralKeepsTheSnapshotOnlyIfTheInstallerHasBegun() {
        Command first = deliver();
        assertThat(fleet.requestStep(3, AgentStep.DOWNLOAD)).isEqualTo(StepVerdict.GRANTED);
        defer(first);
        assertThat(answer("snapshot", "erp", DONE).phase()).isEqualTo(Phase.AFTERWARDS);

        pass(5);
        answer("backup", "erp", DONE);
        answer("snapshot", "erp", DONE);
        assertThat(fleet.requestStep(3, AgentStep.APPLY)).isEqualTo(StepVerdict.GRANTED);
        defer(fleet.feed().getFirst());

        assertThat(items("snapshot", "erp")).isEmpty();
        pass(KEEP);
        assertThat(find("snapshot", "erp").phase()).isEqualTo(Phase.AFTERWARDS);
    }

    @Test
    public void aNodeThatIsNotReadyGivesItsPeerTheTurnAtOnce() {
        start();
        Item first = answer("backup", "c-1", NOT_YET);

        assertThat(find("backup", "c-1"))
                .extracting(Item::id, Item::phase)
                .containsExactly(first.id(), Phase.AFTERWARDS);
        answer("backup", "c-2", DONE);
        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(2);
    }

    @Test
    public void aLateAnswerIsCleanedUpAgain() {
        start();
        Item late = find("backup", "erp");
        pass(16);
        assertThat(delay(3).answer().result()).isEqualTo(StepAnswer.Result.UNANSWERED);
        Item owed = answer("backup", "erp", DONE);
        assertThat(owed).extracting(Item::id, Item::before).containsExactly(late.id(), null);

        fleet.steps().answer(late, DONE, "made after all");
        fleet.round();

        assertThat(fleet.feed()).isEmpty();
        assertThat(answer("backup", "erp", DONE).before()).isEqualTo("made after all");
        fleet.steps().answer(late, DONE, "made after all");
        assertThat(items("backup", "erp")).isEmpty();
    }

    @Test
    public void aSkipEndsThePauseAfterAFailureAndCoversOneCommand() {
        start();
        answer("backup", "erp", DONE);
        answer("snapshot", "erp", FAILED);
        assertThat(delay(3).answer().note()).isEqualTo("note of snapshot");

        fleet.steps().skip("erp", "snapshot", Phase.BEFORE);
        fleet.steps().skip("erp", "snapshot", Phase.AFTERWARDS);
        fleet.round();
        answer("backup", "erp", DONE);

        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(3);
        assertThat(items("snapshot", "erp")).isEmpty();
        assertThat(marks(3).isEmpty()).isTrue();
    }

    @Test
    public void whatWasFetchedIsOwedAfterItsMachineAndItsStepHaveGone() {
        start();
        answer("backup", "erp", DONE);
        Item before = find("snapshot", "erp");

        fleet.remove(3);
        fleet.setPolicy(policy.with(PolicySetting.STEPS, null));
        fleet.round();

        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(1);
        assertThat(answer("snapshot", "erp", DONE).id()).isEqualTo(before.id());
        assertThatThrownBy(() -> fleet.steps().fetch("snapshot", 1)).hasMessageContaining("has no step 'snapshot'");
    }

    @Test
    public void aRestoreKeepsTheSnapshotsOfItsOpenCommands() {
        deliver();
        fleet.restore();
        fleet.trustBackup();
        pass(KEEP - 1);

        assertThat(items("snapshot", "erp")).isEmpty();
        pass(KEEP);
        assertThat(find("snapshot", "erp").phase()).isEqualTo(Phase.AFTERWARDS);
    }

    @Test
    public void afterARestoreEveryStepOfEveryMachineIsOwedForWhatTheBackupLacks() {
        start();
        fleet.restore();
        pass(30);
        assertThat(fleet.steps().fetch("backup", 100)).as("before the resume").isEmpty();

        fleet.trustBackup();
        fleet.setPaused(true);
        pass(KEEP - 1);
        assertThat(fleet.steps().fetch("backup", 100))
                .allMatch(item -> item.restored() && item.phase() == Phase.AFTERWARDS && item.before() == null)
                .extracting(Item::machine)
                .containsExactlyInAnyOrder("c-1", "c-2", "erp");
        assertThat(items("snapshot", "erp")).isEmpty();
        pass(1);
        assertThat(fleet.steps().fetch("snapshot", 100))
                .extracting(Item::machine)
                .containsExactly("erp");
        assertThat(answer("snapshot", "erp", DONE).id()).endsWith("-" + (now - KEEP));

        fleet.setPaused(false);
        fleet.setPaused(true);
        pass(KEEP);
        assertThat(items("snapshot", "erp")).as("after a second resume").isEmpty();
    }

    @Test
    public void afterARestoreNothingIsUndoneUntilItsMachineHasReported() {
        deliver();
        fleet.restore();
        fleet.setPaused(false);
        pass(1);
        pass(2 * KEEP);
        assertThat(items("snapshot", "erp")).isEmpty();

        fleet.trustBackup();
        fleet.setPaused(true);
        pass(15);
        assertThat(items("snapshot", "erp")).extracting(Item::restored).containsExactlyInAnyOrder(false, true);
    }

    protected void start() {
        Vendor vendor = new Vendor();
        IntStream.range(0, 4).forEach(month -> vendor.publishMonth());
        now = vendor.newest().appears + 60;
        policy = new Policy(null, null, 0, List.of(new Policy.Ring("all", 100, 0)))
                .with(PolicySetting.STEPS, List.of(BACKUP, SNAPSHOT));
        fleet = create(
                RandomFleet.definition(policy, true, 1),
                vendor.updates.stream().map(Update::release).toList(),
                Minutes.instant(now));
        Update old = vendor.updates.getFirst();
        Standing.Told installed = new Standing.Told(old.product, old.kb, null, null);
        fleet.register(new ClusterSpec("c", true, null, null, List.of("c-1", "c-2"), List.of()));
        fleet.register(new MachineSpec("c-1", installed, List.of(), "c", null, null));
        fleet.register(new MachineSpec("c-2", installed, List.of(), "c", null, null));
        fleet.register(new MachineSpec("erp", installed, List.of("erp"), null, null, null));
        pass(1);
    }

    /// The server's command, after its steps.
    protected Command deliver() {
        start();
        answer("backup", "erp", DONE);
        answer("snapshot", "erp", DONE);
        return fleet.feed().getFirst();
    }

    /// Answers the machine's first item, and runs a round.
    protected Item answer(String step, String machine, StepAnswer.Result result) {
        Item item = find(step, machine);
        fleet.steps().answer(item, result, "note of " + step);
        assertThat(fleet.round()).isZero();
        return item;
    }

    protected Item find(String step, String machine) {
        return items(step, machine).getFirst();
    }

    private List<Item> items(String step, String machine) {
        return fleet.steps().fetch(step, 100).stream()
                .filter(item -> item.machine().equals(machine))
                .toList();
    }

    private void defer(Command command) {
        pass(1);
        fleet.releaseSlot(command.machine());
        report(command, Outcome.DEFERRED);
    }

    protected void report(Command command, Outcome outcome) {
        fleet.report(
                new NodeReport(command.machine(), ++seq, now, command.id(), command.kb(), outcome, null, 0, 0, 0, null),
                false);
        fleet.round();
    }

    private StepDelay delay(int machine) {
        return marks(machine).first(StepDelay.class);
    }

    private Marks marks(int machine) {
        return fleet.with(
                in -> in.state().lockNodes(List.of(machine)).get(machine).marks());
    }

    protected void pass(int minutes) {
        now += minutes;
        fleet.move(Duration.ofMinutes(minutes));
        fleet.heartbeats(List.of(new Heartbeat(1, 0), new Heartbeat(2, 0), new Heartbeat(3, seq)));
        fleet.round();
    }
}
