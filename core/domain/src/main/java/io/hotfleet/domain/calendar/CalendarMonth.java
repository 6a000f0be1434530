package io.hotfleet.domain.calendar;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.catalog.SharedHistory;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;

/// What one month brings to one product.
///
/// @param kind of the regular offer; CUMULATIVE where the month has no hotpatch, null without data
/// @param planned false for a baseline in a month that was planned for a hotpatch
/// @param date when the offer appears; the second Tuesday in a forecast
/// @param releases the offer's rows, the one for machines on track first
/// @param text the same in a sentence
public record CalendarMonth(
        YearMonth month,
        State state,
        Kind kind,
        boolean planned,
        LocalDate date,
        List<Release> releases,
        List<Release> outOfBand,
        String text) {
    public enum State {
        KNOWN,
        /// A cumulative update but no hotpatch, for a product that has hotpatches: machines on track leave it.
        GAP,
        NO_DATA,
        FORECAST
    }

    /// Windows Server 2022 shares its releases with the Azure Edition, but has no hotpatches and so no baselines.
    public Kind kindFor(String product) {
        return kind != null && Product.SERVER_2022.is(product) ? Kind.CUMULATIVE : kind;
    }

    public static CalendarMonth of(YearMonth month, String product, Catalogue catalogue) {
        RegularOffer offer = catalogue.regular(product, month);
        List<Release> outOfBand = catalogue.releases(product).stream()
                .filter(release ->
                        release.kind() == Kind.OUT_OF_BAND && release.month().equals(month))
                .toList();
        if (offer.isEmpty()) {
            boolean open = catalogue.newestMonth(product).filter(month::isAfter).isPresent();
            return open ? forecast(product, month, outOfBand) : noData(month, outOfBand);
        }
        return known(month, offer, outOfBand, hasHotpatches(product, catalogue));
    }

    private static CalendarMonth known(
            YearMonth month, RegularOffer offer, List<Release> outOfBand, boolean hotpatches) {
        List<Release> releases = Stream.of(offer.baseline(), offer.hotpatch(), offer.cumulative())
                .filter(release -> release != null)
                .toList();
        Release first = releases.getFirst();
        boolean gap = hotpatches && first.kind() == Kind.CUMULATIVE;
        return new CalendarMonth(
                month,
                gap ? State.GAP : State.KNOWN,
                first.kind(),
                first.planned(),
                first.releaseDate(),
                releases,
                outOfBand,
                sentence(offer, gap));
    }

    private static CalendarMonth forecast(String product, YearMonth month, List<Release> outOfBand) {
        Kind planned = Cadence.planned(product, month);
        Kind kind = planned == Kind.HOTPATCH && !SharedHistory.hasHotpatches(product) ? Kind.CUMULATIVE : planned;
        String text =
                switch (kind) {
                    case BASELINE -> "Forecast: a planned baseline; every machine restarts.";
                    case HOTPATCH -> "Forecast: a hotpatch, unless Microsoft releases a baseline instead.";
                    case CUMULATIVE, OUT_OF_BAND ->
                        planned == kind && !Product.predatesHotpatching(product)
                                ? "Forecast: a cumulative update; every machine restarts, because hotpatches for this product have ended."
                                : "Forecast: a cumulative update; every machine restarts, because this product has no hotpatches.";
                };
        return new CalendarMonth(
                month, State.FORECAST, kind, true, Cadence.patchTuesday(month), List.of(), outOfBand, text);
    }

    private static CalendarMonth noData(YearMonth month, List<Release> outOfBand) {
        return new CalendarMonth(
                month,
                State.NO_DATA,
                null,
                false,
                null,
                List.of(),
                outOfBand,
                "No data: the catalogue has no regular release for this month.");
    }

    private static String sentence(RegularOffer offer, boolean gap) {
        if (offer.baseline() != null) {
            return "%s baseline %s: every machine restarts."
                    .formatted(
                            offer.baseline().planned() ? "Planned" : "Unplanned",
                            offer.baseline().kb());
        }
        if (offer.hotpatch() == null) {
            return gap
                    ? "Cumulative update %s, but no hotpatch: machines leave the hotpatch track."
                            .formatted(offer.cumulative().kb())
                    : "Cumulative update %s: every machine restarts."
                            .formatted(offer.cumulative().kb());
        }
        String others = offer.cumulative() == null
                ? "the catalogue has no cumulative update for the others."
                : "all others take %s and restart.".formatted(offer.cumulative().kb());
        return "Hotpatch %s without restart for machines on track; %s"
                .formatted(offer.hotpatch().kb(), others);
    }

    private static boolean hasHotpatches(String product, Catalogue catalogue) {
        return catalogue.releases(product).stream().anyMatch(release -> release.kind() == Kind.HOTPATCH);
    }
}
