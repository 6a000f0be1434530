package io.hotfleet.domain.fleet;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.ShellCommand;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The answers that correct a table's mapping, as a request's `columns` lists them.
@NullMarked
public final class TableAnswers {
    /// Precedes the number of the header's row, or 0 for a table without one.
    public static final String HEADER = "header=";

    /// Precedes `HEADING: CELL=MEANING`.
    public static final String VALUE = "value=";

    /// The meanings that a value of any column can have.
    public static final String KEEP = "keep";

    public static final String LEAVE_OUT = "leave-out";

    /// The meanings of an environment.
    public static final String TEST = "test";

    public static final String PRODUCTION = "production";

    /// The meaning of a doubtful cluster: its servers restart one at a time, but form no failover cluster.
    public static final String KEEP_APART = "keep-apart";

    public static final Pattern VALUE_FORM = Pattern.compile("\\P{Cc}{1,200}:\\P{Cc}{0,200}=[^=\\p{Cc}]{1,200}");
    public static final String VALUE_ACCEPTED = "HEADING: CELL=MEANING, such as \"Status: Warning=keep\"";

    private static final int CELL_CHARS_MAX = 200;

    private TableAnswers() {}

    public static String header(int row) {
        return HEADER + row;
    }

    /// @param meaning empty for a column that is not to be read
    public static String column(String heading, String meaning) {
        return meaning.isEmpty() ? ColumnUse.IGNORE.of(heading) : meaning + "=" + heading;
    }

    public static String value(String heading, String cell, String meaning) {
        return VALUE + cell(heading, cell) + "=" + meaning;
    }

    /// A cell as answers name it: on one line, after its heading.
    public static String cell(String heading, String cell) {
        String shown = (heading + ": " + cell).replaceAll("\\p{Cc}", " ");
        return shown.substring(0, Math.min(shown.length(), CELL_CHARS_MAX));
    }

    /// `HEADING: CELL`, of an entry that has the [#VALUE_FORM].
    public static String cellOf(String entry) {
        return entry.substring(0, entry.lastIndexOf('=')).strip();
    }

    public static String meaningOf(String entry) {
        return entry.substring(entry.lastIndexOf('=') + 1).strip();
    }

    /// The spelling in which a fleet stores the answer: values that are kept or left out are entries of its lists
    /// `keep` and `leaveOut`.
    public static String stored(String answer) {
        if (!answer.startsWith(VALUE) || answer.lastIndexOf('=') < VALUE.length()) {
            return answer;
        }
        String cell = TableChoices.CELL + cellOf(answer.substring(VALUE.length()));
        return switch (meaningOf(answer)) {
            case KEEP -> TableChoices.KEEP + cell;
            case LEAVE_OUT -> TableChoices.LEAVE_OUT + cell;
            default -> answer;
        };
    }

    /// The answer as an option of the command.
    public static String option(String answer) {
        ShellCommand shell = ShellCommand.local();
        String subject = subject(answer);
        boolean ofCell = subject.startsWith(TableChoices.CELL);
        return switch (kind(answer)) {
            case VALUE -> "--value " + shell.word(subject);
            case HEADER -> "--header-row " + subject;
            case TableChoices.KEEP ->
                ofCell ? option(VALUE + subject(subject) + "=" + KEEP) : "--keep " + shell.word(subject);
            case TableChoices.LEAVE_OUT ->
                ofCell ? option(VALUE + subject(subject) + "=" + LEAVE_OUT) : "--leave-out " + shell.word(subject);
            default -> "--column " + shell.assignment(answer.substring(0, answer.indexOf('=')), subject);
        };
    }

    public static String options(List<String> answers) {
        return answers.stream().map(TableAnswers::option).collect(Collectors.joining(" "));
    }

    /// The earlier answers without those that the later ones contradict, and then the later ones, which do not replace
    /// each other.
    public static List<String> with(List<String> earlier, List<String> later) {
        List<String> added = later.stream().map(TableAnswers::stored).toList();
        Stream<String> others =
                earlier.stream().filter(one -> added.stream().noneMatch(answer -> replaces(answer, one)));
        return Stream.concat(others, added.stream()).toList();
    }

    private static boolean replaces(String later, String earlier) {
        if (later.startsWith("cluster=") && earlier.startsWith(VALUE + subject(later) + ":")) {
            // Choosing the column anew makes failover clusters of the cells that were only kept apart.
            return meaningOf(earlier).equals(KEEP_APART);
        }
        if (!isAboutColumn(later) || !isAboutColumn(earlier)) {
            return Names.same(topic(later), topic(earlier));
        }
        boolean sameMeaning = ColumnUse.in(later).isEmpty() && kind(later).equals(kind(earlier));
        boolean sameHeading = !subject(later).isEmpty() && subject(later).equals(subject(earlier));
        return sameMeaning || (sameHeading && !addsTo(later, earlier));
    }

    /// Whether a column is still read as before, like one of roles whose cells also mention clusters.
    public static boolean addsTo(String later, String earlier) {
        boolean describes = Stream.of(later, earlier)
                .flatMap(answer -> ColumnUse.in(answer).stream())
                .anyMatch(ColumnUse::onlyDescribes);
        return !describes && ColumnUse.in(later).isPresent() && ColumnUse.canCombine(later, earlier);
    }

    /// What an answer is about, in the same words for all the answers that contradict it.
    private static String topic(String answer) {
        return switch (kind(answer)) {
            case HEADER -> HEADER;
            case VALUE -> TableChoices.KEEP + TableChoices.CELL + subject(withoutMeaning(answer));
            case TableChoices.LEAVE_OUT -> TableChoices.KEEP + subject(answer);
            default -> answer;
        };
    }

    /// Whether it gives a column a meaning, or switches one off.
    public static boolean isAboutColumn(String answer) {
        return Stream.of(
                        HEADER,
                        VALUE,
                        TableChoices.KEEP,
                        TableChoices.LEAVE_OUT,
                        GroupAnswers.ACCEPT,
                        GroupAnswers.DECLINE,
                        "choices=")
                .noneMatch(answer::startsWith);
    }

    private static String withoutMeaning(String answer) {
        return answer.substring(0, answer.lastIndexOf('='));
    }

    private static String kind(String answer) {
        return answer.substring(0, answer.indexOf('=') + 1);
    }

    private static String subject(String answer) {
        return answer.substring(answer.indexOf('=') + 1);
    }
}
