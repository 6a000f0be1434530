package io.hotfleet.api;

import io.hotfleet.domain.cluster.GroupNames;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// The services of a live fleet that the failure of one host would stop.
public record HostRisks(List<HostRisk> items) {
    public record HostRisk(
            @Schema(description = "The name of a cluster or group, or domain-controllers.")
            String service,

            @Schema(description = "Whether it is a cluster.")
            boolean cluster,

            @Schema(description = "The hosts, each of which would stop it.")
            List<String> hosts) {
        public String readableName() {
            return GroupNames.readable(service);
        }

        public String hostNames() {
            return String.join(", ", hosts);
        }
    }

    public boolean hasCluster(String name) {
        return items.stream().anyMatch(risk -> risk.cluster() && risk.service().equals(name));
    }

    public boolean hasGroup(String name) {
        return items.stream().anyMatch(risk -> !risk.cluster() && risk.service().equals(name));
    }
}
