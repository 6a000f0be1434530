package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.ring.LostReleases;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the warning with what the engine does, and follows the printed layout as a reader would.

@Tag("thorough")
class LostReleasesTest extends FleetStory {

    private static final Pattern STEP = Pattern.compile(
            "(?:in ring (\\w+), )?(set|remove|change the window) \"([^\"]+?)(?:: ([^\"]+))?\"(?: to \"([^\"]+)\" \\(([^)]+))?");
    private static final String SATURDAY = "saturday 22:00 6 UTC";

    private final Map<String, MaintenanceWindow> windows = new LinkedHashMap<>();
    private final Map<String, Integer> nodes = new HashMap<>();
    private final List<String> grouped = new ArrayList<>();
    private ObjectNode settings;

    @Test
    void theWeeklyPolicyOfInitWorks() {
        likeInit(SATURDAY);

        assertThat(warning()).isEmpty();
        assertThat(lostInAYear()).isEmpty();
    }

    @Test
    void monthlyWindow() {
        likeInit("patch-tuesday+3 22:00 6 UTC");
        LostReleases warning = warning().orElseThrow();

        assertThat(warning.machines(fleet.context().topology())).containsExactlyInAnyOrderElementsOf(lostInAYear());
        assertThat(warning.remedy().toString())
                .contains(
                        "in ring broad, change the window \"patch-tuesday+3 22:00 6h UTC\" to \"patch-tuesday+17 22:00 8h UTC");
        assertThat(plan(YearMonth.of(2025, 1)).diagnostics().getFirst().code())
                .isEqualTo(DiagnosticCode.RINGS_LOSE_RELEASES);

        follow(warning);
        assertThat(warning()).isEmpty();
        assertThat(lostInAYear()).isEmpty();
    }

    @Test
    void onlyTheServerThatLosesAnUpdateMovesAndItsPartnerStaysApart() {
        likeAWorkbook();
        LostReleases warning = warning().orElseThrow().from(fleet.context().minute());

        assertThat(warning.cause().toString()).endsWith("at risk: 2025-01)");
        assertThat(lostIn(YearMonth.of(2025, 1))).containsExactly("backup-1");
        assertThat(warning.from(Minutes.of(Instant.parse("2025-02-01T00:00:00Z")))
                        .cause()
                        .toString())
                .endsWith("at risk: 2025-10)");
        assertThat(warning.remedy().toString())
                .containsOnlyOnce("change")
                .endsWith("\"patch-tuesday+8 10:00 4h UTC\" (backup-1)");
        assertThat(warning.actions())
                .map(action -> action.view("lab").page())
                .containsExactly("/fleets/lab/windows/machines/backup-1?text=patch-tuesday%2B8+10%3A00+4h+UTC");

        windows.put(
                "backup-2",
                Window.parse("patch-tuesday+8 13:00-17:00 America/New_York").resolve());
        windows.put("backup-1", Window.parse("patch-tuesday+1 18:00-22:00 UTC").resolve());
        warning = warning().orElseThrow();
        assertThat(warning.remedy().toString()).endsWith("\"patch-tuesday+15 18:00 4h UTC\" (backup-1)");
        follow(warning);
        assertThat(warning()).isEmpty();
        assertThat(lostInAYear()).isEmpty();
    }

    private void likeAWorkbook() {
        windows.put("test-1", Window.parse("patch-tuesday+2 20:00-23:00 UTC").resolve());
        windows.put("web-1", Window.parse("third saturday 22:00-02:00 UTC").resolve());
        windows.put("web-2", Window.parse("fourth saturday 22:00-02:00 UTC").resolve());
        windows.put("backup-1", Window.parse("third wednesday 10:00-14:00 UTC").resolve());
        grouped.addAll(List.of("web-1", "web-2"));
        set(
                "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 1440}, {'name': 'broad', 'sharePercent': 100}]");
    }

    @Test
    void randomPoliciesAreJudgedAsTheEngineRunsThem() {
        int seeds = Integer.getInteger("layouts", 60);
        int warned = 0;
        for (int seed = 0; seed < seeds; seed++) {
            randomFleet(new SplittableRandom(seed));
            Optional<LostReleases> warning = warning();
            String story =
                    "seed %d: %s %s %s %s".formatted(seed, settings, windows, nodes, warning.map(LostReleases::remedy));
            assertThat(warning.isEmpty())
                    .as(story)
                    .isEqualTo(lostIn(YearMonth.of(2025, 1)).isEmpty());
            if (warning.isPresent()) {
                warned++;
                follow(warning.get());
                assertThat(warning()).as(story).isEmpty();
                assertThat(lostIn(YearMonth.of(2025, 4))).as(story).isEmpty();
            }
        }
        assertThat(warned).isBetween(seeds / 5, seeds * 4 / 5);
    }

    private void likeInit(String usual) {
        nodes.put("sql", 2);
        add(List.of("sql"), usual);
        add(names("test", 2), "wednesday 10:00 6 UTC");
        add(names("web", 8), usual);
        add(names("dc", 2), "sunday 03:00 3 UTC");
        grouped.addAll(names("dc", 2));
        set("""
                'failureGate': {'auto': true}, 'clusterSoakMinutes': 30, 'otherUpdates': 'with-restart', 'rings': [
                {'name': 'test', 'machines': ['test-*'], 'soakMinutes': 1440},
                {'name': 'pilot', 'sharePercent': 5, 'perRole': 1, 'soakMinutes': 2880},
                {'name': 'broad', 'sharePercent': 100, 'batchPercent': 50, 'batchSoakMinutes': 60}]""");
    }

    private void randomFleet(SplittableRandom random) {
        windows.clear();
        grouped.clear();
        nodes.put("sql", random.nextInt(2, 7));
        for (List<String> units :
                List.of(List.of("sql"), names("web", 5), names("dc", 3), names("old", random.nextInt(3)))) {
            String day = random.nextInt(4) == 0
                    ? "patch-tuesday+" + random.nextInt(1, 27)
                    : Window.DAYS.get(random.nextInt(2, 7));
            add(units, "%s %02d:00 %d UTC".formatted(day, random.nextInt(24), random.nextInt(2, 9)));
        }
        grouped.addAll(names("dc", 3));
        int count = random.nextInt(1, 5);
        List<String> rings = IntStream.rangeClosed(1, count)
                .mapToObj(ring -> "{'name': 'r%d', 'sharePercent': %d, 'soakMinutes': %d%s}"
                        .formatted(
                                ring,
                                100 * ring / count,
                                List.of(0, 60, 1_440, 2_880, 14_400).get(random.nextInt(5)),
                                random.nextInt(3) == 0 ? ", 'batchPercent': 34, 'batchSoakMinutes': 90" : ""))
                .toList();
        set("'clusterSoakMinutes': %d, 'rings': %s%s"
                .formatted(
                        30 * random.nextInt(3),
                        rings,
                        random.nextInt(3) == 0 ? ", 'order': [{'first': ['sql'], 'then': ['web-*']}]" : ""));
        if (random.nextBoolean()) {
            settings.putObject("failureGate").put("auto", true);
        }
    }

    private void add(List<String> units, String text) {
        units.forEach(unit -> windows.put(unit, MaintenanceWindow.parse(text)));
    }

    private void set(String policy) {
        settings = new ObjectMapper().valueToTree(policy(policy));
    }

    private Optional<LostReleases> warning() {
        heartbeatSeconds = null;
        String json = settings.toString();
        createWithShippedReleases("2025-01-13", json.substring(1, json.length() - 1));
        windows.forEach((unit, own) -> {
            window = own;
            roles = List.of(unit.replaceFirst("-.*", ""));
            if (nodes.containsKey(unit)) {
                cluster(unit, nodes.get(unit));
            } else if (unit.startsWith("old")) {
                fleet.register(List.of(new MachineSpec(
                        unit,
                        new Standing.Told("windows-server-2022", "KB5048654", null, false),
                        roles,
                        null,
                        own,
                        null)));
                notEligible(unit);
            } else {
                register(null, List.of(unit));
            }
        });
        fleet.register(new MachineGroup("dcs", MachineGroup.Kind.GENERAL, grouped));
        settle();
        return LostReleases.of(
                fleet.context().topology(), fleet.context().plan().definition());
    }

    private void follow(LostReleases warning) {
        Policy policy = fleet.context().policy();
        STEP.matcher(warning.remedy().toString()).results().forEach(step -> {
            int ring = policy.rings().stream().map(Policy.Ring::name).toList().indexOf(step.group(1));
            ObjectNode target =
                    ring < 0 ? settings : (ObjectNode) settings.get("rings").get(ring);
            switch (step.group(2)) {
                case "set" -> target.put(step.group(3) + "Minutes", Durations.seconds(step.group(4)) / 60);
                case "remove" -> target.remove(List.of("batchPercent", "batchSoakMinutes"));
                default ->
                    fleet.context()
                            .topology()
                            .units()
                            .filter(unit -> unit.ring() == ring
                                    && unit.window()
                                            .equals(Window.parse(step.group(3)).resolve()))
                            .filter(unit -> step.group(6).endsWith(" more")
                                    || List.of(step.group(6).split(", ", -1)).contains(unit.name()))
                            .forEach(unit -> windows.put(
                                    unit.name(), Window.parse(step.group(5)).resolve()));
            }
        });
    }

    private Set<String> lostInAYear() {
        return lostIn(YearMonth.of(2025, 12));
    }

    /// The machines that do not begin each month's release before the next one, from January on.
    private Set<String> lostIn(YearMonth last) {
        List<UpdatePlan.Entry> punctual = plan(last).timed().stream()
                .filter(entry -> entry.month() != null
                        && entry.month().getYear() == last.getYear()
                        && entry.kind() != Release.Kind.OUT_OF_BAND)
                .filter(entry -> entry.start()
                        .isBefore(PatchTuesday.releaseInstant(
                                PatchTuesday.of(entry.month().plusMonths(1)))))
                .toList();
        return fleet.context()
                .topology()
                .machines()
                .map(Member::name)
                .filter(name -> punctual.stream()
                                .filter(entry -> entry.name().equals(name))
                                .map(UpdatePlan.Entry::month)
                                .distinct()
                                .count()
                        < last.getMonthValue())
                .collect(Collectors.toSet());
    }

    private UpdatePlan plan(YearMonth last) {
        return RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Through(last), () -> false);
    }
}
