package io.hotfleet.patch.fleet.edit;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.rest.Parameters;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A policy in a request. A setting or a field of a ring that it omits, or sends as null, keeps its live value.
///
/// @param sent the JSON of the policy, which shows what is omitted
@NullMarked
@JsonDeserialize(using = StatedPolicy.Reader.class)
public record StatedPolicy(Policy policy, JsonNode sent) {

    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new JavaTimeModule()).build();

    /// The policy that takes the place of the live one.
    ///
    /// @param reset the fields that first return to their defaults
    public Policy appliedTo(Policy live, List<String> reset) {
        List<String> fields =
                PolicySetting.ALL.stream().map(PolicySetting::field).toList();
        for (String field : reset) {
            Parameters.oneOf("reset", field, fields);
        }
        Policy base = Policy.of(setting -> reset.contains(setting.field()) ? null : setting.setIn(live));
        Policy merged = Policy.of(setting -> setting.setIn(sent.hasNonNull(setting.field()) ? policy : base));
        boolean mergesRings = sent.path("rings").size() == policy.rings().size()
                && policy.rings().size() <= Policy.RINGS_MAX
                && !reset.contains(PolicySetting.RINGS.field());
        return mergesRings ? merged.with(PolicySetting.RINGS, rings(live)) : merged;
    }

    /// The list states which rings there are, and in which order. One with a new name inherits nothing.
    private List<Policy.Ring> rings(Policy live) {
        List<Policy.Ring> rings = new ArrayList<>(policy.rings());
        for (int earlier = 0; earlier < live.rings().size(); earlier++) {
            int number = policy.ringNames().indexOf(live.ringName(earlier));
            if (number >= 0) {
                ObjectNode stated = sent.path("rings").get(number).deepCopy();
                ObjectNode ring = JSON.valueToTree(live.rings().get(earlier));
                rings.set(number, JSON.convertValue(ring.setAll(stated.removeNulls()), Policy.Ring.class));
            }
        }
        return rings;
    }

    @RegisterForReflection
    static final class Reader extends JsonDeserializer<StatedPolicy> {
        @Override
        public StatedPolicy deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode sent = context.readTree(parser);
            return new StatedPolicy(context.readTreeAsValue(sent, Policy.class), sent);
        }
    }
}
