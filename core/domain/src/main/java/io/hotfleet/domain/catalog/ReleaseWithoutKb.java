package io.hotfleet.domain.catalog;

import io.hotfleet.domain.Product;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A month's cumulative update that is known only from Microsoft's CVE records, which name the fixed build but no KB.
///
/// It can decide compliance. It is no row of the catalogue, because no machine can be told to install it, and it stops
/// applying as soon as its month is imported.
///
/// @param source the CVE record
@NullMarked
public record ReleaseWithoutKb(String product, LocalDate releaseDate, int build, int revision, String source) {
    private static final List<ReleaseWithoutKb> SHIPPED = List.of(
            new ReleaseWithoutKb(Product.WINDOWS_11.id(), LocalDate.of(2026, 12, 8), 26_100, 10_248, "CVE-2026-122642"),
            new ReleaseWithoutKb(
                    Product.SERVER_2019.id(), LocalDate.of(2026, 12, 8), 17_763, 9_623, "CVE-2026-145297"));

    /// The one that has appeared by then, in the month after the catalogue's last.
    public static Optional<ReleaseWithoutKb> following(Catalogue catalogue, String product, Instant at) {
        Optional<YearMonth> next = catalogue.newestMonth(product).map(month -> month.plusMonths(1));
        return SHIPPED.stream()
                .filter(release -> release.product.equals(product) && next.equals(Optional.of(release.month())))
                .filter(release -> !Release.appears(release.releaseDate).isAfter(at))
                .findFirst();
    }

    public YearMonth month() {
        return YearMonth.from(releaseDate);
    }
}
