package io.hotfleet.planner.selection;

import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.policy.Offer.Regular;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An operator's decision that a machine gets one month's cumulative update in place of the hotpatch. It is one of the
/// machine's marks or a step of its request, and applies only while that hotpatch is undone, missing or doubtful. A
/// hotpatch that becomes available again therefore saves the restart.
@NullMarked
public final class CumulativeChoice {

    private CumulativeChoice() {}

    /// The month whose cumulative update the machine has yet to get; null if there is no such decision.
    public static @Nullable Regular of(FleetPlan plan, Node node, String product, long minute) {
        Marks marks = node.marks();
        Regular chosen =
                marks.has(Kind.CUMULATIVE_CHOSEN) ? marked(plan, marks, Kind.CUMULATIVE_CHOSEN, product) : null;
        if (chosen != null && applies(plan, node, chosen)) {
            return chosen;
        }
        if (marks.isEmpty() || !node.memory().deniesVbs()) {
            return null;
        }
        OpenRequest.Granted request = marks.request(RequestAction.UPDATE, minute);
        Stream<Regular> requested = request != null
                ? request.steps().stream().flatMap(step -> Stream.ofNullable(monthOf(plan, product, step.kb())))
                : Stream.empty();
        return Stream.concat(requested, Stream.ofNullable(marked(plan, marks, Kind.CUMULATIVE_EXPEDITED, product)))
                .filter(month -> isDoubtful(plan, node, month))
                .findFirst()
                .orElse(null);
    }

    /// Whether the machine has yet to get the fixes of `appears` from the chosen update, whatever it has now.
    public static boolean awaits(FleetPlan plan, Node node, String product, long appears, long minute) {
        Regular month = of(plan, node, product, minute);
        return month != null && month.appears() <= appears;
    }

    /// The node with this decision, in place of an earlier one of the same kind.
    public static Node made(Node node, Kind kind, Regular month, long minute) {
        return node.with(node.marks().without(kind).with(new Mark.Event(kind, kb(month), minute, false)));
    }

    /// The node as a request or an expedite with restarts sees it: a doubtful hotpatch of the newest month is replaced.
    public static Node ifUrgent(FleetPlan plan, Node node, String product, long minute) {
        return plan.monthAt(product, minute) instanceof Regular month
                        && month.cumulative() != null
                        && isDoubtful(plan, node, month)
                        && plan.row(product, node.kb()).appears() >= month.appears()
                        && !plan.definition().policy().holds(product)
                ? made(node, Kind.CUMULATIVE_EXPEDITED, month, minute)
                : node;
    }

    /// The node without any mark but its decision.
    public static Node alone(FleetPlan plan, Node node, String product, long minute) {
        Regular month = of(plan, node, product, minute);
        return month == null ? node.with(Marks.NONE) : made(node.with(Marks.NONE), Kind.CUMULATIVE_CHOSEN, month, 0);
    }

    /// A decision whose cause has ended must not restart the machine if that cause returns.
    public static Marks withoutLapsed(FleetPlan plan, RingGate gates, Node node, String product) {
        Marks marks = node.marks();
        Regular chosen = marked(plan, marks, Kind.CUMULATIVE_CHOSEN, product);
        if (chosen == null || !applies(plan, node, chosen)) {
            marks = marks.without(Kind.CUMULATIVE_CHOSEN);
        }
        Regular urgent = marked(plan, marks, Kind.CUMULATIVE_EXPEDITED, product);
        return urgent != null && isDoubtful(plan, node, urgent) && allowsRestart(gates, urgent, node)
                ? marks
                : marks.without(Kind.CUMULATIVE_EXPEDITED);
    }

    public static String kb(Regular month) {
        return month.cumulative().release().kb();
    }

    private static boolean allowsRestart(RingGate gates, Regular month, Node node) {
        return gates.of(gates.part(month, kb(month))).map(RolloutGates.Entry::expedite).stream()
                .flatMap(expedite -> expedite.grants().stream())
                .anyMatch(grant -> grant.restartsUntil() > 0
                        && (grant.scope() == null || grant.scope().includes(node.machine())));
    }

    private static boolean applies(FleetPlan plan, Node node, Regular month) {
        Offer.Dated has = plan.row(month.product(), node.kb());
        Offer.Dated hotpatch = month.hotpatch();
        boolean isUnavailable = hotpatch == null
                || plan.removes(month.product(), hotpatch.release().kb());
        boolean lacksMonth = has == null || has.appears() < month.appears() || has.equals(hotpatch);
        return (isUnavailable && lacksMonth) || isDoubtful(plan, node, month);
    }

    private static boolean isDoubtful(FleetPlan plan, Node node, Regular month) {
        Offer.Dated has = node.doubtsHotpatch(plan, month.product()) ? plan.row(month.product(), node.kb()) : null;
        Offer own = has == null ? null : plan.monthAt(month.product(), has.appears());
        return own != null && own.index() <= month.index();
    }

    private static @Nullable Regular marked(FleetPlan plan, Marks marks, Kind kind, String product) {
        Mark.Event mark = marks.first(kind);
        return mark == null ? null : monthOf(plan, product, mark.kb());
    }

    private static @Nullable Regular monthOf(FleetPlan plan, String product, @Nullable String cumulative) {
        return plan.offerOf(product, cumulative).orElse(null) instanceof Regular month
                        && month.cumulative() != null
                        && kb(month).equals(cumulative)
                ? month
                : null;
    }
}
