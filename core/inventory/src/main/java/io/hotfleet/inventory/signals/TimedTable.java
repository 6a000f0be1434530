package io.hotfleet.inventory.signals;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.CsvReader;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Separators;
import io.hotfleet.inventory.grid.OpenSource;
import io.hotfleet.inventory.workbook.Workbook;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// A table whose rows each have a time: CSV, compressed CSV or a worksheet.
final class TimedTable {
    private static final int TITLE_ROWS_MAX = 50;
    private static final int SAMPLE_ROWS = 12;
    private static final int COLUMNS_MAX = 100_000;
    private static final String RAW = "raw";

    /// Beside a host, "name" is that of a counter.
    private static final List<String> MACHINE = Stream.of(
                    List.of("machine"),
                    Headings.MACHINE.subList(1, Headings.MACHINE.size()),
                    words("fulldomainname resourcename resource resourceid entity instance name"))
            .flatMap(List::stream)
            .toList();

    private static final List<String> DATE = List.of("date", "datum");
    private static final List<String> TIME = Headings.TIME;
    private static final Pattern TIME_REMARK = Pattern.compile("(?i)\\[.*]|\\((?!raw).*\\)|(utc|gmt)[-+:0-9]*$|^utc");
    private static final Pattern TEXT = Pattern.compile("[^0-9]*\\p{L}.*");
    private static final List<String> ROLE = List.of("role", "roles", "rolle", "rollen");
    private static final List<String> CLUSTER = List.of("cluster", "clustername");
    private static final Set<String> ROW_NUMBER = Set.of("", "id", "nr", "no", "index", "row", "unnamed0");
    private static final Pattern TOTAL = Pattern.compile(
            "(grand|sub)?total|(sums?|summen?|averages?|mittelwerte?|durchschnitte?)((of|von)[0-9].*)?|gesamt.*");

    private final String file;
    private final Cells cells;
    private final Cells.Line header;

    private final List<String> keys;
    private final List<String> meanings;
    private final Deque<Cells.Line> ahead;
    private final List<Cells.Line> sample;
    private final int machine;
    private final int time;
    private final int date;
    private final int role;
    private final int cluster;
    private Cells.Line row;

    /// @param ahead the header and the first rows, which have been taken from the cells
    private TimedTable(String file, Cells cells, Deque<Cells.Line> ahead, SignalChoices choices) {
        this.file = file;
        this.cells = cells;
        this.header = ahead.remove();
        this.ahead = ahead;
        this.sample = List.copyOf(ahead);
        this.row = header;
        this.keys = header.cells().stream().map(TimedTable::key).toList();
        this.meanings = header.cells().stream().map(choices::meaning).toList();
        this.time = find("time", TIME);
        this.machine = machineColumn();
        this.date = find("", DATE);
        this.role = find("role", ROLE);
        this.cluster = find("cluster", CLUSTER);
    }

    /// A query may join a column such as "Name" that has only NULL. Operations Manager has the machine in "Path".
    private int machineColumn() {
        List<String> filled = Stream.concat(
                        MACHINE.stream(), Stream.of("path").filter(unused -> keys.contains("countername")))
                .filter(name -> keys.contains(name)
                        && sample(keys.indexOf(name)).anyMatch(cell -> !name.equals("path") || !cell.contains("\\")))
                .toList();
        return find("machine", filled.isEmpty() ? MACHINE : filled);
    }

    static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    /// The heading of a time may also state its zone.
    private static String key(String heading) {
        String bare = heading.startsWith("(PDH-")
                ? "time"
                : Headings.key(TIME_REMARK.matcher(heading).replaceAll(""));
        return TIME.contains(bare) ? bare : Headings.key(heading);
    }

    /// Passes each table of the file to the reader; a workbook may have several.
    static void read(Source source, SignalChoices choices, Consumer<TimedTable> reader) {
        boolean found = OpenSource.read(
                new Source(source.name(), () -> decompressed(source.opener().open())),
                workbook -> {
                    boolean any = false;
                    for (Workbook.Worksheet sheet : workbook.sheets()) {
                        any |= !sheet.isHidden()
                                && read(source.name() + "[" + sheet.name() + "]", sheet.open(), choices, reader);
                    }
                    return any;
                },
                text -> {
                    text.unwrap();
                    char separator = Separators.of(
                            text.head(),
                            cell -> !isNumeric(cell) && (MACHINE.contains(key(cell)) || TIME.contains(key(cell))));
                    return read(
                            source.name(), new ReadAhead(new CsvReader(text, separator, COLUMNS_MAX)), choices, reader);
                });
        if (!found) {
            throw new FleetInvalid(
                    source.name()
                            + ": has no header row with a column of times; choose it with --column time=HEADING if this is a CSV or .xlsx table");
        }
    }

    private static boolean read(String file, Cells cells, SignalChoices choices, Consumer<TimedTable> reader) {
        try (cells) {
            Deque<Cells.Line> ahead = new ArrayDeque<>();
            for (int i = 0; i < TITLE_ROWS_MAX; i++) {
                Stream.generate(cells::next)
                        .limit(SAMPLE_ROWS + 1L - ahead.size())
                        .takeWhile(line -> line != null)
                        .forEach(ahead::add);
                if (ahead.isEmpty()) {
                    break;
                }
                TimedTable table = new TimedTable(file, cells, ahead, choices);
                // A title such as "Date, 2026-12-15" has no time below it.
                if (table.time >= 0
                        && (table.hasMachines()
                                || (table.header.filledCells() > 1
                                        && table.sample(table.time)
                                                .limit(1)
                                                .anyMatch(cell -> cell.matches("(\\p{L}{3},? )*[0-9].*"))))) {

                    reader.accept(table);
                    return true;
                }
            }
            return false;
        }
    }

    private static InputStream decompressed(InputStream raw) throws IOException {
        InputStream content = new BufferedInputStream(raw);
        content.mark(2);
        int magic = content.read() | (content.read() << Byte.SIZE);
        content.reset();
        return magic == GZIPInputStream.GZIP_MAGIC ? new GZIPInputStream(content) : content;
    }

    private int find(String part, List<String> names) {
        return !part.isEmpty() && meanings.contains(part)
                ? meanings.indexOf(part)
                : names.stream()
                        .mapToInt(keys::indexOf)
                        .filter(index -> index >= 0 && meanings.get(index).isEmpty())
                        .findFirst()
                        .orElse(-1);
    }

    /// The column that the user has chosen for the part, or else the first with one of the names; -1 if there is none.
    int column(String part, List<String> names) {
        return find(
                part,
                names.stream().filter(name -> keys.indexOf(name) != machine).toList());
    }

    /// The first values of a column.
    Stream<String> sample(int column) {
        return sample.stream()
                .filter(line -> !line.cell(time).isEmpty() && !line.cells().equals(header.cells()))
                .map(line -> line.cell(column))
                .filter(cell -> !NumberCells.isMissing(cell));
    }

    /// Whether the column differs between rows of the same machine and time.
    boolean separatesRows(int column) {
        return sample.stream()
                .collect(Collectors.groupingBy(
                        line -> List.of(line.cell(machine), line.cell(date), line.cell(time)),
                        Collectors.mapping(line -> line.cell(column), Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(values -> values.size() > 1);
    }

    boolean hasText(int column) {
        return sample(column)
                .anyMatch(cell -> !isNumeric(cell) && TEXT.matcher(cell).matches());
    }

    private static boolean isNumeric(String cell) {
        return !cell.isEmpty() && Character.isDigit(cell.charAt(0));
    }

    private Cells.@Nullable Line nextLine() {
        return ahead.isEmpty() ? cells.next() : ahead.remove();
    }

    /// Moves to the next row, past repeated headers, totals and footnotes.
    boolean next() {
        for (Cells.Line line = nextLine(); line != null; line = nextLine()) {
            row = line;
            if (row.cell(time).equals(heading(time)) && row.cells().equals(header.cells())) {
                continue;
            }
            if ((time().isEmpty() || (hasMachines() ? machine().isEmpty() : !isNumeric(cell(0)))) && isRemark()) {
                continue;
            }
            for (int i = header.cells().size();
                    cells.canShift() && i < row.cells().size();
                    i++) {
                if (!row.cell(i).isEmpty()) {
                    throw invalid("has more cells than the header; put values that contain the separator in quotes");
                }
            }
            if (hasMachines() && machine().isEmpty()) {
                throw invalid("has no machine; fill in the column '%s' in every row".formatted(heading(machine)));
            }
            return true;
        }
        return false;
    }

    private boolean isRemark() {
        return (row.filledCells() == 1 && (time().isEmpty() || !hasMachines()))
                || TOTAL.matcher(Headings.key(row.cell(0))).matches();
    }

    /// The columns that may hold signals. PRTG has each one twice, rounded and raw.
    int[] otherColumns() {
        boolean raw = hasRawColumns();
        return IntStream.range(0, keys.size())
                .filter(i -> !isTaken(i)
                        && !ROW_NUMBER.contains(keys.get(i))
                        && !meanings.get(i).equals(SignalChoices.IGNORE))
                .filter(i -> !raw || keys.get(i).endsWith(RAW))
                .toArray();
    }

    boolean hasRawColumns() {
        return keys.get(time).endsWith(RAW);
    }

    private boolean isTaken(int column) {
        return List.of(machine, time, date, role, cluster).contains(column);
    }

    /// For the user: where the machines and times are, and which columns are not read.
    String reading(Set<Integer> used) {
        List<String> unread = IntStream.range(0, keys.size())
                .filter(i -> !isTaken(i) && !used.contains(i) && !heading(i).isEmpty())
                .mapToObj(i -> "'" + heading(i) + "'")
                .toList();
        return (hasMachines() ? "machines in '%s', ".formatted(heading(machine)) : "")
                + "times in '%s'".formatted(timeHeading())
                + (unread.isEmpty() ? "" : "; not read: " + SignalFiles.some(unread));
    }

    String file() {
        return file;
    }

    boolean hasMachines() {
        return machine >= 0;
    }

    String timeHeading() {
        return heading(time);
    }

    /// The heading as the name of a signal.
    String name(int column) {
        return meanings.get(column).isEmpty()
                ? heading(column).replaceFirst("(?i)\\Wraw\\W?$", "").strip()
                : heading(column);
    }

    String heading(int column) {
        return header.cell(column);
    }

    String cell(int column) {
        return row.cell(column);
    }

    String machine() {
        return cell(machine);
    }

    /// With the date, if that has a column of its own.
    String time() {
        int colon = date < 0 ? -1 : cell(time).indexOf(':');
        return (colon == 1 || colon == 2) ? cell(date) + " " + cell(time) : cell(time);
    }

    String roles() {
        return cell(role);
    }

    String cluster() {
        return cell(cluster);
    }

    Location place() {
        return new Location(file, row.number(), "");
    }

    FleetInvalid invalid(String what) {
        return place().invalid(what);
    }
}
