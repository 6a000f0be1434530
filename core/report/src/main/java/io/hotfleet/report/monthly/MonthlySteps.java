package io.hotfleet.report.monthly;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyStep;
import io.hotfleet.report.section.Section.Column;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The table of a month's steps.
@NullMarked
final class MonthlySteps {
    private MonthlySteps() {}

    static MonthlyTable of(MonthlyReport report, List<MonthlyMachine> machines) {
        Set<String> listed = machines.stream().map(MonthlyMachine::name).collect(Collectors.toSet());
        return new MonthlyTable(
                "steps",
                tr("Steps"),
                List.of(
                        Column.text(tr("Server")),
                        Column.text(tr("Time")),
                        Column.text(tr("Step")),
                        Column.text(tr("Update")),
                        Column.text(tr("Answer")),
                        Column.wrapped(tr("Notes")),
                        Column.text(tr("Cleaned up"))),
                report.steps().stream()
                        .filter(step -> listed.contains(step.machine()))
                        .map(MonthlySteps::row)
                        .toList());
    }

    private static List<Object> row(MonthlyStep step) {
        Object cleanedUp = step.owed() ? tr("not yet") : Objects.<Object>requireNonNullElse(step.undone(), "");
        return List.of(
                new MonthlyDocument.Names(List.of(step.machine()), false),
                step.at(),
                step.step(),
                Objects.toString(step.kb(), ""),
                answer(step.result()),
                step.note(),
                cleanedUp);
    }

    private static String answer(String result) {
        return switch (result) {
            case "done" -> tr("done");
            case "failed" -> tr("failed");
            case "not-yet" -> tr("not yet");
            case "skipped" -> tr("skipped");
            default -> tr("no answer");
        };
    }
}
