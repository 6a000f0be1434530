package io.hotfleet.simulator.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeprecatedSimulatorSettingsTest {
    @Test
    void aDeprecatedNameReplacesTheDefault() {
        SmallRyeConfig config = config(Map.of("HOTFLEET_REPLAY_PLAYS_MAX", "7"), Map.of("hotfleet.seal.root", "/old"));

        assertThat(config.getValue("hotfleet.recovery.runs-max", String.class)).isEqualTo("7");
        assertThat(config.getValue("hotfleet.trust.root", String.class)).isEqualTo("/old");
    }

    @Test
    void theCurrentNameWinsEvenFromASourceOfLowerRank() {
        SmallRyeConfig config =
                config(Map.of("HOTFLEET_RECOVERY_RUNS_MAX", "8"), Map.of("hotfleet.replay.plays-max", "7"));

        assertThat(config.getValue("hotfleet.recovery.runs-max", String.class)).isEqualTo("8");
    }

    private static SmallRyeConfig config(Map<String, String> environment, Map<String, String> systemProperties) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withDefaultValue("hotfleet.recovery.runs-max", "3")
                .withSources(new EnvConfigSource(environment, 300))
                .withSources(new PropertiesConfigSource(systemProperties, "system", 400))
                .build();
    }
}
