package io.hotfleet.domain.fleet;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Recognises an offered update that the catalogue lacks as older than a machine's release. Such an update is neither
/// a successor nor a missing release, although its title may resemble that of a cumulative update.
///
/// Titles need not have a date, so this goes by the KB. Microsoft assigns those in rising order, but weeks ahead.
@NullMarked
public final class OfferAge {

    private static final int ASSIGNED_MONTHS_AHEAD = 2;

    private OfferAge() {}

    /// False if the installed release is unknown.
    public static boolean predates(String offered, @Nullable String installed, Catalogue catalogue, String product) {
        Release has =
                installed == null ? null : catalogue.find(product, installed).orElse(null);
        return has != null
                && catalogue.releases(product).stream()
                        .filter(release -> !release.month().isBefore(has.month().minusMonths(ASSIGNED_MONTHS_AHEAD)))
                        .allMatch(release -> NaturalOrder.compare(offered, release.kb()) < 0);
    }
}
