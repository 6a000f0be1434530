package io.hotfleet.inventory.propose;

import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.MappedColumn;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Meaning;
import io.hotfleet.inventory.mapping.Meaning.ExportField;
import io.hotfleet.inventory.mapping.Meaning.Use;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.mapping.ToolExport;
import io.hotfleet.inventory.mapping.ValueMapping;
import io.hotfleet.inventory.merge.IdentityCells;
import io.hotfleet.inventory.read.GroupWindow;
import io.hotfleet.inventory.read.PartnerCells;
import io.hotfleet.inventory.read.ToolRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Puts everything that is decided about a table into its [Mapping]: the columns of its [Layout], the user's other
/// answers, and the columns that qualify them.
final class Mapper {
    private static final Set<ColumnUse> OF_ONE_COLUMN =
            EnumSet.of(ColumnUse.WITNESS, ColumnUse.DOMAIN, ColumnUse.RUNS_ON, ColumnUse.SITE, ColumnUse.RACK);

    private final Layout layout;
    private final ColumnChoices choices;
    private final List<String> header;
    private final List<List<MappedColumn.Assigned>> meanings = new ArrayList<>();
    private final List<Set<Notation>> notations = new ArrayList<>();
    private final Set<Mapping.Shape> shape = EnumSet.noneOf(Mapping.Shape.class);

    /// The origin of what a heading says.
    private final Origin headed;

    /// Maps the names, the facts and the schedule.
    ///
    /// @param file the name of the table's file, with that of its sheet
    Mapper(Layout layout, ColumnChoices choices, String file) {
        this.layout = layout;
        this.choices = choices;
        this.header = layout.header();
        this.headed = layout.tool().isPresent() ? Origin.EXPORT : Origin.KNOWN;
        for (int index = 0; index < header.size(); index++) {
            meanings.add(new ArrayList<>());
            notations.add(EnumSet.noneOf(Notation.class));
        }
        Column.all().reversed().forEach(this::mapColumn);
        layout.tool().ifPresent(this::mapExport);
        mapInstances();
        for (int index = 0; index < header.size(); index++) {
            for (Detail state : UpdateColumns.states(layout, index).toList()) {
                assign(index, state, Origin.KNOWN);
            }
        }
        if (UpdateColumns.listsUpdates(layout, file)) {
            shape.add(Mapping.Shape.LISTS_UPDATES);
        }
        if (layout.listsOtherThings()) {
            shape.add(Mapping.Shape.MACHINES_REPEAT);
        }
    }

    private void mapColumn(Column column) {
        int index = layout.index(column);
        if (index < 0) {
            return;
        }
        String heading = header.get(index);
        Origin unanswered = layout.isGuessed(column) ? Origin.GUESS : headed;
        boolean answered = layout.isChosen(column) || choices.use(heading).isPresent();
        assign(index, column, answered ? Origin.USER : unanswered);
        notations.get(index).addAll(WindowHeadings.notation(column, heading));
        if (column.label().equals(Fact.FIRMWARE.json()) && heading.equalsIgnoreCase(column.label())) {
            note(index, Notation.OWN_TERMS);
        }
    }

    private void mapExport(ToolExport tool) {
        List<String> keys = layout.sample().writtenKeys();
        for (int index = 0; index < header.size(); index++) {
            if (layout.isReadByTool(index)) {
                assign(index, new ExportField(keys.get(index), index == layout.systems()), Origin.EXPORT);
            }
        }
        if (layout.isNameChosen()) {
            note(layout.index(Other.NAME), Notation.CHOSEN_NAMES);
        }
        if (tool == ToolExport.RVTOOLS) {
            assign(keys.indexOf("cluster"), Detail.VSPHERE_CLUSTER, Origin.EXPORT);
        }
    }

    private void mapInstances() {
        int names = layout.index(Other.NAME);
        if (names < 0) {
            return;
        }
        Optional<ColumnUse> use = choices.use(header.get(names));
        if (use.equals(Optional.of(ColumnUse.INSTANCE))) {
            assign(names, new Use(ColumnUse.INSTANCE), Origin.USER);
        } else if (use.isEmpty()
                && InstanceNames.listsInstances(
                        header, layout.sample().values(names).toList())) {
            assign(names, new Use(ColumnUse.INSTANCE), Origin.GUESS);
        }
    }

    /// Adds a further column of systems, if a row needs it.
    Mapper withFurtherSystems(NamedRows rows) {
        int further = layout.otherSystems();
        boolean ofRvTools = layout.tool().equals(Optional.of(ToolExport.RVTOOLS));
        if (further < 0 || (layout.tool().isPresent() && !ofRvTools)) {
            return this;
        }
        Set<String> labels = new HashSet<>();
        rows.forEach((machine, line) -> {
            labels.add(line.cell(layout.systems()));
            labels.add(ofRvTools ? line.cell(layout.systems()) : line.cell(layout.index(Layout.BUILD)));
        });
        Predicate<String> open =
                ofRvTools ? label -> ToolRows.isOpen(label, SystemName.of(label)) : SystemName::isOpenLabel;
        if (labels.stream().anyMatch(open)) {
            assign(further, Detail.FURTHER_SYSTEM, Origin.GUESS);
        }
        return this;
    }

    /// Adds what only a table that a person keeps can say: results of updates, and cells that exempt their rows.
    Mapper ofPerson(boolean canShift) {
        UpdateColumns.ofMachines(layout).ifPresent(results -> {
            assign(results.kb(), Detail.ATTEMPTED_UPDATE, Origin.GUESS);
            results.states().forEach(index -> assign(index, Detail.UPDATE_RESULT, Origin.GUESS));
        });
        int groups = layout.groupIndex(choices);
        layout.unread()
                .filter(index -> index != groups)
                .forEach(index -> note(index, StateColumns.exemptions(header.get(index))));
        if (canShift) {
            shape.add(Mapping.Shape.CAN_SHIFT);
        }
        return this;
    }

    /// Adds the columns that relate servers to each other.
    ///
    /// @param otherMachines those of the same file that are not among the rows
    Mapper withRelations(NamedRows rows, Supplier<Stream<String>> otherMachines) {
        note(layout.groupIndex(choices), Notation.PATCH_GROUPS);
        for (int index = 0; index < header.size(); index++) {
            mapUses(index);
        }
        mapLikelyDomains();
        mapHosts(rows, otherMachines);
        if (has(ColumnUse.RACK) && !has(ColumnUse.SITE)) {
            assign(PlacementColumns.find(Placement.Kind.SITE, layout, choices), Detail.SITE_OF_RACK, headed);
        }
        int replicationMode = PlacementColumns.replicationMode(layout);
        if (replicationMode >= 0) {
            assign(replicationMode, Detail.REPLICATION_MODE, headed);
            assign(layout.sample().writtenKeys().indexOf("state"), Detail.REPLICA_STATE, headed);
        }
        mapOrders(rows, otherMachines);
        noteIdentities();
        return this;
    }

    /// Any answer about a column, even to ignore it, says that it does not tell servers apart.
    private void noteIdentities() {
        if (shape.contains(Mapping.Shape.MACHINES_REPEAT) || has(ColumnUse.INSTANCE)) {
            return;
        }
        int hosts = PlacementColumns.find(Placement.Kind.RUNS_ON, layout, choices);
        if (hosts >= 0 && !PlacementColumns.namesActiveNodes(layout, hosts)) {
            note(hosts, Notation.HOSTS);
        }
        Set<Integer> ofTool = ToolColumns.in(header);
        for (int index = 0; index < header.size(); index++) {
            if (index == hosts
                    || !meanings.get(index).isEmpty()
                    || ofTool.contains(index)
                    || header.get(index).isEmpty()) {
                continue;
            }
            if (layout.sample().most(index, IdentityCells::hasAddress)) {
                note(index, Notation.ADDRESSES);
            } else if (layout.sample().most(index, IdentityCells::isDottedName)) {
                note(index, Notation.DOTTED_NAMES);
            }
        }
    }

    private void mapUses(int index) {
        String heading = header.get(index);
        Predicate<ColumnUse> isFree = use -> !OF_ONE_COLUMN.contains(use) || !has(use);
        choices.use(heading)
                .filter(use -> use != ColumnUse.INSTANCE)
                .filter(isFree)
                .ifPresent(use -> assign(index, new Use(use), Origin.USER));
        Origin described = choices.description(heading).isPresent() ? Origin.USER : Origin.KNOWN;
        choices.descriptionOrOwnName(heading).filter(isFree).ifPresent(use -> assign(index, new Use(use), described));
        if (ControllerColumns.isOfOtherServer(heading)) {
            note(index, Notation.OF_OTHER_SERVER);
        }
    }

    private void mapLikelyDomains() {
        for (int index = header.size() - 1; index >= 0 && !has(ColumnUse.DOMAIN); index--) {
            String heading = header.get(index);
            if (Headings.key(heading).equals(ColumnUse.DOMAIN.label())
                    && choices.description(heading).isEmpty()
                    && choices.use(heading).isEmpty()) {
                assign(index, Detail.LIKELY_DOMAIN, Origin.KNOWN);
                return;
            }
        }
    }

    private void mapHosts(NamedRows rows, Supplier<Stream<String>> otherMachines) {
        int hosts = PlacementColumns.find(Placement.Kind.RUNS_ON, layout, choices);
        Stream<String> ofFleet = choices.selection().policy().allPlacements().stream()
                .map(Placement::host)
                .filter(Objects::nonNull);
        if (hosts >= 0
                && !has(ColumnUse.RUNS_ON)
                && PlacementColumns.provesHosts(layout, hosts, rows, Stream.concat(ofFleet, otherMachines.get()))) {
            assign(hosts, new Use(ColumnUse.RUNS_ON), headed);
            if (PlacementColumns.namesActiveNodes(layout, hosts)) {
                note(hosts, Notation.ACTIVE_NODE);
            }
        }
        if (has(ColumnUse.RUNS_ON)) {
            assign(PlacementColumns.clustered(layout), Detail.GUEST_CLUSTERED, headed);
            assign(PlacementColumns.power(layout), Detail.GUEST_POWER, headed);
        }
    }

    private void mapOrders(NamedRows rows, Supplier<Stream<String>> otherMachines) {
        IntStream.range(0, header.size())
                .filter(index -> has(index, ColumnUse.NEEDS))
                .filter(index -> OrderColumns.isReversed(new ColumnCells(index, header.get(index), false, false)))
                .forEach(index -> note(index, Notation.REVERSED));
        List<ColumnCells> orders = IntStream.range(0, header.size())
                .filter(index -> has(index, ColumnUse.ORDER))
                .mapToObj(index -> new ColumnCells(index, header.get(index), false, true))
                .toList();
        if (orders.isEmpty()) {
            return;
        }
        List<String> machines = otherMachines.get().collect(Collectors.toCollection(ArrayList::new));
        rows.forEach((machine, line) -> {
            machines.add(machine);
            orders.forEach(column -> column.add(line, machine, GroupWindow.ANY));
        });
        PartnerCells names = new PartnerCells(machines::stream);
        for (ColumnCells column : orders) {
            if (OrderColumns.namesServers(column, names)) {
                note(column.index(), Notation.SERVER_NAMES);
            }
            if (OrderColumns.isReversed(column)) {
                note(column.index(), Notation.REVERSED);
            }
        }
    }

    private boolean has(ColumnUse use) {
        return IntStream.range(0, header.size()).anyMatch(index -> has(index, use));
    }

    private boolean has(int index, ColumnUse use) {
        return meanings.get(index).stream().anyMatch(one -> one.meaning().equals(new Use(use)));
    }

    /// @param index -1 if the table lacks the column
    private void assign(int index, Meaning meaning, Origin origin) {
        if (index >= 0) {
            Origin author = choices.author(heading(index), meaning).orElse(origin);
            meanings.get(index).add(new MappedColumn.Assigned(meaning, author));
        }
    }

    private void note(int index, Notation notation) {
        if (index >= 0) {
            notations.get(index).add(notation);
        }
    }

    private String heading(int index) {
        return header.get(index).isEmpty() ? HeaderRow.unnamed(index) : header.get(index);
    }

    Mapping mapping() {
        List<MappedColumn> columns = new ArrayList<>();
        for (int index = 0; index < header.size(); index++) {
            boolean hasTimes = layout.indexes().containsValue(index);
            columns.add(new MappedColumn(
                    header.get(index),
                    meanings.get(index).stream()
                            .sorted(Comparator.comparingInt(this::rank))
                            .toList(),
                    Set.copyOf(notations.get(index)),
                    hasTimes ? WindowHeadings.zoneOf(header.get(index)) : ""));
        }
        ValueMapping values =
                new ValueMapping(columns, layout.answers(), choices.selection(), edit -> choices.author(edit)
                        .orElse(Origin.USER));
        return new Mapping(columns, layout.tool(), shape, values);
    }

    /// An environment that also makes the rings is first of all an environment.
    private int rank(MappedColumn.Assigned assigned) {
        return switch (assigned.meaning()) {
            case Use(ColumnUse use) when use.onlyDescribes() -> assigned.origin() == Origin.KNOWN ? 4 : 0;
            case Column unused -> 1;
            case Use unused -> 2;
            case ExportField unused -> 3;
            case Detail unused -> 5;
        };
    }
}
