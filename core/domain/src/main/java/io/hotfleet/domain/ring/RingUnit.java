package io.hotfleet.domain.ring;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.NamePatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster or a stand-alone machine, as far as its ring depends on it.
///
/// @param window null for any time
/// @param kept its [RingAssignment#kept] ring of the previous assignment; [#NEW] if it has none
/// @param mayBePilot false if it cannot restart, and so cannot try every update, or is a domain's only controller
public record RingUnit(
        String name,
        boolean cluster,
        List<Server> servers,
        @Nullable MaintenanceWindow window,
        int kept,
        boolean mayBePilot) {
    public static final int NEW = -1;

    public RingUnit(String name, boolean cluster, List<Server> servers, @Nullable MaintenanceWindow window, int kept) {
        this(name, cluster, servers, window, kept, true);
    }

    /// The update that a machine gets in a hotpatch month.
    public enum Takes {
        UNKNOWN,
        HOTPATCH,
        CUMULATIVE,
        /// The cumulative update, although the machine is eligible, because it has left the track.
        CUMULATIVE_UNTIL_BASELINE;

        /// Machines of a product with equal results need a pilot among them, and so do those of [#update].
        public String eligibility(String product) {
            return product + (this == CUMULATIVE) + " blocked";
        }

        public String update(String product) {
            return product + (this != HOTPATCH) + " cumulative";
        }

        /// @param status by all gates but the baseline
        public static Takes of(Status status) {
            return switch (status) {
                case ELIGIBLE -> HOTPATCH;
                case BLOCKED -> CUMULATIVE;
                case UNKNOWN -> UNKNOWN;
            };
        }
    }

    /// @param roles those that were declared, as `MachineRole` names them. Only they can put it into a named ring
    /// @param pilotRoles those that need a pilot, which can include reported ones
    public record Server(
            String name, String product, Collection<String> roles, Collection<String> pilotRoles, Takes takes) {
        public Server(String name, String product, Collection<String> roles, Takes takes) {
            this(name, product, roles, roles, takes);
        }
    }

    /// The same unit, which is no pilot if it has the only controller of a domain.
    public RingUnit sparing(ControllerDomains controllers) {
        for (Server server : servers) {
            if (controllers.isSole(server.name())) {
                return new RingUnit(name, cluster, servers, window, kept, false);
            }
        }
        return this;
    }

    public List<String> machines() {
        return servers.stream().map(Server::name).toList();
    }

    /// The entries that match the unit or one of its machines, as they were written.
    List<String> matching(NamePatterns entries) {
        List<String> found = new ArrayList<>(entries.matching(name));
        if (cluster) {
            servers.forEach(server -> found.addAll(entries.matching(server.name())));
        }
        return found;
    }

    Stream<String> pilotRoles() {
        return servers.stream().flatMap(server -> server.pilotRoles().stream());
    }

    Stream<String> roles() {
        return servers.stream().flatMap(server -> server.roles().stream());
    }
}
