package io.hotfleet.simulator.fleet;

import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.Step;
import io.hotfleet.node.workflow.Vbs;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.Arrays;
import java.util.List;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;

/// Tells OpenAPI the words that fields take whose choices are those of the node model, in their [Spelling].
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = 3)
public final class ChoicesSchema implements OASFilter {
    @Override
    public void filterOpenAPI(OpenAPI api) {
        for (String body : List.of("EventForm", "FaultCall")) {
            field(api, body, "fault").setEnumeration(words(Fault.values()));
            field(api, body, "step").setEnumeration(words(Step.values()));
        }
        field(api, "GroupForm", "shape").setEnumeration(words(Shape.values()));
        field(api, "PolicyForm", "retention").setEnumeration(words(Retention.values()));
        field(api, "PolicyForm", "withdrawal").setEnumeration(words(Withdrawal.values()));
        field(api, "VbsCall", "enabler").setEnumeration(words(Vbs.Enabler.values()));
        field(api, "VbsForm", "enablers").getItems().setEnumeration(words(Vbs.Enabler.values()));
    }

    private static Schema field(OpenAPI api, String body, String name) {
        return api.getComponents().getSchemas().get(body).getProperties().get(name);
    }

    private static List<Object> words(Enum<?>[] choices) {
        return Arrays.stream(choices).<Object>map(Spelling::of).toList();
    }
}
