package io.hotfleet.dist;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The overlay `dev` and the console as one file for `kubectl apply -f`. So that a build needs no kubectl, this class
/// evaluates the few kustomize fields that they use, and refuses all others. ConfigMaps get no hash in their names.
final class SingleManifest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String NAMESPACE = "hotfleet";
    private static final Set<String> SUPPORTED = Set.of(
            "apiVersion", "kind", "namespace", "resources", "components", "configMapGenerator", "labels", "images");

    private SingleManifest() {}

    static String of(Path k8s) throws IOException {
        StringBuilder text = new StringBuilder(
                "# Hotfleet with its console and a single PostgreSQL. Read docs/kubernetes.md before you apply it.\n");
        for (String folder : List.of("overlays/dev", "console")) {
            for (ObjectNode object : build(k8s.resolve(folder), new ArrayList<>())) {
                if (!object.path("kind").asText().equals("Namespace")) {
                    object.withObjectProperty("metadata").put("namespace", NAMESPACE);
                }
                object.path("subjects").forEach(subject -> ((ObjectNode) subject).put("namespace", NAMESPACE));
                text.append(YAML.writeValueAsString(object));
            }
        }
        return text.toString();
    }

    /// @param objects those of the parent for a component, and none for any other kustomization
    private static List<ObjectNode> build(Path folder, List<ObjectNode> objects) throws IOException {
        Path file = folder.resolve("kustomization.yaml");
        JsonNode kustomization = YAML.readTree(file.toFile());
        for (Map.Entry<String, JsonNode> field : kustomization.properties()) {
            if (!SUPPORTED.contains(field.getKey())) {
                throw Failure.of("%s: the single manifest does not support '%s'".formatted(file, field.getKey()));
            }
        }
        for (JsonNode resource : kustomization.path("resources")) {
            Path path = folder.resolve(resource.asText());
            objects.addAll(Files.isDirectory(path) ? build(path, new ArrayList<>()) : read(path));
        }
        for (JsonNode generator : kustomization.path("configMapGenerator")) {
            ObjectNode map = configMap(folder, generator);
            if (generator.path("behavior").asText().equals("merge")) {
                mergeInto(objects, map);
            } else {
                objects.add(map);
            }
        }
        for (JsonNode component : kustomization.path("components")) {
            build(folder.resolve(component.asText()), objects);
        }
        for (ObjectNode object : objects) {
            for (JsonNode labels : kustomization.path("labels")) {
                object.withObject("/metadata/labels").setAll((ObjectNode) labels.required("pairs"));
            }
            for (JsonNode container : object.at("/spec/template/spec/containers")) {
                kustomization.path("images").forEach(image -> rename((ObjectNode) container, image));
            }
        }
        return objects;
    }

    private static List<ObjectNode> read(Path file) throws IOException {
        try (MappingIterator<ObjectNode> objects =
                YAML.readerFor(ObjectNode.class).readValues(file.toFile())) {
            return objects.readAll();
        }
    }

    private static ObjectNode configMap(Path folder, JsonNode generator) throws IOException {
        List<String> lines = new ArrayList<>();
        for (JsonNode file : generator.path("envs")) {
            lines.addAll(Files.readAllLines(folder.resolve(file.asText())));
        }
        generator.path("literals").forEach(literal -> lines.add(literal.asText()));

        ObjectNode map = YAML.createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").set("name", generator.required("name"));
        ObjectNode data = map.putObject("data");
        for (String line : lines) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] pair = line.split("=", 2);
                data.put(pair[0], pair[1]);
            }
        }
        for (JsonNode file : generator.path("files")) {
            data.put(file.asText(), Files.readString(folder.resolve(file.asText())));
        }
        return map;
    }

    private static void mergeInto(List<ObjectNode> objects, ObjectNode map) {
        objects.stream()
                .filter(object -> object.path("kind").equals(map.path("kind"))
                        && object.at("/metadata/name").equals(map.at("/metadata/name")))
                .findFirst()
                .orElseThrow()
                .withObjectProperty("data")
                .setAll(map.withObjectProperty("data"));
    }

    private static void rename(ObjectNode container, JsonNode image) {
        String name = image.required("name").asText();
        if (container.path("image").asText().equals(name)) {
            container.put(
                    "image",
                    image.path("newName").asText(name) + ":"
                            + image.required("newTag").asText());
        }
    }
}
