package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.StepAnswer.Result;
import io.hotfleet.planner.model.StepRoutes.Item;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.step.StepItems.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The rules of steps, checked against what their scripts have seen and answered. It reads none of the engine's records
/// of steps.
final class StepOracle {
    private final FleetUnderTest fleet;
    private final List<UpdateStep> steps;
    private final Coverage coverage;

    /// By step and id, in the order of their first fetch.
    private final Map<String, Attempt> attempts = new LinkedHashMap<>();

    /// The steps and machines that an operator has skipped since the machine's last command.
    private final Set<String> skips = new HashSet<>();

    private final Map<Long, Undo> undos = new HashMap<>();

    /// By machine, the id of its last withheld command.
    private final Map<String, Long> lastWithheld = new HashMap<>();

    private long lastCommand;

    /// One "before", as a script has seen it.
    private static final class Attempt {
        final Item item;
        Result answer;
        boolean isOwed = true;
        boolean isUndone;
        long command;
        long installedAt;

        Attempt(Item item) {
            this.item = item;
        }
    }

    /// A withheld undo.
    ///
    /// @param waits how many times it has been found withheld after the usual time of any step
    private record Undo(long lastWait, int waits) {}

    StepOracle(FleetUnderTest fleet, List<UpdateStep> steps, Coverage coverage) {
        this.fleet = fleet;
        this.steps = steps;
        this.coverage = coverage;
    }

    /// A step that the policy lacks has a route only while something of it is owed.
    boolean mayBeFetched(UpdateStep step) {
        return hasSteps()
                || attempts.values().stream()
                        .anyMatch(
                                attempt -> attempt.isOwed && attempt.item.step().equals(step.name()));
    }

    void fetched(Item item) {
        if (item.restored()) {
            checkRestored(item);
            return;
        }
        if (item.phase() == Phase.BEFORE) {
            if (attempts.putIfAbsent(key(item), new Attempt(item)) == null && !item.removes()) {
                steps.stream()
                        .takeWhile(step -> !step.name().equals(item.step()))
                        .forEach(step -> check(isDone(step, item.machine()), "steps run in the listed order", item));
            }
            return;
        }
        Attempt attempt = attempts.get(key(item));
        check(attempt != null && attempt.isOwed, "only what is owed is undone", item);
        check(
                Objects.equals(item.before(), attempt.answer == null ? null : item.id()),
                "an afterwards repeats the note of its before",
                item);
        check(
                fleet.feed().stream().noneMatch(command -> command.id() == attempt.command),
                "no step is undone while its command is open",
                item);
        if (attempt.installedAt > 0) {
            coverage.judged(Coverage.Rule.STEP_KEPT);
            check(attempt.installedAt + step(item).keepMinutes() <= now(), "a step is kept after its update", item);
        }
        attempt.isUndone = true;
    }

    /// It undoes every attempt of its step and machine that has a lower minute in its id.
    private void checkRestored(Item item) {
        check(item.phase() == Phase.AFTERWARDS, "a restore begins no step", item);
        for (Attempt attempt : attempts.values()) {
            boolean isUndoneByIt = attempt.item.step().equals(item.step())
                    && attempt.item.machine().equals(item.machine())
                    && minuteOf(attempt.item) < minuteOf(item);
            if (isUndoneByIt) {
                check(
                        fleet.feed().stream().noneMatch(command -> command.id() == attempt.command),
                        "a restore undoes no step of an open command",
                        item);
                check(
                        attempt.installedAt + step(item).keepMinutes() <= now(),
                        "a restore undoes no step that is still kept",
                        item);
            }
        }
    }

    private static long minuteOf(Item item) {
        return Long.parseLong(item.id().substring(item.id().indexOf('-') + 1));
    }

    void answered(Item item, Result result) {
        if (item.restored()) {
            return;
        }
        Attempt attempt = attempts.get(key(item));
        if (item.phase() == Phase.AFTERWARDS) {
            attempt.isOwed = result != Result.DONE;
            return;
        }
        boolean wasSkipped = skips.contains(item.step() + " " + item.machine());
        attempt.answer = result;
        attempt.isOwed |= result == Result.DONE;
        if (result == Result.DONE && attempt.isUndone) {
            coverage.judged(Coverage.Rule.STEP_LATE);
        } else if (result != Result.DONE && !wasSkipped) {
            coverage.judged(Coverage.Rule.STEP_REFUSED);
        }
    }

    void skipped(Item item) {
        skips.add(item.step() + " " + item.machine());
    }

    /// Call it before the fleet gets the report.
    void reporting(NodeReport report) {
        boolean isOpen = fleet.feed().stream().anyMatch(command -> command.id() == report.command());
        if (isOpen && report.outcome().installs()) {
            attempts.values().stream()
                    .filter(attempt -> attempt.command == report.command())
                    .forEach(attempt -> attempt.installedAt = now());
        }
    }

    void afterRound() {
        for (Command command : fleet.feed()) {
            if (command.id() > lastCommand) {
                lastCommand = command.id();
                checkDelivered(command);
            }
        }
        for (Command command : openCommands()) {
            if (command.isWithheld()) {
                lastWithheld.put(name(command), command.id());
                if (command.action() == Command.Action.UNINSTALL) {
                    checkWithheldUndo(command);
                }
            }
        }
    }

    private void checkDelivered(Command command) {
        if (command.reconnects()) {
            return;
        }
        String machine = name(command);
        for (UpdateStep step : steps) {
            Optional<Attempt> attempt = present(step, machine);
            if (command.action() == Command.Action.UNINSTALL) {
                if (attempt.filter(one -> one.answer == null).isPresent()) {
                    coverage.judged(Coverage.Rule.STEP_OF_UNDO_UNANSWERED);
                }
            } else if (hasSteps()) {
                coverage.judged(Coverage.Rule.STEP_BEFORE_DELIVERY);
                check(isDone(step, machine), "no update is delivered before its steps", machine, step.name());
            }
            boolean isOfThisCommand = isDone(step, machine) && !skips.remove(step.name() + " " + machine);
            attempt.filter(one -> isOfThisCommand && one.answer == Result.DONE)
                    .ifPresent(one -> one.command = command.id());
        }
    }

    /// Each of its steps may take its usual time, but no longer.
    private void checkWithheldUndo(Command command) {
        int longest = steps.stream().mapToInt(UpdateStep::takesMinutes).max().orElseThrow();
        Undo before = undos.computeIfAbsent(command.id(), id -> new Undo(now(), 0));
        if (before.lastWait() + longest <= now()) {
            undos.put(command.id(), new Undo(now(), before.waits() + 1));
            // A round that moves machines to other rings, or is the first after an outage, decides nothing.
            check(before.waits() <= steps.size(), "no undo waits for a dead script", name(command));
        }
    }

    private boolean isDone(UpdateStep step, String machine) {
        Optional<Result> answer = present(step, machine).map(attempt -> attempt.answer);
        return skips.contains(step.name() + " " + machine)
                || answer.equals(Optional.of(Result.DONE))
                || (step.continuesUnanswered() && !answer.equals(Optional.of(Result.NOT_YET)));
    }

    /// The machine's last attempt, unless it has been undone or belongs to another command.
    private Optional<Attempt> present(UpdateStep step, String machine) {
        return attempts.values().stream()
                .filter(attempt -> attempt.item.step().equals(step.name())
                        && attempt.item.machine().equals(machine))
                .reduce((earlier, later) -> later)
                .filter(attempt -> attempt.item.id().startsWith(lastWithheld.get(machine) + "-"))
                .filter(attempt -> !attempt.isUndone && attempt.command == 0);
    }

    /// What is left belongs to a command that is still open, or to a machine that a person is asked to look at.
    void checkNothingIsOwed() {
        Set<String> excused = new HashSet<>();
        openCommands().forEach(command -> excused.add(name(command)));
        fleet.with(Problems::of).stream()
                .filter(problem -> problem.kind().isUrgent())
                .forEach(problem -> excused.addAll(problem.names()));
        for (Attempt attempt : attempts.values()) {
            check(
                    !attempt.isOwed || excused.contains(attempt.item.machine()),
                    "every owed step is offered",
                    attempt.item);
        }
    }

    List<String> withheldMachines() {
        return openCommands().stream()
                .filter(Command::isWithheld)
                .map(this::name)
                .toList();
    }

    long nextDeadline() {
        List<Integer> machines = openCommands().stream()
                .filter(Command::isWithheld)
                .map(Command::machine)
                .toList();
        return fleet.with(in -> in.state().steps().active(machines).stream()
                .mapToLong(run -> run.offer().deadline())
                .filter(deadline -> deadline > in.minute())
                .min()
                .orElse(Minutes.NEVER));
    }

    private List<Command> openCommands() {
        return fleet.with(in -> in.load(in.state().restraints().commanded()).values().stream()
                .flatMap(unit -> Stream.ofNullable(unit.state().open()))
                .toList());
    }

    private boolean hasSteps() {
        return fleet.with(in -> !in.policy().allSteps().isEmpty());
    }

    private UpdateStep step(Item item) {
        return steps.stream()
                .filter(step -> step.name().equals(item.step()))
                .findAny()
                .orElseThrow();
    }

    private String name(Command command) {
        return fleet.with(in -> in.topology().machine(command.machine()).name());
    }

    private long now() {
        return fleet.with(LiveContext::minute);
    }

    private static String key(Item item) {
        return item.step() + " " + item.id();
    }
}
