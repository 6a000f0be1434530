package io.hotfleet.domain.application;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What an application consists of, and what stops it.
public record ApplicationStructure(
        String application,

        @Schema(description = "Its machines, the bottom tier first. A tier needs only what is below it.")
        List<ApplicationTier> tiers,

        @Schema(description = "The machines, also of other applications, of which a single restart stops it.")
        List<String> stoppedBy) {

    /// @param needs all that any of the machines needs
    public record ApplicationTier(List<String> machines, List<String> needs) {}

    /// The machines whose updates concern the application's owner: its own, and those that stop it.
    public Set<String> concerningMachines() {
        Set<String> machines = new TreeSet<>(stoppedBy);
        tiers.forEach(tier -> machines.addAll(tier.machines()));
        return machines;
    }
}
