package io.hotfleet.system.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Prometheus in the cluster, with the rules and the ServiceMonitor that the chart renders.
///
/// The Prometheus operator is not installed, so this class writes the scrape jobs in its place: one for each endpoint,
/// with the target labels that the operator's API reference lists for a ServiceMonitor, and then the endpoint's
/// relabelings. A further job reads the kubelets, as kube-prometheus does.
final class Prometheus implements AutoCloseable {
    /// Names a statically linked Prometheus. Debian's cannot discover targets in Kubernetes.
    static final String PROGRAM = "HOTFLEET_TEST_PROMETHEUS";

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String NAMESPACE = "hotfleet-monitoring";
    private static final String IMAGE = "hotfleet/prometheus:test";
    private static final Path MANIFEST = Path.of("src/test/resources/prometheus/deployment.yaml");
    private static final Path CONFIG = Path.of("src/test/resources/prometheus/prometheus.yaml");
    private static final Path JOB = Path.of("src/test/resources/prometheus/service-monitor-job.yaml");
    private static final Pattern METRIC = Pattern.compile("\\b(hotfleet|http|container)_\\w+|\\bup\\b");

    private final Rendering chart = Rendering.ofChart(
            Rendering.CHART, "--set=monitoring.enabled=true,monitoring.prometheusNamespace=" + NAMESPACE);
    private final Tunnel tunnel;

    Prometheus(Path temporary) throws IOException, GeneralSecurityException {
        DerivedImage image = DerivedImage.from("postgres", temporary);
        image.add(Path.of(System.getenv(PROGRAM)), "prometheus");
        image.loadAs(IMAGE);

        Path files = Files.createTempDirectory(temporary, "prometheus");
        ObjectNode config = (ObjectNode) YAML.readTree(CONFIG.toFile());
        JsonNode monitor = chart.get("ServiceMonitor/hotfleet").required("spec");
        for (JsonNode endpoint : monitor.required("endpoints")) {
            config.withArrayProperty("scrape_configs").add(job(monitor, endpoint, files));
        }
        Files.writeString(files.resolve("prometheus.yaml"), config.toString());
        Files.writeString(
                files.resolve("rules.yaml"),
                chart.get("PrometheusRule/hotfleet").required("spec").toString());

        Cluster.apply(chart.get("NetworkPolicy/metrics").toString());
        Cluster.kubectl("apply", "-f", MANIFEST.toString());
        Cluster.kubectl("create", "secret", "generic", "prometheus", "-n", NAMESPACE, "--from-file=" + files);
        Cluster.kubectl("wait", "pod/prometheus", "-n", NAMESPACE, "--for=condition=Ready", "--timeout=360s");
        tunnel = Tunnel.open("port-forward", "-n", NAMESPACE, "pod/prometheus", ":9090");
    }

    /// The names of the metrics in the rules and the dashboard.
    List<String> metricsInUse() {
        JsonNode dashboard = Json.parse(chart.get("ConfigMap/hotfleet-dashboard")
                .requiredAt("/data/hotfleet.json")
                .asText());
        return Stream.of(dashboard, chart.get("PrometheusRule/hotfleet"))
                .flatMap(document -> document.findValuesAsText("expr").stream())
                .flatMap(expression -> METRIC.matcher(expression).results())
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /// This label of each resulting series.
    List<String> query(String expression, String label) {
        return new Api(tunnel.address(), null, null)
                .get("query?query=" + URLEncoder.encode(expression, UTF_8))
                .findValuesAsText(label);
    }

    List<String> firingAlerts() {
        return query("ALERTS{alertstate='firing'}", "alertname");
    }

    private static ObjectNode job(JsonNode monitor, JsonNode endpoint, Path files) throws IOException {
        JsonNode credentials = endpoint.requiredAt("/authorization/credentials");
        String secret = credentials.required("name").asText();
        String token = Cluster.json("get", "secret", secret, "-n", Cluster.NAMESPACE)
                .requiredAt("/data/" + credentials.required("key").asText())
                .asText();
        Files.write(files.resolve(secret), Base64.getDecoder().decode(token));

        ObjectNode job = (ObjectNode) YAML.readTree(Files.readString(JOB)
                .replace("$PATH", endpoint.required("path").asText())
                .replace("$PORT", endpoint.required("port").asText())
                .replace("$INTERVAL", endpoint.required("interval").asText())
                .replace("$TIMEOUT", endpoint.path("scrapeTimeout").asText("10s"))
                .replace("$SECRET", secret));
        ArrayNode rules = job.withArrayProperty("relabel_configs");
        monitor.requiredAt("/selector/matchLabels").forEachEntry((name, value) -> rules.insertObject(0)
                .put("action", "keep")
                .put("regex", value.asText())
                .putArray("source_labels")
                .add("__meta_kubernetes_service_label_" + name.replaceAll("\\W", "_")));
        endpoint.path("relabelings")
                .forEach(rule -> rules.add(Json.parse(rule.toString()
                        .replace("sourceLabels", "source_labels")
                        .replace("targetLabel", "target_label"))));
        return job;
    }

    @Override
    public void close() {
        tunnel.close();
        Cluster.kubectl("delete", "-f", MANIFEST.toString());
    }
}
