package io.hotfleet.system.console;

import io.hotfleet.system.access.Api;
import java.util.List;
import java.util.stream.Stream;

/// The catalogue of the shared stack as it was, for tests that add to it. The other tests expect the shipped one.
final class SharedCatalogue {
    private final Api api;
    private final List<String> before;

    SharedCatalogue(Api api) {
        this.api = api;
        before = entries();
    }

    /// The path of each entry that was added since.
    List<String> added() {
        return entries().stream().filter(path -> !before.contains(path)).toList();
    }

    void restore() {
        added().forEach(path -> api.ask("DELETE", path, null));
    }

    private List<String> entries() {
        return Stream.concat(
                        api.get("releases?limit=1000")
                                .path("items")
                                .valueStream()
                                .map(row -> "releases/" + row.path("product").asText() + "/"
                                        + row.path("kb").asText()),
                        api.get("other-updates")
                                .path("items")
                                .valueStream()
                                .map(row -> "other-updates/" + row.path("kb").asText()))
                .toList();
    }
}
