package io.hotfleet.node.signal;

import io.hotfleet.domain.fleet.UpdateFault.Kind;
import io.hotfleet.domain.simulation.Randoms;
import io.hotfleet.health.Hours;
import io.hotfleet.health.Observation;
import io.hotfleet.node.workflow.Node;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The signals of a simulated machine: a load of its own that follows the time of day, and the symptoms of its faults.
/// Real machines are far noisier, so these signals say nothing about false findings.
public final class SimulatedSignals {
    private static final long PURPOSE = Randoms.key("signals");
    private static final List<String> SERVICES = List.of("EventLog", "LanmanServer", "WinRM", "Workload");
    private static final List<String> PORTS = List.of("tcp/135", "tcp/445", "tcp/5985", "tcp/443");
    private static final List<String> VOLUMES = List.of("C:", "D:");
    private static final double CPU_POINTS = 10;
    private static final double TRAFFIC_LEFT = 0.1;

    private SimulatedSignals() {}

    /// @param hour see [Hours]
    /// @param faults as they are at the end of that hour
    public static Observation observe(long seed, String machine, int hour, List<ActiveFault> faults) {
        return observe(seed, machine, hour, faults, new HashMap<>());
    }

    /// With the node's faults, and the processes that have exited in that hour.
    public static Observation observe(long seed, String machine, int hour, Node node) {
        long from = Hours.start(hour).getEpochSecond();
        long to = Hours.start(hour + 1).getEpochSecond();
        Map<String, Integer> crashes = new HashMap<>();
        node.journal().exits().stream()
                .filter(exit -> exit.atSeconds() >= from && exit.atSeconds() < to)
                .forEach(exit -> crashes.merge(exit.process(), 1, Integer::sum));
        return observe(seed, machine, hour, ActiveFault.of(node, to), crashes);
    }

    /// @param crashes by process; the map is changed
    public static Observation observe(
            long seed, String machine, int hour, List<ActiveFault> faults, Map<String, Integer> crashes) {
        long own = Randoms.bits(seed, PURPOSE, Randoms.key(machine), 0);
        double size = 0.5 + Math.floorMod(own, 100) / 100.0;
        long noise = Randoms.bits(own, PURPOSE, hour, 0);
        double load = size * (1.5 - Math.abs(hour % Hours.DAY - 12) / 12.0);
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        faults.forEach(fault -> kinds.add(fault.kind()));
        if (kinds.contains(Kind.CRASH)) {
            crashes.put("workload.exe", 1);
        }
        double traffic = kinds.contains(Kind.TRAFFIC) ? load * TRAFFIC_LEFT : load;
        return new Observation(
                Hours.start(hour),
                Map.of(
                        "cpu",
                        near(12 * load, noise >> 8) + (kinds.contains(Kind.CPU) ? CPU_POINTS : 0),
                        "memory",
                        20
                                + near(15 * size, noise >> 16)
                                + 100.0 * ActiveFault.leakedKib(faults) / ActiveFault.MEMORY_KIB,
                        "diskRead",
                        near(80 * load, noise >> 24),
                        "diskWrite",
                        near(200 * load, noise >> 32),
                        "networkIn",
                        near(150 * traffic, noise >> 40),
                        "networkOut",
                        near(300 * traffic, noise >> 48)),
                withoutLast(SERVICES, kinds.contains(Kind.SERVICE) || kinds.contains(Kind.CLUSTER_SERVICE)),
                withoutLast(PORTS, kinds.contains(Kind.PORT)),
                withoutLast(VOLUMES, kinds.contains(Kind.VOLUME)),
                Map.copyOf(crashes),
                kinds.contains(Kind.EVENT) ? Map.of("Workload/14", 5 + Math.floorMod(noise, 45)) : Map.of(),
                null);
    }

    /// Within 5 % of the usual value.
    private static double near(double usual, long noise) {
        return Math.round(usual * (95 + Math.floorMod(noise, 101) / 10.0)) / 100.0;
    }

    private static List<String> withoutLast(List<String> names, boolean lost) {
        return lost ? names.subList(0, names.size() - 1) : names;
    }
}
