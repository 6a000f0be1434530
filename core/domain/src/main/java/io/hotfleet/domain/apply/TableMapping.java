package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.message.Message;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How tables were understood: the meaning of each column and value, and what became of the rows. The command, REST
/// and the console all show this one result, and [io.hotfleet.domain.fleet.TableAnswers] correct it.
///
/// @param servers the first ones, as they were read
/// @param guesses the questions whose proposed answer was given, so that they are no longer open
/// @param unreadSheets those of workbooks that are hidden or list no servers, such as `servers.xlsx[Schedule]`
@NullMarked
public record TableMapping(
        List<Table> tables, List<Server> servers, List<ColumnQuestion> guesses, List<String> unreadSheets) {
    public static final TableMapping NONE = new TableMapping(List.of(), List.of(), List.of(), List.of());

    /// Where a meaning comes from.
    @Schema(name = "MeaningOrigin")
    public enum Origin {
        /// An answer, given now or saved by the fleet.
        USER,
        /// The headings are those of a known management tool.
        EXPORT,
        /// The heading or the value says it in words that Hotfleet knows.
        KNOWN,
        /// Hotfleet concluded it from the cells, and nobody has confirmed it.
        GUESS,
        /// There is no meaning.
        NONE
    }

    /// One file, or one sheet of a workbook.
    ///
    /// @param headerRow counted from 1; 0 if the table has no header
    /// @param top the first rows of the file, among which another header can be chosen
    /// @param rowCount the rows below the header
    /// @param repeatedRows those that were merged with an earlier row of their server
    /// @param rows a limited number: first the doubtful ones, then those that are left out, then the others
    @Schema(name = "MappedTable")
    public record Table(
            String name,
            int headerRow,
            List<Row> top,
            List<Column> columns,
            int rowCount,
            int doubtfulRows,
            int leftOutRows,
            int repeatedRows,
            List<Row> rows) {}

    /// @param heading as answers name it; "Column 3" if the table has none
    /// @param meaning empty if the column is not read
    /// @param furtherMeanings what else it is read as, like a column of roles whose cells also name partners
    /// @param examples its first three distinct cells
    /// @param values the distinct ones of a system, state, environment, patch group or window, doubtful ones first
    /// @param valueMeanings what to offer for a value; a window or patch group also accepts other text
    @Schema(name = "MappedColumn")
    public record Column(
            String heading,
            String meaning,
            Origin origin,
            List<String> examples,
            List<Value> values,
            List<String> valueMeanings,
            List<String> furtherMeanings) {
        public Column(
                String heading,
                String meaning,
                Origin origin,
                List<String> examples,
                List<Value> values,
                List<String> valueMeanings) {
            this(heading, meaning, origin, examples, values, valueMeanings, List.of());
        }
    }

    /// @param meaning empty if the value is not understood
    /// @param doubtful whether the user should look at it: it is not understood, or its meaning is a guess
    @Schema(name = "MappedValue")
    public record Value(String text, int rows, String meaning, Origin origin, boolean doubtful) {}

    @Schema(name = "RowOutcome")
    public enum Outcome {
        READ,
        LEFT_OUT,
        /// The fleet cannot be made until the row is corrected, explained or left out.
        DOUBTFUL
    }

    /// @param number the line of the file or the row of the sheet
    /// @param cells one for each column
    /// @param machine empty if the row names none
    /// @param reason why it is left out or doubtful
    /// @param doubtfulCells the positions in `cells` of the doubtful values
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "MappedRow")
    public record Row(
            int number,
            List<String> cells,
            String machine,
            Outcome outcome,
            @Nullable Message reason,
            List<Integer> doubtfulCells) {
        /// In a narrower table, a row with one cell is rather a server whose other cells are missing.
        private static final int SECTIONED_COLUMNS_MIN = 4;

        public boolean looksLikeSectionHeading() {
            return outcome == Outcome.DOUBTFUL
                    && cells.size() >= SECTIONED_COLUMNS_MIN
                    && cells.stream().filter(cell -> !cell.isBlank()).count() == 1;
        }
    }

    /// A field is empty if the tables do not state it.
    @Schema(name = "MappedServer")
    public record Server(String name, String system, String group, String window, String cluster, String host) {}
}
