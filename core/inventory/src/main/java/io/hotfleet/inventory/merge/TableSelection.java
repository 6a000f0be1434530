package io.hotfleet.inventory.merge;

import static io.hotfleet.domain.fleet.TableAnswers.VALUE;
import static io.hotfleet.domain.fleet.TableChoices.KEEP;
import static io.hotfleet.domain.fleet.TableChoices.LEAVE_OUT;
import static io.hotfleet.domain.fleet.TableChoices.ONLY;
import static io.hotfleet.domain.fleet.TableChoices.OPTIONAL;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.windows.HostName;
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

/// Decides which sheets, patch groups and machines of the tables one reading leaves out, and what its values mean.
///
/// The choices of a command or request are added to those that the fleet file states, or else to those that the live
/// fleet remembers. They arrive in one list with the mappings of columns, as `leaveOut=group=Manual` and
/// `keep=sheet=Old`.
@NullMarked
public final class TableSelection {
    private static final Pattern RETIRED_SHEET = Pattern.compile(
            "(?iu).*(?<!\\p{L})(decom|retired|removed|deleted|disposed|obsolete|inactive|powered.?off|out.?of.?scope"
                    + "|stillgelegt|ausgemustert|abgebaut|abgeschaltet|au(ß|ss)er.?betrieb|gelöscht|entfernt|inaktiv).*"
                    + "|(old|alte?|archived?|archiv(iert)?)(.?servers?)?");

    private final List<String> given;
    private final Policy policy;
    private final boolean ofLiveFleet;
    private final TableChoices remembered;
    private final List<String> rings;
    private final List<String> leaveOut;
    private final List<String> keep;
    private final GroupAnswers proposals;

    /// The answers about other meanings than keeping and leaving out, by the [Names#key] of their cell.
    private final NavigableMap<String, String> values = new TreeMap<>();

    private final Map<String, List<String>> machinesByStem;
    private final Map<String, Optional<Diagnostic>> groups = new HashMap<>();
    private final Map<String, Boolean> exemptGroups = new HashMap<>();
    private final Map<String, List<String>> keptByKind = new HashMap<>();
    private final Set<String> used = new HashSet<>();

    /// The entries of both lists by their [Names#key], so that no row searches a list.
    private final NavigableMap<String, List<String>> leftOutByKey;

    private final NavigableMap<String, List<String>> keptByKey;
    private final Map<String, List<String>> leftOutGroups;
    private final boolean ofSetup;

    /// @param stated by the fleet files; null without one
    /// @throws InvalidInput if a given choice is malformed
    public TableSelection(List<String> choices, @Nullable DeclaredPolicy stated, Policy live) {
        this.given = choices.stream().map(TableAnswers::stored).toList();
        requireValid(given);
        this.ofLiveFleet = live.belongsToFleet();
        this.policy = stated == null ? live : stated.appliedTo(live, DeclaredPolicy.NONE);
        this.rings = policy.rings().stream()
                .map(Policy.Ring::name)
                .filter(Objects::nonNull)
                .toList();
        this.remembered = given.contains(ONLY)
                ? TableChoices.NONE
                : Objects.requireNonNullElse(policy.tables(), stated == null ? implied(live) : TableChoices.NONE);
        List<String> explained = entries(given, VALUE).stream()
                .map(entry -> TableChoices.CELL + TableAnswers.cellOf(entry))
                .toList();
        this.leaveOut = merged(
                remembered.leaveOut(),
                Stream.concat(entries(given, KEEP).stream(), explained.stream()).toList(),
                entries(given, LEAVE_OUT));
        remembered.values().forEach(this::explain);
        Stream.of(KEEP, LEAVE_OUT)
                .flatMap(kind -> entries(given, kind + TableChoices.CELL).stream())
                .forEach(cell -> values.remove(Names.key(cell)));
        entries(given, VALUE).forEach(this::explain);
        this.keep = merged(remembered.keep(), entries(given, LEAVE_OUT), entries(given, KEEP));
        // A fleet file that was written before an operator removed a group must not bring it back.
        this.proposals = GroupAnswers.of(remembered)
                .and(GroupAnswers.declining(GroupAnswers.of(live.tables()).declined()))
                .and(GroupAnswers.among(given));
        this.leftOutByKey = byKey(leaveOut);
        this.keptByKey = byKey(keep);
        this.leftOutGroups =
                entries(leaveOut, TableChoices.GROUP).stream().collect(Collectors.groupingBy(RingCells::words));
        this.ofSetup = leaveOut.contains(TableChoices.AUTO);
        this.machinesByStem =
                entries(leaveOut, TableChoices.MACHINE).stream().collect(Collectors.groupingBy(HostName::stem));
    }

    private void explain(String entry) {
        values.put(Names.key(TableAnswers.cellOf(entry)), entry);
    }

    public static TableSelection none() {
        return new TableSelection(List.of(), null, Policy.DEFAULT);
    }

    /// An earlier release stored the members of the patch groups, but not the column from which they came.
    private static TableChoices implied(Policy live) {
        boolean ofPatchGroups = live.rings().stream().allMatch(ring -> ring.assigned() != null);
        return ofPatchGroups
                ? new TableChoices(List.of("ring=Patch group"), List.of(TableChoices.AUTO), List.of(), List.of())
                : TableChoices.NONE;
    }

    /// The mappings of columns among a command's choices.
    ///
    /// @throws InvalidInput if one of the other choices is malformed
    public static List<String> mappings(List<String> choices) {
        requireValid(choices.stream().map(TableAnswers::stored).toList());
        return choices.stream()
                .filter(choice -> Stream.of(
                                LEAVE_OUT,
                                KEEP,
                                VALUE,
                                GroupAnswers.ACCEPT,
                                GroupAnswers.DECLINE,
                                OPTIONAL,
                                ONLY,
                                HotpatchAnswer.YES.choice(),
                                HotpatchAnswer.NO.choice())
                        .noneMatch(choice::startsWith))
                .toList();
    }

    private static void requireValid(List<String> choices) {
        List<String> entries = Stream.concat(entries(choices, LEAVE_OUT).stream(), entries(choices, KEEP).stream())
                .toList();
        if (entries.size() > TableChoices.ENTRIES_MAX) {
            throw new InvalidInput(
                    "/columns", "leaves out or keeps more than " + TableChoices.ENTRIES_MAX + " entries");
        }
        if (entries(choices, VALUE).size() > TableChoices.ENTRIES_MAX) {
            throw new InvalidInput("/columns", "explains more than " + TableChoices.ENTRIES_MAX + " values");
        }
        List<String> groups = GroupAnswers.among(choices).names();
        if (groups.size() > TableChoices.ENTRIES_MAX) {
            throw new InvalidInput("/columns", "accepts or declines more than " + TableChoices.ENTRIES_MAX + " groups");
        }
        requireForm(groups, GroupAnswers.NAME, GroupAnswers.NAME_ACCEPTED);
        requireForm(entries, TableChoices.ENTRY, TableChoices.ENTRY_ACCEPTED);
        requireForm(entries(choices, VALUE), TableAnswers.VALUE_FORM, TableAnswers.VALUE_ACCEPTED);
    }

    private static void requireForm(List<String> entries, Pattern form, String accepted) {
        for (String entry : entries) {
            if (!form.matcher(entry).matches()) {
                throw new InvalidInput("/columns", "\"%s\" is not %s".formatted(entry, accepted));
            }
        }
    }

    /// That of the fleet files, or else the live one.
    public Policy policy() {
        return policy;
    }

    public List<String> given() {
        return given;
    }

    /// What to add to the errors of rows, for a fleet that is made from tables.
    public List<Message> advice() {
        return leaveOut.isEmpty() ? List.of() : List.of(SetupText.CORRECT_OR_LEAVE_OUT.of());
    }

    public TableChoices remembered() {
        return remembered;
    }

    /// The choices that the fleet is to remember after this reading.
    ///
    /// @param kinds further entries of `keep`, which say which tables are exports
    public TableChoices with(List<String> columns, List<String> kinds) {
        return new TableChoices(
                columns,
                leaveOut,
                Stream.concat(keep.stream(), kinds.stream())
                        .distinct()
                        .sorted()
                        .filter(entry -> !entry.startsWith(TableChoices.MACHINE) && !entry.equals(TableChoices.AUTO))
                        .toList(),
                List.copyOf(values.values()),
                remembered.rings(),
                proposals,
                null);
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
                && RingCells.rings(kept(TableChoices.GROUP), cell).isEmpty()
                && kept(TableChoices.CELL).stream()
                        .noneMatch(kept -> Names.key(kept).endsWith(Names.key(":" + cell)));
    }

    /// @param cell says that its machine gets no updates
    public Optional<Diagnostic> cell(String cell) {
        return leavesOut(TableChoices.CELL + cell, true)
                ? Optional.of(leftOut(SetupText.CELL_LEFT_OUT, cell))
                : Optional.empty();
    }

    /// For any other cell, which `auto` does not cover.
    ///
    /// @param outOfService whether a column of states has it, and it does not mean in service
    public Optional<Diagnostic> otherCell(String cell, boolean outOfService) {
        boolean chosen = leavesOut(TableChoices.CELL + cell, false);
        return chosen || (outOfService && !keeps(TableChoices.CELL + cell))
                ? Optional.of(leftOut(SetupText.CELL_LEFT_OUT, cell))
                : Optional.empty();
    }

    public boolean leavesOutCellsUnder(String heading) {
        return hasKeyBeginning(leftOutByKey, TableChoices.CELL + heading + ":");
    }

    public boolean keepsCellsUnder(String heading) {
        return hasKeyBeginning(keptByKey, TableChoices.CELL + heading + ":");
    }

    private static boolean hasKeyBeginning(NavigableMap<String, ?> byKey, String text) {
        if (byKey.isEmpty()) {
            return false;
        }
        String beginning = Names.key(text);
        String next = byKey.ceilingKey(beginning);
        return next != null && next.startsWith(beginning);
    }

    private static NavigableMap<String, List<String>> byKey(List<String> entries) {
        return entries.stream().collect(Collectors.groupingBy(Names::key, TreeMap::new, Collectors.toList()));
    }

    public boolean explainsCellsUnder(String heading) {
        return hasKeyBeginning(values, heading + ":");
    }

    /// What the user says that a cell means, unless that is to keep its rows or leave them out.
    ///
    /// @param cell as [TableAnswers#cell] writes it
    public Optional<String> meaning(String cell) {
        Optional<String> entry = Optional.ofNullable(values.get(Names.key(cell)));
        entry.ifPresent(found -> used.add(VALUE + found));
        return entry.map(TableAnswers::meaningOf);
    }

    /// Whether the tables are for a fleet that exists.
    public boolean isOfLiveFleet() {
        return ofLiveFleet;
    }

    /// Whether the tables are read as the set-up reads them, which also draws conclusions from names.
    public boolean isOfSetup() {
        return ofSetup;
    }

    /// The answer of this command, which the fleet does not remember.
    public Optional<HotpatchAnswer> hotpatching() {
        return Stream.of(HotpatchAnswer.values())
                .filter(answer -> given.contains(answer.choice()))
                .findFirst();
    }

    /// @param kind such as [TableChoices#EXPORT]
    public List<String> kept(String kind) {
        return keptByKind.computeIfAbsent(kind, unused -> entries(keep, kind));
    }

    /// Whether an answer names this entry, such as `cell=Status: Planned`.
    public boolean leavesOutCell(String entry) {
        return entry.startsWith(TableChoices.CELL) && leftOutByKey.containsKey(Names.key(entry));
    }

    public boolean keeps(String entry) {
        return !keptByKey.isEmpty() && keptByKey.containsKey(Names.key(entry));
    }

    public Optional<Diagnostic> sheet(String name) {
        boolean retired = RETIRED_SHEET.matcher(name.strip()).matches() || new PatchGroup(name, 0).seemsExempt();
        return leavesOut(TableChoices.SHEET + name, retired)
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
        found.forEach(chosen -> used.add(TableChoices.MACHINE + chosen));
        return found.stream()
                .findAny()
                .map(unused -> Diagnostic.of(
                        DiagnosticCode.ROWS_LEFT_OUT,
                        (name.isEmpty() ? SetupText.NAMELESS_ROWS_LEFT_OUT : SetupText.MACHINES_LEFT_OUT).of()));
    }

    /// A misspelled name would let the machine be updated.
    ///
    /// @throws FleetInvalid for a given choice that has left nothing out
    public void requireAllUsed() {
        for (String entry : given.contains(OPTIONAL) ? List.<String>of() : entries(given, LEAVE_OUT)) {
            if (!entry.equals(TableChoices.AUTO) && !used.contains(entry)) {
                throw new FleetInvalid("--leave-out \"%s\" matches nothing in the tables".formatted(entry));
            }
        }
        for (String entry : given.contains(OPTIONAL) ? List.<String>of() : entries(given, VALUE)) {
            if (entry.equals(values.get(Names.key(TableAnswers.cellOf(entry)))) && !used.contains(VALUE + entry)) {
                throw new FleetInvalid("--value \"%s\" matches no cell in the tables".formatted(entry));
            }
        }
    }

    /// @param byName whether the entry's own words say that it gets no updates
    private boolean leavesOut(String entry, boolean byName) {
        List<String> found = leftOutByKey.getOrDefault(Names.key(entry), List.of());
        used.addAll(found);
        return !found.isEmpty() || (byName && ofSetup && !keeps(entry));
    }

    private boolean leavesOutGroup(String cell) {
        String words = RingCells.words(cell);
        List<String> found = leftOutGroups.getOrDefault(words, List.of());
        found.forEach(name -> used.add(TableChoices.GROUP + name));
        return !found.isEmpty()
                || (ofSetup
                        && seemsExempt(cell)
                        && kept(TableChoices.GROUP).stream()
                                .map(RingCells::words)
                                .noneMatch(words::equals));
    }

    private static Diagnostic leftOut(SetupText reason, String name) {
        return Diagnostic.of(DiagnosticCode.ROWS_LEFT_OUT, reason.of(name));
    }

    private static List<String> merged(List<String> earlier, List<String> revoked, List<String> added) {
        Set<String> replaced = Stream.concat(revoked.stream(), added.stream())
                .map(RingCells::words)
                .collect(Collectors.toSet());
        return Stream.concat(
                        earlier.stream().filter(entry -> !replaced.contains(RingCells.words(entry))), added.stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> entries(List<String> choices, String prefix) {
        return choices.stream()
                .filter(choice -> choice.startsWith(prefix))
                .map(choice -> choice.substring(prefix.length()))
                .toList();
    }
}
