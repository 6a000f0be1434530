package io.hotfleet.report.plan;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.report.wording.Language;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Draws a plan as SVG, with a row for each ring and a column for each night. Restarts differ in shape as well as in
/// colour.
@NullMarked
final class PlanTimeline {

    private static final int WIDTH = 1_000;
    private static final int LEFT = 130;
    private static final int TOP = 84;
    private static final int ROW = 64;
    private static final int MARK = 12;
    private static final int NAME_MAX = 16;
    private static final int DAYS_MIN = 14;

    /// A longer plan has several nights in each column.
    private static final int COLUMNS_MAX = 45;

    private final StringBuilder svg = new StringBuilder();
    private final LocalDate first;
    private final int daysPerColumn;
    private final int columns;
    private final int bottom;

    private record Cell(int row, int column, boolean restart) {}

    private PlanTimeline(LocalDate first, LocalDate last, int rows) {
        int days = Math.max(DAYS_MIN, (int) ChronoUnit.DAYS.between(first, last) + 2);
        this.first = first;
        this.daysPerColumn = Math.ceilDiv(days, COLUMNS_MAX);
        this.columns = Math.ceilDiv(days, daysPerColumn);
        this.bottom = TOP + rows * ROW;
    }

    private static NavigableSet<LocalDate> nights(UpdatePlan plan) {
        return plan.timed().stream().map(Entry::evening).collect(Collectors.toCollection(TreeSet::new));
    }

    static String svg(UpdatePlan plan) {
        NavigableSet<LocalDate> nights = nights(plan);
        if (nights.isEmpty()) {
            return "";
        }
        nights.add(LocalDate.ofInstant(plan.from(), ZoneOffset.UTC));
        return new PlanTimeline(nights.first(), nights.last(), plan.rings().size()).draw(plan);
    }

    private String draw(UpdatePlan plan) {
        svg.append("<svg class='timeline' role='img' aria-label='%s' viewBox='0 0 %s %s'>"
                .formatted(tr("Servers by ring and night"), WIDTH, bottom + 24));
        mark(LEFT + MARK, 10, false);
        text(LEFT + 2 * MARK, 15, "start", tr("Servers without a restart"));
        mark(LEFT + 220 + MARK, 10, true);
        text(LEFT + 220 + 2 * MARK, 15, "start", tr("Servers with a restart"));
        axis();
        for (int row = 0; row <= plan.rings().size(); row++) {
            svg.append("<line x1='0' x2='%s' y1='%2$s' y2='%2$s'/>".formatted(WIDTH, TOP + row * ROW));
        }
        for (int row = 0; row < plan.rings().size(); row++) {
            String name = plan.rings().get(row);
            text(
                    0,
                    TOP + row * ROW + ROW / 2 + 4,
                    "start",
                    name.length() > NAME_MAX ? name.substring(0, NAME_MAX) + "…" : name);
        }
        Map<Cell, Integer> cells = new LinkedHashMap<>();
        for (Entry entry : plan.timed()) {
            cells.merge(
                    new Cell(plan.rings().indexOf(entry.ring()), column(entry.evening()), entry.restart()),
                    1,
                    Integer::sum);
        }
        cells.forEach((cell, servers) -> {
            int middle = TOP + cell.row() * ROW + ROW / 2;
            mark(centre(cell.column()), middle + (cell.restart() ? 7 : -7), cell.restart());
            text(centre(cell.column()), middle + (cell.restart() ? 27 : -17), "middle", servers.toString());
        });
        return svg.append("</svg>").toString();
    }

    private void axis() {
        for (int column = 0; column < columns; column++) {
            LocalDate day = first.plusDays((long) column * daysPerColumn);
            if (daysPerColumn == 1) {
                if (day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) >= 0) {
                    svg.append("<rect class='weekend' x='%s' y='%s' width='%s' height='%s'/>"
                            .formatted(left(column), TOP, left(column + 1) - left(column), bottom - TOP));
                }
                text(
                        centre(column),
                        TOP - 22,
                        "middle",
                        day.getDayOfWeek().getDisplayName(TextStyle.NARROW, Language.locale()));
            }
            // A column of several nights is labelled where it begins, so that no later night seems to have that date.
            int x = daysPerColumn == 1 ? centre(column) : left(column);
            text(x, TOP - 6, "middle", String.valueOf(day.getDayOfMonth()));
            if (column == 0 || day.getDayOfMonth() <= daysPerColumn) {
                text(x, TOP - 40, "middle", day.getMonth().getDisplayName(TextStyle.SHORT, Language.locale()));
            }
        }
        for (YearMonth month = YearMonth.from(first);
                column(PatchTuesday.of(month)) < columns;
                month = month.plusMonths(1)) {
            if (!PatchTuesday.of(month).isBefore(first)) {
                int x = start(PatchTuesday.of(month));
                svg.append("<line class='release' stroke-dasharray='4 3' x1='%1$s' x2='%1$s' y1='%2$s' y2='%3$s'/>"
                        .formatted(x, TOP, bottom + 6));
                text(Math.min(x, WIDTH - 50), bottom + 19, "middle", "Patch Tuesday");
            }
        }
    }

    private int column(LocalDate day) {
        return (int) ChronoUnit.DAYS.between(first, day) / daysPerColumn;
    }

    private int start(LocalDate day) {
        return LEFT + (int) ChronoUnit.DAYS.between(first, day) * (WIDTH - LEFT) / (columns * daysPerColumn);
    }

    private int left(int column) {
        return LEFT + column * (WIDTH - LEFT) / columns;
    }

    private int centre(int column) {
        return (left(column) + left(column + 1)) / 2;
    }

    private void mark(int x, int y, boolean restart) {
        svg.append("<rect class='%s' x='%s' y='%s' rx='%s' width='%5$s' height='%5$s'/>"
                .formatted(restart ? "restart" : "hot", x - MARK / 2, y - MARK / 2, restart ? 0 : MARK, MARK));
    }

    private void text(int x, int y, String anchor, String words) {
        svg.append("<text x='%s' y='%s' text-anchor='%s'>%s</text>"
                .formatted(x, y, anchor, words.replace("&", "&amp;").replace("<", "&lt;")));
    }
}
