package io.hotfleet.simulator.scenario;

import io.hotfleet.access.Caller;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.FleetApplier;
import io.hotfleet.apply.FleetFiles;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.postgres.ApplyLock;
import io.hotfleet.rehearsal.scenario.CheckedScenario;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.apply.SimulatorApplier;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Starts or deletes a scenario. Whatever is wrong with its files is refused before its earlier run is removed.
@ApplicationScoped
class ScenarioStarter {
    private final ServedVendorData vendor;
    private final SimulatorApplier applier;
    private final AttachedFleets attached;
    private final ScenarioStore store;
    private final ScenarioNotes notes;
    private final ApplyLock lock;
    private final Clock clock;

    ScenarioStarter(
            ServedVendorData vendor,
            SimulatorApplier applier,
            AttachedFleets attached,
            ScenarioStore store,
            ScenarioNotes notes,
            ApplyLock lock,
            Clock clock) {
        this.vendor = vendor;
        this.applier = applier;
        this.attached = attached;
        this.store = store;
        this.notes = notes;
        this.lock = lock;
        this.clock = clock;
    }

    /// @param authorization the caller's header, which is passed on
    FleetId start(List<Source> sources, Caller caller, @Nullable String authorization) {
        VendorData data = vendor.current();
        Fleet files = FleetFiles.reading(() -> FleetReader.forLiveFleet(sources, data, _ -> Policy.DEFAULT));
        CheckedScenario checked = FleetFiles.reading(() -> CheckedScenario.of(files, data.catalogue()));
        Scenario scenario = Scenario.of(files);
        List<String> faulty =
                scenario.faulty().stream().map(Scenario.Faulty::text).toList();
        ApplyRequest request = new ApplyRequest(
                sources,
                null,
                /* dryRun= */ false,
                /* prune= */ false,
                /* anyTime= */ true,
                scenario.seed(),
                new ApplyRequest.Simulation(scenario.from(), faulty, List.of(), scenario.model(), false, false));
        FleetApplier fleet = FleetApplier.of(files, request, caller, data, clock.instant());

        return lock.holding(fleet.id(), () -> {
            applier.replaceScenario(fleet, checked.script(), authorization);
            store.insert(
                    attached.find(fleet.id()).orElseThrow().fleet().number(),
                    new ScenarioRun(
                            checked.terms(),
                            checked.eventPlaces(),
                            checked.warnings(),
                            notes.changesByHand(fleet.id())));
            return fleet.id();
        });
    }

    void delete(FleetId id, @Nullable String authorization) {
        if (!lock.holding(id, () -> applier.deleteScenario(id, authorization))) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS, "Fleet '%s' is not a scenario, so it is not deleted.".formatted(id));
        }
    }
}
