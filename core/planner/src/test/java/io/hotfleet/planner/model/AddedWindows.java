package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The window for hotpatches, and the extra windows of rings, in every third fleet. The oracle reads
/// the local clock itself, and asks neither the stored policy nor the engine's windows.
final class AddedWindows {
    private static final List<Hours> CHOICES = List.of(
            new Hours(
                    "mon-fri 18:00-23:00",
                    "America/Chicago",
                    EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
                    18,
                    23),
            new Hours("thursday 19:00-23:00 Europe/Berlin", "Europe/Berlin", Set.of(DayOfWeek.THURSDAY), 19, 23),
            new Hours("daily 04:00-09:00 UTC", "UTC", EnumSet.allOf(DayOfWeek.class), 4, 9));

    private final World world;
    private final Map<String, Hours> byRing = new HashMap<>();
    private Hours forHotpatches;
    private boolean active;

    /// What the user wrote, and what it means.
    private record Hours(String text, String zone, Set<DayOfWeek> days, int from, int to) {
        boolean contains(long minute) {
            ZonedDateTime local = Minutes.instant(minute).atZone(ZoneId.of(zone));
            return days.contains(local.getDayOfWeek()) && local.getHour() >= from && local.getHour() < to;
        }
    }

    AddedWindows(World world) {
        this.world = world;
    }

    void begin(int seed) {
        active = seed % 3 == 0;
        if (active) {
            choose(new Dice(seed + 71));
        }
        world.policy = addTo(world.policy);
    }

    boolean exist() {
        return active;
    }

    void happen(Simulation simulation, Dice dice) {
        if (active && dice.oneIn(12)) {
            choose(dice);
            simulation.operator.setPolicy(world.policy);
        }
    }

    private void choose(Dice dice) {
        forHotpatches = forHotpatches == null && dice.oneIn(3) ? null : dice.pick(CHOICES);
        for (String ring : List.of("test", "dmz", "last")) {
            byRing.put(ring, dice.oneIn(4) ? null : dice.pick(CHOICES));
        }
        // It names only some of its machines.
        byRing.put("pilot", dice.pick(CHOICES));
    }

    /// Also names one pilot, beside those that `perRole` chooses.
    Policy addTo(Policy plain) {
        if (!active) {
            return plain;
        }
        Policy policy = plain.with(
                PolicySetting.RINGS,
                plain.rings().stream()
                        .map(ring -> ring.perRole() == null
                                ? ring
                                : new Policy.Ring(
                                        ring.name(),
                                        ring.sharePercent(),
                                        ring.soakMinutes(),
                                        List.of("s-2"),
                                        null,
                                        null,
                                        ring.perRole(),
                                        null,
                                        null))
                        .toList());
        Map<String, String> extra = new HashMap<>();
        for (Policy.Ring ring : policy.rings()) {
            if (ring.namesMembers() && byRing.get(ring.name()) != null) {
                extra.put(ring.name(), byRing.get(ring.name()).text());
            }
        }
        return policy.with(PolicySetting.EXTRA_WINDOWS, extra)
                .with(
                        PolicySetting.HOTPATCH_SCHEDULE,
                        forHotpatches == null || policy.hotpatchesAtAnyTime() ? null : forHotpatches.text());
    }

    /// Whether one of the two windows lets the machine begin now.
    ///
    /// @param command null for the work of another tool
    boolean permit(Machine machine, Command command) {
        boolean hotpatch = command != null
                && command.action() == Command.Action.INSTALL
                && command.contents() == Command.Contents.HOTPATCH
                && !command.restart();
        Hours extra = machine.ring >= 0 && ChosenRings.named(world, machine) == machine.ring
                ? byRing.get(world.policy.ringName(machine.ring))
                : null;
        return (hotpatch && forHotpatches != null && forHotpatches.contains(world.now))
                || (extra != null && extra.contains(world.now));
    }

    /// When the window for hotpatches next opens or closes.
    Stream<Long> nextChange() {
        return Stream.ofNullable(forHotpatches)
                .flatMap(hours -> LongStream.iterate((world.now / 60 + 1) * 60, minute -> minute + 60)
                        .filter(minute -> hours.contains(minute) != hours.contains(world.now))
                        .limit(1)
                        .boxed());
    }
}
