package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.rehearsal.setup.PlannedMonth.Visit;
import io.hotfleet.rehearsal.setup.PlannedMonth.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Words the result of a [ScheduleCheck]: the assurance, or who will be late, why, and what would help.
final class ScheduleNotes {
    private static final int MINUTES_A_DAY = 1_440;

    private record Late(PlannedMonth month, Visit visit, SetupText reason) {}

    /// @param first the opening of the first window after Patch Tuesday
    /// @param planned the opening of the window that the plan uses
    private record Delay(SetupText reason, long first, long planned) {}

    private final ScheduleCheck check;
    private final Policy policy;
    private final boolean hasChosenRings;
    private final Set<String> grouped;
    private final Set<String> waiting = new HashSet<>();
    private final Set<String> hostsAndGuests = new HashSet<>();

    /// @param hasChosenRings whether the user has fixed the rings, so that the set-up could not merge them
    ScheduleNotes(ScheduleCheck check, boolean hasChosenRings) {
        this.check = check;
        this.hasChosenRings = hasChosenRings;
        Fleet fleet = check.fleet();
        policy = fleet.policy();
        grouped = fleet.related();
        policy.orders().forEach(order -> waiting.addAll(order.then()));
        Set<String> names = fleet.machines().stream().map(Machine::name).collect(Collectors.toSet());
        for (Placement placement : policy.allPlacements()) {
            if (names.contains(placement.host())) {
                hostsAndGuests.add(placement.host());
                hostsAndGuests.addAll(placement.machines());
            }
        }
    }

    /// How many servers the user's rings cost their window in this month.
    int delayedByRings(PlannedMonth month) {
        return (int) month.late().stream()
                .filter(visit -> reason(visit) == SetupText.BECAUSE_OF_ORDER)
                .count();
    }

    List<Message> notes() {
        List<PlannedMonth> months = check.months();
        if (months.isEmpty()) {
            return List.of();
        }
        List<Late> late = months.stream()
                .distinct()
                .flatMap(month -> month.late().stream().map(visit -> new Late(month, visit, reason(visit))))
                .toList();
        List<Message> notes = new ArrayList<>();
        boolean isWholeYear = months.size() == RingLayout.MONTHS;
        if (isWholeYear && !late.isEmpty()) {
            notes.add(SetupText.MONTHS_WITH_DELAYS.of(
                    months.stream().filter(month -> !month.late().isEmpty()).count()));
        }
        notes.addAll(delays(late));
        orderAsCause(late).ifPresent(notes::add);
        notes.addAll(remediesForPilots(
                late.stream().filter(one -> lacksRemedy(one.visit())).toList()));
        notes.addAll(LongerWindows.advised(check, month -> month.late().stream()
                .filter(this::lacksRemedy)
                .filter(visit -> needsLongerWindow(new Late(month, visit, reason(visit))))
                .toList()));
        months.getFirst().plan().machines().stream()
                .filter(entry -> entry.held() != null)
                .collect(Collectors.groupingBy(
                        entry -> Objects.requireNonNull(entry.why()),
                        LinkedHashMap::new,
                        Collectors.mapping(Entry::name, Collectors.toList())))
                .forEach((why, names) -> notes.add(SetupText.NOT_PLANNED.of(why, ChangeWords.names(names))));
        if (isWholeYear && notes.isEmpty()) {
            notes.add(
                    SetupText.SCHEDULE_KEPT.of(Minutes.instant(months.getFirst().release())));
        }
        return notes;
    }

    /// Plans the first month with late servers again, without the order.
    private Optional<Message> orderAsCause(List<Late> late) {
        if (policy.orders().isEmpty() || late.isEmpty()) {
            return Optional.empty();
        }
        PlannedMonth month = late.getFirst().month();
        Set<String> delayed = month.late().stream().map(Visit::server).collect(Collectors.toCollection(TreeSet::new));
        Fleet unordered = check.fleet().withPolicy(check.fleet().statedPolicy().with(PolicySetting.ORDER, List.of()));
        return check.plan(unordered, month.month()).flatMap(trial -> {
            trial.late().forEach(visit -> delayed.remove(visit.server()));
            return delayed.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SetupText.ORDER_COSTS_WINDOW.of(ChangeWords.names(delayed)));
        });
    }

    /// `apply` and `plan` repeat the warning on lost releases, so its remedy is the only one for a window.
    private boolean lacksRemedy(Visit visit) {
        return !check.hasRemedyFor(visit.window());
    }

    private SetupText reason(Visit visit) {
        if (visit.waitsFor() == Wait.PILOTS) {
            return SetupText.BECAUSE_OF_PILOTS;
        }
        if (hasChosenRings && visit.waitsFor() == Wait.EARLIER_RINGS) {
            return SetupText.BECAUSE_OF_ORDER;
        }
        String cluster = visit.entry().cluster();
        if (waiting.contains(visit.server()) || waiting.contains(cluster)) {
            return SetupText.BECAUSE_OF_WAITS;
        }
        if (cluster != null || grouped.contains(visit.server())) {
            return SetupText.BECAUSE_OF_TURNS;
        }
        return hostsAndGuests.contains(visit.server()) ? SetupText.BECAUSE_OF_HOSTS : SetupText.BECAUSE_OF_WAITS;
    }

    /// Each server is named once for each reason, with the first month in which it is late for that.
    private static List<Message> delays(List<Late> late) {
        Set<List<?>> named = new HashSet<>();
        Map<Delay, List<String>> delays = new LinkedHashMap<>();
        for (Late one : late) {
            Visit visit = one.visit();
            if (named.add(List.of(visit.server(), one.reason()))) {
                Delay delay = new Delay(
                        one.reason(), visit.first().start(), visit.planned().start());
                delays.computeIfAbsent(delay, unused -> new ArrayList<>()).add(visit.server());
            }
        }
        List<Message> notes = new ArrayList<>();
        delays.forEach((delay, names) -> notes.add(SetupText.LATER_THAN_FIRST_WINDOW.of(
                Minutes.instant(delay.planned()),
                Minutes.instant(delay.first()),
                rounded(delay.planned() - delay.first()),
                delay.reason().of(),
                ChangeWords.names(names))));
        return notes;
    }

    /// If the pilots' soak ends during a window, a later end of that window is the smaller change.
    private boolean needsLongerWindow(Late late) {
        return late.reason() == SetupText.BECAUSE_OF_PILOTS
                ? pilotsSoaked(late) < late.visit().first().end()
                : late.reason() != SetupText.BECAUSE_OF_ORDER;
    }

    /// For each ring of pilots, the time by which it must be done. Windows that no pilot can precede must move instead.
    private List<Message> remediesForPilots(List<Late> late) {
        Map<Integer, List<Late>> byAwaitedRing = new TreeMap<>();
        List<Late> tooEarly = new ArrayList<>();
        for (Late one : late) {
            if (one.reason() == SetupText.BECAUSE_OF_PILOTS && !needsLongerWindow(one)) {
                long shortestTrial = policy.rings().subList(0, pilotRingsBefore(one)).stream()
                        .mapToLong(ring -> ring.soak()
                                + RingLayout.longestMinutes(one.visit().window()))
                        .sum();
                if (minutesToFirstWindow(one) < shortestTrial) {
                    tooEarly.add(one);
                } else {
                    byAwaitedRing
                            .computeIfAbsent(pilotRingsBefore(one) - 1, unused -> new ArrayList<>())
                            .add(one);
                }
            }
        }
        List<Message> notes = new ArrayList<>();
        byAwaitedRing.forEach((ring, delayed) -> {
            Late earliest = delayed.stream()
                    .min(Comparator.comparingLong(ScheduleNotes::minutesToFirstWindow))
                    .orElseThrow();
            long doneBy =
                    earliest.visit().first().start() - policy.rings().get(ring).soak();
            notes.add(SetupText.EARLIER_PILOTS_HELP.of(policy.ringName(ring), Minutes.instant(doneBy)));
        });
        if (!tooEarly.isEmpty()) {
            notes.add(SetupText.LATER_WINDOW_HELPS.of(
                    Minutes.instant(pilotsSoaked(tooEarly.getFirst())),
                    ChangeWords.names(tooEarly.stream()
                            .map(one -> one.visit().server())
                            .distinct()
                            .toList())));
        }
        return notes;
    }

    private int pilotRingsBefore(Late late) {
        return Math.min(late.visit().ring(), policy.productionRing());
    }

    private long pilotsSoaked(Late late) {
        return late.month().opens(pilotRingsBefore(late));
    }

    private static long minutesToFirstWindow(Late late) {
        return late.visit().first().start() - late.month().release();
    }

    /// A change of the clocks must not turn a week into "6 d 23 h".
    private static Duration rounded(long minutes) {
        return minutes < MINUTES_A_DAY
                ? Duration.ofMinutes(minutes)
                : Duration.ofDays(Math.round(minutes / (double) MINUTES_A_DAY));
    }
}
