package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The example that the documentation tells about has exactly the figures that it tells.
class ContosoTest {

    private static final Path GOLDEN = Rehearsal.ROOT.resolve("testing/contract/simulator/report.json");

    @Test
    void hasExactlyTheDocumentedFigures() throws IOException {
        String report = Rehearsal.ofFiles(Rehearsal.ROOT.resolve("examples/contoso.yaml"))
                .json();

        Rehearsal.assertFigures(Rehearsal.parse(report), "contoso.json");
        assertThat(report).isEqualTo(Files.readString(GOLDEN));
    }
}
