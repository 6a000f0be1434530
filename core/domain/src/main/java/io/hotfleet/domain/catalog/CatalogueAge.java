package io.hotfleet.domain.catalog;

import io.hotfleet.domain.time.PatchTuesday;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Detects a catalogue that is out of date.
@NullMarked
public final class CatalogueAge {
    private CatalogueAge() {}

    /// The products for which a Patch Tuesday has passed that the catalogue lacks, each with its last known month.
    ///
    /// @param lastMonths the last month with a regular release, by product
    public static SortedMap<String, YearMonth> behind(Map<String, YearMonth> lastMonths, Instant now) {
        SortedMap<String, YearMonth> behind = new TreeMap<>(lastMonths);
        behind.values().removeIf(last -> now.isBefore(Release.appears(PatchTuesday.of(last.plusMonths(1)))));
        // No further release is due after the end of servicing.
        behind.entrySet().removeIf(last -> EndOfServicing.of(last.getKey(), null, null)
                .filter(end -> end.hasPassed(PatchTuesday.of(last.getValue().plusMonths(1))))
                .isPresent());
        return behind;
    }

    /// Those of some products whose latest Patch Tuesday the catalogue lacks.
    public static List<String> lacking(Catalogue catalogue, Collection<String> products, Instant now) {
        Map<String, YearMonth> lastMonths = new TreeMap<>();
        products.forEach(product -> catalogue.newestMonth(product).ifPresent(month -> lastMonths.put(product, month)));
        return List.copyOf(behind(lastMonths, now).keySet());
    }
}
