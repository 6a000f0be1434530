package io.hotfleet.report.rehearsal;

import static io.hotfleet.report.wording.Language.tr;
import static io.hotfleet.report.wording.Language.trData;

import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.report.rehearsal.Report.WorkItem;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Block;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Command;
import io.hotfleet.report.section.Section.Heading;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The work list: a table of the remedies, and then the numbered steps of each.
@NullMarked
public final class WorkListSection {
    private static final int NAMES_MAX = 10;
    private static final int NAMES_BRIEF = 3;
    private static final int SUMMARY_ROWS_MAX = 5;

    private WorkListSection() {}

    public static Section of(List<WorkItem> items) {
        List<List<WorkItem>> tasks = tasks(items);
        return overview(tasks, tasks.size(), NAMES_MAX).with(instructions(tasks, NAMES_BRIEF));
    }

    /// The first rows of the table, for a terminal.
    public static Section summary(List<WorkItem> items) {
        return overview(tasks(items), SUMMARY_ROWS_MAX, NAMES_BRIEF);
    }

    /// What the [#summary] lacks.
    public static Optional<Section> details(List<WorkItem> items) {
        List<List<WorkItem>> tasks = tasks(items);
        List<Block> blocks = new ArrayList<>();
        if (tasks.size() > SUMMARY_ROWS_MAX
                || tasks.stream().anyMatch(task -> details(task, NAMES_MAX).isEmpty())) {
            blocks.addAll(overview(tasks, tasks.size(), NAMES_MAX).blocks());
        }
        blocks.addAll(instructions(tasks, NAMES_MAX));
        return blocks.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section("steps", tr("Steps of the work list"), blocks));
    }

    /// The work that is worth doing now. A machine whose Windows version cannot hotpatch needs only the upgrade, which
    /// is optional and comes last. The collector replaces the remedies whose facts it reads.
    public static List<WorkItem> needed(List<WorkItem> items) {
        boolean collects = items.stream().anyMatch(item -> is(item, Remedy.COLLECT_INVENTORY));
        return items.stream()
                .map(WorkItem::withoutUpgrade)
                .filter(item -> item.machines() > 0)
                .filter(item -> !collects
                        || Remedy.named(item.remedy())
                                .filter(Remedy::isCollected)
                                .isEmpty())
                .sorted(Comparator.comparing((WorkItem item) -> !is(item, Remedy.COLLECT_INVENTORY))
                        .thenComparing(WorkListSection::isUpgrade)
                        .thenComparing(WorkItem::machines, Comparator.reverseOrder()))
                .toList();
    }

    public static boolean isUpgrade(WorkItem item) {
        return is(item, Remedy.UPGRADE_TO_SERVER_2025);
    }

    /// The number of machines whose Windows version cannot hotpatch.
    public static int cumulativeOnly(List<WorkItem> items) {
        return items.stream()
                .filter(WorkListSection::isUpgrade)
                .mapToInt(WorkItem::machines)
                .sum();
    }

    /// Whether a machine with these remedies has a Windows version that cannot hotpatch.
    public static boolean needsUpgrade(List<String> remedies) {
        return remedies.contains(Remedy.UPGRADE_TO_SERVER_2025.name());
    }

    private static boolean is(WorkItem item, Remedy remedy) {
        return item.remedy().equals(remedy.name());
    }

    /// The needed items, joined where one export answers several questions about the same machines.
    private static List<List<WorkItem>> tasks(List<WorkItem> items) {
        return List.copyOf(needed(items).stream()
                .collect(Collectors.groupingBy(
                        item -> List.of(item.steps().isEmpty() ? item : item.steps(), item.names(), item.machines()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    private static Section overview(List<List<WorkItem>> tasks, int rowsMax, int namesMax) {
        if (tasks.isEmpty()) {
            return Section.of("work", tr("Work list"), new Paragraph(tr("Nothing to do.")));
        }
        List<Column> columns = List.of(
                Column.wrapped(tr("Remedy")),
                Column.text(tr("Restart")),
                Column.number(tr("Servers")),
                Column.wrapped(tr("Names")));
        List<Row> rows = tasks.stream()
                .limit(rowsMax)
                .map(task -> Row.of(
                        title(task),
                        restart(task.getFirst()),
                        Words.count(task.getFirst().machines()),
                        names(task.getFirst(), namesMax)))
                .toList();
        String caption = rows.size() == tasks.size()
                ? ""
                : tr("The first %s of the %s items on the work list", rows.size(), tasks.size());
        return Section.of("work", tr("Work list"), new Table(caption, columns, rows));
    }

    private static List<Block> instructions(List<List<WorkItem>> tasks, int namesMax) {
        return tasks.stream().flatMap(task -> details(task, namesMax).stream()).toList();
    }

    private static String title(List<WorkItem> task) {
        return task.stream().map(one -> remedy(one.remedy())).collect(Collectors.joining("; "));
    }

    /// The code itself if this version does not know it, so that a remedy of a newer service is still shown.
    public static String remedy(String code) {
        return trData(Remedy.named(code).map(Remedy::description).orElse(code));
    }

    /// @param commands the command lines to show for a step
    public static List<Block> steps(List<Step> steps, Function<Step, List<String>> commands) {
        List<Block> blocks = new ArrayList<>();
        for (int index = 0; index < steps.size(); index++) {
            Step step = steps.get(index);
            String text =
                    (steps.size() == 1 ? "" : (index + 1) + ". ") + Language.trStored(step.text(), step.message());
            blocks.add(
                    step.command() == null
                            ? new Paragraph(text)
                            : new Command(
                                    text + " "
                                            + tr("Run %s:", trData(step.place().description())),
                                    String.join("\n", commands.apply(step))));
        }
        return blocks;
    }

    private static List<Block> details(List<WorkItem> alike, int namesMax) {
        WorkItem item = alike.getFirst();

        String command = item.command();
        if (item.steps().isEmpty() && (command == null || command.isBlank())) {
            return List.of();
        }
        List<Block> blocks = new ArrayList<>(List.of(new Heading(title(alike) + " (" + names(item, namesMax) + ")")));
        if (item.steps().isEmpty()) {
            blocks.add(new Command(tr("Command:"), command));
        }
        // A list of commands that covers only some of the machines would look complete.
        boolean allNamed = item.machines() == item.names().size();
        blocks.addAll(steps(item.steps(), step -> allNamed ? item.commands(step) : commandOf(step)));
        if (!allNamed
                && item.steps().stream().anyMatch(step -> item.commands(step).size() > 1)) {
            blocks.add(new Paragraph(tr("check --xlsx lists these commands with the values of each machine.")));
        }
        if (item.steps().stream()
                .flatMap(step -> item.commands(step).stream())
                .anyMatch(line -> line.contains("<SUBSCRIPTION>"))) {
            blocks.add(
                    new Paragraph(
                            tr(
                                    "Replace the values in angle brackets. If you add an export from Azure Resource Graph, the subscription and the resource group of its machines are filled in.")));
        }
        return blocks;
    }

    public static List<String> commandOf(Step step) {
        String command = step.command();
        return command == null ? List.of() : List.of(command);
    }

    /// A machine that waits for a baseline restarts with every update until then.
    public static String restart(WorkItem item) {
        if (item.restart()) {
            return tr("yes");
        }
        if (item.remedy().equals(Remedy.WAIT_FOR_BASELINE.name())) {
            return tr("with each update");
        }
        return Remedy.named(item.remedy()).filter(Remedy::isByHand).isPresent() ? tr("manual work") : tr("no");
    }

    private static String names(WorkItem item, int shownMax) {
        List<String> shown = item.names().stream().limit(shownMax).toList();
        int rest = item.machines() - shown.size();
        return String.join(", ", shown) + (rest > 0 ? tr(" and %s more", Words.count(rest)) : "");
    }
}
