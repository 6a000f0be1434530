package io.hotfleet.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TemplateConditionsTest {
    /// After `else if`, Qute gives `!a && b` the wrong result if `a` alone decides it. Parentheses avoid that.
    @Test
    void noElseIfBeginsACompoundConditionWithANegation() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/resources/templates"))) {
            assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(file -> assertThat(
                            Files.readString(file))
                    .as("%s", file)
                    .doesNotContainPattern("\\{#else if ![^}]*(&&|\\|\\|)"));
        }
    }
}
