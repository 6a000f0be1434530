package io.hotfleet.clusternode.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeprecatedNodeSettingsTest {
    @Test
    void aDeprecatedNameReplacesTheDefault() {
        SmallRyeConfig config =
                config(Map.of("HOTFLEET_HOST_CRASHES_MAX", "7"), Map.of("hotfleet.host.notebook", "/old"));

        assertThat(config.getValue("hotfleet.node.crashes-max", String.class)).isEqualTo("7");
        assertThat(config.getValue("hotfleet.node.state-file", String.class)).isEqualTo("/old");
    }

    @Test
    void theCurrentNameWinsEvenFromASourceOfLowerRank() {
        SmallRyeConfig config =
                config(Map.of("HOTFLEET_NODE_CRASHES_MAX", "8"), Map.of("hotfleet.host.crashes-max", "7"));

        assertThat(config.getValue("hotfleet.node.crashes-max", String.class)).isEqualTo("8");
    }

    private static SmallRyeConfig config(Map<String, String> environment, Map<String, String> systemProperties) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredInterceptors()
                .withDefaultValue("hotfleet.node.crashes-max", "3")
                .withSources(new EnvConfigSource(environment, 300))
                .withSources(new PropertiesConfigSource(systemProperties, "system", 400))
                .build();
    }
}
