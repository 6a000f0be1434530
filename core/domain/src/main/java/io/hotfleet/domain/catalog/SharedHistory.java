package io.hotfleet.domain.catalog;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Release.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The one product without a release history of its own, and the one whose history it uses.
public final class SharedHistory {
    static final String SERVED = Product.SERVER_2022.id();
    static final String SERVING = Product.SERVER_2022_AZURE_EDITION.id();

    private static final Set<Kind> SHARED = EnumSet.of(Kind.BASELINE, Kind.CUMULATIVE);

    private SharedHistory() {}

    /// The product whose calendar this one follows: itself, but for `windows-server-2022`.
    public static String calendarOf(String product) {
        return product.equals(SERVED) ? SERVING : product;
    }

    /// The other product of the two; any further one is its own sibling.
    static String sibling(String product) {
        return product.equals(SERVING) ? SERVED : calendarOf(product);
    }

    /// What the served product uses of the other are no hotpatches.
    public static boolean hasHotpatches(String product) {
        return !product.equals(SERVED) && !Product.predatesHotpatching(product);
    }

    /// What the served product sees: rows of its own, and what it uses of the other.
    static List<Release> seen(Map<String, Map<String, Release>> rows) {
        Map<String, Release> own = rows.getOrDefault(SERVED, Map.of());
        Stream<Release> shared = rows.get(SERVING).values().stream()
                .filter(release -> SHARED.contains(release.kind()) && !own.containsKey(release.kb()));
        return Stream.concat(own.values().stream(), shared).toList();
    }
}
