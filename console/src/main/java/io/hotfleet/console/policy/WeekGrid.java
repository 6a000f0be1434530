package io.hotfleet.console.policy;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The windows of a fleet's rings and its named schedules, on one week from Monday to Sunday. Each is drawn in its own
/// zone, and a monthly window on its weekday.
public record WeekGrid(List<Row> rows) {
    private static final int DAY_MINUTES = 24 * 60;
    private static final int WEEK_MINUTES = 7 * DAY_MINUTES;

    /// @param kind `ring`, `extra` for a ring's extra window, or `schedule`
    public record Row(String kind, String name, Message words, List<Bar> bars) {}

    /// @param start minutes after Monday 00:00
    public record Bar(int start, int minutes, boolean monthly) {}

    static WeekGrid of(Policy policy) {
        List<Row> rows = new ArrayList<>();
        for (int position = 0; position < policy.rings().size(); position++) {
            String ring = policy.ringName(position);
            Stream.ofNullable(policy.allRingWindows().get(ring))
                    .forEach(text -> rows.add(row("ring", ring, text, policy)));
            Stream.ofNullable(policy.allExtraWindows().get(ring))
                    .forEach(text -> rows.add(row("extra", ring, text, policy)));
        }
        Map<String, String> schedules = new TreeMap<>(policy.allSchedules());
        schedules.forEach((name, text) -> rows.add(row("schedule", name, text, policy)));
        return new WeekGrid(rows);
    }

    public List<String> days() {
        return Stream.of(DayOfWeek.values()).map(DayOfWeek::name).toList();
    }

    private static Row row(String kind, String name, String text, Policy policy) {
        Window window = Window.parse(text);
        return new Row(
                kind,
                name,
                window.words(),
                window.resolve(policy).rules().stream().flatMap(WeekGrid::bars).toList());
    }

    /// A window that passes Sunday's midnight continues at the left.
    private static Stream<Bar> bars(MaintenanceWindow.Rule rule) {
        int start = (rule.recurrence().day().getValue() - 1) * DAY_MINUTES
                + rule.start().toSecondOfDay() / 60;
        int inThisWeek = Math.min(rule.minutes(), WEEK_MINUTES - start);
        boolean monthly = !(rule.recurrence() instanceof MaintenanceWindow.Weekly);
        return Stream.of(new Bar(start, inThisWeek, monthly), new Bar(0, rule.minutes() - inThisWeek, monthly))
                .filter(bar -> bar.minutes() > 0);
    }
}
