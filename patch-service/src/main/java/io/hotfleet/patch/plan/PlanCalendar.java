package io.hotfleet.patch.plan;

import io.hotfleet.domain.calendar.CalendarMonth;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.calendar.ICalendar.Appointment;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A plan as appointments: one for each night and update of a cluster, or of stand-alone machines that share a ring and
/// a window. Months without a plan have their earliest windows instead.
///
/// @param sequence grows whenever the plan may have changed
public record PlanCalendar(
        FleetPlan offers, Topology topology, BiPredicate<Unit, Member> chosen, YearMonth now, long sequence) {

    private static final int GROUPS_MAX = 500;
    private static final int NAMES_MAX = 20;
    private static final int WINDOW_MONTHS_BACK = 2;

    /// Calendar programs poll, so a large fleet is planned for fewer months.
    private static final int MACHINE_MONTHS_MAX = 24_000;

    public static PlanCalendar of(LiveTransaction in, BiPredicate<Unit, Member> chosen) {
        KnownFleet known = in.known();
        long catalogue = in.sql()
                .list("select version from catalogue_version", row -> row.getLong(0))
                .getFirst();
        // Reports and time change the plan, too.
        return new PlanCalendar(
                known.plan(),
                known.topology(),
                chosen,
                YearMonth.from(Minutes.instant(in.minute()).atZone(ZoneOffset.UTC)),
                catalogue + known.edits() + in.row().topology() + in.row().reports() + Minutes.of(in.real()));
    }

    public List<Appointment> appointments(FleetId fleet, LivePlans plans) {
        Map<CalendarGroup, Integer> groups = topology.units()
                .flatMap(unit -> unit.members().stream().flatMap(member -> group(unit, member).stream()))
                .collect(Collectors.toMap(group -> group, _ -> 1, Integer::sum, LinkedHashMap::new));
        if (groups.isEmpty()) {
            throw new ProblemException(
                    ProblemType.MACHINE_NOT_FOUND, "No machines of fleet '%s' match this filter.".formatted(fleet));
        }
        if (groups.size() > GROUPS_MAX) {
            throw ProblemException.invalid(
                    "cluster",
                    "the calendar would have %,d events a month, and the limit is %d; filter it by cluster, machine, role or application"
                            .formatted(groups.size(), GROUPS_MAX));
        }
        long months = Math.min(
                Math.min(MACHINE_MONTHS_MAX, plans.machinesMax())
                        / topology.machines().count(),
                LivePlans.MONTHS_AHEAD_MAX);
        Optional<UpdatePlan> plan = plans.complete(
                fleet, months == 0 ? new PlanScope.Next(true) : new PlanScope.Through(now.plusMonths(months)));
        List<Appointment> all =
                new ArrayList<>(plan.map(found -> planned(fleet, found)).orElse(List.of()));
        YearMonth unplanned =
                plan.map(found -> found.month().plusMonths(1)).orElse(now.minusMonths(WINDOW_MONTHS_BACK));
        groups.forEach((group, machines) -> Stream.iterate(
                        unplanned,
                        month -> !month.isAfter(now.plusMonths(LivePlans.MONTHS_AHEAD_MAX)),
                        month -> month.plusMonths(1))
                .map(month -> CalendarMonth.of(month, group.product(), offers.catalogue()))
                .filter(month -> month.date() != null)
                .forEach(month -> all.add(group.earliest(fleet, offers.definition(), machines, month, sequence))));
        FreezeCalendar freezes = FreezeCalendar.of(offers.definition().policy());
        freezes.periods().stream()
                .filter(period -> groups.keySet().stream().anyMatch(group -> freezes.covers(period, group.ring())))
                .forEach(period -> all.add(new Appointment(
                        UUID.nameUUIDFromBytes(
                                        (fleet + "/freeze/" + period.freeze().name()).getBytes(StandardCharsets.UTF_8))
                                .toString(),
                        sequence,
                        Minutes.instant(period.start()),
                        Minutes.instant(period.end()),
                        "Freeze: " + period.freeze().name(),
                        period.why().toString(),
                        false)));
        return all;
    }

    private List<Appointment> planned(FleetId fleet, UpdatePlan plan) {
        Map<Event, List<Entry>> events = new LinkedHashMap<>();
        for (Entry entry : plan.timed()) {
            topology.find(entry.name())
                    .flatMap(member -> group(topology.unitOf(member.number()), member))
                    .ifPresent(group -> events.computeIfAbsent(
                                    new Event(
                                            group.series(fleet, entry.month()),
                                            entry.night(),
                                            entry.kb(),
                                            entry.restart()),
                                    _ -> new ArrayList<>())
                            .add(entry));
        }
        Map<String, Integer> counts = new HashMap<>();
        List<Appointment> appointments = new ArrayList<>();
        events.forEach((event, entries) -> {
            int number = counts.merge(event.series(), 1, Integer::sum);
            appointments.add(
                    appointment(number == 1 ? event.series() : event.series() + "/" + number, entries, plan.paused()));
        });
        return appointments;
    }

    /// @param series a group's month, from which the UID is made, so that an event keeps it when its night or update
    ///     changes
    private record Event(
            String series,
            @Nullable LocalDate night,
            @Nullable String kb,
            boolean restart) {}

    /// Empty if the machine is not chosen.
    private Optional<CalendarGroup> group(Unit unit, Member member) {
        return chosen.test(unit, member) ? Optional.of(CalendarGroup.of(unit, member)) : Optional.empty();
    }

    private Appointment appointment(String id, List<Entry> entries, boolean paused) {
        Entry first = entries.getFirst();
        String who = first.cluster() != null
                ? first.cluster()
                : entries.size() + (entries.size() == 1 ? " machine" : " machines");
        String description = "%s, ring %s: %s%s. %s%sThe times assume approval, and that nothing fails."
                .formatted(
                        first.product(),
                        first.ring(),
                        entries.stream().limit(NAMES_MAX).map(Entry::name).collect(Collectors.joining(", ")),
                        entries.size() > NAMES_MAX ? " and more" : "",
                        first.forecast() ? "The update is a forecast. " : first.kb() == null ? "" : first.kb() + ". ",
                        paused ? "The fleet is paused. " : "");
        return new Appointment(
                UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString(),
                sequence,
                first.localStart().toInstant(),
                entries.stream()
                        .map(entry -> entry.localEnd().toInstant())
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                who + ": " + what(first),
                description,
                paused || first.forecast() || first.awaitsApproval());
    }

    private static String what(Entry entry) {
        if (entry.action() != UpdatePlan.Action.INSTALL) {
            return entry.action() == UpdatePlan.Action.UNINSTALL ? "removal, restart" : "restart";
        }
        String update = entry.onlyOthers()
                ? "other security updates"
                : switch (Objects.requireNonNullElse(entry.kind(), Release.Kind.CUMULATIVE)) {
                    case BASELINE -> "baseline";
                    case HOTPATCH -> "hotpatch";
                    case CUMULATIVE -> "cumulative update";
                    case OUT_OF_BAND -> "out-of-band update";
                };
        return entry.restart() ? update + ", restart" : update;
    }
}
