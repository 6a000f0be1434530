package io.hotfleet.simulator.apply;

import io.hotfleet.access.Caller;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.apply.Declaration;
import io.hotfleet.apply.FleetApplier;
import io.hotfleet.apply.Registry;
import io.hotfleet.apply.Registry.Registered;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.postgres.ApplyLock;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.PatchDeclarations;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.fleet.node.FactInputs;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/// Applies fleet files through patch-service, and attaches the nodes of a simulated fleet afterwards.
@ApplicationScoped
public class SimulatorApplier {
    private static final int NOT_FOUND = 404;

    private final ServedVendorData vendor;
    private final PatchDeclarations patch;
    private final Patch deletions;
    private final AttachedFleets attached;
    private final FactInputs facts;
    private final ApplyLock lock;
    private final Clock clock;

    SimulatorApplier(
            ServedVendorData vendor,
            @RestClient PatchDeclarations patch,
            @RestClient Patch deletions,
            AttachedFleets attached,
            FactInputs facts,
            ApplyLock lock,
            Clock clock) {
        this.vendor = vendor;
        this.patch = patch;
        this.deletions = deletions;
        this.attached = attached;
        this.facts = facts;
        this.lock = lock;
        this.clock = clock;
    }

    /// @param authorization the caller's header, which is passed on
    ApplyResult apply(ApplyRequest request, Caller caller, @Nullable String authorization) {
        try {
            return applyTo(new Remote(patch, attached, authorization), request, caller);
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }

    /// Deletes the scenario's earlier run, and creates its fleet. The caller holds the fleet's [ApplyLock].
    public void replaceScenario(FleetApplier applier, ScenarioScript script, @Nullable String authorization) {
        if (!deleteScenario(applier.id(), authorization)) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "Fleet '%s' exists and is not a scenario, so it is not replaced. Give the scenario another name with `fleet:` in its file."
                            .formatted(applier.id()));
        }
        try {
            applier.apply(new Remote(patch, attached, authorization), nodes(applier, script));
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }

    /// Deletes a scenario from all three services, if it exists. The caller holds the fleet's [ApplyLock].
    ///
    /// @return false if the name belongs to another kind of fleet, which stays
    public boolean deleteScenario(FleetId id, @Nullable String authorization) {
        try {
            Optional<Registry.Registered> found = new Remote(patch, attached, authorization).find(id);
            if (found.isPresent() && found.get().scenario()) {
                attached.detach(id);
                // patch-service passes the deletion on to licensing-service.
                deletions.delete(id);
                return true;
            }
            return found.isEmpty();
        } catch (CallRefused refused) {
            throw ApplyResponses.problem(refused);
        }
    }

    private FleetApplier.Nodes nodes(FleetApplier applier, @Nullable ScenarioScript script) {
        ApplyRequest.Simulation simulation = applier.request().simulation();
        if (simulation == null) {
            return FleetApplier.Nodes.NONE;
        }
        return (declared, seed, newFleet) -> {
            if (!newFleet && simulation.model() != null) {
                attached.requireModel(applier.id(), simulation.model());
            }
            SimulatedNodes simulated = new SimulatedNodes(declared);
            return attached.plan(
                    applier.id(),
                    simulated.simulation(applier.id(), seed, simulation),
                    simulated.nodes(),
                    simulated.fixes(),
                    applier.request().prune(),
                    newFleet,
                    script);
        };
    }

    private ApplyResult applyTo(Registry registry, ApplyRequest request, Caller caller) {
        FleetApplier applier = FleetApplier.of(request, caller, vendor.current(), clock.instant(), registry);
        FleetId id = applier.id();
        FleetApplier.Nodes nodes = nodes(applier, null);

        // patch-service's lock does not cover the nodes.
        return request.dryRun()
                ? applier.apply(registry, nodes)
                : lock.holding(id, () -> {
                    ApplyResult result = applier.apply(registry, nodes);
                    attached.find(id).ifPresent(present -> facts.declare(present, applier.facts()));
                    return result;
                });
    }

    private record Remote(
            PatchDeclarations patch,
            AttachedFleets attached,
            @Nullable String user) implements Registry {
        @Override
        public Optional<Registered> find(FleetId fleet) {
            try {
                return Optional.of(patch.fleet(fleet, user));
            } catch (CallRefused refused) {
                if (refused.status() == NOT_FOUND) {
                    return Optional.empty();
                }
                throw refused;
            }
        }

        @Override
        public List<String> machines(FleetId fleet) {
            return attached.find(fleet).stream()
                    .flatMap(present -> present.fleet().names())
                    .toList();
        }

        @Override
        public DeclarationResult preview(FleetId fleet, Declaration declaration, boolean prune) {
            return patch.preview(fleet, prune, user, declaration);
        }

        /// Nodes that are left over from a deleted fleet must not report to a new one of the same name.
        @Override
        public DeclarationResult apply(FleetId fleet, Declaration declaration, boolean prune) {
            if (find(fleet).isEmpty()) {
                attached.detach(fleet);
            }
            return patch.apply(fleet, prune, user, declaration);
        }
    }
}
