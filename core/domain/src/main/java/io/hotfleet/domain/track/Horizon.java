package io.hotfleet.domain.track;

import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// The catalogue up to a moment: where it ends earlier for a product, the baselines that are planned until then count
/// as published, each on its month's second Tuesday.
///
/// @param published what the catalogue holds
/// @param catalogue the same, and the planned baselines
public record Horizon(Catalogue published, Catalogue catalogue) {
    public static Horizon of(Catalogue published, Collection<String> products, Instant at) {
        List<Release> planned = products.stream()
                .distinct()
                .flatMap(product -> Cadence.plannedBaselines(product, at, published))
                .distinct()
                .toList();
        return new Horizon(published, published.overlaid(planned));
    }

    /// The catalogue up to a moment, for one product.
    public static Catalogue until(Catalogue published, String product, Instant at) {
        return of(published, List.of(product), at).catalogue;
    }

    /// The last month that the catalogue knows; null without any.
    YearMonth end(String product) {
        return published.newestMonth(product).orElse(null);
    }

    boolean isForecast(Release release) {
        return published.find(release.product(), release.kb()).isEmpty();
    }

    /// Null for a release that nobody has seen yet.
    String kb(Release release) {
        return isForecast(release) ? null : release.kb();
    }

    /// Restarts of a machine that takes cumulative updates, from then until before the baseline of a month.
    int restarts(String product, Standing machine, Instant at, YearMonth baseline) {
        YearMonth now = YearMonth.from(at.atZone(ZoneOffset.UTC));
        return (int) Stream.iterate(now, month -> month.isBefore(baseline), month -> month.plusMonths(1))
                .filter(month -> restarts(product, machine, month))
                .count();
    }

    private boolean restarts(String product, Standing machine, YearMonth month) {
        RegularOffer offer = catalogue.regular(product, month);
        if (offer.isEmpty()) {
            return published.newestMonth(product).filter(month::isAfter).isPresent()
                    && Cadence.planned(product, month) != Kind.BASELINE;
        }
        return offer.withRestart() != null
                && offer.baseline() == null
                && !machine.contains(offer.withRestart(), catalogue);
    }
}
