package io.hotfleet.simulator.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.simulator.client.FakePatch;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `-Dhotfleet.docs=write` writes the answers into the document instead of comparing them.
@QuarkusTest
class WalkThroughTest {

    private static final Path CATALOGUE = Path.of("../core/domain/src/main/resources/releases.json");

    @Inject
    @RestClient
    FakePatch patch;

    @BeforeEach
    void theCatalogueIsTheShippedOne() throws IOException {
        JsonMapper json = JsonMapper.builder().addModule(new JavaTimeModule()).build();
        patch.show(List.of(json.readValue(CATALOGUE.toFile(), Release[].class)));
    }

    @AfterEach
    void theCatalogueIsTheTestsAgain() {
        patch.show(FakePatch.CATALOGUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/test/resources/walk-through.md", "src/test/resources/fold-in.md"})
    void theServiceAnswersWhatTheDocumentTells(Path document) throws IOException {
        String told = Files.readString(document);

        String played = WalkThrough.play(told);

        if ("write".equals(System.getProperty("hotfleet.docs"))) {
            Files.writeString(document, played);
        } else {
            assertThat(played).isEqualTo(told);
        }
    }
}
