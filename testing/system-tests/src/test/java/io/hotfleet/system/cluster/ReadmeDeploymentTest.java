package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Page;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the README's `kubectl` commands, and that of `docs/scale.md`. `.ci/run` builds the images, and
/// [ScenariosTest] runs the scenario.
@ExtendWith({Cluster.class, Deployed.class})
@Tag("cluster")
class ReadmeDeploymentTest {
    private static final List<String> SCALED = List.of("deployment/patch-service", "statefulset/node-simulator");

    @Test
    void theSuiteIsDeployedAndScaled() {
        List<String> lines = CommandBlock.DEPLOY.lines(5);
        try {
            assertThat(kubectl(lines.get(1))).contains("/licensing-service ", "/patch-service ", "/node-simulator ");
            kubectl(CommandBlock.SCALE.lines(2).getFirst());
            Deployed.awaitWorkloads();

            assertThat(SCALED).allSatisfy(workload -> assertThat(Cluster.json("get", "-n", Cluster.NAMESPACE, workload)
                            .at("/status/readyReplicas")
                            .asInt())
                    .isEqualTo(2));
        } finally {
            SCALED.forEach(workload -> Cluster.kubectl("scale", "-n", Cluster.NAMESPACE, workload, "--replicas=1"));
            // A later test's port-forward must not choose the pod that is stopping.
            Cluster.kubectl("wait", "-n", Cluster.NAMESPACE, "--for=delete", "pod/node-simulator-1", "--timeout=120s");
        }
    }

    private static String kubectl(String line) {
        List<String> words = Page.words(line);
        assertThat(words).startsWith("kubectl");
        return Cluster.kubectl(words.stream()
                .skip(1)
                .map(word -> word.startsWith("k8s/") ? Cli.ROOT.resolve(word).toString() : word)
                .toArray(String[]::new));
    }
}
