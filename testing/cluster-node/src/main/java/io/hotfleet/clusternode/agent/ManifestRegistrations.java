package io.hotfleet.clusternode.agent;

import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.hotpatch.manifest.ManifestJson;
import io.quarkus.runtime.annotations.RegisterForReflection;
import org.jspecify.annotations.NullMarked;

/// Registers what a native executable needs to read and write manifests.
@NullMarked
@RegisterForReflection(targets = Manifest.class, registerFullHierarchy = true)
final class ManifestRegistrations {
    private ManifestRegistrations() {}

    /// The mix-ins and serialisers that are nested in [ManifestJson].
    @RegisterForReflection(targets = ManifestJson.class)
    static final class Forms {
        private Forms() {}
    }
}
