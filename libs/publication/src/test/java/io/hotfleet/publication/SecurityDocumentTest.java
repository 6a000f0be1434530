package io.hotfleet.publication;

import static io.hotfleet.publication.Publications.HOTPATCH;
import static io.hotfleet.publication.Publications.UPDATE;
import static io.hotfleet.publication.Publications.json;
import static io.hotfleet.publication.Publications.page;
import static io.hotfleet.publication.Publications.read;
import static io.hotfleet.publication.Publications.xml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.publication.Publications.Fix;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityDocumentTest {
    private static final String SERVER = "windows-server-2025";
    private static final VendorDocument SHIPPED = VendorFiles.shippedDocument();
    private static final List<Fix> NOVEMBER =
            List.of(new Fix(5131080, UPDATE, 33822), new Fix(5131077, HOTPATCH, 33730));

    private static PublicationImport importOf(OnConflict onConflict, Publication... publications) {
        return PublicationImport.of(SHIPPED, List.of(publications), onConflict);
    }

    @ParameterizedTest
    @EnumSource
    void aDocumentAloneAddsNoRelease(OnConflict onConflict) {
        PublicationImport result = importOf(onConflict, read(PublicationServer.sample("cvrf-2027-jan-revised.json")));

        assertThat(result.changes().json().fieldNames()).toIterable().containsExactly("fixedCves");
        assertThat(result.lines())
                .hasSize(3)
                .allMatch(line -> line.matches("not added: .*import the release information page.*"));
    }

    /// Microsoft's document of May 2026 names June's baseline, and it lists KB5070893 as an ordinary update.
    @ParameterizedTest
    @EnumSource
    void aRevisedDocumentNeitherDatesNorReclassifies(OnConflict onConflict) {
        PublicationImport result = importOf(
                onConflict,
                read(xml(
                        "2026-May",
                        List.of(
                                new Fix(5087539, UPDATE, 32860),
                                new Fix(5094125, UPDATE, 32995),
                                new Fix(5070893, UPDATE, 6905),
                                new Fix(5074204, HOTPATCH, 7392)))));

        assertThat(result.lines()).containsExactly("confirmed by a second source: KB5094125 of " + SERVER);
        assertThat(SHIPPED.overlaid(result.changes()).data().catalogue().sha256(List.of(SERVER)))
                .isEqualTo(SHIPPED.data().catalogue().sha256(List.of(SERVER)));
    }

    @Test
    void aStandaloneUpdateBesideThePageIsNoSecondBaseline() {
        PublicationImport result = importOf(
                OnConflict.KEEP,
                read(json("2027-Jan", List.of(new Fix(9000001, UPDATE, 34200), new Fix(9000002, UPDATE, 34205)))),
                page(List.of("2027.01 B|Baseline|2027-01-12|26100.34200|KB9000001")));

        assertThat(result.changes().rows(Section.RELEASES))
                .extracting(Release::kb)
                .containsExactly("KB9000001");
    }

    @Test
    void aContradictingDocumentIsOnlyReported() {
        PublicationImport result = importOf(
                OnConflict.REPLACE,
                read(json("2026-Nov", List.of(new Fix(5131080, HOTPATCH, 33822), new Fix(5131077, HOTPATCH, 1)))));

        assertThat(result.changes().isEmpty()).isTrue();
        assertThat(result.lines()).hasSize(2).allMatch(line -> line.startsWith("conflict, not changed"));
    }

    @Test
    void suppliesAMissingRevisionUnlessAnotherReleaseHasIt() {
        Publication own = read(xml("2026-Dec", List.of(new Fix(5134633, HOTPATCH, 33900))));
        Publication ofCumulative = read(xml("2026-Dec", List.of(new Fix(5134633, HOTPATCH, 34029))));

        assertThat(importOf(OnConflict.KEEP, own).changes().rows(Section.RELEASES))
                .extracting(Release::revision)
                .containsExactly(33900);
        assertThat(importOf(OnConflict.KEEP, ofCumulative).changes().isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void xmlAndJsonAreReadAlikeInEachEncoding(Charset charset) {
        Publication served = read(PublicationServer.sample("cvrf-2026-nov.xml"));

        assertThat(served.line()).isEqualTo("file (MSRC security updates of 2026-11): 2 updates read; CVEs: 1");
        assertThat(read(("\uFEFF\r\n" + xml("2026-NOV", NOVEMBER)).getBytes(charset)))
                .usingRecursiveComparison()
                .ignoringFields("cves")
                .isEqualTo(served);
        assertThat(read(("\uFEFF" + json("2026-Nov", NOVEMBER)).getBytes(charset)))
                .usingRecursiveComparison()
                .ignoringFields("cves")
                .isEqualTo(served);
    }

    @Test
    void entitiesAreRefused(@TempDir Path folder) throws IOException {
        Path other = Files.writeString(folder.resolve("month.txt"), "2026-Nov");
        String document = xml("&month;", NOVEMBER)
                .replace("?>", "?><!DOCTYPE cvrfdoc [<!ENTITY month SYSTEM '%s'>]>".formatted(other.toUri()));

        assertThatThrownBy(() -> read(document))
                .isInstanceOf(InvalidInput.class)
                .hasMessageContaining("has a DOCTYPE");
    }

    @Test
    void aDocumentThatIsCutOffAnywhereIsRefused() {
        for (String whole : List.of(xml("2026-Nov", NOVEMBER), json("2026-Nov", NOVEMBER))) {
            for (int length = 1; length < whole.length(); length++) {
                String part = whole.substring(0, length);
                assertThatThrownBy(() -> read(part), part).isInstanceOf(InvalidInput.class);
            }
        }
    }

    @Test
    void deepNestingIsRefused() {
        assertThatThrownBy(() -> read("<cvrfdoc>" + "<Remediation><a>".repeat(10_000)))
                .hasMessageContaining("nested");
    }
}
