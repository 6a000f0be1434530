package io.hotfleet.console.overview;

import io.hotfleet.api.ProductSpan;
import io.hotfleet.console.calendar.Catalogue;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.map.Estate;
import io.hotfleet.console.map.Maps;
import io.hotfleet.console.overview.Services.Standing;
import io.hotfleet.domain.calendar.CalendarMonth;
import io.hotfleet.domain.calendar.Slots;
import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// What to know on Patch Tuesday, at one glance.
@Path("/")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class OverviewResource {
    private final Catalogue catalogue;
    private final Rollouts rollouts;
    private final Maps maps;
    private final Services services;
    private final Clock clock;

    OverviewResource(
            @RestClient Catalogue catalogue,
            @RestClient Rollouts rollouts,
            @RestClient Maps maps,
            Services services,
            Clock clock) {
        this.catalogue = catalogue;
        this.rollouts = rollouts;
        this.maps = maps;
        this.services = services;
        this.clock = clock;
    }

    /// @param coming null, as `estate`, while patch-service is unavailable
    /// @param catalogueEnds the last month of each product for which a month is missing
    record Overview(
            List<Standing> services,
            Map<Coming, List<String>> coming,
            Map<String, YearMonth> catalogueEnds,
            Estate estate)
            implements TemplateInstance {}

    /// The next Patch Tuesday of one or more products.
    ///
    /// @param date null, as `kind`, where nothing is known of it
    /// @param slots null unless a hotpatch is forecast
    record Coming(Kind kind, LocalDate date, long days, boolean forecast, Odds slots) {}

    /// Without the product's name, so that products with the same outlook share a tile.
    record Odds(int unplannedBaselines, int slotsKnown) {
        static Odds of(Slots slots) {
            return new Odds(slots.unplannedBaselines(), slots.slotsKnown());
        }
    }

    @GET
    public TemplateInstance show(@RestQuery String after) {
        List<Standing> standings = services.standings();
        try {
            LocalDate today = LocalDate.now(clock);
            List<ProductSpan> products = catalogue.products().items().reversed();
            Map<Coming, List<String>> coming = products.stream()
                    .map(ProductSpan::product)
                    .collect(Collectors.groupingBy(
                            product -> coming(product, today), LinkedHashMap::new, Collectors.toList()));
            return new Overview(standings, coming, end(products), Estate.read(rollouts.fleets(after), maps));
        } catch (ServiceUnavailable away) {
            return new Overview(standings, null, null, null);
        }
    }

    private Coming coming(String product, LocalDate today) {
        YearMonth now = YearMonth.from(today);
        CalendarMonth next = catalogue.calendar(product, now, now.plusMonths(1)).months().stream()
                .filter(month -> month.date() != null && !month.date().isBefore(today))
                .findFirst()
                .orElse(null);
        if (next == null) {
            return new Coming(null, null, 0, false, null);
        }
        boolean forecast = next.state() == CalendarMonth.State.FORECAST;
        return new Coming(
                next.kindFor(product),
                next.date(),
                ChronoUnit.DAYS.between(today, next.date()),
                forecast,
                forecast && next.kind() == Kind.HOTPATCH ? Odds.of(catalogue.slots(product)) : null);
    }

    private Map<String, YearMonth> end(List<ProductSpan> products) {
        Map<String, YearMonth> newest = products.stream()
                .filter(product -> product.newestMonth() != null)
                .collect(Collectors.toMap(ProductSpan::product, ProductSpan::newestMonth));
        return CatalogueAge.behind(newest, clock.instant());
    }
}
