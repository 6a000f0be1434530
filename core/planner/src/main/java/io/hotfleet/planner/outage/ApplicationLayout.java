package io.hotfleet.planner.outage;

import io.hotfleet.planner.topology.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the applications of a fleet consist of, and what their servers need. A scenario stores it as JSON.
///
/// @param servers those that have an application or a need
public record ApplicationLayout(List<Part> parts, List<Server> servers) {

    public static final ApplicationLayout NONE = new ApplicationLayout(List.of(), List.of());

    /// A single server, a cluster or a group.
    ///
    /// @param cluster its name if it is one, because it then also stops with its quorum
    /// @param needed how many members must be in service
    public record Part(@Nullable String cluster, List<String> members, int needed) {}

    /// Both lists have positions in `parts`.
    ///
    /// @param memberOf its application stops if one of these does. Empty if it has no application
    public record Server(String name, @Nullable String application, List<Integer> memberOf, List<Integer> needs) {}

    public static ApplicationLayout of(Topology topology) {
        return topology.applications().isEmpty() ? NONE : new LayoutBuilder(topology).build();
    }

    public boolean hasApplications() {
        return servers.stream().anyMatch(server -> server.application() != null);
    }
}
