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
import io.hotfleet.rest.Faults;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A policy in a request that replaces the live one. A setting or a field of a ring keeps its value if it is omitted,
/// and only null removes it. The lists below are the documented exceptions to that rule, and never grow.
///
/// @param sent the JSON of the policy, in which an omitted field differs from null
@NullMarked
@JsonDeserialize(using = StatedPolicy.Reader.class)
public record StatedPolicy(Policy policy, JsonNode sent) {
    private static final Set<String> RESET_IF_OMITTED =
            Set.of(("outOfBand ifRestartNeeded clusterSoak rings order coordination missedBaseline knownIssues"
                            + " otherUpdates excludeOtherUpdates deadline exploitedDeadline hotpatchWindow failureGate"
                            + " onFailure healthFindings healthChecks everydayEvents installer approvalRequired slotsMax")
                    .split(" "));
    private static final Set<String> KEPT_IF_NULL = Set.of("zone", "schedules", "ringWindows", "freezes");
    private static final Set<String> RING_FIELDS_RESET_IF_OMITTED = Set.of(
            "name sharePercent soakMinutes machines roles assigned perRole batchPercent batchSoakMinutes".split(" "));

    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new JavaTimeModule()).build();

    /// The policy that takes the place of the live one.
    public Policy replacing(Policy live) {
        return Policy.of(setting -> setting.setIn(keeps(setting) ? live : policy))
                .with(PolicySetting.RINGS, rings(live));
    }

    /// A client that omits one of these by mistake would have machines restarted.
    public void requireComplete(Policy live) {
        Faults faults = new Faults();
        if (live.installer() == Policy.Installer.EXTERNAL && policy.installer() == null) {
            faults.add("/installer", "is currently external; specify external to keep it, or hotfleet to change it");
        }
        if (!live.orders().isEmpty() && policy.order() == null) {
            faults.add("/order", "is currently set; repeat it to keep it, or specify [] to remove it");
        }
        if (live.needsApproval() && policy.approvalRequired() == null) {
            faults.add("/approvalRequired", "is currently true; specify true to keep it, or false to change it");
        }
        faults.throwIfAny();
    }

    private boolean keeps(PolicySetting<?> setting) {
        if (KEPT_IF_NULL.contains(setting.key())) {
            return !sent.hasNonNull(setting.field());
        }
        return !sent.has(setting.field()) && !RESET_IF_OMITTED.contains(setting.key());
    }

    private List<Policy.Ring> rings(Policy live) {
        if (policy.rings().size() > Policy.RINGS_MAX) {
            return policy.rings();
        }
        List<Policy.Ring> rings = new ArrayList<>(policy.rings());
        for (int number = 0; number < sent.path("rings").size(); number++) {
            OptionalInt earlier = earlierSelf(number, live);
            if (earlier.isPresent()) {
                ObjectNode ring = JSON.valueToTree(live.rings().get(earlier.getAsInt()));
                ring.remove(RING_FIELDS_RESET_IF_OMITTED);
                ring.setAll((ObjectNode) sent.path("rings").get(number));
                rings.set(number, JSON.convertValue(ring, Policy.Ring.class));
            }
        }
        return rings;
    }

    /// The live ring of the same name. Among the rings whose names are new, the first is taken for a
    /// renaming of the first whose name is gone, and so on.
    private OptionalInt earlierSelf(int ring, Policy live) {
        OptionalInt namesake = find(policy.ringName(ring), live);
        if (namesake.isPresent()) {
            return namesake;
        }
        long newBefore =
                namesMissing(policy, live).filter(other -> other < ring).count();
        return namesMissing(live, policy).skip(newBefore).findFirst();
    }

    private static IntStream namesMissing(Policy of, Policy in) {
        return IntStream.range(0, of.rings().size())
                .filter(ring -> find(of.ringName(ring), in).isEmpty());
    }

    private static OptionalInt find(String name, Policy in) {
        return IntStream.range(0, in.rings().size())
                .filter(ring -> name.equals(in.ringName(ring)))
                .findFirst();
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
