package io.hotfleet.domain.fleet;

import io.hotfleet.domain.Names;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Writes the [TableEdit]s that a question offers or a form sends, as a request's `columns` lists them.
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
        // No regular expression, because an answer may be looked up for each row.
        StringBuilder shown = new StringBuilder(heading).append(": ").append(cell);
        shown.setLength(Math.min(shown.length(), CELL_CHARS_MAX));
        for (int i = 0; i < shown.length(); i++) {
            if (Character.isISOControl(shown.charAt(i))) {
                shown.setCharAt(i, ' ');
            }
        }
        return shown.toString();
    }

    public static String options(List<String> answers) {
        return answers.stream().map(TableAnswers::option).collect(Collectors.joining(" "));
    }

    /// The answer as an option of the command.
    public static String option(String answer) {
        return TableEdit.parse(answer).option();
    }

    /// The earlier answers without those that the later ones contradict, and then the later ones, which do not replace
    /// each other.
    public static List<String> with(List<String> earlier, List<String> later) {
        List<TableEdit> added = TableEdit.parse(later);
        Stream<TableEdit> others =
                TableEdit.parse(earlier).stream().filter(one -> added.stream().noneMatch(edit -> replaces(edit, one)));
        return Stream.concat(others, added.stream()).map(TableEdit::text).toList();
    }

    private static boolean replaces(TableEdit later, TableEdit earlier) {
        if (!(later instanceof TableEdit.OfColumn column)) {
            return Names.same(topic(later), topic(earlier));
        }
        if (earlier instanceof TableEdit.OfValue value) {
            // Choosing the column anew makes failover clusters of the cells that were only kept apart.
            return column.meaning().equals("cluster")
                    && value.keepsApart()
                    && value.cell().startsWith(column.heading() + ":");
        }
        if (!(earlier instanceof TableEdit.OfColumn other)) {
            return false;
        }
        boolean sameMeaning = column.use().isEmpty() && column.meaning().equals(other.meaning());
        boolean sameHeading = !column.switchesOff() && column.heading().equals(other.heading());
        return sameMeaning || (sameHeading && !column.addsTo(other));
    }

    /// What an edit is about, in the same words for all the edits that contradict it.
    private static String topic(TableEdit edit) {
        return switch (edit) {
            case TableEdit.OfHeader unused -> HEADER;
            case TableEdit.OfValue value ->
                TableSubject.Kind.CELL.of(value.cell()).kept().text();
            case TableEdit.OfRows rows -> rows.subject().kept().text();
            default -> edit.text();
        };
    }
}
