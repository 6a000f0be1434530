package io.hotfleet.patch.catalog;

import io.hotfleet.api.UnknownRelease;
import io.hotfleet.api.UnknownRelease.OfferedFleet;
import io.hotfleet.api.UnknownRelease.OfferedKind;
import io.hotfleet.api.UnknownRelease.PrefilledEntry;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.catalog.UnknownOfferTables.UnknownOffer;
import io.hotfleet.postgres.Database;
import io.hotfleet.publication.OfferedRelease;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The offered releases of all fleets that the catalogue lacks. They call for an import, and prefill entries for an
/// administrator. They never add a release by themselves: machines that agree may share one mistaken source.
@NullMarked
@Singleton
record UnknownReleases(Database database, OnlineImport imports) {
    /// The release pages never list some out-of-band hotpatches, so the extra imports have to end.
    private static final Duration LOOKED_FOR = Duration.ofDays(2);

    private static final String FLEETS = """
            select f.id, count(*)::int from live_fleet join fleet f using (fleet) join machine m using (fleet)
            where m.product = any($1) group by f.id order by f.id""";

    boolean callForImport(Instant now) {
        List<UnknownOffer> recent = all().stream()
                .filter(offer -> offer.noticed().plus(LOOKED_FOR).isAfter(now))
                .toList();
        if (recent.isEmpty()) {
            return false;
        }
        Catalogue catalogue = imports.catalogue();
        return recent.stream().anyMatch(offer -> offer.isStillUnknown(catalogue));
    }

    void markLookedUp(Instant importBegan) {
        database.inTransaction(sql -> {
            new UnknownOfferTables(sql).markLookedUp(importBegan);
            return importBegan;
        });
    }

    UnknownRelease describe(String kb, @Nullable LocalDate date) {
        Catalogue catalogue = imports.catalogue();
        List<UnknownOffer> offers =
                of(kb).stream().filter(offer -> offer.isStillUnknown(catalogue)).toList();
        if (offers.isEmpty()) {
            throw new ProblemException(
                    ProblemType.RELEASE_NOT_FOUND,
                    "The catalogue now has %s, so there is nothing to confirm.".formatted(kb));
        }
        List<PrefilledEntry> choices = Stream.of(OfferedKind.values())
                .map(kind -> prefilled(offers, catalogue, kind, date))
                .toList();
        return new UnknownRelease(
                kb,
                offers.getFirst().title(),
                "https://support.microsoft.com/help/" + kb.substring(2),
                fleets(offers),
                choices);
    }

    /// The same entries after a retry, which therefore changes nothing.
    List<Release> entries(String kb, OfferedKind kind, @Nullable LocalDate date) {
        Catalogue catalogue = imports.catalogue();
        List<UnknownOffer> offers = of(kb);
        List<UnknownOffer> unknown =
                offers.stream().filter(offer -> offer.isStillUnknown(catalogue)).toList();
        if (catalogue.otherUpdate(kb).isPresent()) {
            throw ProblemException.invalid(
                    "kind", "does not fit: the catalogue lists %s as another kind of update".formatted(kb));
        }
        PrefilledEntry entry = prefilled(unknown.isEmpty() ? offers : unknown, catalogue, kind, date);
        if (entry.refusal() != null) {
            throw ProblemException.invalid("kind", "does not fit: " + entry.refusal());
        }
        return entry.releases();
    }

    private static PrefilledEntry prefilled(
            List<UnknownOffer> offers, Catalogue catalogue, OfferedKind kind, @Nullable LocalDate date) {
        Map<String, Release> byProduct = new LinkedHashMap<>();
        try {
            offers.forEach(offer ->
                    byProduct.computeIfAbsent(SharedHistory.calendarOf(offer.product()), product -> new OfferedRelease(
                                    product, offer.kb(), offer.title(), Minutes.instant(offer.since()))
                            .entry(catalogue, kind.name(), date)));
            return new PrefilledEntry(kind, List.copyOf(byProduct.values()), null, null);
        } catch (OfferedRelease.KindRefused e) {
            return new PrefilledEntry(kind, List.of(), e.getMessage(), e.why());
        }
    }

    private List<OfferedFleet> fleets(List<UnknownOffer> offers) {
        return database.inTransaction(sql -> {
            Map<String, Integer> offered = new HashMap<>();
            offers.forEach(offer -> offered.merge(
                    offer.fleetId(), new UnknownOfferTables(sql).machines(offer).size(), Integer::sum));
            Object products = offers.stream().map(UnknownOffer::product).toArray(String[]::new);
            return sql.list(
                    FLEETS,
                    row -> new OfferedFleet(
                            row.getString(0), offered.getOrDefault(row.getString(0), 0), row.getInteger(1)),
                    products);
        });
    }

    private List<UnknownOffer> of(String kb) {
        List<UnknownOffer> offers =
                all().stream().filter(offer -> offer.kb().equals(kb)).toList();
        if (offers.isEmpty()) {
            throw new ProblemException(
                    ProblemType.RELEASE_NOT_FOUND,
                    "No machine has reported %s as an update that the catalogue lacks.".formatted(kb));
        }
        return offers;
    }

    private List<UnknownOffer> all() {
        return database.inTransaction(sql -> new UnknownOfferTables(sql).ofAllFleets());
    }
}
