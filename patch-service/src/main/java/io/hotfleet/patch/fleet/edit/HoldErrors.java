package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.rest.Problem.Fault;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.windows.MachineRole;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Explains why a hold was rejected.
@NullMarked
final class HoldErrors {
    private static final int LISTED_MAX = 5;

    private HoldErrors() {}

    static ProblemException inThePast(Instant until, FleetTransaction in) {
        return ProblemException.invalid(
                "/until",
                "%s is in the past; the fleet's clock shows %s"
                        .formatted(until, in.fleetTime().truncatedTo(ChronoUnit.SECONDS)));
    }

    /// Names each of ring, cluster and role that the fleet lacks; if it has all of them, their combination.
    static ProblemException coversNothing(FleetHold hold, FleetModel known) {
        Policy policy = known.plan().definition().policy();
        List<Unit> units = known.topology().units().toList();
        List<Fault> faults = new ArrayList<>();
        List<String> given = new ArrayList<>();
        if (hold.ring() != null) {
            given.add("ring '%s'".formatted(hold.ring()));
            ringFault(hold.ring(), policy, units).ifPresent(detail -> faults.add(Fault.at("/ring", detail)));
        }
        if (hold.cluster() != null) {
            given.add("cluster '%s'".formatted(hold.cluster()));
            clusterFault(hold.cluster(), units).ifPresent(detail -> faults.add(Fault.at("/cluster", detail)));
        }
        if (hold.role() != null) {
            given.add("role '%s'".formatted(hold.role()));
            roleFault(hold.role(), units).ifPresent(detail -> faults.add(Fault.at("/role", detail)));
        }
        if (hold.application() != null) {
            given.add("application '%s'".formatted(hold.application()));
            known.topology()
                    .applications()
                    .unknown(hold.application())
                    .ifPresent(detail -> faults.add(Fault.at("/application", detail)));
        }
        if (hold.machine() != null) {
            given.add("machine '%s'".formatted(hold.machine()));
            machineFault(hold.machine(), known).ifPresent(detail -> faults.add(Fault.at("/machine", detail)));
        }
        if (hold.exceptMachine() != null) {
            given.add("exceptMachine '%s'".formatted(hold.exceptMachine()));
        }
        return faults.isEmpty()
                ? ProblemException.invalid(
                        "",
                        "no machine matches %s together; add a separate hold for each"
                                .formatted(String.join(" and ", given)))
                : ProblemException.invalid(faults);
    }

    /// A misspelt exception would hold the very machine that is meant to go on.
    static void checkException(FleetHold hold, FleetModel known) {
        if (hold.machine() != null) {
            throw ProblemException.invalid("/exceptMachine", "cannot be combined with machine");
        }
        machineFault(hold.exceptMachine(), known).ifPresent(detail -> {
            throw ProblemException.invalid("/exceptMachine", detail);
        });
    }

    private static Optional<String> machineFault(String name, FleetModel known) {
        List<String> names = known.topology().machines().map(Member::name).toList();
        return names.stream().anyMatch(name::equalsIgnoreCase)
                ? Optional.empty()
                : Optional.of("the fleet has no machine '%s'%s".formatted(name, hint(name, names)));
    }

    private static Optional<String> ringFault(String ring, Policy policy, List<Unit> units) {
        if (units.stream().anyMatch(unit -> Names.same(ring, policy.ringName(unit.ring())))) {
            return Optional.empty();
        }
        List<String> names = IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
        return Optional.of(
                names.stream().anyMatch(name -> Names.same(ring, name))
                        ? "ring '%s' has no machines".formatted(ring)
                        : "the fleet has no ring '%s'%s".formatted(ring, hint(ring, names)));
    }

    private static Optional<String> clusterFault(String name, List<Unit> units) {
        if (units.stream().anyMatch(unit -> unit.name().equalsIgnoreCase(name))) {
            return Optional.empty();
        }
        return units.stream()
                .filter(unit ->
                        unit.members().stream().anyMatch(node -> node.name().equalsIgnoreCase(name)))
                .findFirst()
                .map(unit ->
                        "'%s' is a node of a cluster; hold it as a machine, or use '%s'".formatted(name, unit.name()))
                .or(() -> Optional.of("the fleet has no cluster or stand-alone machine '%s'%s"
                        .formatted(
                                name, hint(name, units.stream().map(Unit::name).toList()))));
    }

    private static Optional<String> roleFault(String role, List<Unit> units) {
        List<String> roles = units.stream()
                .flatMap(unit -> unit.members().stream())
                .flatMap(member -> member.roles().stream())
                .distinct()
                .sorted()
                .toList();
        return MachineRole.isAmong(role, roles)
                ? Optional.empty()
                : Optional.of("no machine of the fleet has the role '%s'%s".formatted(role, hint(role, roles)));
    }

    private static String hint(String typed, List<String> names) {
        if (names.isEmpty()) {
            return "";
        }
        return Spelling.nearest(typed, names)
                .map("; did you mean '%s'?"::formatted)
                .orElseGet(() -> "; it has "
                        + String.join(", ", names.subList(0, Math.min(LISTED_MAX, names.size())))
                        + (names.size() > LISTED_MAX ? " and %d more".formatted(names.size() - LISTED_MAX) : ""));
    }
}
