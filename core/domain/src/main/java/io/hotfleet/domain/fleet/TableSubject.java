package io.hotfleet.domain.fleet;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What an answer leaves out or keeps, such as `group=Manual`.
///
/// @param name as it is written; a cell follows its heading, as in `Status: Retired`
@NullMarked
public record TableSubject(Kind kind, String name) implements Comparable<TableSubject> {
    /// The patch groups, sheets and cells which say that they get no updates, such as "Do not patch".
    public static final TableSubject AUTO = new TableSubject(Kind.AUTO, "");
    /// To keep it says that a row of Server 2022 without an edition is not of the Azure Edition.
    public static final TableSubject PLAIN_2022 = Kind.PRODUCT.of("windows-server-2022");
    /// To keep it accepts the products that an export only suggests, such as the configured system of a virtual
    /// machine.
    public static final TableSubject SUGGESTED_PRODUCTS = Kind.PRODUCT.of("suggested");

    public enum Kind {
        AUTO(TableChoices.AUTO),
        GROUP(TableChoices.GROUP),
        SHEET(TableChoices.SHEET),
        CELL(TableChoices.CELL),
        MACHINE(TableChoices.MACHINE),
        PRODUCT("product="),
        /// A heading that is mapped as a window, ring or cluster of a tool's export. A reading adds it. Without it, a
        /// remembered mapping is that of a plain table, on whose machines and names the fleet depends.
        EXPORT("export="),
        /// A heading whose table is a plain one, even if it has the other headings of a tool's export.
        PLAIN_TABLE("table=");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        public TableSubject of(String name) {
            return new TableSubject(this, name);
        }
    }

    /// Empty if the text begins with no kind.
    public static Optional<TableSubject> parse(String text) {
        return Stream.of(Kind.values())
                .filter(kind -> text.startsWith(kind.prefix))
                .findFirst()
                .map(kind -> kind.of(text.substring(kind.prefix.length())));
    }

    public String text() {
        return kind.prefix + name;
    }

    /// Whether it says how to read a table, and names no rows.
    public boolean isReading() {
        return kind == Kind.PRODUCT || kind == Kind.EXPORT || kind == Kind.PLAIN_TABLE;
    }

    public TableEdit.OfRows kept() {
        return new TableEdit.OfRows(this, /* leftOut= */ false);
    }

    public TableEdit.OfRows leftOut() {
        return new TableEdit.OfRows(this, /* leftOut= */ true);
    }

    @Override
    public int compareTo(TableSubject other) {
        return text().compareTo(other.text());
    }
}
