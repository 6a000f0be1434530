package io.hotfleet.simulator.azure;

import io.hotfleet.domain.eligibility.Fact;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jspecify.annotations.NullMarked;

/// Describes the facts in a merged inventory for OpenAPI. They are a map by [Fact], which the scanner cannot describe.
@NullMarked
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = 3)
public final class InventoryFactsSchema implements OASFilter {
    @Override
    public void filterOpenAPI(OpenAPI api) {
        Schema facts = of(SchemaType.OBJECT);
        Fact.WRITTEN.forEach(fact -> facts.addProperty(fact.json(), of(fact)));
        api.getComponents().addSchema("Facts", facts);
    }

    private static Schema of(Fact fact) {
        return switch (fact.kind()) {
            case WORD, KB, BUILD, NAME -> of(SchemaType.STRING);
            case FLAG -> of(SchemaType.BOOLEAN);
            case COUNT -> of(SchemaType.INTEGER).format("int32");
            case WORDS -> of(SchemaType.ARRAY).items(of(SchemaType.STRING));
        };
    }

    private static Schema of(SchemaType type) {
        return OASFactory.createSchema().addType(type);
    }
}
