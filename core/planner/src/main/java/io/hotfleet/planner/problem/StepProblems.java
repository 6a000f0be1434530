package io.hotfleet.planner.problem;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StepText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.progress.KeptSteps;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.state.StepReader;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the steps that need a person, and names what a harmed machine's steps have left.
@NullMarked
final class StepProblems {
    /// A backup may well take this long.
    private static final Duration NOT_READY_MAX = Duration.ofHours(6);

    private static final Duration CLEAN_UP_MAX = Duration.ofHours(1);
    private static final int KEPT_NAMED_MAX = 4;

    /// The problems for which a person may return to a snapshot.
    private static final Set<ProblemKind> OF_HARM = EnumSet.of(
            ProblemKind.STOP_ERROR,
            ProblemKind.NOT_BACK,
            ProblemKind.MALFUNCTION,
            ProblemKind.REMOVAL,
            ProblemKind.SUSPECTED,
            ProblemKind.SILENT);

    private final Map<Integer, List<StepRun>> keptByMachine;

    /// Reads the steps of those of the units that may be harmed.
    StepProblems(LiveView in, List<UnitReader.Facts> units) {
        List<Integer> machines = units.stream()
                .flatMap(unit -> unit.snapshot().nodes().stream())
                .filter(node ->
                        !in.policy().allSteps().isEmpty() && node.marks().mayConcernHealth())
                .map(Node::machine)
                .toList();
        StepReader steps = in.state().steps();
        keptByMachine = machines.isEmpty()
                ? Map.of()
                : Stream.concat(steps.owed(machines).stream(), steps.active(machines).stream())
                        .filter(run -> run.delivered() != 0 && !noteOfDone(run).isEmpty())
                        .collect(Collectors.groupingBy(run -> run.offer().machine()));
    }

    /// The problem of one machine. If that is harm, its detail ends with the notes of the steps that are not undone.
    Problem namingKept(Problem problem, Member member) {
        List<StepRun> kept = keptByMachine.get(member.number());
        if (kept == null || !OF_HARM.contains(problem.kind())) {
            return problem;
        }
        Problem.Affected machine = problem.machines().getFirst();
        Stream<Message> notes = kept.stream()
                .limit(KEPT_NAMED_MAX)
                .map(run -> StepText.STEP_KEPT.of(run.offer().step(), Message.verbatim(noteOfDone(run))));
        Message detail = Message.joined(
                "; ", Stream.concat(Stream.ofNullable(machine.detail()), notes).toList());
        return problem.on(1, List.of(new Problem.Affected(machine.name(), detail, machine.quietUntil())));
    }

    /// "Not yet" is ordinary until it has gone on for long or has cost the window.
    static Optional<Problem> deferring(Unit unit, Node node, long minute) {
        StepDelay delay = node.marks().first(StepDelay.class);
        if (delay == null) {
            return Optional.empty();
        }
        long windowEnd = unit.window() == null
                ? Minutes.NEVER
                : unit.window().at(delay.since()).end();
        boolean isOrdinary = delay.answer().result() == StepAnswer.Result.NOT_YET
                && minute < Math.min(windowEnd, delay.since() + NOT_READY_MAX.toMinutes());
        if (isOrdinary) {
            return Optional.empty();
        }
        Problem.Affected machine =
                new Problem.Affected(unit.member(node.machine()).name(), detail(delay.answer()), 0);
        return Optional.of(Problem.of(
                        ProblemKind.STEP_FAILED,
                        delay.step(),
                        StepText.CAUSE_STEP_FAILED.of(delay.step()),
                        StepText.DO_REPAIR_STEP.of())
                .on(1, List.of(machine))
                .from(delay.since()));
    }

    /// One problem for each step, of the [Problem#MACHINES_MAX] clean-ups that have been owed longest. Their machines
    /// may have left the fleet.
    static List<Problem> overdue(LiveView in) {
        long patience = Math.max(CLEAN_UP_MAX.toMinutes(), Problems.minutesOf(in, CLEAN_UP_MAX));
        List<StepRun> owed = in.state().steps().owedBefore(Math.max(0, in.minute() - patience), Problem.MACHINES_MAX);
        Set<StepRun> kept = Set.copyOf(new KeptSteps(in).among(owed));
        Map<String, List<StepRun>> byStep = owed.stream()
                .filter(run -> !kept.contains(run))
                .collect(Collectors.groupingBy(run -> run.offer().step()));
        return byStep.values().stream().map(StepProblems::overdue).toList();
    }

    /// @param runs of one step, the longest owed first
    private static Problem overdue(List<StepRun> runs) {
        Map<String, Problem.Affected> machines = new TreeMap<>(NaturalOrder::compare);
        for (StepRun run : runs) {
            String name = Objects.requireNonNull(run.subject()).machine();
            Message answer = detail(Objects.requireNonNull(run.cleanUp()).answer());
            Message detail = noteOfDone(run).isEmpty()
                    ? answer
                    : CommonText.BRACKETED.of(Message.verbatim(noteOfDone(run)), answer);
            machines.putIfAbsent(name, new Problem.Affected(name, detail, 0));
        }
        String step = runs.getFirst().offer().step();
        return Problem.of(
                        ProblemKind.STEP_OVERDUE,
                        step,
                        StepText.CAUSE_STEP_OVERDUE.of(step),
                        StepText.DO_CLEAN_UP_STEP.of())
                .on(machines.size(), List.copyOf(machines.values()))
                .from(Objects.requireNonNull(runs.getFirst().cleanUp()).due());
    }

    private static Message detail(@Nullable StepAnswer answer) {
        if (answer == null || !answer.result().isOfScript()) {
            return StepText.ANSWER_MISSING.of();
        }
        Message result =
                (answer.result() == StepAnswer.Result.NOT_YET ? StepText.ANSWER_NOT_YET : StepText.ANSWER_FAILED).of();
        return answer.note().isEmpty()
                ? result
                : Message.joined(": ", List.of(result, Message.verbatim(answer.note())));
    }

    private static String noteOfDone(StepRun run) {
        StepAnswer before = run.before();
        return before != null && before.result() == StepAnswer.Result.DONE ? before.note() : "";
    }
}
