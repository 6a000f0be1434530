package io.hotfleet.inventory;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rings that the machines of the files get in a new fleet.
@NullMarked
public final class FleetRings {
    public static final long DEFAULT_SEED = 1;

    private final Policy policy;
    private final RingAssignment assignment;
    private final int[] unitOf;

    /// @param takes by a machine's position in the fleet
    public FleetRings(Fleet fleet, long seed, IntFunction<RingUnit.Takes> takes) {
        this(fleet.machines(), fleet::controllerDomains, fleet.policy(), seed, takes);
    }

    public FleetRings(List<Machine> machines, Policy policy, long seed, IntFunction<RingUnit.Takes> takes) {
        this(machines, () -> Fleet.controllerDomains(machines, List.of()), policy, seed, takes);
    }

    private FleetRings(
            List<Machine> machines,
            Supplier<ControllerDomains> controllers,
            Policy policy,
            long seed,
            IntFunction<RingUnit.Takes> takes) {
        this.policy = policy;
        unitOf = new int[policy.rings().size() > 1 || !policy.orders().isEmpty() ? machines.size() : 0];
        List<RingUnit> units = new ArrayList<>();
        Map<String, Integer> clusters = new HashMap<>();
        Map<Facts, List<String>> roles = new HashMap<>();
        Map<Window, MaintenanceWindow> windows = new HashMap<>();
        for (int i = 0; i < unitOf.length; i++) {
            Machine machine = machines.get(i);
            boolean node = machine.cluster() != null;
            unitOf[i] = node ? clusters.computeIfAbsent(machine.cluster(), absent -> units.size()) : units.size();
            if (unitOf[i] == units.size()) {
                MaintenanceWindow window =
                        machine.window() == null ? null : windows.computeIfAbsent(machine.window(), Window::resolve);
                units.add(new RingUnit(
                        node ? machine.cluster() : machine.name(), node, new ArrayList<>(1), window, RingUnit.NEW));
            }
            units.get(unitOf[i])
                    .servers()
                    .add(new RingUnit.Server(
                            machine.name(),
                            machine.facts().product(),
                            roles.computeIfAbsent(machine.facts(), facts -> facts.roles().stream()
                                    .map(MachineRole::named)
                                    .toList()),
                            takes.apply(i)));
        }
        ControllerDomains domains = units.isEmpty() ? ControllerDomains.NONE : controllers.get();
        units.replaceAll(unit -> unit.sparing(domains));
        assignment = RingAssignment.of(units, policy, seed);
    }

    /// The name of the machine's ring; null if the fleet has only one.
    public @Nullable String of(int machine) {
        return policy.rings().size() == 1 ? null : policy.ringName(assignment.ring(unitOf[machine]));
    }

    /// The ring that names the machine, or else the one that takes the rest, whichever pilots are chosen from it.
    public int stated(int machine) {
        return unitOf.length > 0 && assignment.isNamedByItsRing(unitOf[machine])
                ? assignment.ring(unitOf[machine])
                : policy.broadRing();
    }

    public List<Diagnostic> warnings() {
        return unitOf.length == 0 ? List.of() : assignment.warnings();
    }

    public List<String> conflicts() {
        return assignment.conflicts();
    }
}
