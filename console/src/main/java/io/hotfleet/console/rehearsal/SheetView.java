package io.hotfleet.console.rehearsal;

import io.hotfleet.console.rehearsal.ColumnView.ValueView;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Outcome;
import io.hotfleet.domain.apply.TableMapping.Row;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One of the user's tables, with its columns and rows in the order in which the page shows them.
@NullMarked
public record SheetView(String id, TableMapping.Table table, List<ColumnView> columns, List<RowView> rows) {
    /// In a wider table, such as a tool's export, the columns that are read come first.
    private static final int COLUMNS_IN_OWN_ORDER_MAX = 12;

    private static final int HEADER_CELLS_SHOWN = 3;
    private static final int HEADER_CHARS_SHOWN = 40;

    public record RowView(Row row, List<Cell> cells) {
        /// The cell whose explanation would make the row usable.
        public @Nullable Cell unexplained() {
            return row.outcome() == Outcome.DOUBTFUL
                    ? cells.stream().filter(Cell::unexplained).findFirst().orElse(null)
                    : null;
        }

        public boolean wasRead() {
            return row.outcome() == Outcome.READ;
        }

        public boolean looksLikeSectionHeading() {
            return row.looksLikeSectionHeading();
        }

        /// Null if the user has left the row out by its name, which needs no explanation.
        public @Nullable Message reason() {
            Message reason = row.reason();
            return reason == null || reason.is(SetupText.MACHINES_LEFT_OUT) ? null : reason;
        }
    }

    /// @param value what this cell means, if that is doubtful and can be answered
    /// @param first whether no earlier cell has this value, so that the keyboard stops once for each
    public record Cell(
            String text, ColumnView column, @Nullable ValueView value, boolean first) {
        boolean unexplained() {
            return value != null && value.value().meaning().isEmpty();
        }
    }

    public record HeaderOption(int row, String choice, String cells) {}

    static SheetView of(String id, TableMapping.Table table, List<ColumnQuestion> guesses) {
        boolean wide = table.columns().size() > COLUMNS_IN_OWN_ORDER_MAX;
        List<ColumnView> columns = IntStream.range(0, table.columns().size())
                .mapToObj(i -> ColumnView.of(id + "-" + i, i, table.columns().get(i), guesses))
                .sorted(Comparator.comparing(column -> wide && !column.isRead() && !column.needsLook()))
                .toList();
        Set<String> fields = new HashSet<>();
        List<RowView> rows = new ArrayList<>();
        for (Row row : ordered(table)) {
            List<Cell> cells = new ArrayList<>();
            for (ColumnView column : columns) {
                String text =
                        column.position() < row.cells().size() ? row.cells().get(column.position()) : "";
                boolean doubtful = row.doubtfulCells().contains(column.position());
                ValueView value = doubtful ? column.valueOf(text) : null;
                cells.add(new Cell(text, column, value, value != null && fields.add(value.id())));
            }
            rows.add(new RowView(row, cells));
        }
        return new SheetView(id, table, columns, rows);
    }

    /// A table that is shown whole keeps the user's order, apart from the rows that cannot be used. A part of one has
    /// the service's order, which begins with everything that is doubtful.
    private static List<Row> ordered(TableMapping.Table table) {
        if (table.rows().size() < table.rowCount()) {
            return table.rows();
        }
        return table.rows().stream()
                .sorted(Comparator.comparing((Row row) -> row.outcome() != Outcome.DOUBTFUL)
                        .thenComparingInt(Row::number))
                .toList();
    }

    boolean shows(ColumnQuestion guess) {
        return columns.stream().flatMap(column -> column.guesses().stream()).anyMatch(shown -> shown.question()
                .equals(guess));
    }

    boolean hasNames() {
        return columns.stream().anyMatch(ColumnView::identifiesServers);
    }

    boolean hasSystems() {
        return columns.stream().anyMatch(ColumnView::statesSystems);
    }

    boolean hasUnexplainedCells() {
        return rows.stream().anyMatch(row -> row.unexplained() != null);
    }

    /// They are also listed above the table, where those to its right would otherwise go unnoticed.
    public List<ColumnView> columnsToCheck() {
        return columns.stream().filter(ColumnView::needsLook).toList();
    }

    public String noHeader() {
        return TableAnswers.header(0);
    }

    public List<HeaderOption> headerOptions() {
        return table.top().stream()
                .map(row -> new HeaderOption(row.number(), TableAnswers.header(row.number()), beginning(row)))
                .toList();
    }

    /// Whether the header is further down than the rows that are offered.
    public boolean hasOtherHeader() {
        return table.headerRow() > 0 && table.top().stream().noneMatch(row -> row.number() == table.headerRow());
    }

    private static String beginning(Row row) {
        String cells = row.cells().stream()
                .filter(cell -> !cell.isBlank())
                .limit(HEADER_CELLS_SHOWN)
                .collect(Collectors.joining(", "));
        return cells.length() > HEADER_CHARS_SHOWN ? cells.substring(0, HEADER_CHARS_SHOWN) + "…" : cells;
    }
}
