package io.hotfleet.domain.catalog;

import java.util.List;

/// Which releases one makes unnecessary, and which make it unnecessary, newest first.
public record Supersedence(String product, String kb, List<String> supersedes, List<String> supersededBy) {
    public static Supersedence of(Release release, String product, Catalogue catalogue) {
        List<Release> others = catalogue.releases(product).reversed();
        return new Supersedence(
                product,
                release.kb(),
                others.stream()
                        .filter(other -> release.carries(other))
                        .map(Release::kb)
                        .toList(),
                others.stream()
                        .filter(other -> other.carries(release))
                        .map(Release::kb)
                        .toList());
    }
}
