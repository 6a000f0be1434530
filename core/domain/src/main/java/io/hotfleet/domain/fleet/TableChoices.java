package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.Names;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How a fleet's tables are read, as the section `tables` and REST spell it. The fleet remembers it, so that a later
/// table is read like the first. A reading takes its [#edits].
///
/// @param columns mappings such as `ring=Patch group`
/// @param leaveOut `group=NAME`, `sheet=NAME`, `cell=TEXT`, `machine=NAME`, or [#AUTO]
/// @param keep what [#AUTO] must not leave out, or a subject that [TableSubject#isReading]
/// @param values what cells mean, such as `OS: W2K19=Windows Server 2019`
/// @param rings the first entry that matches a row decides its ring
/// @param proposals absent until a proposed group is accepted or declined
/// @param found absent if there is nothing to remember
@NullMarked
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TableChoices(
        List<String> columns,
        List<String> leaveOut,
        List<String> keep,
        List<String> values,
        List<OtherRing> rings,
        @Nullable GroupAnswers proposals,
        @Nullable TableFindings found) {
    public static final int ENTRIES_MAX = 5_000;
    public static final String AUTO = "auto";

    public static final String GROUP = "group=";
    public static final String SHEET = "sheet=";
    /// A cell that exempts its row, after its heading, as in `cell=Status: Decommissioned`.
    public static final String CELL = "cell=";
    public static final String MACHINE = "machine=";
    public static final Pattern ENTRY = Pattern.compile(
            "auto|product=(windows-server-2022|suggested)|(group|sheet|cell|machine|export|table)=\\P{Cc}{0,255}");
    public static final String ENTRY_ACCEPTED = "group=NAME, sheet=NAME, cell=TEXT, machine=NAME or auto";
    public static final Pattern MAPPING = Pattern.compile("(?s)[^=]{1,100}=.{0,1000}");
    public static final TableChoices NONE = new TableChoices(List.of(), List.of(), List.of(), List.of());

    /// A request sends its choices among the mappings of its columns, such as `leaveOut=group=Manual`.
    public static final String LEAVE_OUT = "leaveOut=";
    public static final String KEEP = "keep=";
    public static final String OPTIONAL = "choices=optional";
    public static final String ONLY = "choices=only";

    /// Puts rows into another ring than the one that their patch group names, so that no ring delays a window.
    ///
    /// @param group absent for the rows without a group
    /// @param window absent for all rows of the group
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "TableRing")
    public record OtherRing(
            @Nullable String group,
            @Nullable String window,
            @Schema(required = true) String ring) {}

    public TableChoices {
        columns = Objects.requireNonNullElse(columns, List.of());
        leaveOut = Objects.requireNonNullElse(leaveOut, List.of());
        keep = Objects.requireNonNullElse(keep, List.of());
        values = Objects.requireNonNullElse(values, List.of());
        rings = Objects.requireNonNullElse(rings, List.of());
        proposals = GroupAnswers.NONE.equals(proposals) ? null : proposals;
        found = TableFindings.NONE.equals(found) ? null : found;
    }

    public TableChoices(List<String> columns, List<String> leaveOut, List<String> keep, List<OtherRing> rings) {
        this(columns, leaveOut, keep, List.of(), rings, null, null);
    }

    /// The choices that these edits make. Those of one request are not among them.
    public static TableChoices of(List<TableEdit> edits, List<OtherRing> rings) {
        List<TableEdit.OfRows> rows = TableEdit.among(edits, TableEdit.OfRows.class);
        return new TableChoices(
                edits.stream()
                        .filter(edit -> edit instanceof TableEdit.OfColumn || edit instanceof TableEdit.OfHeader)
                        .map(TableEdit::text)
                        .distinct()
                        .sorted()
                        .toList(),
                subjects(rows.stream().filter(TableEdit.OfRows::leftOut)),
                subjects(rows.stream().filter(edit -> !edit.leftOut())),
                TableEdit.among(edits, TableEdit.OfValue.class).stream()
                        .map(TableEdit.OfValue::entry)
                        .toList(),
                rings,
                GroupAnswers.among(edits),
                null);
    }

    private static List<String> subjects(Stream<TableEdit.OfRows> edits) {
        return edits.map(edit -> edit.subject().text()).distinct().sorted().toList();
    }

    public List<TableEdit> edits() {
        Stream<String> ofRows = Stream.of(
                        leaveOut.stream().map(LEAVE_OUT::concat),
                        keep.stream().map(KEEP::concat),
                        values.stream().map(TableAnswers.VALUE::concat),
                        GroupAnswers.of(this).choices().stream())
                .flatMap(texts -> texts);
        return Stream.concat(columns.stream().map(TableEdit::ofColumn), ofRows.map(TableEdit::parse))
                .toList();
    }

    /// Whether the fleet is made from tables. An open question or an answer about a group does not make it one.
    public static boolean areStated(@Nullable TableChoices tables) {
        if (tables == null) {
            return false;
        }
        return tables.equals(NONE)
                || !tables.with(TableFindings.NONE).with(GroupAnswers.NONE).equals(NONE);
    }

    public TableChoices with(TableFindings findings) {
        return new TableChoices(columns, leaveOut, keep, values, rings, proposals, findings);
    }

    public TableChoices with(GroupAnswers answers) {
        return new TableChoices(columns, leaveOut, keep, values, rings, answers, found);
    }

    public TableChoices with(List<OtherRing> others) {
        return new TableChoices(columns, leaveOut, keep, values, others, proposals, found);
    }

    /// What is wrong with the choices of a request.
    public Optional<String> fault() {
        GroupAnswers answers = GroupAnswers.of(this);
        if (Stream.of(columns, leaveOut, keep, values, rings, answers.accepted(), answers.declined())
                .anyMatch(entries -> entries.size() > ENTRIES_MAX)) {
            return Optional.of("must have at most " + ENTRIES_MAX + " entries in each list");
        }
        if (!allMatch(columns, MAPPING) || !allMatch(leaveOut, ENTRY) || !allMatch(keep, ENTRY)) {
            return Optional.of("must list columns as COLUMN=HEADING, and leaveOut and keep as " + ENTRY_ACCEPTED);
        }
        if (!allMatch(values, TableAnswers.VALUE_FORM)) {
            return Optional.of("must list values as " + TableAnswers.VALUE_ACCEPTED);
        }
        if (!allMatch(answers.names(), GroupAnswers.NAME)) {
            return Optional.of("must list under proposals only names such as names.web");
        }
        if (found != null && !found.hasAllFields()) {
            return Optional.of("must repeat found as it was returned, or omit it");
        }
        return rings.stream().allMatch(TableChoices::isValid)
                ? Optional.empty()
                : Optional.of("must name a ring in each entry of rings, and any group and window must be valid");
    }

    boolean sameAs(TableChoices other) {
        return rings.equals(other.rings)
                && Objects.equals(proposals, other.proposals)
                && TableFindings.of(this)
                        .forLiveFleet()
                        .equals(TableFindings.of(other).forLiveFleet())
                && entries().equals(other.entries());
    }

    private List<Set<String>> entries() {
        List<String> kept = keep.stream()
                .filter(entry -> entry.startsWith(GROUP) || entry.startsWith(SHEET) || entry.startsWith(CELL))
                .toList();
        Set<String> mappings = columns.stream()
                .filter(Objects::nonNull)
                .map(entry -> TableEdit.ofColumn(entry).text())
                .collect(Collectors.toSet());
        return List.of(mappings, Set.copyOf(leaveOut), Set.copyOf(kept), Set.copyOf(values));
    }

    private static boolean isValid(@Nullable OtherRing other) {
        if (other == null || !Names.isValid(other.ring()) || (other.group() != null && !Names.isValid(other.group()))) {
            return false;
        }
        try {
            return other.window() == null || Window.parse(other.window()) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static boolean allMatch(List<String> entries, Pattern pattern) {
        return entries.stream()
                .allMatch(entry -> entry != null && pattern.matcher(entry).matches());
    }

    @Override
    public String toString() {
        return String.join(", ", lines());
    }

    /// Each choice as a preview shows it.
    public List<String> lines() {
        return Stream.of(
                        columns.stream(),
                        leaveOut.stream().map(entry -> "leaveOut " + entry),
                        keep.stream().map(entry -> "keep " + entry),
                        values.stream().map(entry -> "value " + entry),
                        GroupAnswers.of(this).accepted().stream().map(group -> "accepted " + group),
                        GroupAnswers.of(this).declined().stream().map(group -> "declined " + group),
                        rings.stream()
                                .map(other -> (Objects.toString(other.group(), "") + " "
                                                        + Objects.toString(other.window(), ""))
                                                .strip()
                                        + " → " + other.ring()))
                .flatMap(entries -> entries)
                .toList();
    }
}
