package io.hotfleet.inventory.fact;

import io.hotfleet.domain.eligibility.Fact;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// What the hotpatch status of Azure or Intune proves. It is derived from several settings.
@NullMarked
public final class HotpatchStatus {
    private HotpatchStatus() {}

    /// Empty for states such as Pending, which do not show which setting is missing.
    ///
    /// @param arc whether the machine is known to be connected through Azure Arc
    public static Map<Fact, Object> facts(String status, boolean arc) {
        Boolean enabled = ValueSpellings.flag(status);
        if (enabled == null) {
            return Map.of();
        }
        if (!enabled) {
            // The switch is the opt-in on a server, and the policy on a client.
            return Map.of(Fact.OPT_IN, false, Fact.POLICY, "off");
        }
        return arc ? Map.of(Fact.OPT_IN, true, Fact.LICENCE, "enabled") : Map.of(Fact.OPT_IN, true);
    }
}
