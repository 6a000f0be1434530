package io.hotfleet.licensing.fleet;

import io.hotfleet.rest.Limit;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.jspecify.annotations.NullMarked;

/// Documents that every list of this service uses [PageRequest#largestByDefault()].
@NullMarked
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class PageSizeSchema implements OASFilter {
    @Override
    public void filterOpenAPI(OpenAPI api) {
        Schema limit = api.getComponents().getSchemas().get(Limit.class.getSimpleName());
        if (limit != null) {
            limit.setDefaultValue(Limit.MAX);
        }
    }
}
