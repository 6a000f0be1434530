package io.hotfleet.cli.command;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Shared by the commands that read tables.
@NullMarked
final class ColumnOption {
    @Option(
            names = "--column",
            paramLabel = "COLUMN=HEADING",
            description = "the heading of a column in your tables, such as name=\"Server ID\"; repeatable")
    private List<String> columns = new ArrayList<>();

    @Option(
            names = "--value",
            paramLabel = "HEADING: CELL=MEANING",
            description =
                    "what a cell means: a system, a window, a patch group, test, production, keep or leave-out; repeatable")
    private List<String> values = new ArrayList<>();

    @Option(
            names = "--header-row",
            paramLabel = "ROW",
            description = "the number of the row with the headings; 0 if there is none")
    private @Nullable Integer headerRow;

    @Option(
            names = "--leave-out",
            paramLabel = "KIND=NAME",
            description =
                    "group=NAME, sheet=NAME or machine=NAME: rows that are not part of the fleet; auto for those such as \"Do not patch\"; repeatable")
    private List<String> leaveOut = new ArrayList<>();

    @Option(
            names = "--keep",
            paramLabel = "KIND=NAME",
            description = "the same for rows that are otherwise left out; repeatable")
    private List<String> keep = new ArrayList<>();

    /// The named files and those in the named folders, each with the mappings.
    List<InputFile> files(List<String> names) {
        return files(names, null, List.of());
    }

    List<InputFile> files(List<String> names, @Nullable HotpatchAnswer hotpatching, List<String> more) {
        List<String> choices = new ArrayList<>(validated("--column", "", columns));
        choices.addAll(validated("--leave-out", TableChoices.LEAVE_OUT, leaveOut));
        choices.addAll(validated("--keep", TableChoices.KEEP, keep));
        choices.addAll(validated("--value", TableAnswers.VALUE, values));
        choices.addAll(more);
        if (headerRow != null) {
            choices.addAll(validated("--header-row", TableAnswers.HEADER, List.of(headerRow.toString())));
        }
        if (hotpatching != null) {
            choices.add(hotpatching.choice());
        }
        return InputFile.all(names).stream().map(file -> file.with(choices)).toList();
    }

    static List<String> validated(String option, String prefix, List<String> values) {
        List<String> choices = values.stream().map(value -> prefix + value).toList();
        try {
            ColumnChoices.validate(choices);
        } catch (InvalidInput e) {
            throw Failure.badInput(option + " " + e.violations().getFirst().detail());
        }
        return choices;
    }
}
