package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The schedules and freezes of every fourth fleet. They have their own dice, so that other choices stay the same.
final class Schedules {
    private static final ZoneId ZONE = ZoneId.of("America/Chicago");
    private static final int SHARED_RESTART_MINUTES = 87;
    private static final List<String> TEXTS = List.of(
            "wed, sun 01:00-05:00",
            "daily 22:30 3h55m",
            "sat 18:00-23:00; sat 22:00 4h; tue 03:00 20m",
            "1st and 3rd fri 20:00-02:00; last sunday 01:00-06:00");
    private static final Map<String, String> RING_WINDOWS = Map.of(
            "test",
            TEXTS.get(1),
            "pilot",
            "shared",
            "dmz",
            TEXTS.getFirst(),
            "broad",
            TEXTS.get(2),
            "last",
            TEXTS.get(3));
    private static final Map<List<?>, MaintenanceWindow> RESOLVED = new ConcurrentHashMap<>();

    private final World world;
    private final Set<Command> seen = new HashSet<>();
    private Dice windows = new Dice(0);
    private boolean active;
    private boolean ringsHaveWindows;

    /// An operator's exception covers the freezes that they have seen, and that begin within a week.
    record Consent(long minute, List<Freeze> seen) {
        boolean covers(Freeze freeze) {
            return seen.contains(freeze) && midnight(freeze.from()) < minute + 7L * World.DAY;
        }
    }

    Schedules(World world) {
        this.world = world;
    }

    /// States every setting, because a service keeps those that a policy omits.
    static Policy addTo(Policy policy) {
        return policy.with(PolicySetting.ZONE, ZONE.getId())
                .with(PolicySetting.SCHEDULES, Map.of("shared", TEXTS.getFirst()))
                .with(PolicySetting.RING_WINDOWS, Map.of())
                .with(PolicySetting.FREEZES, List.of());
    }

    void begin(int seed) {
        active = seed % 4 == 0;
        windows = new Dice(seed);
        if (active && windows.oneIn(2)) {
            world.policy = frozen(windows);
        }
        ringsHaveWindows = active && windows.oneIn(2);
        world.policy = withRingWindows(world.policy);
    }

    /// Each ring has another window, so a machine that changes its ring changes its window too.
    Policy withRingWindows(Policy policy) {
        return policy.with(
                PolicySetting.RING_WINDOWS,
                policy.rings().stream()
                        .filter(_ -> ringsHaveWindows)
                        .collect(Collectors.toMap(Policy.Ring::name, ring -> RING_WINDOWS.get(ring.name()))));
    }

    /// Its own window, or else its ring's; null if it can be updated at any time.
    MaintenanceWindow windowOf(Machine machine) {
        return machine.window != null || !ringsHaveWindows || machine.ring < 0
                ? machine.window
                : resolve(RING_WINDOWS.get(world.policy.ringName(machine.ring)), world.policy);
    }

    boolean changesWindow(Machine machine, int ring) {
        return machine.window == null && ringsHaveWindows && machine.ring != ring;
    }

    boolean hasFreezeAhead(String ring) {
        return world.policy.allFreezes().stream()
                .anyMatch(freeze ->
                        ring.equals(freeze.ring()) && midnight(freeze.to().plusDays(1)) > world.now);
    }

    /// Parsing in every round would take a tenth of the test's time.
    private static MaintenanceWindow resolve(String text, Policy policy) {
        return RESOLVED.computeIfAbsent(
                List.of(text, policy.allSchedules()), _ -> Window.parse(text).resolve(policy));
    }

    MaintenanceWindow insteadOf(MaintenanceWindow usual, boolean mayBeNamed) {
        return active && windows.oneIn(2)
                ? Window.parse(mayBeNamed && windows.oneIn(2) ? "shared" : windows.pick(TEXTS))
                        .resolve(world.policy)
                : usual;
    }

    void happen(Simulation simulation, Dice dice) {
        if (active && windows.oneIn(6)) {
            // Without this, few histories would have an expedite or an undo during a freeze.
            Dice own = new Dice(windows.seed());
            world.expedites.passWithUndo(own);
            if (world.machines.stream().anyMatch(machine -> isFrozenFor(machine, world.now, null))) {
                world.expedites.expedite(world.vendor.newest().rollout, own);
            }
        }
        if (active && dice.oneIn(5)) {
            boolean moves = dice.oneIn(3);
            simulation.operator.setPolicy(
                    moves
                            ? world.policy.with(PolicySetting.SCHEDULES, Map.of("shared", dice.pick(TEXTS)))
                            : frozen(dice));
            follow(world.policy);
            if (!moves && dice.oneIn(2)) {
                simulation.round();
                simulation.passUntil(midnight(world.policy.freezes().getLast().from()) - dice.of(1, 20, 70, 130));
            }
        }
    }

    /// An update is expedited while the pilots are frozen, and one of them is down or needs a restart.
    void emergency(Simulation simulation, Dice dice) {
        Update newest = world.vendor.newest();
        List<Machine> pilots = world.ring(0).stream()
                .filter(machine -> machine.isIdle() && machine.canInstall(newest))
                .toList();
        if (pilots.isEmpty() || !newest.isHotpatch() || world.policy.rings().size() < 2) {
            return;
        }
        LocalDate today = LocalDate.ofInstant(Minutes.instant(world.now), ZONE);
        simulation.operator.setPolicy(world.policy.with(
                PolicySetting.FREEZES,
                List.of(new Freeze("pilots", today, today.plusDays(1), world.policy.ringName(0), null))));
        if (pilots.size() == 1 || dice.oneIn(3)) {
            simulation.agents.switchOff(dice.pick(pilots), true);
        } else {
            simulation.operator.entitle(
                    List.of(dice.pick(pilots)), Machine.Verdict.NOT_ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
        }
        List<Machine> later =
                world.ring(world.policy.rings().size() - 1).stream().limit(1).toList();
        simulation.operator.entitle(later, Machine.Verdict.NOT_ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
        simulation.operator.approveAll();
        world.expedites.expedite(newest.rollout, 0, 0, true);
        for (long end = world.now + 4 * 60; world.now < end; ) {
            simulation.hurry();
            simulation.step();
            simulation.passUntil(world.now + 30);
        }
        simulation.round();
        later.stream().filter(Machine::isIdle).forEach(simulation.agents::useOtherTool);
    }

    /// The machines of the named schedule move with it.
    void follow(Policy policy) {
        for (Machine machine : world.machines) {
            if (machine.window != null && machine.window.name() != null) {
                machine.window = resolve("shared", policy);
            }
        }
    }

    Consent consent() {
        return new Consent(world.now, world.policy.allFreezes());
    }

    boolean wantsException(Dice dice) {
        return active && !dice.oneIn(3);
    }

    /// @param command null for work that Hotfleet has not ordered
    boolean isFrozenFor(Machine machine, long minute, Command command) {
        return isFrozen(
                machine,
                minute,
                freeze -> command != null
                        && (world.requests.passesFreeze(command, freeze) || world.expedites.passes(command, freeze)));
    }

    /// @param passed whether a freeze does not count
    boolean isFrozen(Machine machine, long minute, Predicate<Freeze> passed) {
        LocalDate day = LocalDate.ofInstant(Minutes.instant(minute), ZONE);
        return world.policy.allFreezes().stream()
                .filter(freeze -> !passed.test(freeze))
                .anyMatch(freeze -> !day.isBefore(freeze.from())
                        && !day.isAfter(freeze.to())
                        && (freeze.ring() == null
                                || (machine.ring >= 0 && freeze.ring().equals(world.policy.ringName(machine.ring)))));
    }

    /// Whether one of some freezes is in force for this ring or an earlier one.
    boolean isFrozenUpTo(int ring, Predicate<Freeze> which) {
        return world.policy.allFreezes().stream()
                .filter(which)
                .filter(freeze -> midnight(freeze.from()) <= world.now
                        && world.now < midnight(freeze.to().plusDays(1)))
                .anyMatch(freeze -> freeze.ring() == null
                        || IntStream.rangeClosed(0, ring)
                                .anyMatch(earlier -> freeze.ring().equals(world.policy.ringName(earlier))));
    }

    List<Long> freezeEnds() {
        return world.policy.allFreezes().stream()
                .map(freeze -> midnight(freeze.to().plusDays(1)))
                .toList();
    }

    /// Whether it begins or ends in a freeze that it has not passed.
    boolean runsIntoFreeze(Command command, Predicate<Freeze> passed) {
        Machine machine = world.machine(command.machine());
        return isFrozen(machine, command.at(), passed) || isFrozen(machine, command.at() + minutes(command), passed);
    }

    /// Whether it could, if it also installed other updates. The manual allows that 87 minutes.
    boolean mayRunIntoFreezeWithOthers(Command command, Predicate<Freeze> passed) {
        return isFrozen(world.machine(command.machine()), command.at() + SHARED_RESTART_MINUTES, passed);
    }

    /// By default a hotpatch takes 2 minutes, another update 25, and a restart 8.
    private static int minutes(Command command) {
        return (command.action() == Command.Action.FIX ? 0 : command.contents() == Command.Contents.HOTPATCH ? 2 : 25)
                + (command.restart() ? 8 : 0);
    }

    void afterRound(List<Command> feed) {
        for (Command command : feed) {
            Violation.check(
                    !active
                            || !seen.add(command)
                            || !isFrozenFor(world.machine(command.machine()), command.at() + minutes(command), command)
                            || command.at() < world.now,
                    "nothing starts that would run into a freeze",
                    command);
        }
    }

    private Policy frozen(Dice dice) {
        LocalDate from = LocalDate.ofInstant(Minutes.instant(world.now), ZONE).plusDays(dice.of(0, 1, 1, 3));
        return world.policy.with(
                PolicySetting.FREEZES,
                List.of(new Freeze(
                        "freeze-" + dice.seed(),
                        from,
                        from.plusDays(dice.of(0, 1, 8)),
                        dice.oneIn(3) ? "broad" : null,
                        null)));
    }

    private static long midnight(LocalDate day) {
        return Minutes.of(day.atStartOfDay(ZONE).toInstant());
    }
}
