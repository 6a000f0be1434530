package io.hotfleet.domain.fleet;

import io.hotfleet.domain.Names;
import java.util.List;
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

    /// The earlier answers without those that the new one contradicts, and then the new one.
    public static List<String> with(List<String> earlier, String answer) {
        return Stream.concat(earlier.stream().filter(one -> !replaces(answer, one)), Stream.of(answer))
                .toList();
    }

    private static boolean replaces(String later, String earlier) {
        if (later.startsWith(VALUE) || earlier.startsWith(VALUE)) {
            return Names.same(withoutMeaning(later), withoutMeaning(earlier));
        }
        if (!isAboutColumn(later) || !isAboutColumn(earlier)) {
            return later.equals(earlier) || (later.startsWith(HEADER) && earlier.startsWith(HEADER));
        }
        boolean sameMeaning = ColumnUse.in(later).isEmpty() && kind(later).equals(kind(earlier));
        boolean sameHeading = !subject(later).isEmpty() && subject(later).equals(subject(earlier));
        return sameMeaning || sameHeading;
    }

    private static boolean isAboutColumn(String answer) {
        return Stream.of(HEADER, TableChoices.KEEP, TableChoices.LEAVE_OUT, "choices=")
                .noneMatch(answer::startsWith);
    }

    private static String withoutMeaning(String answer) {
        return answer.substring(0, answer.lastIndexOf('=') + 1);
    }

    private static String kind(String answer) {
        return answer.substring(0, answer.indexOf('=') + 1);
    }

    private static String subject(String answer) {
        return answer.substring(answer.indexOf('=') + 1);
    }
}
