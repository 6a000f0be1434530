package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.apply.TableMapping.Server;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The first machines of a fleet, as the mapping shows them.
final class FirstServers {
    private static final int SERVERS_MAX = 5;

    private FirstServers() {}

    /// @param fleet of the tables alone, in which a window without a zone is in UTC
    /// @param result the same with the fleet's zone; null if that is not settled yet
    static List<Server> of(Fleet fleet, @Nullable Fleet result) {
        Policy policy = fleet.policy();
        return fleet.machines().stream()
                .limit(SERVERS_MAX)
                .map(machine -> new Server(
                        machine.name(),
                        system(machine.facts()),
                        group(policy, machine),
                        window(machine, result),
                        Objects.toString(machine.cluster(), ""),
                        host(policy, machine)))
                .toList();
    }

    private static String window(Machine machine, @Nullable Fleet result) {
        if (machine.window() == null) {
            return "";
        }
        List<Machine> settled = result == null ? List.of() : result.machines();
        return settled.stream()
                .filter(same -> same.name().equals(machine.name()) && same.window() != null)
                .map(same -> same.window().text())
                .findFirst()
                .orElseGet(() -> machine.window().text().replaceFirst(" UTC$", ""));
    }

    private static String system(Facts facts) {
        if (facts.shownProduct().equals(Facts.UNKNOWN)) {
            return facts.lacksProduct() ? "" : ShownValues.SERVER_2016_OR_LATER;
        }
        return ShownValues.system(facts.product(), facts.edition());
    }

    private static String group(Policy policy, Machine machine) {
        return policy.rings().stream()
                .filter(ring -> ring.assigned() != null && ring.assigned().contains(machine.name()))
                .map(ring -> Objects.toString(ring.name(), ""))
                .findFirst()
                .orElse("");
    }

    private static String host(Policy policy, Machine machine) {
        return policy.allPlacements().stream()
                .filter(place -> place.kind() == Placement.Kind.RUNS_ON
                        && place.machines().contains(machine.name()))
                .map(Placement::name)
                .findFirst()
                .orElse("");
    }
}
