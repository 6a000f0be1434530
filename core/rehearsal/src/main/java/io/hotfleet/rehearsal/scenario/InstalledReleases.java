package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Lineage;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.HotpatchModel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The releases of Windows on the disk of a machine in memory.
final class InstalledReleases {
    private final Catalogue catalogue;
    private final String product;
    private final boolean foldsIn;
    private final Release first;

    /// Its baseline or cumulative update.
    private String files;
    private Optional<String> hotpatch = Optional.empty();
    private Optional<String> folded = Optional.empty();

    InstalledReleases(Catalogue catalogue, String product, String kb, HotpatchModel model) {
        this.catalogue = catalogue;
        this.product = product;
        this.foldsIn = model == HotpatchModel.FOLD_IN;
        this.first = release(kb);
        this.files = first.patchesInMemory() ? baseline(first) : kb;
        install(kb);
        restarted();
    }

    /// The release with which the machine began.
    Release first() {
        return first;
    }

    /// That of the files, followed by the hotpatch that is in effect.
    List<String> running(boolean canHook) {
        return Stream.concat(Stream.of(files), (canHook ? hotpatch : folded).stream())
                .toList();
    }

    /// Empty if the machine has the release or a later one, or lacks its baseline.
    Optional<Release> installable(String kb) {
        Release offered = release(kb);
        Release has = release(running(true).getLast());
        boolean fits = !offered.patchesInMemory() || baseline(offered).equals(files);
        return fits && !has.kb().equals(kb) && !has.appears().isAfter(offered.appears())
                ? Optional.of(offered)
                : Optional.empty();
    }

    void install(String kb) {
        if (release(kb).patchesInMemory()) {
            hotpatch = Optional.of(kb);
        } else {
            files = kb;
            removeHotpatch();
        }
    }

    /// Nothing but an operator removes a cumulative update, and a scenario has none.
    void removeHotpatch() {
        hotpatch = Optional.empty();
        folded = hotpatch;
    }

    void restarted() {
        folded = foldsIn ? hotpatch : folded;
    }

    private String baseline(Release hotpatched) {
        return Lineage.of(catalogue, hotpatched).orElseThrow().baseline();
    }

    private Release release(String kb) {
        return catalogue.find(product, kb).orElseThrow();
    }
}
