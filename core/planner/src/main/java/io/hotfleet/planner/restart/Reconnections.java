package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Interruption.State;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Decision.Act;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Decides when an interrupted server runs its reconnect script.
///
/// 1. Its [Interruption] waits until the machine that restarted is back and healthy, and until the lower tiers have
///    reconnected. A lower server that is down, has no script or is overdue delays nobody.
/// 2. The script then comes before the server's other work, and needs no window and no end of a freeze. If the server's
///    own restart can begin at once, that does instead.
/// 3. Members of a cluster or group take turns. A withdrawn command keeps its turn while its script may be running.
/// 4. A hold or the fleet's pause withholds the command, which stays owed.
@NullMarked
public record Reconnections(RestartRules rules) {

    /// Why a server cannot reconnect yet.
    ///
    /// @param isOnTime whether that ends in the ordinary course of the night
    public record Awaited(Message reason, boolean isOnTime) {}

    public static boolean canRunScript(Marks marks) {
        return marks.first(Mark.ReconnectScript.class) != null && !marks.isReportOnly();
    }

    /// An agent does not say that it has begun, so the script of a withdrawn command may be running all the same.
    public static boolean mayStillRun(Node server, long commandedAt, long minute) {
        return server.online() && minute < commandedAt + Command.RECONNECT_MINUTES;
    }

    /// Step 1; empty if nothing is awaited, or the server has nothing to wait for. All its interruptions wait together,
    /// because one run of the script has to repair them all.
    public Optional<Awaited> awaited(Node server, long minute) {
        if (!Interruption.anyIsPending(server.marks())) {
            return Optional.empty();
        }
        List<Interruption> marks = Interruption.among(server.marks());
        return needs().interrupters(server.machine()).stream()
                .filter(cause -> marks.stream()
                        .anyMatch(mark -> mark.state() == State.WAITING && mark.cause() == cause.machine()))
                .flatMap(cause -> notBack(cause, minute).stream())
                .findFirst()
                .or(() -> belowNotServing(server.machine(), minute));
    }

    private Optional<Awaited> notBack(Place cause, long minute) {
        UnitSnapshot unit = unit(cause);
        Node node = unit.node(cause.machine());
        Command open = unit.state().open();
        // An agent keeps its command or its slot until its checks pass.
        boolean isUnfinished = (open != null && open.restart() && open.machine() == cause.machine())
                || rules.availability().mayRestart(unit, cause.machine(), minute);
        return node.online() && !isUnfinished
                ? Optional.empty()
                : Optional.of(new Awaited(
                        InterruptionText.NEEDED_NOT_BACK.of(name(cause)),
                        rules.isAtWork(unit, cause.machine(), minute)));
    }

    private Optional<Awaited> belowNotServing(int machine, long minute) {
        Set<Place> below = needs().below(machine);
        rules.related().units().prefetch(below.stream().map(Place::unit).toList());
        for (Place lower : below) {
            HostOutage outage = unit(lower).node(lower.machine()).marks().hostOutage();
            boolean isAwayWithHost = outage != null && outage.wasUp() && outage.phase() != HostOutage.Phase.BACK;
            if (outage != null && isAwayWithHost && interrupts(outage.host(), machine)) {
                return Optional.of(new Awaited(InterruptionText.NEEDED_NOT_BACK.of(name(lower)), outage.isOnTime()));
            }
            if (isAboutToReconnect(lower, minute)) {
                return Optional.of(new Awaited(
                        InterruptionText.NEEDED_RECONNECTS.of(name(lower)),
                        hold(unit(lower), lower.machine()).isEmpty()));
            }
        }
        return Optional.empty();
    }

    private boolean interrupts(int host, int machine) {
        return host == HostOutage.ANY_HOST
                || needs().interrupters(machine).stream().anyMatch(other -> other.machine() == host);
    }

    private boolean isAboutToReconnect(Place server, long minute) {
        UnitSnapshot unit = unit(server);
        Node node = unit.node(server.machine());
        if (!canRunScript(node.marks()) || !Interruption.anyIsPending(node.marks())) {
            return false;
        }
        Command open = unit.state().open();
        if (open != null && !rules.isAtWork(unit, open.machine(), minute)) {
            return false;
        }
        boolean restartsInstead = open != null && open.restart() && open.machine() == server.machine();
        return restartsInstead || node.online();
    }

    /// Steps 2 to 4: the decision of a unit without a command, or what takes its place.
    public Decision before(Decision usual, UnitSnapshot unit, long minute) {
        Hold turn = null;
        for (Node node : unit.hasMarks() ? unit.nodes() : List.<Node>of()) {
            if (!Interruption.anyIsPending(node.marks()) || !node.online()) {
                continue;
            }
            Optional<Message> wait =
                    awaited(node, minute).filter(Awaited::isOnTime).map(Awaited::reason);
            if (wait.isEmpty() && objection(unit, node).isEmpty() && isFree(unit, node)) {
                if (restartsInstead(usual, unit, node)) {
                    return usual;
                }
                wait = busyNode(unit, node).or(() -> busyPartner(node.machine(), minute));
                if (wait.isEmpty()) {
                    return new Act(Command.reconnect(node.machine(), minute), 0, 0);
                }
            }
            if (wait.isPresent() && usual instanceof Act act && act.command().machine() == node.machine()) {
                // Its checks could fail before it has reconnected, and its agent would then keep that command.
                turn = new Hold(nextReview(minute), WaitCode.RELATED_MACHINE, wait.get());
            }
        }
        return turn == null ? usual : turn;
    }

    /// Whoever is awaited wakes the server with its result, but not by becoming overdue.
    private static long nextReview(long minute) {
        return (minute / Interruption.OVERDUE_MINUTES + 1) * Interruption.OVERDUE_MINUTES;
    }

    /// Why the server does not get the command, or loses it unless it has answered.
    public Optional<Obstacle> objection(UnitSnapshot unit, Node node) {
        String name = unit.unit().member(node.machine()).name();
        if (!Interruption.anyIs(State.OWED, node.marks()) || !canRunScript(node.marks())) {
            return Optional.of(new Obstacle(
                    WaitCode.NOT_OFFERED, WaitText.NO_LONGER_OFFERED.of(InterruptionText.RECONNECTION.of())));
        }
        if (!node.online()) {
            return Optional.of(new Obstacle(WaitCode.NODE_DOWN, WaitText.MACHINE_DOWN.of(name)));
        }
        return hold(unit, node.machine())
                .map(reason -> new Obstacle(rules.restraints().holdCode(), reason));
    }

    private Optional<Message> hold(UnitSnapshot unit, int machine) {
        return rules.restraints()
                .hold(unit.unit(), unit.unit().member(machine), rules.fleet().policy());
    }

    /// An agent that keeps its slot because a check fails is free, since the script may be the cure.
    private boolean isFree(UnitSnapshot unit, Node node) {
        boolean hasOtherTool = rules.restraints()
                .slot(unit.unit())
                .filter(slot -> !slot.holder().equals(RestartSlot.AGENT))
                .isPresent();
        return !hasOtherTool && rules.availability().awayWithOwnHost(unit, node.machine()) == null;
    }

    /// A node's restart would keep the other nodes waiting, one with steps does not begin at once, and one that was
    /// given back may be given back again.
    private boolean restartsInstead(Decision usual, UnitSnapshot unit, Node node) {
        return usual instanceof Act act
                && act.command().restart()
                && !unit.unit().cluster()
                && rules.fleet()
                        .policy()
                        .stepsFor(unit.unit().member(node.machine()).roles())
                        .isEmpty()
                && node.marks().deferredAt() == Minutes.NEVER
                && !node.marks().has(Mark.Kind.UNANSWERED);
    }

    /// The nodes of a cluster take turns because their unit has only one command, until that is withdrawn.
    private static Optional<Message> busyNode(UnitSnapshot unit, Node own) {
        return unit.nodes().stream()
                .filter(node -> node.machine() != own.machine() && node.marks().has(Mark.Kind.RECONNECT_WITHDRAWN))
                .findFirst()
                .map(node -> InterruptionText.PARTNER_RECONNECTS.of(
                        unit.unit().member(node.machine()).name(), unit.unit().name()));
    }

    /// The script may restart the application, so its service must be able to spare it.
    private Optional<Message> busyPartner(int machine, long minute) {
        for (Service service : rules.related().dependencies().serviceMap().servicesOf(machine)) {
            List<Place> busy = service.members().stream()
                    .filter(partner -> partner.machine() != machine && isBrieflyAway(partner, minute))
                    .toList();
            if (busy.size() >= (service.isLimited() ? Math.max(1, service.spare()) : 1)) {
                return Optional.of(InterruptionText.PARTNER_RECONNECTS.of(name(busy.getFirst()), service.name()));
            }
        }
        return Optional.empty();
    }

    private boolean isBrieflyAway(Place partner, long minute) {
        UnitSnapshot unit = unit(partner);
        if (unit.node(partner.machine()).marks().has(Mark.Kind.RECONNECT_WITHDRAWN)) {
            return true;
        }
        Command open = unit.state().open();
        return open != null
                && open.machine() == partner.machine()
                && (open.reconnects() || !unit.node(partner.machine()).online())
                && minute < open.expectedEnd(rules.fleet().assumptions()) + rules.graceMinutes();
    }

    private Needs needs() {
        return rules.related().dependencies().needs();
    }

    private UnitSnapshot unit(Place place) {
        return rules.related().units().unit(place.unit());
    }

    private String name(Place place) {
        return unit(place).unit().member(place.machine()).name();
    }
}
