package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;

/// A quarter of Windows Server 2025: the baseline KB1, the hotpatches KB2 and KB3, and the cumulative update KB2-CU.
public final class SampleReleases {
    public static final List<Release> CATALOGUE = List.of(
            release("2025-01", "2025-01-14", "BASELINE", "KB1"),
            release("2025-02", "2025-02-11", "HOTPATCH", "KB2"),
            release("2025-02", "2025-02-11", "CUMULATIVE", "KB2-CU"),
            release("2025-03", "2025-03-11", "HOTPATCH", "KB3"));

    private SampleReleases() {}

    public static VendorData vendorData() {
        VendorData shipped = VendorFiles.shipped();
        return new VendorData(Catalogue.of(CATALOGUE), shipped.pricePlans(), shipped.images());
    }

    public static Release release(String month, String date, String kind, String kb) {
        boolean hotpatch = "HOTPATCH".equals(kind);
        return new Release(
                "windows-server-2025",
                YearMonth.parse(month),
                LocalDate.parse(date),
                Release.Kind.valueOf(kind),
                kb,
                26100,
                LocalDate.parse(date).getDayOfYear(),
                true,
                hotpatch ? Release.Restart.NEVER : Release.Restart.ALWAYS,
                hotpatch
                        ? Release.TrackEffect.KEEPS
                        : "BASELINE".equals(kind) ? Release.TrackEffect.SETS : Release.TrackEffect.BREAKS,
                "KB1",
                "primary",
                "test",
                null,
                null);
    }
}
