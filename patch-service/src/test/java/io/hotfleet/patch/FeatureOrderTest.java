package io.hotfleet.patch;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class FeatureOrderTest {
    /// Each feature may use only those in the rows before its own.
    private static final List<List<String>> ORDER = List.of(
            List.of("leadership"),
            List.of("catalog", "entitlement"),
            List.of("calendar", "machinekey", "packaging"),
            List.of("track"),
            List.of("planner"),
            List.of("fleet"),
            List.of("agent", "application", "step"),
            List.of("rollout"),
            List.of("offered"),
            List.of("health", "inventory"),
            List.of("problem"),
            List.of("plan"),
            List.of("outcome"),
            List.of("hold", "map", "monthly", "slot"),
            List.of("webhook"));

    @Test
    void everyFeatureIsListedAndUsesOnlyEarlierOnes() {
        LayeredArchitecture rule = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitecture();
        for (int row = 0; row < ORDER.size(); row++) {
            String[] earlier = ORDER.stream().limit(row).flatMap(List::stream).toArray(String[]::new);
            for (String feature : ORDER.get(row)) {
                var layer = rule.layer(feature)
                        .definedBy("io.hotfleet.patch." + feature + "..")
                        .whereLayer(feature);
                rule = row == 0 ? layer.mayNotAccessAnyLayer() : layer.mayOnlyAccessLayers(earlier);
            }
        }

        rule.check(new ClassFileImporter().importPath("target/classes"));
    }
}
