package io.hotfleet.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The system tests compare both packages with the output of Helm and kustomize.
class KubernetesPackagesTest {
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

    @TempDir
    private Path folder;

    @Test
    void chartContainsTheFilesThatItLinksTo() throws IOException {
        FileTree chart = new Contents(CHECKOUT).chart();

        assertThat(chart.entries()).containsKeys("hotfleet/Chart.yaml", "hotfleet/values.schema.json");
        assertThat(((FileTree.File) chart.get("hotfleet/files/rights.yaml"))
                        .content()
                        .read())
                .isEqualTo(Files.readAllBytes(CHECKOUT.resolve("k8s/base/rights.yaml")));
    }

    @Test
    void manifestCreatesItsNamespaceFirstAndNamesEveryImageWithATag() throws IOException {
        String manifest = SingleManifest.of(CHECKOUT.resolve("k8s"));

        assertThat(manifest.lines().filter(line -> line.startsWith("kind:"))).startsWith("kind: \"Namespace\"");
        assertThat(manifest.lines().map(String::strip).filter(line -> line.startsWith("image:")))
                .hasSize(7)
                .allMatch(line -> line.matches("image: \"(hotfleet/[a-z-]+|postgres):[\\d.]+\""));
    }

    @Test
    void aComponentAddsToTheSettingsInsteadOfReplacingThem() throws IOException {
        List<String> documents =
                List.of(SingleManifest.of(CHECKOUT.resolve("k8s")).split("(?m)^---"));

        assertThat(documents)
                .filteredOn(document -> document.contains("HOTFLEET_DB_SSL_MODE"))
                .singleElement()
                .asString()
                .contains("HOTFLEET_DB_HOST");
        assertThat(documents).anyMatch(document -> document.contains("pg_dump"));
    }

    @Test
    void unsupportedKustomizeFieldIsRefused() throws IOException {
        Path overlay = Files.createDirectories(folder.resolve("overlays/dev"));
        Files.writeString(overlay.resolve("kustomization.yaml"), "patches: []\n");

        assertThatThrownBy(() -> SingleManifest.of(folder)).hasMessageContaining("does not support 'patches'");
    }
}
