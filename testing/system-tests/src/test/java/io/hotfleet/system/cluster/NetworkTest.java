package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each arrow of the network policies, tried from a pod with the labels of its tail: every pod tries everything, so an
/// arrow that should not be there shows as well. By address, for a pod without labels may not even ask for names.
@ExtendWith({Cluster.class, Deployed.class})
@Tag("cluster")
class NetworkTest {

    private static final String ELSEWHERE = "hotfleet-callers";
    private static final String UNNAMED = "hotfleet-strangers";
    private static final Map<String, String> EVERYTHING = new TreeMap<>();

    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, namespace: %s, labels: {%s}}
            spec:
              restartPolicy: Never
              automountServiceAccountToken: false
              securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: reach
                  image: hotfleet/bootstrap:0.9.0
                  imagePullPolicy: Never
                  command: [/opt/java/bin/java, -cp, /app/bootstrap.jar, io.hotfleet.images.bootstrap.Reach, %s]
                  readinessProbe: {tcpSocket: {port: 1}}
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """;

    /// A pod that tries every address.
    ///
    /// @param heads what it has to reach, and no more
    private record Tail(String namespace, String name, String labels, String heads) {
        static Tail service(String app, String heads) {
            return new Tail(Cluster.NAMESPACE, "as-" + app, "app: " + app, heads);
        }

        static Tail caller(String namespace, String service, String heads) {
            return new Tail(namespace, "calls-" + service, "hotfleet.io/calls-%s: \"true\"".formatted(service), heads);
        }
    }

    static List<Tail> tails() {
        return List.of(
                Tail.service("licensing-service", "kubernetes postgres"),
                Tail.service("patch-service", "kubernetes licensing-service postgres"),
                Tail.service("node-simulator", "kubernetes licensing-service patch-service postgres"),
                Tail.service("bootstrap", "kubernetes postgres"),
                Tail.caller(ELSEWHERE, "licensing-service", "kubernetes licensing-service"),
                Tail.caller(ELSEWHERE, "patch-service", "kubernetes patch-service"),
                Tail.caller(ELSEWHERE, "node-simulator", "kubernetes node-simulator"),
                Tail.caller(UNNAMED, "patch-service", "kubernetes"),
                new Tail(ELSEWHERE, "stranger", "", "kubernetes"),
                new Tail(Cluster.NAMESPACE, "stranger", "", ""));
    }

    /// The pods start one after another, so that the policies know of each in time. They wait side by side for the
    /// answers that never come.
    @BeforeAll
    static void startTails() {
        for (String app : new String[] {"licensing-service", "patch-service", "node-simulator"}) {
            EVERYTHING.put(address(app) + ":8080", app);
        }
        EVERYTHING.put(address("postgres") + ":5432", "postgres");
        String api = Cluster.json("get", "service", "kubernetes", "-n", "default")
                .at("/spec/clusterIP")
                .asText();
        EVERYTHING.put(api + ":443", "kubernetes");
        Cluster.kubectl("create", "namespace", ELSEWHERE);
        Cluster.kubectl("label", "namespace", ELSEWHERE, "hotfleet.io/callers=true");
        Cluster.kubectl("create", "namespace", UNNAMED);
        String addresses = '"' + String.join("\", \"", EVERYTHING.keySet()) + '"';
        for (Tail tail : tails()) {
            Cluster.kubectlWith(
                    POD.formatted(tail.name(), tail.namespace(), tail.labels(), addresses), "apply", "-f", "-");
            await(tail, "{.status.podIP}");
        }
    }

    @AfterAll
    static void removeTails() {
        tails().forEach(tail ->
                Cluster.kubectl("delete", "pod", tail.name(), "-n", tail.namespace(), "--ignore-not-found"));
        Cluster.kubectl("delete", "namespace", ELSEWHERE, UNNAMED);
    }

    @ParameterizedTest
    @MethodSource("tails")
    void aPodReachesWhatItsArrowsLeadTo(Tail tail) {
        await(tail, "{.status.phase}=Succeeded");

        List<String> lines = Cluster.kubectl("logs", tail.name(), "-n", tail.namespace())
                .lines()
                .toList();

        assertThat(lines).hasSize(EVERYTHING.size()).allMatch(line -> line.endsWith("reached"));
        assertThat(lines.stream()
                        .filter(line -> !line.endsWith("not reached"))
                        .map(line -> EVERYTHING.get(line.split(" ")[0]))
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .isEqualTo(tail.heads());
    }

    private static void await(Tail tail, String condition) {
        Cluster.kubectl(
                "wait", "pod/" + tail.name(), "-n", tail.namespace(), "--for=jsonpath=" + condition, "--timeout=120s");
    }

    /// Of a pod that stays: another test may have scaled its service in.
    private static String address(String app) {
        return Cluster.json("get", "pods", "-n", Cluster.NAMESPACE, "-l", "app=" + app)
                .path("items")
                .valueStream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .findFirst()
                .orElseThrow()
                .at("/status/podIP")
                .asText();
    }
}
