package io.hotfleet.domain.catalog;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which fixes an installed update of a product contains. Build numbers cannot decide that, because a hotpatch has a
/// lower one than the cumulative update of its month.
@NullMarked
public record CveCoverage(Catalogue catalogue, String product) {

    /// A hotpatch runs on its baseline, so its machine also has everything in that baseline.
    public boolean contains(Release installed, Release fix) {
        return isOrCarries(installed, fix)
                || (installed.patchesInMemory()
                        && installed.baseline() != null
                        && catalogue
                                .find(product, installed.baseline())
                                .filter(baseline -> isOrCarries(baseline, fix))
                                .isPresent());
    }

    /// The CVEs that an installation closed, including those of the months that the machine had skipped. Empty if the
    /// update's CVEs have not been imported.
    ///
    /// @param kbBefore the machine's previous release; if it is null or unknown, only the update's own CVEs count
    public Optional<List<String>> closed(@Nullable String kbBefore, String kb) {
        Optional<List<String>> own = catalogue.vulnerabilities().listed(product, kb);
        Optional<Release> before = Optional.ofNullable(kbBefore).flatMap(known -> catalogue.find(product, known));
        Optional<Release> after = catalogue.find(product, kb);
        if (own.isEmpty() || before.isEmpty() || after.isEmpty()) {
            return own;
        }
        Set<String> closed = fixedIn(after.get());
        closed.removeAll(fixedIn(before.get()));
        return Optional.of(List.copyOf(closed));
    }

    /// Whether an update that is no release of Windows has the fixes of another. Those of .NET are cumulative.
    public boolean containsOther(String installed, String fix) {
        return aliases(installed).contains(fix) || supersedes(installed, fix);
    }

    /// Whether both are security updates of .NET, and the first is newer.
    public boolean supersedes(String later, String earlier) {
        return dotNetDate(later)
                .flatMap(own -> dotNetDate(earlier).filter(own::isAfter))
                .isPresent();
    }

    /// The KBs under which Microsoft's security feed may describe an update. Windows Update can offer a day's updates
    /// of .NET under a KB that the feed does not name.
    public List<String> aliases(String kb) {
        Optional<Instant> day = dotNetDate(kb);
        return day.isEmpty() || catalogue.vulnerabilities().listed(product, kb).isPresent()
                ? List.of(kb)
                : catalogue.otherUpdates().stream()
                        .map(OtherUpdate::kb)
                        .filter(other -> dotNetDate(other).equals(day))
                        .toList();
    }

    /// The imported CVEs of an update, under any of its KBs.
    public List<String> listed(String kb) {
        return aliases(kb).stream()
                .flatMap(one -> catalogue.vulnerabilities().listed(product, one).orElse(List.of()).stream())
                .distinct()
                .toList();
    }

    private Optional<Instant> dotNetDate(String kb) {
        return catalogue
                .otherUpdate(kb)
                .filter(update -> update.secures(product))
                .map(OtherUpdate::appears);
    }

    private Set<String> fixedIn(Release installed) {
        Set<String> cves = new TreeSet<>();
        for (Release release : catalogue.releasesAndPreviews(product)) {
            if (contains(installed, release)) {
                catalogue.vulnerabilities().listed(product, release.kb()).ifPresent(cves::addAll);
            }
        }
        return cves;
    }

    private static boolean isOrCarries(Release installed, Release fix) {
        return installed.kb().equals(fix.kb()) || installed.carries(fix);
    }
}
