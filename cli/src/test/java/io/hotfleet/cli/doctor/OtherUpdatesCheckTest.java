package io.hotfleet.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetOverview.InstalledCount;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherUpdatesCheckTest {
    private static final String PRODUCT = "windows-server-2019";
    private static final Catalogue CATALOGUE = VendorFiles.shipped().catalogue();

    @Test
    void warnsOfAFleetsProductWhoseLatestUpdateWasNotImported() {
        YearMonth last = CATALOGUE.newestMonth(PRODUCT).orElseThrow();

        assertThat(findings(last)).isEmpty();
        assertThat(findings(last.plusMonths(1)))
                .singleElement()
                .returns(Finding.Result.WARNING, Finding::result)
                .asString()
                .contains(PRODUCT);
    }

    private static List<Finding> findings(YearMonth month) {
        Instant at = Instant.parse(month + "-20T00:00:00Z");
        List<InstalledCount> installed = List.of(new InstalledCount(PRODUCT, null, 1));
        return OtherUpdatesCheck.notImported(
                new FleetOverview(
                        "a", at, null, 1, null, null, null, null, 0, installed, null, 0, null, 0, null, 0, null, null,
                        null),
                CATALOGUE);
    }
}
