package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.WaitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Whose turn it is among hosts, their guests and the guests' partners.
///
/// A host needs all of them to be idle at once, which might never happen in its window. They therefore yield to a host
/// that comes earlier in the [TurnOrder], waits only for work that is within its expected duration, and still
/// fits its window afterwards.
@NullMarked
public record HostTurns(RestartRules rules, TurnOrder order, Readiness ready, Timing timing) {

    @FunctionalInterface
    public interface Readiness {
        /// The machine that a unit would restart at a minute if it did not have to take turns.
        Optional<Member> of(UnitSnapshot unit, long minute);
    }

    @FunctionalInterface
    public interface Timing {
        /// Whether its window and the freezes would let a machine restart at a later minute. Other machines are
        /// ignored, because one that is down for its own restart would look overdue by then.
        boolean fits(UnitSnapshot unit, Member member, long minute);
    }

    /// The wait of a machine that could otherwise begin a command now; empty if it is its turn.
    public Optional<Hold> turn(UnitSnapshot own, Command command, long minute) {
        HostedMachines hosts = rules.related().hosts();
        if (!hosts.concerns(command.machine())) {
            return Optional.empty();
        }
        RestartCheck check = new RestartCheck(rules, own, own.unit().member(command.machine()), minute);
        Refusal busy = command.restart() ? check.turnOfHost() : null;
        if (busy != null) {
            return Optional.of(busy.hold());
        }
        Map<Place, Message> rivals = new LinkedHashMap<>();
        hosts.hostsOf(command.machine()).forEach(carried -> rivals.put(carried.host(), HostText.IS_THE_HOST.of()));
        if (command.restart()) {
            List<GroupCount> counts = check.counts();
            for (HostedMachines.Stake stake : hosts.stakes(command.machine())) {
                Message why = HostText.SHARES_SERVICE.of(stake.service().name());
                stake.hosts().stream()
                        .filter(host ->
                                counts.stream().noneMatch(count -> count.hasRoomFor(stake.service(), host.machine())))
                        .forEach(host -> rivals.putIfAbsent(host, why));
            }
            for (HostedMachines.OrderStake stake : hosts.orderStakes(command.machine())) {
                stake.hosts().forEach(host -> rivals.putIfAbsent(host, HostText.SHARES_ORDER.of()));
            }
        }
        for (Map.Entry<Place, Message> rival : rivals.entrySet()) {
            UnitSnapshot unit = rules.related().units().unit(rival.getKey().unit());
            Member host = unit.unit().member(rival.getKey().machine());
            long until = order.comesFirst(unit, own, minute) ? precedence(unit, host, command, minute) : minute;
            if (until > minute) {
                return Optional.of(new Hold(
                        until, WaitCode.RELATED_MACHINE, WaitText.RESTARTS_FIRST.of(host.name(), rival.getValue())));
            }
        }
        return Optional.empty();
    }

    /// Until when a command waits for the host.
    private long precedence(UnitSnapshot unit, Member host, Command command, long minute) {
        RestartCheck check = new RestartCheck(rules, unit, host, minute);
        if (!isReady(unit, host, minute) || check.busyPartner() != null) {
            return minute;
        }
        Refusal partner = check.busyPartnerOfGuests();
        Refusal guest = rules.hosts().busyGuest(host, minute);
        if (partner == null && guest == null) {
            return unit.state().next() <= minute ? minute + 1 : minute;
        }
        if (partner != null
                && (partner.expected() <= minute
                        || rules.related().hosts().carries(host.number(), command.machine()))) {
            return minute;
        }
        long free = Math.max(partner == null ? 0 : partner.expected(), guest == null ? 0 : guest.expected());
        boolean delaysHost = command.expectedEnd(rules.fleet().assumptions()) > free;
        return free > minute && delaysHost && timing.fits(unit, host, free) ? free : minute;
    }

    private boolean isReady(UnitSnapshot unit, Member host, long minute) {
        return ready.of(unit, minute)
                .filter(first -> first.number() == host.number())
                .isPresent();
    }
}
