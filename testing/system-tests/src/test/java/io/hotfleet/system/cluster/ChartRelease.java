package io.hotfleet.system.cluster;

import java.util.List;

/// The chart in the namespace `hotfleet`, without the console.
final class ChartRelease {
    private ChartRelease() {}

    static void createNamespace() {
        Rendering.helmProgram();
        Deployed.remove();
        Cluster.kubectl("create", "namespace", Cluster.NAMESPACE);
    }

    /// Installs the release, or changes these values of it. The quick compiler shortens the starts.
    static void deploy(String... options) {
        Rendering.succeeded(Rendering.helm(
                List.of(
                        "upgrade",
                        "hotfleet",
                        Rendering.CHART.toString(),
                        "--install",
                        "--reuse-values",
                        "--namespace=" + Cluster.NAMESPACE,
                        "--kubeconfig=" + Cluster.KUBECONFIG,
                        "--timeout=600s",
                        "--set=console.enabled=false,settings.JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"),
                options));
    }
}
