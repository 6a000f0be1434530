package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.FleetInvalid;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The months of a stress test.
///
/// @param baseline the one that stands for a year's restarts
/// @param candidates all months of the catalogue, the most suitable first
record StressMonths(YearMonth tested, YearMonth baseline, List<YearMonth> candidates) {
    /// @param chosen empty for the catalogue's latest baseline month
    /// @throws FleetInvalid if the catalogue lacks the chosen month
    static StressMonths of(Set<String> products, Optional<YearMonth> chosen, Catalogue catalogue) {
        if (chosen.filter(month -> products.stream()
                        .allMatch(product -> catalogue.regular(product, month).isEmpty()))
                .isPresent()) {
            throw new FleetInvalid(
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
        return new StressMonths(chosen.orElse(baseline), baseline, months);
    }

    /// The month that stands for the rest of the bed's year: the one in which most of its servers take a hotpatch.
    Optional<YearMonth> hotpatch(TestBed bed, Catalogue catalogue) {
        ToLongFunction<YearMonth> hotpatched = month -> bed.servers().stream()
                .filter(server -> server.hotpatches()
                        && catalogue.regular(server.product(), month).hotpatch() != null)
                .count();
        return candidates.stream()
                .filter(month -> hotpatched.applyAsLong(month) > 0
                        && bed.servers().stream().noneMatch(server -> catalogue
                                .regular(server.product(), month)
                                .isEmpty()))
                .sorted(Comparator.comparingLong(hotpatched).reversed())
                .findFirst();
    }
}
