package io.hotfleet.images.bootstrap;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hotfleet.stack.access.ClusterKey;
import io.hotfleet.stack.access.IssuedTokens;
import org.jspecify.annotations.NullMarked;

/// A saved copy of the key's Secret lacks the tokens that were created or revoked since. Kubernetes gives the copy a
/// new UID, so the Secret records its own, and one that records another has been restored.
@NullMarked
record RestoredKey(SecretStore secrets) {
    private static final String OWN_UID = "hotfleet.io/uid";

    /// Returns whether the Secret was restored. The UID is recorded last, so an interrupted Job does it all again.
    boolean suspendTokens() {
        ObjectMeta secret = secrets.named(ClusterKey.SECRET).require().getMetadata();
        String recorded = secret.getAnnotations().get(OWN_UID);
        if (secret.getUid().equals(recorded)) {
            return false;
        }
        if (recorded != null) {
            new IssuedTokens(secrets).suspendAll();
            secrets.renewMetricsToken();
        }
        secrets.update(ClusterKey.SECRET, stored -> new SecretBuilder(stored)
                .editMetadata()
                .addToAnnotations(OWN_UID, secret.getUid())
                .endMetadata()
                .build());
        return recorded != null;
    }
}
