package io.hotfleet.system.tidy;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Maven refuses cycles between modules, so each module is checked alone.
@Tag("unit")
@Tag("thorough")
class PackageCyclesTest {
    static Stream<Path> modules() {
        return Sources.files("pom.xml").stream()
                .map(Path::getParent)
                .filter(module -> Files.isDirectory(module.resolve("src/main/java")));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void packagesHaveNoCycles(Path module) {
        slices().matching("io.hotfleet.(**)")
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter().importPath(module.resolve("target/classes")));
    }
}
