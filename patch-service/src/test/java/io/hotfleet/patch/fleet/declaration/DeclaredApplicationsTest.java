package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.apply.ApplyText;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.registry.ApplicationChange;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.unit.Unit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A machine's application and needs follow the rules of every other value of a live fleet.
class DeclaredApplicationsTest {
    private static final String ERP = """
            zone: UTC
            defaults: {window: saturday 22:00 6h}
            servers:
              - {name: erp-db, application: erp}
              - {name: erp-app, application: erp, needs: [erp-db]}
              - {name: erp-web, application: erp, needs: [erp-app]}
              - files
            """;

    private final FilesInMemory live = new FilesInMemory();

    @BeforeEach
    void createFleet() {
        live.apply(false, ERP);
    }

    @Test
    void sameFilesAndTheirExportChangeNothing() {
        String export = new FleetExport(live.fleet, live.facts).text();

        assertThat(applications().machinesOf("ERP")).containsExactly("erp-app", "erp-db", "erp-web");
        assertThat(live.apply(true, ERP).changed()).isFalse();
        assertThat(export).contains("application: erp", "needs: [erp-db]");
        assertThat(live.apply(true, export).changes()).isEmpty();
    }

    @Test
    void addedNeedIsShownAndIsNoRisk() {
        ApplyResult result = live.apply(false, ERP.replace("[erp-db]", "[erp-db, files]"));

        assertThat(new ApplyText(null).render(result)).contains("(erp-app): needs erp-db -> erp-db,files");
        assertThat(result.review().risks()).isEmpty();
    }

    @Test
    void deletedLineOrEmptyListLosesAProtection() {
        assertThat(risks(live.apply(false, ERP.replace(", needs: [erp-db]", ""))))
                .singleElement()
                .asString()
                .contains("no longer need erp-db")
                .endsWith("erp-app");
        assertThat(applications().needsOf("erp-app")).isEmpty();
        assertThat(applications().applicationOf("erp-app")).isEqualTo("erp");

        assertThat(risks(live.apply(false, "servers: [{name: erp-web, needs: []}]")))
                .anyMatch(risk -> risk.contains("no longer need erp-app"));
        assertThat(applications().applicationOf("erp-web")).isNull();
        assertThat(applications().applicationOf("erp-db")).isEqualTo("erp");
    }

    @Test
    void tableResetsNothing() {
        assertThat(live.apply(false, "name,product\nerp-app,Win2025\nerp-db,Win2025\n")
                        .changes())
                .noneMatch(change -> "needs".equals(change.field()) || "application".equals(change.field()));
        assertThat(applications().needsOf("erp-app")).containsExactly("erp-db");
    }

    @Test
    void editStaysUntilItIsOverwritten() {
        ApplicationChange.apply(live.fleet, List.of("erp-web"), "shop", List.of("FILES"));

        assertThat(live.apply(false, ERP).review().conflicts())
                .filteredOn(Review.Conflict::kept)
                .map(Review.Conflict::id)
                .containsExactly("application:erp-web", "needs:erp-web");
        assertThat(applications().needsOf("erp-web")).containsExactly("files");

        live.overwriteEdits = List.of("needs:erp-web");
        assertThat(risks(live.apply(false, ERP))).anyMatch(risk -> risk.contains("no longer need files"));
        assertThat(applications().needsOf("erp-web")).containsExactly("erp-app");
        assertThat(applications().applicationOf("erp-web")).isEqualTo("shop");
    }

    @Test
    void unknownNameAndCycleAreRefusedInAnEdit() {
        assertThatThrownBy(() -> ApplicationChange.apply(live.fleet, List.of("files"), null, List.of("erp-bd")))
                .isInstanceOf(InvalidInput.class)
                .hasMessageContaining("did you mean erp-db?");
        assertThatThrownBy(() -> ApplicationChange.apply(live.fleet, List.of("erp-db"), null, List.of("erp-web")))
                .hasMessageContaining("erp-db → erp-web → erp-app → erp-db");
    }

    @Test
    void fileCannotCloseACycleWithAnEdit() {
        ApplicationChange.apply(live.fleet, List.of("files"), null, List.of("erp-web"));

        assertThatThrownBy(() -> live.apply(false, ERP.replace("[erp-db]", "[files]")))
                .hasMessageContaining("erp-app → files → erp-web → erp-app");
    }

    @Test
    void renamedMachineKeepsItsEditsAndTheNeedsForIt() {
        ApplicationChange.apply(live.fleet, List.of("files"), "share", List.of("erp-db"));
        ApplicationChange.apply(live.fleet, List.of("erp-db"), "databases", null);
        live.renamed = List.of("erp-db=sql-1");

        assertThat(risks(live.apply(true, ERP.replace("erp-db", "sql-1"))))
                .noneMatch(risk -> risk.contains("need") || risk.contains("interrupted"));
        assertThat(applications().needsOf("files")).containsExactly("sql-1");
        assertThat(applications().needsOf("erp-app")).containsExactly("sql-1");
        assertThat(applications().machinesOf("databases")).containsExactly("sql-1");
    }

    @Test
    void prunedMachineLeavesTheNeedsOfOthers() {
        ApplicationChange.apply(live.fleet, List.of("erp-db"), null, List.of("files"));

        ApplyResult result = live.apply(true, ERP.replace("  - files\n", ""));

        assertThat(risks(result)).anyMatch(risk -> risk.contains("files leaves the fleet") && risk.endsWith("erp-db"));
        assertThat(live.policy().allApplications().toString()).doesNotContain("files");
    }

    @Test
    void retiredMachineBlocksNeitherFilesNorEditsNorTheExport() {
        new MachineRemoval(live.fleet).remove("erp-db");

        assertThat(applications().needsOf("erp-app")).isEmpty();
        assertThat(applications().machinesOf("erp")).containsExactly("erp-app", "erp-web");
        assertThat(live.apply(false, ERP).review().risks()).isEmpty();
        ApplicationChange.apply(live.fleet, List.of("erp-app"), "crm", null);
        assertThat(new FleetExport(live.fleet, live.facts).text()).doesNotContain("erp-db");
    }

    @Test
    void machineThatLeavesAHeldApplicationIsARisk() {
        new Holds(live.fleet).place(hold("erp"));

        assertThat(risks(live.apply(false, ERP.replace("erp-web, application: erp", "erp-web, application: shop"))))
                .singleElement()
                .asString()
                .contains("close")
                .endsWith("erp-web");
    }

    @Test
    void holdOfAnApplicationLetsTheOtherNodesOfItsClusterGoOn() {
        live.apply(false, ERP + "clusters: [{name: sql, nodes: [{name: sql-1, application: bi}, sql-2]}]");
        Unit cluster = live.fleet.model().topology().clusters().findAny().orElseThrow();
        Restraints restraints = new Restraints(List.of(hold("BI")), Map.of(), Set.of(), Map.of());

        assertThat(cluster.members())
                .filteredOn(
                        node -> restraints.hold(cluster, node, live.policy()).isPresent())
                .map(Member::name)
                .containsExactly("sql-1");
    }

    private static FleetHold hold(String application) {
        return new FleetHold("close", null, null, null, "audit", FilesInMemory.NOW, null).ofApplication(application);
    }

    private Applications applications() {
        return live.fleet.model().topology().applications();
    }

    private static List<String> risks(ApplyResult result) {
        return result.review().risks().stream().map(FleetProblem.Text::text).toList();
    }
}
