package io.hotfleet.console.policy;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.ScheduleRules;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.rest.ProblemException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The fleet's zone, named schedules, windows of rings and freezes, as text. The schedules and freezes end with an
/// empty row for a new one.
record SchedulesForm(String version, String zone, List<Named> schedules, List<Named> rings, List<Days> freezes) {
    record Named(String name, String text) {}

    record Days(String name, String from, String to, String ring, String reason) {}

    private static final Named NO_SCHEDULE = new Named("", "");
    private static final Days NO_FREEZE = new Days("", "", "", "", "");

    static SchedulesForm of(Policy policy, String version) {
        return new SchedulesForm(
                version,
                Objects.toString(policy.zone(), ""),
                Stream.concat(
                                policy.allSchedules().entrySet().stream()
                                        .map(one -> new Named(one.getKey(), one.getValue())),
                                Stream.of(NO_SCHEDULE))
                        .toList(),
                IntStream.range(0, policy.rings().size())
                        .mapToObj(policy::ringName)
                        .map(ring -> new Named(ring, policy.allRingWindows().getOrDefault(ring, "")))
                        .toList(),
                Stream.concat(
                                policy.allFreezes().stream()
                                        .map(one -> new Days(
                                                one.name(),
                                                one.from().toString(),
                                                one.to().toString(),
                                                Objects.toString(one.ring(), ""),
                                                Objects.toString(one.reason(), ""))),
                                Stream.of(NO_FREEZE))
                        .toList());
    }

    static SchedulesForm of(Fields fields) {
        Function<String, Named> named = row -> new Named(fields.text(row), fields.text(row + "text"));
        return new SchedulesForm(
                fields.required("version"),
                fields.text("zone"),
                rows(fields, "schedule").map(named).toList(),
                rows(fields, "ring").map(named).toList(),
                rows(fields, "freeze")
                        .map(row -> new Days(
                                fields.text(row),
                                fields.text(row + "from"),
                                fields.text(row + "to"),
                                fields.text(row + "ring"),
                                fields.text(row + "reason")))
                        .toList());
    }

    /// A row counts as soon as one of its fields is filled, so that an incomplete one is refused and not dropped.
    Policy appliedTo(Policy current) {
        Policy named = current.with(PolicySetting.ZONE, Address.required("/zone", zone))
                .with(PolicySetting.SCHEDULES, enteredSchedules());
        try {
            named = named.with(PolicySetting.ZONE, named.zoneId().getId());
        } catch (IllegalArgumentException e) {
            throw new Mistake("/zone", Mistake.Kind.NOT_ZONE, zone);
        }
        Policy policy = named.with(PolicySetting.RING_WINDOWS, enteredRingWindows(named))
                .with(PolicySetting.FREEZES, enteredFreezes());
        ScheduleRules.fault(policy).ifPresent(fault -> {
            throw ProblemException.invalid("/" + fault.getKey(), fault.getValue());
        });
        return policy;
    }

    private Map<String, String> enteredSchedules() {
        Map<String, String> entered = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (int n = 0; n < schedules.size(); n++) {
            Named row = schedules.get(n);
            String field = "/schedule" + n;
            if (row.equals(NO_SCHEDULE)) {
                continue;
            }
            if (!Window.NAME.matcher(Address.required(field, row.name())).matches()) {
                throw new Mistake(field, Mistake.Kind.NOT_ONE_WORD, row.name());
            }
            requireNew(field, row.name(), taken);
            if (Address.window(field + "text", row.text()).name() != null) {
                throw new Mistake(field + "text", Mistake.Kind.NOT_SCHEDULE, row.text());
            }
            entered.put(row.name(), row.text());
        }
        return entered;
    }

    /// @param named has the zone and the schedules to which a window may refer
    private Map<String, String> enteredRingWindows(Policy named) {
        Map<String, String> entered = new HashMap<>();
        for (int n = 0; n < rings.size(); n++) {
            Named row = rings.get(n);
            if (!row.text().isEmpty()) {
                try {
                    Window.parse(row.text()).resolve(named);
                } catch (IllegalArgumentException e) {
                    throw ProblemException.invalid("/ring" + n + "text", String.valueOf(e.getMessage()));
                }
                entered.put(row.name(), row.text());
            }
        }
        return entered;
    }

    private List<Freeze> enteredFreezes() {
        List<Freeze> entered = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (int n = 0; n < freezes.size(); n++) {
            if (!freezes.get(n).equals(NO_FREEZE)) {
                Freeze freeze = freeze("/freeze" + n, freezes.get(n));
                requireNew("/freeze" + n, freeze.name(), taken);
                entered.add(freeze);
            }
        }
        return entered;
    }

    private static Freeze freeze(String field, Days row) {
        LocalDate from = date(field + "from", row.from());
        LocalDate to = date(field + "to", row.to());
        String name = row.name().isEmpty() ? row.from() : row.name();
        if (!Freeze.NAME.matcher(name).matches()) {
            throw new Mistake(field, Mistake.Kind.NOT_ONE_LINE, name);
        }
        if (to.isBefore(from)) {
            throw new Mistake(field + "to", Mistake.Kind.ENDS_BEFORE_START, row.to());
        }
        if (!row.reason().isEmpty() && !Freeze.REASON.matcher(row.reason()).matches()) {
            throw new Mistake(field + "reason", Mistake.Kind.NOT_ONE_LINE, row.reason());
        }
        return new Freeze(name, from, to, Address.orNull(row.ring()), Address.orNull(row.reason()));
    }

    private static void requireNew(String field, String name, Set<String> taken) {
        if (!taken.add(Names.key(name))) {
            throw new Mistake(field, Mistake.Kind.NAME_TAKEN, name);
        }
    }

    private static LocalDate date(String field, String text) {
        try {
            return LocalDate.parse(Address.required(field, text));
        } catch (DateTimeException e) {
            throw new Mistake(field, Mistake.Kind.NOT_DATE, text);
        }
    }

    private static Stream<String> rows(Fields fields, String kind) {
        return IntStream.rangeClosed(0, ScheduleRules.ENTRIES_MAX)
                .mapToObj(row -> kind + row)
                .takeWhile(fields::has);
    }
}
