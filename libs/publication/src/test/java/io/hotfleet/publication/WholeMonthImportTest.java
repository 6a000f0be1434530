package io.hotfleet.publication;

import static io.hotfleet.publication.Publications.imported;
import static io.hotfleet.publication.Publications.page;
import static io.hotfleet.publication.Publications.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.inventory.vendor.VendorImport;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The releases of Server 2016 and 2019, and the security updates of .NET Framework.
class WholeMonthImportTest {
    private static final VendorDocument SHIPPED = VendorFiles.shippedDocument();

    @Test
    void januaryIsNoBaselineForOlderServers() {
        Publication page =
                page(List.of("2027-01 B|2027-01-12|17763.9800|KB9000001", "2027-01 B|2027-01-12|14393.9900|KB9000002"));

        assertThat(PublicationImport.of(SHIPPED, List.of(page), OnConflict.KEEP)
                        .changes()
                        .rows(Section.RELEASES))
                .extracting(Release::product, Release::kind, Release::baseline, Release::confidence)
                .containsExactly(
                        tuple("windows-server-2019", Release.Kind.CUMULATIVE, null, "primary"),
                        tuple("windows-server-2016", Release.Kind.CUMULATIVE, null, "primary"));
    }

    @Test
    void theLatestDocumentDatesADotNetUpdateInAnyOrder() {
        List<Publication> documents = List.of(
                dotNet("2027-Jan", 9000001, "Windows Server 2022"),
                dotNet("2027-Feb", 9000001, "Windows Server 2025 (Server Core installation)"),
                dotNet("2027-Mar", 9000002, "Windows Server 2022, 23H2 Edition (Server Core installation)"));

        for (List<Publication> order : List.of(documents, documents.reversed())) {
            VendorDocument known = SHIPPED;
            for (Publication document : order) {
                known = imported(known, List.of(document), OnConflict.KEEP);
            }
            Catalogue catalogue = known.data().catalogue();
            OtherUpdate newest =
                    catalogue.dotNetUpdates("windows-server-2022-azure-edition").getLast();

            assertThat(newest.releaseDate()).isEqualTo("2027-02-09");
            assertThat(newest.securityFor()).containsExactly("windows-server-2022", "windows-server-2025");
            assertThat(PublicationImport.of(known, order, OnConflict.KEEP)
                            .changes()
                            .isEmpty())
                    .isTrue();
        }
    }

    @Test
    void aPublishedDateIsNeverChanged() {
        List<Publication> later = List.of(dotNet("2027-Jan", 5127690, "Windows Server 2025"));

        assertThat(PublicationImport.of(SHIPPED, later, OnConflict.REPLACE)
                        .changes()
                        .rows(Section.OTHER_UPDATES))
                .isEmpty();
    }

    @Test
    void rowsWithoutTheirProductsAreUnchanged() {
        VendorImport files = new VendorImport(SHIPPED);
        files.add(
                "old.json",
                VendorDocument.EMPTY.with(
                        Section.OTHER_UPDATES,
                        SHIPPED.rows(Section.OTHER_UPDATES).stream()
                                .map(row -> row.withSecurityFor(null))
                                .toList()),
                false);

        assertThat(files.changes().isEmpty()).isTrue();
    }

    private static Publication dotNet(String month, int kb, String windows) {
        return read("""
                {"DocumentTracking": {"Identification": {"ID": {"Value": "%s"}}},
                 "ProductTree": {"FullProductName": [{"ProductID": "1-2", "Value": "Microsoft .NET Framework 3.5 AND 4.8.1 on %s"}]},
                 "Vulnerability": [{"Remediations": [{"Description": {"Value": "%d"}, "ProductID": ["1-2"],
                                                      "SubType": "Security Update", "FixedBuild": "4.8.9400.0"}]}]}
                """.formatted(month, windows, kb));
    }
}
