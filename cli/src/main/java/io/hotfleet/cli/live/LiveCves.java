package io.hotfleet.cli.live;

import io.hotfleet.api.MachinePage;
import io.hotfleet.api.MachineRow;
import io.hotfleet.assessment.compliance.CveCompliance;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.vendor.DeployedVendorData;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.publication.PublicationImport;
import io.hotfleet.report.check.CveReport;
import java.util.List;

/// Answers `compliance --cve` with the data of a deployment.
public final class LiveCves {
    private LiveCves() {}

    public static CveReport ofFleet(ConnectionOptions connection, String name, String cve) {
        try (Connection open = connection.open()) {
            open.awaitStart();
            FleetApi fleet = new Deployment(open).fleet(name);
            Catalogue catalogue = read(open).catalogue();
            CveCompliance compliance = new CveCompliance(
                    cve, fleet.get("/inventory?limit=1", MachinePage.class).at(), catalogue);
            fleet.list("/inventory", MachineRow.class)
                    .items()
                    .forEach(row -> compliance.addLive(
                            row.machine(),
                            row.product(),
                            row.updateInEffect(catalogue),
                            row.security().missing(),
                            row.security().dotNet()));
            return compliance.report(fleet.name(), List.of(), List.of());
        }
    }

    public static VendorData vendorData(ConnectionOptions connection) {
        try (Connection open = connection.open()) {
            return read(open);
        }
    }

    private static VendorData read(Connection open) {
        return VendorFiles.shippedDocument()
                .overlaid(new DeployedVendorData(open::client).read(PublicationImport.SECTIONS))
                .data();
    }
}
