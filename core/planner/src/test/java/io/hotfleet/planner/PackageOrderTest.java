package io.hotfleet.planner;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class PackageOrderTest {
    private static final List<String> ORDER = List.of("""
 policy entitlement machine wait cluster unit topology outage ring restart selection decision intake rollout
 state summary progress problem slot step action month registry round memory simulation ahead""".split("\\s"));

    private static final JavaClasses ENGINE = new ClassFileImporter().importPath("target/classes");

    @Test
    void everyPackageIsListedAndUsesOnlyEarlierOnes() {
        classes()
                .that()
                .doNotHaveSimpleName("package-info")
                .should()
                .resideInAnyPackage(from(0))
                .check(ENGINE);
        for (int i = 0; i < ORDER.size() - 1; i++) {
            noClasses()
                    .that()
                    .resideInAPackage(from(i)[0])
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(from(i + 1))
                    .check(ENGINE);
        }
    }

    @Test
    void progressCannotWrite() {
        noClasses()
                .that()
                .resideInAPackage("..progress")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*(LiveContext|LiveState|WorkingSet|Transaction|Store)")
                .check(ENGINE);
    }

    private static String[] from(int first) {
        return ORDER.stream()
                .skip(first)
                .map(name -> "io.hotfleet.planner." + name)
                .toArray(String[]::new);
    }
}
