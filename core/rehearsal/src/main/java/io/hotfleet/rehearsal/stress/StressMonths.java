package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The months of a stress test.
///
/// @param baseline the one that stands for a year's restarts, and `hotpatch` for its other months
record StressMonths(YearMonth tested, YearMonth baseline, Optional<YearMonth> hotpatch) {
    /// @param chosen empty for the catalogue's latest baseline month
    /// @throws InvalidInput if the catalogue lacks the chosen month
    static StressMonths of(Set<String> products, Optional<YearMonth> chosen, Catalogue catalogue) {
        if (chosen.filter(month -> products.stream()
                        .allMatch(product -> catalogue.regular(product, month).isEmpty()))
                .isPresent()) {
            throw new InvalidInput(
                    "/month",
                    "the catalogue has no update of the fleet's products for %s; choose another month, or add its updates with 'hotfleet import'"
                            .formatted(chosen.orElseThrow()));
        }
        // The calendar of Windows Server 2025 also chooses the month of products that restart in every one.
        Set<String> calendars = products.stream()
                .map(product -> Product.predatesHotpatching(product) ? Product.SERVER_2025.id() : product)
                .collect(Collectors.toSet());
        List<YearMonth> months = Stream.concat(
                        chosen.stream(),
                        calendars.stream()
                                .flatMap(product -> catalogue.releases(product).stream())
                                .map(Release::month)
                                .distinct()
                                .sorted(Comparator.reverseOrder())
                                .sorted(Comparator.comparingLong(month -> products.stream()
                                        .filter(product -> catalogue
                                                .regular(product, month)
                                                .isEmpty())
                                        .count())))
                .toList();
        YearMonth baseline = months.stream()
                .filter(month -> calendars.stream()
                        .allMatch(product -> catalogue.regular(product, month).hotpatch() == null))
                .findFirst()
                .orElse(months.getFirst());
        return new StressMonths(
                chosen.orElse(baseline),
                baseline,
                months.stream()
                        .filter(month -> calendars.stream()
                                .allMatch(product ->
                                        catalogue.regular(product, month).hotpatch() != null))
                        .findFirst());
    }
}
