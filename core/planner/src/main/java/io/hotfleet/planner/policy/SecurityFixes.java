package io.hotfleet.planner.policy;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.time.Minutes;
import java.time.YearMonth;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The releases that have fixed CVEs by a minute. A machine has a fix once it has a release of that day or later.
@NullMarked
public record SecurityFixes(FleetPlan plan, long minute) {

    /// The product's releases that list the CVE, the earliest first.
    public List<Release> of(String product, String cve) {
        return released(product).stream()
                .filter(release -> cves(product, release).contains(cve))
                .toList();
    }

    /// For each exploited CVE, the product's first release that fixes it.
    public Map<String, Release> exploited(String product) {
        Vulnerabilities known = plan.catalogue().vulnerabilities();
        if (known.exploited().isEmpty()) {
            return Map.of();
        }
        Map<String, Release> first = new HashMap<>();
        for (Release release : released(product)) {
            cves(product, release).stream()
                    .filter(cve -> known.exploited(cve).isPresent())
                    .forEach(cve -> first.putIfAbsent(cve, release));
        }
        return first;
    }

    /// The exploited CVEs that a month first fixes in any of the products.
    public SortedSet<String> exploitedIn(YearMonth month, Iterable<String> products) {
        SortedSet<String> cves = new TreeSet<>();
        products.forEach(product -> exploited(product).forEach((cve, fix) -> {
            if (fix.month().equals(month)) {
                cves.add(cve);
            }
        }));
        return cves;
    }

    /// What to expedite for a month's exploited CVEs: one of them if its fixes contain all others, or else the month.
    /// The month also covers its later releases and the products that are not affected.
    public String narrowestFor(YearMonth month, Collection<String> products) {
        SortedSet<String> candidates = exploitedIn(month, products);
        for (String product : products) {
            Map<String, Release> fixes = exploited(product);
            Optional<Release> last = fixes.values().stream()
                    .filter(fix -> fix.month().equals(month))
                    .max(Comparator.comparing(Release::releaseDate));
            candidates.removeIf(cve -> !Optional.ofNullable(fixes.get(cve))
                    .map(Release::releaseDate)
                    .equals(last.map(Release::releaseDate)));
        }
        return candidates.isEmpty() ? month.toString() : candidates.first();
    }

    /// False if what the machine has is unknown.
    public boolean isMissing(Release fix, String product, @Nullable String installed) {
        Offer.Dated has = plan.row(product, installed);
        return has != null && has.appears() < Minutes.of(fix.appears());
    }

    private List<Release> released(String product) {
        return plan.catalogue().releases(product).stream()
                .filter(release -> release.releaseDate() != null && Minutes.of(release.appears()) <= minute)
                .sorted(Comparator.comparing(Release::releaseDate))
                .toList();
    }

    private List<String> cves(String product, Release release) {
        return plan.catalogue().vulnerabilities().listed(product, release.kb()).orElse(List.of());
    }
}
