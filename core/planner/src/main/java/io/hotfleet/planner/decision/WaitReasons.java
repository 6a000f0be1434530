package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.restart.AffectedHolds;
import io.hotfleet.planner.restart.Reconnections;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Decision.Wait;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Explains why one given piece of work may not begin: an open command, or the next step of a request.
///
/// The algorithm:
///
/// 1. Derive the machine's work again from the present state. If the given work is not among it, report why it is no
///    longer offered.
/// 2. Report what [UnitDecider#obstacle] finds against it.
/// 3. For a request, report a pending retry or the cluster's soak. An open command has passed both already.
/// 4. For a restart, report the related machine that it waits for.
///
/// The guarantees:
///
/// - The work and its obstacles come from the decider itself, so an obstacle that would prevent a command is also an
///   objection to one that was issued earlier.
/// - Explaining changes no stored state. The caller withdraws the command, or refuses the slot.
@NullMarked
public record WaitReasons(UnitDecider decider) {

    /// Why a live unit would not be given its open command any more; empty if it would. The commanded machine may be
    /// down, as it may be restarting. The caller checks the window.
    public Optional<Obstacle> objection(UnitSnapshot unit, long minute) {
        if (unit.state().open().reconnects()) {
            return new Reconnections(decider.rules)
                    .objection(unit, unit.node(unit.state().open().machine()));
        }
        if (decider.isExternal()) {
            return because(WaitCode.EXTERNAL_INSTALLER, WaitText.EXTERNAL_INSTALLER.of());
        }
        Command open = unit.state().open();
        Work own = decider.works.work(unit, unit.indexOf(open.machine()), minute, open.action());
        Work work = own == null && open.isForOthers() ? decider.others.commanded(unit, minute) : own;
        Blocks blocks = decider.selector.plan().blocks();
        if (open.action() == Action.INSTALL && blocks.has(open.kb())) {
            return blocks.reason(open.kb()).map(reason -> new Obstacle(WaitCode.BLOCKED, reason));
        }
        if (work == null
                || !Objects.equals(work.kb(), open.kb())
                || (open.action() == Action.FIX
                        && !open.reason().equals(work.reason(unit.node(open.machine()), minute)))) {
            return work != null && work.doubt() != null
                    ? Optional.of(work.doubt())
                    : because(WaitCode.NOT_OFFERED, WaitText.NO_LONGER_OFFERED.of(open.subject()));
        }
        Member member = work.member();
        return Optional.ofNullable(decider.obstacle(unit, work, minute))
                .or(() -> decider.timing.freezeOfCommand(unit, work, minute).map(WaitReasons::frozen))
                .or(() -> decider.timing.freezeOnAffected(unit, work, minute).map(AffectedHolds.Freeze::obstacle))
                .or(() -> open.others().isEmpty() ? Optional.empty() : decider.others.unwanted(unit))
                .or(() -> open.restart() ? related(unit, member, minute) : Optional.empty());
    }

    /// What keeps a machine from the next step of its request; empty if it only waits for its turn in its cluster.
    public Optional<Obstacle> obstacleTo(OpenRequest request, UnitSnapshot unit, Member member, long minute) {
        if (decider.isExternal()) {
            return because(WaitCode.EXTERNAL_INSTALLER, WaitText.EXTERNAL_INSTALLER.of());
        }
        Node node = unit.node(member.number());
        if (!node.online()) {
            return because(WaitCode.NODE_DOWN, WaitText.MACHINE_DOWN.of(member.name()));
        }
        for (UnitDecider.Pass pass : UnitDecider.PASSES) {
            Work work = decider.work(unit, unit.indexOf(member.number()), minute, pass);
            if (work != null && request.steps().contains(work.step())) {
                return Optional.ofNullable(decider.obstacle(unit, work, minute))
                        .or(() -> decider.timing.freeze(unit, work, minute).map(WaitReasons::frozen))
                        .or(() -> decider.timing
                                .freezeOnAffected(unit, work, minute)
                                .map(AffectedHolds.Freeze::obstacle))
                        .or(() -> delay(unit, node, work, minute));
            }
        }
        return decider.others
                .delay(node, member, minute)
                .or(() -> new RequestSteps(decider.selector, decider.rules, minute).withheld(node, member))
                .or(() -> because(WaitCode.NOT_OFFERED, WaitText.CONFIRMED_NOT_OFFERED.of()));
    }

    /// Why harm or the order keeps an update from a machine; empty if neither does.
    public Optional<Obstacle> harm(UnitSnapshot unit, Member member, SelectedUpdate update, long minute) {
        return Optional.ofNullable(decider.works.harm(unit, member, update, minute));
    }

    /// Why another installer must not yet give a machine of a group the update; empty if it may.
    public Optional<Obstacle> groupSoak(Unit unit, Member member, SelectedUpdate update, long minute) {
        Expedite expedite = decider.selector.ringGate().expedite(update.offer().rollout(), member.number());
        int soak = Expedite.shortened(decider.timing.clusterSoak(unit, true, minute), expedite);
        long end = new GroupSoak(decider.selector.plan(), decider.rules, update.row(), soak).end(member, minute);
        return end > minute
                ? because(WaitCode.CLUSTER_SOAK, WaitText.GROUP_SOAK_UNTIL.of(member.name(), Minutes.instant(end)))
                : Optional.empty();
    }

    public static Obstacle frozen(FreezeCalendar.Period freeze) {
        return new Obstacle(WaitCode.HOLD, freeze.why());
    }

    private Optional<Obstacle> delay(UnitSnapshot unit, Node node, Work work, long minute) {
        if (work.retryAt(node, minute) > minute) {
            return because(WaitCode.RETRY, WaitText.RETRY_DUE.of(Minutes.instant(work.retryAt(node, minute))));
        }
        long soaked = decider.timing.soaked(unit, work, minute);
        // The node whose turn comes first may have a longer soak, if only this one's update is expedited.
        if (decider.decideAmong(unit, minute, UnitDecider.Among.REQUESTED) instanceof Wait first
                && first.code() == WaitCode.CLUSTER_SOAK) {
            soaked = Math.max(soaked, first.until());
        }
        if (decider.rules.fleet().policy().clusterSoak() > 0 && soaked > minute) {
            WaitText text = unit.unit().cluster() ? WaitText.CLUSTER_SOAK_UNTIL : WaitText.GROUP_SOAK_UNTIL;
            return because(WaitCode.CLUSTER_SOAK, text.of(unit.unit().name(), Minutes.instant(soaked)));
        }
        return work.restart() ? related(unit, work.member(), minute) : Optional.empty();
    }

    private Optional<Obstacle> related(UnitSnapshot unit, Member member, long minute) {
        return Optional.ofNullable(decider.rules.objection(unit, member, minute));
    }

    private static Optional<Obstacle> because(WaitCode code, Message message) {
        return Optional.of(new Obstacle(code, message));
    }
}
