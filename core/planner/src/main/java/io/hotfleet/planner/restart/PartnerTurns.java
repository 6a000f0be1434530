package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Whose turn it is among related machines.
///
/// A machine that waits holds nothing, so there is no deadlock. To prevent starvation, units have a
/// [TurnOrder], and a unit lets a related machine of an earlier unit go first if that one is ready to
/// restart and waits only for commands that are still within their expected duration. A witness host therefore gets its
/// turn between the nodes of several busy clusters, but a host that is blocked by a failed machine delays no other
/// cluster. In a group with limits, a member yields only if it would take the room of such a machine.
@NullMarked
public record PartnerTurns(RestartRules rules, TurnOrder order, HostTurns.Readiness ready) {

    /// The wait of a machine that could otherwise restart now; empty if it is its turn.
    public Optional<Hold> turn(UnitSnapshot own, Member member, long minute) {
        RestartCheck check = new RestartCheck(rules, own, member, minute);
        Refusal busy = check.busyPartner();
        if (busy != null) {
            return Optional.of(busy.hold());
        }
        Optional<Hold> wait = yieldTo(rules.related().bindingLinks(own.unit(), member), 0, own, minute);
        for (GroupCount count : wait.isEmpty() ? check.ownCounts() : List.<GroupCount>of()) {
            List<Link> rivals = count.available().stream().map(Partner::link).toList();
            wait = wait.or(() -> yieldTo(rivals, count.roomLeft(), own, minute));
        }
        return wait;
    }

    /// @param room how many of the rivals could restart at the same time as the machine
    private Optional<Hold> yieldTo(List<Link> rivals, int room, UnitSnapshot own, long minute) {
        int ahead = 0;
        for (Link link : rivals.size() > room ? rivals : List.<Link>of()) {
            UnitSnapshot other = rules.related().units().unit(link.unit());
            Member first = order.comesFirst(other, own, minute)
                    ? ready.of(other, minute).orElse(null)
                    : null;
            long until = first != null && first.number() == link.machine() ? precedence(other, first, minute) : minute;
            if (first != null && until > minute && ++ahead > room) {
                return Optional.of(new Hold(
                        until, WaitCode.RELATED_MACHINE, WaitText.RESTARTS_FIRST.of(first.name(), link.why())));
            }
        }
        return Optional.empty();
    }

    /// Until when others wait for a machine that is ready to restart.
    private long precedence(UnitSnapshot unit, Member member, long minute) {
        Refusal busy = new RestartCheck(rules, unit, member, minute).busyPartner();
        if (busy == null) {
            return unit.state().next() <= minute ? minute + 1 : minute;
        }
        return Math.min(busy.again(), busy.expected());
    }
}
