package io.hotfleet.inventory.propose;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.ZoneNames;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.QuorumRecord;
import io.hotfleet.inventory.read.GroupWindow;
import io.hotfleet.inventory.read.NeedCells;
import io.hotfleet.inventory.read.PartnerCells;
import io.hotfleet.inventory.read.PartnerCells.Partners;
import io.hotfleet.inventory.read.PlacementColumn;
import io.hotfleet.inventory.read.Relations;
import io.hotfleet.inventory.read.Remarks;
import io.hotfleet.inventory.read.RowObserver;
import io.hotfleet.inventory.read.UpdateResults;
import io.hotfleet.inventory.read.WindowCells;
import io.hotfleet.inventory.read.WindowColumns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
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

/// Accounts for every column of a table, by the cells of the rows that the reader takes. A column is
///
/// - read, if its heading or the user says what it is;
/// - doubtful, if it may change when, whether or together with what a server restarts. It becomes one question, and
///   is read as before until that is answered. Only an unread schedule makes a strict reading fail;
/// - or harmless. Its remarks are quoted if they restrict a server.
///
/// In an export, the [ToolColumns] are harmless, and so is a column that is only unlikely to matter.
public final class ColumnReview implements RowObserver {
    static final Pattern FILLED_BY_PEOPLE =
            HeadingWords.beginning("annotation descr beschr note comment remark bemerk kommentar tags");

    private static final Pattern OF_WITNESSES = HeadingWords.beginning("quorum witness .*zeuge");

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
    private final Relations relations;
    private final PartnerCells partners;
    private final Optional<InstanceNames> instances;
    private final ScheduleQuestion schedule;
    private final int hosts;

    /// Those that are not read.
    private final List<PlacementColumn> placements;
    /// @param read the columns that have a meaning
    ColumnReview(
            Layout layout,
            Mapping mapping,
            int headerLine,
            Collection<Integer> read,
            ColumnChoices choices,
            Relations relations,
            InventoryFile inventory) {
        this.layout = layout;
        this.choices = choices;
        this.inventory = inventory;
        this.headerLine = headerLine;
        this.read = new HashSet<>(read);
        this.ofExport = !inventory.isTable();
        this.ofObjects = ofExport && layout.tool().isEmpty();
        this.relations = relations;
        this.instances = ofExport ? Optional.empty() : Optional.of(new InstanceNames(mapping, choices));
        Set<Integer> ofTool = ToolColumns.in(layout.header());
        this.partners = relations.partners();
        this.schedule = new ScheduleQuestion(
                layout, Stream.concat(read.stream(), ofTool.stream()).toList(), choices, inventory);
        this.placements = PlacementColumns.unread(layout, mapping, choices);
        this.hosts = mapping.index(ColumnUse.RUNS_ON);

        for (int index = 0; index < layout.header().size(); index++) {
            String heading = layout.header().get(index);
            Optional<ColumnUse> use = choices.takeUse(heading);
            boolean needsAll = use.filter(NEEDING_ALL_ROWS::contains).isPresent()
                    || PartnerColumns.isHeaded(heading)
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

    @Override
    public void row(String machine, Line line, GroupWindow slot) {
        instances.ifPresent(names -> names.row(line));
        for (ColumnCells column : columns) {
            column.add(line, machine, slot);
            if (inventory.selection().isOfLiveFleet()) {
                column.remember(line, machine);
            }
        }

        for (PlacementColumn placement : placements) {
            placement.row(machine, line);
        }
    }

    @Override
    public void window(Line line, WindowColumns.Reading reading) {
        schedule.check(line, reading);
    }

    /// For the first objects of a file, from which no window is read.
    void checkWindowsOfExport() {
        layout.sample().lines().forEach(line -> schedule.check(line, WindowColumns.NONE));
    }

    /// Asks the remaining questions.
    @Override
    public void finish() {
        instances.flatMap(InstanceNames::question).ifPresent(inventory::ask);
        columns.forEach(column -> inventory.columns().rows(column.heading(), column.allByCell()));
        read.addAll(relations.usedColumns());
        if (!ofObjects) {
            layout.ignoredHeadings(read, choices).forEach(inventory.tally()::unread);
        }

        List<ColumnCells> ofPartners = uses.keySet().stream()
                .filter(column -> isNotes(column) || uses.get(column) == ColumnUse.NEVER_TOGETHER)
                .toList();
        List<ColumnCells> ofOrder = uses.keySet().stream()
                .filter(column -> uses.get(column) == ColumnUse.ORDER)
                .toList();

        List<ColumnCells> open = new ArrayList<>(columns);
        open.removeAll(uses.keySet());
        open.removeAll(schedule.ask(columns, relations.windows().toList(), headerLine, this::notesToKeep));
        for (ColumnCells column : List.copyOf(open)) {
            question(column)
                    .filter(question -> !ofExport || question.proposal() == ColumnQuestion.Proposal.YES)
                    .ifPresent(question -> {
                        inventory.ask(question);
                        open.remove(column);
                    });
        }
        open.removeIf(column -> column.index() == hosts);
        for (PlacementColumn placement : placements) {
            boolean hasNoQuestion = open.removeIf(column -> column.index() == placement.index());
            if (hasNoQuestion && !read.contains(placement.index())) {
                PlacementColumns.ask(placement, layout, inventory);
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

    /// Ignoring a remark about a day must not lose the clusters that other remarks name.
    private Stream<String> notesToKeep(ColumnCells column) {
        return partners.ofText(column).isEmpty()
                ? Stream.empty()
                : Stream.of(uses.getOrDefault(column, ColumnUse.PARTNER_NOTES).of(column.heading()));
    }

    /// Whether the cell has its own warning.
    private boolean isReported(ColumnCells column, String cell) {
        return relations.exempts(column.index(), cell)
                || (!ofExport && UpdateResults.isResult(cell) && layout.index(UpdateColumns.KB_COLUMN) >= 0);
    }

    private boolean isStatusOfTool(ColumnCells column) {
        return layout.isReadByTool(column.index())
                && Headings.key(column.heading()).matches("(vm)?status");
    }

    private Optional<ColumnQuestion> aboutStates(ColumnCells column) {
        Predicate<String> kept = cell -> inventory.selection().keeps(StateColumns.entry(column, cell));
        Predicate<String> reported = cell -> isReported(column, cell);
        Optional<ColumnQuestion> state =
                column.isRead() ? Optional.empty() : StateColumns.question(column, kept, reported);
        if (state.isPresent() || !ofExport || is(column, Other.RING)) {
            return state;
        }
        Predicate<String> exempting = isStatusOfTool(column)
                ? StateCells::isWithoutPower
                : StateCells.exempts(StateColumns.exemptions(column.heading()));
        return StateColumns.aboutCells(column, exempting.and(kept.or(reported).negate()));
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
        Optional<ColumnQuestion> witness = aboutWitness(column);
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
        if (hasLabels(column) && !StateColumns.showsLifeCycle(column)) {
            return Optional.empty();
        }
        boolean noOrder = choices.isOff(Other.RING) && ColumnChoices.namesPatchGroups(column.heading());
        return SystemColumns.question(column, layout)
                .filter(unused -> !ofExport)
                .or(() -> state)
                .or(() -> OrderColumns.aboutNeeds(column, () -> new NeedCells(inventory, partners)))
                .or(() -> noOrder ? Optional.empty() : OrderColumns.question(column, partners, relations.order()));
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
                && relations.windows().anyMatch(window -> window.name() == null && window.zone() == null);
    }

    /// Columns that name clusters come first, and then a column is asked about only if it keeps further servers apart.
    private void askAboutPartners(List<ColumnCells> open) {
        Map<ColumnCells, List<Partners>> candidates = new LinkedHashMap<>();
        for (ColumnCells column : open) {
            String key = Headings.key(column.heading());
            // A plain table has such a column unread only if it is the hypervisor's, or the second of its kind.
            boolean skipped = ofExport
                    ? key.equals("cluster") && GuestClusters.isOfHosts(layout.sample(), choices)
                    : KnownHeadings.BY_HEADING.containsKey(key);
            boolean declined = PartnerColumns.isHeaded(column.heading()) && (choices.isOff(Other.CLUSTER) || skipped);
            boolean answered = choices.description(column.heading()).equals(Optional.of(ColumnUse.POOL));
            if (!declined && !answered && !column.isHeaded(HeadingWords.OF_PLACES)) {
                candidates.put(
                        column,
                        hasLabels(column) || namesPools(column)
                                ? partners.ofLabels(column, PartnerColumns.namesClusters(column))
                                : partners.ofText(column));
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
        ControllerColumns.question(unasked(open), inventory).ifPresent(inventory::ask);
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
                ControllerColumns.addedTo(example, column),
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
                    ? relations.order().notFollowed(column)
                    : Stream.concat(RemarkColumns.restricting(column, partners::namesServer), withoutPartner(column));
            cells.distinct().filter(cell -> !isReported(column, cell)).forEach(cell -> {
                String heading = quotes.size() == earlier ? column.heading() + " " : "";
                List<String> rows = isOrder ? relations.order().notFollowed(column, cell) : column.machines(cell);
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
                || (key.endsWith(ColumnUse.POOL.label()) && PartnerColumns.isHeaded(heading));
    }

    /// Hypervisors have pools too, but those contain nearly every server.
    private static boolean namesPools(ColumnCells column) {
        return mayNamePools(column.heading())
                && (PartnerColumns.isHeaded(column.heading()) || column.share(cell -> true) <= POOLED_SHARE_MAX)
                && !column.any(cell -> Boolean.TRUE.equals(ValueSpellings.flag(cell)));
    }

    private static boolean hasLabels(ColumnCells column) {
        return PartnerColumns.isHeaded(column.heading())
                || PartnerColumns.isMutual(column)
                || PartnerColumns.hasSides(column);
    }

    private boolean isNotes(ColumnCells column) {
        return uses.get(column) == ColumnUse.CLUSTER_NOTES || uses.get(column) == ColumnUse.PARTNER_NOTES;
    }

    private boolean is(ColumnCells column, Column meaning) {
        return layout.index(meaning) == column.index();
    }

    private Optional<ColumnQuestion> aboutWitness(ColumnCells column) {
        Predicate<String> describes = cell -> QuorumRecord.described(cell).isPresent();
        return column.isHeaded(OF_WITNESSES)
                        && column.any(describes)
                        && !inventory.nodesByCluster().isEmpty()
                ? Optional.of(column.question(
                        ColumnQuestion.Topic.WITNESS, column.examples(describes), ColumnUse.WITNESS.label(), true))
                : Optional.empty();
    }
}
