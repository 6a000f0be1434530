package io.hotfleet.patch.fleet.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.postgres.StoredJson;
import org.jspecify.annotations.NullMarked;

/// Compares fleet definitions by meaning. Their JSON differs between releases in the order of keys and in the fields
/// that exist, and between requests in whether a default is spelled out.
@NullMarked
final class FleetDefinitions {
    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new JavaTimeModule()).build();

    private FleetDefinitions() {}

    static boolean equivalent(String storedJson, String requestedJson) {
        FleetDefinition requested = StoredJson.read(JSON, requestedJson, FleetDefinition.class);
        FleetDefinition stored = StoredJson.read(JSON, storedJson, FleetDefinition.class);
        return meaning(withOmissionsOf(requested.policy(), stored)).equals(meaning(requested));
    }

    /// A fleet may have been created when an omitted soak was stored as 0, and omitted rings as a single one.
    private static FleetDefinition withOmissionsOf(Policy requested, FleetDefinition stored) {
        Policy policy = stored.policy();
        if (requested.clusterSoakMinutes() == null && policy.clusterSoak() == 0) {
            policy = policy.with(PolicySetting.CLUSTER_SOAK, null);
        }
        if (requested.hasDefaultRings() && policy.rings().size() == 1) {
            policy = policy.with(PolicySetting.RINGS, null);
        }
        return stored.with(policy);
    }

    private static JsonNode meaning(FleetDefinition stated) {
        FleetDefinition read = stated.guarded();
        ObjectNode definition = JSON.valueToTree(read);
        ObjectNode policy = definition.withObject("/policy");
        PolicySetting.ALL.forEach(
                setting -> policy.set(setting.field(), JSON.valueToTree(setting.inEffect(read.policy()))));
        definition
                .withObject("/assumptions/roleInterruptionSeconds")
                .properties()
                .removeIf(role -> role.getValue().asInt() == Assumptions.DEFAULTS.interruptionSeconds(role.getKey()));
        if (definition.path("clock") instanceof ObjectNode clock && !clock.hasNonNull("factor")) {
            clock.put("factor", 1.0);
        }
        return definition;
    }
}
