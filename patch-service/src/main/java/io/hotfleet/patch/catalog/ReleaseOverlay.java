package io.hotfleet.patch.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.vendor.ReleaseRows;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.ProblemException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the releases that a request lays over the catalogue.
@NullMarked
public final class ReleaseOverlay {
    private ReleaseOverlay() {}

    /// Fails with 400 for invalid rows, and with 413 for more rows than a batch may hold.
    ///
    /// @param rows an array, or absent
    public static List<Release> read(@Nullable JsonNode rows, String pointer) {
        if (rows == null || rows.isNull()) {
            return List.of();
        }
        if (!rows.isArray()) {
            throw ProblemException.invalid(pointer, "must be an array");
        }
        if (rows.size() > Batch.ITEMS_MAX) {
            throw ProblemException.tooMany(Batch.ITEMS_MAX);
        }
        return ReleaseRows.read(rows, pointer);
    }
}
