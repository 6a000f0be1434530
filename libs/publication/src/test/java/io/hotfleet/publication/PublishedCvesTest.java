package io.hotfleet.publication;

import static io.hotfleet.publication.Publications.HOTPATCH;
import static io.hotfleet.publication.Publications.json;
import static io.hotfleet.publication.Publications.read;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.ExploitedCve;
import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.publication.Publications.Fix;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The catalogues follow CISA's `known_exploited_vulnerabilities_schema.json`, with invented entries.
class PublishedCvesTest {
    private static final String SERVER = "windows-server-2025";
    private static final String KEV_JSON = """
            {"title": "CISA Catalog of Known Exploited Vulnerabilities", "catalogVersion": "2026.11.12",
             "dateReleased": "2026-11-12T18:01:02.1234Z", "count": 1, "vulnerabilities": [
              {"cveID": "CVE-2099-0001", "vendorProject": "Microsoft", "product": "Windows", "vulnerabilityName": "A",
               "dateAdded": "2026-11-12", "shortDescription": "B", "requiredAction": "C", "dueDate": "2026-11-15",
               "knownRansomwareCampaignUse": "Unknown", "notes": "", "cwes": ["CWE-416"]}]}""";
    private static final String KEV_CSV = """
            cveID,vendorProject,product,vulnerabilityName,dateAdded,shortDescription,requiredAction,dueDate,knownRansomwareCampaignUse,notes,cwes
            CVE-2099-0001,Microsoft,Windows,"A, or ""B"" too",2026-11-12,"two
            lines",C,2026-11-15,Unknown,,"CWE-416, CWE-787"

            """;

    private VendorDocument known = VendorFiles.shippedDocument();

    @Test
    void eachFormOfTheCatalogueIsImportedOnce() {
        for (byte[] saved : List.of(KEV_JSON.getBytes(UTF_8), KEV_CSV.getBytes(UTF_8), KEV_CSV.getBytes(UTF_16))) {
            assertThat(read(saved).cves().exploited())
                    .containsExactly(
                            new ExploitedCve("CVE-2099-0001", LocalDate.of(2026, 11, 12), LocalDate.of(2026, 11, 15)));
            assertThat(add(read(saved)).exploited()).hasSize(1);
            assertThat(PublishedCves.changes(known, List.of(read(saved))).isEmpty())
                    .isTrue();
        }
    }

    @Test
    void aBrokenCatalogueIsRefused() {
        for (String broken : List.of(
                KEV_JSON.replace("}]}", "}"),
                KEV_JSON.replace("}]}", "}, 7]}"),
                KEV_JSON.replace("CVE-2099", "2099"),
                "{\"catalogVersion\": \"1\"}",
                KEV_CSV.replace("2026-11-12", "11/12/2026"),
                KEV_CSV.substring(0, KEV_CSV.indexOf("lines")))) {
            assertThatThrownBy(() -> read(broken), broken)
                    .isInstanceOf(InvalidInput.class)
                    .hasMessageStartingWith("file");
        }
    }

    @Test
    void documentsAddUpAndARevisionMovesOnlyItsOwnCve() {
        add(read(PublicationServer.sample("cvrf-2026-nov.xml")));
        add(document("ADV990001", 5131077));
        assertThat(add(document("CVE-2099-0002", 5131077)).listed(SERVER, "KB5131077"))
                .contains(List.of("CVE-2026-0001", "CVE-2099-0002"));

        Vulnerabilities revised = add(document("CVE-2099-0002", 5134633));

        assertThat(revised.listed(SERVER, "KB5131077")).contains(List.of("CVE-2026-0001"));
        assertThat(revised.fixesOf("CVE-2099-0002")).extracting(FixedCves::kb).containsExactly("KB5134633");
    }

    @Test
    void theCvesOfDotNetBelongToItsOperatingSystem() {
        Publication document = read("""
                {"DocumentTracking": {"Identification": {"ID": {"Value": "2027-Jan"}}},
                 "ProductTree": {"FullProductName": [{"ProductID": "1-2", "Value": "Microsoft .NET Framework 4.8 on Windows Server 2022"}]},
                 "Vulnerability": [{"CVE": "CVE-2099-0003", "Remediations": [{"Description": {"Value": "9000060"},
                   "ProductID": ["1-2"], "SubType": "Security Update", "FixedBuild": "4.8.4800.0"}]}]}""");

        assertThat(add(document).listed("windows-server-2022", "KB9000060")).contains(List.of("CVE-2099-0003"));
    }

    @Test
    void anAffectedProductWithoutAFixStaysListedUntilItHasOne() {
        Publication unfixed = read("""
                {"ProductTree": {"FullProductName": [{"ProductID": "1", "Value": "Windows Server 2025"},
                  {"ProductID": "2", "Value": "Windows Server 2022, 23H2 Edition (Server Core installation)"}]},
                 "Vulnerability": [{"CVE": "CVE-2099-0004", "ProductStatuses": [{"ProductID": ["1", "2"], "Type": 3}]}]}""");

        assertThat(add(unfixed).fixesOf("CVE-2099-0004"))
                .extracting(FixedCves::key)
                .containsExactly(SERVER + "/none");
        assertThat(add(document("CVE-2099-0004", 5131077)).fixesOf("CVE-2099-0004"))
                .extracting(FixedCves::kb)
                .containsExactly("KB5131077");
    }

    @Test
    void anUnavailableCatalogueIsOnlyAWarning() {
        try (PublicationServer server = new PublicationServer()) {
            OnlineSources mirror = OnlineSources.mirror(server.address());
            List<String> warnings = new ArrayList<>();
            for (int status : List.of(404, 403, 200)) {
                server.serve("known_exploited_vulnerabilities.json", status, KEV_JSON.getBytes(UTF_8));
                assertThat(mirror.downloadExploited(HttpClient.newBuilder(), warnings::add))
                        .hasSize(status == 200 ? 1 : 0);
            }
            assertThat(warnings).singleElement().asString().contains("HTTP 403");
        }
    }

    @Test
    void theSecondSourceIsTriedOnlyIfTheFirstFails() {
        String name = "known_exploited_vulnerabilities.json";
        try (PublicationServer site = new PublicationServer();
                PublicationServer repository = new PublicationServer()) {
            URI microsoft = URI.create(site.address() + "microsoft/");
            OnlineSources sources = new OnlineSources(
                    microsoft, microsoft, List.of(URI.create(site.address()), URI.create(repository.address())));
            List<String> warnings = new ArrayList<>();
            repository.serve(name, 200, KEV_JSON.getBytes(UTF_8));
            for (int status : List.of(200, 404, 403)) {
                site.serve(name, status, KEV_JSON.getBytes(UTF_8));
                assertThat(sources.downloadExploited(HttpClient.newBuilder(), warnings::add))
                        .hasSize(1);
            }
            assertThat(repository.requests()).hasSize(2);

            repository.serve(name, 404, new byte[0]);
            assertThat(sources.downloadExploited(HttpClient.newBuilder(), warnings::add))
                    .isEmpty();
            assertThat(warnings).singleElement().asString().contains("HTTP 403", repository.address());
        }
    }

    private static Publication document(String cve, int kb) {
        return read(json("2026-Oct", List.of(new Fix(kb, HOTPATCH, 33730)))
                .replace("{\"Remediations\"", "{\"CVE\": \"" + cve + "\", \"Remediations\""));
    }

    private Vulnerabilities add(Publication publication) {
        known = VendorDocument.of(Publications.imported(known, List.of(publication), OnConflict.KEEP)
                .json());
        return known.data().catalogue().vulnerabilities();
    }
}
