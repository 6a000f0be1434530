package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.ExpediteGrant;
import io.hotfleet.planner.ring.FixScope;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.Liveness;
import io.hotfleet.planner.state.SignalBacklog;
import io.hotfleet.planner.state.SlotStore;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What every [LiveState] has to do. The fleet has a cluster (unit 1, machines 1 and 2) and two servers (units 2 and 3,
/// machines 3 and 4), which all lack the newest baseline.
public abstract class LiveStateContract {
    private static final List<Integer> UNITS = List.of(1, 2, 3);
    private static final List<Integer> MACHINES = List.of(1, 2, 3, 4);

    private FleetUnderTest fleet;
    private Update baseline;
    private long now;

    protected abstract FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start);

    @Test
    public void dueUnitsComeByMinuteAndWakingNeverDelaysOne() {
        start();
        run(in -> {
            in.state()
                    .saveUnits(in.state().load(new int[] {1, 2, 3}).stream()
                            .map(unit -> new UnitStore.Change(
                                    unit, unit.due(now + 10 - unit.unit().number())))
                            .toList());
            in.state().savePosition(new UnitStore.Position(now + 1, 17));
        });
        run(in -> {
            assertThat(in.state().position()).isEqualTo(new UnitStore.Position(now + 1, 17));
            assertThat(due(in, now + 9)).containsExactly(3, 2);
            assertThat(in.state().firstDue()).isEqualTo(now + 7);
            UnitStore.Due page = in.state().loadOverdue(now + 10, Set.of(3), 1);
            assertThat(page.units()).extracting(unit -> unit.unit().number()).containsExactly(2);
            assertThat(page.more()).isTrue();

            in.state()
                    .restraints()
                    .wakeUnits(
                            in.topology()
                                    .units()
                                    .filter(unit -> unit.ring() == 1)
                                    .mapToInt(unit -> unit.number())
                                    .toArray(),
                            now);
            in.state().restraints().wakeAll(now + 8);
            assertThat(due(in, now + 9)).containsExactly(3, 1, 2);

            Obstacle obstacle = new Obstacle(WaitCode.HOLD, WaitText.RETRY_DUE.of(Instant.EPOCH));
            in.state().saveObstacles(Map.of(1, obstacle, 2, obstacle), now);
            in.state().saveObstacles(Collections.singletonMap(1, null), now);
            in.state().restraints().wake(now);
            assertThat(in.state().restraints().held(UNITS).get()).isEqualTo(Map.of(2, obstacle));
            assertThat(due(in, now + 1)).containsExactly(2);
        });
    }

    /// A round saves a unit that has deferred its command, opens a ring, which wakes it, and saves it once more.
    @Test
    public void aDeferralsPauseOutlastsAWakeInItsOwnRound() {
        start();
        run(in -> {
            UnitSnapshot loaded = in.state().load(new int[] {2}).getFirst();
            UnitSnapshot pausing = loaded.with(loaded.state().deferred(now, 60));
            in.state().saveUnits(List.of(new UnitStore.Change(loaded, pausing)));
            in.state().restraints().wakeUnits(new int[] {2}, now);
            in.state().saveUnits(List.of(new UnitStore.Change(pausing, pausing.due(now + 60))));
        });

        run(in -> assertThat(due(in, now + 60)).doesNotContain(2));
    }

    @Test
    public void aReportWakesOnlyTheUnitsThatItConcernsAndKeepsTheRevision() {
        startWithCommands();
        int revision = fleet.with(in -> in.topology().revision());
        String id = "01020304-0506-0708-090A-0B0C0D0E0F10";

        fleet.reportFacts(1, new Membership.Reported(List.of(), null, null, id));
        run(in -> assertThat(due(in, now + 1)).isEmpty());

        fleet.reportGuests(3, List.of(new ReportedVm("s-4", null, null, true, false, false)));
        fleet.restartService();
        run(in -> {
            assertThat(due(in, now + 1)).containsExactly(2, 3);
            assertThat(in.topology().guestsOf(3)).containsExactly("s-4");
        });

        fleet.reportFacts(2, new Membership.Reported(List.of("dns"), null, null));
        run(in -> {
            assertThat(due(in, now + 1)).containsExactly(1, 2, 3);
            assertThat(in.topology().machine(2).roles()).contains("dns");
            assertThat(in.topology().revision()).isEqualTo(revision);
        });
    }

    @Test
    public void outageFiguresAgreeWithAPlainCount() {
        new RandomOutages(Long.getLong("seed", 1)).assertLiveFigures(this::create);
    }

    @Test
    public void anOvertakenReportCountsOnceAndLeavesItsNodeAsItIs() {
        start();
        report(1, 1, null, Outcome.ONLINE);
        report(1, 3, null, Outcome.ONLINE);
        List.of(2, 2, 1, 3).forEach(seq -> report(1, seq, null, seq == 2 ? Outcome.OFFLINE : Outcome.ONLINE));

        run(in -> {
            assertThat(in.state().takeReports(10))
                    .extracting(report -> report.seq() + " " + report.outcome())
                    .containsExactlyInAnyOrder("1 ONLINE", "2 PROGRESS", "3 ONLINE");
            assertThat(in.state().lockNodes(List.of(1)).get(1)).matches(node -> node.online() && node.seq() == 3);
        });
    }

    @Test
    public void signalsThatArriveDuringAVerdictStayInTheBacklog() {
        start();
        run(in -> {
            SignalBacklog backlog = in.state().backlog();
            backlog.add(now - 1);
            backlog.add(now);
            Map<Long, Integer> covered = backlog.arrivals();
            backlog.add(now);
            assertThat(backlog.oldest()).isEqualTo(now - 1);
            backlog.remove(covered);
            assertThat(backlog.arrivals()).isEqualTo(Map.of(now, 2));
            backlog.remove(backlog.arrivals());
            assertThat(backlog.oldest()).isEqualTo(Minutes.NEVER);
        });
    }

    @Test
    public void reportsAreTakenOnceByMachineAndNumber() {
        List<Command> commands = startWithCommands();
        report(4, 1, commands.get(2), Outcome.FAILED);
        report(3, 1, commands.get(1), Outcome.PROGRESS);
        report(3, 2, null, Outcome.OFFLINE);
        report(3, 3, null, Outcome.ONLINE);
        report(3, 3, null, Outcome.ONLINE);

        run(in -> {
            assertThat(in.state().withPendingReports(MACHINES).get()).containsExactly(3, 4);
            assertThat(in.state().takeReports(2)).extracting(NodeReport::seq).containsExactlyInAnyOrder(2, 3);
            assertThat(in.state().hasPendingFailure().getAsBoolean()).isTrue();
            assertThat(in.state().takeReports(2))
                    .extracting(NodeReport::machine)
                    .containsExactly(4);
            assertThat(in.state().hasPendingFailure().getAsBoolean()).isFalse();
            assertThat(in.state().installing(baseline.kb)).containsExactly(1, 2);
        });
    }

    @Test
    public void onlyCommandsThatHaveNotStartedAreWithdrawn() {
        List<Command> commands = startWithCommands();
        assertThat(fleet.requestSlot(1, "agent")).isEmpty();
        report(3, 1, commands.get(1), Outcome.PROGRESS);
        report(4, 1, commands.get(2), Outcome.RESTARTED);

        assertThat(withdraw(commands)).isEqualTo(new Withdrawals.Result(Set.of(), Set.of(3)));
        fleet.releaseSlot(1);
        assertThat(withdraw(commands)).isEqualTo(new Withdrawals.Result(Set.of(1), Set.of(3)));
        assertThat(fleet.feed()).containsExactly(commands.get(1));
    }

    @Test
    public void aFenceLastsUntilItsAnswerOrAReportAfterItsTime() {
        List<Command> commands = startWithCommands();
        withdraw(commands);
        report(4, 1, commands.get(2), Outcome.RESTARTED);
        NodeReport early = message(1, 1, null, Outcome.ONLINE);
        pass(30);
        List<NodeReport> reports = List.of(
                early,
                message(1, 2, null, Outcome.OFFLINE),
                message(2, 1, null, Outcome.ONLINE),
                message(3, 1, null, Outcome.ONLINE));

        run(in -> {
            assertThat(in.state().lockNodes(List.of(4)).get(4).kb()).isEqualTo(baseline.kb);
            in.state().withdrawals().lift(reports, report -> in.topology().unitNumberOf(report.machine()));
            in.state().withdrawals().forget(UNITS, now, false);
            assertThat(restraints(in).fences()).isEqualTo(Map.of(1, List.of(new RestartFence(1, now))));
            in.state().withdrawals().forget(UNITS, now, true);
            assertThat(restraints(in).fences()).isEmpty();
        });
    }

    @Test
    public void aReturnedSlotStartsTheSoakAndAnExpiredOneWaitsForItsMachine() {
        start();
        run(in -> {
            SlotStore slots = in.state().slots();
            slots.put(1, new RestartSlot("c-1", "cau", in.real(), in.real().plusSeconds(60)));
            slots.put(2, new RestartSlot("s-3", "tool", in.real(), in.real().plusSeconds(60)));
            slots.extend(List.of("s-3", "s-4"), in.real().plusSeconds(90));
            slots.extend(List.of("s-3"), in.real());
            assertThat(slots.find("s-3").map(RestartSlot::until))
                    .contains(in.real().plusSeconds(90));
            assertThat(slots.besides(List.of(1, 3)).getAsInt()).isEqualTo(1);
            slots.remove("s-3", "cau", now);
            slots.remove(null, "cau", now);
            assertThat(slots.holding(List.of("c-1", "s-3"))).containsExactly("s-3");
            assertThat(in.state().load(new int[] {1}).getFirst().state().restedFrom())
                    .isEqualTo(now);
        });
        pass(2);
        assertThat(afterExpiry().slots()).containsOnlyKeys(2);
        beat(List.of(3), 0);
        assertThat(afterExpiry().slots()).isEmpty();
    }

    @Test
    public void anAgentsSlotExpiresOnlyAfterHalfAnHourOfHeartbeatsWithoutAGap() {
        start();
        run(in -> in.state()
                .slots()
                .put(2, new RestartSlot("s-3", "agent", in.real(), in.real().plusSeconds(60))));
        for (int gap : List.of(300, 10)) {
            pass(gap);
            for (int minute = 0; minute < 30; minute += 2) {
                beat(List.of(3), 0);
                assertThat(afterExpiry().slots()).containsOnlyKeys(2);
                pass(2);
            }
        }
        beat(List.of(3), 0);
        assertThat(afterExpiry().slots()).isEmpty();
    }

    @Test
    public void aSlotKeepsItsLatestStepAndStartsNoSoakIfItsHolderHasOnlyPrepared() {
        start();
        run(in -> {
            SlotStore slots = in.state().slots();
            Instant until = in.real().plusSeconds(60);
            slots.put(1, new RestartSlot("c-1", "agent", in.real(), until, AgentStep.DOWNLOAD));
            slots.put(1, new RestartSlot("c-1", "agent", in.real(), until, AgentStep.PREPARE));
            slots.put(2, new RestartSlot("s-3", "agent", in.real(), until, AgentStep.APPLY));
            slots.extend(List.of("c-1"), until.plusSeconds(30));
            assertThat(slots.find("c-1").map(RestartSlot::step)).contains(AgentStep.PREPARE);

            slots.remove(null, "agent", now);

            assertThat(in.state().load(new int[] {1, 2}))
                    .extracting(unit -> unit.state().restedFrom() == now)
                    .containsExactly(false, true);
        });
    }

    @Test
    public void aCopyReadsLikeTheOriginalAndPlanningChangesNothing() {
        List<Command> commands = startWithCommands();
        fleet.register(RandomFleet.spec("never-seen", null, baseline, null));
        assertThat(fleet.requestSlot(1, "agent")).isEmpty();
        report(4, 1, commands.get(2), Outcome.FAILED);
        withdraw(commands);
        fleet.hold(new FleetHold("a", null, "c", null, "test", Minutes.instant(now), null));
        fleet.setPaused(true);
        fleet.setApproved(baseline.rollout, true);
        fleet.setBlocked(baseline.kb, true);
        run(in -> in.state()
                .saveObstacles(Map.of(2, new Obstacle(WaitCode.HOLD, WaitText.RETRY_DUE.of(Instant.EPOCH))), now));
        List<Object> before = fleet.with(LiveStateContract::everything);

        InMemoryLiveFleet copy = fleet.with(StateCopy::of);

        // The copy has its slots in the fleet's time, and wakes its units.
        assertThat(everything(copy.context()))
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*(slots.*(granted|until)|due)")
                .isEqualTo(before);
        assertThat(RunAhead.plan(copy, new PlanScope.Next(false), () -> false).timed())
                .filteredOn("kb", baseline.kb)
                .extracting(UpdatePlan.Entry::name)
                .containsExactly("c-1");
        assertThat(fleet.with(LiveStateContract::everything))
                .usingRecursiveComparison()
                .isEqualTo(before);
        assertThat(Stream.of(LiveState.class.getMethods())
                        .filter(method -> method.getParameterCount() == 0)
                        .map(method -> method.getName()))
                .as("a new part of the state belongs in StateCopy and in everything()")
                .isSubsetOf(
                        "rollouts",
                        "restraints",
                        "slots",
                        "withdrawals",
                        "steps",
                        "liveness",
                        "position",
                        "pendingReports",
                        "hasPendingFailure",
                        "firstDue",
                        // Not copied: a plan assumes that signals without a verdict are healthy, and open requests are
                        // marks.
                        "backlog",
                        "requested",
                        "requests");
    }

    private static List<Object> everything(LiveContext in) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        return List.of(
                new UnitReader(in, in.gates(rollouts)).read(IntStream.rangeClosed(1, 4)),
                rollouts,
                in.state().rollouts().kept(rollouts.getFirst().key().id()),
                in.plan().blocks(),
                in.state().position(),
                in.state().pendingReports(),
                in.state().steps().active(MACHINES),
                in.state().liveness().neverSeen(List.of(1, 5)).get());
    }

    @Test
    public void thePauseComesBeforeHoldsAndHoldsExpire() {
        start();
        fleet.hold(new FleetHold("b", null, "c", null, "test", Minutes.instant(now), null));
        fleet.hold(new FleetHold("a", null, null, null, "test", Minutes.instant(now), Minutes.instant(now + 5)));
        fleet.setPaused(true);
        fleet.setApproved(baseline.rollout, true);

        assertThat(afterExpiry().holds()).extracting(FleetHold::hold).containsExactly("", "a", "b");
        pass(5);
        assertThat(afterExpiry().holds()).extracting(FleetHold::hold).containsExactly("", "b");
        assertThat(afterExpiry().approved()).containsExactly(baseline.rollout);
    }

    @Test
    public void aMachineWithACommandMayBeSilentForLonger() {
        startWithCommands();
        pass(6);
        beat(List.of(3, 4), 0);
        run(in -> assertThat(in.state().liveness().silent(MACHINES, in.real()).get())
                .containsExactlyInAnyOrder(1, 2));
        assertThat(settleLiveness()).containsExactly(new Liveness.Change(2, 0, false));
        assertThat(settleLiveness()).isEmpty();

        pass(10);
        beat(List.of(2, 3, 4), 0);
        assertThat(settleLiveness()).containsExactly(new Liveness.Change(2, 0, true), new Liveness.Change(1, 0, false));
    }

    @Test
    public void silenceDuringAnOutageAndOvertakenHeartbeatsProveNothing() {
        startWithCommands();
        report(2, 5, null, Outcome.OFFLINE);
        pass(60);
        fleet.restartService();
        beat(List.of(1, 2), 4);

        assertThat(settleLiveness()).isEmpty();
        run(in -> assertThat(in.state().liveness().unconfirmed(MACHINES, List.of(), in.real()))
                .containsExactlyInAnyOrder(2, 3, 4));
        beat(List.of(2), 5);
        assertThat(settleLiveness()).containsExactly(new Liveness.Change(2, 5, true));
    }

    @Test
    public void rolloutsIncidentsAndTheFingerprintAreReadAsWritten() {
        startWithCommands();
        Rollout written = fleet.with(in -> in.state().rollouts().all().get().getFirst())
                .with(new RolloutState.Stopped(WaitText.RETRY_DUE.of(Instant.EPOCH)), now + 1)
                .accepting(new int[] {2, 1})
                .with(RingState.first(now)
                        .withHotpatchBatches(3, now)
                        .withBatches(2, Minutes.NEVER)
                        .passing(now + 1)
                        .withHotpatchBatches(3, now)
                        .with(new Expedite(
                                List.of(
                                        new ExpediteGrant(null, 0, now + 30, now + 60, null),
                                        new ExpediteGrant(
                                                "CVE-2099-0001",
                                                5,
                                                0,
                                                0,
                                                new FixScope(
                                                        Map.of(now - 9L, BitSet.valueOf(new long[] {12})),
                                                        BitSet.valueOf(new long[] {2}),
                                                        BitSet.valueOf(new long[] {6}),
                                                        new BitSet(),
                                                        now + 5))),
                                1)))
                .waitingFor(Waiting.until(WaitCode.SOAK, WaitText.RETRY_DUE.of(Instant.EPOCH), now + 9));
        List<Incident> incidents = IntStream.rangeClosed(1, 22)
                .mapToObj(seq -> new Incident(3, seq, now, Incident.Kind.FAILED, baseline.kb, null))
                .toList();
        run(in -> {
            in.state().rollouts().write(written);
            in.state().addIncidents(incidents);
            in.state().addIncidents(List.of(new Incident(3, 22, now, Incident.Kind.FAILED, baseline.kb, "again")));
            assertThat(in.state().saveFingerprint("other")).isTrue();
        });
        run(in -> {
            assertThat(in.state().rollouts().all().get())
                    .usingRecursiveComparison()
                    .isEqualTo(List.of(written));
            assertThat(in.state().rollouts().kept(written.key().id()).map(progress -> progress.total()
                            .pending()))
                    .contains(4);
            assertThat(in.state().incidents(MACHINES).get()).isEqualTo(Map.of(3, incidents.subList(2, 22)));
            assertThat(in.state().saveFingerprint("other")).isFalse();
        });
    }

    private void start() {
        Vendor vendor = new Vendor();
        IntStream.range(0, 4).forEach(month -> vendor.publishMonth());
        baseline = vendor.newest();
        now = baseline.appears + 60;
        fleet = create(
                RandomFleet.definition(new Policy(null, null, 0, List.of(new Policy.Ring("all", 100, 0))), true, 1),
                vendor.updates.stream().map(Update::release).toList(),
                Minutes.instant(now));
        fleet.register(new ClusterSpec("c", true, null, null, List.of("c-1", "c-2"), List.of()));
        for (String name : List.of("c-1", "c-2", "s-3", "s-4")) {
            fleet.register(RandomFleet.spec(name, name.startsWith("c") ? "c" : null, vendor.updates.getFirst(), null));
        }
    }

    /// Returns the commands of the three units.
    private List<Command> startWithCommands() {
        start();
        pass(1);
        beat(MACHINES, 0);
        fleet.round();
        List<Command> commands = fleet.feed();
        assertThat(commands).extracting(Command::machine).containsExactly(1, 3, 4);
        return commands;
    }

    private Withdrawals.Result withdraw(List<Command> commands) {
        List<Withdrawals.Request> requests = UNITS.stream()
                .map(unit ->
                        new Withdrawals.Request(unit, commands.get(unit - 1).id(), (int) now + 30))
                .toList();
        return fleet.with(in -> in.state().withdrawals().withdraw(requests, now));
    }

    private List<Liveness.Change> settleLiveness() {
        return fleet.with(in -> {
            List<Liveness.Change> changes =
                    in.state().liveness().changed(in.real(), now).changes();
            in.state().liveness().settle(changes, List.of(), in.real());
            return changes;
        });
    }

    private Restraints afterExpiry() {
        run(in -> in.state().restraints().expire(in.real(), in.live().clock().at(in.real()), true, now));
        return fleet.with(LiveStateContract::restraints);
    }

    private static Restraints restraints(LiveContext in) {
        return in.state().restraints().restraints(UNITS).get();
    }

    private static List<Integer> due(LiveContext in, long before) {
        return in.state().loadOverdue(before, Set.of(), 10).units().stream()
                .map(unit -> unit.unit().number())
                .toList();
    }

    private void report(int machine, int seq, Command command, Outcome outcome) {
        fleet.report(message(machine, seq, command, outcome), false);
    }

    private NodeReport message(int machine, int seq, Command command, Outcome outcome) {
        return new NodeReport(
                machine,
                seq,
                now,
                command == null ? 0 : command.id(),
                command == null ? null : command.kb(),
                outcome,
                null,
                0,
                0,
                0,
                null);
    }

    private void beat(List<Integer> machines, int seq) {
        fleet.heartbeats(machines.stream()
                .map(machine -> new FleetUnderTest.Heartbeat(machine, seq))
                .toList());
    }

    private void pass(int minutes) {
        now += minutes;
        fleet.move(Duration.ofMinutes(minutes));
    }

    private void run(Consumer<LiveContext> work) {
        fleet.with(in -> {
            work.accept(in);
            return in;
        });
    }
}
