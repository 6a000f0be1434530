package io.hotfleet.inventory;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.FactNames;
import io.hotfleet.inventory.mapping.MappedColumn;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A table is read as its mapping says. Only `propose` looks at headings and guesses.
@Tag("thorough")
class TablePackagesTest {
    private static final JavaClasses INVENTORY = new ClassFileImporter().importPath("target/classes");
    private static final List<String> ORDER = List.of("grid", "mapping", "read", "propose", "reader");

    @Test
    void eachPackageUsesOnlyEarlierOnes() {
        for (int i = 0; i < ORDER.size() - 1; i++) {
            noClasses()
                    .that()
                    .resideInAPackage(from(i)[0])
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(from(i + 1))
                    .check(INVENTORY);
        }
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

    private static String[] from(int first) {
        return ORDER.stream()
                .skip(first)
                .map(name -> "io.hotfleet.inventory." + name)
                .toArray(String[]::new);
    }
}
