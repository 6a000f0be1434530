package io.hotfleet.console.policy;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.action.PreviewRequest;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The request that gives a fleet the policy which a form has made of its present one.
///
/// @param reset what the form has removed, which a request would otherwise keep
@NullMarked
record PolicyRequest(Policy policy, List<String> reset) {

    /// The rings are always sent whole, because the form may have removed a field of one.
    static PolicyRequest of(Policy present, Policy edited) {
        return new PolicyRequest(
                edited,
                PolicySetting.ALL.stream()
                        .filter(setting -> setting == PolicySetting.RINGS
                                || (setting.setIn(present) != null && setting.setIn(edited) == null))
                        .map(PolicySetting::field)
                        .toList());
    }

    PreviewRequest preview() {
        return PreviewRequest.setPolicy(policy, reset);
    }

    /// @param version that of the policy which the form has shown
    void send(Policies policies, String fleet, String version) {
        policies.putPolicy(fleet, version, reset, policy);
    }
}
