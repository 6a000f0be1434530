package io.hotfleet.inventory.propose;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.CellAnswers;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.ToolExport;
import io.hotfleet.inventory.read.SystemCells;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which column of a table contains what.
public final class Layout {
    /// No management tool exports these, so a table that has one was written for Hotfleet.
    private static final Set<Fact> ONLY_OURS =
            Set.of(Fact.VBS, Fact.HOT_PATCH_TABLE, Fact.ARC, Fact.OPT_IN, Fact.UPDATE_SOURCE);

    static final Column PRODUCT = Column.PRODUCT;
    static final Column BUILD = new Column.OfFact(Fact.BUILD);
    private static final Column PLATFORM = new Column.OfFact(Fact.PLATFORM);
    private static final List<Column> OF_NAMES = List.of(Column.Other.NAME, Column.Other.CLUSTER, Column.Other.RING);
    private static final Column SUBSCRIPTION = new Column.OfFact(Fact.SUBSCRIPTION);

    /// Headings that mean the operating system only if their values say so.
    private static final Set<String> MAYBE_SYSTEM = Set.of(
            "caption",
            "caption0",
            "productname",
            "sku",
            "imagesku",
            "imagereferencesku",
            "ostype",
            "osver",
            "distribution",
            "osfullname");

    private static final int OWN_HEADINGS_MIN = 3;
    private static final int SUGGESTED_CHARS_MIN = 4;

    private final List<String> header;
    private final List<String> keys;
    private final Map<Column, Integer> indexes = new LinkedHashMap<>();
    private final boolean factsChosen;
    private final boolean keepsExport;
    private final Set<Column> chosen;
    private final Set<Column> guessed = new HashSet<>();
    private final CellAnswers answers;
    private final Sample sample;
    private final WindowHeadings windowHeadings;
    private boolean listsOtherThings;
    private @Nullable ToolExport tool;

    public Layout(List<String> header, ColumnChoices choices) {
        this(header, List.of(), choices);
    }

    /// @param rows the first ones, which decide what a column with a vague heading contains
    public Layout(List<String> header, List<Cells.Line> rows, ColumnChoices choices) {
        this.header = header;
        this.keys = header.stream()
                .map(heading -> choices.overrides(heading) ? "" : Headings.key(heading))
                .toList();
        for (Column column : Column.all()) {
            int index = choices.indexIn(header, column);
            if (index >= 0) {
                indexes.put(column, index);
            }
        }
        chosen = Column.all().stream()
                .filter(column -> indexes.containsKey(column) || choices.isOff(column))
                .collect(Collectors.toSet());
        answers = new CellAnswers(header, choices.selection());
        sample = new Sample(keys, header.stream().map(Headings::key).toList(), answers.applyTo(rows));
        boolean keptPlain = header.stream().anyMatch(choices::keepsPlainTable);
        List<Column> mapped = indexes.keySet().stream()
                .filter(column -> column != Column.Other.NAME)
                .toList();
        factsChosen = keptPlain || !mapped.isEmpty();
        keepsExport =
                !keptPlain && mapped.stream().allMatch(column -> schedules(column) && choices.keepsExport(column));
        boolean ofHosts = GuestClusters.isOfHosts(sample, choices);
        KnownHeadings.BY_HEADING.forEach((key, column) -> {
            int index = keys.indexOf(key);
            boolean off = choices.isOff(column) || (ofHosts && key.equals("cluster"));
            if (index >= 0 && !off && !indexes.containsValue(index)) {
                indexes.putIfAbsent(column, index);
            }
        });
        windowHeadings = new WindowHeadings(header, sample, choices);
        windowHeadings.addParts(chosen, indexes);
        if (!rows.isEmpty()) {
            decideByValues();
        }
    }

    /// Leaves the facts to the tool. Other columns are read only once the user has mapped them.
    public void readAs(ToolExport export) {
        tool = export;
        indexes.keySet().retainAll(chosen);
        indexes.computeIfAbsent(Column.Other.NAME, unused -> export.names().stream()
                .map(sample.writtenKeys()::indexOf)
                .filter(index -> index >= 0)
                .findFirst()
                .orElseThrow());
        listsOtherThings = false;
        if (indexes.keySet().stream()
                .anyMatch(column -> column == Column.Other.WINDOW || WindowHeadings.isPart(column))) {
            windowHeadings.addParts(chosen, indexes);
        } else {
            windowHeadings.readNoWindow();
        }
    }

    /// The same table with other choices, to try them out.
    Layout with(ColumnChoices choices) {
        Layout other = new Layout(header, sample.lines(), choices);
        tool().ifPresent(other::readAs);
        return other;
    }

    public Optional<ToolExport> tool() {
        return Optional.ofNullable(tool);
    }

    /// Whether the column is one from which the tool supplies names or facts.
    public boolean isReadByTool(int index) {
        return tool != null && tool.reads(sample.writtenKeys().get(index));
    }

    private void decideByValues() {
        if (!chosen.contains(SUBSCRIPTION) && sample.namesSubscriptions(index(SUBSCRIPTION))) {
            indexes.remove(SUBSCRIPTION);
        }
        // An image shows what was once deployed, so a vague heading never replaces a column that names a version.
        boolean named = sample.systemPrecision(index(PRODUCT)) > 0;
        preferPrecise(
                PRODUCT,
                i -> (!named || keys.get(i).startsWith("caption")) && MAYBE_SYSTEM.contains(keys.get(i)),
                sample::systemPrecision);
        int name = index(Column.Other.NAME);
        if (name >= 0 && keys.get(name).equals("name") && !isNameChosen()) {
            int machines = sample.machines(name, size() > 1);
            listsOtherThings = machines != name;
            indexes.compute(Column.Other.NAME, (column, before) -> machines < 0 ? null : machines);
        }
        if (!chosen.contains(Column.Other.NAME) && hasLettersAsNames()) {
            NameCandidates.likeHostNames(this).ifPresent(better -> {
                indexes.put(Column.Other.NAME, better);
                guessed.add(Column.Other.NAME);
            });
        }
        // In the lists of WSUS, and of drivers, a version that looks like that of Windows has another revision.
        preferPrecise(
                BUILD,
                i -> keys.get(i).matches("version0?")
                        && indexes.containsKey(PRODUCT)
                        && sample.hasWindowsVersions(i)
                        && sample.buildPrecision(i) == 1,
                sample::buildPrecision);
    }

    /// Such as A and B under "Node". An answer about that column must not change which one has the names.
    private boolean hasLettersAsNames() {
        IntPredicate isHeaded = i -> hasNames()
                ? i == index(Column.Other.NAME)
                : isOverridden(i)
                        && Headings.MACHINE.contains(sample.writtenKeys().get(i));
        return IntStream.range(0, keys.size())
                .filter(isHeaded)
                .anyMatch(i -> sample.most(i, cell -> cell.length() == 1));
    }

    /// Of several columns for the same thing, takes the one whose values say most.
    private void preferPrecise(Column column, IntPredicate alsoPossible, IntUnaryOperator precision) {
        for (int i = 0; i < keys.size() && !chosen.contains(column); i++) {
            boolean possible = column.equals(KnownHeadings.BY_HEADING.get(keys.get(i))) || alsoPossible.test(i);
            if (possible
                    && !indexes.containsValue(i)
                    && precision.applyAsInt(i) > precision.applyAsInt(index(column))) {
                indexes.put(column, i);
            }
        }
    }

    public boolean isNameChosen() {
        return hasNames() && chosen.contains(Column.Other.NAME);
    }

    /// Whether the names are those of a tool or of the user's choice, which no guess replaces.
    boolean areNamesCertain() {
        return tool != null || chosen.contains(Column.Other.NAME) || (listsOtherThings && hasNames());
    }

    /// Whether an answer has replaced the column's usual meaning.
    boolean isOverridden(int index) {
        return keys.get(index).isEmpty() && !sample.writtenKeys().get(index).isEmpty();
    }

    /// Whether each row is something on a machine, such as a finding, so that a machine has many rows.
    boolean listsOtherThings() {
        return listsOtherThings;
    }

    public boolean hasFacts() {
        return indexes.keySet().stream()
                .anyMatch(column -> column != Column.Other.NAME && column != Column.Other.REVISION);
    }

    /// Whether a cell that has slipped into a neighbouring column, or lost its end, could pass for a valid one.
    public boolean hasFreeText() {
        return indexes.keySet().stream()
                .anyMatch(column -> column instanceof Column.OfFact
                        ? column.equals(new Column.OfFact(Fact.ROLES))
                        : column != Column.Other.NAME);
    }

    /// The headings of the columns that are read, other than the name.
    public Stream<String> factHeadings() {
        return indexes.values().stream()
                .filter(index -> index != index(Column.Other.NAME))
                .map(header::get);
    }

    Stream<String> unreadHeadings() {
        return unread().mapToObj(header::get);
    }

    IntStream unread() {
        return IntStream.range(0, header.size())
                .filter(i -> !indexes.containsValue(i) && !header.get(i).isEmpty());
    }

    /// Takes the only column that is full of operating systems, whatever its heading is. Call it once the table is
    /// known to list machines, because lists of licences and of updates have such a column too.
    ///
    /// @return its heading
    public Optional<String> findSystems() {
        int[] found = IntStream.range(0, keys.size())
                .filter(i -> !keys.get(i).isEmpty() && sample.isFullOfSystems(i))
                .toArray();
        if (tool != null
                || indexes.containsKey(PRODUCT)
                || chosen.contains(PRODUCT)
                || found.length != 1
                || SystemColumns.mayBeOfOtherSystem(header.get(found[0]))) {
            return Optional.empty();
        }
        if (!chosen.contains(PLATFORM)) {
            indexes.remove(PLATFORM, found[0]);
        }
        if (indexes.containsValue(found[0])) {
            return Optional.empty();
        }
        indexes.put(PRODUCT, found[0]);
        guessed.add(PRODUCT);
        return Optional.of(header.get(found[0]));
    }

    /// A further column of systems, for the rows whose own does not prove the version; -1 if there is none.
    public int otherSystems() {
        return unread().filter(i -> !keys.get(i).isEmpty() && !isReadByTool(i) && sample.isFullOfSystems(i))
                .filter(i -> !SystemColumns.mayBeOfOtherSystem(header.get(i)))
                .findFirst()
                .orElse(-1);
    }

    /// The column from which the systems are read, also in an export; -1 if there is none.
    public int systems() {
        return tool == null
                ? index(PRODUCT)
                : tool.systems().stream()
                        .mapToInt(sample.writtenKeys()::indexOf)
                        .filter(index -> index >= 0)
                        .findFirst()
                        .orElse(-1);
    }

    /// Whether any of the first rows names a version of Windows.
    public boolean showsSystems() {
        return IntStream.range(0, header.size()).anyMatch(i -> sample.values(i).anyMatch(SystemCells::namesWindows));
    }

    /// Whether only its cells gave the column its meaning.
    public boolean isGuessed(Column column) {
        return guessed.contains(column);
    }

    public CellAnswers answers() {
        return answers;
    }

    /// Whether no column shows the version of Windows, and the user has not chosen that.
    boolean lacksProduct() {
        return !chosen.contains(PRODUCT) && !sample.namesSystems(index(PRODUCT)) && !sample.namesSystems(index(BUILD));
    }

    /// The same for the build and its revision.
    boolean lacksBuild() {
        return !chosen.contains(BUILD)
                && index(Column.Other.REVISION) < 0
                && Stream.of(PRODUCT, BUILD, new Column.OfFact(Fact.OS_BUILD))
                        .noneMatch(column -> sample.hasRevisions(index(column)));
    }

    /// Whether the user has mapped the column in this table, or switched it off.
    public boolean isChosen(Column column) {
        return chosen.contains(column);
    }

    /// The row without the line breaks with which a spreadsheet wraps the name of a machine, cluster or patch group.
    public Cells.Line unwrapped(Cells.Line line) {
        Cells.Line whole = line;
        for (Column column : OF_NAMES) {
            int index = index(column);
            if (line.cell(index).indexOf('\n') >= 0 || line.cell(index).indexOf('\r') >= 0) {
                List<String> cells = new ArrayList<>(whole.cells());
                cells.set(index, PlainText.unwrapped(line.cell(index)));
                whole = new Cells.Line(line.number(), cells, line.struck());
            }
        }
        return whole;
    }

    /// The column of patch groups, even if it names no rings.
    int groupIndex(ColumnChoices choices) {
        return indexes.getOrDefault(Column.Other.RING, tool == null ? choices.patchGroupsIn(header) : -1);
    }

    Sample sample() {
        return sample;
    }

    /// Unread fields of an object whose values are systems or builds. They may as well be targets, so the user decides.
    List<Diagnostic> suggestions() {
        boolean hasBuild = index(new Column.OfFact(Fact.OS_BUILD)) >= 0;
        return Stream.concat(
                        suggestion(PRODUCT, i -> sample.systemPrecision(i) > 0),
                        suggestion(
                                BUILD,
                                i -> !hasBuild && (sample.hasWindowsVersions(i) || sample.buildPrecision(i) == 2)))
                .toList();
    }

    /// The unread columns that may be part of a window. A strict reading can fail until each is mapped or ignored.
    public List<String> unreadWindowHeadings() {
        return windowHeadings.suspects(unread()).mapToObj(header::get).toList();
    }

    WindowHeadings windowHeadings() {
        return windowHeadings;
    }

    private Stream<Diagnostic> suggestion(Column column, IntPredicate fits) {
        return indexes.containsKey(column) || chosen.contains(column)
                ? Stream.empty()
                : unread().filter(i -> header.get(i).matches("[\\p{L}\\p{N} ._()/-]{1,80}"))
                        .filter(fits)
                        .limit(1)
                        .mapToObj(i -> Diagnostic.of(DiagnosticCode.COLUMN_SUGGESTED, header.get(i), column.label()));
    }

    /// The column of virtual machines, if the names are taken from another one; otherwise -1.
    public int unreadVirtualMachines() {
        return Stream.of("vmname", "vm", "virtualmachine", "virtuellemaschine")
                .mapToInt(keys::indexOf)
                .filter(index -> index >= 0 && !indexes.containsValue(index))
                .findFirst()
                .orElse(-1);
    }

    /// Whether the columns fit a list of people: a name, a role, and how to reach them.
    public boolean fitsContacts() {
        return size() == 2
                && indexes.containsKey(new Column.OfFact(Fact.ROLES))
                && unread().anyMatch(index -> sample.most(index, Layout::reachesPerson));
    }

    /// An e-mail address, or a telephone number or extension.
    private static boolean reachesPerson(String cell) {
        return cell.contains("@")
                || (cell.length() > 2 && cell.chars().allMatch(c -> Character.isDigit(c) || "+-/() ".indexOf(c) >= 0));
    }

    /// -1 if the table does not have the column.
    public int index(Column column) {
        return indexes.getOrDefault(column, -1);
    }

    public boolean hasNames() {
        return indexes.containsKey(Column.Other.NAME);
    }

    /// How many columns are recognised.
    public int size() {
        return indexes.size();
    }

    /// Whether the table is one of ours, even if it also has columns of an export.
    public boolean isWrittenForHotfleet() {
        return hasNames() && (factsChosen || hasOurFacts());
    }

    private boolean hasOurFacts() {
        long ownHeadings = Fact.OF_COLUMNS.stream()
                .filter(fact -> keys.contains(Headings.key(fact.json())))
                .count();
        return ownHeadings >= OWN_HEADINGS_MIN
                || ONLY_OURS.stream().anyMatch(fact -> indexes.containsKey(new Column.OfFact(fact)));
    }

    /// Whether an export remains the tool's although columns are mapped, because they only schedule its machines.
    public boolean remainsExport() {
        return keepsExport && factsChosen && !hasOurFacts();
    }

    static boolean schedules(Column column) {
        return WindowHeadings.isPart(column)
                || column == Column.Other.WINDOW
                || column == Column.Other.RING
                || column == Column.Other.CLUSTER;
    }

    /// Whether the table has facts that the tool does not export, so that it only shares a heading with the tool.
    /// RVTools and Update Manager are exempt: their headings are unmistakable, and their custom attributes can
    /// have any name.
    public boolean hasFactsBeyond(ToolExport tool) {
        if (tool == ToolExport.RVTOOLS || tool == ToolExport.UPDATE_MANAGER) {
            return false;
        }
        int weight = 0;
        for (Map.Entry<Column, Integer> entry : indexes.entrySet()) {
            String key = keys.get(entry.getValue());
            if (entry.getKey() != Column.Other.NAME && !tool.reads(key) && KnownHeadings.BY_HEADING.containsKey(key)) {
                weight += key.equals(Headings.key(entry.getKey().label())) ? 2 : 1;
            }
        }
        return hasNames() && weight >= 2;
    }

    Map<Column, Integer> indexes() {
        return Collections.unmodifiableMap(indexes);
    }

    public List<String> header() {
        return header;
    }

    List<String> ignoredHeadings(Set<Integer> read, ColumnChoices choices) {
        List<String> missing = Column.all().stream()
                .filter(column -> column != Column.Other.RING && !WindowHeadings.isPart(column))
                .filter(column -> !indexes.containsKey(column) && !keys.contains(Headings.key(column.label())))
                .map(Column::label)
                .toList();
        List<String> ignored = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            boolean used = choices.use(header.get(i))
                            .filter(use -> use != ColumnUse.IGNORE)
                            .isPresent()
                    || choices.description(header.get(i)).isPresent()
                    || choices.hasApplications(header.get(i))
                    || choices.selection().keepsCellsUnder(header.get(i));
            if (!read.contains(i) && !header.get(i).isEmpty() && !used) {
                String key = keys.get(i);
                Optional<String> meant = tool != null
                                || key.length() < SUGGESTED_CHARS_MIN
                                || KnownHeadings.BY_HEADING.containsKey(key)
                                || key.matches("hotpatch(?!t).*")
                        ? Optional.empty()
                        : Spelling.nearest(key, missing).filter(label -> label.charAt(0) == key.charAt(0));
                ignored.add(header.get(i)
                        + meant.map(label -> " (did you mean " + label + "?)").orElse(""));
            }
        }
        return ignored;
    }

    /// Two columns with the same heading may disagree, and neither is preferable.
    void requireUniqueHeadings(Location place) {
        for (int index : indexes.values()) {
            String key = keys.get(index);
            if (!key.isEmpty() && keys.indexOf(key) != keys.lastIndexOf(key)) {
                throw place.invalid("column \"" + header.get(keys.lastIndexOf(key)) + "\" appears twice");
            }
        }
    }
}
