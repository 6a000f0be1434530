package io.hotfleet.cli.live;

import io.hotfleet.api.MachineStep;
import io.hotfleet.api.MachineSteps;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine's steps in the terminal.
@NullMarked
final class StepLines {
    private StepLines() {}

    static void print(MachineSteps steps) {
        Table table = new Table("FLEET TIME", "STEP", "UPDATE", "BEFORE", "AFTERWARDS");
        for (MachineStep step : steps.items()) {
            table.add(Terminal.time(step.offered()), step.step(), step.kb(), before(step), afterwards(step));
        }
        table.printIfAny();
    }

    private static String before(MachineStep step) {
        return step.state() == MachineStep.StepState.OFFERED && step.before() == null
                ? "offered"
                : answer(step.before());
    }

    private static String afterwards(MachineStep step) {
        Instant due = step.afterwardsDue();
        return step.afterwards() == null && due != null ? "due " + Terminal.time(due) : answer(step.afterwards());
    }

    private static String answer(MachineStep.@Nullable Answer answer) {
        if (answer == null) {
            return "";
        }
        if (answer.result().equals("lost")) {
            return "unknown after a restore";
        }
        return answer.note().isEmpty() ? answer.result() : answer.result() + ": " + answer.note();
    }
}
