package io.hotfleet.patch.slot.maintenance;

import io.smallrye.config.ConfigMapping;
import java.util.List;
import java.util.Optional;

@ConfigMapping(prefix = "hotfleet.update-manager")
interface GateConfig {

    /// `FLEET=/subscriptions/…` for each subscription, resource group or maintenance configuration whose [Update
    /// Manager runs](../integrations/azure.md#a-gate-for-update-manager) the fleet checks and may cancel.
    Optional<List<String>> scopes();
}
