package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// A grown fleet: every product, three clusters, rings, events, and machines that fail at many gates.
class MixedTest {

    @Test
    void hasTheFiguresThatItHad() throws IOException {
        JsonNode report =
                Rehearsal.ofFiles(Rehearsal.ROOT.resolve("examples/mixed.yaml")).run();

        Rehearsal.assertFigures(report, "mixed.json");
        assertThat(report.path("diagnostics")).hasSameSizeAs(report.path("warnings"));
    }
}
