package io.hotfleet.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.rest.openapi.Descriptions;
import io.quarkus.smallrye.openapi.runtime.OpenApiConstants;
import io.quarkus.smallrye.openapi.runtime.OpenApiDocumentService;
import io.smallrye.openapi.runtime.io.Format;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The paths of both OpenAPI documents, by which requests are checked.
@Singleton
@NullMarked
record DescribedPaths(OpenApiDocumentService documents, ObjectMapper json) {

    /// A path occurs twice if only some of its operations are internal.
    List<Map.Entry<String, JsonNode>> read() {
        List<Map.Entry<String, JsonNode>> paths = new ArrayList<>();
        try {
            for (String name : List.of(OpenApiConstants.DEFAULT_DOCUMENT_NAME, Descriptions.INTERNAL)) {
                paths.addAll(json.readTree(documents.getDocument(name, Format.JSON))
                        .path("paths")
                        .properties());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return paths;
    }
}
