package io.hotfleet.system.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Every operation, parameter, field and enum value of an OpenAPI document, one per line, whatever its schemas are
/// called. oasdiff accepts the removal of a response field that is not required, which most of ours are not.
final class ApiSurface {
    private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

    private final JsonNode document;
    private final SortedSet<String> lines = new TreeSet<>();
    private final Set<String> enclosingSchemas = new HashSet<>();

    private ApiSurface(JsonNode document) {
        this.document = document;
    }

    static SortedSet<String> of(String service, JsonNode document) {
        ApiSurface surface = new ApiSurface(document);
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    if (METHODS.contains(method)) {
                        String name = service + " " + method.toUpperCase(Locale.ROOT) + " "
                                + path.replaceAll("\\{\\w+}", "{}");
                        surface.parameters(name, item);
                        surface.operation(name, operation);
                    }
                }));
        return surface.lines;
    }

    private void operation(String name, JsonNode operation) {
        lines.add(name);
        parameters(name, operation);
        content(name + " request ", operation.path("requestBody"));
        operation.path("responses").forEachEntry((status, response) -> {
            // operations that have several codes for success use one body for all
            if (status.startsWith("2")) {
                content(name + " response ", response);
            }
        });
    }

    private void parameters(String name, JsonNode owner) {
        for (JsonNode parameter : owner.path("parameters")) {
            if (!parameter.path("in").asText().equals("path")) {
                String line = name + " parameter " + parameter.path("name").asText();
                lines.add(line);
                schema(line, parameter.path("schema"));
            }
        }
    }

    private void content(String prefix, JsonNode body) {
        body.path("content").forEach(type -> schema(prefix, type.path("schema")));
    }

    private void schema(String at, JsonNode schema) {
        String reference = schema.path("$ref").asText();
        if (!reference.isEmpty() && enclosingSchemas.add(reference)) {
            schema(at, document.at(reference.substring(1)));
            enclosingSchemas.remove(reference);
        }
        for (String combination : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(combination).forEach(part -> schema(at, part));
        }
        schema.path("enum")
                .valueStream()
                .filter(value -> !value.isNull())
                .forEach(value -> lines.add(at + " = " + value.asText()));
        schema.path("properties").forEachEntry((field, property) -> {
            lines.add(at + "/" + field);
            schema(at + "/" + field, property);
        });
        if (schema.has("items")) {
            schema(at + "[]", schema.path("items"));
        }
        if (schema.path("additionalProperties").isObject()) {
            schema(at + "/{}", schema.path("additionalProperties"));
        }
    }
}
