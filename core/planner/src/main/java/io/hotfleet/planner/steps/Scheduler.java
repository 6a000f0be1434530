package io.hotfleet.planner.steps;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.intake.ReportApplier;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.restart.RelatedEvents;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Advances a rehearsed fleet by one step: reports go in and commands come out. It reads no clock and knows no
/// database; all state is in a [FleetState].
///
/// ## Algorithm
///
/// A *unit* is a cluster or a stand-alone machine. Each unit has its own time and a *due* minute for its next
/// decision, so a step only touches units that have reported or are due. For a step to the minute `until`:
///
/// 1. **Apply reports** in order of time ([ReportApplier]). A report whose sequence number is not above the machine's
///    last one is stale and is skipped. A report that ends a command makes its unit due.
/// 2. **Pick the ring**: the lowest one with an open command or a decision due before `until`.
/// 3. **Load the due units** of that ring in order of number, until [WorkingSet#UNITS_MAX] units are in hand.
/// 4. **Decide** them in order of name ([UnitDecider]). A unit moves from one due minute to the next until it issues a
///    command or reaches `until`. A unit that has nothing left to do *settles* the offers that are open to it. When the
///    last unit of a ring settles an offer, the next ring is woken for the end of the soak time ([RingProgress]).
/// 5. **Save** the changes and the fleet's position.
///
/// The caller carries out the commands and repeats the step with their reports, until there are neither reports nor
/// [StepResult#more]. Everything before `until` is then decided.
///
/// ## Related machines
///
/// Units whose machines are related ([RelatedMachines]) cannot each run ahead in their own time. A fleet that has any
/// is decided only up to a *horizon*: the minute after the earliest one in which such a unit is due or began its open
/// command. With several rings, everything before that minute is decided first, because it may open a ring and make a
/// related unit due earlier. Related units therefore decide in order of time across all rings, and know when each
/// earlier command ended. Other fleets have `until` as their horizon.
///
/// ## Guarantees
///
/// - A unit has at most one open command, so the nodes of a cluster are updated one at a time.
/// - The restarts of related machines never overlap.
/// - Every command starts before `until`, and command ids are consecutive.
/// - The same fleet and the same steps give the same commands with the same ids, in every [FleetState].
/// - What opens for a ring does not depend on the order in which units report, because a ring is decided only after
///   the lower ones have reached `until`.
/// - Sending a report again changes nothing. If a report is refused, nothing of the step is saved, apart from the
///   assignment of rings.
/// - The number of units that a step loads is bounded, whatever the size of the fleet, apart from related units.
///
/// This class serves only the deprecated route `/steps`.
@NullMarked
public final class Scheduler {

    public static final String UNSUPPORTED =
            "perRole, batches and an order need a live fleet or `hotfleet rehearse`; /steps does not support them";

    /// The most passes of one step, each of which moves the horizon on without issuing a command.
    private static final int PASSES_MAX = 1_000;

    private final FleetState state;
    private final FleetModel fleet;
    private final UnitStore.Position start;
    private final long until;
    private final WorkingSet units;
    private final Rings rings;
    private final UnitDecider planner;
    private final Dependencies dependencies;
    private final List<Command> commands = new ArrayList<>();
    private long horizon;
    private boolean idle;

    private Scheduler(FleetState state, FleetModel fleet, long requested) {
        this.state = state;
        this.fleet = fleet;
        this.start = state.position();
        this.until = Math.min(
                Math.max(requested, start.clock()), Math.min(fleet.plan().end(), Minutes.NEVER - 1));
        this.units = new WorkingSet(state, fleet.topology());
        this.rings = Rings.load(state, fleet, until);
        this.dependencies = fleet.topology().dependencies();
        FleetDefinition definition = fleet.plan().definition();
        RelatedMachines related = RelatedMachines.stepped(dependencies, units);
        this.planner = new UnitDecider(
                new UpdateSelector(fleet.plan(), fleet.entitlements(), rings.gate()),
                new RestartRules(definition, Restraints.NONE, related, Set.of(), Set.of(), 0));
    }

    /// @param reports of machines that the fleet has, in any order
    /// @throws ReportRefused if a report contradicts the commands that were issued
    /// @throws IllegalArgumentException for a live fleet, whose commands need the checks of its own driver
    public static StepResult step(FleetState state, FleetModel fleet, long until, List<NodeReport> reports) {
        if (fleet.plan().definition().live()) {
            throw new IllegalArgumentException("A live fleet cannot be stepped");
        }
        Scheduler pass = new Scheduler(state, fleet, until);
        StepResult first = pass.run(reports);
        StepResult last = first;
        for (int i = 1; i < PASSES_MAX && pass.idle; i++) {
            pass = new Scheduler(state, fleet, until);
            last = pass.run(List.of());
        }
        return new StepResult(
                last.commands(), last.cursor(), last.more(), first.applied(), first.stale(), last.until());
    }

    /// Whether a new or changed entitlement makes its machine's unit decide again. One that begins before the
    /// rehearsal does not, because no decision was taken without it.
    public static boolean wakes(Entitlement entitlement, long started) {
        return entitlement.from() >= started;
    }

    private StepResult run(List<NodeReport> reports) {
        List<AppliedReport> applied = apply(reports);

        horizon = dependencies.isEmpty() ? until : horizon();

        int ring = rings.active(units, horizon);
        int after = until > start.clock() || !dependencies.isEmpty() ? 0 : rings.resumeAfter(start.swept());
        UnitStore.Due due = state.loadDue(horizon, ring, after, units.numbers(), units.room());
        units.add(due.units());
        boolean finished = decide(ring);

        state.saveReports(applied);
        units.save();
        rings.save();
        long cursor = start.cursor() + commands.size();
        state.savePosition(new UnitStore.Position(until, cursor, finished ? swept(due, after) : 0));

        idle = !dependencies.isEmpty() && commands.isEmpty() && state.isIdleWithUnitsDue(until);
        boolean more = idle || due.more() || !finished || (dependencies.isEmpty() && rings.isNextRingWaiting(until));
        return new StepResult(commands, cursor, more, applied.size(), reports.size() - applied.size(), until);
    }

    private long horizon() {
        units.save();
        long earliest = state.earliestRelated();
        if (earliest >= until) {
            return until;
        }
        return rings.isAnyActiveBefore(earliest) ? earliest : earliest + 1;
    }

    private static int swept(UnitStore.Due due, int after) {
        if (!due.more()) {
            return Integer.MAX_VALUE;
        }
        return due.units().isEmpty() ? after : due.units().getLast().unit().number();
    }

    private List<AppliedReport> apply(List<NodeReport> reports) {
        int[] reporting = new int[reports.size()];
        Arrays.setAll(
                reporting, i -> fleet.topology().unitNumberOf(reports.get(i).machine()));
        units.load(reporting);
        ReportApplier applier = new ReportApplier(fleet.plan());
        RelatedEvents related = new RelatedEvents(dependencies, units, units::put);
        List<AppliedReport> applied = new ArrayList<>(reports.size());
        for (NodeReport report : NodeReport.inTime(reports)) {
            UnitSnapshot before = units.ofMachine(report.machine());
            Node node = before.node(report.machine());
            if (report.seq() > node.seq()) {
                UnitSnapshot after = applier.apply(before, report);
                units.put(after);
                related.reported(report, 0);
                Command open = before.state().open();
                Command answered = open != null && open.id() == report.command() ? open : null;
                applied.add(new AppliedReport(report, answered, node, after.node(report.machine())));
            }
        }
        return applied;
    }

    /// Returns whether every loaded unit of the ring has issued a command or reached the horizon.
    private boolean decide(int ring) {
        List<UnitSnapshot> ofRing = new ArrayList<>(units.snapshots());
        ofRing.removeIf(snapshot -> snapshot.unit().ring() != ring);
        ofRing.sort(units.decisionOrder());
        boolean finished = true;
        for (UnitSnapshot snapshot : ofRing) {
            UnitSnapshot decided = decide(snapshot);
            finished &= !isUndecided(decided.state());
            units.put(decided.overtaken());
        }
        return finished;
    }

    private UnitSnapshot decide(UnitSnapshot snapshot) {
        UnitSnapshot now = snapshot;
        for (int i = 0; i < WorkingSet.DECISIONS_MAX && isUndecided(now.state()); i++) {
            long minute = now.state().next();
            Decision decision = planner.decide(now, minute);
            now = now.after(decision, start.cursor() + commands.size() + 1);
            if (decision instanceof Decision.Act) {
                commands.add(now.state().open());
            } else if (!waits(decision)) {
                now = rings.settle(now, minute);
            }
        }
        return now;
    }

    /// A unit that waits for a time or for its turn still has its work ahead, and so delays the next ring.
    private static boolean waits(Decision decision) {
        return decision instanceof Decision.Wait
                || (decision instanceof Decision.Hold hold && hold.code() == WaitCode.RELATED_MACHINE);
    }

    private boolean isUndecided(UnitState unit) {
        return unit.open() == null && unit.next() < horizon;
    }

    public static boolean supports(Policy policy) {
        return !policy.hasBatchesOrOrder() && policy.perRoleRing() < 0;
    }
}
