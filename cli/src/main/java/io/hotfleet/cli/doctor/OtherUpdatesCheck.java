package io.hotfleet.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.SecurityCounts;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.stack.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Warns of each real fleet whose security updates nobody installs.
record OtherUpdatesCheck(JsonApi patch, Supplier<Catalogue> catalogue) {
    private static final String CHECK = "other-updates";

    List<Finding> run() {
        try {
            return patch.list("fleets").stream()
                    .map(item -> Responses.read(item, FleetView.class))
                    .filter(fleet -> !fleet.simulated())
                    .flatMap(fleet -> check(fleet.fleet()).stream())
                    .toList();
        } catch (Failure e) {
            return List.of(Finding.skipped(CHECK, "The fleets could not be listed. " + Finding.sentence(e), ""));
        }
    }

    private List<Finding> check(String fleet) {
        String path = "fleets/" + JsonApi.encode(fleet);
        List<Finding> findings = new ArrayList<>();
        try {
            // The policy is not bound, because a later service may have settings that this version would reject.
            JsonNode policy = patch.get(path).at("/definition/policy");
            if (policy.path("installer").asText().equalsIgnoreCase(Policy.Installer.EXTERNAL.name())) {
                return List.of(Finding.skipped(CHECK, fleet + ": another tool installs the updates.", ""));
            }
            if (policy.path("otherUpdates").asText().equalsIgnoreCase(Policy.OtherUpdates.REPORT.name())) {
                findings.add(Finding.skipped(
                        CHECK, fleet + ": by its policy, Hotfleet only lists the security updates of .NET.", ""));
            }
            FleetOverview overview = Responses.read(patch.get(path + "/overview"), FleetOverview.class);
            if (overview.security().unattended() > 0) {
                findings.add(unattended(fleet, overview.security()));
            }
            findings.addAll(notImported(overview, catalogue.get()));
        } catch (Failure e) {
            findings.add(Finding.skipped(CHECK, fleet + " could not be read. " + Finding.sentence(e), ""));
        }
        return findings.isEmpty()
                ? List.of(Finding.pass(CHECK, fleet + ": Hotfleet installs the security updates of Windows and .NET."))
                : findings;
    }

    private static Finding unattended(String fleet, SecurityCounts security) {
        return Finding.warning(
                CHECK,
                "%s: security updates that Hotfleet does not install are missing on %d of its machines."
                        .formatted(fleet, security.unattended()),
                "'hotfleet fleet show %s' lists them.".formatted(fleet));
    }

    static List<Finding> notImported(FleetOverview fleet, Catalogue catalogue) {
        List<String> products = fleet.installed().stream()
                .map(FleetOverview.InstalledCount::product)
                .toList();
        return CatalogueAge.lacking(catalogue, products, fleet.at()).stream()
                .map(product -> Finding.warning(
                        CHECK,
                        "%s: the catalogue lacks the latest update of %s, so Hotfleet cannot install it."
                                .formatted(fleet.fleet(), product),
                        "Run 'hotfleet import --online'."))
                .toList();
    }
}
