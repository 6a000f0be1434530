package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.CurlTutorial;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows all of `docs/kubectl.md` on a cluster without Hotfleet, and checks the other tokens that kubectl can create.
@ExtendWith(Cluster.class)
@Isolated
@Tag("cluster")
class KubectlTutorialTest {
    private static final Pattern PORT = Pattern.compile("\\b808\\d\\b");
    private static final String AUDIENCE = "--audience=hotfleet";

    @BeforeAll
    static void followThePage(@TempDir Path folder) throws IOException, InterruptedException {
        Deployed.remove();
        Map<String, String> ports = CurlTutorial.PORTS.stream()
                .collect(Collectors.toMap(String::valueOf, _ -> String.valueOf(TestPorts.next())));

        CurlTutorial.follow("docs/kubectl.md", folder, commands -> PORT.matcher(commands)
                .replaceAll(port -> ports.get(port.group()))
                .replace("kubectl ", Cluster.command() + " "));
    }

    @AfterAll
    static void remove() {
        Deployed.remove();
    }

    @ParameterizedTest
    @ValueSource(strings = {"licensing-service", "patch-service", "node-simulator"})
    void eachAccountHasItsRoleAndNeedsTheAudience(String service) throws IOException {
        try (Tunnel tunnel = Tunnel.to(service)) {
            assertThat(status(tunnel, "GET", "fleets", "hotfleet-viewer", AUDIENCE))
                    .isEqualTo(200);
            assertThat(status(tunnel, "DELETE", "fleets/lab", "hotfleet-viewer", AUDIENCE))
                    .isEqualTo(403);
            assertThat(status(tunnel, "GET", "audit", "hotfleet-operator", AUDIENCE))
                    .isEqualTo(403);
            assertThat(status(tunnel, "GET", "audit", "hotfleet-admin", AUDIENCE))
                    .isEqualTo(200);
            assertThat(status(tunnel, "GET", "fleets", "hotfleet-admin", "--duration=10m"))
                    .isEqualTo(401);
            assertThat(status(tunnel, "GET", "fleets", "default", AUDIENCE)).isEqualTo(401);
        }
    }

    private static int status(Tunnel tunnel, String method, String path, String account, String option) {
        String token = Cluster.kubectl("-n", Cluster.NAMESPACE, "create", "token", account, option);
        return new Api(tunnel.address(), token.strip(), null)
                .ask(method, path, null)
                .status();
    }
}
