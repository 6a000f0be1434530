package io.hotfleet.inventory.table;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.fleet.ZoneNames;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.ValueSpellings;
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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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
/// In an export, the [ToolColumns] are harmless, and so is a column that is only unlikely to matter.
final class ColumnReview {
    static final Pattern FILLED_BY_PEOPLE =
            HeadingWords.beginning("annotation descr beschr note comment remark bemerk kommentar tags");

    private static final Pattern OF_ZONES = HeadingWords.beginning("tz$ .*time.?zone .*zeitzone");
    private static final Set<ColumnUse> NEEDING_ALL_ROWS = EnumSet.of(
            ColumnUse.ORDER,
            ColumnUse.NEVER_TOGETHER,
            ColumnUse.WITNESS,
            ColumnUse.CLUSTER_NOTES,
            ColumnUse.PARTNER_NOTES);
    private static final double POOLED_SHARE_MAX = 0.5;
    private static final int REMARKS_MAX = 30;
    private static final int HEADING_CHARS_MAX = 1_000;

    private final Layout layout;
    private final ColumnChoices choices;
    private final InventoryFile inventory;
    private final int headerLine;
    private final Set<Integer> read;
    private final boolean ofExport;

    /// JSON objects, whose fields cannot be mapped to windows or clusters.
    private final boolean ofObjects;

    private final List<ColumnCells> columns = new ArrayList<>();
    private final Map<ColumnCells, ColumnUse> uses = new LinkedHashMap<>();
    private final RowOmissions omissions;
    private final Map<List<?>, GroupWindow> slots = new HashMap<>();
    private final PartnerCells partners;
    private final ServiceCells services;
    private final ScheduleQuestion schedule;
    private final RestartOrder order;
    private final List<PlacementColumn> placements;
    private final Optional<DomainColumn> domains;

    /// @param read the columns that have a meaning
    ColumnReview(
            Layout layout, int headerLine, Collection<Integer> read, ColumnChoices choices, InventoryFile inventory) {
        this.layout = layout;
        this.choices = choices;
        this.inventory = inventory;
        this.headerLine = headerLine;
        this.read = new HashSet<>(read);
        this.ofExport = !inventory.isTable();
        this.ofObjects = ofExport && layout.tool().isEmpty();
        this.omissions = new RowOmissions(layout, choices, inventory);
        Set<Integer> ofTool = ToolColumns.in(layout.header());
        this.partners = new PartnerCells(inventory::machineNames);
        this.services = new ServiceCells(layout.header(), choices, inventory.columns());
        this.schedule = new ScheduleQuestion(
                layout, Stream.concat(read.stream(), ofTool.stream()).toList(), choices, inventory);
        this.placements = PlacementColumn.in(layout, choices);
        this.domains = DomainColumn.in(layout.header(), choices);
        this.order = new RestartOrder(inventory, partners);

        for (int index = 0; index < layout.header().size(); index++) {
            String heading = layout.header().get(index);
            Optional<ColumnUse> use = choices.takeUse(heading);
            boolean needsAll = use.filter(NEEDING_ALL_ROWS::contains).isPresent()
                    || PartnerCells.isHeaded(heading)
                    || mayNamePools(heading);
            ColumnCells column = new ColumnCells(index, heading, read.contains(index), needsAll);
            boolean mayBeDoubtful = (!column.isRead() && !ofTool.contains(index))
                    || isStatusOfTool(column)
                    || column.isHeaded(FILLED_BY_PEOPLE)
                    || Stream.of(Other.CLUSTER, Other.RING, new Column.OfFact(Fact.ROLES))
                            .anyMatch(meaning -> is(column, meaning));
            if (!column.heading().isEmpty()
                    && heading.length() <= HEADING_CHARS_MAX
                    && (mayBeDoubtful || use.isPresent())) {
                columns.add(column);
                use.ifPresent(found -> uses.put(column, found));
            }

            inventory.columns().seen(heading);
        }
    }

    /// Leaves the row out if the user's answer about one of its cells says so.
    boolean leavesOut(String machine, Line line) {
        return omissions.leavesOut(machine, line);
    }

    void row(String machine, Line line, @Nullable Window window) {
        String group = line.cell(layout.index(Other.RING)).toLowerCase(Locale.ROOT);
        GroupWindow slot =
                slots.computeIfAbsent(Arrays.asList(group, window), unused -> new GroupWindow(group, window));
        for (ColumnCells column : columns) {
            column.add(line, machine, slot);
            if (inventory.selection().isOfLiveFleet()) {
                column.remember(line, machine);
            }
        }
        services.row(machine, line);
        for (PlacementColumn placement : placements) {
            placement.row(machine, line);
        }
        domains.ifPresent(column -> column.row(machine, line, inventory.columns()));
        if (uses.containsValue(ColumnUse.ORDER)) {
            order.row(machine, slot, line.cell(layout.index(Other.CLUSTER)));
        }
    }

    void checkWindow(Line line, WindowColumns.Reading reading) {
        schedule.check(line, reading);
    }

    /// For the first objects of a file, from which no window is read.
    void checkWindowsOfExport() {
        layout.sample().lines().forEach(line -> schedule.check(line, WindowColumns.NONE));
    }

    /// Follows the answers, and asks the remaining questions.
    void finish() {
        omissions.finish();
        columns.forEach(column -> inventory.columns().rows(column.heading(), column.allByCell()));
        read.addAll(omissions.usedColumns());
        for (PlacementColumn placement : placements) {
            if (placement.isRead(this::knownHosts)) {
                placement.read(inventory);
                read.addAll(placement.usedColumns());
            }
        }
        domains.ifPresent(column -> read.addAll(column.usedColumns()));
        if (!ofObjects) {
            layout.ignoredHeadings(read, choices).forEach(inventory.tally()::unread);
        }

        List<ColumnCells> ofPartners = uses.keySet().stream()
                .filter(column -> isNotes(column) || uses.get(column) == ColumnUse.NEVER_TOGETHER)
                .toList();
        List<ColumnCells> ofOrder = uses.keySet().stream()
                .filter(column -> uses.get(column) == ColumnUse.ORDER)
                .toList();
        ofPartners.forEach(this::keepApart);
        order.follow(ofOrder);
        uses.keySet().stream()
                .filter(column -> uses.get(column) == ColumnUse.WITNESS)
                .findFirst()
                .ifPresent(column -> WitnessCells.read(column, inventory));
        List<ColumnCells> open = new ArrayList<>(columns);
        open.removeAll(uses.keySet());
        open.removeAll(schedule.ask(columns, windows().toList(), headerLine, this::notesToKeep));
        for (ColumnCells column : List.copyOf(open)) {
            question(column)
                    .filter(question -> !ofExport || question.proposal() == ColumnQuestion.Proposal.YES)
                    .ifPresent(question -> {
                        inventory.ask(question);
                        open.remove(column);
                    });
        }
        for (PlacementColumn placement : placements) {
            boolean hasNoQuestion = open.removeIf(column -> column.index() == placement.index());
            if (hasNoQuestion && !read.contains(placement.index())) {
                placement.ask(inventory);
            }
        }
        open.removeIf(column -> is(column, Other.CLUSTER) || is(column, Other.RING));
        askAboutPartners(open);
        askAboutControllers(open);
        askAboutUnknownClusters(open);
        open.removeIf(column -> ofExport && !column.isHeaded(FILLED_BY_PEOPLE));
        open.addAll(ofPartners);
        open.addAll(ofOrder);
        quoteRemarks(open);
    }

    private Stream<String> knownHosts() {
        Stream<String> ofFleet = inventory.selection().policy().allPlacements().stream()
                .map(Placement::host)
                .filter(Objects::nonNull);
        return Stream.of(ofFleet, inventory.nodesByCluster().keySet().stream(), inventory.machineNames())
                .flatMap(names -> names);
    }

    private void keepApart(ColumnCells column) {
        List<Partners> found = isNotes(column) ? partners.ofText(column) : partners.ofLabels(column);
        found.forEach(one -> inventory
                .columns()
                .partners(one.label(), one.failover() && uses.get(column) == ColumnUse.CLUSTER_NOTES, one.machines()));
        boolean namesControllers = isNotes(column) && ControllerCells.read(column, inventory);
        if (found.isEmpty() && !namesControllers) {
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
        return omissions.exempts(column, cell)
                || (!ofExport && UpdateResults.isResult(cell) && layout.index(UpdateResults.KB_COLUMN) >= 0);
    }

    private boolean isStatusOfTool(ColumnCells column) {
        return layout.isReadByTool(column.index())
                && Headings.key(column.heading()).matches("(vm)?status");
    }

    private Optional<ColumnQuestion> aboutStates(ColumnCells column) {
        Predicate<String> kept = cell -> inventory.selection().keeps(StateCells.entry(column, cell));
        Predicate<String> reported = cell -> isReported(column, cell);
        Optional<ColumnQuestion> state =
                column.isRead() ? Optional.empty() : StateCells.question(column, kept, reported);
        if (state.isPresent() || !ofExport || is(column, Other.RING)) {
            return state;
        }
        Predicate<String> exempting = isStatusOfTool(column)
                ? StateCells::isWithoutPower
                : StateCells.exempts(Headings.key(column.heading()));
        return StateCells.aboutCells(column, exempting.and(kept.or(reported).negate()));
    }

    private Optional<ColumnQuestion> question(ColumnCells column) {
        Optional<ColumnQuestion> state = aboutStates(column);
        if (column.isRead()) {
            return is(column, Other.CLUSTER) && !layout.isChosen(Other.CLUSTER)
                    ? GuestClusters.question(column, layout, choices)
                    : state;
        }
        if (!ofExport && isUnreadCluster(column)) {
            return GuestClusters.aboutUnread(column, layout);
        }
        Optional<ColumnQuestion> witness = WitnessCells.question(column, inventory);
        if (witness.isPresent()) {
            return witness;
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
                    ColumnQuestion.Proposal.of(namesZones || isLocal)));
        }
        if (hasLabels(column) && !StateCells.showsLifeCycle(column)) {
            return Optional.empty();
        }
        boolean noOrder = choices.isOff(Other.RING) && ColumnChoices.namesPatchGroups(column.heading());
        return SystemCells.question(column, layout)
                .filter(unused -> !ofExport)
                .or(() -> state)
                .or(() -> noOrder ? Optional.empty() : order.question(column));
    }

    private boolean isUnreadCluster(ColumnCells column) {
        return Headings.key(column.heading()).equals("cluster")
                && layout.index(Other.CLUSTER) < 0
                && !choices.isOff(Other.CLUSTER);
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
            String key = Headings.key(column.heading());
            // A plain table has such a column unread only if it is the hypervisor's, or the second of its kind.
            boolean skipped = ofExport
                    ? key.equals("cluster") && GuestClusters.isOfHosts(layout.sample(), choices)
                    : Column.BY_HEADING.containsKey(key);
            boolean declined = PartnerCells.isHeaded(column.heading()) && (choices.isOff(Other.CLUSTER) || skipped);
            boolean answered = choices.description(column.heading()).equals(Optional.of(ColumnUse.POOL));
            if (!declined && !answered && !column.isHeaded(HeadingWords.OF_PLACES)) {
                candidates.put(
                        column,
                        hasLabels(column) || namesPools(column) ? partners.ofLabels(column) : partners.ofText(column));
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

    /// A yes to a question about a column's partners also reads its domain controllers.
    private void askAboutControllers(List<ColumnCells> open) {
        ControllerCells.question(unasked(open), inventory).ifPresent(inventory::ask);
    }

    /// A table has one column of clusters at most.
    private void askAboutUnknownClusters(List<ColumnCells> open) {
        if (ofExport || layout.index(Other.CLUSTER) >= 0 || choices.isOff(Other.CLUSTER)) {
            return;
        }
        unasked(open).stream()
                .filter(column -> !hasLabels(column)
                        && choices.descriptionOrOwnName(column.heading()).isEmpty())
                .flatMap(column -> GuestClusters.aboutUnknown(column).stream())
                .findFirst()
                .ifPresent(inventory::ask);
    }

    private List<ColumnCells> unasked(List<ColumnCells> open) {
        Set<String> asked = inventory.columns().questions().stream()
                .flatMap(question -> question.headings().stream())
                .collect(Collectors.toSet());
        return open.stream()
                .filter(column -> !column.isRead() && !asked.contains(column.heading()))
                .toList();
    }

    private ColumnQuestion aboutPartners(ColumnCells column, List<Partners> found, boolean wholeColumn) {
        String example = ColumnCells.listed(found.stream().map(Partners::toString), "; ");
        if (namesPools(column)) {
            return column.question(Topic.PARTNERS, example, ColumnUse.POOL.label(), true);
        }
        if (hasLabels(column)) {
            boolean mayBeMapped = !ofObjects && layout.index(Other.CLUSTER) < 0;
            Optional<ColumnQuestion> doubtful = mayBeMapped ? GuestClusters.aboutUnmapped(column) : Optional.empty();
            if (doubtful.isPresent()) {
                return doubtful.get();
            }
            boolean clusters = wholeColumn
                    && mayBeMapped
                    && found.stream()
                            .allMatch(one ->
                                    one.failover() && column.slots(one.label()).size() == 1);
            return column.question(
                    clusters ? Topic.CLUSTER : Topic.PARTNERS,
                    example,
                    clusters ? Other.CLUSTER.label() : ColumnUse.NEVER_TOGETHER.label(),
                    true);
        }
        boolean clusters = !ofObjects && found.stream().anyMatch(Partners::failover);
        return column.question(
                clusters ? Topic.CLUSTER : Topic.PARTNERS,
                ControllerCells.addedTo(example, column),
                (clusters ? ColumnUse.CLUSTER_NOTES : ColumnUse.PARTNER_NOTES).label(),
                true);
    }

    private void quoteRemarks(List<ColumnCells> withText) {
        List<String> quotes = new ArrayList<>();
        Set<String> machines = new LinkedHashSet<>();
        for (ColumnCells column : withText) {
            int earlier = quotes.size();
            boolean isOrder = uses.get(column) == ColumnUse.ORDER;
            Stream<String> cells = isOrder
                    ? order.notFollowed(column)
                    : Stream.concat(Remarks.restricting(column, partners::namesServer), withoutPartner(column));
            cells.distinct().filter(cell -> !isReported(column, cell)).forEach(cell -> {
                String heading = quotes.size() == earlier ? column.heading() + " " : "";
                List<String> rows = isOrder ? order.notFollowed(column, cell) : column.machines(cell);
                quotes.add(quotes.size() < REMARKS_MAX ? heading + ColumnCells.example(cell, rows) : "");
                machines.addAll(rows);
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

    private static boolean mayNamePools(String heading) {
        String key = Headings.key(heading);
        return key.equals(ColumnUse.POOL.label())
                || (key.endsWith(ColumnUse.POOL.label()) && PartnerCells.isHeaded(heading));
    }

    /// Hypervisors have pools too, but those contain nearly every server.
    private static boolean namesPools(ColumnCells column) {
        return mayNamePools(column.heading())
                && (PartnerCells.isHeaded(column.heading()) || column.share(cell -> true) <= POOLED_SHARE_MAX)
                && !column.any(cell -> Boolean.TRUE.equals(ValueSpellings.flag(cell)));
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
