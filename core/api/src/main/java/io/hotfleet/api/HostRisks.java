package io.hotfleet.api;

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
            List<String> hosts) {}
}
