package io.hotfleet.domain.catalog;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Which updates fix which CVEs, and which CVEs are exploited. Immutable.
@NullMarked
public final class Vulnerabilities {
    public static final Pattern CVE = Pattern.compile("CVE-[0-9]{4}-[0-9]{4,19}");
    public static final Vulnerabilities NONE = new Vulnerabilities(List.of(), List.of());

    private final Map<String, FixedCves> byUpdate = new LinkedHashMap<>();
    private final Map<String, ExploitedCve> exploited = new HashMap<>();

    public Vulnerabilities(List<FixedCves> fixed, List<ExploitedCve> exploited) {
        fixed.forEach(update -> byUpdate.put(update.key(), update));
        exploited.forEach(entry -> this.exploited.put(entry.cve(), entry));
    }

    public List<FixedCves> fixed() {
        return List.copyOf(byUpdate.values());
    }

    /// Empty if no imported document names the update. Products that share their releases share their fixes.
    public Optional<List<String>> listed(String product, String kb) {
        return Optional.ofNullable(byUpdate.get(product + "/" + kb))
                .or(() -> Optional.ofNullable(byUpdate.get(SharedHistory.sibling(product) + "/" + kb)))
                .map(FixedCves::cves);
    }

    /// The updates of all products that list a CVE.
    public List<FixedCves> fixesOf(String cve) {
        return byUpdate.values().stream()
                .filter(update -> Collections.binarySearch(update.cves(), cve) >= 0)
                .toList();
    }

    public List<ExploitedCve> exploited() {
        return List.copyOf(exploited.values());
    }

    public Optional<ExploitedCve> exploited(String cve) {
        return Optional.ofNullable(exploited.get(cve));
    }
}
