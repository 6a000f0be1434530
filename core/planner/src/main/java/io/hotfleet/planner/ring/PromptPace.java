package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Gives a policy the pace `prompt`.
///
/// 1. Hotpatches get weekday evenings, unless the policy has already decided about them.
/// 2. Each pilot ring gets the first weeknight on which it is open, unless its own windows are as early.
/// 3. A ring that gets a weeknight names its present pilots in place of its share, because only named
///    machines may use that window. It keeps `perRole`, so that a lost pilot is replaced.
/// 4. The last pilot ring soaks for two days, unless it states its soak.
///
/// Other soaks, batches and the members of patch groups stay as they are.
@NullMarked
public final class PromptPace {
    private static final String EVENINGS = "mon-fri 18:00-23:00";
    private static final String NIGHT = " 19:00-23:00";
    /// For a release that is imported late.
    private static final int IMPORT_MINUTES = 12 * 60;
    /// What a ring's updates take. A weeknight of which less is left is of no use.
    private static final int WORK_MINUTES = 60;

    /// No week lies between the rings at this pace, so the soak is the whole trial.
    private static final int SOAK_MINUTES = 2 * 24 * 60;

    private PromptPace() {}

    /// @param topology under that policy, with its pilots chosen
    /// @param month whose Patch Tuesday decides the weeknights
    public static Policy of(Policy policy, Topology topology, YearMonth month) {
        List<Unit> windowed =
                topology.units().filter(unit -> unit.window() != null).toList();
        if (windowed.isEmpty()) {
            return policy;
        }
        List<Policy.Ring> rings = new ArrayList<>(policy.rings());
        int last = policy.lastPilotRing();
        if (last >= 0 && rings.get(last).soakMinutes() == null) {
            rings.set(last, rings.get(last).soaking(SOAK_MINUTES));
        }
        Map<String, String> nights = new TreeMap<>(policy.allExtraWindows());
        long ready = Minutes.of(PatchTuesday.releaseInstant(PatchTuesday.of(month))) + IMPORT_MINUTES;
        for (int ring = 0; policy.isPilotRing(ring); ring++) {
            int number = ring;
            List<Unit> pilots =
                    windowed.stream().filter(unit -> unit.ring() == number).toList();
            long start = ready;
            if (!pilots.isEmpty()) {
                String night = nights.getOrDefault(policy.ringName(ring), firstNight(pilots, ready, policy));
                long early = opening(Window.parse(night).resolve(policy), ready);
                for (Unit pilot : pilots) {
                    start = Math.max(start, opening(pilot.regularWindow(), ready));
                }
                Policy.Ring named = naming(rings.get(ring), number, topology);
                if (early < start && named.namesMembers()) {
                    nights.put(policy.ringName(ring), night);
                    rings.set(ring, named);
                    start = early;
                }
            }
            ready = start + WORK_MINUTES + rings.get(ring).soak();
        }
        int next = policy.lastPilotRing() + 1;
        if (policy.with(PolicySetting.RINGS, rings).isPilotRing(next)) {
            // Without the share before it, this ring would count as a pilot ring.
            rings.set(next, rings.get(next).withoutPilots());
        }
        boolean decided = policy.hotpatchesAtAnyTime() || policy.hotpatchSchedule() != null;
        return policy.with(PolicySetting.RINGS, rings)
                .with(PolicySetting.EXTRA_WINDOWS, nights.isEmpty() ? null : nights)
                .with(
                        PolicySetting.HOTPATCH_SCHEDULE,
                        decided ? policy.hotpatchSchedule() : inZoneOf(windowed, EVENINGS, policy));
    }

    private static String firstNight(List<Unit> pilots, long ready, Policy policy) {
        MaintenanceWindow any =
                Window.parse(inZoneOf(pilots, "mon-fri" + NIGHT, policy)).resolve(policy);
        String day = Minutes.instant(opening(any, ready))
                .atZone(any.zone())
                .getDayOfWeek()
                .name();
        return inZoneOf(pilots, day.toLowerCase(Locale.ROOT) + NIGHT, policy);
    }

    private static long opening(MaintenanceWindow window, long ready) {
        MaintenanceWindow.Span span = window.at(ready + WORK_MINUTES - 1);
        return Math.max(ready, span.start());
    }

    /// An evening is local to most of the machines. The fleet's own zone is not written.
    private static String inZoneOf(List<Unit> units, String hours, Policy policy) {
        Map<String, Long> counts = units.stream()
                .collect(Collectors.groupingBy(
                        unit -> unit.window().zone().getId(), TreeMap::new, Collectors.counting()));
        String zone =
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        return policy.zone() != null && ZoneId.of(zone).equals(policy.zoneId()) ? hours : hours + " " + zone;
    }

    /// The last server or cluster of a role can have become a pilot when the others were removed.
    private static Policy.Ring naming(Policy.Ring ring, int number, Topology topology) {
        if (ring.sharePercent() == 0 && ring.perRole() == null) {
            return ring;
        }
        Set<String> laterRoles = topology.units()
                .filter(unit -> unit.ring() > number)
                .flatMap(PromptPace::roles)
                .collect(Collectors.toSet());
        Stream<String> pilots = topology.units()
                .filter(unit -> unit.ring() == number && !topology.isNamedByItsRing(unit.number()))
                .filter(unit -> roles(unit).allMatch(laterRoles::contains))
                .map(Unit::name)
                .sorted();
        return new Policy.Ring(
                ring.name(),
                0,
                ring.soakMinutes(),
                Stream.concat(ring.machines().stream(), pilots).toList(),
                ring.roles(),
                ring.assigned(),
                ring.perRole(),
                ring.batchPercent(),
                ring.batchSoakMinutes(),
                ring.pilot());
    }

    private static Stream<String> roles(Unit unit) {
        return unit.members().stream().flatMap(member -> member.roles().stream());
    }
}
