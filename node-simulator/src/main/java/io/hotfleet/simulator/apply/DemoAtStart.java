package io.hotfleet.simulator.apply;

import io.hotfleet.access.Caller;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.rehearsal.DemoFleet;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.hotfleet.simulator.client.PatchDeclarations;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.annotations.RegisterResources;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Applies and resumes the demo fleet when this service starts, retrying until the other services are available. A demo
/// fleet that exists goes on as it is, and one that a person has paused stays paused.
@ApplicationScoped
@RegisterResources(globs = "demo-fleet.yaml")
class DemoAtStart {

    private static final Caller SELF = Caller.service("node-simulator");

    private final DemoConfig config;
    private final SimulatorApplier applier;
    private final PatchDeclarations patch;
    private final Periodic attempts = new Periodic("demo", Duration.ofSeconds(2));

    DemoAtStart(DemoConfig config, SimulatorApplier applier, @RestClient PatchDeclarations patch) {
        this.config = config;
        this.applier = applier;
        this.patch = patch;
    }

    void start(@Observes StartupEvent event) {
        if (config.enabled()) {
            attempts.start(() -> {
                apply();
                attempts.stop();
                return false;
            });
        }
    }

    void stop(@Observes ShutdownEvent event) {
        attempts.stop();
    }

    private void apply() {
        ApplyRequest.Simulation simulation =
                new ApplyRequest.Simulation(null, List.of(DemoFleet.FAULTY_KB), List.of(), null, false, false);
        ApplyRequest request = new ApplyRequest(List.of(DemoFleet.file()), null, false, false, false, null, simulation);
        FleetId fleet = new FleetId(DemoFleet.NAME);
        ApplyResult preview = applier.apply(request.asDryRun(), SELF, null);
        // Applying again would revert what a person has edited since.
        if (preview.created() || isNew(preview)) {
            applier.apply(request, SELF, null);
            patch.resume(fleet);
            Log.infof("The demo fleet '%s' is running", fleet);
        }
    }

    private static boolean isNew(ApplyResult result) {
        FleetPause pause = result.paused();
        return pause != null && FleetPause.NEW_FLEET.equals(pause.reason());
    }
}
