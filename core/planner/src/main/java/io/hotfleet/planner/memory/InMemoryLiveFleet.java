package io.hotfleet.planner.memory;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Approvals;
import io.hotfleet.planner.action.BlockedCommands;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.OtherOffers;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Wakeups;
import io.hotfleet.planner.action.WindowsOffers;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.intake.OvertakenReports;
import io.hotfleet.planner.intake.ReportIntake;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.PolicyChange;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.registry.ResultingFleet;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.round.FleetMemory;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.planner.slot.SlotCandidate;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.HoldStore;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.state.SlotStore;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.StatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A live fleet without a database, in virtual time. It has the operations of patch-service and runs the same engine;
/// it has no rules of its own. Nothing is decided until [#round] is called. Not thread-safe.
public final class InMemoryLiveFleet implements FleetTransaction {
    private static final Duration TICK = Duration.ofSeconds(1);

    /// Enough for an ordinary minute, which a plan completes even if it is out of time.
    private static final int ROUNDS_WITHOUT_DEADLINE = 10;

    private final String name;
    private final LiveFleet live;
    private final InMemoryLiveState state;
    private final MemoryMembers members;
    private final Entitlements.Addition entitlements = new Entitlements.Addition(Entitlements.NONE);
    private FleetPlan plan;
    private FleetMemory memory;
    private Instant now;
    private int entitled;
    private boolean hasOldWaits;
    private BooleanSupplier outOfTime = () -> false;
    private int unitsPerRound = WorkingSet.UNITS_MAX;

    /// @param definition its clock is ignored. With a first and a last month, the machines' facts are taken as given
    /// @param catalogue the published releases; those of the definition are added to them
    public InMemoryLiveFleet(String name, FleetDefinition definition, Catalogue catalogue, Instant start) {
        this.memory = new FleetMemory();
        this.name = name;
        this.now = start;
        this.plan = plan(definition, catalogue);
        this.live = LiveFleet.of(1, FleetClock.WALL, definition);
        this.state = new InMemoryLiveState(definition, live, Minutes.of(start));
        this.members = new MemoryMembers(state, changed -> plan = plan(changed, plan.published()));
    }

    /// A fleet with this topology, whose state [StateCopy] fills in.
    InMemoryLiveFleet(String name, FleetModel model, Instant start) {
        this(name, model.plan().definition(), model.plan().published(), start);
        memory = FleetMemory.withoutSweep();
        state.registry().adopt(model.topology());
    }

    /// The fleet that a declaration would leave, so that `apply` can plan it without writing anything.
    ///
    /// @param original null for a new fleet
    public static InMemoryLiveFleet of(String name, ResultingFleet fleet, @Nullable LiveContext original, long minute) {
        StateCopy copy = new StateCopy(name, fleet.model(), minute);
        if (original != null) {
            copy.read(original);
        }
        fleet.nodes().values().forEach(copy::put);
        fleet.roster().clusters.values().forEach(cluster -> copy.put(cluster.unit(), cluster.state()));
        return copy.finish();
    }

    InMemoryLiveState state() {
        return state;
    }

    /// Replaces the releases and those settings that do not affect the rings.
    public void redefine(FleetDefinition definition, Catalogue catalogue) {
        plan = plan(definition, catalogue);
        Wakeups.of(this).fleetChanged();
    }

    public void setTime(Instant time) {
        now = time;
    }

    /// From now on, only a script's answer completes a step. Otherwise each is done after its usual time.
    public void awaitScripts() {
        state.steps().awaitScripts();
    }

    /// See [FleetRound#unitsMax].
    public void limitRounds(int units) {
        unitsPerRound = units;
    }

    /// Lets a plan end within a minute that needs many rounds. The units that are left stay due.
    public void stopRoundsWhen(BooleanSupplier condition) {
        outOfTime = condition;
    }

    /// Register a cluster before its nodes.
    public void register(ClusterSpec cluster) {
        if (state.registry().roster.clusters.containsKey(cluster.name())) {
            throw new InvalidInput("/clusters", "cluster '%s' is listed twice".formatted(cluster.name()));
        }
        change(List.of(), membership -> membership.add(StatedCluster.of(cluster), ""));
    }

    /// Adds a group, or replaces the one with its name.
    public void register(MachineGroup group) {
        change(List.of(), membership -> membership.change(group));
    }

    /// The roles that the machine's facts have now.
    public void reportRoles(int machine, List<String> roles) {
        reportFacts(machine, new Membership.Reported(roles, null, null));
    }

    public void reportGuests(int host, List<ReportedVm> vms) {
        new ReportedGuests(this)
                .report(
                        Objects.requireNonNull(state.registry()
                                .roster
                                .machines
                                .get(member(host).name())),
                        vms);
    }

    public void reportFacts(int machine, Membership.Reported facts) {
        Membership membership = new Membership(
                plan,
                members.extent(),
                members.clusters(facts.cluster() == null ? List.of() : List.of(facts.cluster())));
        membership.report(
                Objects.requireNonNull(
                        state.registry().roster.machines.get(member(machine).name())),
                facts);
        membership.saveReports(this);
    }

    /// Returns the machines' numbers, which count from 1. A node that its cluster does not list joins it.
    ///
    /// @throws InvalidInput if a name is taken, or a product or cluster is unknown
    public List<Integer> register(List<MachineSpec> machines) {
        List<Integer> numbers = new ArrayList<>();
        Set<String> names = new HashSet<>();
        change(machines.stream().map(MachineSpec::cluster).distinct().toList(), membership -> {
            for (MachineSpec spec : machines) {
                Optional<String> refusal =
                        state.registry().roster.machines.containsKey(spec.name()) || !names.add(spec.name())
                                ? Optional.of("it is listed twice")
                                : membership.refusal(spec).map(InvalidInput.Violation::detail);
                if (refusal.isPresent()) {
                    throw new InvalidInput("/machines", "machine '%s': %s".formatted(spec.name(), refusal.get()));
                }
                numbers.add(membership.add(spec, () -> ""));
            }
        });
        return numbers;
    }

    private void change(List<String> clusters, Consumer<Membership> work) {
        Membership membership = new Membership(plan, members.extent(), members.clusters(clusters));
        work.accept(membership);
        membership.save(members, holds());
    }

    public void remove(int machine) {
        new MachineRemoval(this).remove(member(machine).name());
    }

    public void setPolicy(Policy policy) {
        PolicyChange.apply(this, plan.definition(), policy);
    }

    public void setCatalogue(Catalogue catalogue) {
        plan = plan(plan.definition(), catalogue);
    }

    /// Adds an entitlement, or replaces the machine's one that begins in the same minute.
    public void entitle(int machine, Entitlement entitlement) {
        int unit = unitOf(machine);
        entitlements.add(new Entitlements.Entry(machine, entitlement));
        entitled++;
        state.units().wake(unit, Math.max(entitlement.from(), minute()));
    }

    /// See [OtherOffers#record].
    public boolean offer(int machine, List<OtherOffer> offers) {
        return new OtherOffers(context()).record(machine, offers);
    }

    /// See [WindowsOffers#record].
    public void search(Member member, List<String> offered) {
        new WindowsOffers(context()).record(member, offered);
    }

    /// Has the machine restart once for its fixes.
    public void requireFix(int machine) {
        state.units().wake(unitOf(machine), state.position().clock());
        if (node(machine).fix() == Node.Fix.NONE) {
            state.units().save(node(machine).withFix(Node.Fix.PENDING));
        }
    }

    /// Also pauses the fleet, with [FleetHold#of].
    public void hold(FleetHold hold) {
        new Holds(this).place(hold);
    }

    public void lift(String hold) {
        new Holds(this).lift(hold);
    }

    public void approve(RolloutId rollout) {
        new Approvals(this).approve(rollout.value(), Remark.NONE);
    }

    public void revokeApproval(RolloutId rollout) {
        new Approvals(this).revoke(rollout.value());
    }

    public void block(String kb, Blocks.Block block) {
        BlockedCommands.block(context(), kb, block);
    }

    public void unblock(String kb) {
        state.rollouts().unblock(kb);
    }

    /// Replaces the findings of a rollout with those of a new health verdict.
    public void setFindings(RolloutId rollout, List<Findings.Item> findings) {
        new HealthVerdicts(context()).setFindings(rollout, findings);
    }

    /// For one action.
    public Steering steer(RolloutId rollout, Remark remark) {
        return Steering.of(context(), rollout, remark);
    }

    /// @param seq the number of the machine's latest report
    public void heartbeat(int machine, int seq) {
        state.liveness().seen(machine, seq, now);
    }

    /// Returns false for a report that is not newer than the machine's last one.
    ///
    /// @param uninstalls what the agent can remove
    /// @throws ReportRefused if the report contradicts the commands or the catalogue
    public boolean report(NodeReport report, Uninstalls uninstalls) {
        return take(report, uninstalls).isPresent();
    }

    /// For an agent that removes either every update or none.
    public boolean report(NodeReport report, boolean canUninstall) {
        return report(report, Uninstalls.of(canUninstall, true));
    }

    /// The command is no longer withdrawn, as if its machine had reported progress.
    public void start(Command command) {
        state.withdrawals().progressed(command.id());
    }

    /// Empty for a report that is not newer than the machine's last one.
    Optional<AppliedReport> take(NodeReport report, Uninstalls uninstalls) {
        Member member = member(report.machine());
        Node node = node(report.machine());
        if (report.seq() <= node.seq()) {
            OvertakenReports.outage(report, node, Minutes.of(now)).ifPresent(state::saveOvertaken);
            return Optional.empty();
        }
        MemoryRestore restore = state.restraints().restore();
        ReportIntake.Sender sender = new ReportIntake.Sender(
                member,
                node,
                uninstalls,
                restore.awaits(member.number()),
                () -> state.slots().find(member.name()).isPresent(),
                state.rollouts()::blocks);
        Command open = state.withdrawals().find(unitOf(report.machine()), report.command());
        ReportIntake.Taken taken =
                new ReportIntake(() -> plan, restore.lostUntil(), Minutes.of(now)).take(sender, report, open);
        if (taken.showedState()) {
            restore.reported(member.number());
        }
        state.saveReport(taken.applied(), now);
        return Optional.of(taken.applied());
    }

    /// The open commands with an id above this one. Like patch-service, it omits those that a late report has made
    /// unnecessary.
    public List<Command> feed(long after) {
        return state.withdrawals().after(after).stream()
                .filter(command -> node(command.machine()).needs(command))
                .toList();
    }

    public SlotGrants.Result requestSlot(int machine, String holder, Duration lease) {
        return requestSlot(machine, holder, lease, null);
    }

    /// @param step null if the holder states none
    public SlotGrants.Result requestSlot(int machine, String holder, Duration lease, @Nullable AgentStep step) {
        LiveContext in = context();
        return new SlotGrants(in, holder, new MaintenanceWindow.Span(in.minute(), in.minute()), now.plus(lease))
                .grant(List.of(SlotCandidate.of(in.topology(), member(machine)).at(step)));
    }

    public void releaseSlot(int machine) {
        state.slots().remove(member(machine).name(), null, minute());
    }

    /// Call it again while the result has more to do, and once more for the rollouts to count what was decided.
    public FleetRound.Turn round() {
        hasOldWaits = false;
        new Restore(holds(), minute()).settle();
        return new FleetRound(context(), memory, unitsPerRound).run(TICK);
    }

    /// Runs rounds until nothing more happens at this time. Returns the new commands, which count as started.
    public List<Command> settle() {
        List<Command> commands = decide(turn -> true);
        commands.forEach(this::start);
        return commands;
    }

    /// The same for agents that start the commands themselves. It omits a round that could change no decision, so the
    /// wait that a running rollout shows can be out of date until [#renewWaits].
    List<Command> decide() {
        return decide(this::needsRoundAfter);
    }

    /// See [FleetRound#isNeededAfter].
    public boolean needsRoundAfter(FleetRound.Turn last) {
        hasOldWaits = !new FleetRound(context(), memory).isNeededAfter(last);
        return !hasOldWaits;
    }

    /// Runs the round that [#decide] has omitted, unless something has happened since.
    void renewWaits() {
        if (hasOldWaits && state.firstDue() > minute()) {
            round();
        }
    }

    private List<Command> decide(Predicate<FleetRound.Turn> mayContinue) {
        List<Command> commands = new ArrayList<>();
        AtomicInteger rounds = new AtomicInteger();
        FleetRound.settle(() -> {
            if (rounds.incrementAndGet() > ROUNDS_WITHOUT_DEADLINE && outOfTime.getAsBoolean()) {
                return Optional.empty();
            }
            FleetRound.Turn turn = round();
            commands.addAll(turn.result().commands());
            return Optional.of(turn).filter(mayContinue);
        });
        commands.removeIf(command -> !isOpen(command));
        return commands;
    }

    /// Whether the command's unit still waits for its result.
    public boolean isOpen(Command command) {
        Command open = state.units().state(unitOf(command.machine())).open();
        return open != null && open.id() == command.id();
    }

    /// The leader's sweep would be due in every round of a simulation, and would hide a unit that was not woken.
    void stopSweep() {
        memory = FleetMemory.withoutSweep();
    }

    /// See [NextChange#minute].
    public long nextDue() {
        return NextChange.of(context()).minute();
    }

    /// Ends an outage of the service: the leader's memory is lost, and every machine has to be seen again.
    public void restartService() {
        memory = new FleetMemory();
        state.liveness().outageEnded(now);
    }

    /// In order of id.
    public List<Rollout> rollouts() {
        return state.rollouts().all().get();
    }

    public Node node(int machine) {
        return state.units().node(machine);
    }

    /// The fleet at this moment, for reading its state and for the engine's other entry points.
    @Override
    public LiveContext context() {
        return LiveContext.at(name, state, model(), live, now);
    }

    @Override
    public FleetModel model() {
        plan = plan.with(state.rollouts().blocks());
        return new FleetModel(plan, state.registry().topology(), entitlements.result(entitled));
    }

    @Override
    public FleetPlan plan() {
        return plan;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public LiveFleet live() {
        return live;
    }

    @Override
    public Instant real() {
        return now;
    }

    @Override
    public HoldStore holds() {
        return state.restraints();
    }

    @Override
    public MemberStore members() {
        return members;
    }

    @Override
    public SlotStore slots() {
        return state.slots();
    }

    @Override
    public MemorySteps steps() {
        return state.steps();
    }

    @Override
    public long minute() {
        return live.minute(now, state.position().clock());
    }

    private Member member(int machine) {
        return Optional.ofNullable(state.registry().topology().machine(machine))
                .orElseThrow(() ->
                        new IllegalArgumentException("Fleet %s has no machine number %d".formatted(name, machine)));
    }

    private int unitOf(int machine) {
        return state.registry().topology().unitNumberOf(member(machine).number());
    }

    private static FleetPlan plan(FleetDefinition definition, Catalogue published) {
        return new FleetPlan(definition, published.overlaid(definition.releases()), published);
    }
}
