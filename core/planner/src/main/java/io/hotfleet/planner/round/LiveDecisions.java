package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.decision.WaitReasons;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.progress.HealthGate;
import io.hotfleet.planner.restart.Reconnections;
import io.hotfleet.planner.restart.RelatedEvents;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.slot.RestartMarks;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.Patience;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.step.StepGate;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The decisions of one round in a live fleet.
///
/// 1. Each unit in hand that has an open command checks whether it would still be given that command. If not, and the
///    command has not been started, it is withdrawn.
/// 2. Each unit without a command decides, and sleeps until the first minute in which time alone may change the result.
///    Every other change has to wake it.
///    A new command that has steps is withheld, and is checked again when they are done ([StepGate]).
/// 3. The units of the sweep go through the same steps although they are asleep. One that gives or withdraws a command,
///    or turns out to be due earlier, should have been woken; it is counted and logged.
///
/// A unit with related machines ([RelatedMachines]) brings all units connected to it into the round. Whatever wakes one
/// of them therefore wakes those that wait for it, and each decision sees the others' slots, fences and heartbeats.
/// Hosts would connect most of a fleet, so across them a unit brings only its neighbours, and reads theirs.
/// Across needs, it brings only the units that are waiting ([InterruptionWatch#waiting]).
@NullMarked
final class LiveDecisions {
    /// How long a late report can still answer a withdrawn command.
    private static final long WITHDRAWN_KEPT_MINUTES = Duration.ofDays(35).toMinutes();

    private final LiveContext in;
    private final UnitStore.Position start;
    private final long minute;
    private final long notBefore;
    private final Patience patience;
    private final WorkingSet units;
    private final NearbyUnits nearby;
    private final LivenessCheck liveness;
    private final Withdrawals withdrawals;
    private final OtherTrials trials;
    private final InterruptionWatch interruptions;
    private final StepGate steps;
    private final HiddenTrouble trouble;
    private final List<Command> commands = new ArrayList<>();
    private final Map<Integer, @Nullable Obstacle> holds = new HashMap<>();
    private final Set<Integer> deferred = new HashSet<>();
    private final Set<Integer> answering = new HashSet<>();
    private final Set<Integer> busy = new HashSet<>();
    private final Set<Integer> lostCommand = new HashSet<>();
    private final WindowCache windows = new WindowCache();
    /// The units in hand, and those that their decisions may read.
    private Set<Integer> readable = Set.of();

    private boolean more;

    /// Evidence has arisen since the rollouts were counted, for example because an updated machine that is down has
    /// lost the restart that explained it. Nothing begins until that is counted.
    private boolean uncountedHarm;

    private @Nullable Boolean verdictOverdue;

    LiveDecisions(
            LiveContext in,
            long notBefore,
            WorkingSet units,
            NearbyUnits nearby,
            LivenessCheck liveness,
            OtherTrials trials,
            InterruptionWatch interruptions) {
        this.nearby = nearby;
        this.trials = trials;
        this.interruptions = interruptions;
        this.in = in;
        this.start = in.state().position();
        this.minute = in.minute();
        this.notBefore = notBefore;
        this.patience = in.patience();
        this.units = units;
        this.liveness = liveness;
        this.withdrawals = in.state().withdrawals();
        this.steps = new StepGate(in, units, nearby);
        this.trouble = new HiddenTrouble(in, units, nearby);
    }

    void awaitCount() {
        uncountedHarm = true;
    }

    /// Notes the reports that a unit has just learned of.
    void reported(UnitSnapshot before, List<NodeReport> reports) {
        Command open = before.state().open();
        for (NodeReport report : reports) {
            steps.reported(report);
            boolean isDeferral = report.outcome() == Outcome.DEFERRED && !report.confirmsWithdrawal();
            if (isDeferral && open != null && open.id() == report.command()) {
                Message reason = report.deferral(before.unit().member(report.machine()));
                holds.put(before.unit().number(), new Obstacle(WaitCode.DEFERRED, reason));
                deferred.add(before.unit().number());
                if (NotOffered.isReported(report)
                        && !before.node(report.machine()).marks().has(Mark.Kind.SUPERSEDED, report.kb())) {
                    units.put(units.of(before.unit()).due(minute + NotOffered.RETRY_MINUTES));
                }
                wakeForExpiry(units.of(before.unit()));
            } else if (report.outcome().installs() && report.command() != 0) {
                answering.add(report.machine());
            }
        }
    }

    /// A request can expire during the pause that follows a deferral.
    private void wakeForExpiry(UnitSnapshot unit) {
        long due = unit.state().due();
        for (Node node : unit.nodes()) {
            due = node.marks().hasRequest() ? Math.min(due, node.marks().nextChange(minute)) : due;
        }
        units.put(unit.due(due));
    }

    RoundResult decide(RolloutGates rollouts, List<Unit> swept) {
        if (units.numbers().isEmpty() && swept.isEmpty()) {
            write();
            return RoundResult.NOTHING;
        }
        // What woke units since these were read has not reached the copies in hand.
        for (UnitSnapshot unit : units.snapshots()) {
            if (unit.state().due() > minute && !deferred.contains(unit.unit().number())) {
                units.put(unit.due(minute));
            }
        }
        List<Unit> connected = loadNeighbours();
        connected.addAll(loadConnected());
        connected.addAll(loadWaitingForNeeds());
        Set<Integer> unreviewed = dueAmong(connected);
        more |= !unreviewed.isEmpty() && !liveness.postponesAll();
        List<Unit> sleeping = new ArrayList<>(swept);
        sleeping.removeIf(units::has);
        units.load(sleeping);
        if (!sleeping.isEmpty()) {
            sleeping.addAll(loadConnected());
        }
        updateWitnesses();
        readable = hosts().isEmpty() && !in.topology().dependencies().needs().hasInterruptions()
                ? units.numbers()
                : in.topology().dependencies().readFor(units.numbers());
        liveness.check(readable);
        wake(connected);
        Map<Integer, UnitState> asleep = wake(sleeping);
        steps.review();
        UnitDecider planner = planner(rollouts);
        steps.endNeedlessDelays(planner);
        new HoldReview(in, rollouts, planner.rules(), units).run();
        interruptions.review(new Reconnections(planner.rules()));
        List<String> withdrawn = new ArrayList<>();
        // The fence of a withdrawn restart can be an objection to the command of a related machine.
        while (withdrawn.addAll(withdraw(planner, units.snapshots()))) {
            planner = planner(rollouts);
        }
        if (uncountedHarm) {
            steps.releaseGuests();
            write();
            return new RoundResult(delivered(), withdrawn, List.of(), true);
        }
        SlotBudget budget = new SlotBudget(in, units);
        for (UnitSnapshot listed : inHand()) {
            // The command of its host may have marked it meanwhile.
            UnitSnapshot unit = units.of(listed.unit());
            if (unit.state().due() <= minute
                    && !liveness.postpones(unit.unit())
                    && !unreviewed.contains(unit.unit().number())) {
                OptionalLong pauseEnd = new DeferralPause(planner, patience, minute).end(unit);
                if (pauseEnd.isPresent()) {
                    units.put(unit.due(pauseEnd.getAsLong()));
                    continue;
                }
                UnitSnapshot now = unit.state().open() == null ? decide(planner, budget, unit) : await(planner, unit);
                long review = MachineReview.next(
                        in, rollouts, now, holds.get(now.unit().number()));
                units.put(review < now.state().due() ? now.due(review) : now);
                if (!Objects.equals(unit.state().open(), now.state().open())) {
                    markRestart(now.state().open(), planner);
                }
            }
        }
        more |= withdrawn.addAll(withdraw(planner, overtakenClaimants()));
        more |= steps.releaseGuests();
        wakeLostRestarts();
        wakeAgain(hostsOutOfTurn());
        wakeAgain(lostCommand);
        new MachineReview(in, rollouts, units).noteNewTrouble(holds);
        write();
        more |= !liveness.postponesAll() && budget.wakeWaiting();
        forgetWithdrawn(swept);
        return new RoundResult(delivered(), withdrawn, missed(asleep), more);
    }

    private List<Command> delivered() {
        return commands.stream().filter(command -> !command.isWithheld()).toList();
    }

    /// These did not fit into the round, which has thus not reviewed their marks. They are read, and stay due.
    private Set<Integer> dueAmong(List<Unit> connected) {
        Set<Integer> due = new HashSet<>();
        for (Unit unit : connected) {
            if (units.of(unit).state().due() <= minute) {
                due.add(unit.number());
            }
        }
        return due;
    }

    /// A machine that is down with an overdue restart does not keep those before it in the order from restarting. If
    /// one of them does, the next round has to withdraw that command.
    private void wakeLostRestarts() {
        Dependencies dependencies = in.topology().dependencies();
        for (UnitSnapshot unit : dependencies.isEmpty() ? List.<UnitSnapshot>of() : units.snapshots()) {
            Command open = unit.state().open();
            if (open != null
                    && open.restart()
                    && !unit.node(open.machine()).online()
                    && commands.stream()
                            .anyMatch(other -> other.restart()
                                    && dependencies
                                            .link(open.machine(), other.machine())
                                            .isPresent())) {
                units.put(unit.due(minute));
            }
        }
    }

    private void markRestart(@Nullable Command issued, UnitDecider planner) {
        RestartMarks marks = new RestartMarks(in, nearby);
        if (issued != null && issued.restart() && marks.concern(issued.machine())) {
            marks.permitted(issued.machine(), planner.rules().restraints());
        }
    }

    /// Loads and returns the hosts, guests and partners that may be waiting for the units in hand.
    private List<Unit> loadNeighbours() {
        List<Unit> neighbours = new ArrayList<>();
        if (!hosts().isEmpty()) {
            for (int number : withClustersOfHosts(hosts().withNeighbours(units.numbers()))) {
                if (!units.has(number)) {
                    neighbours.add(in.topology().unit(number));
                }
            }
            units.load(neighbours);
        }
        return neighbours;
    }

    private List<Unit> loadWaitingForNeeds() {
        List<Unit> waiting = new ArrayList<>(interruptions.waiting());
        if (!waiting.isEmpty()) {
            units.load(waiting);
            waiting.addAll(loadConnected());
        }
        return waiting;
    }

    /// If a neighbouring host begins its restart, a cluster of hosts beside it may go on with another node.
    private Set<Integer> withClustersOfHosts(Collection<Integer> near) {
        Set<Integer> all = new LinkedHashSet<>(near);
        List<Integer> nearHosts = near.stream()
                .filter(number -> !units.has(number) && hasHost(number))
                .toList();
        hosts().withNeighbours(nearHosts).stream()
                .filter(number -> in.topology().unit(number).cluster() && hasHost(number))
                .forEach(all::add);
        return all;
    }

    private boolean hasHost(int unit) {
        return in.topology().unit(unit).members().stream()
                .anyMatch(member -> hosts().hosts().contains(member.number()));
    }

    /// A unit that was only a neighbour has not brought its own neighbours, who may wait for its command or yield to
    /// it.
    private void wakeAgain(Set<Integer> changed) {
        changed.removeIf(number ->
                units.numbers().containsAll(in.topology().dependencies().withNeighbours(List.of(number))));
        for (int number : changed) {
            units.put(units.unit(number).due(minute));
            more = true;
        }
    }

    /// The hosts that were only waiting for their turn, and now wait for something else.
    private Set<Integer> hostsOutOfTurn() {
        List<Integer> idle = new ArrayList<>();
        for (UnitSnapshot unit : hosts().isEmpty() ? List.<UnitSnapshot>of() : units.snapshots()) {
            if (hasHost(unit.unit().number())
                    && unit.state().open() == null
                    && holds.containsKey(unit.unit().number())) {
                idle.add(unit.unit().number());
            }
        }
        Set<Integer> found = new HashSet<>();
        if (!idle.isEmpty()) {
            in.state().restraints().held(idle).get().forEach((number, before) -> {
                if (before.code() == WaitCode.RELATED_MACHINE && !isSameKind(before, holds.get(number))) {
                    found.add(number);
                }
            });
        }
        return found;
    }

    private static boolean isSameKind(Obstacle before, @Nullable Obstacle now) {
        return now != null
                && now.code() == before.code()
                && now.message().code().equals(before.message().code());
    }

    private HostedMachines hosts() {
        return in.topology().dependencies().hosts();
    }

    /// Loads and returns the units that are connected to those in hand.
    private List<Unit> loadConnected() {
        if (in.topology().dependencies().isEmpty()) {
            return List.of();
        }
        List<Unit> connected = new ArrayList<>();
        for (int number : in.topology().dependencies().connected(units.numbers())) {
            if (!units.has(number)) {
                connected.add(in.topology().unit(number));
            }
        }
        units.load(connected);
        return connected;
    }

    private void updateWitnesses() {
        Dependencies dependencies = in.topology().dependencies();
        RelatedEvents events = new RelatedEvents(dependencies, units, units::put);
        for (UnitSnapshot unit : units.snapshots()) {
            if (unit.cluster() != null) {
                int host = dependencies.witnessHost(unit.unit().number());
                events.witnessIs(
                        unit, host == 0 || units.ofMachine(host).node(host).online(), minute);
            }
        }
        units.snapshots().stream()
                .filter(unit -> unit.cluster() != null)
                .forEach(unit -> events.followWitnessCluster(unit.unit().number(), units.numbers(), minute));
    }

    /// In the order of their commands.
    private List<UnitSnapshot> inHand() {
        List<UnitSnapshot> sorted = units.snapshots();
        sorted.sort(units.decisionOrder());
        Needs needs = in.topology().dependencies().needs();
        if (needs.hasInterruptions()) {
            // A higher tier then sees the lower one's command, and is spared a second decision a minute later.
            sorted.sort(Comparator.comparingInt(
                    unit -> needs.tier(unit.nodes().getFirst().machine())));
        }
        if (!in.topology().claims().isEmpty()) {
            // Declared nodes need not wait for a claimant, so it has to see their commands.
            sorted.sort(Comparator.comparing(unit -> !claimedNodes(unit).isEmpty()));
        }
        return sorted;
    }

    private List<Dependencies.Link> claimedNodes(UnitSnapshot unit) {
        return in.topology().dependencies().claimedNodes(unit.nodes().getFirst().machine());
    }

    /// The claimants whose restart a declared node has just overtaken, as units that are due.
    private List<UnitSnapshot> overtakenClaimants() {
        Set<Integer> overtaken = new TreeSet<>();
        for (Command command : in.topology().claims().isEmpty() ? List.<Command>of() : commands) {
            in.topology()
                    .dependencies()
                    .claimants(command.machine())
                    .forEach(claimant -> overtaken.add(claimant.unit()));
        }
        return overtaken.stream()
                .map(units::unit)
                .filter(unit ->
                        unit.state().open() != null && unit.state().open().restart())
                .map(unit -> unit.due(minute))
                .toList();
    }

    private UnitDecider planner(RolloutGates rollouts) {

        Restraints restraints = in.state().restraints().restraints(readable).get();
        FleetDefinition fleet = in.plan().definition();
        RelatedMachines related = new RelatedMachines(in.topology().dependencies(), nearby);
        return new UnitDecider(
                in.selector(rollouts),
                new RestartRules(fleet, restraints, related, Set.of(), liveness.neverSeen(), patience.grace()),
                trials.gate(in));
    }

    /// Wakes the units of the sweep, and returns their states before that. It skips those that pause after a deferral,
    /// and those with a report that is about to wake them.
    private Map<Integer, UnitState> wake(List<Unit> sleeping) {
        if (sleeping.isEmpty()) {
            return Map.of();
        }
        Map<Integer, UnitState> asleep = new HashMap<>();
        boolean hasNeeds = in.topology().dependencies().needs().hasInterruptions();
        boolean hasSlotLimit = in.policy().slotLimit() < Policy.SLOTS_MAX;
        List<Integer> waiting = sleeping.stream()
                .filter(unit -> units.of(unit).state().deferrals() > 0
                        || hosts().concernsUnit(unit.number())
                        || hasSlotLimit
                        || hasNeeds)
                .map(Unit::number)
                .toList();
        Map<Integer, Obstacle> held = waiting.isEmpty()
                ? Map.of()
                : in.state().restraints().held(waiting).get();
        for (Unit unit : sleeping) {
            UnitState state = units.of(unit).state();
            Obstacle obstacle = held.get(unit.number());
            boolean pauses = state.open() == null && obstacle != null && obstacle.code() == WaitCode.DEFERRED;
            if (!pauses && state.at() <= minute && !liveness.postpones(unit)) {
                // Not every change two steps away wakes a unit that yields to a host, because that wait ends by itself.
                boolean yields = obstacle != null
                        && hosts().concernsUnit(unit.number())
                        && obstacle.message().is(WaitText.RESTARTS_FIRST);
                // A free place wakes a waiting unit only at the end of the round.
                boolean awaitsPlace = obstacle != null && obstacle.code() == WaitCode.SLOT_LIMIT;
                boolean awaitsNeeded =
                        obstacle != null && obstacle.message().is(InterruptionText.GOES_FIRST_IN_APPLICATION);
                if (!yields && !awaitsPlace && !awaitsNeeded) {
                    asleep.put(unit.number(), state);
                }
                units.put(units.of(unit).due(minute));
            }
        }
        return asleep;
    }

    private List<String> missed(Map<Integer, UnitState> asleep) {
        List<String> missed = new ArrayList<>();
        asleep.forEach((number, before) -> {
            UnitSnapshot now = units.of(in.topology().unit(number));
            // A unit that waits for a related machine does not wake for the end of its window.
            boolean early = before.open() == null
                    && now.state().due() < before.due()
                    && !in.topology().dependencies().hasUnit(number);
            if (!steps.hasAnswer(number)
                    && (early || !Objects.equals(before.open(), now.state().open()))) {
                missed.add(now.unit().name());
            }
        });
        return missed;
    }

    /// Returns the unit and the reason of each command that was withdrawn.
    private List<String> withdraw(UnitDecider planner, List<UnitSnapshot> among) {
        Map<Integer, Obstacle> objections = new HashMap<>();
        List<Withdrawals.Request> requests = new ArrayList<>();
        for (UnitSnapshot unit : among) {
            Command open = unit.state().open();
            if (open != null && unit.state().due() <= minute) {
                objection(planner, unit)
                        .or(() -> expiry(planner, unit) <= minute
                                ? Optional.of(new Obstacle(WaitCode.WINDOW, WaitText.WINDOW_ENDED.of()))
                                : Optional.empty())
                        .ifPresent(objection -> {
                            objections.put(unit.unit().number(), objection);
                            requests.add(new Withdrawals.Request(unit.unit().number(), open.id(), fence(unit, open)));
                        });
            }
        }
        if (requests.isEmpty()) {
            return List.of();
        }
        Withdrawals.Result result = withdrawals.withdraw(requests, minute);
        busy.addAll(result.busy());
        lostCommand.addAll(result.withdrawn());
        MarkChanges unanswered = new MarkChanges(in, units);
        List<UnitSnapshot> before =
                result.withdrawn().stream().sorted().map(units::unit).toList();
        for (int number : result.withdrawn()) {
            UnitSnapshot unit = units.of(in.topology().unit(number));
            Node node = unit.node(unit.state().open().machine());
            uncountedHarm |= unit.state().open().mayHaveRestarted()
                    && !node.online()
                    && node.marks().changedAt(node.kb()) > 0;
            Command open = unit.state().open();
            // The machine's next update ends this mark, and may have come already.
            if (open.action() == Command.Action.INSTALL
                    && !open.isWithheld()
                    && node.marks().installedAt() <= open.at()
                    && Objects.requireNonNull(objections.get(number)).message().is(WaitText.WINDOW_ENDED)) {
                Mark mark = new Mark.Event(Mark.Kind.UNANSWERED, null, open.at(), false);
                unanswered.put(node, node.marks().with(mark));
            }
            if (open.reconnects() && Reconnections.mayStillRun(node, open.at(), minute)) {
                unanswered.put(node, node.marks().with(Mark.Kind.RECONNECT_WITHDRAWN, null, open.at()));
            }
            units.put(unit.withdrawn(minute));
        }
        unanswered.save();
        steps.withdrawn(before);
        return result.withdrawn().stream()
                .sorted()
                .map(number -> units.unit(number).unit().name() + ": "
                        + Objects.requireNonNull(objections.get(number)).reason())
                .toList();
    }

    /// A withheld command also has to meet the conditions for a new one. An overdue verdict does not interrupt a step,
    /// because it usually arrives before that is done.
    private Optional<Obstacle> objection(UnitDecider planner, UnitSnapshot unit) {
        Command open = unit.state().open();
        boolean awaitsVerdict = open.isWithheld()
                && open.action() == Command.Action.INSTALL
                && !steps.awaitsAnswer(open)
                && isVerdictOverdue();
        return steps.objection(unit, planner)
                .or(() -> new WaitReasons(planner).objection(unit, minute))
                .or(() -> awaitsVerdict ? Optional.of(HealthGate.OVERDUE) : Optional.empty());
    }

    private boolean isVerdictOverdue() {
        if (verdictOverdue == null) {
            verdictOverdue = new HealthGate(in).isOverdue();
        }
        return verdictOverdue;
    }

    /// Until when the other nodes wait if the command is withdrawn now; null if they need not. A machine that has just
    /// installed the same KB for an earlier command never saw this one: the feed hides it.
    private @Nullable Integer fence(UnitSnapshot unit, Command open) {
        boolean unseen = answering.contains(open.machine())
                && open.action() == Command.Action.INSTALL
                && open.kb().equals(unit.node(open.machine()).kb());
        return unseen ? null : patience.fencedUntil(unit, in.topology().dependencies(), minute);
    }

    private UnitSnapshot decide(UnitDecider planner, SlotBudget budget, UnitSnapshot snapshot) {
        UnitSnapshot now = snapshot;
        for (int i = 0; i < WorkingSet.DECISIONS_MAX && isUndecided(now.state()); i++) {
            long at = Math.max(now.state().next(), notBefore);
            Decision decision = budget.vet(now, awaitVerdict(planner, now, at));
            decision = new Reconnections(planner.rules()).before(decision, now, Math.max(at, minute));
            UnitSnapshot after = now.after(decision, start.cursor() + commands.size() + 1);
            if (decision instanceof Decision.Act) {
                if (at < minute
                        && (expiry(planner, after) <= minute
                                || new WaitReasons(planner)
                                        .objection(after, minute)
                                        .isPresent())) {
                    // It was right when it came due, but is not any more.
                    now = now.due(minute);
                    continue;
                }
                after = steps.withhold(after);
                commands.add(after.state().open());
                budget.issued(after);
                if (in.policy().installsOtherUpdates()) {
                    trials.issued(in, after.unit(), after.state().open());
                }
                return await(planner, after);
            }
            Obstacle shown = decision instanceof Decision.Hold hold ? new Obstacle(hold.code(), hold.message()) : null;
            holds.put(now.unit().number(), trouble.behind(shown, now, planner).orElse(shown));
            now = after.due(Math.min(after.state().due(), planner.nextChange(now, at)));
        }
        more |= isUndecided(now.state());
        return now.overtaken();
    }

    /// An installation waits for an overdue verdict, but a removal does not, even one that was to go last. A decision
    /// for an earlier minute is taken again for this one, in which a removal may come first.
    private Decision awaitVerdict(UnitDecider planner, UnitSnapshot unit, long at) {
        Decision decision = liveness.vet(unit, planner.decide(unit, at), planner.rules(), at);
        if (!(decision instanceof Decision.Act act) || act.command().action() != Command.Action.INSTALL) {
            return decision;
        }
        if (!isVerdictOverdue()) {
            return decision;
        }
        Decision other = liveness.vet(unit, planner.withoutInstallations().decide(unit, at), planner.rules(), at);
        return other instanceof Decision.Act
                ? other
                : new Decision.Wait(at < minute ? minute : minute + 1, HealthGate.OVERDUE.code());
    }

    /// From when the unit's open command is withdrawn unless it has been started.
    private long expiry(UnitDecider planner, UnitSnapshot unit) {
        MaintenanceWindow window = unit.unit().window();
        if (window == null || unit.state().open().reconnects()) {
            return Minutes.NEVER;
        }
        MaintenanceWindow.Span span = windows.at(window, minute);
        long issued = unit.state().open().at();
        // A command from outside the window ends with its exemption, without further time to pick it up.
        boolean exempt = span.start() > minute
                && unit.requestedUntil(minute) == 0
                && windows.at(window, issued).start() > issued;
        return Math.max(
                Math.max(span.start() <= minute ? span.end() : minute, planner.freeUntil(unit, minute)),
                exempt ? minute : issued + patience.pickUp());
    }

    private boolean isUndecided(UnitState state) {
        return state.next() <= minute;
    }

    /// A node may be up and yet not answer its command: the unit waits for it, and says so.
    private UnitSnapshot await(UnitDecider planner, UnitSnapshot unit) {
        if (unit.state().open().isWithheld()) {
            return awaitSteps(planner, unit);
        }
        long deadline = patience.deadline(unit.state().open());
        long expiry = expiry(planner, unit);
        boolean overdue = deadline <= minute;
        holds.put(unit.unit().number(), overdue ? new Obstacle(WaitCode.NODE_REPORT, unit.overdue()) : null);
        return busy.contains(unit.unit().number())
                ? unit
                : unit.due(Math.min(
                        overdue ? Minutes.NEVER : deadline,
                        Math.min(expiry > minute ? expiry : Minutes.NEVER, planner.nextChange(unit, minute))));
    }

    /// Delivers a withheld command whose steps are done, if it would still be given now.
    private UnitSnapshot awaitSteps(UnitDecider planner, UnitSnapshot unit) {
        holds.put(unit.unit().number(), null);
        UnitSnapshot waiting = steps.advance(unit, planner).orElse(null);
        if (waiting == null) {
            Command withheld = unit.state().open();
            Decision.Act act = new Decision.Act(withheld.deliveredAt(minute), 0, 0);
            if (objection(planner, unit).isPresent()) {
                // A command of this round is in its way, so the next round withdraws it.
                waiting = unit.due(minute);
            } else if (liveness.vet(unit, act, planner.rules(), minute) instanceof Decision.Hold hold) {
                holds.put(unit.unit().number(), new Obstacle(hold.code(), hold.message()));
                waiting = unit.due(hold.until());
            } else {
                UnitSnapshot after = unit.after(act, start.cursor() + commands.size() + 1);
                commands.add(after.state().open());
                steps.delivered(withheld, after.state().open());
                return await(planner, after.with(units.of(unit.unit()).node(withheld.machine())));
            }
        }
        long due = Math.min(
                waiting.state().due(), Math.min(expiry(planner, waiting), planner.nextChange(waiting, minute)));
        more |= due <= minute;
        return waiting.due(due);
    }

    private void forgetWithdrawn(List<Unit> swept) {
        if (!swept.isEmpty()) {
            withdrawals.forget(
                    swept.stream().map(Unit::number).toList(),
                    minute - patience.silence() - WITHDRAWN_KEPT_MINUTES,
                    in.plan().definition().heartbeatSeconds() != null);
        }
    }

    private void write() {
        units.save();
        in.state().saveObstacles(holds, minute);
        if (minute + 1 != start.clock() || !commands.isEmpty()) {
            in.state().savePosition(new UnitStore.Position(minute + 1, start.cursor() + commands.size()));
        }
        in.state().publish(commands);
        steps.save();
    }
}
