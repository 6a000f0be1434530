package io.hotfleet.rest.openapi;

import io.quarkus.runtime.annotations.RegisterResources;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes fields and parameters, and tags the operations that only services call.
///
/// The texts are in the service's `descriptions.properties` and in `common-descriptions.properties`. A key is
/// `SCHEMA.FIELD`, `OPERATION_ID.NAME` for a parameter or a form's field, or `*.NAME` for a parameter of any operation.
/// The key `internal` lists operation ids.
@NullMarked
@RegisterResources(globs = {"common-descriptions.properties", "descriptions.properties"})
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class Descriptions implements OASFilter {
    /// The tag, and the name of the document that has these operations.
    public static final String INTERNAL = "internal";

    @Override
    public void filterOpenAPI(OpenAPI api) {
        if (api.getPaths() == null) {
            return;
        }
        Properties texts = new Properties();
        load(texts, "common-descriptions.properties");
        load(texts, "descriptions.properties");
        if (api.getComponents() != null && api.getComponents().getSchemas() != null) {
            api.getComponents().getSchemas().forEach((name, schema) -> describeFields(name, schema, texts));
        }
        List<String> internal = List.of(texts.getProperty(INTERNAL, "").split(" +", -1));
        api.getPaths().getPathItems().values().stream()
                .flatMap(path -> path.getOperations().values().stream())
                .forEach(operation -> {
                    describeArguments(operation, texts);
                    // Generated clients group operations by the first tag, and omit those marked `x-internal`.
                    if (internal.contains(operation.getOperationId())) {
                        operation.addTag(INTERNAL);
                    }
                });
        if (texts.containsKey(INTERNAL)) {
            api.addTag(OASFactory.createTag()
                    .name(INTERNAL)
                    .description("Operations that only Hotfleet's services and console call"));
        }
    }

    private static void describeArguments(Operation operation, Properties texts) {
        String id = operation.getOperationId();
        for (Parameter parameter : Objects.requireNonNullElse(operation.getParameters(), List.<Parameter>of())) {
            if (parameter.getDescription() == null) {
                String general = texts.getProperty("*." + parameter.getName());
                parameter.setDescription(texts.getProperty(id + "." + parameter.getName(), general));
            }
        }
        if (operation.getRequestBody() != null) {
            operation
                    .getRequestBody()
                    .getContent()
                    .getMediaTypes()
                    .values()
                    .forEach(body -> describeFields(id, body.getSchema(), texts));
        }
    }

    private static void describeFields(String owner, @Nullable Schema schema, Properties texts) {
        if (schema != null && schema.getProperties() != null) {
            schema.getProperties()
                    .forEach((name, field) ->
                            field.setDescription(texts.getProperty(owner + "." + name, field.getDescription())));
        }
    }

    private static void load(Properties texts, String name) {
        // While a service is packaged, this library's own class loader does not see the service's resources.
        try (InputStream file = Thread.currentThread().getContextClassLoader().getResourceAsStream(name)) {
            if (file != null) {
                texts.load(new InputStreamReader(file, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(name, e);
        }
    }
}
