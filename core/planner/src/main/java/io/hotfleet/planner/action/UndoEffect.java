package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.decision.RemovalObstacles;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// What the undo of an update means for the machines of its product.
///
/// @param restarting the machines that restart to remove it
/// @param awaitingAgent the number that do so too, once their agent states that it can
/// @param keeping why each machine that may have the update does not remove it, by name
@NullMarked
public record UndoEffect(List<String> restarting, int awaitingAgent, Map<String, Message> keeping) {

    public int restarts() {
        return restarting.size();
    }

    static UndoEffect of(LiveContext in, String product, String kb) {
        FleetPlan plan = in.plan();
        List<Member> machines = in.topology()
                .machines()
                .filter(member -> member.product().equals(product))
                .toList();
        Map<String, Message> keeping = new TreeMap<>();
        List<String> restarting = new ArrayList<>();
        int awaitingAgent = 0;
        for (int from = 0; from < machines.size(); from += WorkingSet.UNITS_MAX) {
            List<Member> some = machines.subList(from, Math.min(machines.size(), from + WorkingSet.UNITS_MAX));
            WorkingSet units = new WorkingSet(in.state(), in.topology());
            units.prefetch(some.stream()
                    .map(member -> in.topology().unitNumberOf(member.number()))
                    .distinct()
                    .toList());
            for (Member member : some) {
                UnitSnapshot unit = units.ofMachine(member.number());
                Node node = unit.node(member.number());
                Obstacle obstacle = RemovalObstacles.of(plan, node, member, kb, in.minute());
                if (!removes(plan, unit, member, kb)) {
                    bystander(plan, node, member, kb).ifPresent(why -> keeping.put(member.name(), why));
                } else if (obstacle != null) {
                    keeping.put(member.name(), obstacle.message());
                    awaitingAgent += obstacle.code() == WaitCode.AGENT_OUTDATED ? 1 : 0;
                } else if (in.policy().installer() == Policy.Installer.EXTERNAL) {
                    keeping.put(member.name(), WaitText.LEFT_TO_OTHER_TOOL.of(member.name(), kb));
                } else {
                    restarting.add(member.name());
                }
            }
        }
        return new UndoEffect(restarting, awaitingAgent, keeping);
    }

    /// Includes a machine that is installing the update, and one that another undo may return to it.
    private static boolean removes(FleetPlan plan, UnitSnapshot unit, Member member, String kb) {
        Node node = unit.node(member.number());
        return RequestEndings.hasOrInstalls(unit, node, kb)
                || (plan.removes(member.product(), node.kb())
                        && plan.isCumulative(member.product(), kb)
                        && plan.buildsOn(member.product(), node.kb(), kb));
    }

    private static Optional<Message> bystander(FleetPlan plan, Node node, Member member, String kb) {
        Offer.Dated has = plan.row(member.product(), node.kb());
        if (has == null) {
            return node.track() instanceof Track.Unknown && !node.marks().has(Mark.Kind.UNDONE, kb)
                    ? Optional.of(WaitText.UPDATE_UNKNOWN_FOR_UNDO.of(member.name(), kb))
                    : Optional.empty();
        }
        return RolloutUndo.contains(plan, member.product(), has, kb)
                ? Optional.of(WaitText.LATER_BUILDS_ON.of(member.name(), node.kb(), kb))
                : Optional.empty();
    }
}
