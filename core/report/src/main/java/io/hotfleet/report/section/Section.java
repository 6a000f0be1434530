package io.hotfleet.report.section;

import io.hotfleet.report.wording.Sentence;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.RawString;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// One part of a report in words and tables, made once and shown alike by text and page.
///
/// @param id where links on the page lead
public record Section(String id, String title, List<Block> blocks) {
    public sealed interface Block {
        /// What a template switches by.
        default String kind() {
            return getClass().getSimpleName();
        }
    }

    public record Paragraph(String text) implements Block {}

    /// Only a page shows it.
    ///
    /// @param svg with all text escaped
    public record Picture(RawString svg) implements Block {}

    /// Figures before and after a change, as pairs of bars. Only a page shows them.
    public record Bars(String before, String after, List<Pair> pairs) implements Block {}

    public record Pair(String name, BigDecimal before, BigDecimal after) {
        public String label(BigDecimal value) {
            return Words.decimal(value);
        }

        /// The length of a bar, as a percentage of the longer one.
        public long share(BigDecimal value) {
            return value.signum() <= 0
                    ? 0
                    : Math.round(100 * value.doubleValue() / before.max(after).doubleValue());
        }
    }

    /// The title of a part of a section.
    public record Heading(String text) implements Block {}

    public record Bullets(List<Sentence> items) implements Block {
        public static Bullets of(List<String> texts) {
            return new Bullets(texts.stream().map(Sentence::of).toList());
        }
    }

    /// A list that only a page has, one click away.
    public record Folded(String summary, List<Sentence> items) implements Block {}

    /// Something to copy into a shell, one command per line. It is never wrapped.
    public record Command(String label, String text) implements Block {}

    public record Table(String caption, List<Column> columns, List<Row> rows) implements Block {
        /// Without the columns that only a page has room for.
        public Table narrow() {
            List<Integer> kept = IntStream.range(0, columns.size())
                    .filter(index -> !columns.get(index).pageOnly())
                    .boxed()
                    .toList();
            return new Table(
                    caption,
                    kept.stream().map(columns::get).toList(),
                    rows.stream()
                            .map(row ->
                                    new Row(kept.stream().map(row.cells()::get).toList(), row.forecast()))
                            .toList());
        }
    }

    /// @param forecast whether the row's figures are a forecast
    public record Row(List<String> cells, boolean forecast) {
        public static Row of(String... cells) {
            return new Row(List.of(cells), false);
        }
    }

    public enum Align {
        LEFT,
        RIGHT,
        /// Left, and the column that gives way where a line gets too long.
        WRAPPED
    }

    public record Column(String title, Align align, boolean pageOnly) {
        public static Column text(String title) {
            return new Column(title, Align.LEFT, false);
        }

        public static Column wrapped(String title) {
            return new Column(title, Align.WRAPPED, false);
        }

        public static Column number(String title) {
            return new Column(title, Align.RIGHT, false);
        }

        public static Column pageNumber(String title) {
            return new Column(title, Align.RIGHT, true);
        }
    }

    public static Section of(String id, String title, Block... blocks) {
        return new Section(id, title, List.of(blocks));
    }

    public Section with(List<? extends Block> more) {
        List<Block> all = new ArrayList<>(blocks);
        all.addAll(more);
        return new Section(id, title, all);
    }
}
