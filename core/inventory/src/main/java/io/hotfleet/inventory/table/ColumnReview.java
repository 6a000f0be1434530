package io.hotfleet.inventory.table;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.fleet.ZoneNames;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.table.Column.Other;
import io.hotfleet.inventory.table.PartnerCells.Partners;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Accounts for every column of a table, by the cells of all its rows. A column is
///
/// - read, if its heading or the user says what it is;
/// - doubtful, if it may change when, whether or together with what a server restarts. It becomes one question, and
///   is read as before until that is answered. Only an unread schedule makes a strict reading fail;
/// - or harmless. Its remarks are quoted if they restrict a server.
///
/// A tool's export has many columns about the tool's own work, so only those that people fill in are asked about.
public final class ColumnReview {
    static final Pattern FILLED_BY_PEOPLE =
            HeadingWords.beginning("annotation descr beschr note comment remark bemerk kommentar tags");
    private static final Pattern OF_RESTARTS =
            HeadingWords.beginning("wait depends reboot neustart patch.?(order|seq) restart.?(order|seq|gr)");
    private static final Pattern OF_ZONES = HeadingWords.beginning("tz$ .*time.?zone .*zeitzone");
    private static final int REMARKS_MAX = 30;
    private static final int HEADING_CHARS_MAX = 1_000;

    private final Layout layout;
    private final ColumnChoices choices;
    private final InventoryFile inventory;
    private final int headerLine;
    private final Set<Integer> read;
    private final boolean ofTool;
    private final List<ColumnCells> columns = new ArrayList<>();
    private final Map<ColumnCells, ColumnUse> uses = new LinkedHashMap<>();
    private final Map<ColumnCells, Map<String, Optional<Diagnostic>>> omissions = new LinkedHashMap<>();
    private final Map<Integer, Predicate<String>> exemptions = new LinkedHashMap<>();
    private final DiagnosticGroups exemptButUpdated = new DiagnosticGroups();
    private final Map<List<?>, GroupWindow> slots = new HashMap<>();
    private final PartnerCells partners;
    private final ScheduleQuestion schedule;
    private final RestartOrder order;

    /// @param read the columns that have a meaning
    public ColumnReview(
            Layout layout, int headerLine, Collection<Integer> read, ColumnChoices choices, InventoryFile inventory) {
        this.layout = layout;
        this.choices = choices;
        this.inventory = inventory;
        this.headerLine = headerLine;
        this.read = new HashSet<>(read);
        this.ofTool = !inventory.isTable();
        this.partners = new PartnerCells(inventory::machineNames);
        this.schedule = new ScheduleQuestion(layout, read, choices, inventory);
        this.order = new RestartOrder(inventory, partners);
        int groups = layout.groupIndex(choices);
        layout.unread()
                .filter(index -> !ofTool && index != groups)
                .forEach(index -> exemptions.put(
                        index, StateCells.exempts(Headings.key(layout.header().get(index)))));
        for (int index = 0; index < layout.header().size(); index++) {
            String heading = layout.header().get(index);
            Optional<ColumnUse> use = choices.takeUse(heading);
            boolean needsAll = use.filter(EnumSet.of(ColumnUse.ORDER, ColumnUse.NEVER_TOGETHER)::contains)
                            .isPresent()
                    || (!ofTool && PartnerCells.isHeaded(heading));
            ColumnCells column = new ColumnCells(index, heading, read.contains(index), needsAll);
            boolean mayBeDoubtful = !column.isRead()
                    || column.isHeaded(FILLED_BY_PEOPLE)
                    || Stream.of(Other.CLUSTER, Other.RING, new Column.OfFact(Fact.ROLES))
                            .anyMatch(meaning -> is(column, meaning));
            if (!column.heading().isEmpty()
                    && heading.length() <= HEADING_CHARS_MAX
                    && (mayBeDoubtful || use.isPresent())) {
                columns.add(column);
                use.ifPresent(found -> uses.put(column, found));
            }
            if (uses.get(column) == ColumnUse.STATE || inventory.selection().leavesOutCellsUnder(heading)) {
                omissions.put(column, new HashMap<>());
            }
            inventory.columns().seen(heading);
        }
    }

    /// Leaves the row out if the user's answer about one of its cells says so.
    public boolean leavesOut(String machine, Line line) {
        for (Map.Entry<ColumnCells, Map<String, Optional<Diagnostic>>> known : omissions.entrySet()) {
            ColumnCells column = known.getKey();
            Optional<Diagnostic> reason = known.getValue().computeIfAbsent(line.cell(column.index()), cell -> inventory
                    .selection()
                    .otherCell(
                            StateCells.shown(column.heading(), cell),
                            uses.get(column) == ColumnUse.STATE && !StateCells.passes(cell)));
            if (reason.isPresent()) {
                inventory.leaveOutRow(machine, reason.get());
                read.add(column.index());
                return true;
            }
        }
        if (line.struck() && !ofTool) {
            return exempt(machine, "strikethrough");
        }
        for (Map.Entry<Integer, Predicate<String>> rule : exemptions.entrySet()) {
            String cell = line.cell(rule.getKey());
            if (!cell.isEmpty() && rule.getValue().test(cell)) {
                String heading = layout.header().get(rule.getKey());
                if (read.add(rule.getKey()) && choices.ignores(heading)) {
                    inventory
                            .tally()
                            .remark(ColumnText.IGNORED_BUT_EXEMPTING.of(
                                    ColumnCells.shortened(heading), ColumnCells.shortened(cell)));
                }
                return exempt(machine, StateCells.shown(heading, cell));
            }
        }
        return false;
    }

    /// Returns whether the row is left out, which needs `--leave-out`.
    private boolean exempt(String machine, String cell) {
        Optional<Diagnostic> reason = inventory.selection().cell(cell);
        reason.ifPresent(why -> inventory.leaveOutRow(machine, why));
        if (reason.isEmpty() && inventory.isStrict() && !inventory.selection().keeps(TableChoices.CELL + cell)) {
            exemptButUpdated.add(
                    Diagnostic.of(DiagnosticCode.EXEMPT_MACHINES_UPDATED, SetupText.EXEMPT_CELL_UPDATED.of(cell)),
                    machine);
        }
        return reason.isPresent();
    }

    public void row(String machine, Line line, @Nullable Window window) {
        String group = line.cell(layout.index(Other.RING));
        GroupWindow slot =
                slots.computeIfAbsent(Arrays.asList(group, window), unused -> new GroupWindow(group, window));
        for (ColumnCells column : columns) {
            column.add(line, machine, slot);
        }
        if (uses.containsValue(ColumnUse.ORDER)) {
            order.row(machine, slot);
        }
    }

    void checkWindow(Line line, WindowColumns.Reading reading) {
        schedule.check(line, reading);
    }

    /// For the first rows of an export, from which no window is read.
    public void checkWindowsOfExport() {
        layout.sample().lines().forEach(line -> schedule.check(line, WindowColumns.NONE));
    }

    /// Follows the answers, and asks the remaining questions.
    public void finish() {
        if (!ofTool) {
            layout.ignoredHeadings(read, choices).forEach(inventory.tally()::unread);
        }
        exemptButUpdated.toList().forEach(inventory::note);
        List<ColumnCells> ofPartners = uses.keySet().stream()
                .filter(column -> isNotes(column) || uses.get(column) == ColumnUse.NEVER_TOGETHER)
                .toList();
        List<ColumnCells> ofOrder = uses.keySet().stream()
                .filter(column -> uses.get(column) == ColumnUse.ORDER)
                .toList();
        ofPartners.forEach(this::keepApart);
        order.follow(ofOrder);
        List<ColumnCells> open = new ArrayList<>(columns);
        open.removeAll(uses.keySet());
        open.removeAll(schedule.ask(columns, windows().toList(), headerLine, this::notesToKeep));
        for (ColumnCells column : List.copyOf(open)) {
            question(column).ifPresent(question -> {
                inventory.ask(question);
                open.remove(column);
            });
        }
        open.removeIf(column ->
                is(column, Other.CLUSTER) || is(column, Other.RING) || (ofTool && !column.isHeaded(FILLED_BY_PEOPLE)));
        askAboutPartners(open);
        open.addAll(ofPartners);
        open.addAll(ofOrder);
        quoteRemarks(open);
    }

    private void keepApart(ColumnCells column) {
        List<Partners> found = isNotes(column) ? partners.ofText(column) : partners.ofLabels(column);
        found.forEach(one -> inventory
                .columns()
                .partners(one.label(), one.failover() && uses.get(column) == ColumnUse.CLUSTER_NOTES, one.machines()));
        if (found.isEmpty()) {
            inventory.note(Diagnostic.of(
                    DiagnosticCode.COLUMN_NOT_FOLLOWED, ColumnText.NO_PARTNERS_FOUND.of(column.heading())));
        }
    }

    /// Ignoring a remark about a day must not lose the clusters that other remarks name.
    private Stream<String> notesToKeep(ColumnCells column) {
        return partners.ofText(column).isEmpty()
                ? Stream.empty()
                : Stream.of(uses.getOrDefault(column, ColumnUse.PARTNER_NOTES).of(column.heading()));
    }

    private Stream<Window> windows() {
        return slots.values().stream().flatMap(GroupWindow::window);
    }

    /// Whether the cell has its own warning.
    private boolean isReported(ColumnCells column, String cell) {
        return exemptions.getOrDefault(column.index(), unused -> false).test(cell)
                || (!ofTool && UpdateResults.isResult(cell) && layout.index(UpdateResults.KB_COLUMN) >= 0);
    }

    private Optional<ColumnQuestion> question(ColumnCells column) {
        if (column.isRead()) {
            return is(column, Other.CLUSTER) && !layout.isChosen(Other.CLUSTER)
                    ? GuestClusters.question(column, layout.header())
                    : Optional.empty();
        }
        Optional<ColumnQuestion> state = StateCells.question(
                column,
                cell -> isReported(column, cell) || inventory.selection().keeps(StateCells.entry(column, cell)));
        if (ofTool) {
            return state.filter(unused -> StateCells.showsLifeCycle(column))
                    .or(() -> order.question(column).filter(unused -> column.isHeaded(OF_RESTARTS)));
        }
        boolean namesZones = column.most(WindowCells.ZONE.asPredicate().or(cell -> column.isHeaded(OF_ZONES)));
        if ((namesZones || spansZones(column)) && mayBeZoneOfWindows(column)) {
            boolean isLocal = layout.index(Other.WINDOW) >= 0
                    && layout.header()
                            .get(layout.index(Other.WINDOW))
                            .matches("(?is).*(\\(lo[ck]al\\)|local time|ortszeit).*");
            return Optional.of(new ColumnQuestion(
                    Topic.ZONE,
                    List.of(column.heading()),
                    column.examples(cell -> true),
                    List.of(Other.ZONE.label() + "=" + column.heading()),
                    List.of(column.declined()),
                    namesZones || isLocal ? ColumnQuestion.Proposal.YES : ColumnQuestion.Proposal.NONE));
        }
        if (hasLabels(column) && !StateCells.showsLifeCycle(column)) {
            return Optional.empty();
        }
        boolean noOrder = choices.isOff(Other.RING) && ColumnChoices.namesPatchGroups(column.heading());
        return SystemCells.question(column, layout)
                .or(() -> state)
                .or(() -> noOrder ? Optional.empty() : order.question(column));
    }

    /// Whether it names cities whose clocks differ.
    private static boolean spansZones(ColumnCells column) {
        return column.values().stream()
                        .flatMap(cell -> ZoneNames.ofCity(cell).stream())
                        .map(id -> TimeZone.getTimeZone(id).getRawOffset())
                        .distinct()
                        .count()
                > 1;
    }

    private boolean mayBeZoneOfWindows(ColumnCells column) {
        return layout.index(Other.ZONE) < 0
                && !choices.isOff(Other.ZONE)
                && !column.isHeaded(HeadingWords.OF_OTHER_WORK)
                && !column.any(cell -> Character.isDigit(cell.charAt(0)))
                && windows().anyMatch(window -> window.name() == null && window.zone() == null);
    }

    /// Columns that name clusters come first, and then a column is asked about only if it keeps further servers apart.
    private void askAboutPartners(List<ColumnCells> open) {
        Map<ColumnCells, List<Partners>> candidates = new LinkedHashMap<>();
        for (ColumnCells column : open) {
            boolean declined = PartnerCells.isHeaded(column.heading())
                    && (choices.isOff(Other.CLUSTER) || Column.BY_HEADING.containsKey(Headings.key(column.heading())));
            if (!declined && !column.isHeaded(HeadingWords.OF_PLACES)) {
                candidates.put(column, hasLabels(column) ? partners.ofLabels(column) : partners.ofText(column));
            }
        }
        candidates.values().removeIf(List::isEmpty);
        List<Set<String>> apart = new ArrayList<>(candidates.isEmpty() ? List.of() : inventory.keptApart());
        candidates.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().stream().noneMatch(Partners::failover)))
                .forEach(entry -> {
                    Set<String> covered = apart.stream().flatMap(Set::stream).collect(Collectors.toSet());
                    List<Partners> found = entry.getValue().stream()
                            .filter(one -> one.machines().size() > 1)
                            .filter(one -> !covered.containsAll(one.machines())
                                    || (one.label().isEmpty()
                                            && apart.stream().noneMatch(set -> set.containsAll(one.machines()))))
                            .toList();
                    if (!found.isEmpty()) {
                        inventory.ask(aboutPartners(
                                entry.getKey(),
                                found,
                                found.size() == entry.getValue().size()));
                        found.forEach(one -> apart.add(one.machines()));
                    }
                });
    }

    private ColumnQuestion aboutPartners(ColumnCells column, List<Partners> found, boolean wholeColumn) {
        String example = ColumnCells.listed(found.stream().map(Partners::toString), "; ");
        if (hasLabels(column)) {
            boolean clusters = wholeColumn
                    && layout.index(Other.CLUSTER) < 0
                    && found.stream()
                            .allMatch(one ->
                                    one.failover() && column.slots(one.label()).size() == 1);
            return column.question(
                    clusters ? Topic.CLUSTER : Topic.PARTNERS,
                    example,
                    clusters ? Other.CLUSTER.label() : ColumnUse.NEVER_TOGETHER.label(),
                    true);
        }
        boolean clusters = !ofTool && found.stream().anyMatch(Partners::failover);
        return column.question(
                clusters ? Topic.CLUSTER : Topic.PARTNERS,
                example,
                (clusters ? ColumnUse.CLUSTER_NOTES : ColumnUse.PARTNER_NOTES).label(),
                true);
    }

    private void quoteRemarks(List<ColumnCells> withText) {
        List<String> quotes = new ArrayList<>();
        Set<String> machines = new LinkedHashSet<>();
        for (ColumnCells column : withText) {
            int earlier = quotes.size();
            Stream<String> cells = uses.get(column) == ColumnUse.ORDER
                    ? order.notFollowed(column)
                    : Stream.concat(Remarks.restricting(column, partners::namesServer), withoutPartner(column));
            cells.distinct().filter(cell -> !isReported(column, cell)).forEach(cell -> {
                String heading = quotes.size() == earlier ? column.heading() + " " : "";
                quotes.add(quotes.size() < REMARKS_MAX ? heading + column.example(cell) : "");
                machines.addAll(column.machines(cell));
            });
        }
        if (!quotes.isEmpty()) {
            inventory.note(Diagnostic.of(DiagnosticCode.REMARKS_NOT_FOLLOWED, ChangeWords.names(quotes, REMARKS_MAX))
                    .about(machines));
        }
    }

    /// The cells that should keep their server apart from one that the table lacks.
    private Stream<String> withoutPartner(ColumnCells column) {
        if (!uses.containsKey(column)) {
            return Stream.empty();
        }
        Set<String> partnered = inventory.keptApart().stream()
                .filter(group -> group.size() > 1)
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        return column.values().stream()
                .filter(isNotes(column) ? Remarks::relates : PartnerCells::isLabel)
                .filter(cell -> !partnered.containsAll(column.machines(cell)));
    }

    private static boolean hasLabels(ColumnCells column) {
        return PartnerCells.isHeaded(column.heading())
                || PartnerCells.isMutual(column)
                || PartnerCells.hasSides(column);
    }

    private boolean isNotes(ColumnCells column) {
        return uses.get(column) == ColumnUse.CLUSTER_NOTES || uses.get(column) == ColumnUse.PARTNER_NOTES;
    }

    private boolean is(ColumnCells column, Column meaning) {
        return layout.index(meaning) == column.index();
    }
}
