package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.HealthCheck;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.UpdateStep;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Proposes values for any setting by its type, with awkward names and the ends of each range. Some of
/// them are invalid, so that the service decides what a policy may be.
record RandomPolicies(SplittableRandom random) {
    static final String FLEET = """
            servers: [web-1, web-2, "007", {name: dc-1, roles: [domain-controller]}]
            clusters: [{name: sql, nodes: 2}]
            """;

    Policy changed(Policy policy, PolicySetting<?> changed) {
        Object value = value(changed.type(), policy);
        return Policy.of(setting -> setting == changed ? value : setting.setIn(policy));
    }

    private Object value(SettingType<?> type, Policy policy) {
        Supplier<String> ring =
                () -> policy.ringName(random.nextInt(policy.rings().size()));
        return switch (type) {
            case SettingType.Choice<?> choice -> any(choice.constants().toArray());
            case SettingType.Flag() -> random.nextBoolean();
            case SettingType.Count(int max) -> any(0, 1, max, max + 1);
            case SettingType.Minutes() -> minutes();
            case SettingType.Texts texts -> some(() -> any(texts.example(), texts.example(), name()));
            case SettingType.Rings() -> rings();
            case SettingType.Placements() ->
                List.of(
                        new Placement(
                                Placement.Kind.FAILS_TOGETHER,
                                "feed",
                                any("esx-2", "web-2"),
                                List.of("sql-1"),
                                List.of(),
                                List.of()),
                        Placement.on(
                                any("esx-1", "web-1", "sql", "007"),
                                List.of("007", "dc-1"),
                                any(List.of(), List.of("dc-1"), List.of("gone"))),
                        new Placement(
                                any(Placement.Kind.SITE, Placement.Kind.RACK),
                                any("Köln 1", "007", "no"),
                                null,
                                List.of("sql-2"),
                                List.of(),
                                List.of()));
            case SettingType.Applications() ->
                List.of(
                        new ApplicationEntry(
                                any("Köln 1", "007", "no", " "),
                                List.of("007", "web-1"),
                                any(List.of(), List.of("sql"), List.of("dc-1", "sql-1"), List.of("gone"))),
                        new ApplicationEntry(
                                any(null, "a, b"), List.of("sql-2"), any(List.of("dc-1"), List.of("007"))));
            case SettingType.Orders() -> some(() -> new Policy.Order(List.of(machine()), List.of(machine())));
            case SettingType.Gate() ->
                any(
                        FailureGate.AUTO,
                        new FailureGate(any(null, 0, 3, Integer.MAX_VALUE), any(null, 0.0, 1e-7, 100.0 / 3, 100.0)));
            case SettingType.Steps() ->
                some(() -> new UpdateStep(
                        any("backup", "no", "a-1"),
                        any(null, List.of(name())),
                        any(null, 1, 90, 240),
                        any(null, 0, 2_880),
                        any(null, UpdateStep.IfUnanswered.WAIT, UpdateStep.IfUnanswered.CONTINUE)));
            case SettingType.Checks() ->
                some(() -> random.nextBoolean()
                        ? new HealthCheck(any("ldap", "1", "no"), any(null, name()), any(1, 65_535), null, null)
                        : new HealthCheck(
                                any("up", "1e3"),
                                null,
                                null,
                                "https://shop/" + any("a#b", "u\u0308?x=[1]"),
                                any(null, 200, 599)));
            case SettingType.Tables() ->
                new TableChoices(
                        some(() -> "ring=" + name()),
                        some(() -> any("auto", "group=" + name())),
                        some(() -> "sheet=" + name()),
                        some(() -> new TableChoices.OtherRing(
                                any(null, name()), any(null, window(policy)), any(name(), ring.get()))));
            case SettingType.Zone() -> any("UTC", "Europe/Berlin", "W. Europe Standard Time", "+02:00", "Mars");
            case SettingType.Schedule() -> window(policy);
            case SettingType.Schedules() ->
                byName(() -> any("keep", "Ignore", "evenings", "007", "Bu\u0308ro"), () -> window(Policy.DEFAULT));
            case SettingType.WindowsByRing _ -> byName(ring, () -> window(policy));
            case SettingType.Freezes() ->
                some(() -> new Freeze(
                        name(),
                        LocalDate.of(any(2000, 2027), 1, 1),
                        LocalDate.of(any(2027, 2099), 1, 6),
                        any(null, ring.get()),
                        any(null, name())));
        };
    }

    private List<Policy.Ring> rings() {
        int count = random.nextInt(40) == 0 ? Policy.RINGS_MAX : any(1, 2, 2, 3, 3, 4);
        List<Policy.Ring> rings = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            double share = i == count ? 100 : 100.0 * i / count;
            if (count == Policy.RINGS_MAX) {
                rings.add(new Policy.Ring(any(null, "Ring " + i), share, i));
                continue;
            }
            Double batch = any(null, null, 1.0, 100.0 / 7);
            rings.add(new Policy.Ring(
                    any(null, name(), name(), name()),
                    i == count ? share : any(0.0, share),
                    minutes(),
                    any(null, null, List.of(machine())),
                    any(null, null, List.of(name())),
                    any(null, null, List.of(), List.of(any("web-1", "WEB-2", "007", "sql", "gone"))),
                    i == count ? null : any(null, null, 1, Policy.PER_ROLE_MAX),
                    batch,
                    batch == null ? null : any(null, minutes()),
                    any(null, null, null, null, false, i == 1 ? Boolean.TRUE : null)));
        }
        return rings;
    }

    private String name() {
        return any(
                "pilot",
                "Ring 1",
                "0",
                "1",
                "007",
                "1e3",
                "no",
                "null",
                "~",
                "12:30",
                "2027-01-06",
                "a: b #c",
                "'q\"\\",
                " padded ",
                "Bu\u0308ro",
                "Büro 2",
                "a\u00a0b",
                "a\tb",
                "первый",
                "試験",
                "😀",
                "[x]",
                "5%",
                "*",
                "&a",
                "- x",
                "?");
    }

    private String machine() {
        return any("web-1", "WEB-2", "web-*", "dc-?", "sql", "sql-1", "007", "gone", "büro-1");
    }

    private String window(Policy policy) {
        return policy.allSchedules().isEmpty() || random.nextBoolean()
                ? any(
                        "mon-fri 18:00-23:00",
                        " Sat 22:00 6h ",
                        "3rd Wed 8-11 PM; sun 01:00 90m Europe/Berlin",
                        "sa\u00a022:00 4h",
                        "never",
                        "at noon",
                        "")
                : any(policy.allSchedules().keySet().toArray(String[]::new));
    }

    private int minutes() {
        return any(0, 0, 1, 90, 1_440, 90 * 1_440, Policy.MINUTES_MAX - 1, Policy.MINUTES_MAX);
    }

    private Map<String, String> byName(Supplier<String> name, Supplier<String> text) {
        Map<String, String> entries = new TreeMap<>();
        some(name).forEach(key -> entries.put(key, text.get()));
        return entries;
    }

    private <T> List<T> some(Supplier<T> item) {
        return Stream.generate(item).limit(any(0, 1, 1, 2)).toList();
    }

    @SafeVarargs
    private <T> T any(T... values) {
        return values[random.nextInt(values.length)];
    }
}
