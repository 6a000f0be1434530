package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The bill of materials of each service is complete, and has no licence that nobody has looked at.
@Tag("packages")
class SupplyChainTest {
    private static final Pattern LISTED = Pattern.compile("(?m)^- `([^`]+)`$");

    static List<String> services() {
        return List.of("licensing-service", "patch-service", "node-simulator", "console", "testing/cluster-node");
    }

    @ParameterizedTest
    @MethodSource("services")
    void everyLibraryThatIsPackagedIsInTheBill(String service) throws IOException {
        List<String> billed = components(service)
                .map(part -> "%s.%s-%s"
                        .formatted(
                                part.path("group").asText(),
                                part.path("name").asText(),
                                part.path("version").asText()))
                .toList();

        try (Stream<Path> files = Files.walk(Sources.ROOT.resolve(service, "target/quarkus-app/lib"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(jar -> jar.getFileName().toString()))
                    .isNotEmpty()
                    .allMatch(jar -> billed.stream().anyMatch(jar::startsWith));
        }
    }

    @ParameterizedTest
    @MethodSource("services")
    void everyLibraryHasALicenceThatIsListed(String service) {
        List<String> listed = LISTED.matcher(Sources.text(Sources.ROOT.resolve("docs/decisions.md")))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(components(service)
                        .filter(part -> !part.path("group").asText().equals("io.hotfleet")))
                .isNotEmpty()
                .allMatch(part -> part.path("licenses")
                        .valueStream()
                        .map(each -> each.at("/license/id")
                                .asText(each.at("/license/name").asText()))
                        .anyMatch(listed::contains));
    }

    private static Stream<JsonNode> components(String service) {
        return Json.parse(Sources.text(Sources.ROOT.resolve(service, "target/sbom.json")))
                .path("components")
                .valueStream();
    }
}
