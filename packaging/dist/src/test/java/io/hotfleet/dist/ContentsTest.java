package io.hotfleet.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ContentsTest {
    @Test
    void theManualIncludesTheFilesThatItLinksToButNotTheWholeSource() throws IOException {
        assertThat(new Contents(Path.of("../..")).manual().entries().keySet())
                .contains(
                        "ARCHITECTURE.md",
                        "core/inventory/src/main/resources/schema/fleet.schema.json",
                        "k8s/chart/values.yaml",
                        "testing/contract/README.md",
                        "testing/contract/patch/live-reports.json",
                        "testing/system-tests/src/test/resources/keycloak-realm.json")
                .noneMatch(path -> path.endsWith("pom.xml"));
    }
}
