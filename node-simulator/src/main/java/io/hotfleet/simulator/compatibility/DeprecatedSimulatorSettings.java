package io.hotfleet.simulator.compatibility;

import io.hotfleet.rest.DeprecatedSettings;
import java.util.Map;

/// The renamed settings of node-simulator.
public final class DeprecatedSimulatorSettings extends DeprecatedSettings {
    private static final long serialVersionUID = 1L;
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("hotfleet.trust.root", "hotfleet.seal.root"),
            Map.entry("hotfleet.trust.recheck-after", "hotfleet.seal.recheck-after"),
            Map.entry("hotfleet.trust.findings-max", "hotfleet.seal.findings-max"),
            Map.entry("hotfleet.sharding.by", "hotfleet.share.by"),
            Map.entry("hotfleet.sharding.pod", "hotfleet.share.pod"),
            Map.entry("hotfleet.sharding.count-every", "hotfleet.share.count-every"),
            Map.entry("hotfleet.sharding.replicas-max", "hotfleet.share.replicas-max"),
            Map.entry("hotfleet.fleet.fleets-max", "hotfleet.live.fleets-max"),
            Map.entry("hotfleet.fleet.inputs-max", "hotfleet.live.inputs-max"),
            Map.entry("hotfleet.fleet.nodes-in-memory-max", "hotfleet.live.nodes-in-memory-max"),
            Map.entry("hotfleet.fleet.exchange-every", "hotfleet.live.exchange-every"),
            Map.entry("hotfleet.fleet.exchange-pause-max", "hotfleet.live.exchange-pause-max"),
            Map.entry("hotfleet.recovery.request-bytes-max", "hotfleet.replay.request-bytes-max"),
            Map.entry("hotfleet.recovery.look-every", "hotfleet.replay.look-every"),
            Map.entry("hotfleet.recovery.runs-max", "hotfleet.replay.plays-max"));

    @Override
    protected Map<String, String> deprecatedNames() {
        return NAMES;
    }
}
