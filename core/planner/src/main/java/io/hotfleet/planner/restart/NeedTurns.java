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
/// If both could begin, the earlier ring goes first, because others may be waiting for its pilots. Within a ring the
/// lower tier does, so that the other one's own restart reconnects it. A server does not give its window away for that
/// while the first one waits for somebody else. Steps can keep a needed server at work for hours, so one that has steps
/// lets a server go first whose window would end meanwhile.
@NullMarked
public record NeedTurns(RestartRules rules, Readiness ready, Timing timing) {

    @FunctionalInterface
    public interface Readiness {
        /// The command that a unit would get at a minute if it did not have to take turns.
        Optional<Command> of(UnitSnapshot unit, long minute);
    }

    @FunctionalInterface
    public interface Timing {
        /// Like [HostTurns.Timing], for work with or without a restart.
        boolean fits(UnitSnapshot unit, Member member, boolean restart, long minute);
    }

    /// A machine that could begin its work now.
    private record Candidate(UnitSnapshot unit, Member member, boolean restart) {
        Candidate(UnitSnapshot unit, Command command) {
            this(unit, unit.unit().member(command.machine()), command.restart());
        }
    }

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
        return busy == null ? forEarlier(own, member, restart, minute) : Optional.of(busy.hold());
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

    /// The wait for a server that comes first and is ready; empty if there is none.
    public Optional<Hold> forEarlier(UnitSnapshot own, Member member, boolean restart, long minute) {
        Needs needs = rules.related().dependencies().needs();
        int ring = own.unit().ring();
        Candidate self = new Candidate(own, member, restart);
        for (Place other : needs.interrupters(member.number())) {
            UnitSnapshot unit = rules.related().units().unit(other.unit());
            boolean isLower = needs.tier(other.machine()) < needs.tier(member.number());
            boolean isEarlier = unit.unit().ring() < ring || (unit.unit().ring() == ring && isLower);
            Optional<Hold> wait = isEarlier
                    ? readyCommand(unit, other, own, minute)
                            .filter(Command::restart)
                            .flatMap(command -> yieldTo(unit, command, self, minute))
                    : Optional.empty();
            if (wait.isPresent()) {
                return wait;
            }
        }
        boolean hasSteps = rules.fleet().policy().stepMinutesFor(member.roles()) > 0;
        boolean mayYield = restart && (ring > 0 || hasSteps);
        for (Needs.Interrupted other : mayYield ? needs.interruptedBy(member.number()) : List.<Needs.Interrupted>of()) {
            UnitSnapshot unit = rules.related().units().unit(other.server().unit());
            boolean isEarlier = unit.unit().ring() < ring;
            Optional<Hold> wait = isEarlier || hasSteps
                    ? readyCommand(unit, other.server(), own, minute)
                            .filter(command ->
                                    isEarlier || review(new Candidate(unit, command), member, minute) == minute)
                            .flatMap(command -> yieldTo(unit, command, self, minute))
                    : Optional.empty();
            if (wait.isPresent()) {
                return wait;
            }
        }
        return Optional.empty();
    }

    /// A server that has given a command back for trouble of its own comes before nobody.
    private Optional<Command> readyCommand(UnitSnapshot unit, Place server, UnitSnapshot own, long minute) {
        boolean mayBegin = server.unit() != own.unit().number()
                && unit.state().open() == null
                && unit.state().deferrals() == 0;
        return mayBegin
                ? ready.of(unit, minute).filter(command -> command.machine() == server.machine())
                : Optional.empty();
    }

    private Optional<Hold> yieldTo(UnitSnapshot first, Command command, Candidate own, long minute) {
        Member earlier = first.unit().member(command.machine());
        long until = first.state().next() <= minute && !isBusyElsewhere(first, command, minute)
                ? minute + 1
                : review(own, earlier, minute);
        Message reason = InterruptionText.GOES_FIRST_IN_APPLICATION.of(earlier.name());
        return until > minute ? Optional.of(new Hold(until, WaitCode.RELATED_MACHINE, reason)) : Optional.empty();
    }

    /// Until when a server can wait without losing its window; this minute if it cannot.
    private long review(Candidate own, Member first, long minute) {
        Assumptions assumed = rules.fleet().assumptions();
        long restart = rules.fleet().policy().stepMinutesFor(first.roles())
                + Minutes.notBefore(assumed.longestSeconds(assumed.cumulativeInstall(), true, 0));
        // On a fixed grid, so that deciding the unit again does not postpone its review.
        long review = (minute / REVIEW_MINUTES + 1) * REVIEW_MINUTES;
        return timing.fits(own.unit(), own.member(), own.restart(), review + restart) ? review : minute;
    }

    private boolean isBusyElsewhere(UnitSnapshot unit, Command command, long minute) {
        RestartCheck check = new RestartCheck(rules, unit, unit.unit().member(command.machine()), minute);
        return command.restart() && (check.busyPartner() != null || check.turnOfHost() != null);
    }
}
