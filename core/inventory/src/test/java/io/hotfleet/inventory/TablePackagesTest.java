package io.hotfleet.inventory;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.FactNames;
import io.hotfleet.inventory.mapping.MappedColumn;
import java.util.Collection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A table is read as its mapping says. Only `propose` looks at headings and guesses.
@Tag("thorough")
class TablePackagesTest {
    private static final JavaClasses INVENTORY = new ClassFileImporter().importPath("target/classes");

    @Test
    void eachPackageUsesOnlyEarlierOnes() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("grid")
                .definedBy("..inventory.grid")
                .layer("mapping")
                .definedBy("..inventory.mapping")
                .layer("read")
                .definedBy("..inventory.read")
                .layer("propose")
                .definedBy("..inventory.propose")
                .layer("reader")
                .definedBy("..inventory.reader")
                .whereLayer("grid")
                .mayNotAccessAnyLayer()
                .whereLayer("mapping")
                .mayOnlyAccessLayers("grid")
                .whereLayer("read")
                .mayOnlyAccessLayers("grid", "mapping")
                .whereLayer("propose")
                .mayOnlyAccessLayers("grid", "mapping", "read")
                .check(INVENTORY);
    }

    @Test
    void readerKnowsNoListOfHeadingsAndDoesNotAskWhoChoseAMeaning() {
        noClasses()
                .that()
                .resideInAnyPackage("..inventory.read", "..inventory.grid")
                .should()
                .accessField(Headings.class, "MACHINE")
                .orShould()
                .accessField(FactNames.class, "BY_KEY")
                .orShould()
                .callMethod(Headings.class, "among", Collection.class, String.class)
                .orShould()
                .callMethod(MappedColumn.class, "heading")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(TableMapping.class, ColumnQuestion.class)
                .check(INVENTORY);
    }
}
