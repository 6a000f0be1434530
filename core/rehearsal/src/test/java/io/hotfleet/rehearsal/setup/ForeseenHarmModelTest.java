package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rehearsal.scenario.MachineLog;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs October 2026 for generated fleet files, and judges what the machines went through by what the file declares.
/// It uses none of the engine's rules. `-Dseeds=N` runs more files.
@Tag("seeds")
@Tag("thorough")
class ForeseenHarmModelTest {
    /// October's baseline of Server 2025, with a confirmed issue for Exchange. Its fix comes in November.
    private static final String FAULTY = "KB5126646";

    private static final Window ALWAYS_LATE = new Window(null, 14, 9);
    private static final List<Window> WINDOWS = List.of(
            ALWAYS_LATE,
            new Window(DayOfWeek.SATURDAY, 14, 9),
            new Window(DayOfWeek.SATURDAY, 16, 7),
            new Window(DayOfWeek.WEDNESDAY, 3, 3));

    /// @param day null for every day
    private record Window(DayOfWeek day, int hour, int hours) {
        boolean isOpen(long seconds) {
            ZonedDateTime time = Instant.ofEpochSecond(seconds).atZone(ZoneOffset.UTC);
            return (day == null || time.getDayOfWeek() == day)
                    && time.getHour() >= hour
                    && time.getHour() < hour + hours;
        }

        boolean meets(Window other) {
            return (day == null || other.day == null || day == other.day)
                    && hour < other.hour + other.hours
                    && other.hour < hour + hours;
        }

        @Override
        public String toString() {
            String days = day == null ? "daily" : day.name().toLowerCase(Locale.ROOT);
            return "%s %02d:00-%02d:00 UTC".formatted(days, hour, hour + hours);
        }
    }

    /// @param host null for a physical machine
    private record Server(String name, String role, Window window, String host, boolean isSlow) {
        String declared() {
            return "  - {name: %s, roles: [%s], window: '%s'%s}\n"
                    .formatted(name, role, window, host == null ? "" : ", runsOn: " + host);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingHappensThatTheFileForbids(int seed) {
        Random random = new Random(seed * 7919L);
        List<Server> servers = servers(random);
        int slots = random.nextInt(3) == 0 ? 1 + random.nextInt(3) : 0;
        String file = file(servers, slots, random.nextBoolean());

        Map<String, MachineLog> logs = Setups.run(Setups.read(file)).logs();

        for (Server server : servers) {
            MachineLog log = logs.get(server.name);
            List<Server> guests =
                    servers.stream().filter(one -> server.name.equals(one.host)).toList();
            boolean carriesPair = guests.stream()
                            .filter(guest -> guest.role.equals("web-server"))
                            .count()
                    == 2;
            boolean waits = carriesPair || server.role.equals("exchange");
            boolean mayBeLate = slots > 0 || servers.stream().anyMatch(Server::isSlow);
            if (waits || !mayBeLate) {
                assertThat(log.running().contains(FAULTY))
                        .as("%s is updated in%n%s", server, file)
                        .isEqualTo(!waits);
            }
            for (var restart : log.ordered()) {
                long at = restart.fromSeconds();
                assertThat(server.window.isOpen(at))
                        .as("%s restarts in its window in%n%s", server, file)
                        .isTrue();
                if (!mayBeLate && !guests.isEmpty() && haveCommonTime(server, guests)) {
                    assertThat(guests)
                            .as("%s waits for its guests' windows in%n%s", server, file)
                            .allMatch(guest -> guest.window.isOpen(at));
                }
                if (slots > 0) {
                    assertThat(logs.values().stream().flatMap(other -> other.ordered().stream()))
                            .as("restarts at once in%n%s", file)
                            .filteredOn(other -> other.fromSeconds() <= at && at < other.toSeconds())
                            .hasSizeLessThanOrEqualTo(slots);
                }
            }
        }
        for (var down : logs.get("www-1").downtimes()) {
            assertThat(logs.get("www-2").downtimes())
                    .as("the pair keeps a member in%n%s", file)
                    .noneMatch(
                            other -> other.fromSeconds() < down.toSeconds() && down.fromSeconds() < other.toSeconds());
        }
    }

    private static boolean haveCommonTime(Server host, List<Server> guests) {
        return guests.stream()
                .allMatch(guest -> guest.window.meets(host.window)
                        && guests.stream().allMatch(other -> other.window.meets(guest.window)));
    }

    private static List<Server> servers(Random random) {
        List<Server> servers = new ArrayList<>();
        int hosts = 2 + random.nextInt(2);
        boolean hasSlowServers = random.nextInt(3) == 0;
        for (int i = 1; i <= hosts; i++) {
            Window window = random.nextBoolean() ? ALWAYS_LATE : WINDOWS.get(random.nextInt(WINDOWS.size()));
            servers.add(new Server("host-" + i, "hyper-v", window, null, hasSlowServers && random.nextInt(4) == 0));
        }
        for (int i = 1; i <= 5; i++) {
            String role = i <= 2 ? "web-server" : random.nextInt(4) == 0 ? "exchange" : "books";
            servers.add(new Server(
                    (i <= 2 ? "www-" : "app-") + i,
                    role,
                    WINDOWS.get(random.nextInt(WINDOWS.size())),
                    random.nextInt(4) == 0 ? null : "host-" + (1 + random.nextInt(hosts)),
                    hasSlowServers && random.nextBoolean()));
        }
        return servers;
    }

    private static String file(List<Server> servers, int slots, boolean hasOneRing) {
        StringBuilder file = new StringBuilder("defaults: {product: windows-server-2025, kb: up-to-date}\nservers:\n");
        servers.forEach(server -> file.append(server.declared()));
        file.append("neverTogether: [{name: www, machines: [www-1, www-2]}]\nscenario: {from: 2026-10}\n");
        List<String> slow = servers.stream()
                .filter(Server::isSlow)
                .map(server -> "{at: 2026-10-13, machine: %s, fault: slow-node, value: 900}".formatted(server.name))
                .toList();
        List<String> policy = new ArrayList<>();
        if (slots > 0) {
            policy.add("slotsMax: " + slots);
        }
        if (hasOneRing) {
            policy.add("rings: [{name: all, share: 100%}]");
        }
        return file + "events: %s\npolicy: {%s}\n".formatted(slow, String.join(", ", policy));
    }
}
