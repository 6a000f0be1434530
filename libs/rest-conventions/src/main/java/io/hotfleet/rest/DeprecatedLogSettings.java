package io.hotfleet.rest;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The renamed setting that all services share: the value of `service` in each log line.
@NullMarked
public final class DeprecatedLogSettings extends DeprecatedSettings {
    private static final long serialVersionUID = 1L;
    private static final Map<String, String> NAMES =
            Map.of("quarkus.log.console.json.additional-field.service.value", "hotfleet.log.service");

    @Override
    protected Map<String, String> deprecatedNames() {
        return NAMES;
    }
}
