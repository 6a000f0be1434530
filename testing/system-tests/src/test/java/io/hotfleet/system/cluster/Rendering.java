package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The objects that Helm or kustomize renders, by `Kind/name`. It needs no cluster, and skips the test if
/// `HOTFLEET_TEST_HELM` is not set.
public record Rendering(Map<String, JsonNode> objects) {
    public static final Path CHART = Cli.ROOT.resolve("k8s/chart");

    private static final YAMLMapper YAML = new YAMLMapper();

    public static Rendering ofChart(Path chart, String... options) {
        return parse(succeeded(template(chart, options)));
    }

    /// @param folders below `k8s`, for the namespace `hotfleet`; the hashes in the ConfigMaps' names are removed
    public static Rendering ofKustomize(String... folders) {
        helmProgram();
        String kubectl = System.getenv().getOrDefault("HOTFLEET_TEST_KUBECTL", "kubectl");
        StringBuilder yaml = new StringBuilder();
        for (String folder : folders) {
            List<String> command = new ArrayList<>(List.of(kubectl.split(" ", -1)));
            command.addAll(
                    List.of("kustomize", Cli.ROOT.resolve("k8s/" + folder).toString()));
            yaml.append("---\n").append(succeeded(run(command)));
        }
        Rendering rendering = parse(yaml.toString().replaceAll("(?m)(name: (hotfleet|console))-\\w{10}$", "$1"));
        rendering.objects.forEach((name, object) -> {
            if (!name.startsWith("Namespace/") && !object.path("metadata").has("namespace")) {
                ((ObjectNode) object.path("metadata")).put("namespace", Cluster.NAMESPACE);
            }
        });
        return rendering;
    }

    public static Rendering parse(String yaml) {
        Map<String, JsonNode> objects = new TreeMap<>();
        try (MappingIterator<JsonNode> documents =
                YAML.readerFor(JsonNode.class).readValues(yaml)) {
            for (JsonNode object : documents.readAll()) {
                String name = object.required("kind").asText() + "/"
                        + object.requiredAt("/metadata/name").asText();
                assertThat(objects.put(name, object)).as("a second %s", name).isNull();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Rendering(objects);
    }

    JsonNode get(String name) {
        assertThat(objects.keySet()).contains(name);
        return objects.get(name);
    }

    public void assertEqualTo(Rendering expected) {
        assertThat(objects.keySet()).isNotEmpty().containsExactlyElementsOf(expected.objects.keySet());
        objects.forEach((name, object) -> assertThat(object)
                .as(() -> name + ": " + Json.differences(expected.get(name), object))
                .isEqualTo(expected.get(name)));
    }

    /// PostgreSQL is the only image that `./hotfleet images --console` does not build.
    public void assertImagesAreFrom(String registry) {
        assertThat(objects.values().stream().flatMap(object -> object.findValuesAsText("image").stream()))
                .filteredOn(image -> !image.startsWith("postgres:"))
                .hasSizeGreaterThanOrEqualTo(5)
                .allMatch(image -> image.startsWith(registry + "/"));
    }

    static Cli.Result template(Path chart, String... options) {
        return helm(List.of("template", "hotfleet", chart.toString(), "--namespace", Cluster.NAMESPACE), options);
    }

    static Cli.Result helm(List<String> arguments, String... options) {
        List<String> command = new ArrayList<>(List.of(helmProgram()));
        command.addAll(arguments);
        command.addAll(List.of(options));
        return run(command);
    }

    static String succeeded(Cli.Result result) {
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
        return result.out();
    }

    static String helmProgram() {
        String helm = System.getenv("HOTFLEET_TEST_HELM");
        assumeTrue(helm != null, "HOTFLEET_TEST_HELM must name Helm");
        return helm;
    }

    static Cli.Result run(List<String> command) {
        try {
            Path out = Files.createTempFile("rendering", ".out");
            Path err = Files.createTempFile("rendering", ".err");
            try {
                Process process = new ProcessBuilder(command)
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
                process.getOutputStream().close();
                return new Cli.Result(
                        process.onExit().join().exitValue(), Files.readString(out), Files.readAllLines(err));
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
