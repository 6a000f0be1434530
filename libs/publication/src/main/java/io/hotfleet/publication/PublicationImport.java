package io.hotfleet.publication;

import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.OtherUpdate.UpdateKind;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What importing some publications would do.
///
/// @param changes the releases and other updates to store
/// @param lines a description of each change or conflict
@NullMarked
public record PublicationImport(VendorDocument changes, List<String> lines) {
    /// The sections that publications can change.
    public static final List<Section<?>> SECTIONS =
            List.of(Section.RELEASES, Section.OTHER_UPDATES, Section.FIXED_CVES, Section.EXPLOITED_CVES);

    public static PublicationImport of(VendorDocument known, List<Publication> publications, OnConflict onConflict) {
        List<OtherUpdate> others = newOtherUpdates(known, publications);
        Set<String> otherKbs = Stream.concat(known.rows(Section.OTHER_UPDATES).stream(), others.stream())
                .map(OtherUpdate::kb)
                .collect(Collectors.toSet());
        CatalogueChange change = CatalogueChange.of(
                known.json(Section.RELEASES).valueStream().toList(), otherKbs, publications, onConflict);
        List<Release> releases = Section.RELEASES.read(change.rows(), "");
        return new PublicationImport(
                PublishedCves.changes(known, publications)
                        .with(Section.RELEASES, releases)
                        .with(Section.OTHER_UPDATES, others),
                Stream.concat(change.lines().stream(), others.stream().map(PublicationImport::added))
                        .toList());
    }

    /// An update that a page lists as a release is never a preview or neutral, and one with a Windows build in a
    /// security document is never neutral.
    private static List<OtherUpdate> newOtherUpdates(VendorDocument known, List<Publication> publications) {
        Set<String> seen = new HashSet<>();
        known.rows(Section.RELEASES).forEach(release -> seen.add(release.kb()));
        publications.forEach(publication -> publication.updates().forEach(update -> seen.add(update.kb())));
        Set<String> withBuild = publications.stream()
                .flatMap(publication -> publication.fixes().stream())
                .map(SecurityFix::kb)
                .collect(Collectors.toSet());
        List<OtherUpdate> listed = publications.stream()
                .flatMap(publication -> publication.otherUpdates().stream())
                .filter(update -> update.kind() == UpdateKind.PREVIEW || !withBuild.contains(update.kb()))
                .sorted(Comparator.comparing(OtherUpdate::kind).thenComparing(OtherUpdate::toString))
                .toList();
        Map<String, OtherUpdate> merged = new LinkedHashMap<>();
        known.rows(Section.OTHER_UPDATES).forEach(update -> merged.put(update.kb(), update));
        for (OtherUpdate update : listed) {
            if (!isBeforeCatalogue(update, known) && !seen.contains(update.kb())) {
                merged.merge(update.kb(), update, DotNetUpdates::merged);
            }
        }
        known.rows(Section.OTHER_UPDATES).forEach(unchanged -> merged.remove(unchanged.kb(), unchanged));
        return List.copyOf(merged.values());
    }

    private static boolean isBeforeCatalogue(OtherUpdate update, VendorDocument known) {
        return update.kind() == UpdateKind.PREVIEW
                && known.rows(Section.RELEASES).stream()
                        .filter(release -> release.product().equals(update.product()))
                        .noneMatch(release -> release.month().atDay(1).isBefore(update.releaseDate()));
    }

    private static String added(OtherUpdate update) {
        if (update.securityFor() != null) {
            return "added: DOTNET %s, the security update of %s for %s"
                    .formatted(update.kb(), update.releaseDate(), String.join(", ", update.securityFor()));
        }
        return update.kind() == UpdateKind.PREVIEW
                ? "added: %s PREVIEW %s (%s.%s)"
                        .formatted(update.product(), update.kb(), update.build(), update.revision())
                : "added: %s %s".formatted(update.kind(), update.kb());
    }
}
