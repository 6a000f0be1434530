package io.hotfleet.planner.decision;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.restart.AffectedHolds;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Decision.Act;
import io.hotfleet.planner.wait.Decision.Wait;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides when the work that [UnitDecider] has chosen begins, and when its unit must be decided again.
///
/// The algorithm:
///
/// 1. Wait until the cluster's previous node, and the first machine of each group, have soaked. An expedited
///    rollout can shorten the soak.
/// 2. Begin at once if the unit has no window, or if a request or the [WindowExemptions] cover the work.
/// 3. Otherwise wait for the window. Inside it, begin only if the longest assumed drain, installation and restart end
///    before it closes, and else wait for the next one. A hotpatch may also use the window for hotpatches.
///    A host also waits for the [GuestWindows].
/// 4. Begin nothing that could run into a freeze, whatever exempts it from windows. A freeze counts as a closed window,
///    and not as an obstacle, so that rings and batches keep their order across it. Only the
///    [FreezeExceptions] pass it.
///
/// The guarantees:
///
/// - Work that is bound to a window is never commanded outside it, or too late to end in it under the fleet's
///   assumptions.
/// - Work that fits no window does not wait unnoticed, because [#windowTooShort] makes that an obstacle.
/// - Every wait ends after the minute of its decision.
@NullMarked
final class WorkTiming {
    private static final int SECONDS_A_MINUTE = 60;
    private static final int MINUTES_A_DAY = 1_440;

    private final UpdateSelector selector;
    private final RestartRules rules;
    private final WindowExemptions exemptions;
    private final OtherWork others;
    private final WindowCache windows = new WindowCache();
    private final FreezeCalendar freezes;
    private final FreezeExceptions exceptions;
    private final List<NextOffer> nextOffers = new ArrayList<>();

    /// The answer for every minute from `after` until `at`. Most units of a round ask the same.
    private record NextOffer(String product, int ring, long after, long at) {}

    WorkTiming(UpdateSelector selector, RestartRules rules, WindowExemptions exemptions, OtherWork others) {
        this.selector = selector;
        this.rules = rules;
        this.exemptions = exemptions;
        this.others = others;
        this.freezes = selector.plan().freezes();
        this.exceptions = new FreezeExceptions(selector, exemptions);
    }

    /// The work's command, or the wait before it.
    Decision start(UnitSnapshot unit, Work work, long minute) {
        if (exceptions.isSpared(unit, work, minute)) {
            return new Wait(nextFreezeEnd(minute), WaitCode.WINDOW);
        }
        Decision decision = ignoringFreezes(unit, work, minute);
        if (freezes.periods().isEmpty()) {
            return decision;
        }
        FreezeCalendar freezes = freezesFor(unit, work, minute);
        Unit own = unit.unit();
        MaintenanceWindow window = exemptions.window(own, work);
        if (decision instanceof Wait wait && wait.code() == WaitCode.WINDOW) {
            return new Wait(freezes.open(window, own.ring(), wait.until()).start(), WaitCode.WINDOW);
        }
        FreezeCalendar.Period freeze =
                decision instanceof Act ? freeze(unit, work, minute).orElse(null) : null;
        Optional<AffectedHolds.Freeze> ofAffected =
                decision instanceof Act && freeze == null ? freezeOnAffected(unit, work, minute) : Optional.empty();
        if (ofAffected.isPresent()) {
            return new Decision.Hold(
                    ofAffected.get().period().end(),
                    WaitCode.HOLD,
                    ofAffected.get().obstacle().message());
        }
        return freeze == null
                ? decision
                : new Wait(
                        freezes.open(isFree(unit, work, minute) ? null : window, own.ring(), freeze.end())
                                .start(),
                        WaitCode.WINDOW);
    }

    /// The freeze that the work could run into if it began now.
    Optional<FreezeCalendar.Period> freeze(UnitSnapshot unit, Work work, long minute) {
        return freezesFor(unit, work, minute)
                .during(unit.unit().ring(), minute, minute + minutes(longestSeconds(unit.unit(), work)));
    }

    /// The same for its guests, and the servers that it interrupts. Whatever passes its own freezes passes theirs too.
    Optional<AffectedHolds.Freeze> freezeOnAffected(UnitSnapshot unit, Work work, long minute) {
        if (!work.restart() || freezes.periods().isEmpty()) {
            return Optional.empty();
        }
        return rules.affectedHolds()
                .freeze(
                        work.member(),
                        freezesFor(unit, work, minute),
                        minute,
                        minute + minutes(longestSeconds(unit.unit(), work)));
    }

    /// The freezes that the work may not pass.
    FreezeCalendar freezesFor(UnitSnapshot unit, Work work, long minute) {
        return freezes.periods().isEmpty() ? freezes : freezes.passing(exceptions.before(unit, work, minute));
    }

    /// Whether the work passes a freeze that is in force, or that begins within a day.
    boolean passesFreeze(UnitSnapshot unit, Work work, long minute) {
        return freezeAhead(unit, minute)
                .filter(freeze -> freeze.start() < exceptions.before(unit, work, minute))
                .isPresent();
    }

    /// Whether other updates would cost a restart its exception from a freeze that it could run into.
    ///
    /// @param shared the restart with those updates
    boolean isFrozenByOthers(UnitSnapshot unit, Work restart, Work shared, long minute) {
        return !freezes.periods().isEmpty()
                && exceptions.before(unit, restart, minute) > exceptions.before(unit, shared, minute)
                && (freeze(unit, shared, minute).isPresent()
                        || freezeOnAffected(unit, shared, minute).isPresent());
    }

    Optional<FreezeCalendar.Period> freezeAhead(UnitSnapshot unit, long minute) {
        return freezes.during(unit.unit().ring(), minute, minute + MINUTES_A_DAY);
    }

    /// The round in that minute releases the spared restarts.
    private long nextFreezeEnd(long minute) {
        return freezes.periods().stream()
                .filter(freeze -> freeze.start() <= minute && freeze.end() > minute)
                .mapToLong(FreezeCalendar.Period::end)
                .min()
                .orElse(minute + 1);
    }

    /// The same for the unit's open command.
    Optional<FreezeCalendar.Period> freezeOfCommand(UnitSnapshot unit, Work work, long minute) {
        return freezes.periods().isEmpty()
                ? Optional.empty()
                : freezesFor(unit, work, minute).during(unit.unit().ring(), minute, minute + longestMinutes(unit));
    }

    /// Why the unit's open command, if it began now, might not end in time; empty if it would.
    ///
    /// @param work null if the command is no longer the machine's work, and so has no exemption
    Optional<Obstacle> overrunOfCommand(UnitSnapshot unit, @Nullable Work work, long minute) {
        long end = minute + longestMinutes(unit);
        MaintenanceWindow window = work == null ? unit.unit().window() : exemptions.window(unit.unit(), work);
        if (window != null && (work == null || !isFree(unit, work, minute))) {
            MaintenanceWindow.Span span = windows.at(window, minute);
            if (span.start() > minute || span.end() < end) {
                return Optional.of(new Obstacle(WaitCode.WINDOW, WaitText.NO_LONGER_FITS.of()));
            }
        }
        return (work == null ? freezes : freezesFor(unit, work, minute))
                .during(unit.unit().ring(), minute, end)
                .map(WaitReasons::frozen);
    }

    private Decision ignoringFreezes(UnitSnapshot unit, Work work, long minute) {
        long soaked = soaked(unit, work, minute);
        if (soaked > minute) {
            return new Wait(soaked, WaitCode.CLUSTER_SOAK);
        }
        long drains = nextDrain(unit, work, minute);
        if (drains > minute) {
            return new Wait(drains, WaitCode.RETRY);
        }
        boolean free = isFree(unit, work, minute);
        // Work outside the window is no overrun of it.
        long offer =
                free || work.selected() == null ? 0 : work.selected().offer().appears();
        MaintenanceWindow window = exemptions.window(unit.unit(), work);
        if (free) {
            return new Act(command(unit, work, minute), offer, 0);
        }
        MaintenanceWindow.Span span = window == null ? null : windows.at(window, minute);
        if (window != null && span != null) {
            if (span.start() > minute) {
                return new Wait(span.start(), WaitCode.WINDOW);
            }
            if (longestSeconds(unit.unit(), work) > (span.end() - minute) * SECONDS_A_MINUTE) {
                // A window and an extra one can join into one that never closes, whose spans overlap.
                return new Wait(
                        Math.max(span.end(), windows.at(window, span.end()).start()), WaitCode.WINDOW);
            }
        }
        long suitsGuests = startForGuests(unit, work, minute);
        return suitsGuests > minute
                ? new Wait(suitsGuests, WaitCode.WINDOW)
                : new Act(command(unit, work, minute), offer, span == null ? 0 : span.start());
    }

    private long startForGuests(UnitSnapshot unit, Work work, long minute) {
        boolean mayHaveGuests = work.restart()
                && rules.related().concerns(work.member().number())
                && !unit.node(work.member().number()).marks().owesRestart();
        return mayHaveGuests
                ? new GuestWindows(selector, rules)
                        .start(unit.unit(), work, minute, minutes(longestSeconds(unit.unit(), work)))
                : minute;
    }

    /// Each attempt to drain a node interrupts its roles, so there are two in a window, or in a day without one.
    private long nextDrain(UnitSnapshot unit, Work work, long minute) {
        Node node = unit.node(work.member().number());
        Mark.Deferrals series = node.marks().deferrals();
        if (series == null
                || series.code() != ReportMeaning.ReportCode.DRAIN_FAILED
                || series.times() % 2 == 1
                || !work.restart()
                || work.isRequested(node, minute)) {
            return 0;
        }
        MaintenanceWindow window = unit.unit().window();
        MaintenanceWindow.Span span = window == null ? null : window.at(series.last());
        return span != null && span.start() <= series.last()
                ? span.end()
                : series.last() + Duration.ofDays(1).toMinutes();
    }

    /// The minute in which the soak before the work ends.
    long soaked(UnitSnapshot unit, Work work, long minute) {
        if (!unit.unit().cluster() && !rules.related().concerns(work.member().number())) {
            return 0;
        }
        Expedite expedite = work.isForOthers() ? others.expedite(unit, work.member()) : exemptions.expedite(work);
        int soak = Expedite.shortened(clusterSoak(unit.unit(), work.restart(), minute), expedite);
        long own = unit.unit().cluster() ? unit.state().restedFrom() + soak : 0;
        return work.selected() == null
                ? own
                : Math.max(
                        own,
                        new GroupSoak(selector.plan(), rules, work.selected().row(), soak).end(work.member(), minute));
    }

    /// In minutes, before any expedite.
    int clusterSoak(Unit unit, boolean restart, long minute) {
        return selector.ringGate().clusterSoak(rules.fleet().policy(), unit.number(), restart, minute);
    }

    /// Null if the work fits into a whole window, or needs none.
    @Nullable
    Obstacle windowTooShort(UnitSnapshot unit, Work work, long minute) {
        MaintenanceWindow window = exemptions.window(unit.unit(), work);
        if (window == null || longestSeconds(unit.unit(), work) <= window.seconds() || isFree(unit, work, minute)) {
            return null;
        }
        long needed = Math.ceilDiv(longestSeconds(unit.unit(), work), SECONDS_A_MINUTE);
        return new Obstacle(
                WaitCode.WINDOW_TOO_SHORT,
                WaitText.WINDOW_TOO_SHORT.of(
                        work.name(), work.member().name(), needed, window.seconds() / SECONDS_A_MINUTE));
    }

    /// See [UnitDecider#nextChange]. A new rule that depends on the time must be added here, or units sleep through it.
    long nextChange(UnitSnapshot unit, long minute) {
        long next = Math.min(nextOffer(unit.unit(), minute), exemptions.nextEnd(minute));
        next = Math.min(next, others.nextChange(unit.unit(), minute));
        for (int i = 0; i < unit.nodes().size(); i++) {
            Node node = unit.nodes().get(i);
            next = Math.min(next, node.marks().nextChange(minute));
            next = Math.min(next, rules.nextChange(unit, unit.unit().members().get(i), minute));
            next = Math.min(next, selector.entitlements().nextChange(node.machine(), minute));
            if (node.failure() != null && node.failure().retryAt() > minute) {
                next = Math.min(next, node.failure().retryAt());
            }
        }
        if (!freezes.periods().isEmpty() && unit.state().open() != null) {
            for (FreezeCalendar.Period freeze : freezes.periods()) {
                long tooLate = freeze.start() - longestMinutes(unit) + 1;
                next = tooLate > minute ? Math.min(next, tooLate) : next;
            }
        }
        for (RestartFence fence : rules.restraints().fences(unit.unit())) {
            next = fence.until() > minute ? Math.min(next, fence.until()) : next;
        }
        return next;
    }

    /// When an update for one of the unit's products next appears, or opens for its ring; or NEVER.
    long nextOffer(Unit unit, long minute) {
        long next = selector.ringGate().nextImpatience(unit, minute);
        String previous = null;
        for (int i = 0; i < unit.members().size(); i++) {
            if (!unit.members().get(i).product().equals(previous)) {
                previous = unit.members().get(i).product();
                next = Math.min(next, nextOffer(previous, unit.ring(), minute));
            }
        }
        return next;
    }

    private long nextOffer(String product, int ring, long minute) {
        for (NextOffer known : nextOffers) {
            if (known.ring == ring && minute >= known.after && minute < known.at && known.product.equals(product)) {
                return known.at;
            }
        }
        long at = selector.nextOffer(product, ring, minute);
        if (selector.ringGate().isFixed()) {
            nextOffers.removeIf(known -> known.ring == ring && known.product.equals(product));
            nextOffers.add(new NextOffer(product, ring, minute, at));
        }
        return at;
    }

    private boolean isFree(UnitSnapshot unit, Work work, long minute) {
        return minute < exemptions.until(work)
                || work.isRequested(unit.node(work.member().number()), minute);
    }

    private static Command command(UnitSnapshot unit, Work work, long minute) {
        int machine = work.member().number();
        return new Command(
                0,
                machine,
                minute,
                work.action(),
                work.kb(),
                work.selected() == null ? null : work.selected().contents(),
                work.restart(),
                work.restart() ? drained(unit.unit(), work.member()) : 0,
                work.reason(unit.node(machine), minute),
                work.furtherKbs());
    }

    /// The longest that the node's whole cycle can last, with its steps. A removal puts the files of the baseline back,
    /// and therefore takes as long as a cumulative update.
    private long longestSeconds(Unit unit, Work work) {
        long steps = rules.fleet().policy().stepMinutesFor(work.member().roles());
        return steps * SECONDS_A_MINUTE
                + longestSeconds(
                        work.action(),
                        work.selected() == null ? null : work.selected().contents(),
                        work.restart(),
                        drained(unit, work.member()),
                        work.others().size() > (work.isForOthers() ? 1 : 0));
    }

    /// Of the unit's open command.
    private long longestMinutes(UnitSnapshot unit) {
        Command open = unit.state().open();
        return minutes(longestSeconds(
                open.action(),
                open.contents(),
                open.restart(),
                drained(unit.unit(), unit.unit().member(open.machine())),
                !open.others().isEmpty()));
    }

    private long longestSeconds(
            Action action, Command.@Nullable Contents contents, boolean restart, int roles, boolean further) {
        Assumptions assumed = selector.plan().definition().assumptions();
        Assumptions.Span install = action == Action.FIX
                ? null
                : contents == Command.Contents.HOTPATCH ? assumed.hotpatchInstall() : assumed.cumulativeInstall();
        return assumed.longestSeconds(install, restart, roles)
                + (further ? assumed.furtherInstall().longestSeconds() : 0);
    }

    private static long minutes(long seconds) {
        return Math.max(1, Math.ceilDiv(seconds, SECONDS_A_MINUTE));
    }

    /// A cluster of one node has nowhere to move its roles to.
    private static int drained(Unit unit, Member member) {
        return unit.members().size() > 1 ? member.clusteredRoles() : 0;
    }
}
