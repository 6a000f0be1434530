package io.hotfleet.planner.step;

import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepAnswer.Result;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSkip;
import io.hotfleet.planner.slot.RestartMarks;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.StepStore;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Keeps the commands of one round from their agents until their steps are done. An instance serves one round, which
/// calls it in this order:
///
/// 1. [#review] takes note of answers and deadlines, and ends the steps whose command has ended.
///    [#endNeedlessDelays] follows it.
/// 2. [#objection] says which withheld commands have to be withdrawn, and [#withdrawn] ends their steps.
/// 3. [#withhold] withholds a new command. [#advance] offers the next step of a withheld one, or finds none left, after
///    which the round delivers it and calls [#delivered].
/// 4. [#releaseGuests] and [#save] end the round.
///
/// The guarantees:
///
/// - A command is ready only if each step that the policy now has for its machine is done or skipped, or may be passed:
///   by `ifUnanswered: continue`, or because the command is an undo.
/// - Every offered step has a deadline, so no command is withheld for ever.
/// - Whatever ends a command wakes its unit, and so ends its steps. Each fetched one is then owed.
public final class StepGate {
    private final LiveContext in;
    private final long minute;
    private final WorkingSet units;
    private final NearbyUnits nearby;
    private final StepStore store;
    private final ActiveSteps runs = new ActiveSteps();
    private final Set<Long> changingCommands = new HashSet<>();
    private final Set<Integer> answeredUnits = new HashSet<>();

    /// By id, the withheld commands that have ended or have been delivered.
    private final Map<Long, Withdrawals.Request> discarded = new LinkedHashMap<>();

    /// By machine, the update of a restart that has ended undelivered.
    private final Map<Integer, String> undelivered = new TreeMap<>();

    private final Map<String, Boolean> simulatedSteps = new HashMap<>();

    public StepGate(LiveContext in, WorkingSet units, NearbyUnits nearby) {
        this.in = in;
        this.minute = in.minute();
        this.units = units;
        this.nearby = nearby;
        this.store = in.state().steps();
    }

    /// Makes the units due whose step has got an answer. Call it before the due units are loaded.
    public static void wakeAnswered(LiveContext in) {
        if (in.policy().allSteps().isEmpty()) {
            return;
        }
        int[] answered = in.state().steps().answeredMachines().stream()
                .mapToInt(in.topology()::unitNumberOf)
                .distinct()
                .toArray();
        if (answered.length > 0) {
            in.state().restraints().wakeUnits(answered, in.minute());
        }
    }

    /// Notes a report that a unit has just learned of. A failure may have changed the machine, too.
    public void reported(NodeReport report) {
        boolean mayHaveChanged = report.outcome().installs()
                || report.outcome() == NodeReport.Outcome.FAILED
                || report.is(ReportMeaning.ReportCode.WINDOW_ENDED);
        if (mayHaveChanged && report.command() != 0) {
            changingCommands.add(report.command());
        }
    }

    public void review() {
        dropMarksOfFormerSteps();
        if (in.policy().allSteps().isEmpty() && !store.hasActive()) {
            return;
        }
        runs.load(store.lockActive(in.topology().machinesOf(units.numbers())));
        for (StepRun run : runs.all()) {
            UnitSnapshot unit = units.ofMachine(run.offer().machine());
            Command open = unit.state().open();
            long command = run.delivered() == 0 ? run.offer().command() : run.delivered();
            if (open == null || open.id() != command) {
                end(changingCommands.contains(command) ? run.withChange() : run);
            } else if (run.state() == StepRun.State.OFFERED) {
                reviewOffer(unit, run);
            }
        }
    }

    private void dropMarksOfFormerSteps() {
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        for (UnitSnapshot unit : units.snapshots()) {
            for (Node node : unit.nodes()) {
                if (node.marks().first(StepDelay.class) == null && node.marks().first(StepSkip.class) == null) {
                    continue;
                }
                Predicate<Mark> isFormer = mark -> stepOf(mark)
                        .filter(name -> step(node.machine(), name).isEmpty())
                        .isPresent();
                if (node.marks().entries().stream().anyMatch(isFormer)) {
                    changes.put(node.machine(), marks -> marks.without(isFormer));
                }
            }
        }
        nearby.changeMarks(changes);
    }

    /// A machine that has lost its work, for example because its request has expired, no longer waits for a step.
    public void endNeedlessDelays(UnitDecider planner) {
        for (UnitSnapshot unit : in.policy().allSteps().isEmpty() ? List.<UnitSnapshot>of() : units.snapshots()) {
            for (Node node : unit.nodes()) {
                if (node.marks().first(StepDelay.class) != null && !planner.hasWork(unit, node.machine(), minute)) {
                    removeMarks(node.machine(), StepDelay.class::isInstance);
                }
            }
        }
    }

    private void reviewOffer(UnitSnapshot unit, StepRun run) {
        StepRun.Offer offer = run.offer();
        Optional<UpdateStep> step = step(offer.machine(), offer.step());
        Optional<StepSkip> skip = skip(unit.node(offer.machine()), offer.step());
        if (run.hasNews()) {
            answeredUnits.add(unit.unit().number());
        }
        if (run.hasNews() || step.isEmpty()) {
            runs.put(run.waiting());
        } else if (skip.isPresent()) {
            settle(run, Result.SKIPPED, skip.get().user());
        } else if (dueOf(run, step.get()) <= minute) {
            settle(run, isAssumed(run) ? Result.DONE : Result.UNANSWERED, "");
        }
    }

    private void settle(StepRun run, Result result, String note) {
        runs.put(run.answered(new StepAnswer(result, note, minute)).waiting());
    }

    private long dueOf(StepRun run, UpdateStep step) {
        return isAssumed(run)
                ? run.offer().at() + step.takesMinutes()
                : run.offer().deadline();
    }

    private boolean isAssumed(StepRun run) {
        return !run.isFetched() && simulatedSteps.computeIfAbsent(run.offer().step(), store::isSimulated);
    }

    /// Whether the unit's step has got an answer. That may have arrived after [#wakeAnswered].
    public boolean hasAnswer(int unit) {
        return answeredUnits.contains(unit);
    }

    /// Whether a script is still to answer a step of the command.
    public boolean awaitsAnswer(Command withheld) {
        return runs.of(withheld).stream().anyMatch(run -> run.offersBefore(minute));
    }

    /// Why the unit's withheld command has to be withdrawn, beside the reasons that apply to every command.
    public Optional<Obstacle> objection(UnitSnapshot unit, UnitDecider planner) {
        Command open = unit.state().open();
        if (!open.isWithheld()) {
            return Optional.empty();
        }
        String name = unit.unit().member(open.machine()).name();
        if (!unit.node(open.machine()).online()) {
            return Optional.of(new Obstacle(WaitCode.NODE_DOWN, WaitText.MACHINE_DOWN.of(name)));
        }
        return delay(unit)
                .map(delay -> new Obstacle(WaitCode.STEP, delay.reason(name)))
                .or(() -> planner.overrun(unit, minute));
    }

    /// The delay that a step of the unit's withheld command causes; empty if none does.
    private Optional<StepDelay> delay(UnitSnapshot unit) {
        Command open = unit.state().open();
        Node node = unit.node(open.machine());
        for (StepRun run : open.action() == Command.Action.UNINSTALL ? List.<StepRun>of() : runs.of(open)) {
            String name = run.offer().step();
            StepAnswer answer = run.before();
            if (answer != null
                    && skip(node, name).isEmpty()
                    && step(open.machine(), name)
                            .filter(step -> defers(step, answer))
                            .isPresent()) {
                // The pause counts from now, because the answer may have waited for a round.
                StepAnswer seen = new StepAnswer(answer.result(), answer.note(), minute);
                return Optional.of(StepDelay.after(node.marks().first(StepDelay.class), name, seen));
            }
        }
        return Optional.empty();
    }

    private static boolean defers(UpdateStep step, StepAnswer answer) {
        return switch (answer.result()) {
            case DONE, SKIPPED -> false;
            case NOT_YET -> true;
            case FAILED, UNANSWERED, LOST -> !step.continuesUnanswered();
        };
    }

    /// The round has withdrawn the commands of these units, whose snapshots still have them.
    public void withdrawn(List<UnitSnapshot> before) {
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        for (UnitSnapshot unit : before) {
            Command open = unit.state().open();
            if (open.isWithheld()) {
                delay(unit).ifPresent(delay -> changes.put(open.machine(), marks -> marks.with(delay)));
                discard(open.machine(), open.id());
            }
            runs.of(open).forEach(this::end);
        }
        nearby.changeMarks(changes);
    }

    private void end(StepRun run) {
        StepRun.Offer offer = run.offer();
        runs.put(run.ended(minute));
        if (run.delivered() == 0) {
            discard(offer.machine(), offer.command());
            if (offer.restart()) {
                undelivered.put(offer.machine(), offer.action().label(offer.kb()));
            }
        }
    }

    private void discard(int machine, long command) {
        discarded.put(command, new Withdrawals.Request(in.topology().unitNumberOf(machine), command, null));
    }

    /// The unit with its new command withheld, if that has steps. A command to reconnect has none.
    public UnitSnapshot withhold(UnitSnapshot commanded) {
        Command open = commanded.state().open();
        List<UpdateStep> steps = stepsOf(open.machine());
        return steps.isEmpty() || open.reconnects()
                ? commanded
                : commanded.withOpen(open.withheldUntil(StepTimes.latestEnd(open, steps, minute)));
    }

    /// The unit with its withheld command, due when its present step has to be looked at again; empty if no step is
    /// left. A unit with a step that defers its command is due at once.
    public Optional<UnitSnapshot> advance(UnitSnapshot unit, UnitDecider planner) {
        Command open = unit.state().open();
        if (delay(unit).isPresent()) {
            return Optional.of(unit.due(minute));
        }
        List<UpdateStep> steps = stepsOf(open.machine());
        for (int i = 0; i < steps.size(); i++) {
            UpdateStep step = steps.get(i);
            List<UpdateStep> remaining = steps.subList(i, steps.size());
            StepRun run = runs.of(open).stream()
                    .filter(one -> one.offer().step().equals(step.name()))
                    .findAny()
                    .orElseGet(() -> offer(unit, remaining, planner));
            long due = endOf(run, step);
            if (due > minute) {
                endDelayBefore(unit.node(open.machine()), remaining);
                long latest = StepTimes.latestEnd(open, remaining, run.offer().at());
                return Optional.of(unit.with(units.of(unit.unit()).node(open.machine()))
                        .withOpen(open.withheldUntil(latest))
                        .due(StepTimes.review(minute, due, fits(unit, planner))));
            }
        }
        return Optional.empty();
    }

    /// An undo does not give up its turn for "not yet", but lets the step have its time.
    private long endOf(StepRun run, UpdateStep step) {
        if (run.state() == StepRun.State.OFFERED) {
            return dueOf(run, step);
        }
        StepAnswer answer = run.before();
        boolean letsUndoWait =
                run.offer().action() == Command.Action.UNINSTALL && answer != null && answer.result() == Result.NOT_YET;
        return letsUndoWait ? run.offer().deadline() : minute;
    }

    private StepRun offer(UnitSnapshot unit, List<UpdateStep> remaining, UnitDecider planner) {
        Command open = unit.state().open();
        UpdateStep step = remaining.getFirst();
        long deadline = StepTimes.deadline(open, remaining, minute, fits(unit, planner));
        StepRun offered = StepRun.offered(new StepRun.Offer(
                open.id(),
                step.name(),
                open.machine(),
                open.action(),
                open.kb(),
                open.restart(),
                minute,
                deadline,
                step.keepMinutes()));
        StepRun run = skip(unit.node(open.machine()), step.name())
                .map(skip -> offered.answered(new StepAnswer(Result.SKIPPED, skip.user(), minute))
                        .waiting())
                .orElse(offered);
        runs.put(run);
        return run;
    }

    private static LongPredicate fits(UnitSnapshot unit, UnitDecider planner) {
        return delivery -> planner.overrun(unit, delivery).isEmpty();
    }

    /// A step that has been passed now is no longer the machine's trouble.
    private void endDelayBefore(Node node, List<UpdateStep> remaining) {
        StepDelay delay = node.marks().first(StepDelay.class);
        if (delay != null && remaining.stream().noneMatch(step -> step.name().equals(delay.step()))) {
            removeMarks(node.machine(), delay::equals);
        }
    }

    /// The round has replaced a withheld command by one that its agent can see. A skip has then been used.
    public void delivered(Command withheld, Command delivered) {
        runs.of(withheld).forEach(run -> runs.put(run.waiting().deliveredAs(delivered.id())));
        discard(withheld.machine(), withheld.id());
        Predicate<Mark> isOfStep = mark -> stepOf(mark).isPresent();
        Node node = units.ofMachine(withheld.machine()).node(withheld.machine());
        if (node.marks().entries().stream().anyMatch(isOfStep)) {
            removeMarks(node.machine(), isOfStep);
        }
    }

    private void removeMarks(int machine, Predicate<Mark> unwanted) {
        nearby.changeMarks(new TreeMap<>(Map.of(machine, marks -> marks.without(unwanted))));
    }

    /// Frees the guests and partners of the restarts that have ended undelivered. Returns whether that has woken a
    /// unit.
    public boolean releaseGuests() {
        RestartMarks marks = new RestartMarks(in, nearby);
        boolean hasWoken = false;
        for (Map.Entry<Integer, String> restart : undelivered.entrySet()) {
            int machine = restart.getKey();
            Command open = units.ofMachine(machine).state().open();
            boolean restartsAgain = open != null && open.restart() && open.machine() == machine;
            if (!restartsAgain && marks.concern(machine)) {
                marks.undelivered(machine, restart.getValue());
                units.put(units.ofMachine(machine).due(minute));
                hasWoken = true;
            }
        }
        undelivered.clear();
        return hasWoken;
    }

    /// Call it after the round has published its commands.
    public void save() {
        runs.save(store);
        if (!discarded.isEmpty()) {
            in.state().withdrawals().discard(List.copyOf(discarded.values()));
        }
    }

    private List<UpdateStep> stepsOf(int machine) {
        return in.policy().allSteps().isEmpty()
                ? List.of()
                : in.policy().stepsFor(in.topology().machine(machine).roles());
    }

    private Optional<UpdateStep> step(int machine, String name) {
        return stepsOf(machine).stream()
                .filter(step -> step.name().equals(name))
                .findAny();
    }

    private static Optional<StepSkip> skip(Node node, String step) {
        return node.marks().entries().stream()
                .filter(mark -> mark instanceof StepSkip skip && skip.step().equals(step))
                .map(StepSkip.class::cast)
                .findAny();
    }

    private static Optional<String> stepOf(Mark mark) {
        return switch (mark) {
            case StepDelay delay -> Optional.of(delay.step());
            case StepSkip skip -> Optional.of(skip.step());
            default -> Optional.empty();
        };
    }
}
