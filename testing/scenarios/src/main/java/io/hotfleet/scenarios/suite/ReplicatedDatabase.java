package io.hotfleet.scenarios.suite;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.hotfleet.scenarios.kubernetes.KubernetesNamespace;
import io.hotfleet.stack.process.ProgressWait;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The PostgreSQL instances of `k8s/scenarios/failover`. Patroni stores their roles in annotations of Endpoints.
@NullMarked
public record ReplicatedDatabase(KubernetesNamespace namespace) {
    static final int INSTANCES = 3;

    /// The name of the primary's pod; empty while there is none.
    public String primary() {
        return annotations("postgres-rw").getOrDefault("leader", "");
    }

    /// Returns when all other instances are synchronous standbys of the primary.
    public void awaitStandbys() {
        namespace.statefulSet("postgres").awaitRollout();
        new ProgressWait("the synchronous standbys", namespace.activity()).until(() -> {
            Map<String, String> sync = annotations("postgres-rw-sync");
            return primary().equals(sync.get("leader"))
                    && sync.getOrDefault("sync_standby", "").split(",", -1).length == INSTANCES - 1;
        });
    }

    private Map<String, String> annotations(String name) {
        Endpoints endpoints = namespace.client().endpoints().withName(name).get();
        return Optional.ofNullable(endpoints)
                .map(found -> found.getMetadata().getAnnotations())
                .orElse(Map.of());
    }
}
