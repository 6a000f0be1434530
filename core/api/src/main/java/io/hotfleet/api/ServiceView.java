package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.registry.ServiceRemedies;
import io.hotfleet.planner.registry.ServiceRisks;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A cluster, a group or the controllers of a domain, with what would stop it while everything else is up.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ServiceView(
        @Schema(description = "Its name, as allowOutages takes it.")
        String service,

        @Schema(implementation = Service.Kind.class) String kind,
        @Schema(implementation = ServiceRisks.Verdict.class) String verdict,

        @Schema(description = "The hosts and machines, each of which would stop it by failing.")
        List<String> stoppedBy,

        @Schema(description = "Its members, followed by the machines that host its witness.")
        List<ServiceMember> members,

        @Schema(implementation = ServiceRemedies.Action.class) @Nullable
        String remedy,

        @Schema(description = "For the remedy MOVE. The moves of all services fit together.")
        List<ServiceMove> moves,

        @Nullable ClusterView cluster,

        @Schema(description = "The group itself, or the groups that only repeat this cluster.")
        List<GroupView> groups) {

    public record ServiceMember(
            String machine,

            @Schema(
                    description =
                            "Empty if unknown, and a cluster if the node is unknown. Several if the files and the reports disagree.")
            List<String> hosts,

            @Schema(enumeration = {"up", "down", "updating", "never-seen", "unregistered"})
            String state,

            @Schema(description = "Whether it only hosts the witness.")
            boolean witness) {}

    public record ServiceMove(String machine, String from, String to) {}
}
