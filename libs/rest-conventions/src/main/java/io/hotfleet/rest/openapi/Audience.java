package io.hotfleet.rest.openapi;

import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.jspecify.annotations.NullMarked;

/// Divides the operations between two documents: the default one for users, and `internal` for those that only
/// Hotfleet's own programs call. These filters run last, when [Descriptions] has tagged the operations. Quarkus
/// finds only the filters that name the interface themselves.
@NullMarked
public abstract class Audience implements OASFilter {
    private final boolean keepsInternal;

    @OpenApiFilter(
            stages = OpenApiFilter.RunStage.BUILD,
            priority = 0,
            documentNames = OpenApiFilter.DEFAULT_DOCUMENT_NAME)
    public static final class Users extends Audience implements OASFilter {
        public Users() {
            super(false);
        }
    }

    @OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = 0, documentNames = Descriptions.INTERNAL)
    public static final class Services extends Audience implements OASFilter {
        public Services() {
            super(true);
        }
    }

    private Audience(boolean keepsInternal) {
        this.keepsInternal = keepsInternal;
    }

    @Override
    public void filterOpenAPI(OpenAPI api) {
        if (api.getPaths() == null) {
            return;
        }
        Map.copyOf(api.getPaths().getPathItems()).forEach((path, item) -> {
            Map.copyOf(item.getOperations()).forEach((method, operation) -> {
                if (tags(operation).contains(Descriptions.INTERNAL) != keepsInternal) {
                    item.setOperation(method, null);
                }
            });
            if (item.getOperations().isEmpty()) {
                api.getPaths().removePathItem(path);
            }
        });
        if (api.getTags() != null) {
            List<String> used = api.getPaths().getPathItems().values().stream()
                    .flatMap(item -> item.getOperations().values().stream())
                    .flatMap(operation -> tags(operation).stream())
                    .toList();
            api.setTags(api.getTags().stream()
                    .filter(tag -> used.contains(tag.getName()))
                    .toList());
        }
    }

    private static List<String> tags(Operation operation) {
        return operation.getTags() == null ? List.of() : operation.getTags();
    }
}
