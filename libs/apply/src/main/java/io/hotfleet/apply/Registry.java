package io.hotfleet.apply;

import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.rest.FleetId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// patch-service's live fleets, as the caller of `apply` may see and change them.
public interface Registry {
    Optional<Registered> find(FleetId fleet);

    /// The names of the machines of a fleet that exists.
    List<String> machines(FleetId fleet);

    DeclarationResult preview(FleetId fleet, Declaration declaration, boolean prune);

    DeclarationResult apply(FleetId fleet, Declaration declaration, boolean prune);

    /// What cannot change once a fleet exists.
    record Registered(boolean simulated, boolean scenario, Definition definition) {
        /// For patch-service itself, which refuses every simulated fleet, whether or not it is a scenario.
        public Registered(boolean simulated, Definition definition) {
            this(simulated, false, definition);
        }
    }

    /// @param clock absent on the wall clock
    record Definition(
            long seed,
            Declaration.@Nullable Simulation clock,
            List<Release> releases,
            @Nullable Policy policy) {}
}
