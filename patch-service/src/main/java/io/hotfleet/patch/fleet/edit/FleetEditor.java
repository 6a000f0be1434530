package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Versioned;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/// Changes the policy and the windows of live fleets.
@ApplicationScoped
class FleetEditor {
    private final LiveFleets fleets;

    FleetEditor(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// @param ifMatch the version that somebody wants to change; null for any
    Versioned<Policy> policy(FleetId id, StatedPolicy stated, List<String> reset, String ifMatch) {
        return fleets.change(id, in -> {
            Versioned.require(ifMatch, in.members().version());
            Policy policy = new Chores(in).setPolicy(stated, reset);
            // Whoever edits the policy has reviewed it, which ends the problem UPGRADED.
            in.sql()
                    .write(
                            "update live_fleet set upgrade_notes = '{}' where fleet = $1 and upgrade_notes <> '{}'",
                            in.fleet());
            return new Versioned<>(policy, in.members().version());
        });
    }

    /// @param window null for none
    Versioned<Window> window(FleetId id, String cluster, Window window, String ifMatch) {
        Faults faults = new Faults();
        WindowBody.check(faults, window, "");
        faults.throwIfAny();
        return fleets.change(id, in -> {
            Versioned.require(ifMatch, version(in, cluster));
            MaintenanceWindow wanted = new Chores(in).setClusterWindow(cluster, window);
            return new Versioned<>(
                    wanted == null || (wanted.isSimple() && window.zone() != null) ? window : Window.of(wanted),
                    version(in, cluster));
        });
    }

    private static int version(LiveTransaction in, String cluster) {
        return in.members()
                .version(cluster)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.CLUSTER_NOT_FOUND,
                        "Fleet '%s' has no cluster '%s'.".formatted(in.name(), cluster)));
    }
}
