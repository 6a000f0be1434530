package io.hotfleet.simulator.assessment;

import io.hotfleet.assessment.Explainer;
import io.hotfleet.assessment.LiveMachine;
import io.hotfleet.report.Explanation;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.Licensing;
import io.hotfleet.simulator.client.Licensing.KnownMachine;
import io.hotfleet.simulator.client.Standings;
import io.hotfleet.simulator.client.Standings.Standing;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Explains a machine of a live fleet by what both services keep of it: licensing-service its facts and gates,
/// patch-service what is installed and where it stands.
@ApplicationScoped
class LiveExplainer {
    private static final int NOT_FOUND = 404;

    private final Licensing licensing;
    private final Standings standings;
    private final ServedVendorData vendor;

    LiveExplainer(@RestClient Licensing licensing, @RestClient Standings standings, ServedVendorData vendor) {
        this.licensing = licensing;
        this.standings = standings;
        this.vendor = vendor;
    }

    Explanation explain(FleetId fleet, String machine) {
        try {
            return explained(
                    licensing.machine(fleet, machine),
                    standings.machine(fleet, machine),
                    standings.clock(fleet).at());
        } catch (CallRefused e) {
            ProblemType type = e.status() == NOT_FOUND ? ProblemType.MACHINE_NOT_FOUND : ProblemType.INVALID;
            throw new ProblemException(type, e.detail());
        }
    }

    private Explanation explained(KnownMachine known, Standing standing, Instant fleetTime) {
        LiveMachine machine = new LiveMachine(
                standing.machine(),
                known.cluster(),
                standing.product(),
                known.facts(),
                known.since(),
                standing.kb(),
                standing.track(),
                standing.online());
        return Explainer.explain(
                machine, known.eligibility(), vendor.catalogue(), fleetTime.truncatedTo(ChronoUnit.MINUTES));
    }
}
