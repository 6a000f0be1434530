package io.hotfleet.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.qute.Engine;
import io.quarkus.qute.NamespaceResolver;
import io.quarkus.qute.ValueResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetTableTest {
    @ParameterizedTest
    @CsvSource({"en, 0, 0", "en, 3, 0 (3 unknown)", "de, 3, 0 (3 unbekannt)"})
    void unknownComplianceIsShownBesideTheMissingUpdates(String language, long unknown, String expected)
            throws IOException {
        String cell = Files.readAllLines(Path.of("src/main/resources/templates/fleetTable.html")).stream()
                .filter(line -> line.contains("security=MISSING"))
                .findFirst()
                .orElseThrow();
        Engine engine = Engine.builder()
                .addDefaults()
                .addNamespaceResolver(NamespaceResolver.builder("t")
                        .resolve(context -> Texts.text(context.getName(), Locale.of(language)))
                        .build())
                .addValueResolver(ValueResolver.builder()
                        .applyToName("grouped")
                        .resolveSync(context -> context.getBase())
                        .build())
                .build();
        Map<String, ?> counts = Map.of("security", Map.of("missing", 0L, "unknown", unknown));

        String html = engine.parse(cell)
                .data("line", Map.of("fleet", Map.of("fleet", "f"), "counts", counts))
                .render();

        assertThat(html.replaceAll("<[^>]+>", "")).isEqualTo(expected);
    }
}
