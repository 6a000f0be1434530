package io.hotfleet.patch.application;

import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.outage.ApplicationStructures;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/// Computes the structures once for each topology, because pages poll them and each pass over the messages needs them.
@Singleton
public final class LiveApplications {
    private final Map<Topology, ApplicationStructures> structures = Collections.synchronizedMap(new WeakHashMap<>());
    private final LiveFleets fleets;

    LiveApplications(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// It blocks, and must not be called in a transaction.
    public ApplicationStructures of(FleetId fleet) {
        Topology topology = fleets.read(fleet, in -> in.known().topology());
        return of(topology);
    }

    public ApplicationStructures of(Topology topology) {
        ApplicationStructures known = structures.get(topology);
        if (known == null) {
            known = new ApplicationStructures(topology);
            structures.put(topology, known);
        }
        return known;
    }

    /// The application of a request's parameter `application`.
    public ApplicationStructure selected(FleetId fleet, String application) {
        return of(fleet).require(application, "application");
    }
}
