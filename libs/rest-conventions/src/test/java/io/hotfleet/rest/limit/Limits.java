package io.hotfleet.rest.limit;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/// Limits as a service reads them.
final class Limits {
    private Limits() {}

    /// @param settings such as `caller-rate=2`
    static LimitsConfig of(String... settings) {
        SmallRyeConfigBuilder builder =
                new SmallRyeConfigBuilder().addDiscoveredConverters().withMapping(LimitsConfig.class);
        Map<String, String> values = Arrays.stream(settings)
                .map(setting -> setting.split("="))
                .collect(Collectors.toMap(parts -> "hotfleet.limits." + parts[0], parts -> parts[1]));
        return builder.withSources(new PropertiesConfigSource(values, "test", 100))
                .build()
                .getConfigMapping(LimitsConfig.class);
    }
}
