package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Strategy;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A fleet in patch-service.
///
/// @param at the fleet's time
/// @param paused absent unless the fleet is paused
/// @param missingSinceRestore absent in lists, and unless machines have yet to report after a restore from a backup
/// @param simulated whether `apply --simulate` created it
/// @param scenario whether it is a scenario, whose time moves in steps; absent if not
/// @param definition its settings with their defaults; absent in lists. Clients do not bind it, because a later
///     version may have settings that they would reject
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FleetView(
        @Schema(ref = "FleetId") String fleet,
        @Schema(implementation = Strategy.class) String strategy,
        Instant at,
        int clusters,
        int machines,
        @Nullable FleetPause paused,
        @Nullable MissingMachines missingSinceRestore,
        boolean simulated,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean scenario,

        @Schema(implementation = FleetDefinition.class) @Nullable
        Object definition) {
    /// Every fleet of patch-service is live. The API describes this field, and programs select fleets by it.
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public boolean live() {
        return true;
    }

    public FleetView with(FleetDefinition told, MissingMachines missing) {
        return new FleetView(
                fleet,
                strategy,
                at,
                clusters,
                machines,
                paused,
                missing.count() == 0 ? null : missing,
                simulated,
                scenario,
                told);
    }
}
