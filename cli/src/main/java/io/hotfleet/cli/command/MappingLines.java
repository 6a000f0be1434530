package io.hotfleet.cli.command;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Column;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.apply.TableMapping.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Shows how `init` has understood the tables: one line for each column, and the first servers as they were read.
@NullMarked
final class MappingLines {
    private static final int CELL_CHARS_MAX = 32;
    private static final int HEADING_CHARS_MAX = 48;
    private static final int EXAMPLES_CHARS_MAX = 64;

    /// A terminal gets one line for all unread columns of a wider table.
    private static final int COLUMNS_UNFOLDED_MAX = 20;

    private record Field(String title, Function<Server, String> value) {}

    private static final List<Field> FIELDS = List.of(
            new Field("Server", Server::name),
            new Field("System", Server::system),
            new Field("Patch group", Server::group),
            new Field("Window", Server::window),
            new Field("Cluster", Server::cluster),
            new Field("Host", Server::host));

    private MappingLines() {}

    /// @param folded whether to omit the values that are understood
    static List<String> of(TableMapping mapping, boolean folded) {
        List<String> lines = new ArrayList<>();
        for (TableMapping.Table table : mapping.tables()) {
            lines.add(summary(table));
            lines.addAll(columns(table, folded));
            lines.add("");
            if (!folded) {
                lines.addAll(values(table));
            }
        }
        if (!mapping.unreadSheets().isEmpty()) {
            lines.add(oneLine("Sheets not read: " + ChangeWords.names(mapping.unreadSheets())));
            lines.add("");
        }
        if (!mapping.servers().isEmpty()) {
            lines.addAll(servers(mapping.servers()));
            lines.add("");
        }
        return lines;
    }

    private static String summary(TableMapping.Table table) {
        return oneLine(table.name()) + ": " + table.rowCount() + (table.rowCount() == 1 ? " row" : " rows")
                + (table.headerRow() == 0 ? ", no header" : ", header in row " + table.headerRow())
                + (table.leftOutRows() == 0 ? "" : ", " + table.leftOutRows() + " left out")
                + (table.repeatedRows() == 0 ? "" : ", " + table.repeatedRows() + " merged with an earlier row")
                + (table.doubtfulRows() == 0 ? "" : ", " + table.doubtfulRows() + " doubtful");
    }

    private static List<String> columns(TableMapping.Table table, boolean folded) {
        boolean foldsUnread = folded && table.columns().size() > COLUMNS_UNFOLDED_MAX;
        List<List<String>> rows = new ArrayList<>(List.of(List.of("Column", "Read as", "Cells")));
        List<String> unread = new ArrayList<>();
        for (Column column : table.columns()) {
            if (column.meaning().isEmpty() && (foldsUnread || column.examples().isEmpty())) {
                unread.add(cut(column.heading(), HEADING_CHARS_MAX));
            } else {
                rows.add(List.of(
                        cut(column.heading(), HEADING_CHARS_MAX),
                        meaning(meanings(column), column.origin(), "not read"),
                        cut(String.join(" | ", column.examples()), EXAMPLES_CHARS_MAX)));
            }
        }
        List<String> lines = new ArrayList<>(aligned(rows));
        if (!unread.isEmpty()) {
            lines.add((foldsUnread ? "  Not read: " : "  Empty: ") + ChangeWords.names(unread));
        }
        return lines;
    }

    private static String meanings(Column column) {
        return Stream.concat(Stream.of(column.meaning()), column.furtherMeanings().stream())
                .collect(Collectors.joining(", "));
    }

    private static String meaning(String meaning, Origin origin, String without) {
        if (meaning.isEmpty()) {
            return without;
        }
        return origin == Origin.GUESS ? meaning + " (guess)" : meaning;
    }

    private static List<String> values(TableMapping.Table table) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("Value", "Rows", "Read as")));
        for (Column column : table.columns()) {
            column.values()
                    .forEach(value -> rows.add(List.of(
                            cut(column.heading(), CELL_CHARS_MAX) + ": " + cut(value.text(), EXAMPLES_CHARS_MAX),
                            String.valueOf(value.rows()),
                            meaning(oneLine(value.meaning()), value.origin(), "not understood"))));
        }
        return rows.size() == 1
                ? List.of()
                : Stream.concat(aligned(rows).stream(), Stream.of("")).toList();
    }

    private static List<String> servers(List<Server> servers) {
        List<Field> stated = FIELDS.stream()
                .filter(field -> servers.stream().map(field.value()).anyMatch(text -> !text.isEmpty()))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(stated.stream().map(Field::title).toList());
        for (Server server : servers) {
            rows.add(stated.stream()
                    .map(field -> cut(field.value().apply(server), HEADING_CHARS_MAX))
                    .toList());
        }
        return aligned(rows);
    }

    private static List<String> aligned(List<List<String>> rows) {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        return rows.stream()
                .map(row -> IntStream.range(0, widths.length)
                        .mapToObj(i -> "  " + row.get(i) + " ".repeat(widths[i] - width(row.get(i))))
                        .collect(Collectors.joining())
                        .stripTrailing())
                .toList();
    }

    /// A terminal gives two cells to each character of Chinese, Japanese and Korean.
    private static int width(String text) {
        return text.codePoints()
                .map(c -> (c >= 0x2E80 && c <= 0xD7A3) || (c >= 0xFF01 && c <= 0xFF60) ? 2 : 1)
                .sum();
    }

    private static String cut(String text, int charsMax) {
        return oneLine(text.length() <= charsMax ? text : text.substring(0, charsMax - 1) + "…");
    }

    /// Control characters of a cell must not reach the terminal.
    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\u2028\\u2029]+", " ");
    }
}
