package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.summary.FleetSummary;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The security updates of .NET Framework that appear during a rehearsal. Machines begin with all earlier ones.
///
/// Microsoft announces no schedule for them. A month after the catalogue's end is forecast to have one if the same
/// month of the last known year had one.
///
/// @param byProduct oldest first
@NullMarked
public record DotNetCalendar(Map<String, List<Update>> byProduct) {
    static final DotNetCalendar EMPTY = new DotNetCalendar(Map.of());

    /// @param appears a minute
    public record Update(String kb, YearMonth month, long appears) {
        public boolean isForecast() {
            return kb.startsWith(Release.FORECAST_PREFIX);
        }
    }

    public static DotNetCalendar of(Collection<String> products, Period period, Policy policy, Catalogue catalogue) {
        Map<String, List<Update>> byProduct = new TreeMap<>();
        for (String product : products) {
            List<Update> known = catalogue.dotNetUpdates(product).stream()
                    .map(update -> new Update(
                            kb(update, product, policy, catalogue),
                            YearMonth.from(update.appears().atZone(ZoneOffset.UTC)),
                            Minutes.of(update.appears())))
                    .toList();
            YearMonth last = Stream.concat(
                            catalogue.newestMonth(product).stream(),
                            known.stream().map(Update::month))
                    .max(Comparator.naturalOrder())
                    .orElse(period.to());
            byProduct.put(
                    product,
                    withForecast(known, last, period.to()).stream()
                            .filter(update -> !update.month().isBefore(period.from())
                                    && !update.month().isAfter(period.to()))
                            .toList());
        }
        return new DotNetCalendar(byProduct);
    }

    /// Machines have no version of the framework here, so a policy that excludes any KB of a day excludes its update.
    private static String kb(OtherUpdate update, String product, Policy policy, Catalogue catalogue) {
        return catalogue.otherUpdates().stream()
                .filter(other -> other.secures(product) && other.appears().equals(update.appears()))
                .map(OtherUpdate::kb)
                .filter(policy::excludes)
                .findFirst()
                .orElse(update.kb());
    }

    private static List<Update> withForecast(List<Update> known, YearMonth lastKnown, YearMonth to) {
        List<Update> all = new ArrayList<>(known);
        for (YearMonth month = lastKnown.plusMonths(1); !month.isAfter(to); month = month.plusMonths(1)) {
            if (all.stream().map(Update::month).anyMatch(month.minusYears(1)::equals)) {
                all.add(new Update(
                        Release.FORECAST_PREFIX + "dotnet-" + month,
                        month,
                        Minutes.of(Release.appears(PatchTuesday.of(month)))));
            }
        }
        return all;
    }

    public List<Update> updates(String product) {
        return byProduct.getOrDefault(product, List.of());
    }

    public Stream<Update> all() {
        return byProduct.values().stream().flatMap(List::stream);
    }

    /// The months with a published update for any product, or those with only a forecast one.
    public List<String> months(boolean forecast) {
        Map<YearMonth, Boolean> onlyForecast = new TreeMap<>();
        all().forEach(update -> onlyForecast.merge(update.month(), update.isForecast(), Boolean::logicalAnd));
        return onlyForecast.entrySet().stream()
                .filter(month -> month.getValue() == forecast)
                .map(month -> month.getKey().toString())
                .toList();
    }

    /// How often a machine got a month's Windows update without a restart although that month has a .NET update.
    public int hotpatchedIn(FleetSummary summary) {
        return summary.months().stream()
                .filter(row -> row.kind() != Release.Kind.OUT_OF_BAND)
                .filter(row ->
                        updates(row.product()).stream().map(Update::month).anyMatch(row.month()::equals))
                .mapToInt(FleetSummary.Month::hotpatched)
                .sum();
    }
}
