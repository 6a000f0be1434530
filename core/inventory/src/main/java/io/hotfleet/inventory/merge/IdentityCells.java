package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The cells by which the rows of one table may be different servers although they have one name: their hosts,
/// addresses and dotted names.
@NullMarked
public final class IdentityCells {
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,;|]+");
    private static final Pattern ADDRESS =
            Pattern.compile("[0-9]{1,3}([.][0-9]{1,3}){3}(/[0-9]{1,2})?|(?=.*::|(.*:){7})[0-9A-Fa-f:]{3,39}");
    /// A machine without a network, or one that has no lease yet, has these.
    private static final Pattern NO_ADDRESS = Pattern.compile("(?i)0\\.0\\.0\\.0|127\\..*|169\\.254\\..*|::1|fe80:.*");

    private static final int CELL_CHARS_MAX = 200;

    public enum Content {
        HOSTS,
        DOTTED_NAMES,
        ADDRESSES
    }

    public record Column(String heading, Content kind) {}

    record Difference(String heading, String first, String second) {}

    private final List<Column> columns = new ArrayList<>();
    private final Map<Integer, String[]> byLine = new HashMap<>();

    public void column(Column column) {
        columns.add(column);
    }

    /// @param cells one for each column; empty if it proves nothing
    public void row(int line, String[] cells) {
        byLine.put(line, cells);
    }

    /// Whether the cell begins with an address, like one that lists all those of a server.
    public static boolean hasAddress(String cell) {
        return words(cell).limit(1).anyMatch(ADDRESS.asMatchPredicate());
    }

    public static boolean isDottedName(String cell) {
        return HostName.isValid(cell) && cell.indexOf('.') > 0 && Character.isLetter(cell.charAt(cell.length() - 1));
    }

    /// The names of hosts have a number before their first dot, and rarely only two labels.
    public static boolean mayBeDomain(String cell) {
        return isDottedName(cell) && (isUnnumbered(cell) || cell.indexOf('.') == cell.lastIndexOf('.'));
    }

    public static boolean isUnnumbered(String dottedName) {
        return Character.isLetter(dottedName.charAt(dottedName.indexOf('.') - 1));
    }

    /// Whether each row is a virtual machine, and not one of several records that a tool has of a server.
    boolean hasHosts() {
        return columns.stream().anyMatch(column -> column.kind() == Content.HOSTS);
    }

    /// An empty cell is no difference, so the first row takes over the cells that only the second one has.
    Optional<Difference> merge(int firstLine, int secondLine) {
        String[] first = byLine.get(firstLine);
        String[] second = byLine.get(secondLine);
        if (first == null || second == null) {
            byLine.computeIfAbsent(firstLine, unused -> second);
            return Optional.empty();
        }
        for (int i = 0; i < columns.size(); i++) {
            if (differ(columns.get(i).kind(), first[i], second[i])) {
                return Optional.of(difference(i, first[i], second[i]));
            }
            first[i] = first[i].isEmpty() ? second[i] : first[i];
        }
        return Optional.empty();
    }

    /// Compares a row with one of another table, which may be older. A guest may have moved since, so only the
    /// addresses
    /// under the same heading count.
    Optional<Difference> compare(IdentityCells earlier, int earlierLine, int line) {
        String[] first = earlier.byLine.get(earlierLine);
        String[] second = byLine.get(line);
        for (int i = 0; first != null && second != null && i < columns.size(); i++) {
            int same = earlier.columns.indexOf(columns.get(i));
            if (same >= 0
                    && columns.get(i).kind() == Content.ADDRESSES
                    && differ(Content.ADDRESSES, first[same], second[i])) {
                return Optional.of(difference(i, first[same], second[i]));
            }
        }
        return Optional.empty();
    }

    private Difference difference(int column, String first, String second) {
        return new Difference(columns.get(column).heading(), shortened(first), shortened(second));
    }

    private static boolean differ(Content kind, String one, String other) {
        if (kind == Content.ADDRESSES) {
            Set<String> first = addresses(one);
            Set<String> second = addresses(other);
            return !first.isEmpty() && !second.isEmpty() && Collections.disjoint(first, second);
        }
        boolean bothStated =
                kind == Content.HOSTS ? !one.isEmpty() && !other.isEmpty() : isDottedName(one) && isDottedName(other);
        return bothStated && !HostName.mayBeOne(one, other);
    }

    private static Set<String> addresses(String cell) {
        return words(cell)
                .filter(ADDRESS.asMatchPredicate()
                        .and(NO_ADDRESS.asMatchPredicate().negate()))
                .map(address -> NameIndex.lower(address).replaceFirst("/.*", ""))
                .collect(Collectors.toSet());
    }

    private static Stream<String> words(String cell) {
        return SEPARATOR.splitAsStream(shortened(cell));
    }

    private static String shortened(String cell) {
        return PlainText.unwrapped(cell.substring(0, Math.min(cell.length(), CELL_CHARS_MAX)));
    }

    /// By heading, the domains that the unread columns may give these rows.
    Map<String, Set<String>> possibleDomains(Stream<MachineRecord> rows) {
        Map<String, Set<String>> domains = new LinkedHashMap<>();
        rows.forEach(row -> {
            String[] cells = byLine.get(row.line());
            for (int i = 0; cells != null && i < columns.size(); i++) {
                String cell = NameIndex.lower(cells[i]);
                boolean isOwnName = isDottedName(cell) && HostName.mayBeOne(cell, row.name());
                String domain = isOwnName ? cell.substring(cell.indexOf('.') + 1) : cell;
                if (columns.get(i).kind() == Content.DOTTED_NAMES && (isOwnName || mayBeDomain(domain))) {
                    domains.computeIfAbsent(columns.get(i).heading(), unused -> new TreeSet<>())
                            .add(domain);
                }
            }
        });
        return domains;
    }

    boolean isEmpty() {
        return byLine.isEmpty();
    }
}
