package io.hotfleet.scenarios.suite;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.SigningKey;
import io.hotfleet.scenarios.kubernetes.KubernetesNamespace;
import io.hotfleet.scenarios.kubernetes.Secrets;
import io.hotfleet.stack.access.ClusterKey;
import io.hotfleet.stack.access.KeyFile;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tokens for those who call the suite in scenarios: this process, the pods that are nodes, and their clients.
final class Admission {
    /// No play lasts as long.
    private static final Duration VALIDITY = Duration.ofDays(1);

    /// The Secret that the pods of `k8s/scenarios` look into.
    private static final String CALLERS = "callers";

    private final Secrets secrets;
    private volatile String own;

    Admission(KubernetesNamespace namespace) {
        this.secrets = new Secrets(namespace.client());
    }

    /// Each deployment has a key of its own, which its first pod makes.
    void prepare() {
        SigningKey key = SigningKey.of(secrets.read(ClusterKey.SECRET, KeyFile.SIGNING.file()));
        own = token(key, "scenario", Role.ADMIN);
        // a node that its fleet does not know enters itself, and one that is scaled in takes itself out
        secrets.keep(
                CALLERS,
                Map.of(
                        "node",
                        token(key, "node", Role.NODE, Role.OPERATOR),
                        "client",
                        token(key, "client", Role.VIEWER)));
    }

    /// Of this process; none before there is a deployment.
    Optional<String> token() {
        return Optional.ofNullable(own);
    }

    private static String token(SigningKey key, String name, Role... roles) {
        return key.token(new Caller(name, Set.of(roles), Set.of(Caller.ALL_FLEETS)), VALIDITY);
    }
}
