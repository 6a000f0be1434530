package io.hotfleet.domain.catalog;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// The CVEs that Microsoft lists for one update of a product, without those of the earlier updates that it contains.
///
/// @param kb a release, or an update of .NET Framework on that product
@NullMarked
public record FixedCves(
        @Schema(required = true) String product,
        @Schema(required = true) String kb,
        @Schema(required = true, maxItems = CVES_MAX) List<String> cves) {
    public static final int CVES_MAX = 5_000;

    public FixedCves {
        cves = cves.stream().distinct().sorted().toList();
    }

    public String key() {
        return product + "/" + kb;
    }
}
