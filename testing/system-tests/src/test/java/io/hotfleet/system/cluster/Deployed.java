package io.hotfleet.system.cluster;

import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// The suite of overlay test, deployed once for all classes that need it and removed after the last test.
final class Deployed implements BeforeAllCallback {
    private static final List<String> WORKLOADS = List.of(
            "statefulset/postgres",
            "deployment/licensing-service",
            "deployment/patch-service",
            "statefulset/node-simulator");

    @Override
    public void beforeAll(ExtensionContext context) {
        AutoCloseable removal = Deployed::remove;
        context.getRoot().getStore(Namespace.create(Deployed.class)).put("removal", removal);
        // what is there already stays as it is
        Cluster.kubectl("apply", "-k", Cluster.overlay("test").toString());
        awaitWorkloads();
    }

    static void awaitWorkloads() {
        for (String workload : WORKLOADS) {
            Cluster.kubectl("rollout", "status", "-n", Cluster.NAMESPACE, "--timeout=360s", workload);
        }
    }

    static void awaitDeletions() {
        Cluster.patiently().until(() -> Cluster.json("get", "pods,jobs", "-n", Cluster.NAMESPACE)
                .path("items")
                .valueStream()
                .noneMatch(object -> object.path("metadata").has("deletionTimestamp")));
    }

    /// Whoever drains a node must not wait for this suite's disruption budgets.
    static void remove() {
        Cluster.kubectl("delete", "namespace", Cluster.NAMESPACE, "--ignore-not-found", "--timeout=120s");
    }
}
