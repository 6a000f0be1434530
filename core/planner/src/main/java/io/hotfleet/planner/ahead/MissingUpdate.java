package io.hotfleet.planner.ahead;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Why machines lack their update at the end of a scenario.
public record MissingUpdate(List<String> machines, Message cause) {
    public static List<MissingUpdate> of(LiveContext in) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        Map<Message, List<String>> byCause = new LinkedHashMap<>();
        new Leftovers(in, true).all().forEach(left -> byCause.computeIfAbsent(
                        cause(in, rollouts, left), absent -> new ArrayList<>())
                .add(in.topology().machine(left.machine()).name()));
        return byCause.entrySet().stream()
                .map(cause -> new MissingUpdate(cause.getValue(), cause.getKey()))
                .toList();
    }

    /// At the end a machine mostly waits for its next window, so this looks for what has cost it the earlier ones.
    private static Message cause(LiveContext in, List<Rollout> rollouts, Leftovers.Left left) {
        Unit unit = in.topology().unitOf(left.machine());
        Node node = in.state().load(new int[] {unit.number()}).getFirst().node(left.machine());
        Offer offer = left.offer();
        Optional<Rollout> rollout = rollouts.stream()
                .filter(one -> offer != null && one.key().id().value().equals(offer.rollout()))
                .findFirst();
        if (rollout.isPresent()
                && (rollout.get().state().halted() || rollout.get().failedHealthCheck())) {
            return ScenarioText.SCENARIO_SINCE.of(
                    left.why().reason(), Minutes.instant(rollout.get().changed()));
        }
        Mark.Deferrals returned = node.marks().deferrals();
        boolean isLater = left.why().code().equals(Leftovers.LATER);
        if (returned != null && isLater) {
            return ScenarioText.SCENARIO_RETURNED.of(returned.times(), Message.english(returned.reason()));
        }
        if (node.failure() != null
                && !node.marks().has(Mark.Kind.REMOVED)
                && (isLater || left.why().settled())) {
            return ScenarioText.SCENARIO_ATTEMPTS_FAILED.of(node.failure().times());
        }
        if (!isLater || offer == null) {
            return left.why().reason();
        }
        return FreezeCalendar.of(in.policy()).periods().stream()
                .filter(freeze -> costsWindow(in, freeze, unit, offer.appears()))
                .findFirst()
                .map(FreezeCalendar.Period::why)
                .or(() -> returnedByPeer(in, unit))
                .or(() -> rollout.filter(one ->
                                !one.rings().isOpen(unit.ring(), in.topology().batch(unit.number())))
                        .map(Rollout::waiting)
                        .map(waiting -> WaitText.EARLIER_MACHINES.of(waiting.message())))
                .orElseGet(() -> unit.window() == null
                        ? ScenarioText.SCENARIO_NO_TURN.of()
                        : ScenarioText.SCENARIO_NO_WINDOW.of(
                                Minutes.instant(unit.window().at(in.minute()).start())));
    }

    private static Optional<Message> returnedByPeer(LiveContext in, Unit unit) {
        return in.state().load(new int[] {unit.number()}).getFirst().nodes().stream()
                .map(Node::marks)
                .filter(Marks::waitsWithCluster)
                .findFirst()
                .map(Marks::deferrals)
                .map(series -> Message.english(series.reason()));
    }

    private static boolean costsWindow(LiveContext in, FreezeCalendar.Period freeze, Unit unit, long released) {
        long from = Math.max(released, freeze.start());
        long opens = unit.window() == null
                ? from
                : Math.max(from, unit.window().at(from).start());
        return freeze.freeze().covers(in.policy().ringName(unit.ring())) && opens < Math.min(freeze.end(), in.minute());
    }
}
