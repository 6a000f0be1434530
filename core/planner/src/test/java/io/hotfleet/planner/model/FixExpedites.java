package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.planner.action.FixSteering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.FleetModel;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Expedites by CVE, and their cancellation. Each day's updates fix one CVE. An expedite covers the machines that lack
/// those updates, and the pilots that its response names.
final class FixExpedites {

    private final World world;
    private final Map<String, Grant> byCve = new HashMap<>();

    /// @param consent null unless it passes freezes
    record Grant(
            long fixedFrom,
            Set<String> rollouts,
            Set<Machine> pilots,
            int soak,
            long restartsUntil,
            Schedules.Consent consent) {}

    FixExpedites(World world) {
        this.world = world;
    }

    void happen(Dice dice) {
        List<Update> imported =
                world.vendor.updates.stream().filter(update -> update.imported).toList();
        Update fix = imported.get(Math.max(0, imported.size() - dice.of(1, 3, 4, 5)));
        try {
            if (dice.oneIn(4)) {
                expedite(
                        fix,
                        new Urgency(
                                dice.of(0, 10, 60),
                                dice.of(0, 30, 3 * World.DAY),
                                world.schedules.wantsException(dice)));
            } else if (dice.oneIn(6)) {
                steer(fix, FixSteering::cancel);
                world.log("stop expediting the fix of", fix);
                byCve.remove(cve(fix));
            }
        } catch (ActionRefused refused) {
            world.log("the expedite is refused:", refused.why());
        }
    }

    private void expedite(Update fix, Urgency urgency) {
        FixSteering.FixDecision decision = steer(fix, steering -> steering.expedite(urgency));
        world.choices.expedited(urgency);
        List<String> named = decision.notes().stream()
                .map(note -> note.words())
                .filter(note -> note.is(EmergencyText.FIX_PILOTS))
                .flatMap(note -> Stream.of(note.arguments().get(1).toString().split(", ")))
                .toList();
        world.log("expedite the fix of", fix, urgency.options(), decision.rollouts(), "with the pilots", named);
        Set<Machine> pilots = world.machines.stream()
                .filter(one ->
                        named.contains(one.name) || (world.isPilot(one) && one.certainUpdate().appears < fix.appears))
                .collect(Collectors.toSet());
        byCve.put(
                cve(fix),
                new Grant(
                        fix.appears,
                        new HashSet<>(decision.rollouts()),
                        pilots,
                        urgency.soakMinutes(),
                        world.now + urgency.restartMinutes(),
                        urgency.passFreeze() ? world.schedules.consent() : null));
        // Whoever lacks one of these also lacks the fix, so they are expedited as a whole.
        world.vendor.updates.stream()
                .filter(update ->
                        update.appears <= fix.appears && decision.rollouts().contains(update.rollout))
                .forEach(update -> world.expedites.shorten(update.rollout, urgency.soakMinutes()));
    }

    void ended(String rollout) {
        byCve.values().forEach(grant -> grant.rollouts.remove(rollout));
    }

    /// The grants that apply to a machine in one of some rollouts.
    Stream<Grant> covering(Machine machine, List<String> rollouts) {
        return byCve.values().stream()
                .filter(grant -> !Collections.disjoint(grant.rollouts, rollouts))
                .filter(grant -> machine.certainUpdate().appears < grant.fixedFrom
                        || world.choices.awaits(machine, grant.fixedFrom)
                        || grant.pilots.contains(machine));
    }

    /// The shortest soak in a rollout, for the other updates of the machines that it has reached.
    IntStream soaks(String rollout) {
        return byCve.values().stream()
                .filter(grant -> grant.rollouts.contains(rollout))
                .mapToInt(Grant::soak);
    }

    /// Returns whether the machine may go before its ring, and checks that it is not the first to try the update.
    boolean checkAhead(Machine machine, Update update) {
        OptionalInt shortest = covering(machine, List.of(update.rollout))
                .filter(grant -> grant.fixedFrom < update.appears)
                .mapToInt(Grant::soak)
                .min();
        List<Machine> pilots = world.ring(0).stream()
                .filter(pilot -> world.isPilot(pilot) && pilot.runs(update))
                .toList();
        boolean needsTrial = machine.ring > 0
                && !machine.isIrregular(update)
                && !pilots.isEmpty()
                && pilots.stream()
                        .noneMatch(pilot ->
                                pilot.troubled.covers(update) || pilot.isIrregular(update) || !update.awaits(pilot));
        Violation.check(
                shortest.isEmpty()
                        || !needsTrial
                        || Stream.concat(world.machines.stream(), world.retired.stream())
                                .anyMatch(other -> other.hadBy(update, world.now)),
                "an expedited machine has a pilot",
                machine,
                update);
        return shortest.isPresent();
    }

    private FixSteering.FixDecision steer(Update fix, Function<FixSteering, FixSteering.FixDecision> action) {
        Vulnerabilities listed = new Vulnerabilities(
                world.vendor.updates.stream()
                        .map(update -> new FixedCves(update.product, update.kb, List.of(cve(update))))
                        .toList(),
                List.of());
        return world.fleet.with(in -> {
            FleetPlan plan = new FleetPlan(
                            in.plan().definition(),
                            in.plan().catalogue().with(listed),
                            in.plan().published())
                    .with(in.plan().blocks());
            LiveContext withCves = new LiveContext(
                    in.name(),
                    in.state(),
                    new FleetModel(plan, in.topology(), in.model().entitlements()),
                    in.live(),
                    in.real(),
                    in.minute());
            return action.apply(new FixSteering(withCves, cve(fix), new Remark("operator", null)));
        });
    }

    private static String cve(Update update) {
        return "CVE-2099-" + update.date.toEpochDay();
    }
}
