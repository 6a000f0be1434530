package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import java.time.DayOfWeek;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.List;

/// Follows the [Recovery] of a healthy fleet under `whenLate: continue`. The fleet becomes one ring, in which a new
/// server is held, or has its window after the month's last Saturday. A second new server has the last ring, and a
/// window on Saturdays.
record LateMonth(Simulation simulation, World world) {
    private static final MaintenanceWindow SATURDAY = MaintenanceWindow.parse("saturday 22:00 6 UTC");
    private static final MaintenanceWindow END_OF_MONTH = MaintenanceWindow.parse("patch-tuesday+27 20:00 4 UTC");
    private static final int SOAK_MINUTES = World.DAY;

    void run(Dice dice) {
        if (world.added.exist() || !world.machines.stream().allMatch(one -> one.isHealthy() && one.isIdle())) {
            return;
        }
        simulation.passUntil(Math.max(world.now, world.vendor.nextPatchTuesday()) + 30);
        Update present = world.vendor.newest(update -> !update.isOutOfBand()).orElseThrow();
        boolean isHeld = dice.oneIn(4);
        Machine late = add(present, isHeld ? null : END_OF_MONTH, dice);
        Machine last = add(present, SATURDAY, dice);
        simulation.operator.setPolicy(Schedules.addTo(new Policy(
                null,
                null,
                0,
                List.of(
                        new Policy.Ring("broad", 100, SOAK_MINUTES),
                        new Policy.Ring("last", 0, 0, List.of(last.name), null, null, null, null, null)))));
        simulation.round();
        if (isHeld) {
            world.holdsLetRingsContinue = false;
            simulation.operator.holdMachine(late);
        }
        world.vendor.publishMonth();
        simulation.operator.importReleases();
        Update month = world.vendor.newestFor(last);
        long lastWindow = lastSaturdayBefore(world.vendor.nextPatchTuesday());

        simulation.hurry();
        while (world.now < lastWindow) {
            check(last.lacks(month) || !late.lacks(month), "a ring is passed only in the last window", last, month);
            simulation.step();
        }
        List<Machine> broad =
                world.ring(0).stream().filter(one -> one.runs(month)).toList();
        long soaked = broad.stream()
                .filter(one -> one.hadBy(month, lastWindow - SOAK_MINUTES))
                .count();
        boolean isRoleTried =
                broad.stream().anyMatch(one -> one.sharesRoleWith(last) && one.hadBy(month, lastWindow - SOAK_MINUTES));
        while (world.now < lastWindow + 4 * 60 && last.lacks(month)) {
            simulation.hurry();
            simulation.beginCommands();
            simulation.passUntil(world.now + 30);
        }

        if (isHeld) {
            check(last.lacks(month), "a hold keeps the next ring closed to the end of the month", last);
        } else if (late.lacks(month) && 2 * soaked > broad.size() && isRoleTried && !isSuspected()) {
            world.coverage.judged(Coverage.Rule.LATE_MONTH);
            check(!last.lacks(month), "a late server does not cost a later ring its month", late, last);
        }
    }

    private Machine add(Update installed, MaintenanceWindow window, Dice dice) {
        Machine server = simulation.registrar.invent(null, installed, dice);
        server.window = window;
        server.agent = Machine.Agent.WINDOWS;
        server.off = false;
        server.placedAt = world.now;
        world.fleet.register(RandomFleet.spec(server));
        simulation.operator.entitle(List.of(server), Machine.Verdict.ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
        return server;
    }

    private static long lastSaturdayBefore(long minute) {
        return Minutes.of(Minutes.instant(minute)
                .atZone(ZoneOffset.UTC)
                .with(TemporalAdjusters.previous(DayOfWeek.SATURDAY))
                .withHour(22)
                .withMinute(0)
                .toInstant());
    }

    private boolean isSuspected() {
        return world.rollouts().stream().anyMatch(one -> one.clearance().suspicion() != null);
    }
}
