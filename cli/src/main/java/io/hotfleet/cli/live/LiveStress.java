package io.hotfleet.cli.live;

import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.stress.LiveStressInput;
import io.hotfleet.rehearsal.stress.StressedFleet;
import java.util.List;

/// A live fleet and its deployment's catalogue. The test itself runs in this process, which has no time limit.
public record LiveStress(StressedFleet fleet, VendorData vendor) {
    public static LiveStress fetch(ConnectionOptions connection, String name) {
        try (Connection open = connection.open()) {
            open.awaitStart();
            LiveStressInput input = new Deployment(open).fleet(name).get("/stress-input", LiveStressInput.class);
            VendorDocument deployed =
                    new DeployedVendorData(open::client).read(List.of(Section.RELEASES, Section.OTHER_UPDATES));
            Catalogue catalogue = Catalogue.of(deployed.rows(Section.RELEASES))
                    .withOtherUpdates(deployed.rows(Section.OTHER_UPDATES));
            VendorData shipped = VendorFiles.shipped();
            VendorData vendor = new VendorData(catalogue, shipped.pricePlans(), shipped.images());
            return new LiveStress(StressedFleet.of(input, vendor), vendor);
        }
    }
}
