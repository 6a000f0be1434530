package io.hotfleet.domain.fleet;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// By when a policy wants security updates installed. A deadline only reports: it never moves an installation.
@NullMarked
public record Deadlines(Policy policy, Catalogue catalogue) {

    /// @param exploitedCve the CVE that has shortened the deadline, if one has
    public record Due(Instant at, @Nullable String exploitedCve) {}

    /// A month's hotpatch and cumulative update share their deadline. An out-of-band release has one only if it is the
    /// first to fix a CVE, because most of them only repair an earlier update.
    public Optional<Due> of(Release release) {
        if (!policy.hasDeadline() || release.releaseDate() == null) {
            return Optional.empty();
        }
        if (release.kind() != Release.Kind.OUT_OF_BAND) {
            return due(
                    release.appears(),
                    cves(
                            release.product(),
                            other -> other.kind() != Release.Kind.OUT_OF_BAND
                                    && other.month().equals(release.month())));
        }
        Set<String> first = cves(release.product(), release::equals);
        first.removeAll(cves(
                release.product(),
                other -> other.releaseDate() != null && other.releaseDate().isBefore(release.releaseDate())));
        return first.isEmpty() ? Optional.empty() : due(release.appears(), first);
    }

    /// For a security update that is not a release of Windows, such as one of .NET Framework.
    public Optional<Due> of(String product, String kb, Instant released) {
        // Windows Update can offer a day's updates of .NET under another KB than Microsoft's security feed names.
        Stream<String> alike = catalogue.otherUpdate(kb).filter(own -> own.secures(product)).stream()
                .flatMap(own -> catalogue.otherUpdates().stream()
                        .filter(other ->
                                other.secures(product) && other.appears().equals(own.appears())))
                .map(OtherUpdate::kb);
        return due(
                released,
                Stream.concat(Stream.of(kb), alike)
                        .flatMap(one -> catalogue.vulnerabilities().listed(product, one).orElse(List.of()).stream())
                        .toList());
    }

    /// For a month whose update the catalogue lacks, so that its CVEs are unknown.
    public Optional<Due> ofUnknown(Instant released) {
        return due(released, List.of());
    }

    /// The time for an exploited CVE begins when it is both listed by CISA and fixed.
    private Optional<Due> due(Instant released, Collection<String> cves) {
        List<Due> all = new ArrayList<>();
        if (policy.deadlineMinutes() != null) {
            all.add(new Due(released.plus(Duration.ofMinutes(policy.deadlineMinutes())), null));
        }
        if (policy.exploitedDeadlineMinutes() != null) {
            Duration time = Duration.ofMinutes(policy.exploitedDeadlineMinutes());
            for (String cve : cves) {
                catalogue
                        .vulnerabilities()
                        .exploited(cve)
                        .map(entry -> Release.appears(entry.dateAdded()))
                        .ifPresent(listed ->
                                all.add(new Due((listed.isAfter(released) ? listed : released).plus(time), cve)));
            }
        }
        return all.stream().min(Comparator.comparing(Due::at));
    }

    private Set<String> cves(String product, Predicate<Release> which) {
        Set<String> cves = new TreeSet<>();
        catalogue.releases(product).stream().filter(which).forEach(release -> catalogue
                .vulnerabilities()
                .listed(product, release.kb())
                .ifPresent(cves::addAll));
        return cves;
    }
}
