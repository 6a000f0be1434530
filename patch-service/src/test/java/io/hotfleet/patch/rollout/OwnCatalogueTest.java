package io.hotfleet.patch.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/// A live fleet of a product whose releases the test imports itself.
abstract class OwnCatalogueTest extends LiveTest {
    static final String FEBRUARY = "2025-02-" + ImportedReleases.PRODUCT;
    static final Duration MINUTES = Duration.ofMinutes(2);
    static final Map<String, Object> NOT_ELIGIBLE = Map.of("hotpatch", false, "gates", List.of("ARC"));

    final ImportedReleases releases = new ImportedReleases();

    @AfterEach
    @Override
    protected void end() {
        try {
            super.end();
        } finally {
            releases.removeAll();
        }
    }

    /// A new fleet at noon on the day after February's Patch Tuesday; its machines will have January's baseline.
    ///
    /// @param fields further fields of its definition, with single quotes
    LiveFleetDriver inFebruary(String fields) {
        fleet = new LiveFleetDriver("{'clock': {'at': '2025-02-12T12:00:00Z'}%s}"
                .formatted(fields.isEmpty() ? "" : ", " + fields)
                .replace('\'', '"'));
        return fleet.having(ImportedReleases.PRODUCT, ImportedReleases.BASELINE);
    }

    /// The rollout's state, followed by the code of what it waits for.
    String status(String id) {
        JsonNode rollout = fleet.rollout(id);
        return (rollout.get("state").asText() + " "
                        + rollout.at("/waitingFor/code").asText())
                .strip();
    }
}
