package io.hotfleet.domain.catalog;

import io.hotfleet.domain.Product;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The day of the last security update for a version and edition of Windows, according to Microsoft's release
/// information. For a server, that is the end of extended support; its hotpatches may end earlier.
///
/// The two dates differ if the build or the edition is unknown and would decide.
@NullMarked
public record EndOfServicing(LocalDate earliest, LocalDate latest) {
    /// Windows 11 Business is Pro with a subscription.
    private static final Set<String> HOME_AND_PRO = Set.of("home", "pro", "business-premium");

    private static final Set<String> ENTERPRISE = Set.of("enterprise", "education");
    private static final Set<String> ALL_EDITIONS = Set.of();

    private static final List<Row> ROWS = List.of(
            new Row(Product.SERVER_2016, 14_393, ALL_EDITIONS, LocalDate.of(2027, 1, 12)),
            new Row(Product.SERVER_2019, 17_763, ALL_EDITIONS, LocalDate.of(2029, 1, 9)),
            new Row(Product.SERVER_2022, 20_348, ALL_EDITIONS, LocalDate.of(2031, 10, 14)),
            new Row(Product.SERVER_2022_AZURE_EDITION, 20_348, ALL_EDITIONS, LocalDate.of(2031, 10, 14)),
            new Row(Product.SERVER_2025, 26_100, ALL_EDITIONS, LocalDate.of(2034, 11, 14)),
            new Row(Product.WINDOWS_11, 26_100, HOME_AND_PRO, LocalDate.of(2026, 10, 13)),
            new Row(Product.WINDOWS_11, 26_100, ENTERPRISE, LocalDate.of(2027, 10, 12)),
            new Row(Product.WINDOWS_11, 26_100, Set.of("enterprise-ltsc"), LocalDate.of(2029, 10, 9)),
            new Row(Product.WINDOWS_11, 26_100, Set.of("iot-enterprise-ltsc"), LocalDate.of(2034, 10, 10)),
            new Row(Product.WINDOWS_11, 26_200, HOME_AND_PRO, LocalDate.of(2027, 10, 12)),
            new Row(Product.WINDOWS_11, 26_200, ENTERPRISE, LocalDate.of(2028, 10, 10)),
            new Row(Product.WINDOWS_11, 26_300, HOME_AND_PRO, LocalDate.of(2028, 10, 10)),
            new Row(Product.WINDOWS_11, 26_300, ENTERPRISE, LocalDate.of(2029, 10, 9)));

    private static final Map<String, LocalDate> SERVER_ENDS = ROWS.stream()
            .filter(row -> row.product() != Product.WINDOWS_11)
            .collect(Collectors.toUnmodifiableMap(row -> row.product().id(), Row::end));

    private record Row(Product product, int build, Set<String> editions, LocalDate end) {}

    /// Empty if the product has no such build or edition.
    ///
    /// @param build such as 26200; null if unknown
    /// @param edition null if unknown
    public static Optional<EndOfServicing> of(String product, @Nullable Integer build, @Nullable String edition) {
        List<LocalDate> ends = ROWS.stream()
                .filter(row -> row.product().is(product) && (build == null || build == row.build()))
                .filter(row -> edition == null
                        || row.editions().isEmpty()
                        || row.editions().contains(edition))
                .map(Row::end)
                .sorted()
                .toList();
        return ends.isEmpty() ? Optional.empty() : Optional.of(new EndOfServicing(ends.getFirst(), ends.getLast()));
    }

    /// Whether a release of a server appears after its end of servicing, and so needs Extended Security Updates.
    public static boolean isExtended(Release release) {
        LocalDate end = SERVER_ENDS.get(release.product());
        return end != null
                && release.releaseDate() != null
                && release.releaseDate().isAfter(end);
    }

    /// Whether servicing is over, whatever the unknown build or edition is.
    public boolean hasPassed(LocalDate day) {
        return day.isAfter(latest);
    }

    public boolean mayHavePassed(LocalDate day) {
        return day.isAfter(earliest);
    }
}
