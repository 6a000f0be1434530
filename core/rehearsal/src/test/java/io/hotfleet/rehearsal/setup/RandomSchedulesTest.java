package io.hotfleet.rehearsal.setup;

import static java.time.temporal.TemporalAdjusters.dayOfWeekInMonth;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Fleet;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Sets up generated sheets, and compares the plans of the result with a calendar of the test's own.
///
/// `-Dseeds=N` runs more sheets.
@Tag("thorough")
class RandomSchedulesTest {
    private static final YearMonth NEXT = YearMonth.of(2027, 1);
    private static final List<String> GROUPS =
            List.of("Test", "QA", "Apps", "Web", "SQL", "Wave 1", "Wave 2", "Wave 10", "Critical", "Büro");
    private static final List<String> SYSTEMS =
            List.of("2025 Standard", "2025 Datacenter", "2022 Standard", "2019 Standard", "2016 Standard");
    /// A window that closes sooner than this after a server's turn has come is not counted as one that it missed.
    private static final Duration UPDATE = Duration.ofMinutes(50);

    private record Schedule(String days, Predicate<LocalDate> opensOn, int hour, int hours) {
        String text() {
            return "%s %02d:00-%02d:00".formatted(days, hour, (hour + hours) % 24);
        }

        /// The start and end of the first window that is still open at this time.
        List<Instant> openAt(Instant time, ZoneId zone) {
            return Stream.iterate(LocalDate.ofInstant(time, zone).minusDays(1), day -> day.plusDays(1))
                    .filter(opensOn)
                    .map(day -> List.of(
                            day.atTime(hour, 0).atZone(zone).toInstant(),
                            day.atTime(hour, 0).plusHours(hours).atZone(zone).toInstant()))
                    .filter(window -> window.getLast().isAfter(time))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private record Server(String group, String system, String cluster, Schedule schedule) {}

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 25));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyServerGetsItsFirstWindowUnlessPilotsOrTurnsPreventIt(int seed) {
        Random random = new Random(seed * 7_919L);
        ZoneId zone = ZoneId.of(pick(random, List.of("UTC", "Europe/Berlin", "America/Chicago", "Asia/Tokyo")));
        Map<String, Server> servers = servers(random);
        String sheet = servers.entrySet().stream()
                .map(row -> String.join(
                        ",",
                        row.getKey(),
                        "Windows Server " + row.getValue().system(),
                        row.getValue().group(),
                        row.getValue().cluster(),
                        row.getValue().schedule().text()))
                .collect(Collectors.joining("\n", "Server,OS,Patch group,Cluster,Maintenance window\n", "\n"));
        SetupProposal proposal = Setups.propose(Setups.in(zone.getId()), sheet);
        Fleet fleet = known(Setups.fleet(proposal, sheet));
        Policy policy = fleet.policy();

        for (YearMonth month : List.of(NEXT, NEXT.plusMonths(1 + random.nextInt(11)))) {
            UpdatePlan plan = Setups.plan(fleet, month);
            String story = "seed %d, %s%n%s%s".formatted(seed, month, sheet, proposal.fleetFile());
            Instant release = patchTuesday(month)
                    .atTime(10, 0)
                    .atZone(ZoneId.of("America/Los_Angeles"))
                    .toInstant();
            assertThat(plan.timed()).as(story).extracting(Entry::name).containsAll(servers.keySet());
            assertPilots(plan, policy, servers, story);
            for (Entry entry : plan.timed()) {
                Server server = servers.get(entry.name());
                List<Instant> window = server.schedule().openAt(entry.start(), zone);
                assertThat(entry.start()).as("%s in %s", entry.name(), story).isAfterOrEqualTo(window.getFirst());
                assertThat(entry.end()).as("%s in %s", entry.name(), story).isBeforeOrEqualTo(window.getLast());

                boolean takesTurns = !server.cluster().isEmpty() || entry.name().startsWith("dc");
                Instant turn = plan.timed().stream()
                        .filter(pilot -> policy.isPilotRing(ring(plan, pilot)) && ring(plan, pilot) < ring(plan, entry))
                        .map(pilot -> policy.isPilotRing(ring(plan, entry))
                                ? pilot.end().plus(soak(policy, plan, pilot))
                                : pilot.end().plus(Duration.ofDays(1)))
                        .max(Comparator.naturalOrder())
                        .orElse(release);
                Instant due = server.schedule().openAt(turn.plus(UPDATE), zone).getFirst();
                assertThat(takesTurns || !window.getFirst().isAfter(due))
                        .as("%s begins %s instead of %s in %s", entry.name(), entry.start(), due, story)
                        .isTrue();
                if (month.equals(NEXT)
                        && window.getFirst()
                                .isAfter(server.schedule()
                                        .openAt(release.plus(UPDATE), zone)
                                        .getFirst())) {
                    assertThat(proposal.notes()).as(story).anyMatch(note -> note.is(SetupText.LATER_THAN_FIRST_WINDOW));
                }
            }
        }
    }

    /// As after the agents have reported. The sheet alone would leave Server 2025 held in a hotpatch month.
    private static Fleet known(Fleet fleet) {
        return fleet.with(
                fleet.machines().stream()
                        .map(machine -> machine.with(Facts.passing()
                                .with(Map.of(Fact.PRODUCT, machine.facts().product(), Fact.KB, "up-to-date"))))
                        .toList(),
                List.of());
    }

    /// Otherwise a set-up could excuse any delay by calling more servers pilots.
    private static void assertPilots(UpdatePlan plan, Policy policy, Map<String, Server> servers, String story) {
        List<String> groups = plan.timed().stream()
                .filter(entry -> policy.isPilotRing(ring(plan, entry)))
                .map(entry -> servers.get(entry.name()).group())
                .distinct()
                .toList();
        if (servers.values().stream().anyMatch(server -> server.group().matches("Test|QA"))) {
            assertThat(groups).as(story).isNotEmpty().isSubsetOf("Test", "QA");
        } else {
            assertThat(groups).as(story).hasSize(1).doesNotContain("");
        }
    }

    private static Duration soak(Policy policy, UpdatePlan plan, Entry entry) {
        return Duration.ofMinutes(policy.rings().get(ring(plan, entry)).soakMinutes());
    }

    private static int ring(UpdatePlan plan, Entry entry) {
        return plan.rings().indexOf(entry.ring());
    }

    private static Map<String, Server> servers(Random random) {
        List<String> groups = new ArrayList<>(GROUPS);
        Collections.shuffle(groups, random);
        List<Schedule> schedules =
                Stream.generate(() -> schedule(random)).limit(6).toList();
        Map<String, Server> servers = new LinkedHashMap<>();
        for (String group : groups.subList(0, 2 + random.nextInt(6))) {
            Schedule usual = pick(random, schedules);
            int size = 1 + random.nextInt(random.nextInt(4) == 0 ? 25 : 5);
            for (int i = 0; i < size; i++) {
                boolean exception = i > 0 && random.nextInt(8) == 0;
                servers.put(
                        (random.nextInt(15) == 0 ? "dc" : "srv") + servers.size(),
                        new Server(
                                i > 0 && random.nextInt(25) == 0 ? "" : group,
                                pick(random, SYSTEMS),
                                "",
                                exception ? schedule(random) : usual));
            }
            Server node = new Server(group, pick(random, SYSTEMS), "cl" + servers.size(), usual);
            for (int i = random.nextInt(5) == 0 ? 2 + random.nextInt(3) : 0; i > 0; i--) {
                servers.put("node" + servers.size(), node);
            }
        }
        return servers;
    }

    private static Schedule schedule(Random random) {
        DayOfWeek day = random.nextBoolean() ? DayOfWeek.SATURDAY : DayOfWeek.of(1 + random.nextInt(7));
        int hour = pick(random, List.of(4, 10, 18, 20, 22));
        int hours = pick(random, List.of(2, 2, 4, 4, 8));
        int week = 1 + random.nextInt(4);
        int offset = 1 + random.nextInt(14);
        return switch (random.nextInt(5)) {
            case 0 ->
                new Schedule(
                        List.of("first", "second", "third", "fourth").get(week - 1) + " " + day,
                        date -> date.equals(date.with(dayOfWeekInMonth(week, day))),
                        hour,
                        hours);
            case 1 ->
                new Schedule(
                        "patch-tuesday+" + offset + "d",
                        date -> date.minusDays(offset).equals(patchTuesday(YearMonth.from(date.minusDays(offset)))),
                        hour,
                        hours);
            default -> new Schedule(day.toString(), date -> date.getDayOfWeek() == day, hour, hours);
        };
    }

    private static LocalDate patchTuesday(YearMonth month) {
        return month.atDay(1).with(dayOfWeekInMonth(2, DayOfWeek.TUESDAY));
    }

    private static <T> T pick(Random random, List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
