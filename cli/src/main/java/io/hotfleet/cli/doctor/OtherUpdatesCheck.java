package io.hotfleet.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.stack.Failure;
import java.util.List;

/// Warns of each real fleet whose security updates nobody installs.
record OtherUpdatesCheck(JsonApi patch) {
    private static final String CHECK = "other-updates";

    List<Finding> run() {
        try {
            return patch.list("fleets").stream()
                    .map(item -> Responses.read(item, FleetView.class))
                    .filter(fleet -> fleet.live() && !fleet.simulated())
                    .map(fleet -> check(fleet.fleet()))
                    .toList();
        } catch (Failure e) {
            return List.of(Finding.skipped(CHECK, "The fleets could not be listed. " + Finding.sentence(e), ""));
        }
    }

    private Finding check(String fleet) {
        String path = "fleets/" + JsonApi.encode(fleet);
        try {
            // The policy is not bound, because a later service may have settings that this version would reject.
            JsonNode policy = patch.get(path).at("/definition/policy");
            if (policy.path("installer").asText().equalsIgnoreCase(Policy.Installer.EXTERNAL.name())) {
                return Finding.skipped(CHECK, fleet + ": another tool installs the updates.", "");
            }
            String report = Policy.OtherUpdates.REPORT.name();
            if (policy.path("otherUpdates").asText(report).equalsIgnoreCase(report)) {
                return Finding.warning(
                        CHECK,
                        fleet + ": nobody installs the security updates of .NET; Hotfleet only lists them.",
                        "Set `otherUpdates: with-restart` in the fleet's policy.");
            }
            long unattended = Responses.read(patch.get(path + "/overview"), FleetOverview.class)
                    .security()
                    .unattended();
            return unattended == 0
                    ? Finding.pass(CHECK, fleet + ": Hotfleet installs the security updates of Windows and .NET.")
                    : Finding.warning(
                            CHECK,
                            "%s: security updates that Hotfleet does not install are missing on %d of its machines."
                                    .formatted(fleet, unattended),
                            "'hotfleet fleet show %s' lists them.".formatted(fleet));
        } catch (Failure e) {
            return Finding.skipped(CHECK, fleet + " could not be read. " + Finding.sentence(e), "");
        }
    }
}
