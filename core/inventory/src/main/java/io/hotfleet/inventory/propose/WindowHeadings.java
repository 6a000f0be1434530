package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.read.WindowCells;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the columns of a table that hold a maintenance window or its parts, and those that only may.
@NullMarked
final class WindowHeadings {
    private static final String ABOUT =
            "(patch(ing)?|maintenance|maint|mw|window|wartungs?|fenster|reboot|restart|neustart|update)";
    /// The keys of the headings of each part.
    private static final Map<Other, Pattern> PARTS = new EnumMap<>(Map.of(
            Other.WINDOW, Pattern.compile("(maint(enance)?|patch(ing)?)(window|slot)|window|(wartungs|patch)fenster"),
            Other.WINDOW_DAY, heading("(week)?days?|dayof(the)?week|(wochen)?tage?"),
            Other.WINDOW_RECURRENCE, heading("recurevery|recurrence|frequency|cadence|turnus|rhythmus|wiederholung"),
            Other.WINDOW_WEEK, heading("weeks?(of(the)?month)?|woche(immonat)?"),
            Other.WINDOW_OFFSET, heading("offset(days)?|dayoffset"),
            Other.WINDOW_START, heading("start(s|time|datetime|zeit)?|beginn?|time|(uhr)?zeit|from|von"),
            Other.WINDOW_END, heading("end(s|e|time|zeit)?|to|until|bis"),
            Other.WINDOW_LENGTH,
                    heading(
                            "(duration|length|dauer)(in)?(h|hrs|hours|std|stunden|min(s|utes|uten)?)?|hours|stunden|minutes"),
            Other.ZONE, heading("timezone(id)?|zeitzone|tz|is(gmt|utc)")));

    private static final Pattern SUSPECT = Pattern.compile(ABOUT
            + "{1,2}(days?|tag|night|week|woche|time|zeit|slot|schedule|plan|hours?|start|end|duration|zone|cycle|freq).*"
            + "|.*(window|fenster)([0-9]|local)?|schedule|zeitplan|weekday|wochentag|weeks?(of|after).*"
            + "|(start|end)(date)?(time|zeit).*|timezone|zeitzone|recurevery");
    private static final Pattern OF_OTHER_WORK =
            Pattern.compile("(last|letzt|created|modified).*|.*(backup|sicherung|business|office|support|scan).*");
    /// Values that give a column away, whatever its heading is.
    private static final Pattern SCHEDULE_VALUE = Pattern.compile(
            "(?i)" + WindowCells.DAY + "|" + WindowCells.TIMES + "|" + WindowCells.SOME_WEEKS + "|" + WindowCells.ZONE);
    /// As in "Start time (UTC)".
    private static final Pattern WITH_ZONE = Pattern.compile(
            "(.+?)[ _]*(?:[(\\[]((?:UTC|GMT)[-+0-9:]*|(?!START)[A-Z]{1,4}T|MES?Z|\\w+/\\w+_?\\w*(?<!/[a-z]{1,20})|\\w+ Time)[)\\]]|(?<=[ _a-z])(UTC|GMT|CET|[EP]S?T|(?<=_)utc))");

    private final List<String> keys;
    private final Sample sample;
    private final ColumnChoices choices;
    private final Map<Integer, Boolean> named = new HashMap<>();
    private boolean hasWindow;

    WindowHeadings(List<String> header, Sample sample, ColumnChoices choices) {
        this.sample = sample;
        this.choices = choices;
        this.keys = header.stream()
                .map(heading -> {
                    Matcher zoned = WITH_ZONE.matcher(heading);
                    return choices.overrides(heading) ? "" : Headings.key(zoned.matches() ? zoned.group(1) : heading);
                })
                .toList();
    }

    static boolean isPart(Column column) {
        return column instanceof Other other && other.isPartOfWindow();
    }

    static boolean namesDays(String heading) {
        return PARTS.getOrDefault(Other.WINDOW_DAY, SUSPECT)
                .matcher(Headings.key(heading))
                .matches();
    }

    /// The zone that a heading names; empty if it names none.
    static String zoneOf(String heading) {
        Matcher zoned = WITH_ZONE.matcher(heading);
        if (!zoned.matches()) {
            return "";
        }
        return zoned.group(2) == null ? zoned.group(3) : zoned.group(2);
    }

    /// Adds the parts to a table's columns. Headings such as "Start" count only beside one that names a window.
    ///
    /// @param chosen the columns that the user has mapped or switched off
    void addParts(Set<Column> chosen, Map<Column, Integer> columns) {
        Map<Other, Integer> found = new EnumMap<>(Other.class);
        for (Other part : PARTS.keySet()) {
            IntStream.range(0, keys.size())
                    .filter(i -> !chosen.contains(part) && !columns.containsKey(part) && !columns.containsValue(i))
                    .filter(i -> fits(part, i))
                    .boxed()
                    .max(Comparator.comparingInt(i -> keys.get(i).length()))
                    .ifPresent(i -> found.put(part, i));
        }
        boolean hasStart = found.containsKey(Other.WINDOW_START) || columns.containsKey(Other.WINDOW_START);
        Integer day = found.get(Other.WINDOW_DAY);
        Integer start = found.get(Other.WINDOW_START);
        boolean hasEnd = Stream.of(Other.WINDOW_END, Other.WINDOW_LENGTH).anyMatch(found::containsKey);
        hasWindow = found.containsKey(Other.WINDOW)
                || columns.keySet().stream().anyMatch(part -> part != Other.ZONE && PARTS.containsKey(part))
                || (day != null && (hasStart || namesWindow(day)))
                || (found.containsKey(Other.WINDOW_RECURRENCE) && (hasStart || hasEnd))
                || (start != null && hasEnd && keys.get(start).matches(ABOUT + ".*") && !isDated(start) && !isOff());
        if (hasWindow) {
            columns.putAll(found);
        }
    }

    private boolean fits(Other part, int index) {
        String key = keys.get(index);
        return PARTS.getOrDefault(part, SUSPECT).matcher(key).matches()
                || (part == Other.ZONE && key.equals("zone") && any(index, WindowCells.ZONE))
                || (part == Other.WINDOW_RECURRENCE
                        && !key.isEmpty()
                        && sample.values(index).anyMatch(WindowCells::isOfConfigurationManager));
    }

    /// Those of the unread columns that the user has not switched off, and that look like part of a window.
    IntStream suspects(IntStream unread) {
        return unread.filter(i -> mayBePart(i) && (namesWindow(i) || any(i, SCHEDULE_VALUE)));
    }

    /// False if the user has switched the column off, or its heading is about other work.
    boolean mayBePart(int index) {
        return !keys.get(index).isEmpty()
                && (hasWindow || !isOff())
                && !OF_OTHER_WORK.matcher(keys.get(index)).matches()
                && PARTS.keySet().stream().noneMatch(part -> choices.isOff(part) && fits(part, index));
    }

    /// For an export, whose windows are read only on request.
    void readNoWindow() {
        hasWindow = false;
    }

    boolean hasWindow() {
        return hasWindow;
    }

    boolean namesWindow(int index) {
        return named.computeIfAbsent(index, this::fitsWindow);
    }

    private boolean fitsWindow(int index) {
        String key = keys.get(index);
        return SUSPECT.matcher(key).matches()
                || (hasWindow
                        && (key.matches("isenabled|cycle|interval|repeats?")
                                || hasZones(index)
                                || fits(Other.WINDOW_RECURRENCE, index)
                                || fits(Other.WINDOW_WEEK, index)));
    }

    /// "Zone" is often a network zone, and even "Central" may be one.
    private boolean hasZones(int index) {
        return keys.get(index).equals("zone")
                && any(index, Pattern.compile("^(Eastern|Central|Mountain|Pacific)\\b|^[A-Z]{1,2}[SDEG]T$(?<!TEST)"));
    }

    private boolean any(int index, Pattern value) {
        return sample.lines().stream()
                .anyMatch(line -> value.matcher(line.cell(index)).find());
    }

    private boolean isDated(int index) {
        return any(index, WindowCells.DATE);
    }

    private boolean isOff() {
        return choices.isOff(Other.WINDOW) || choices.isOff(Other.WINDOW_DAY);
    }

    private static Pattern heading(String words) {
        return Pattern.compile(ABOUT + "{0,2}(" + words + ")");
    }

    /// What the heading of a length or a zone says about its cells.
    static Set<Notation> notation(Column part, String heading) {
        String key = Headings.key(heading);
        Set<Notation> notation = EnumSet.noneOf(Notation.class);
        if (part == Other.WINDOW_LENGTH && key.matches(".*((?<!t)h|hrs|hours|std|stunden)")) {
            notation.add(Notation.HOURS);
        }
        if (part == Other.WINDOW_LENGTH && key.matches(".*min(s|utes|uten)?|minute.*")) {
            notation.add(Notation.MINUTES);
        }
        if (part == Other.ZONE && key.matches("is(gmt|utc)")) {
            notation.add(Notation.UTC_FLAG);
        }
        return notation;
    }
}
