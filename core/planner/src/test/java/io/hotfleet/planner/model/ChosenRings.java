package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Named rings, pilots per role, batches and orders for the fleets of [RandomFleet], and what they mean.
final class ChosenRings {
    private static final List<Policy.Order> ORDERS = List.of(
            new Policy.Order(List.of("s-1"), List.of("s-2", "c1")),
            new Policy.Order(List.of("C1-*"), List.of("s-3", "c2")));

    private ChosenRings() {}

    static Policy addTo(Policy plain, Dice dice) {
        List<Policy.Ring> rings = new ArrayList<>();
        if (dice.oneIn(2)) {
            rings.add(new Policy.Ring(
                    "test",
                    0,
                    dice.of(0, 60),
                    List.of(dice.pick(List.of("S-1", "?-2"))),
                    null,
                    null,
                    null,
                    null,
                    null));
        }
        if (dice.oneIn(2)) {
            rings.add(new Policy.Ring("pilot", 20, dice.of(0, World.DAY), null, null, null, 1, null, null));
        }
        if (dice.oneIn(4)) {
            rings.add(new Policy.Ring("dmz", 0, dice.of(0, 60), List.of("s-3"), null, null, null, null, null)
                    .withoutPilots());
        }
        rings.add(
                dice.oneIn(4)
                        ? new Policy.Ring("broad", 100, 0)
                        : new Policy.Ring(
                                "broad",
                                100,
                                0,
                                null,
                                null,
                                null,
                                null,
                                (double) dice.of(25, 50),
                                dice.of(0, 60, 240)));
        if (dice.oneIn(3)) {
            rings.add(new Policy.Ring("last", 0, 0, List.of("c2"), List.of("erp"), null, null, null, null));
        }
        return plain.with(PolicySetting.RINGS, rings)
                .with(
                        PolicySetting.ORDER,
                        ORDERS.stream().filter(order -> dice.oneIn(2)).toList());
    }

    static List<String> roles(String machine) {
        return List.of(machine.equals("s-4") ? "erp" : machine.startsWith("s") ? "web" : "db");
    }

    /// The first ring that names the machine or a peer of it; -1 if none does.
    static int named(World world, Machine machine) {
        List<Policy.Ring> rings = world.policy.rings();
        return IntStream.range(0, rings.size())
                .filter(ring -> matches(rings.get(ring).machines(), machine)
                        || rings.get(ring).roles().containsAll(roles(machine.name)))
                .findFirst()
                .orElse(-1);
    }

    /// The machines that are updated before this one.
    static List<Machine> firsts(World world, Machine machine) {
        return world.policy.orders().stream()
                .filter(order -> matches(order.then(), machine))
                .flatMap(order -> world.machines.stream().filter(other -> matches(order.first(), other)))
                .toList();
    }

    /// The patterns above, spelled out, so that the oracle does not depend on the engine's matching.
    private static boolean matches(List<String> entries, Machine machine) {
        // The nodes of c1 keep their names if it is pruned.
        if (entries.contains("C1-*") && machine.name.startsWith("c1-")) {
            return true;
        }
        return entries.stream()
                .map(entry -> switch (entry) {
                    case "S-1" -> "s-1";
                    case "?-2" -> "s-2";
                    case "C1-*" -> "c1";
                    default -> entry;
                })
                .anyMatch(machine.unit()::equals);
    }
}
