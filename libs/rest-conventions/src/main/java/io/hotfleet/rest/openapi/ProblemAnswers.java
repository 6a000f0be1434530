package io.hotfleet.rest.openapi;

import io.hotfleet.rest.Problem;
import io.hotfleet.rest.ProblemType;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/// Adds to the API's description what a problem looks like, and to each operation that it may answer with one.
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class ProblemAnswers implements OASFilter {
    private static final String NAME = "Problem";

    @Override
    public void filterOpenAPI(OpenAPI api) {
        if (api.getComponents() == null) {
            api.setComponents(OASFactory.createComponents());
        }
        api.getComponents().addSchema(NAME, schema()).addResponse(NAME, problem());
        // an application may have no endpoint
        if (api.getPaths() != null) {
            api.getPaths().getPathItems().values().forEach(path -> path.getOperations()
                    .values()
                    .forEach(ProblemAnswers::complete));
        }
    }

    private static void complete(Operation operation) {
        operation.getResponses().getAPIResponses().forEach((status, answer) -> {
            if (status.startsWith("4") || status.startsWith("5")) {
                Schema schema = OASFactory.createSchema().ref(NAME);
                answer.setContent(OASFactory.createContent()
                        .addMediaType(
                                Problem.MEDIA_TYPE, OASFactory.createMediaType().schema(schema)));
            }
        });
        operation
                .getResponses()
                .addAPIResponse("default", OASFactory.createAPIResponse().ref("#/components/responses/" + NAME));
    }

    private static Schema schema() {
        Schema fault = of(Schema.SchemaType.OBJECT)
                .addProperty("pointer", text("JSON pointer into the body"))
                .addProperty("parameter", text("The name of the invalid parameter"))
                .addProperty("detail", text("What is wrong with it"));
        return of(Schema.SchemaType.OBJECT)
                .required(List.of("type", "title", "status"))
                .addProperty("type", text("The kind of problem; docs/problems.md lists them"))
                .addProperty("title", text("A summary of that kind"))
                .addProperty("status", of(Schema.SchemaType.INTEGER).description("The HTTP status"))
                .addProperty("detail", text("What went wrong in this request"))
                .addProperty(
                        "errors",
                        of(Schema.SchemaType.ARRAY).items(fault).description("The invalid fields and parameters"));
    }

    private static Schema text(String description) {
        return of(Schema.SchemaType.STRING).description(description);
    }

    private static APIResponse problem() {
        Schema schema = OASFactory.createSchema().ref(NAME);
        return OASFactory.createAPIResponse()
                .description(
                        "An error in the format of RFC 9457. `errors` lists the invalid fields and parameters, if any.")
                .content(OASFactory.createContent()
                        .addMediaType(
                                Problem.MEDIA_TYPE,
                                OASFactory.createMediaType().schema(schema).example(example())));
    }

    private static Map<String, Object> example() {
        ProblemType type = ProblemType.INVALID;
        String detail = "'yesterday' is not accepted; expected a time such as 2025-01-14T18:00:00Z";
        return Map.of(
                "type",
                type.urn(),
                "title",
                type.title(),
                "status",
                type.status(),
                "detail",
                "/at: " + detail,
                "errors",
                List.of(Map.of("pointer", "/at", "detail", detail)));
    }

    private static Schema of(Schema.SchemaType type) {
        return OASFactory.createSchema().type(List.of(type));
    }
}
