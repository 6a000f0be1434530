package io.hotfleet.inventory.read;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.fleet.ZoneNames;
import io.hotfleet.domain.message.WindowText;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.fleetfile.WindowEntry;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.merge.InventoryFile;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads a row's maintenance window from one cell, or from columns for its days, times and zone.
@NullMarked
public final class WindowColumns {
    /// A valid cell of each part. The part at fault is the first whose example makes an unreadable window readable.
    private static final List<Map.Entry<Other, String>> EXAMPLES = List.of(
            Map.entry(Other.WINDOW_END, "04:00"),
            Map.entry(Other.WINDOW_LENGTH, "3h"),
            Map.entry(Other.WINDOW_START, "22:00"),
            Map.entry(Other.WINDOW_WEEK, "3"),
            Map.entry(Other.WINDOW_DAY, "Saturday"),
            Map.entry(Other.WINDOW_RECURRENCE, "weekly"));

    public static final Reading NONE = new Reading(null, null, false);
    private static final Pattern LABEL = Pattern.compile(".+?(?: [-–|] |: | [(\\[])");
    public static final Pattern TIMING = Pattern.compile(
            "(?i)week|wk|woche|w[1-5]|odd|even|gerade|month|monat|quart|[1-5](st|nd|rd|th)|first|second|third|fourth|last|\\+");
    private static final int REMEMBERED_MAX = 10_000;

    private final Mapping mapping;
    private final InventoryFile inventory;
    private final List<Other> parts;
    private final int[] indexes;

    private final Map<List<String>, Reading> known = new HashMap<>();
    private final DiagnosticGroups warnings = new DiagnosticGroups();

    /// @param daysAssumed whether the window is daily only because the table has no column for the day
    public record Reading(@Nullable Window window, @Nullable Diagnostic warning, boolean daysAssumed) {}

    public WindowColumns(Mapping mapping, InventoryFile inventory) {
        this.mapping = mapping;
        this.inventory = inventory;
        this.parts = Stream.of(Other.values())
                .filter(part -> (part == Other.WINDOW || part.isPartOfWindow()) && mapping.index(part) >= 0)
                .toList();
        this.indexes = parts.stream().mapToInt(mapping::index).toArray();
    }

    /// @throws FleetInvalid only in a strict reading, because a check does not need the window
    public Reading read(String machine, Line line) {
        Reading reading = parts.isEmpty() ? NONE : remembered(line);
        if (reading.window() == null
                && reading.warning() == null
                && inventory.selection().isOfSetup()) {
            reading = new Reading(windowIn(line.cell(mapping.index(Other.RING))).orElse(null), null, false);
        }
        if (reading.warning() != null) {
            warnings.add(reading.warning(), machine);
        }
        return reading;
    }

    /// The window that follows a label in a group's name, as in `Prod A - 3rd Sat 22:00-04:00`. Empty if
    /// the label may restrict it.
    private static Optional<Window> windowIn(String cell) {
        Matcher day = WindowCells.DAY.matcher(cell);
        if (!day.find()) {
            return Optional.empty();
        }
        Matcher label = LABEL.matcher(cell).region(0, day.start());
        boolean hasLabel = label.lookingAt() && !TIMING.matcher(label.group()).find();
        try {
            String text = cell.substring(hasLabel ? label.end() : 0).replaceFirst("[)\\]]$", "");
            return Optional.of(Window.parse(text)).filter(window -> window.name() == null);
        } catch (IllegalArgumentException noWindow) {
            return Optional.empty();
        }
    }

    void finish() {
        warnings.toList().forEach(inventory::note);
    }

    private Reading remembered(Line line) {
        List<String> cells = new ArrayList<>(indexes.length);
        for (int index : indexes) {
            cells.add(line.cell(index));
        }
        Reading reading = known.get(cells);
        if (reading == null) {
            try {
                reading = parse(line);
            } catch (FleetInvalid e) {
                if (inventory.isStrict()) {
                    throw e;
                }
                reading = new Reading(null, Diagnostic.of(DiagnosticCode.WINDOW_UNREAD, e.reason()), false);
            }
            if (known.size() < REMEMBERED_MAX) {
                known.put(cells, reading);
            }
        }
        return reading;
    }

    private Reading parse(Line line) {
        Map<Other, String> written = new EnumMap<>(Other.class);
        parts.forEach(part -> written.put(part, cell(line, part)));
        Other first = Stream.of(
                        Other.WINDOW,
                        Other.WINDOW_DAY,
                        Other.WINDOW_RECURRENCE,
                        Other.WINDOW_START,
                        Other.WINDOW_WEEK,
                        Other.WINDOW_END,
                        Other.WINDOW_OFFSET)
                .filter(part -> !cell(line, part).isEmpty())
                .findFirst()
                .orElse(null);
        if (first == null) {
            return cell(line, Other.ZONE).isEmpty() ? NONE : new Reading(null, unusedZone(), false);
        }
        String minutes = cell(line, Other.WINDOW_LENGTH_MINUTES);
        written.computeIfPresent(
                Other.WINDOW_LENGTH, (part, cell) -> minutes.isEmpty() ? length(line) : cell + "h" + minutes + "m");
        if (parts.contains(Other.WINDOW_START_MINUTE)) {
            String minute = cell(line, Other.WINDOW_START_MINUTE);
            written.put(
                    Other.WINDOW_START, cell(line, Other.WINDOW_START) + (minute.length() == 1 ? ":0" : ":") + minute);
        }
        WindowCells cells = new WindowCells(written);
        Window window;
        try {
            window = WindowEntry.read(value(line, first, cells.text()), inventory);
        } catch (FleetInvalid e) {
            throw fault(line, cells, first, e);
        }
        if (window.name() == null) {
            requireAllFollowed(line, cells, window);
        }
        String zone = zone(line, window);
        boolean zoneUnused = !zone.isEmpty() && !zone.equals(window.orIn(zone).zone());
        return new Reading(
                zone.isEmpty() ? window : window.orIn(zone),
                zoneUnused && parts.contains(Other.ZONE) ? unusedZone() : null,
                cells.assumesDaily());
    }

    private void requireAllFollowed(Line line, WindowCells cells, Window window) {
        cells.contradiction(window.resolve()).ifPresent(part -> {
            throw value(line, part, cell(line, part))
                    .notAccepted(WindowText.PART_CONTRADICTS.of(window.words(), heading(part)));
        });
        boolean weekMissing = parts.contains(Other.WINDOW_WEEK)
                && (line.cell(mapping.index(Other.WINDOW_WEEK)) + cell(line, Other.WINDOW_RECURRENCE)).isEmpty();
        if (weekMissing && !window.resolve().isMonthly()) {
            throw value(line, Other.WINDOW_WEEK, "").place().invalid(WindowText.WEEK_MISSING.of());
        }
    }

    private FleetInvalid fault(Line line, WindowCells cells, Other first, FleetInvalid whole) {
        for (Map.Entry<Other, String> example : EXAMPLES) {
            Other part = example.getKey();
            boolean alternative = part == Other.WINDOW_END
                    && cells.get(part).isEmpty()
                    && !cells.get(Other.WINDOW_LENGTH).isEmpty();
            // The parser's message explains best what is wrong with the days.
            boolean explained = part == first && part != Other.WINDOW_START;
            if (parts.contains(part)
                    && !alternative
                    && !explained
                    && cells.with(part, example.getValue()).isReadable()) {
                Value value = value(line, part, cell(line, part));
                if (cell(line, part).isEmpty()) {
                    return value.place().invalid(WindowText.PART_MISSING.of(example.getValue()));
                }
                FleetInvalid wrong = value.notAccepted(WindowText.PART_EXPECTED.of(example.getValue()));
                return part == Other.WINDOW_WEEK || part == Other.WINDOW_RECURRENCE ? ignorable(wrong, part) : wrong;
            }
        }
        return cells.lacksEnd()
                ? value(line, first, cells.text()).notAccepted(WindowText.END_MISSING.of())
                : ignorable(whole, first);
    }

    private static FleetInvalid ignorable(FleetInvalid error, Other part) {
        return new FleetInvalid(WindowText.IGNORABLE.of(error.reason(), part.label()), error.path());
    }

    /// A zone in the heading of the times comes first, because the column may be the zone of the server's clock.
    private String zone(Line line, Window window) {
        for (Other part : List.of(Other.WINDOW, Other.WINDOW_START, Other.WINDOW_END)) {
            String named = parts.contains(part)
                    ? mapping.columns().get(mapping.index(part)).zone()
                    : "";
            if (!named.isEmpty() && window.zone() == null) {
                return WindowEntry.zone(value(line, part, named));
            }
        }
        String written = cell(line, Other.ZONE);
        String cell = ZoneNames.ofCity(written).orElse(written);
        boolean isFlag = !cell.isEmpty() && mapping.is(mapping.index(Other.ZONE), Notation.UTC_FLAG);
        Boolean inUtc = isFlag ? ValueSpellings.flag(cell) : null;
        if (inUtc != null) {
            return inUtc ? "UTC" : "";
        }
        boolean needed = window.zone() == null && window.name() == null;
        return cell.isEmpty() || !needed ? cell : WindowEntry.zone(value(line, Other.ZONE, cell));
    }

    /// Configuration Manager counts in minutes.
    private String length(Line line) {
        String text = cell(line, Other.WINDOW_LENGTH);
        if (!text.matches("[0-9]{1,5}([.,][0-9]{1,2})?")) {
            return text;
        }
        int index = mapping.index(Other.WINDOW_LENGTH);
        boolean inHours = mapping.is(index, Notation.HOURS);
        if (mapping.is(index, Notation.MINUTES)
                || (!inHours && WindowCells.isOfConfigurationManager(cell(line, Other.WINDOW_RECURRENCE)))) {
            return text + "m";
        }
        double number = Double.parseDouble(text.replace(',', '.'));
        if ((number < 1 || number > 24) && !inHours) {
            throw value(line, Other.WINDOW_LENGTH, text).notAccepted("a length with its unit, such as 90m or 3h");
        }
        return text + "h";
    }

    private Diagnostic unusedZone() {
        return Diagnostic.of(DiagnosticCode.WINDOW_COLUMN_UNREAD, heading(Other.ZONE))
                .in(inventory.name());
    }

    private String cell(Line line, Other part) {
        String text = Normalizer.normalize(line.cell(mapping.index(part)), Normalizer.Form.NFKC);
        return PlainText.isDash(text) ? "" : text;
    }

    private Value value(Line line, Other part, String text) {
        return new Value.Scalar(new Location(inventory.name(), line.number(), heading(part)), text);
    }

    private String heading(Other part) {
        return mapping.heading(mapping.index(part));
    }
}
