package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.restart.HostTurns;
import io.hotfleet.planner.restart.NeedTurns;
import io.hotfleet.planner.restart.PartnerTurns;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.restart.TurnOrder;
import io.hotfleet.planner.ring.OtherGate;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Decision.Act;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.Decision.Rest;
import io.hotfleet.planner.wait.Decision.Wait;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses what a unit, which is a cluster or a stand-alone machine, does at a minute.
///
/// The algorithm:
///
/// 1. Visit the nodes that are up, in their order, once for each [Pass]: restarts for fixes, removals, Windows updates,
///    and commands for other updates alone. [WorkSelector] and [OtherWork] find each node's work.
/// 2. Skip work that has an [#obstacle], or that waits for its retry.
/// 3. Take the first remaining work. Nodes that gave their last command back go last, the longest waiting first.
///    One whose whole cluster was not ready keeps its turn to restart.
/// 4. [WorkTiming] turns that work into a command, or into a wait for the soak or the window. Without any work the unit
///    is held with the first obstacle, or rests.
/// 5. If the unit is to wait, repeat these steps for the work that is exempt from windows or from a freeze. If it has
///    a request, repeat them for the requested work, whose command takes precedence.
/// 6. A restart finally waits for its turn among [PartnerTurns], and any work for that among [HostTurns] and
///    [NeedTurns].
///
/// The guarantees:
///
/// - A decision has at most one command. The caller asks only while the unit has no open command, so its nodes are
///   updated one after another.
/// - Every restart has passed [RestartRules]. Neither a request nor an exemption lifts those rules, a hold or a missing
///   approval.
/// - A node whose own work is blocked, has failed or was given back does not take its peers' turn.
/// - Deciding changes no stored state. If no event occurs, the unit need not be decided again before the earlier of the
///   decision's own time and [#nextChange].
///
/// An instance caches answers about other units, so it serves one round or request. It is not thread-safe.
@NullMarked
public final class UnitDecider {
    static final List<Pass> PASSES = List.of(Pass.values());

    private static final int DEFERRAL_MINUTES_MAX = 60;

    // WaitReasons explains a decision with the parts that took it.
    final UpdateSelector selector;
    final RestartRules rules;
    final WorkSelector works;
    final OtherWork others;
    final WorkTiming timing;

    private final Policy policy;
    private final OtherGate trials;
    private final List<Pass> passes = new ArrayList<>(PASSES);
    private final WindowExemptions exemptions;

    /// The kinds of work, in order of precedence. Other updates come last, so that they delay no node's Windows update.
    enum Pass {
        FIX,
        REMOVAL,
        WINDOWS,
        OTHERS
    }

    /// The work that a decision considers.
    enum Among {
        ALL,
        EXEMPT,
        REQUESTED,
        PASSING_FREEZE
    }

    /// For units that are considered without their related machines.
    public UnitDecider(UpdateSelector selector, Restraints restraints) {
        this(selector, RestartRules.alone(selector.plan().definition(), restraints));
    }

    public UnitDecider(UpdateSelector selector, RestartRules rules) {
        this(selector, rules, OtherGate.OPEN);
    }

    public UnitDecider(UpdateSelector selector, RestartRules rules, OtherGate trials) {
        this.selector = selector;
        this.rules = rules;
        this.trials = trials;
        this.policy = selector.plan().definition().policy();
        if (selector.plan().blocks().isEmpty()) {
            passes.remove(Pass.REMOVAL);
        }
        if (policy.otherUpdates() != Policy.OtherUpdates.INSTALL) {
            passes.remove(Pass.OTHERS);
        }
        this.works = new WorkSelector(selector, rules);
        this.others = new OtherWork(selector, rules, trials);
        this.exemptions = new WindowExemptions(
                policy, selector.ringGate(), selector.plan().hotpatchWindow());
        this.timing = new WorkTiming(selector, rules, exemptions, others);
    }

    /// Decides only among restarts for fixes and removals.
    public UnitDecider withoutInstallations() {
        UnitDecider other = new UnitDecider(selector, rules);
        other.passes.removeAll(List.of(Pass.WINDOWS, Pass.OTHERS));
        return other;
    }

    /// Decides as if the other units were in these states.
    public UnitDecider among(UnitSource units) {
        return new UnitDecider(selector, rules.among(units), trials);
    }

    /// Whether the node has anything to do, whatever keeps it from that.
    public boolean hasWork(UnitSnapshot unit, int machine, long minute) {
        return passes.stream().anyMatch(pass -> work(unit, unit.indexOf(machine), minute, pass) != null);
    }

    public Decision decide(UnitSnapshot unit, long minute) {
        Decision decision = decideOutOfTurn(unit, minute);
        if (!(decision instanceof Act act)
                || !rules.related().concerns(act.command().machine())) {
            return decision;
        }
        Command command = act.command();
        TurnOrder order =
                new TurnOrder(rules.related().dependencies(), new MissedWindows(selector), policy.hasDefaultRings());
        Optional<Hold> wait = command.restart()
                ? new PartnerTurns(rules, order, this::readyToRestart)
                        .turn(unit, unit.unit().member(command.machine()), minute)
                : Optional.empty();
        wait = wait.or(
                () -> new HostTurns(rules, order, this::readyToRestart, this::fitsRestart).turn(unit, command, minute));
        wait = wait.or(() -> needTurns().turn(unit, unit.unit().member(command.machine()), command.restart(), minute));
        return wait.isPresent() ? wait.get() : decision;
    }

    public RestartRules rules() {
        return rules;
    }

    /// The first minute after this one in which time alone may change what a live unit does; or NEVER. Call it after
    /// the unit's decision.
    public long nextChange(UnitSnapshot unit, long minute) {
        long next = timing.nextChange(unit, minute);
        if (unit.hasRequests() && unit.unit().cluster()) {
            // Expedited work can pass the soak and then wait for its turn, which hides the wait of the requested work.
            for (boolean restart : new boolean[] {true, false}) {
                long soaked = unit.state().restedFrom() + timing.clusterSoak(unit.unit(), restart, minute);
                next = soaked > minute ? Math.min(next, soaked) : next;
            }
        }
        for (int i = 0; i < unit.nodes().size(); i++) {
            next = Math.min(
                    next,
                    selector.nextOvertaking(
                            unit.nodes().get(i),
                            unit.unit().members().get(i),
                            unit.unit().ring(),
                            minute));
        }
        return next;
    }

    /// The minute before which the unit's open command may begin outside its window; 0 if it may not.
    public long freeUntil(UnitSnapshot unit, long minute) {
        Command open = unit.state().open();
        Work work =
                exemptions.arePossible() ? works.work(unit, unit.indexOf(open.machine()), minute, open.action()) : null;
        long exempt = work != null && work.step().equals(RequestStep.of(open)) ? exemptions.until(work, minute) : 0;
        return Math.max(unit.requestedUntil(minute), exempt);
    }

    /// The freezes that apply to the unit's open command, if it begins in this minute.
    public FreezeCalendar freezes(UnitSnapshot unit, long minute) {
        Work work = commandedWork(unit, minute);
        return work == null ? FreezeCalendar.of(policy) : timing.freezesFor(unit, work, minute);
    }

    /// Why the unit's open command, if it began only now, could outlast its window or run into a freeze.
    public Optional<Obstacle> overrun(UnitSnapshot unit, long minute) {
        return timing.overrunOfCommand(unit, commandedWork(unit, minute), minute);
    }

    /// Why this node may not restart for its Windows update, whatever else it waits for and the other nodes can do.
    public Optional<Obstacle> refusalOfRestart(UnitSnapshot unit, Member member, long minute) {
        Work work = work(unit, unit.indexOf(member.number()), minute, Pass.WINDOWS);
        return Optional.ofNullable(
                work != null && work.restart() ? rules.refusalBeyondTurn(unit, member, minute) : null);
    }

    /// The work of the unit's open command, as it is derived now; null if the machine has other work or none.
    @Nullable
    Work commandedWork(UnitSnapshot unit, long minute) {
        Command open = unit.state().open();
        Work own = works.work(unit, unit.indexOf(open.machine()), minute, open.action());
        Work work = own == null && open.isForOthers() ? others.commanded(unit, minute) : own;
        return work != null && work.step().equals(RequestStep.of(open)) ? work : null;
    }

    private NeedTurns needTurns() {
        return new NeedTurns(rules, this::readyApartFromNeeds, this::fits);
    }

    /// Nobody yields to a machine that lets another tier go first, because that one may be yielding too.
    private Optional<Member> readyToRestart(UnitSnapshot unit, long minute) {
        if (!(decideOutOfTurn(unit, minute) instanceof Act act)
                || !act.command().restart()) {
            return Optional.empty();
        }
        Member member = unit.unit().member(act.command().machine());
        return needTurns().forEarlier(unit, member, true, minute).isEmpty() ? Optional.of(member) : Optional.empty();
    }

    private Optional<Command> readyApartFromNeeds(UnitSnapshot unit, long minute) {
        return decideOutOfTurn(unit, minute) instanceof Act act ? Optional.of(act.command()) : Optional.empty();
    }

    private boolean fitsRestart(UnitSnapshot unit, Member member, long minute) {
        return fits(unit, member, true, minute);
    }

    private boolean fits(UnitSnapshot unit, Member member, boolean restart, long minute) {
        for (Pass pass : passes) {
            Work work = work(unit, unit.indexOf(member.number()), minute, pass);
            if (work != null && work.restart() == restart && timing.start(unit, work, minute) instanceof Act) {
                return true;
            }
        }
        return false;
    }

    /// Ignores related machines that are merely busy. They matter only once the unit's window is open.
    private Decision decideOutOfTurn(UnitSnapshot unit, long minute) {
        Decision usual = decideAmong(unit, minute, Among.ALL);
        if (usual instanceof Wait wait
                && exemptions.arePossible()
                && !isExternal()
                && !risksWindow(unit, wait, minute)) {
            usual = sooner(wait, decideAmong(unit, minute, Among.EXEMPT));
        }
        if (usual instanceof Wait wait
                && !isExternal()
                && timing.freezeAhead(unit, minute).isPresent()) {
            Decision passing = decideAmong(unit, minute, Among.PASSING_FREEZE);
            usual = passing instanceof Rest ? wait : sooner(wait, passing);
        }
        if (!unit.hasRequests()) {
            return usual;
        }
        return switch (decideAmong(unit, minute, Among.REQUESTED)) {
            case Act act -> act;
            // Only a unit that is held is woken when the obstacle ends.
            case Hold hold ->
                usual instanceof Act
                        ? usual
                        : new Hold(unit.after(usual, 0).state().due(), hold.code(), hold.message());
            case Wait requested -> usual instanceof Wait wait ? sooner(wait, requested) : usual;
            case Rest unused -> usual;
        };
    }

    /// If a command is given back once more, the pause after it must not take the window from the unit's other work.
    private static boolean risksWindow(UnitSnapshot unit, Wait usual, long minute) {
        return unit.state().deferrals() > 0
                && usual.code() == WaitCode.WINDOW
                && usual.until() - minute <= DEFERRAL_MINUTES_MAX;
    }

    /// A restart that waits for the window must not keep the unit's hotpatches waiting.
    private static Decision sooner(Wait usual, Decision exempt) {
        return switch (exempt) {
            case Act act -> act;
            case Wait wait -> wait.until() < usual.until() ? wait : usual;
            case Rest rest -> new Wait(Math.min(rest.until(), usual.until()), usual.code());
            case Hold hold -> new Hold(Math.min(hold.until(), usual.until()), hold.code(), hold.message());
        };
    }

    /// Steps 1 to 4.
    Decision decideAmong(UnitSnapshot unit, long minute, Among among) {
        long retry = Minutes.NEVER;
        Obstacle held = null;
        Work deferred = null;
        long deferredAt = Minutes.NEVER;
        boolean isTurnKept = false;
        for (int pass = 0; pass < passes.size(); pass++) {
            for (int i = 0; i < unit.nodes().size(); i++) {
                Node node = unit.nodes().get(i);
                Work work = node.online() ? work(unit, i, minute, passes.get(pass)) : null;
                if (work == null
                        || (among == Among.REQUESTED && !work.isRequested(node, minute))
                        || (among == Among.PASSING_FREEZE && !timing.passesFreeze(unit, work, minute))
                        || (among == Among.EXEMPT && !exemptions.cover(work, minute))) {
                    continue;
                }
                Obstacle obstacle = obstacle(unit, work, minute);
                if (obstacle != null) {
                    // A request finds the obstacles of its machines itself, except for a trial.
                    boolean isTrial = among == Among.REQUESTED
                            && passes.get(pass) == Pass.OTHERS
                            && obstacle.code().has(WaitCode.Trait.OTHER_TRIAL);
                    // A host that is held for good must not hide what its peers wait for.
                    held = held == null || isTrial || held.code() == WaitCode.HOST_HELD ? obstacle : held;
                } else if (work.retryAt(node, minute) > minute) {
                    retry = Math.min(retry, work.retryAt(node, minute));
                } else if (!isTurnKept || !work.restart()) {
                    if (!goesLast(node.marks(), work)) {
                        return timed(unit, work, minute);
                    }
                    isTurnKept |= work.restart() && node.marks().waitsWithCluster();
                    if (deferred == null || node.marks().deferredAt() < deferredAt) {
                        deferred = work;
                        deferredAt = node.marks().deferredAt();
                    }
                }
            }
        }
        if (deferred != null) {
            return timed(unit, deferred, minute);
        }
        long next = Math.min(retry, timing.nextOffer(unit.unit(), minute));
        Obstacle shown = held == null && among == Among.ALL ? works.missing(unit, minute) : held;
        // A missing approval is shown at once, so that it can be given before the retry.
        return shown == null || (among == Among.ALL && retry < Minutes.NEVER && shown.code() != WaitCode.APPROVAL)
                ? new Rest(next)
                : new Hold(next, shown.code(), shown.message());
    }

    /// A removal keeps its precedence unless it was itself given back.
    private static boolean goesLast(Marks marks, Work work) {
        return work.action() == Action.UNINSTALL
                ? marks.has(Mark.Kind.DEFERRED, work.kb())
                : marks.deferredAt() != Minutes.NEVER;
    }

    private Decision timed(UnitSnapshot unit, Work work, long minute) {
        return isExternal()
                ? new Wait(timing.nextOffer(unit.unit(), minute), WaitCode.EXTERNAL_INSTALLER)
                : timing.start(unit, work, minute);
    }

    @Nullable
    Work work(UnitSnapshot unit, int index, long minute, Pass pass) {
        return switch (pass) {
            case FIX -> works.work(unit, index, minute, Action.FIX);
            case REMOVAL -> works.work(unit, index, minute, Action.UNINSTALL);
            case WINDOWS -> windowsUpdate(unit, index, minute);
            case OTHERS ->
                policy.otherUpdates() == Policy.OtherUpdates.INSTALL
                                && lacksOthers(unit.nodes().get(index))
                                && works.work(unit, index, minute, Action.INSTALL) == null
                        ? others.own(unit, unit.unit().members().get(index), minute)
                        : null;
        };
    }

    /// Other updates share its restart, provided that the window is long enough for all of them.
    private @Nullable Work windowsUpdate(UnitSnapshot unit, int index, long minute) {
        Work work = works.work(unit, index, minute, Action.INSTALL);
        if (work == null
                || !work.restart()
                || work.doubt() != null
                || !lacksOthers(unit.nodes().get(index))) {
            return work;
        }
        if (unit.nodes().get(index).marks().isReportOnly()) {
            // The rest of the fleet would wait for it to try them.
            return work;
        }
        Work shared = others.addedTo(work, unit, minute);
        if (timing.isFrozenByOthers(unit, work, shared, minute)) {
            return work;
        }
        // Another machine's short trial must not hide that this one cannot restart at all.
        Obstacle refusal = shared.doubt() == null ? null : rules.refusal(unit, work.member(), minute);
        boolean hidesQuorum = refusal != null && refusal.code().has(WaitCode.Trait.FORBIDS_RESTART);
        return !hidesQuorum && timing.windowTooShort(unit, shared, minute) == null ? shared : work;
    }

    private boolean lacksOthers(Node node) {
        return !node.marks().others().missing().isEmpty() && policy.installsOtherUpdates();
    }

    /// What blocks the work, apart from the time and its turn among related machines; null if nothing does.
    @Nullable
    Obstacle obstacle(UnitSnapshot unit, Work work, long minute) {
        Restraints restraints = rules.restraints();
        Member member = work.member();
        Optional<Message> hold = restraints.isEmpty() ? Optional.empty() : restraints.hold(unit.unit(), member, policy);
        if (hold.isPresent()) {
            return new Obstacle(restraints.holdCode(), hold.get());
        }
        // If another tool installs, a slot shows that the work is going on.
        if (work.doubt() != null || isExternal()) {
            return work.doubt();
        }
        Optional<RestartSlot> slot = restraints.isEmpty() ? Optional.empty() : restraints.slot(unit.unit());
        if (slot.isPresent()) {
            return new Obstacle(WaitCode.SLOT, slot.get().obstacle());
        }
        if (!rules.neverSeen().isEmpty() && rules.neverSeen().contains(member.number())) {
            return RestartRules.neverSeen(member);
        }
        // Its command would stay open for ever, and its peers, related machines, the trial of an other update or the
        // undoing of its steps would wait for the result.
        if (unit.node(member.number()).marks().isReportOnly()
                && (unit.unit().cluster()
                        || rules.related().concerns(member.number())
                        || policy.stepMinutesFor(member.roles()) > 0
                        || (work.action() == Action.INSTALL && work.selected() == null))) {
            return new Obstacle(WaitCode.NODE_REPORT, RolloutReason.REPORTS_ONLY.of(member.name()));
        }
        Obstacle refusal = work.restart()
                ? rules.refusalBeyondTurn(unit, member, minute)
                : rules.obstacleToHotpatch(unit, member, minute);
        Obstacle lasting = refusal == null ? timing.windowTooShort(unit, work, minute) : refusal;
        return lasting == null ? stepDelay(unit.node(member.number()), work, minute) : lasting;
    }

    /// No step delays a removal.
    private static @Nullable Obstacle stepDelay(Node node, Work work, long minute) {
        StepDelay delay = node.marks().first(StepDelay.class);
        return delay != null && minute < delay.until() && work.action() != Action.UNINSTALL
                ? new Obstacle(WaitCode.STEP, delay.reason(work.member().name()))
                : null;
    }

    boolean isExternal() {
        return policy.installer() == Policy.Installer.EXTERNAL;
    }
}
