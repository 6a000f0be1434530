package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.BlockView;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.track.Track;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The releases of a catalogue with their known issues and blocks, as JSON and as text.
///
/// @param blocks as patch-service lists them; null if no service was asked
record ReleaseList(Catalogue catalogue, @Nullable Listing<BlockView> blocks, Instant now) {

    /// Two products can share releases, so listing one product after the other does not give this order.
    static final Comparator<Release> ORDER = Comparator.comparing(Release::product)
            .thenComparing(Release::releaseDate, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(Release::kb);

    /// The product's newest baseline that has appeared, unless a later one is due and missing from the catalogue.
    Optional<Release> currentBaseline(String product) {
        return isOutdated(product) ? Optional.empty() : Track.appeared(product, now, catalogue);
    }

    boolean isOutdated(String product) {
        return Cadence.plannedBaselines(product, now, catalogue).findAny().isPresent();
    }

    /// The month from which a product's releases are listed by default: that of its newest known baseline, or its
    /// newest month if it has no baselines.
    Optional<YearMonth> recent(String product) {
        return Track.appeared(product, now, catalogue)
                .map(Release::month)
                .or(() -> catalogue.newestMonth(product).filter(month -> Product.predatesHotpatching(product)));
    }

    JsonNode json(Release release) {
        ObjectNode json = (ObjectNode) VendorDocument.EMPTY
                .with(Section.RELEASES, List.of(release))
                .json(Section.RELEASES)
                .get(0);
        json.put("currentBaseline", isCurrent(release));
        json.set(
                "knownIssues",
                VendorDocument.EMPTY.with(Section.KNOWN_ISSUES, issues(release)).json(Section.KNOWN_ISSUES));
        if (blocks != null) {
            json.putArray("blocks").addAll(blocksOf(release).json());
        }
        return json;
    }

    Listing<BlockView> blocksOf(Release release) {
        return blocks == null
                ? Listing.empty()
                : blocks.filter(block -> block.kb().equals(release.kb()));
    }

    private boolean isCurrent(Release release) {
        return currentBaseline(release.product()).equals(Optional.of(release));
    }

    private List<KnownIssue> issues(Release release) {
        return catalogue.knownIssues(release.product(), release.kb()).toList();
    }

    Table table(List<Release> releases) {
        Table table = new Table("PRODUCT", "RELEASED", "KB", "KIND", "BUILD", "RESTART", "NOTES");
        for (Release release : releases) {
            List<String> notes = new ArrayList<>();
            if (isCurrent(release)) {
                notes.add("current baseline");
            }
            if (!issues(release).isEmpty()) {
                notes.add("known issue");
            }
            catalogue.products().stream()
                    .filter(other -> !other.equals(release.product())
                            && catalogue.releases(other).stream()
                                    .anyMatch(seen -> seen.product().equals(release.product())
                                            && seen.kb().equals(release.kb())))
                    .forEach(other -> notes.add("also for " + other));
            blocksOf(release).items().forEach(block -> notes.add("blocked for " + scope(block.fleet())));
            table.add(
                    release.product(),
                    release.releaseDate() == null ? release.month() : release.releaseDate(),
                    release.kb(),
                    Terminal.word(release.kind()),
                    build(release),
                    Terminal.word(release.restart()),
                    String.join(", ", notes));
        }
        return table;
    }

    void print(Release release) {
        Terminal.field("Update", release.kb());
        Terminal.field("Product", release.product());
        Terminal.field("Kind", Terminal.word(release.kind()) + (isCurrent(release) ? " (current)" : ""));
        Terminal.field("Released", release.releaseDate() == null ? release.month() : release.releaseDate());
        Terminal.field("Build", build(release));
        Terminal.field("Restart", Terminal.word(release.restart()));
        Terminal.field(
                "Track",
                switch (release.track()) {
                    case SETS -> "puts a machine on the hotpatch track";
                    case KEEPS -> "keeps a machine on the hotpatch track";
                    default ->
                        release.affectsTrack()
                                ? "takes a machine off the hotpatch track until the next baseline"
                                : "none; the product has no hotpatches";
                });
        Terminal.field("Baseline", release.baseline());
        issues(release).forEach(issue -> Terminal.field("Known issue", RolloutText.issue(issue)));
        blocksOf(release).items().forEach(block -> Terminal.field("Blocked", block(block)));
        Terminal.field("Confidence", release.confidence());
        Terminal.field("Source", release.source());
        Terminal.field("Note", release.note());
    }

    static String block(BlockView block) {
        return Terminal.explained(
                "for %s by %s since %s".formatted(scope(block.fleet()), block.by(), Terminal.time(block.since())),
                block.reason());
    }

    static String scope(@Nullable String fleet) {
        return fleet == null ? "all fleets" : "fleet " + fleet;
    }

    private static String build(Release release) {
        return release.build() != null && release.revision() != null ? release.build() + "." + release.revision() : "";
    }
}
