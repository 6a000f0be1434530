package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.MaintenanceWindow.Rule;
import io.hotfleet.domain.fleet.MaintenanceWindow.Span;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.rehearsal.setup.PlannedMonth.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Finds by how much windows must grow so that late servers fit in. The engine begins work as early as it can, so one
/// plan with much longer windows shows how much of them it needs. The advice leaves room for every update of the night
/// to take its longest time.
final class LongerWindows {
    private static final int MORE_MINUTES_MAX = 12 * 60;
    private static final int STEP_MINUTES = 15;
    private static final int SECONDS_A_MINUTE = 60;
    private static final int GAP_MINUTES_MAX = 6 * 60;
    private static final int MONTH_MINUTES = 35 * 24 * 60;
    private static final long TOO_MUCH = Long.MAX_VALUE;

    private LongerWindows() {}

    /// One note for each window; none if the time for plans has run out.
    ///
    /// @param late the updates of a month that a longer window should bring forward
    static List<Message> advised(ScheduleCheck check, Function<PlannedMonth, List<Visit>> late) {
        Map<MaintenanceWindow, Long> needed = new LinkedHashMap<>();
        for (PlannedMonth month : check.months().stream().distinct().toList()) {
            List<Visit> delayed = late.apply(month);
            if (delayed.isEmpty()) {
                continue;
            }
            Set<MaintenanceWindow> windows = delayed.stream().map(Visit::window).collect(Collectors.toSet());
            Map<String, Visit> inThose = month.visits().stream()
                    .filter(visit -> windows.contains(visit.window()))
                    .collect(Collectors.toMap(Visit::server, visit -> visit));
            Optional<PlannedMonth> trial = check.plan(withLongerWindows(check.fleet(), inThose), month.month());
            if (trial.isEmpty()) {
                return List.of();
            }
            Map<String, Visit> tried =
                    trial.get().visits().stream().collect(Collectors.toMap(Visit::server, visit -> visit));
            for (Visit before : delayed) {
                Visit after = tried.get(before.server());
                boolean fits = after != null
                        && after.planned().start() <= wanted(before).start();
                needed.merge(before.window(), fits ? 0 : TOO_MUCH, Math::max);
            }
            // A late server may follow others that move beyond the present end too.
            List<Span> busy = busyTimes(trial.get());
            inThose.forEach((server, before) -> Optional.ofNullable(tried.get(server))
                    .map(after -> Math.min(MORE_MINUTES_MAX, overhang(before.window(), after, busy)))
                    .ifPresent(minutes -> needed.merge(before.window(), minutes, Math::max)));
        }
        List<Message> notes = new ArrayList<>();
        needed.forEach((window, minutes) ->
                notes.add(note(window, minutes, check.months().getFirst().release())));
        return notes;
    }

    private static Message note(MaintenanceWindow window, long minutes, long release) {
        Message words = Window.of(window).words();
        if (minutes == TOO_MUCH) {
            return SetupText.LONGER_WINDOW_FAILS.of(words, Duration.ofMinutes(MORE_MINUTES_MAX));
        }
        long more = Math.max(1, Math.ceilDiv(minutes, STEP_MINUTES)) * STEP_MINUTES;
        return closesGap(window, more, release)
                ? SetupText.LONGER_WINDOW_CLOSES_GAP.of(words)
                : SetupText.LONGER_WINDOW_HELPS.of(words, Duration.ofMinutes(more));
    }

    /// A pause between two parts of one night is deliberate, for example for a backup.
    private static boolean closesGap(MaintenanceWindow window, long more, long release) {
        for (Span span = window.at(release); span.start() < release + MONTH_MINUTES; span = window.at(span.end())) {
            if (window.at(span.end()).start() - span.end() <= Math.max(more, GAP_MINUTES_MAX)) {
                return true;
            }
        }
        return false;
    }

    private static Span wanted(Visit late) {
        return switch (late.waitsFor()) {
            case PILOTS -> late.first();
            case EARLIER_RINGS -> late.afterPilots();
            case OWN_RING -> late.afterRings();
        };
    }

    /// The engine begins an update only if it would end within the window even in its longest time. The start is later
    /// if the work before it is slow, whereas soaks keep their length.
    private static long overhang(MaintenanceWindow present, Visit tried, List<Span> busy) {
        long opening = tried.planned().start();
        long end = PlannedMonth.end(tried.entry());
        long work = busy.stream()
                .mapToLong(span -> Math.max(0, Math.min(span.end(), end) - Math.max(span.start(), opening)))
                .sum();
        return end + longest(work) - work - present.at(opening).end();
    }

    private static long longest(long usualMinutes) {
        int seconds = Math.toIntExact(usualMinutes * SECONDS_A_MINUTE);
        return Math.ceilDiv(new Assumptions.Span(seconds, false).longestSeconds(), SECONDS_A_MINUTE);
    }

    /// The times in which any server is being updated, without overlaps.
    private static List<Span> busyTimes(PlannedMonth month) {
        List<Span> busy = new ArrayList<>();
        for (Entry entry : month.plan().timed()) {
            long start = PlannedMonth.start(entry);
            long end = PlannedMonth.end(entry);
            if (!busy.isEmpty() && start <= busy.getLast().end()) {
                Span last = busy.removeLast();
                busy.add(new Span(last.start(), Math.max(last.end(), end)));
            } else {
                busy.add(new Span(start, end));
            }
        }
        return busy;
    }

    private static Fleet withLongerWindows(Fleet fleet, Map<String, Visit> servers) {
        Map<MaintenanceWindow, Window> known = new HashMap<>();
        Map<String, Window> longer = new HashMap<>();
        servers.forEach(
                (server, visit) -> longer.put(server, known.computeIfAbsent(visit.window(), LongerWindows::longer)));
        return new Fleet(
                fleet.name(),
                fleet.machines().stream()
                        .map(one -> new Machine(
                                one.name(), one.cluster(), one.facts(), longer.getOrDefault(one.name(), one.window())))
                        .toList(),
                fleet.clusters().stream()
                        .map(one -> new Cluster(
                                one.name(),
                                one.witness(),
                                one.clusteredRoles(),
                                longer.getOrDefault(one.nodes().getFirst(), one.window()),
                                one.nodes(),
                                one.states(),
                                one.softRestart(),
                                one.witnessHost(),
                                one.witnessCluster(),
                                one.statedStorageSpacesDirect(),
                                one.statedDynamicQuorum()))
                        .toList(),
                fleet.groups(),
                fleet.failsTogether(),
                fleet.assumptions(),
                fleet.statedPolicy(),
                fleet.events(),
                fleet.diagnostics(),
                fleet.inputMessages(),
                fleet.leftOut(),
                fleet.provenance(),
                fleet.scenario());
    }

    /// Windows that would join into one that is too long stay as they are.
    private static Window longer(MaintenanceWindow window) {
        MaintenanceWindow longer = new MaintenanceWindow(
                window.rules().stream()
                        .map(rule ->
                                new Rule(rule.recurrence(), rule.start(), rule.minutes() + MORE_MINUTES_MAX, false))
                        .toList(),
                window.zone(),
                null);
        boolean isTooLong = Duration.ofSeconds(longer.seconds()).toHours() >= MaintenanceWindow.HOURS_MAX;
        return Window.of(isTooLong ? window : longer);
    }
}
