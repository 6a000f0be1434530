package io.hotfleet.inventory.propose;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableEdit.OfColumn;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Meaning;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.windows.FileName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The user's mappings from columns to headings, such as `name=Server ID`. An empty heading switches a column off, and
/// `ignore=HEADING` a heading. That is one of the [ColumnUse]s.
///
/// A mapping applies to every table that has the heading. It is an error if no table has it, unless the
/// fleet only remembers the mapping. Only `name` can have several headings, for tables that call it differently.
public final class ColumnChoices implements GridFile.Hints {
    static final int CHOICES_MAX = 50;

    private static final Pattern PATCH_GROUPS = Pattern.compile(
            "(patch(ing)?|update|wsus|deployment|rollout|wartungs)(group|grp|gruppe|ring|wave|welle|phase)|ring|wave|welle");

    private final List<TableEdit> edits;
    private final TableSelection selection;
    private final Set<Column> required;
    private final Map<Column, String> headings;
    private final List<String> nameHeadings;
    private final Map<ColumnUse, List<String>> uses = new EnumMap<>(ColumnUse.class);
    /// The given uses, and one of several mappings of the names, whose heading no table has had yet.
    private final List<OfColumn> unusedAnswers;
    /// Who made the edits that are not the user's.
    private Map<TableEdit, Origin> authors = Map.of();

    private final Set<Column> found = new HashSet<>();
    private final Set<Column> seen = new HashSet<>();
    private final Set<Column> ofExports = new HashSet<>();

    /// The mappings of all files of one command.
    ///
    /// @throws InvalidInput if one is not of the form `COLUMN=HEADING`
    public static ColumnChoices of(List<Source> sources) {
        List<TableEdit> given = ofColumns(TableSelection.valid(Source.choices(sources)));
        return new ColumnChoices(given, given, TableSelection.none());
    }

    /// The given mappings, and the remembered ones whose column and heading they do not mention.
    public static ColumnChoices of(TableSelection selection) {
        List<TableEdit> given = ofColumns(selection.given());
        Stream<TableEdit> remembered = withoutColumnsOf(given, ofColumns(selection.remembered()))
                .filter(earlier -> given.stream().noneMatch(later -> replaces(later, earlier)));
        return new ColumnChoices(
                Stream.concat(remembered, given.stream())
                        .distinct()
                        .sorted(Comparator.comparing(TableEdit::text))
                        .toList(),
                ofColumns(selection.required()),
                selection);
    }

    /// Those about a column or the header, and the malformed ones, so that they are refused.
    private static List<TableEdit> ofColumns(List<TableEdit> edits) {
        return edits.stream()
                .filter(edit -> edit instanceof OfColumn
                        || edit instanceof TableEdit.OfHeader
                        || edit instanceof TableEdit.Malformed)
                .toList();
    }

    private static Stream<TableEdit> withoutColumnsOf(List<TableEdit> later, List<TableEdit> earlier) {
        Set<Column> chosen = headings(later).keySet();
        return earlier.stream()
                .filter(edit ->
                        Collections.disjoint(chosen, headings(List.of(edit)).keySet()));
    }

    private static boolean replaces(TableEdit later, TableEdit earlier) {
        if (later instanceof OfColumn one && earlier instanceof OfColumn other) {
            boolean sameUse = one.use().isPresent() && one.use().equals(other.use());
            return (sameUse && one.switchesOff()) || (same(one.heading(), other.heading()) && !one.combinesWith(other));
        }
        return later instanceof TableEdit.OfHeader && earlier instanceof TableEdit.OfHeader;
    }

    /// These choices with further mappings, to try them out.
    ColumnChoices with(List<String> mappings) {
        List<TableEdit> more = TableEdit.parse(mappings);
        return new ColumnChoices(
                Stream.concat(withoutColumnsOf(more, edits), more.stream()).toList(), List.of(), selection);
    }

    /// Those of the columns and the header.
    public List<TableEdit> edits() {
        return edits;
    }

    public static boolean namesPatchGroups(String heading) {
        return PATCH_GROUPS.matcher(Headings.key(heading)).matches();
    }

    public List<String> mappingsOfNames() {
        return nameHeadings.stream()
                .map(heading -> TableAnswers.column(heading, Column.Other.NAME.label()))
                .toList();
    }

    /// Whether a tool's export remains one although the column is mapped. It does, unless the fleet remembers that
    /// mapping from a plain table, on whose machines and names it depends.
    boolean keepsExport(Column column) {
        String heading = headings.getOrDefault(column, "");
        return isOfExport(heading) || rememberedHeadings(column).noneMatch(earlier -> same(earlier, heading));
    }

    private boolean isOfExport(String heading) {
        return selection.kept(TableSubject.Kind.EXPORT).stream().anyMatch(kept -> same(kept, heading));
    }

    private Stream<String> rememberedHeadings(Column column) {
        return ofColumn(selection.remembered(), column).map(OfColumn::heading).filter(heading -> !heading.isEmpty());
    }

    private static Stream<OfColumn> ofColumn(List<TableEdit> edits, Column column) {
        return TableEdit.among(edits, OfColumn.class).stream()
                .filter(edit -> edit.use().isEmpty() && column(edit.meaning()).equals(column));
    }

    /// Records that the mapped columns of this header have scheduled the machines of an export.
    void takeExport(List<String> header) {
        for (Column column : Column.all()) {
            if (Layout.schedules(column) && indexIn(header, column) >= 0) {
                ofExports.add(column);
            }
        }
    }

    /// What the fleet must remember, so that later readings tell its exports from its plain tables.
    public List<TableEdit> kindsOfTables() {
        List<TableEdit> kinds = new ArrayList<>();
        for (Column column : ofExports) {
            String heading = headings.getOrDefault(column, "");
            kinds.add(TableSubject.Kind.EXPORT.of(oneLine(heading)).kept());
            // A column has one mapping, so this one may have replaced that of a plain table.
            rememberedHeadings(column)
                    .filter(earlier -> !same(earlier, heading) && !isOfExport(earlier))
                    .forEach(earlier -> kinds.add(
                            TableSubject.Kind.PLAIN_TABLE.of(oneLine(earlier)).kept()));
        }
        return kinds;
    }

    private static String oneLine(String heading) {
        return heading.replaceAll("\\s+", " ");
    }

    /// Whether the heading is one of a [TableSubject.Kind#PLAIN_TABLE].
    boolean keepsPlainTable(String heading) {
        return selection.kept(TableSubject.Kind.PLAIN_TABLE).stream().anyMatch(kept -> same(kept, heading));
    }

    /// Whether the column is mapped or switched off.
    public boolean isChosen(Column column) {
        return headings.containsKey(column);
    }

    /// @throws InvalidInput if one is not of the form `COLUMN=HEADING`
    public static void validate(List<String> mappings) {
        headings(ofColumns(TableSelection.valid(mappings)));
    }

    /// Why a fleet cannot remember these mappings.
    public static Optional<String> fault(TableChoices remembered) {
        try {
            headings(ofColumns(remembered.edits()));
            return Optional.empty();
        } catch (InvalidInput e) {
            return Optional.of(e.violations().getFirst().detail());
        }
    }

    private ColumnChoices(List<TableEdit> edits, List<TableEdit> required, TableSelection selection) {
        this.selection = selection;
        this.edits = edits;
        this.required = headings(required).keySet();
        this.headings = headings(edits);
        this.nameHeadings = ofColumn(edits, Column.Other.NAME)
                .map(OfColumn::heading)
                .filter(heading -> !heading.isEmpty())
                .distinct()
                .toList();
        for (OfColumn edit : TableEdit.among(edits, OfColumn.class)) {
            edit.use().ifPresent(use -> uses.computeIfAbsent(use, unused -> new ArrayList<>())
                    .add(edit.heading()));
        }
        this.unusedAnswers = new ArrayList<>(TableEdit.among(required, OfColumn.class));
        unusedAnswers.removeIf(edit -> edit.switchesOff() || edit.use().isEmpty() || edit.is(ColumnUse.IGNORE));
        if (nameHeadings.size() > 1) {
            ofColumn(required, Column.Other.NAME).forEach(unusedAnswers::add);
        }
    }

    /// The heading of each [Column] that the edits map.
    ///
    /// @throws InvalidInput if there are too many, or one is malformed, names no column or contradicts another
    private static Map<Column, String> headings(List<TableEdit> edits) {
        if (edits.size() > CHOICES_MAX) {
            throw invalid("has more than " + CHOICES_MAX + " mappings");
        }
        Map<Column, String> headings = new LinkedHashMap<>();
        for (TableEdit edit : edits) {
            if (edit instanceof TableEdit.Malformed malformed) {
                throw invalid(malformed.fault());
            }
            if (edit instanceof OfColumn mapping && mapping.use().isEmpty()) {
                Column column = column(mapping.meaning());
                String earlier = headings.put(column, mapping.heading());
                if (earlier != null && (column != Column.Other.NAME || earlier.isEmpty() || mapping.switchesOff())) {
                    throw invalid("maps " + column.label() + " twice");
                }
            }
        }
        return headings;
    }

    /// The row that the user has named as the header; 0 if there is none.
    public OptionalInt headerRow() {
        return TableEdit.among(edits, TableEdit.OfHeader.class).stream()
                .mapToInt(TableEdit.OfHeader::row)
                .findFirst();
    }

    public TableSelection selection() {
        return selection;
    }

    /// Whether any answer is about the column with this heading.
    public boolean mentions(String heading) {
        return TableEdit.among(edits, OfColumn.class).stream().anyMatch(edit -> same(edit.heading(), heading))
                || selection.explainsCellsUnder(heading)
                || selection.leavesOutCellsUnder(heading);
    }

    private static Column column(String label) {
        Column named = KnownHeadings.BY_HEADING.get(Headings.key(label));
        if (named != null) {
            return named;
        }
        for (Column column : Column.all()) {
            if (column.label().equalsIgnoreCase(label.strip())) {
                return column;
            }
        }

        throw invalid("\"" + label + "\" is not a column: use name, cluster, window, ring or a fact such as vbs"
                + Value.suggestion(label, labels()));
    }

    /// Everything that a column can be read as.
    public static List<String> labels() {
        return Stream.concat(
                        Column.all().stream().map(Column::label),
                        Stream.of(ColumnUse.values()).map(ColumnUse::label))
                .toList();
    }

    private static InvalidInput invalid(String what) {
        return new InvalidInput("/columns", what);
    }

    /// Whether the user has mapped a column to this heading.
    public boolean names(String heading) {
        return hasNames(heading) || headings.values().stream().anyMatch(chosen -> same(chosen, heading));
    }

    private boolean hasNames(String heading) {
        return nameHeadings.stream().anyMatch(chosen -> same(chosen, heading));
    }

    /// The index of the heading that the user has chosen for the column; -1 if the table does not have it.
    public int indexIn(List<String> header, Column column) {
        String chosen = headings.getOrDefault(column, "");
        for (int i = 0; i < header.size(); i++) {
            if (column == Column.Other.NAME ? hasNames(header.get(i)) : same(chosen, header.get(i))) {
                seen.add(column);
                return i;
            }
        }
        // A later table may have another heading for its patch groups, which must not be lost.
        boolean readsGroups = column == Column.Other.RING && !chosen.isEmpty() && !required.contains(column);
        return readsGroups ? patchGroupsIn(header) : -1;
    }

    /// The index of the first heading such as "Patch group" that is not ignored; -1 if there is none.
    int patchGroupsIn(List<String> header) {
        return IntStream.range(0, header.size())
                .filter(i -> namesPatchGroups(header.get(i)) && !ignores(header.get(i)))
                .findFirst()
                .orElse(-1);
    }

    /// Like [#indexIn], for a reader that goes on to use the column.
    ///
    /// @throws FleetInvalid if the table has two of the headings that are mapped to the names
    public int take(List<String> header, Column column) {
        if (column == Column.Other.NAME && nameHeadings.size() > 1) {
            List<String> both =
                    header.stream().filter(this::hasNames).distinct().toList();
            if (both.size() > 1) {
                throw new FleetInvalid("--column maps name twice in one table: \"%s\" and \"%s\""
                        .formatted(both.getFirst(), both.getLast()));
            }
            unusedAnswers.removeIf(mapping -> both.stream().anyMatch(used -> same(mapping.heading(), used)));
        }
        int index = indexIn(header, column);
        if (index >= 0) {
            found.add(column);
        }
        return index;
    }

    /// The object of a JSON file with the machine name from the field that the user has chosen, if it has that field.
    public Row named(Row row) {
        if (headings.isEmpty()) {
            return row;
        }
        List<String> fields = List.copyOf(row.keys());
        int index = take(fields, Column.Other.NAME);
        String name = index < 0 ? null : row.text(fields.get(index));
        return name == null ? row : row.named(name);
    }

    /// Whether the user has switched off the column with this heading.
    boolean ignores(String heading) {
        return has(ColumnUse.IGNORE, heading) || has(ColumnUse.HYPERVISOR, heading);
    }

    /// Whether the heading must not be read by its usual meaning.
    boolean overrides(String heading) {
        return ignores(heading)
                || Stream.of(
                                ColumnUse.STATE,
                                ColumnUse.ORDER,
                                ColumnUse.NEEDS,
                                ColumnUse.NEVER_TOGETHER,
                                ColumnUse.RUNS_ON)
                        .anyMatch(use -> has(use, heading));
    }

    public Optional<ColumnUse> use(String heading) {
        return uses.keySet().stream()
                .filter(use -> !use.onlyDescribes() && has(use, heading))
                .findFirst();
    }

    /// The use of the column that [ColumnUse#onlyDescribes] it.
    public Optional<ColumnUse> description(String heading) {
        return uses.keySet().stream()
                .filter(use -> use.onlyDescribes() && has(use, heading))
                .findFirst();
    }

    /// The same, or else the application or environment that the heading names, unless the user has decided otherwise.
    /// Neither changes a restart without a further answer.
    public Optional<ColumnUse> descriptionOrOwnName(String heading) {
        return description(heading).or(() -> Stream.of(ColumnUse.APPLICATION, ColumnUse.ENVIRONMENT)
                .filter(use -> use.label().equals(Headings.key(heading)) && !uses.containsKey(use))
                .filter(unused -> !overrides(heading) && !names(heading))
                .findFirst());
    }

    /// Whether the column is read as the servers' applications.
    public boolean hasApplications(String heading) {
        return descriptionOrOwnName(heading).equals(Optional.of(ColumnUse.APPLICATION));
    }

    private boolean has(ColumnUse use, String heading) {
        return uses.containsKey(use) && uses.get(use).stream().anyMatch(chosen -> same(chosen, heading));
    }

    /// Like [#use], for a reader that goes on to follow it.
    Optional<ColumnUse> takeUse(String heading) {
        unusedAnswers.removeIf(mapping -> same(mapping.heading(), heading));
        return use(heading);
    }

    boolean isOff(ColumnUse use) {
        return uses.getOrDefault(use, List.of()).contains("");
    }

    public boolean isOff(Column column) {
        return "".equals(headings.get(column));
    }

    private static boolean same(String chosen, String heading) {
        if (chosen.isEmpty()) {
            return false;
        }
        String key = Headings.key(chosen);
        return key.isEmpty() ? chosen.equals(heading) : key.equals(Headings.key(heading));
    }

    /// @throws FleetInvalid for a mapping that no table has used
    public void requireAllUsed() {
        if (!unusedAnswers.isEmpty()) {
            throw new FleetInvalid("--column %s: no table has a column with this heading"
                    .formatted(
                            ShellCommand.local().word(unusedAnswers.getFirst().text())));
        }
        headings.forEach((column, heading) -> {
            if (!heading.isEmpty() && required.contains(column) && !found.contains(column)) {
                throw new FleetInvalid("--column %s=\"%s\": %s"
                        .formatted(
                                column.label(),
                                heading,
                                seen.contains(column)
                                        ? "its table is read as a tool's export; add --column name=HEADING to read it as your own"
                                        : "no table has a column with this heading"));
            }
        });
    }

    /// Records that the set-up has given some of the answers by itself.
    ///
    /// @param given by the edit, whether it is a guess or follows from a heading
    ColumnChoices givenBy(Map<TableEdit, Origin> given) {
        authors = new HashMap<>();
        given.forEach((edit, origin) -> authors.put(unwrapped(edit), origin));
        return this;
    }

    /// Empty unless the set-up has given the column this meaning, or has confirmed it.
    Optional<Origin> author(String heading, Meaning meaning) {
        return author(new OfColumn(ColumnUse.CONFIRM.label(), heading))
                .filter(unused -> meaning instanceof Column)
                .or(() -> author(new OfColumn(meaning.label(), heading)));
    }

    /// Empty unless the set-up has made the edit.
    Optional<Origin> author(TableEdit edit) {
        return authors.isEmpty() ? Optional.empty() : Optional.ofNullable(authors.get(unwrapped(edit)));
    }

    private static TableEdit unwrapped(TableEdit edit) {
        return TableEdit.parse(PlainText.unwrapped(edit.text()));
    }

    @Override
    public boolean isHeading(String cell) {
        return KnownHeadings.BY_HEADING.containsKey(Headings.key(cell)) || names(cell);
    }

    @Override
    public boolean isKnownOutput(String file, Map<String, String> fields) {
        return FileName.machine(file) != null || KnownHeadings.areOfTool(fields);
    }
}
