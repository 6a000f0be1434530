package io.hotfleet.console.rehearsal;

import io.hotfleet.console.rehearsal.TableView.QuestionView;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A column of the user's table, with the answers that can be given about it and its values.
///
/// @param position that of its cell in a row
/// @param guesses the questions about it whose proposed answer was given
@NullMarked
public record ColumnView(
        String id, int position, TableMapping.Column column, List<QuestionView> guesses, List<ValueView> values) {

    /// The page has one option for all the meanings that leave a column unread.
    static final List<String> UNREAD = List.of("", ColumnUse.IGNORE.label(), ColumnUse.CONFIRM.label());

    private static final String WINDOW = "window";

    /// @param id of its field
    /// @param choice the answer about it, without the meaning at its end
    /// @param options what it can mean, beginning with what it means now
    public record ValueView(String id, TableMapping.Value value, String choice, List<Option> options) {}

    /// @param window the meaning in the page's language, if it is a maintenance window
    public record Option(String meaning, @Nullable Message window) {}

    static ColumnView of(String id, int position, TableMapping.Column column, List<ColumnQuestion> guesses) {
        List<ColumnQuestion> own = guesses.stream()
                .filter(guess -> guess.headings().stream().anyMatch(heading -> isSame(heading, column.heading())))
                .toList();
        List<ValueView> values = IntStream.range(0, column.values().size())
                .mapToObj(i -> value(id + "-value-" + i, column, column.values().get(i)))
                .toList();
        return new ColumnView(id, position, column, QuestionView.of(id + "-guess", own), values);
    }

    private static ValueView value(String id, TableMapping.Column column, TableMapping.Value value) {
        List<Option> options = Stream.concat(Stream.of(value.meaning()), column.valueMeanings().stream())
                .filter(meaning -> !meaning.isEmpty())
                .distinct()
                .map(meaning -> new Option(meaning, column.meaning().equals(WINDOW) ? window(meaning) : null))
                .toList();
        return new ValueView(id, value, TableAnswers.value(column.heading(), value.text(), ""), options);
    }

    private static @Nullable Message window(String meaning) {
        try {
            Window window = Window.parse(meaning);
            return window.name() == null ? window.words() : null;
        } catch (IllegalArgumentException noWindow) {
            return null;
        }
    }

    /// A wrapped heading or cell has a line break in the table, but not in a question or an answer.
    private static boolean isSame(String one, String other) {
        return one.strip().replaceAll("\\s+", " ").equals(other.strip().replaceAll("\\s+", " "));
    }

    public boolean isRead() {
        return !UNREAD.contains(column.meaning());
    }

    boolean identifiesServers() {
        return column.origin() == Origin.EXPORT
                || List.of("name", ColumnUse.INSTANCE.label()).contains(column.meaning());
    }

    boolean statesSystems() {
        return column.origin() == Origin.EXPORT || column.meaning().equals("product");
    }

    public boolean hasDialog() {
        return !guesses.isEmpty() || !values.isEmpty();
    }

    public boolean isGuessed() {
        return column.origin() == Origin.GUESS || !guesses.isEmpty();
    }

    public long doubtfulValues() {
        return column.values().stream().filter(TableMapping.Value::doubtful).count();
    }

    public boolean needsLook() {
        return isGuessed() || doubtfulValues() > 0;
    }

    public boolean isWindow() {
        return column.meaning().equals(WINDOW);
    }

    /// Whether a value can mean something that is not on offer.
    public boolean takesText() {
        return isWindow() || column.meaning().equals("ring");
    }

    /// The answers that give the column this meaning instead of its present one, one on each line.
    public String choice(String meaning) {
        String chosen = TableAnswers.column(column.heading(), meaning);
        TableEdit.OfColumn later = new TableEdit.OfColumn(meaning, column.heading());
        TableEdit.OfColumn present = new TableEdit.OfColumn(column.meaning(), column.heading());
        // A heading such as "Cluster" would otherwise still be read as what it says. Environments make the rings.
        boolean switchesOff =
                later.use().filter(use -> use != ColumnUse.ENVIRONMENT).isPresent()
                        && !column.meaning().isEmpty()
                        && present.use().isEmpty()
                        && column.origin() != Origin.EXPORT
                        && !later.addsTo(present);
        return switchesOff ? column.meaning() + "=\n" + chosen : chosen;
    }

    /// Null if the cell is none of the listed values.
    @Nullable
    ValueView valueOf(String cell) {
        return values.stream()
                .filter(one -> isSame(one.value().text(), cell))
                .findFirst()
                .orElse(null);
    }
}
