package io.hotfleet.inventory.merge;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableEdit.OfRows;
import io.hotfleet.domain.fleet.TableEdit.OfValue;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.fleet.TableSubject.Kind;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The edits of one reading that concern rows and values: which sheets, patch groups and machines are left out,
/// and what cells mean.
///
/// The edits of a command or request are added to those that the fleet file states, or else to those that the
/// live fleet remembers. A later edit replaces an earlier one about the same subject.
@NullMarked
public final class TableSelection {
    private static final Pattern RETIRED_SHEET = Pattern.compile(
            "(?iu).*(?<!\\p{L})(decom|retired|removed|deleted|disposed|obsolete|inactive|powered.?off|out.?of.?scope"
                    + "|stillgelegt|ausgemustert|abgebaut|abgeschaltet|au(ß|ss)er.?betrieb|gelöscht|entfernt|inaktiv).*"
                    + "|(old|alte?|archived?|archiv(iert)?)(.?servers?)?");

    private final List<TableEdit> given;
    private final Policy policy;
    private final boolean ofLiveFleet;
    private final List<TableEdit> remembered;
    private final List<TableChoices.OtherRing> otherRings;
    private final List<String> rings;
    private final SubjectIndex leftOut;
    private final SubjectIndex kept;
    private final GroupAnswers proposals;
    /// By the [Names#key] of their cell.
    private final NavigableMap<String, OfValue> values = new TreeMap<>();

    private final Map<String, List<String>> machinesByStem;
    private final Map<String, List<String>> leftOutGroups;
    private final Map<String, Optional<Diagnostic>> groups = new HashMap<>();
    private final Map<String, Boolean> exemptGroups = new HashMap<>();
    private final Set<TableEdit> used = new HashSet<>();
    private final boolean ofSetup;

    /// @param given must be [#valid]
    /// @param stated by the fleet files; null without one
    public TableSelection(List<TableEdit> given, @Nullable DeclaredPolicy stated, Policy live) {
        this.given = given;
        this.ofLiveFleet = live.belongsToFleet();
        this.policy = stated == null ? live : stated.appliedTo(live, DeclaredPolicy.NONE);
        this.rings = policy.rings().stream()
                .map(Policy.Ring::name)
                .filter(Objects::nonNull)
                .toList();
        TableChoices earlier = isIsolated()
                ? TableChoices.NONE
                : Objects.requireNonNullElse(policy.tables(), stated == null ? implied(live) : TableChoices.NONE);
        this.remembered = earlier.edits();
        this.otherRings = earlier.rings();
        List<OfRows> rows = rows(remembered, given);
        this.leftOut = index(rows.stream().filter(OfRows::leftOut));
        this.kept = index(rows.stream().filter(edit -> !edit.leftOut()));
        TableEdit.among(remembered, OfValue.class).forEach(this::explain);
        TableEdit.among(given, OfRows.class).stream()
                .filter(edit -> edit.subject().kind() == Kind.CELL && !values.isEmpty())
                .forEach(edit -> values.remove(Names.key(edit.subject().name())));
        TableEdit.among(given, OfValue.class).forEach(this::explain);
        // A fleet file that was written before an operator removed a group must not bring it back.
        this.proposals = GroupAnswers.of(earlier)
                .and(GroupAnswers.declining(GroupAnswers.of(live.tables()).declined()))
                .and(GroupAnswers.among(given));
        this.leftOutGroups = leftOut.names(Kind.GROUP).stream().collect(Collectors.groupingBy(RingCells::words));
        this.machinesByStem = leftOut.names(Kind.MACHINE).stream().collect(Collectors.groupingBy(HostName::stem));
        this.ofSetup = !leftOut.find(TableSubject.AUTO).isEmpty();
    }

    public static TableSelection none() {
        return new TableSelection(List.of(), null, Policy.DEFAULT);
    }

    /// To explain a cell also ends the edit that left out its rows.
    private static List<OfRows> rows(List<TableEdit> earlier, List<TableEdit> later) {
        List<OfRows> before = TableEdit.among(earlier, OfRows.class);
        List<OfRows> added = TableEdit.among(later, OfRows.class);
        if (before.isEmpty()) {
            return added;
        }
        Set<String> replaced = added.stream().map(edit -> words(edit.subject())).collect(Collectors.toSet());
        Set<String> explained = TableEdit.among(later, OfValue.class).stream()
                .map(edit -> words(Kind.CELL.of(edit.cell())))
                .collect(Collectors.toSet());
        Stream<OfRows> staying = before.stream().filter(edit -> {
            String words = words(edit.subject());
            return !replaced.contains(words) && !(edit.leftOut() && explained.contains(words));
        });
        return Stream.concat(staying, added.stream()).toList();
    }

    private static String words(TableSubject subject) {
        return RingCells.words(subject.text());
    }

    private static SubjectIndex index(Stream<OfRows> edits) {
        return new SubjectIndex(edits.map(OfRows::subject).distinct().sorted().toList());
    }

    private void explain(OfValue edit) {
        values.put(Names.key(edit.cell()), edit);
    }

    /// Rings that all list their members stand for patch groups, even if the fleet has had no table.
    private static TableChoices implied(Policy live) {
        boolean ofPatchGroups = live.rings().stream().allMatch(ring -> ring.assigned() != null);
        return ofPatchGroups
                ? TableChoices.of(
                        List.of(new TableEdit.OfColumn("ring", "Patch group"), TableSubject.AUTO.leftOut()), List.of())
                : TableChoices.NONE;
    }

    /// The edits that a request's `columns` spell.
    ///
    /// @throws InvalidInput if one is malformed, or if there are too many
    public static List<TableEdit> valid(List<String> choices) {
        List<TableEdit> edits = TableEdit.parse(choices);
        requireFew(edits, OfRows.class, "leaves out or keeps more than %d entries");
        requireFew(edits, OfValue.class, "explains more than %d values");
        requireFew(edits, TableEdit.OfProposal.class, "accepts or declines more than %d groups");
        for (TableEdit edit : edits) {
            edit.refusal().ifPresent(fault -> {
                throw new InvalidInput("/columns", fault);
            });
        }
        return edits;
    }

    private static void requireFew(List<TableEdit> edits, Class<? extends TableEdit> kind, String fault) {
        if (TableEdit.among(edits, kind).size() > TableChoices.ENTRIES_MAX) {
            throw new InvalidInput("/columns", fault.formatted(TableChoices.ENTRIES_MAX));
        }
    }

    /// That of the fleet files, or else the live one.
    public Policy policy() {
        return policy;
    }

    /// The edits of the command or request.
    public List<TableEdit> given() {
        return given;
    }

    /// Those of the fleet files, or else of the live fleet.
    public List<TableEdit> remembered() {
        return remembered;
    }

    /// See [TableEdit.Scope#ONLY].
    public boolean isIsolated() {
        return given.contains(TableEdit.Scope.ONLY);
    }

    /// The given edits that must match something in the tables.
    public List<TableEdit> required() {
        return given.contains(TableEdit.Scope.OPTIONAL) ? List.of() : given;
    }

    /// What to add to the errors of rows, for a fleet that is made from tables.
    public List<Message> advice() {
        return leftOut.all().isEmpty() ? List.of() : List.of(SetupText.CORRECT_OR_LEAVE_OUT.of());
    }

    /// The choices that the fleet is to remember after this reading.
    ///
    /// @param ofColumns the edits of its columns, and those that say which tables are exports
    public TableChoices with(List<TableEdit> ofColumns) {
        List<TableEdit> edits = new ArrayList<>(ofColumns);
        leftOut.all().forEach(subject -> edits.add(subject.leftOut()));
        lastingKept().forEach(subject -> edits.add(subject.kept()));
        edits.addAll(values.values());
        return TableChoices.of(edits, otherRings).with(proposals);
    }

    /// A machine is kept only for one request, because it is then in the fleet.
    public List<TableSubject> lastingKept() {
        return kept.all().stream()
                .filter(subject -> subject.kind() != Kind.MACHINE && subject.kind() != Kind.AUTO)
                .toList();
    }

    /// A group that has a ring is left out only on request.
    public Optional<Diagnostic> group(String cell) {
        return groups.computeIfAbsent(
                cell,
                unused ->
                        leavesOutGroup(cell) ? Optional.of(leftOut(SetupText.GROUP_LEFT_OUT, cell)) : Optional.empty());
    }

    /// Whether the group's name says that it gets no updates, and the user has not said otherwise.
    public boolean seemsExempt(String cell) {
        return exemptGroups.computeIfAbsent(cell, this::isNamedExempt);
    }

    private boolean isNamedExempt(String cell) {
        return new PatchGroup(cell, 0).seemsExempt()
                && RingCells.rings(rings, cell).isEmpty()
                && RingCells.rings(kept(Kind.GROUP), cell).isEmpty()
                && kept(Kind.CELL).stream().noneMatch(one -> Names.key(one).endsWith(Names.key(":" + cell)));
    }

    /// @param cell says that its machine gets no updates
    public Optional<Diagnostic> cell(String cell) {
        return leavesOut(Kind.CELL.of(cell), true)
                ? Optional.of(leftOut(SetupText.CELL_LEFT_OUT, cell))
                : Optional.empty();
    }

    /// For any other cell, which `auto` does not cover.
    ///
    /// @param outOfService whether a column of states has it, and it does not mean in service
    public Optional<Diagnostic> otherCell(String cell, boolean outOfService) {
        boolean chosen = leavesOut(Kind.CELL.of(cell), false);
        return chosen || (outOfService && !keeps(Kind.CELL.of(cell)))
                ? Optional.of(leftOut(SetupText.CELL_LEFT_OUT, cell))
                : Optional.empty();
    }

    public boolean leavesOutCellsUnder(String heading) {
        return leftOut.hasCellsUnder(heading);
    }

    public boolean keepsCellsUnder(String heading) {
        return kept.hasCellsUnder(heading);
    }

    public boolean explainsCellsUnder(String heading) {
        return SubjectIndex.hasCellsUnder(values, heading);
    }

    /// What the user says that a cell means, unless that is to keep its rows or leave them out.
    ///
    /// @param cell as [TableAnswers#cell] writes it
    public Optional<OfValue> meaning(String cell) {
        Optional<OfValue> edit = Optional.ofNullable(values.get(Names.key(cell)));
        edit.ifPresent(used::add);
        return edit;
    }

    /// The edit that names the subject. One that leaves it out comes first.
    public Optional<OfRows> editOf(TableSubject subject) {
        return Stream.concat(
                        leftOut.find(subject).stream().map(TableSubject::leftOut),
                        kept.find(subject).stream().map(TableSubject::kept))
                .findFirst();
    }

    /// Whether the tables are for a fleet that exists.
    public boolean isOfLiveFleet() {
        return ofLiveFleet;
    }

    /// Whether the tables are read as the set-up reads them, which also draws conclusions from names.
    public boolean isOfSetup() {
        return ofSetup;
    }

    /// The names of the kept subjects of this kind.
    public List<String> kept(Kind kind) {
        return kept.names(kind);
    }

    public boolean keeps(TableSubject subject) {
        return !kept.find(subject).isEmpty();
    }

    public Optional<Diagnostic> sheet(String name) {
        boolean retired = RETIRED_SHEET.matcher(name.strip()).matches() || new PatchGroup(name, 0).seemsExempt();
        return leavesOut(Kind.SHEET.of(name), retired)
                ? Optional.of(leftOut(SetupText.SHEET_LEFT_OUT, name))
                : Optional.empty();
    }

    /// @param name empty for a row without one
    public Optional<Diagnostic> machine(String name) {
        if (machinesByStem.isEmpty()) {
            return Optional.empty();
        }
        List<String> found = machinesByStem.getOrDefault(HostName.stem(name), List.of()).stream()
                .filter(chosen -> chosen.equalsIgnoreCase(name) || HostName.mayBeOne(chosen, name))
                .toList();
        found.forEach(chosen -> used.add(Kind.MACHINE.of(chosen).leftOut()));
        return found.stream()
                .findAny()
                .map(unused -> Diagnostic.of(
                        DiagnosticCode.ROWS_LEFT_OUT,
                        (name.isEmpty() ? SetupText.NAMELESS_ROWS_LEFT_OUT : SetupText.MACHINES_LEFT_OUT).of()));
    }

    /// A misspelled name would let the machine be updated.
    ///
    /// @throws FleetInvalid for a given edit that has left nothing out, or explained no cell
    public void requireAllUsed() {
        for (OfRows edit : TableEdit.among(required(), OfRows.class)) {
            if (edit.leftOut() && edit.subject().kind() != Kind.AUTO && !used.contains(edit)) {
                throw new FleetInvalid("--leave-out \"%s\" matches nothing in the tables"
                        .formatted(edit.subject().text()));
            }
        }
        for (OfValue edit : TableEdit.among(required(), OfValue.class)) {
            if (edit.equals(values.get(Names.key(edit.cell()))) && !used.contains(edit)) {
                throw new FleetInvalid("--value \"%s\" matches no cell in the tables".formatted(edit.entry()));
            }
        }
    }

    /// @param byName whether the subject's own words say that it gets no updates
    private boolean leavesOut(TableSubject subject, boolean byName) {
        List<TableSubject> found = leftOut.find(subject);
        found.forEach(chosen -> used.add(chosen.leftOut()));
        return !found.isEmpty() || (byName && ofSetup && !keeps(subject));
    }

    private boolean leavesOutGroup(String cell) {
        String words = RingCells.words(cell);
        List<String> found = leftOutGroups.getOrDefault(words, List.of());
        found.forEach(name -> used.add(Kind.GROUP.of(name).leftOut()));
        return !found.isEmpty()
                || (ofSetup
                        && seemsExempt(cell)
                        && kept(Kind.GROUP).stream().map(RingCells::words).noneMatch(words::equals));
    }

    private static Diagnostic leftOut(SetupText reason, String name) {
        return Diagnostic.of(DiagnosticCode.ROWS_LEFT_OUT, reason.of(name));
    }
}
