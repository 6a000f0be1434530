package io.hotfleet.patch.rollout;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.PauseTables;
import io.hotfleet.patch.planner.store.RequestTables;
import io.hotfleet.patch.planner.store.RunningScripts;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.round.NextChange;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// Reads what a simulated fleet waits for, and how far [ClockSkip] allows its clock to jump.
@NullMarked
record SimulatedClock(LiveTransaction in) {
    /// A command that has been open for a week is not worth waiting for.
    private static final String WORK = """
            select coalesce(bool_or(command is not null and command_withheld is null and command_at > $2 - 10080), false),
              min(greatest(due, at)) filter (where (command is null or command_withheld is not null) and due is not null),
              exists (select from unit_hold where fleet = $1),
              exists (select from pending_report where fleet = $1)
                    or exists (select from signal_backlog where fleet = $1),
              (select max(installed_at) from node where fleet = $1)
            from unit where fleet = $1""";

    /// By then a simulated node has crashed with a faulty hotpatch, and has usually restarted.
    private static final long CRASH_MINUTES = 28;

    private static final long SIGNAL_MINUTES = 30;

    /// @param minute the one to jump to; the current one if the clock must not jump
    /// @param idle whether nothing will happen until a person acts or real time passes
    record Target(long minute, boolean idle) {}

    Target target(Instant reportedUntil) {
        long minute = in.minute();
        Row work = in.sql().rows(WORK, in.fleet(), (int) minute).iterator().next();
        boolean settled = Minutes.of(reportedUntil) >= minute && in.row().clock() > minute && !work.getBoolean(3);
        if (!settled || isAboutToOpen() || new RunningScripts(in.sql(), in.fleet()).areAwaited()) {
            return new Target(minute, false);
        }
        ClockSkip skip = situation(work);
        return new Target(skip.target(), skip.target() == minute && !skip.busy() && skip.due() > minute);
    }

    /// A ring or batch that has waited for a health verdict opens only in the round after it.
    private boolean isAboutToOpen() {
        Policy policy = in.known().plan().definition().policy();
        return policy.holdsOnFindings()
                && PostgresLiveState.rolloutsOf(in).stream()
                        .anyMatch(rollout -> rollout.state() instanceof RolloutState.Running
                                && rollout.rings().nextSoakEnd(policy, 0) <= in.minute());
    }

    private ClockSkip situation(Row work) {
        long minute = in.minute();
        KnownFleet known = in.known();
        NextChange next = NextChange.of(in.context());
        long soakEnds = next.usefulSoakEnd();
        boolean paused = new PauseTables(in.sql(), in.fleet()).find().isPresent();
        long due = Math.min(work.getInteger(1) == null ? Minutes.NEVER : work.getInteger(1), next.holdEnd());
        // Stop after an installation, so that a crash is reported before the cluster's next node is due.
        long crashed = work.getInteger(4) == null ? 0 : work.getInteger(4) + CRASH_MINUTES;
        due = crashed > minute ? Math.min(due, crashed) : due;
        // A request that would only expire waits for a person, as a pause does.
        OptionalLong expiry = new RequestTables(in.sql(), in.fleet()).nextExpiry(minute);
        paused |= expiry.isPresent() && expiry.getAsLong() <= Math.min(due, soakEnds);
        // Crashed nodes get a day to return and send their signals. A policy that undoes by itself needs no person.
        boolean restsOnStop = minute >= crashed + ClockSkip.IDLE_MINUTES
                && known.plan().definition().policy().onFailure() != Policy.OnFailure.UNDO;
        // Skipping from one window to the next would let deadlines pass before a person can approve or resume.
        paused |= expiry.isEmpty() && next.needsPerson(restsOnStop);
        if (known.plan().definition().forPractice() && next.awaitsDecision()) {
            // Only crashes and a person's requests take their course, so that no window passes.
            boolean requestGoesOn = expiry.isPresent() && due <= minute + ClockSkip.BUSY_MINUTES;
            paused |= minute >= crashed && !requestGoesOn;
        }
        if (known.plan().definition().policy().holdsOnFindings()
                && due > minute + SIGNAL_MINUTES
                && due < Minutes.NEVER) {
            // Stop just before the decision, so that the signals of the skipped hours are judged first.
            due--;
        }
        return new ClockSkip(
                minute,
                paused,
                work.getBoolean(0),
                (work.getBoolean(2) || next.hasStalledRollout()) && !isInOpeningBaseline(),
                due,
                soakEnds,
                next.release());
    }

    /// A practice fleet that begins with a baseline is meant to reach the month after it, so a held server does not
    /// keep its clock from the next release. A decision still does.
    private boolean isInOpeningBaseline() {
        FleetPlan plan = in.known().plan();
        if (!plan.definition().forPractice()) {
            return false;
        }
        YearMonth first = YearMonth.from(plan.definition().clock().at().atZone(ZoneOffset.UTC));
        Instant nextRelease = PatchTuesday.releaseInstant(PatchTuesday.of(first.plusMonths(1)));
        return in.minute() < Minutes.of(nextRelease)
                && plan.catalogue().regular(Product.SERVER_2025.id(), first).baseline() != null;
    }
}
