package io.hotfleet.inventory.propose;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WindowText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.propose.ScheduleCells.Evidence;
import io.hotfleet.inventory.propose.ScheduleCells.Part;
import io.hotfleet.inventory.read.WindowCells;
import io.hotfleet.inventory.read.WindowColumns;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Asks about the unread columns that may restrict a window. Ignoring one would restart servers outside their agreed
/// hours, so a strict reading fails until the question is answered.
///
/// The parts of a schedule share one question, and their meanings are offered only if the first rows can be read with
/// them. Hours of use, forbidden hours and a second window each have their own, and are never proposed as the window.
final class ScheduleQuestion {

    private static final LocalTime MORNING = LocalTime.of(8, 0);
    private static final LocalTime EVENING = LocalTime.of(18, 0);

    private final Layout layout;
    private final ColumnChoices choices;
    private final InventoryFile inventory;
    private final WindowHeadings headings;
    private final int[] suspects;

    /// False for JSON objects, from which no window is read.
    private final boolean canMap;
    /// The columns of which only the heading suggests a window.
    private final Set<Integer> named = new TreeSet<>();
    /// By column, the first line whose cell restricts that row's window.
    private final NavigableMap<Integer, Integer> restricting = new TreeMap<>();

    ScheduleQuestion(Layout layout, Collection<Integer> read, ColumnChoices choices, InventoryFile inventory) {
        this.layout = layout;
        this.choices = choices;
        this.inventory = inventory;
        this.canMap = inventory.isTable() || layout.tool().isPresent();
        this.headings =
                canMap ? layout.windowHeadings() : new WindowHeadings(layout.header(), layout.sample(), choices);
        this.suspects = headings.suspects(IntStream.range(0, layout.header().size())
                        .filter(index -> !read.contains(index) || isOnlyGroup(index)))
                .toArray();
    }

    /// A patch group such as "Week 3" may complete the window beside it.
    private boolean isOnlyGroup(int index) {
        return index == layout.index(Other.RING)
                && Collections.frequency(layout.indexes().values(), index) == 1;
    }

    void check(Line line, WindowColumns.Reading reading) {
        // Only the first rows can make an export fail. Later ones still raise a question.
        if (!inventory.isTable()
                && line.number() > layout.sample().lines().getLast().number()) {
            return;
        }
        for (int index : suspects) {
            String cell = line.cell(index);
            boolean ofGroup = canMap && index == layout.index(Other.RING);
            if (restricting.containsKey(index) || saysNothing(index, cell) || (ofGroup && reading.window() == null)) {
                continue;
            }
            boolean isNamed = !ofGroup && headings.namesWindow(index);
            if (isNamed ? statesSchedule(index, cell) : narrows(cell, reading.window(), reading.daysAssumed())) {
                restricting.put(index, line.number());
            } else if (isNamed) {
                named.add(index);
            }
        }
    }

    /// Configuration Manager also exports the windows that are disabled.
    private boolean saysNothing(int index, String cell) {
        return cell.isEmpty()
                || PlainText.isDash(cell)
                || (layout.sample().keys().get(index).equals("isenabled")
                        && Boolean.TRUE.equals(ValueSpellings.flag(cell)));
    }

    /// Returns the columns that it has asked about.
    ///
    /// @param windows those that were read
    /// @param kept the choices that must accompany a no for this column
    List<ColumnCells> ask(
            List<ColumnCells> columns,
            List<Window> windows,
            int headerLine,
            Function<ColumnCells, Stream<String>> kept) {
        named.removeAll(restricting.keySet());
        named.forEach(index -> inventory.note(Diagnostic.of(
                DiagnosticCode.WINDOW_COLUMN_UNREAD, layout.header().get(index))));
        List<Part> all = parts(columns, windows);
        boolean refused = !restricting.isEmpty() || (windows.isEmpty() && isSchedule(all));
        if (refused) {
            int index = restricting.isEmpty() ? all.getFirst().column().index() : restricting.firstKey();
            Location place = new Location(
                    inventory.name(),
                    restricting.getOrDefault(index, headerLine),
                    layout.header().get(index));
            boolean numbered =
                    columns.stream().anyMatch(column -> column.index() == index && ScheduleCells.numbersDays(column));
            Message unread = WindowText.PART_UNREAD.of();
            inventory.columns().refuse(place.invalid(numbered ? WindowText.DAYS_NUMBERED.of(unread) : unread));
        }
        List<ColumnCells> apart = otherHours(all, !windows.isEmpty());
        List<Part> parts = apart.isEmpty()
                ? all
                : parts(
                        columns.stream()
                                .filter(column -> !apart.contains(column))
                                .toList(),
                        windows);
        List<ColumnCells> joined = parts.stream().map(Part::column).toList();
        if (!parts.isEmpty()) {
            of(parts, refused, declined(joined, kept))
                    .map(question -> question.yes().isEmpty()
                            ? withoutLabels(question, joined, windows, kept).orElse(question)
                            : question)
                    .ifPresent(inventory::ask);
        }
        for (ColumnCells column : apart) {
            boolean harmless = ScheduleCells.isOfUse(column)
                    && !column.isHeaded(ScheduleCells.FORBIDDING)
                    && (!windows.isEmpty() || isSchedule(parts) || column.isHeaded(ScheduleCells.OF_USE));
            inventory.ask(new ColumnQuestion(
                    Topic.OTHER_HOURS,
                    List.of(column.heading()),
                    example(column),
                    canMap ? List.of(Other.WINDOW.label() + "=" + column.heading()) : List.of(),
                    declined(List.of(column), kept),
                    harmless ? Proposal.NO : Proposal.NONE));
        }
        return Stream.concat(joined.stream(), apart.stream()).toList();
    }

    /// A label such as `web-sun-3am` cannot be read. It is proposed to be ignored if the other columns give the
    /// windows that it names. A sentence that mentions a day is not part of the proposal, and is quoted once the
    /// windows are read.
    private Optional<ColumnQuestion> withoutLabels(
            ColumnQuestion unreadable,
            List<ColumnCells> columns,
            List<Window> windows,
            Function<ColumnCells, Stream<String>> kept) {
        List<ColumnCells> labels = columns.stream()
                .filter(column -> ScheduleLabels.fill(column) || isRemark(column))
                .toList();
        if (labels.isEmpty()) {
            return Optional.empty();
        }
        List<Part> rest = parts(
                columns.stream().filter(column -> !labels.contains(column)).toList(), windows);
        Map<String, Window> read = windowsWith(rest);
        List<ColumnCells> names = labels.stream()
                .filter(column -> ScheduleLabels.fill(column) && (rest.isEmpty() || !isRemark(column)))
                .toList();
        boolean repeated = layout.sample().lines().stream()
                .allMatch(
                        line -> ScheduleLabels.onlyRepeat(names, line, read.get(line.cell(layout.index(Other.NAME)))));
        if (read.isEmpty() || !repeated || (rest.isEmpty() && !names.equals(labels))) {
            return Optional.empty();
        }
        if (rest.isEmpty()) {
            return Optional.of(new ColumnQuestion(
                    Topic.WINDOW,
                    unreadable.headings(),
                    unreadable.example(),
                    List.of(),
                    unreadable.no(),
                    Proposal.NO));
        }
        List<String> yes = Stream.concat(mappings(rest).stream(), declined(names, kept).stream())
                .toList();
        return of(rest, true, unreadable.no())
                .filter(question -> !question.yes().isEmpty())
                .map(question -> new ColumnQuestion(
                        Topic.WINDOW,
                        unreadable.headings(),
                        question.example(),
                        yes,
                        unreadable.no(),
                        question.proposal()));
    }

    private List<Part> parts(List<ColumnCells> columns, List<Window> windows) {
        Predicate<ColumnCells> open = column -> !column.isRead()
                && choices.use(column.heading()).isEmpty()
                && layout.windowHeadings().mayBePart(column.index());
        List<Part> parts = new ArrayList<>(ScheduleCells.parts(
                columns.stream().filter(open.or(this::restricts)).toList(),
                layout,
                windows.stream().filter(window -> window.name() == null).toList()));
        // Among the many numbers and times of an export, hints count only beside a schedule.
        boolean hasSchedule = !restricting.isEmpty()
                || !windows.isEmpty()
                || parts.stream().anyMatch(part -> part.evidence() == Evidence.SCHEDULE);
        parts.removeIf(part -> !inventory.isTable()
                && part.evidence() != Evidence.SCHEDULE
                && (!canMap || !hasSchedule || part.evidence() == Evidence.GUESS));
        for (ColumnCells column : columns) {
            if (restricts(column)
                    && parts.stream().noneMatch(part -> part.column().equals(column))) {
                parts.add(new Part(column, null, Evidence.SCHEDULE));
            }
        }
        return parts;
    }

    private List<ColumnCells> otherHours(List<Part> parts, boolean hasWindows) {
        List<ColumnCells> columns = parts.stream()
                .map(Part::column)
                .filter(column -> !column.isRead())
                .toList();
        Predicate<ColumnCells> closed =
                column -> column.isHeaded(ScheduleCells.FORBIDDING) || ScheduleCells.isOfUse(column);
        List<ColumnCells> whole = columns.stream()
                .filter(closed.negate())
                .filter(column -> column.most(cell -> WindowCells.parsed(cell).isPresent()))
                .toList();
        boolean rivals = whole.size() > 1 || (hasWindows && layout.index(Other.WINDOW) >= 0);
        return columns.stream()
                .filter(closed.or(column -> rivals && whole.contains(column)))
                .toList();
    }

    private List<String> declined(List<ColumnCells> columns, Function<ColumnCells, Stream<String>> kept) {
        Stream<String> ended = columns.stream()
                .map(column -> restricts(column) ? ColumnUse.IGNORE.of(column.heading()) : column.declined());
        return Stream.concat(ended, columns.stream().flatMap(kept)).toList();
    }

    private boolean isRemark(ColumnCells column) {
        return ScheduleLabels.onlyMentionsDays(column) && !restricts(column);
    }

    private boolean restricts(ColumnCells column) {
        return restricting.containsKey(column.index());
    }

    /// Whether the parts are a schedule by themselves.
    private static boolean isSchedule(List<Part> parts) {
        return parts.stream().anyMatch(part -> part.evidence() == Evidence.SCHEDULE)
                || (parts.size() > 1 && parts.stream().anyMatch(part -> part.meaning() == Other.WINDOW_START));
    }

    /// Empty if the parts only repeat the windows that are read.
    ///
    /// @param refused whether the table cannot be planned without an answer
    /// @param no the choices that leave the windows as they are
    private Optional<ColumnQuestion> of(List<Part> parts, boolean refused, List<String> no) {
        Map<String, Window> before = windows(layout);
        Map<String, Window> after = windowsWith(parts);
        boolean readable = !after.isEmpty() && after.size() * 2 >= before.size();
        boolean weak = parts.stream().allMatch(part -> part.evidence().compareTo(Evidence.COMPLEMENT) <= 0);
        boolean guessed = parts.stream().anyMatch(part -> part.evidence() == Evidence.GUESS);
        if (!refused && readable && after.equals(before)) {
            return Optional.empty();
        }
        String example = after.entrySet().stream()
                .filter(row -> readable)
                .max(Comparator.comparing(row -> !row.getValue().equals(before.get(row.getKey()))))
                .map(row -> "%s (%s)".formatted(row.getValue().text(), ColumnCells.shortened(row.getKey())))
                .orElseGet(() -> ColumnCells.listed(parts.stream().map(part -> example(part.column())), "; "));
        Proposal proposal = Proposal.NONE;
        if (readable
                && !guessed
                && !(example.startsWith("daily")
                        && after.values().stream().anyMatch(ScheduleQuestion::mayBeHoursOfUse))) {
            proposal = Proposal.YES;
        } else if (weak && !refused) {
            proposal = Proposal.NO;
        }
        return Optional.of(new ColumnQuestion(
                Topic.WINDOW,
                parts.stream().map(part -> part.column().heading()).toList(),
                example,
                readable ? mappings(parts) : List.of(),
                no,
                proposal));
    }

    private static boolean mayBeHoursOfUse(Window window) {
        return window.text().startsWith("daily")
                && window.resolve().rules().stream()
                        .anyMatch(rule -> rule.start().isBefore(EVENING)
                                && rule.start().toSecondOfDay() + rule.minutes() * 60 > MORNING.toSecondOfDay());
    }

    private static List<String> mappings(List<Part> parts) {
        return parts.stream()
                .flatMap(part -> Stream.ofNullable(part.meaning())
                        .map(meaning -> meaning.label() + "=" + part.column().heading()))
                .toList();
    }

    /// Those of the first rows; empty if a part has no meaning.
    private Map<String, Window> windowsWith(List<Part> parts) {
        List<String> mappings = mappings(parts);
        boolean possible = canMap
                && mappings.size() == parts.size()
                && choices.edits().size() + mappings.size() <= ColumnChoices.CHOICES_MAX;
        return possible ? windows(layout.with(choices.with(mappings))) : Map.of();
    }

    private static String example(ColumnCells column) {
        return column.values().stream()
                .max(Comparator.comparing(cell -> WindowCells.DAY.matcher(cell).find()))
                .map(column::example)
                .orElse(column.heading());
    }

    private Map<String, Window> windows(Layout tried) {
        WindowColumns columns =
                new WindowColumns(new Mapper(tried, choices, inventory.name()).mapping(), inventory.forTrial());
        Map<String, Window> windows = new LinkedHashMap<>();
        for (Line line : layout.sample().lines()) {
            String machine = line.cell(layout.index(Other.NAME));
            Window window = columns.read(machine, line).window();
            if (window != null && window.name() == null) {
                windows.put(machine, window);
            }
        }
        return windows;
    }

    /// A zone alone is a fact about the server, and a date under "Start time" or "Update time" usually a past event.
    private boolean statesSchedule(int index, String cell) {
        String key = Headings.key(layout.header().get(index));
        return !key.matches("timezone|zeitzone")
                && (key.matches(".*(window|fenster|maint|wartung|schedule).*")
                        || !WindowCells.DATE.matcher(cell).find());
    }

    private static boolean narrows(String cell, @Nullable Window window, boolean daysAssumed) {
        boolean hasDay = WindowCells.DAY.matcher(cell).find();
        boolean someWeeks = WindowCells.SOME_WEEKS.matcher(cell).find();
        if (window == null) {
            return someWeeks || (hasDay && WindowCells.TIMES.matcher(cell).find());
        }
        return window.name() == null
                && ((hasDay && daysAssumed)
                        || (window.zone() == null
                                && WindowCells.ZONE.matcher(cell).find())
                        || (someWeeks && !window.resolve().isMonthly()));
    }
}
