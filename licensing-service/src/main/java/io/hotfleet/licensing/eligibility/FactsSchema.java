package io.hotfleet.licensing.eligibility;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.windows.HostName;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/// Describes the facts of a machine for OpenAPI, as [FactsIn] takes them.
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = 3)
public final class FactsSchema implements OASFilter {
    @Override
    public void filterOpenAPI(OpenAPI api) {
        Schema facts = of(SchemaType.OBJECT)
                .description("The facts of a machine. `product` is required, except in a partial update.");
        for (Fact fact : Fact.WRITTEN) {
            facts.addProperty(fact.json(), of(fact));
        }
        api.getComponents().addSchema("Facts", facts);
        // This service does not know the track, so it neither reports nor accepts its gate and remedies.
        api.getComponents().addSchema("Gate", names(Gate.DECIDED_BY_FACTS.stream()));
        api.getComponents()
                .addSchema("Remedy", names(Stream.of(Remedy.values()).filter(remedy -> !remedy.isOfTheTrack())));
    }

    private static Schema names(Stream<? extends Enum<?>> constants) {
        return of(SchemaType.STRING)
                .enumeration(constants.<Object>map(Enum::name).toList());
    }

    private static Schema of(Fact fact) {
        return switch (fact.kind()) {
            case WORD -> {
                Schema words = of(SchemaType.STRING).enumeration(new ArrayList<>(fact.accepted()));
                yield fact == Fact.PRODUCT ? words : words.addEnumeration(Facts.UNKNOWN);
            }
            case KB -> of(SchemaType.STRING).pattern(Kb.PATTERN + "|" + Facts.UNKNOWN);
            case BUILD -> of(SchemaType.STRING).pattern(Fact.BUILD_NUMBER + "|" + Facts.UNKNOWN);
            case NAME -> of(SchemaType.STRING).pattern(HostName.SPELLING);
            case FLAG -> orUnknown(of(SchemaType.BOOLEAN));
            case COUNT ->
                orUnknown(of(SchemaType.INTEGER).minimum(BigDecimal.ONE).maximum(BigDecimal.valueOf(Fact.CORES_MAX)));
            // an empty array says the same as "unknown", and generators of clients fail at "an array or a text"
            case WORDS -> of(SchemaType.ARRAY).maxItems(Fact.ROLES_MAX).items(of(SchemaType.STRING));
        };
    }

    private static Schema orUnknown(Schema known) {
        return known.addType(SchemaType.STRING).pattern(Facts.UNKNOWN);
    }

    private static Schema of(SchemaType type) {
        return OASFactory.createSchema().addType(type);
    }
}
