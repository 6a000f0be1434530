package io.hotfleet.inventory.table;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.table.Column.Other;
import io.hotfleet.inventory.table.PartnerCells.Partners;
import io.hotfleet.inventory.table.ScheduleCells.Evidence;
import io.hotfleet.inventory.table.ScheduleCells.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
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
    private static final Pattern FILLED_BY_PEOPLE =
            HeadingWords.beginning("annotation descr beschr note comment remark bemerk kommentar tags");
    private static final Pattern OF_RESTARTS =
            HeadingWords.beginning("reboot neustart patch.?(order|seq) restart.?(order|seq|gr)");
    private static final Pattern OF_ZONES = HeadingWords.beginning("tz$ .*time.?zone .*zeitzone");
    private static final int REMARKS_MAX = 30;
    private static final int HEADING_CHARS_MAX = 1_000;

    private final Layout layout;
    private final ColumnChoices choices;
    private final InventoryFile inventory;
    private final Location place;
    private final boolean ofTool;
    private final List<ColumnCells> columns = new ArrayList<>();
    private final Map<ColumnCells, ColumnUse> uses = new LinkedHashMap<>();
    private final Map<ColumnCells, Map<String, Optional<Diagnostic>>> omissions = new LinkedHashMap<>();
    private final Map<Slot, Integer> slots = new HashMap<>();
    private final PartnerCells partners;

    private record Slot(String group, @Nullable Window window) {}

    /// @param read the columns that have a meaning
    public ColumnReview(
            Layout layout, int headerLine, Collection<Integer> read, ColumnChoices choices, InventoryFile inventory) {
        this.layout = layout;
        this.choices = choices;
        this.inventory = inventory;
        this.place = new Location(inventory.name(), headerLine, "");
        this.ofTool = !inventory.isTable();
        this.partners = new PartnerCells(inventory::machineNames);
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
                            ExemptCells.shown(column.heading(), cell),
                            uses.get(column) == ColumnUse.STATE && !StateCells.passes(cell)));
            if (reason.isPresent()) {
                inventory.leaveOutRow(machine, reason.get());
                return true;
            }
        }
        return false;
    }

    public void row(String machine, Line line, @Nullable Window window) {
        Integer slot =
                slots.computeIfAbsent(new Slot(line.cell(layout.index(Other.RING)), window), unused -> slots.size());
        for (ColumnCells column : columns) {
            column.add(line.cell(column.index()), machine, slot);
        }
    }

    /// Follows the answers, and asks the remaining questions.
    ///
    /// @param restricting by column, the first line whose cell restricts that row's window
    /// @param reported whether a cell of the column with this index has its own warning
    public void finish(Map<Integer, Integer> restricting, BiPredicate<Integer, String> reported) {
        uses.forEach(this::follow);
        List<ColumnCells> open = new ArrayList<>(columns);
        open.removeAll(uses.keySet());
        open.removeAll(askAboutSchedule(open, restricting));
        for (ColumnCells column : List.copyOf(open)) {
            question(column, cell -> reported.test(column.index(), cell)).ifPresent(question -> {
                inventory.ask(question);
                open.remove(column);
            });
        }
        open.removeIf(column ->
                is(column, Other.CLUSTER) || is(column, Other.RING) || (ofTool && !column.isHeaded(FILLED_BY_PEOPLE)));
        askAboutPartners(open);
        uses.keySet().stream()
                .filter(column -> isNotes(column) || uses.get(column) == ColumnUse.NEVER_TOGETHER)
                .forEach(open::add);
        quoteRemarks(open, reported);
    }

    private void follow(ColumnCells column, ColumnUse use) {
        if (use == ColumnUse.ORDER) {
            for (String cell : column.values()) {
                int position = OrderCells.position(PlainText.unwrapped(cell));
                if (position >= 0 || cell.matches("(?i)any|none|egal|beliebig")) {
                    column.machines(cell).forEach(machine -> inventory.columns().position(machine, position));
                } else {
                    Message error = new Value.Scalar(at(column, place.line()), cell)
                            .notAccepted(OrderCells.ACCEPTED)
                            .reason();
                    column.machines(cell)
                            .forEach(machine ->
                                    inventory.tally().refusedCell(machine, CommonText.EXPLAINED.of(machine, error)));
                    inventory.note(Diagnostic.of(DiagnosticCode.CELLS_REJECTED, use.label(), error)
                            .about(column.machines(cell)));
                }
            }
        } else if (use == ColumnUse.NEVER_TOGETHER || isNotes(column)) {
            for (Partners found : isNotes(column) ? partners.ofText(column) : partners.ofLabels(column)) {
                inventory
                        .columns()
                        .partners(found.label(), found.failover() && use == ColumnUse.CLUSTER_NOTES, found.machines());
            }
        }
    }

    /// Returns the columns of the schedule.
    private List<ColumnCells> askAboutSchedule(List<ColumnCells> open, Map<Integer, Integer> restricting) {
        List<Window> windows = slots.keySet().stream()
                .map(Slot::window)
                .filter(Objects::nonNull)
                .toList();
        List<Part> parts = new ArrayList<>(ScheduleCells.parts(
                columns.stream()
                        .filter(column -> restricting.containsKey(column.index())
                                || (open.contains(column)
                                        && !column.isRead()
                                        && layout.windowHeadings().mayBePart(column.index())))
                        .toList(),
                layout,
                windows.stream().filter(window -> window.name() == null).toList()));
        parts.removeIf(part -> ofTool && part.evidence() != Evidence.SCHEDULE);
        Optional<Location> refusal = parts.stream()
                .filter(part -> windows.isEmpty() && ScheduleQuestion.isSchedule(parts))
                .findFirst()
                .map(part -> at(part.column(), place.line()));
        for (Map.Entry<Integer, Integer> found :
                new TreeMap<>(restricting).reversed().entrySet()) {
            refusal = Optional.of(
                    new Location(place.file(), found.getValue(), layout.header().get(found.getKey())));
            if (parts.stream().noneMatch(part -> part.column().index() == found.getKey())) {
                columns.stream()
                        .filter(column -> column.index() == found.getKey())
                        .forEach(column -> parts.add(new Part(column, null, Evidence.SCHEDULE)));
            }
        }
        refusal.ifPresent(inventory.columns()::refuse);
        List<ColumnCells> ofSchedule = parts.stream().map(Part::column).toList();
        if (!parts.isEmpty()) {
            // Ignoring a remark about a day must not lose the clusters that other remarks name.
            List<String> notes = ofSchedule.stream()
                    .filter(column -> !partners.ofText(column).isEmpty())
                    .map(column ->
                            uses.getOrDefault(column, ColumnUse.PARTNER_NOTES).of(column.heading()))
                    .toList();
            Stream<String> declined = ofSchedule.stream()
                    .map(column -> restricting.containsKey(column.index())
                            ? ColumnUse.IGNORE.of(column.heading())
                            : column.declined());
            new ScheduleQuestion(layout, choices, inventory, !ofTool)
                    .of(
                            parts,
                            refusal.isPresent(),
                            Stream.concat(declined, notes.stream()).toList())
                    .ifPresent(inventory::ask);
        }
        return ofSchedule;
    }

    private Optional<ColumnQuestion> question(ColumnCells column, Predicate<String> reported) {
        if (column.isRead()) {
            return is(column, Other.CLUSTER) && !layout.isChosen(Other.CLUSTER)
                    ? GuestClusters.question(column, layout.header())
                    : Optional.empty();
        }
        Optional<ColumnQuestion> state = StateCells.question(
                column, reported.or(cell -> inventory.selection().keeps(StateCells.entry(column, cell))));
        if (ofTool) {
            return state.filter(unused -> StateCells.showsLifeCycle(column))
                    .or(() -> OrderCells.question(column).filter(unused -> column.isHeaded(OF_RESTARTS)));
        }
        if (isZoneOfWindows(column)) {
            return Optional.of(column.question(Topic.ZONE, column.examples(cell -> true), Other.ZONE.label(), true));
        }
        if (hasLabels(column) && !StateCells.showsLifeCycle(column)) {
            return Optional.empty();
        }
        boolean noOrder = choices.isOff(Other.RING) && ColumnChoices.namesPatchGroups(column.heading());
        return SystemCells.question(column, layout)
                .or(() -> state)
                .or(() -> noOrder ? Optional.empty() : OrderCells.question(column));
    }

    private boolean isZoneOfWindows(ColumnCells column) {
        boolean namesZones = column.most(UnreadWindowParts.ZONE.asPredicate().or(cell -> column.isHeaded(OF_ZONES)));
        return namesZones
                && layout.index(Other.ZONE) < 0
                && !choices.isOff(Other.ZONE)
                && !column.isHeaded(HeadingWords.OF_OTHER_WORK)
                && !column.any(cell -> Character.isDigit(cell.charAt(0)))
                && slots.keySet().stream()
                        .map(Slot::window)
                        .anyMatch(window -> window != null && window.name() == null && window.zone() == null);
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

    private void quoteRemarks(List<ColumnCells> withText, BiPredicate<Integer, String> reported) {
        List<String> quotes = new ArrayList<>();
        Set<String> machines = new LinkedHashSet<>();
        for (ColumnCells column : withText) {
            Stream.concat(Remarks.restricting(column, partners::namesServer), withoutPartner(column))
                    .distinct()
                    .filter(cell -> !reported.test(column.index(), cell))
                    .forEach(cell -> {
                        quotes.add(quotes.size() < REMARKS_MAX ? column.heading() + " " + column.example(cell) : "");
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

    private Location at(ColumnCells column, int line) {
        return new Location(place.file(), line, column.heading());
    }
}
