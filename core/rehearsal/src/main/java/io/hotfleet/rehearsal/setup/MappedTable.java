package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.apply.TableMapping.Outcome;
import io.hotfleet.domain.apply.TableMapping.Value;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.RowOutcomes;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.mapping.CellAnswers;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.MappedColumn;
import io.hotfleet.inventory.mapping.Meaning.Use;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.propose.SurveyedTable;
import io.hotfleet.inventory.read.PartnerCells;
import io.hotfleet.rehearsal.setup.ShownValues.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Shows a table's mapping, with examples of its cells and with what has become of its rows.
final class MappedTable {
    private static final int EXAMPLES = 3;
    private static final int CELL_CHARS_MAX = 200;
    private static final Set<Use> WITHOUT_EFFECT = Set.of(new Use(ColumnUse.IGNORE), new Use(ColumnUse.CONFIRM));

    /// The order in which rows are shown.
    private enum Urgency {
        DOUBTFUL_ROW,
        DOUBTFUL_VALUE,
        LEFT_OUT,
        READ
    }

    /// @param label empty if the column is not read
    private record Meaning(String label, Origin origin) {}

    private record Judged(
            SurveyedTable.Row row,
            Outcome outcome,
            @Nullable Message reason) {}

    private final SurveyedTable table;
    private final ShownValues known;
    private final RowOutcomes outcomes;
    private final Map<String, Message> doubts;
    private final List<Meaning> meanings = new ArrayList<>();
    private final List<List<String>> further = new ArrayList<>();

    /// For the columns whose values are listed, by their cell.
    private final Map<Integer, Map<String, Value>> values = new HashMap<>();

    private final Map<Urgency, List<Judged>> rows = new EnumMap<>(Urgency.class);
    private final int groups;
    private int doubtfulRows;
    private int leftOutRows;

    /// @param doubts by the choice that would leave their rows out, in any case
    MappedTable(SurveyedTable table, RowOutcomes outcomes, Map<String, Message> doubts) {
        this.doubts = doubts;
        this.table = table;
        this.known = new ShownValues(table);
        this.outcomes = outcomes;
        this.groups = table.mapping().index(Column.Other.RING);
        for (int index = 0; index < table.width(); index++) {
            List<Meaning> all = meanings(index);
            Meaning meaning = all.getFirst();
            further.add(all.stream()
                    .map(Meaning::label)
                    .distinct()
                    .skip(1)
                    .filter(label -> ColumnChoices.labels().contains(label))
                    .toList());
            meanings.add(meaning);
            Optional<Kind> kind = Kind.of(meaning.label());
            // Such an environment only separates the groups that are proposed, so any word will do.
            boolean onlyHeaded = kind.equals(Optional.of(Kind.ENVIRONMENT)) && meaning.origin() == Origin.KNOWN;
            if (kind.isPresent() && !onlyHeaded) {
                Map<String, Value> listed = new LinkedHashMap<>();
                for (String cell : table.values(index).keySet()) {
                    listed.put(cell, known.of(kind.get(), index, cell));
                }
                values.put(index, listed);
            }
        }
    }

    /// The meanings that have an effect. Answers about its cells come before a meaning that only qualifies.
    private List<Meaning> meanings(int index) {
        List<MappedColumn.Assigned> all = table.mapping().columns().get(index).meanings();
        List<Meaning> shown = new ArrayList<>();
        List<Meaning> details = new ArrayList<>();
        for (MappedColumn.Assigned assigned : all) {
            Meaning meaning = new Meaning(assigned.meaning().label(), assigned.origin());
            if (assigned.meaning() == Column.Other.CLUSTER) {
                shown.addAll(asClusters(index, meaning));
            } else if (!WITHOUT_EFFECT.contains(assigned.meaning())) {
                (assigned.meaning() instanceof Detail ? details : shown).add(meaning);
            }
        }
        if (shown.isEmpty()) {
            Origin unread = all.isEmpty() ? Origin.NONE : all.getFirst().origin();
            shown.add(asStates(index).or(() -> details.stream().findFirst()).orElse(new Meaning("", unread)));
        }
        return shown;
    }

    /// A cell that means `keep-apart` forms no failover cluster.
    private List<Meaning> asClusters(int index, Meaning cluster) {
        Map<Boolean, List<String>> byKeptApart = table.values(index).keySet().stream()
                .filter(PartnerCells::isLabel)
                .collect(Collectors.partitioningBy(
                        cell -> table.mapping().values().keepsApart(index, cell)));
        List<String> keptApart = byKeptApart.getOrDefault(true, List.of());
        if (keptApart.isEmpty()) {
            return List.of(cluster);
        }
        boolean guessed = keptApart.stream()
                .anyMatch(cell -> table.mapping().values().of(index, cell).origin() == Origin.GUESS);
        Origin origin = guessed ? Origin.GUESS : Origin.USER;
        Meaning apart = new Meaning(ColumnUse.NEVER_TOGETHER.label(), origin);
        return byKeptApart.getOrDefault(false, List.of()).isEmpty()
                ? List.of(apart)
                : List.of(new Meaning(cluster.label(), origin), apart);
    }

    /// A column is one of states if its cells keep rows or leave them out.
    private Optional<Meaning> asStates(int index) {
        return table.values(index).keySet().stream()
                .map(cell -> known.of(Kind.STATE, index, cell))
                .filter(value -> value.meaning().equals(TableAnswers.LEAVE_OUT)
                        || value.origin() == Origin.USER
                        || value.origin() == Origin.GUESS)
                .findFirst()
                .map(value -> new Meaning(ColumnUse.STATE.label(), value.origin()));
    }

    /// Whether a row beyond the first ones may have to be shown or counted.
    boolean needsAllRows() {
        return table.rowCount() > SurveyedTable.ROWS_MAX
                && (!doubts.isEmpty() || outcomes.leavesOutRows() || hasDoubtfulValues());
    }

    private boolean hasDoubtfulValues() {
        return values.values().stream()
                .flatMap(column -> column.values().stream())
                .anyMatch(Value::doubtful);
    }

    void add(SurveyedTable.Row row) {
        Judged judged = judge(row);
        Urgency urgency =
                switch (judged.outcome()) {
                    case DOUBTFUL -> Urgency.DOUBTFUL_ROW;
                    case LEFT_OUT -> Urgency.LEFT_OUT;
                    case READ -> doubtfulCells(row.line()).isEmpty() ? Urgency.READ : Urgency.DOUBTFUL_VALUE;
                };
        doubtfulRows += judged.outcome() == Outcome.DOUBTFUL ? 1 : 0;
        leftOutRows += judged.outcome() == Outcome.LEFT_OUT ? 1 : 0;
        List<Judged> alike = rows.computeIfAbsent(urgency, unused -> new ArrayList<>());
        if (alike.size() < SurveyedTable.ROWS_MAX) {
            alike.add(judged);
        }
    }

    private Judged judge(SurveyedTable.Row row) {
        Line line = row.line();
        for (int index : values.keySet()) {
            Value value = value(index, line);
            // A clone that is switched off has the name of a machine that stays in the fleet.
            if (value != null
                    && value.meaning().equals(TableAnswers.LEAVE_OUT)
                    && StateCells.isOutOfService(value.text())) {
                String cell = CellAnswers.named(table.heading(index), value.text());
                return new Judged(row, Outcome.LEFT_OUT, SetupText.CELL_LEFT_OUT.of(cell));
            }
        }
        Optional<Message> doubt = Optional.ofNullable(doubts.get(TableChoices.MACHINE + row.machine()))
                .or(() -> doubtAboutGroup(line.cell(groups)));
        if (doubt.isPresent()) {
            values.keySet().forEach(index -> doubtIfNotUnderstood(index, line));
            return new Judged(row, Outcome.DOUBTFUL, doubt.get());
        }
        return outcomes.omission(line.number(), row.machine())
                .map(reason -> new Judged(row, Outcome.LEFT_OUT, reason))
                .orElseGet(() -> new Judged(row, Outcome.READ, null));
    }

    private Optional<Message> doubtAboutGroup(String group) {
        return Optional.ofNullable(doubts.get(TableChoices.GROUP + group));
    }

    private void doubtIfNotUnderstood(int index, Line line) {
        Value value = value(index, line);
        if (value == null || meanings.get(index).label().equals(ColumnUse.STATE.label())) {
            return;
        }
        boolean isNewGroup = index == groups && doubtAboutGroup(value.text()).isPresent();
        boolean completedElsewhere = meanings.get(index).label().equals(Column.PRODUCT.label())
                && SystemName.of(value.text()) instanceof SystemName.Vague
                && table.hasVersions();
        if ((value.meaning().isEmpty() && !completedElsewhere) || isNewGroup) {
            values.getOrDefault(index, new HashMap<>())
                    .put(value.text(), new Value(value.text(), value.rows(), "", Origin.NONE, true));
        }
    }

    private @Nullable Value value(int index, Line line) {
        return values.getOrDefault(index, Map.of()).get(line.cell(index));
    }

    private List<Integer> doubtfulCells(Line line) {
        List<Integer> doubtful = new ArrayList<>(0);
        for (int index : values.keySet()) {
            Value value = value(index, line);
            if (value != null && value.doubtful()) {
                doubtful.add(index);
            }
        }
        return doubtful;
    }

    /// Call it after the last row.
    TableMapping.Table build() {
        return new TableMapping.Table(
                table.name(),
                table.headerRow(),
                table.top().stream()
                        .map(line ->
                                new TableMapping.Row(line.number(), cells(line), "", Outcome.READ, null, List.of()))
                        .toList(),
                IntStream.range(0, table.width()).mapToObj(this::column).toList(),
                table.rowCount(),
                doubtfulRows,
                leftOutRows,
                outcomes.repeated(),
                rows.values().stream()
                        .flatMap(List::stream)
                        .limit(SurveyedTable.ROWS_MAX)
                        .map(this::row)
                        .toList());
    }

    private TableMapping.Column column(int index) {
        Meaning meaning = meanings.get(index);
        List<Value> listed = values.getOrDefault(index, Map.of()).values().stream()
                .map(value -> value.meaning().isEmpty() && !value.doubtful() ? asRead(meaning, value) : value)
                .sorted(Comparator.comparing(value -> !value.doubtful()))
                .limit(SurveyedTable.VALUES_MAX)
                .toList();
        return new TableMapping.Column(
                table.heading(index),
                meaning.label(),
                meaning.origin(),
                table.values(index).keySet().stream()
                        .limit(EXAMPLES)
                        .map(MappedTable::shortened)
                        .toList(),
                listed,
                Kind.of(meaning.label())
                        .map(kind -> ShownValues.offered(kind, listed))
                        .orElse(List.of()),
                further.get(index));
    }

    /// A value that says too little alone, but whose rows were read: a remark among states, or a window that other
    /// columns complete.
    private static Value asRead(Meaning column, Value value) {
        boolean ofStates = column.label().equals(ColumnUse.STATE.label());
        return new Value(value.text(), value.rows(), ofStates ? TableAnswers.KEEP : value.text(), Origin.KNOWN, false);
    }

    private TableMapping.Row row(Judged judged) {
        Line line = judged.row().line();
        return new TableMapping.Row(
                line.number(),
                cells(line),
                shortened(judged.row().machine()),
                judged.outcome(),
                judged.reason(),
                doubtfulCells(line).stream().sorted().toList());
    }

    private List<String> cells(Line line) {
        return IntStream.range(0, table.width())
                .mapToObj(index -> shortened(line.cell(index)))
                .toList();
    }

    private static String shortened(String cell) {
        return cell.length() <= CELL_CHARS_MAX ? cell : cell.substring(0, CELL_CHARS_MAX);
    }
}
