package io.hotfleet.planner.model;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.model.FleetUnderTest.StepVerdict;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.round.RoundResult;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Drives an [InMemoryLiveFleet].
public final class MemoryFleetUnderTest implements FleetUnderTest {
    private final InMemoryLiveFleet fleet;
    private AppliedValues applied = AppliedValues.NONE;
    private int roundsMax = 1;
    private boolean checksOmittedRounds;
    private final List<Release> releases;
    private Instant now;

    public MemoryFleetUnderTest(FleetDefinition definition, List<Release> releases, Instant start) {
        this.fleet = new InMemoryLiveFleet("fleet", definition, Catalogue.of(releases), start);
        this.releases = new ArrayList<>(releases);
        this.now = start;
        fleet.awaitScripts();
    }

    InMemoryLiveFleet fleet() {
        return fleet;
    }

    @Override
    public <T> T with(Function<LiveContext, T> work) {
        return work.apply(fleet.context());
    }

    @Override
    public void move(Duration time) {
        now = now.plus(time);
        fleet.setTime(now);
    }

    /// Like patch-service, it repeats a round at once while there is more to decide.
    public static FleetUnderTest hurrying(FleetDefinition definition, List<Release> releases, Instant start) {
        MemoryFleetUnderTest fleet = new MemoryFleetUnderTest(definition, releases, start);
        fleet.roundsMax = 100;
        return fleet;
    }

    /// The same with a clock of its own, as a test gives it to a fleet of patch-service. Such a fleet waits longer
    /// before it reports that a machine is not back.
    public static FleetUnderTest withOwnClock(FleetDefinition plain, List<Release> releases, Instant start) {
        FleetDefinition definition = new FleetDefinition(
                plain.strategy(),
                plain.from(),
                plain.to(),
                plain.seed(),
                plain.policy(),
                plain.assumptions(),
                plain.releases(),
                new FleetDefinition.Pace(start, null, null),
                plain.heartbeatSeconds(),
                plain.rebootTimeoutSeconds());
        return hurrying(definition, releases, start);
    }

    /// Runs each round that a simulation would omit, and checks that it changes no decision.
    public static FleetUnderTest checkingOmittedRounds(
            FleetDefinition definition, List<Release> releases, Instant start) {
        MemoryFleetUnderTest fleet = new MemoryFleetUnderTest(definition, releases, start);
        fleet.roundsMax = 100;
        fleet.checksOmittedRounds = true;
        return fleet;
    }

    /// The same as [#hurrying] with so few units in each round that it needs several, as a large fleet does.
    public static FleetUnderTest limited(FleetDefinition definition, List<Release> releases, Instant start) {
        MemoryFleetUnderTest fleet = new MemoryFleetUnderTest(definition, releases, start);
        fleet.roundsMax = 100;
        fleet.fleet.limitRounds(2);
        return fleet;
    }

    @Override
    public int round() {
        int missed = 0;
        boolean more = true;
        for (int round = 0; more && round < roundsMax; round++) {
            FleetRound.Turn turn = fleet.round();
            missed += turn.result().missed().size();
            more = turn.result().more();
            if (checksOmittedRounds && !fleet.needsRoundAfter(turn)) {
                checkOmittedRound();
            }
        }
        Violation.check(!more || roundsMax == 1, "a round that reports more work has made progress");
        if (!more) {
            new MarkOracle(fleet.context()).check();
        }
        return missed;
    }

    private void checkOmittedRound() {
        List<Rollout> before = withoutWaits();
        long due = fleet.nextDue();
        FleetRound.Turn turn = fleet.round();
        Violation.check(
                turn.events().isEmpty()
                        && turn.result().equals(RoundResult.NOTHING)
                        && withoutWaits().equals(before)
                        && fleet.nextDue() == due,
                "a round that a simulation omits changes only the wait that a rollout shows");
    }

    private List<Rollout> withoutWaits() {
        return fleet.rollouts().stream()
                .map(rollout -> rollout.state() instanceof RolloutState.Running ? rollout.waitingFor(null) : rollout)
                .toList();
    }

    @Override
    public StepRoutes steps() {
        return new MemoryStepRoutes(fleet);
    }

    @Override
    public void restartService() {
        fleet.restartService();
    }

    @Override
    public void register(ClusterSpec cluster) {
        fleet.register(cluster);
    }

    @Override
    public void register(MachineGroup group) {
        fleet.register(group);
    }

    @Override
    public void reportFacts(int machine, Membership.Reported facts) {
        fleet.reportFacts(machine, facts);
    }

    @Override
    public void register(MachineSpec machine) {
        fleet.register(List.of(machine));
    }

    @Override
    public void reportGuests(int host, List<ReportedVm> vms) {
        fleet.reportGuests(host, vms);
    }

    @Override
    public void dismissGuest(int guest, int host) {
        Topology topology = fleet.model().topology();
        new ReportedGuests(fleet).dismiss(List.of(topology.machine(guest)), topology.machine(host));
    }

    @Override
    public void remove(int machine) {
        fleet.remove(machine);
    }

    @Override
    public void setPolicy(Policy policy) {
        requireValid(policy);
        fleet.setPolicy(policy);
    }

    @Override
    public void importReleases(List<Release> added) {
        releases.addAll(added);
        fleet.setCatalogue(Catalogue.of(releases));
    }

    @Override
    public void entitle(List<Integer> machines, Entitlement entitlement) {
        machines.forEach(machine -> fleet.entitle(machine, entitlement));
    }

    @Override
    public void requireFix(int machine) {
        fleet.requireFix(machine);
    }

    @Override
    public void hold(FleetHold hold) {
        fleet.hold(hold);
    }

    @Override
    public void lift(String hold) {
        fleet.lift(hold);
    }

    @Override
    public void setPaused(boolean paused) {
        if (paused) {
            new Holds(fleet).pause("operator", null);
        } else {
            new Holds(fleet).resume(false);
        }
    }

    @Override
    public void setApproved(String rollout, boolean approved) {
        if (approved) {
            fleet.approve(new RolloutId(rollout));
        } else {
            fleet.revokeApproval(new RolloutId(rollout));
        }
    }

    @Override
    public void setBlocked(String kb, boolean blocked) {
        if (blocked) {
            fleet.block(kb, new Blocks.Block("operator", "test"));
        } else {
            fleet.unblock(kb);
        }
    }

    @Override
    public void heartbeats(List<Heartbeat> heartbeats) {
        heartbeats.forEach(heartbeat -> fleet.heartbeat(heartbeat.machine(), heartbeat.seq()));
    }

    @Override
    public void report(NodeReport report, boolean canUninstall) {
        fleet.report(report, canUninstall);
    }

    @Override
    public List<Command> feed() {
        return fleet.feed(0);
    }

    @Override
    public Optional<WaitCode> requestSlot(int machine, String holder) {
        return fleet.requestSlot(machine, holder, LEASE) instanceof SlotGrants.Refused refused
                ? Optional.of(refused.obstacle().code())
                : Optional.empty();
    }

    @Override
    public StepVerdict requestStep(int machine, AgentStep step) {
        return switch (fleet.requestSlot(machine, "agent", LEASE, step)) {
            case SlotGrants.Granted _ -> StepVerdict.GRANTED;
            case SlotGrants.Refused _ -> StepVerdict.REFUSED;
            case SlotGrants.Withdrawn _ -> StepVerdict.WITHDRAWN;
        };
    }

    @Override
    public void releaseSlot(int machine) {
        fleet.releaseSlot(machine);
    }

    @Override
    public Optional<DeclarationResult> apply(FleetDeclaration declaration) {
        Reconciliation difference;
        try {
            difference = Reconciliation.of(fleet, declaration, applied);
        } catch (ActionRefused e) {
            if (e.why() != ActionRefused.Why.MACHINE_BUSY) {
                throw e;
            }
            return Optional.empty();
        }
        requireValid(difference.afterwards().plan().definition().policy());
        List<Unit> previewed =
                difference.afterwards().model().topology().units().toList();
        difference.apply(fleet);
        applied = difference.written();
        difference.prune(batch -> batch.apply(fleet));
        Violation.check(
                previewed.stream()
                        .map(Unit::members)
                        .toList()
                        .equals(fleet.model()
                                .topology()
                                .units()
                                .map(Unit::members)
                                .toList()),
                "a preview has the machines that apply leaves",
                previewed);
        return Optional.of(difference.result(false, null));
    }

    @Override
    public void restore() {
        new Restore(fleet.holds(), fleet.minute()).begin(now);
    }

    @Override
    public void trustBackup() {
        new Holds(fleet).resume(true);
    }

    /// patch-service checks this before a policy reaches the engine.
    private static void requireValid(Policy policy) {
        PolicySetting.checkAll(policy, (pointer, detail) -> {
            throw new InvalidInput("/policy" + pointer, detail);
        });
    }
}
