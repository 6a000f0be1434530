package io.hotfleet.patch.fleet.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FleetDefinitionsTest {
    private static final String STORED = """
            {"strategy": "HOTPATCH", "seed": 1, "clock": {"at": "2025-01-01T00:00:00Z"}, "releases": [],
             "assumptions": {"roleInterruptionSeconds":
               {"sql-ag": 10, "hyper-v": 0, "generic": 30, "file-server": 5, "sql-fci": 30}}}""";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"seed\": 1",
                "\"assumptions\": {\"roleInterruptionSeconds\": {\"generic\": 30}}",
                "\"policy\": {\"coordination\": \"cluster\", \"installer\": \"hotfleet\", \"approvalRequired\": false}"
            })
    void orderAndSpelledOutDefaultsDoNotMatter(String field) {
        assertThat(FleetDefinitions.equivalent(STORED, with(field))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"seed\": 2",
                "\"strategy\": \"CUMULATIVE\"",
                "\"heartbeatSeconds\": 20",
                "\"assumptions\": {\"roleInterruptionSeconds\": {\"generic\": 31}}",
                "\"policy\": {\"coordination\": \"none\"}",
                "\"policy\": {\"approvalRequired\": true}"
            })
    void anotherValueIsAnotherDefinition(String field) {
        assertThat(FleetDefinitions.equivalent(STORED, with(field))).isFalse();
    }

    private static String with(String field) {
        return "{" + field + ", \"clock\": {\"factor\": 1, \"at\": \"2025-01-01T00:00:00Z\"}}";
    }
}
