package io.hotfleet.planner.restart;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Whose turn it is among a needed server and those that its restart interrupts.
///
/// They are never at work together. An interrupted server's checks would fail, and its agent would keep the command
/// that stands in the way of reconnecting. Work that is overdue delays nobody, unless its agent is still at it.
///
/// If both could begin, the lower tier goes first, so that the other one's own restart reconnects it. A server does not
/// give its window away for that while the needed one waits for somebody else.
@NullMarked
public record NeedTurns(RestartRules rules, HostTurns.Readiness ready, HostTurns.Timing timing) {

    /// Nothing wakes a server if the one that it lets go first stops being ready because of a third.
    private static final int REVIEW_MINUTES = 15;

    /// The work of an interrupted server that a restart waits for.
    enum Awaits {
        ANY_COMMAND,
        /// A reconnection may begin while the next needed server is installing, and is then simply owed again.
        UPDATES
    }

    /// The wait of a machine that could otherwise begin a command now; empty if it is its turn.
    public Optional<Hold> turn(UnitSnapshot own, Member member, boolean restart, long minute) {
        Refusal busy = restart
                ? busyNeighbour(rules, member.number(), Awaits.ANY_COMMAND, minute)
                : restartingNeeded(rules, member.number(), minute);
        return busy == null ? forLowerTier(own, member, minute) : Optional.of(busy.hold());
    }

    /// The wait for a machine that this one would interrupt, or that interrupts it; null if there is none.
    static @Nullable Refusal busyNeighbour(RestartRules rules, int machine, Awaits awaits, long minute) {
        Refusal needed = restartingNeeded(rules, machine, minute);
        return needed == null ? busyDependent(rules, machine, awaits, minute) : needed;
    }

    private static @Nullable Refusal restartingNeeded(RestartRules rules, int machine, long minute) {
        Needs needs = rules.related().dependencies().needs();
        for (Place other : needs.interrupters(machine)) {
            boolean mayRestart = rules.availability()
                    .mayRestart(rules.related().units().unit(other.unit()), other.machine(), minute);
            Refusal busy = mayRestart ? atWork(rules, other, InterruptionText.NEEDED_RESTARTS, minute) : null;
            if (busy != null) {
                return busy;
            }
        }
        return null;
    }

    private static @Nullable Refusal busyDependent(RestartRules rules, int machine, Awaits awaits, long minute) {
        List<Needs.Interrupted> interrupted =
                rules.related().dependencies().needs().interruptedBy(machine);
        if (interrupted.size() > 1) {
            rules.related()
                    .units()
                    .prefetch(
                            interrupted.stream().map(one -> one.server().unit()).toList());
        }
        for (Needs.Interrupted other : interrupted) {
            Command open =
                    rules.related().units().unit(other.server().unit()).state().open();
            boolean isIgnored = awaits == Awaits.UPDATES && open != null && open.reconnects();
            Refusal busy = isIgnored ? null : atWork(rules, other.server(), InterruptionText.DEPENDENT_AT_WORK, minute);
            if (busy != null) {
                return busy;
            }
        }
        return null;
    }

    private static @Nullable Refusal atWork(RestartRules rules, Place other, InterruptionText why, long minute) {
        UnitSnapshot unit = rules.related().units().unit(other.unit());
        Availability.Work work = rules.availability().workOf(unit, other.machine());
        if (work == null) {
            return null;
        }
        Message reason = why.of(unit.unit().member(other.machine()).name());
        if (minute < work.overdue()) {
            return Refusal.turn(reason, work.overdue(), work.expected());
        }
        return work.isUnderWay() ? Refusal.turn(reason, Minutes.NEVER, 0) : null;
    }

    /// The wait for a server of a lower tier that is ready to restart; empty if there is none.
    public Optional<Hold> forLowerTier(UnitSnapshot own, Member member, long minute) {
        Needs needs = rules.related().dependencies().needs();
        for (Place other : needs.interrupters(member.number())) {
            UnitSnapshot unit = rules.related().units().unit(other.unit());
            boolean isEarlier = needs.tier(other.machine()) < needs.tier(member.number())
                    && other.unit() != own.unit().number()
                    && unit.state().open() == null
                    && unit.state().deferrals() == 0;
            Member first = isEarlier ? ready.of(unit, minute).orElse(null) : null;
            if (first == null || first.number() != other.machine()) {
                continue;
            }
            long until = precedence(unit, own, member, minute);
            if (until > minute) {
                return Optional.of(
                        new Hold(until, WaitCode.RELATED_MACHINE, InterruptionText.NEEDED_GOES_FIRST.of(first.name())));
            }
        }
        return Optional.empty();
    }

    private long precedence(UnitSnapshot needed, UnitSnapshot own, Member member, long minute) {
        if (needed.state().next() <= minute && !isBusyElsewhere(needed, minute)) {
            return minute + 1;
        }
        Assumptions assumed = rules.fleet().assumptions();
        long restart = Minutes.notBefore(assumed.longestSeconds(assumed.cumulativeInstall(), true, 0));
        // On a fixed grid, so that deciding the unit again does not postpone its review.
        long review = (minute / REVIEW_MINUTES + 1) * REVIEW_MINUTES;
        return timing.fits(own, member, review + restart) ? review : minute;
    }

    private boolean isBusyElsewhere(UnitSnapshot needed, long minute) {
        Member first = ready.of(needed, minute).orElseThrow();
        RestartCheck check = new RestartCheck(rules, needed, first, minute);
        return check.busyPartner() != null || check.turnOfHost() != null;
    }
}
