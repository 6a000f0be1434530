package io.hotfleet.patch.catalog;

import io.hotfleet.api.Counts;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.UnknownReferences;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.postgres.EntityTransaction;
import io.hotfleet.postgres.vendor.ImportedVendorData;
import io.hotfleet.rest.Problem.Fault;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Versioned;
import io.quarkus.hibernate.reactive.panache.Panache;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Changes the catalogue: all rows of an import, or none.
@ApplicationScoped
class ReleaseImport {
    private final ReleaseRepository store;
    private final ReleaseConfig config;
    private final ImportedVendorData imported;

    ReleaseImport(ReleaseRepository store, ReleaseConfig config, ImportedVendorData imported) {
        this.store = store;
        this.config = config;
        this.imported = imported;
    }

    Uni<Counts> run(List<Release> rows, boolean replace) {
        return EntityTransaction.detached(Panache.withTransaction(() ->
                        store.raiseVersion().chain(_ -> store.listAll()).chain(known -> apply(rows, known, replace)))
                .call(imported::refreshCopy));
    }

    /// Takes an import back. A shipped row that it had replaced returns; a shipped row itself stays.
    ///
    /// @param ifMatch the version that somebody wants to take back; null for any
    Uni<Void> remove(String product, String kb, String ifMatch) {
        return EntityTransaction.detached(Panache.withTransaction(() -> store.raiseVersion()
                        .chain(_ -> store.findById(new StoredRelease.Key(product, kb)))
                        .onItem()
                        .ifNull()
                        .failWith(() -> new ReleaseNotFound(product, kb))
                        .invoke(stored -> Versioned.require(ifMatch, stored.version))
                        .chain(this::takeBack))
                .call(imported::refreshCopy));
    }

    private Uni<Counts> apply(List<Release> rows, List<StoredRelease> stored, boolean replace) {
        Map<StoredRelease.Key, StoredRelease> known =
                stored.stream().collect(Collectors.toMap(row -> row.key, Function.identity()));
        List<StoredRelease> created = new ArrayList<>();
        List<Fault> conflicts = new ArrayList<>();
        List<StoredRelease.Key> undated = new ArrayList<>();
        int replaced = 0;
        for (int i = 0; i < rows.size(); i++) {
            StoredRelease old = known.get(StoredRelease.Key.of(rows.get(i)));
            Release row = old == null ? rows.get(i) : rows.get(i).replacing(old.release());
            if (old == null) {
                created.add(StoredRelease.of(row, true));
            } else if (!old.release().equals(row)) {
                conflicts.addAll(ReleaseDifference.faults(old.release(), row, "/" + i));
                if (old.release().releaseDate() != null && row.releaseDate() == null) {
                    undated.add(old.key);
                }
                old.take(row, true);
                replaced++;
            }
        }
        refuse(replace ? List.of() : conflicts, stored.size() + created.size());
        Catalogue after = Catalogue.of(
                        stored.stream().map(StoredRelease::release).toList())
                .overlaid(rows);
        Counts counts = new Counts(
                rows.size(),
                created.size(),
                rows.size() - created.size() - replaced,
                replaced,
                UnknownReferences.ofReleases(rows, after));
        Uni<Void> kept = created.isEmpty() ? Uni.createFrom().voidItem() : store.persist(created);
        return ReleaseUse.requireUnused(undated).chain(() -> kept).replaceWith(counts);
    }

    /// A refusal fails the transaction, and so undoes what was taken already.
    private void refuse(List<Fault> conflicts, int rowsAfter) {
        if (!conflicts.isEmpty()) {
            long releases = conflicts.stream()
                    .map(fault -> fault.pointer().split("/")[1])
                    .distinct()
                    .count();
            throw new ProblemException(
                    ProblemType.RELEASE_CONFLICT,
                    ("The catalogue has other content for %d of these releases, so nothing was imported. Omit"
                                    + " them to keep the stored content, which may be newer, or replace it with"
                                    + " replace=true or hotfleet import --replace.")
                            .formatted(releases),
                    conflicts);
        }
        if (rowsAfter > config.rowsMax()) {
            throw new ProblemException(
                    ProblemType.CATALOGUE_FULL,
                    "The import would exceed the catalogue's limit of %,d releases (hotfleet.releases.rows-max)."
                            .formatted(config.rowsMax()));
        }
    }

    private Uni<Void> takeBack(StoredRelease stored) {
        if (!stored.imported) {
            throw new ProblemException(
                    ProblemType.RELEASE_SHIPPED,
                    "%s of %s was not imported; only an imported release can be removed."
                            .formatted(stored.key.kb(), stored.key.product()));
        }
        Optional<Release> shipped = shipped(stored.key);
        shipped.ifPresent(release -> stored.take(release, false));
        return shipped.isPresent()
                ? Uni.createFrom().voidItem()
                : ReleaseUse.requireUnused(List.of(stored.key)).chain(() -> store.delete(stored));
    }

    private static Optional<Release> shipped(StoredRelease.Key key) {
        return VendorFiles.shippedDocument().rows(Section.RELEASES).stream()
                .filter(release -> StoredRelease.Key.of(release).equals(key))
                .findFirst();
    }
}
