package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The columns "Application" and "Depends on" of a table.
class DependsOnTest {
    private static final String TABLE = """
            Name,OS,Application,Cluster,Depends on,Patch group,Window
            sql1,Windows Server 2022 Standard,Shared SQL,SQLCL,,Wave 2,Sun 22:00-04:00
            sql2,Windows Server 2022 Standard,Shared SQL,SQLCL,none,Wave 2,Sun 22:00-04:00
            files,Windows Server 2022 Standard,,,-,Wave 2,Sun 22:00-04:00
            app,Windows Server 2025,ERP,,"sqlcl; FILES",Wave 1,Sat 22:00-04:00
            web,Windows Server 2025,erp,,app (port 443),Wave 1,Sat 22:00-04:00
            """;

    @ParameterizedTest
    @ValueSource(strings = {"Depends on", "Needs", "Abhängig von", "Dependencies"})
    void needsAreProposedWithTheOrderAsTheOtherAnswer(String heading) {
        Fleet fleet = read(TABLE.replace("Depends on", heading));

        assertThat(TableFindings.of(fleet.statedPolicy().tables()).questions())
                .filteredOn(question -> question.topic() == ColumnQuestion.Topic.ORDER)
                .singleElement()
                .satisfies(question -> {
                    assertThat(question.proposed()).containsExactly("needs=" + heading);
                    assertThat(question.no()).containsExactly("order=" + heading);
                    assertThat(question.words().toString()).contains("which server needs which", "web → app");
                });
        assertThat(applications(fleet).needsOf("app")).isEmpty();
        assertThat(fleet.conflicts()).noneMatch(line -> line.contains("not read: Application"));
    }

    @Test
    void acceptedProposalHoldsAcrossRingsWithoutAWarning() {
        Fleet fleet = Setups.fleet(Setups.accepting(Setups.in("UTC"), Setups.source("servers.csv", TABLE)), TABLE);

        assertThat(applications(fleet).needsOf("app")).containsExactly("files", "SQLCL");
        assertThat(applications(fleet).needsOf("web")).containsExactly("app");
        assertThat(applications(fleet).names()).containsExactly("ERP", "Shared SQL");
        assertThat(applications(fleet).machinesOf("erp")).containsExactly("app", "web");
        assertThat(fleet.policy().orders()).isEmpty();
        assertThat(fleet.conflicts()).noneMatch(line -> line.contains("Depends on") || line.contains("need"));
    }

    @Test
    void savedAnswerOrderKeepsItsMeaning() {
        Fleet fleet = read(TABLE, "order=Depends on");

        assertThat(fleet.policy().orders()).isNotEmpty();
        assertThat(fleet.policy().allApplications())
                .allMatch(entry -> entry.needs().isEmpty());
    }

    @Test
    void nameWithoutItsPrefixMeansAServerOnlyIfNoneIsCalledJustThat() {
        String table =
                "Name,OS,Depends on\nSQL01,Win2022,\nTST-SQL01,Win2022,\nNF-FS01,Win2022,\nAPP01,Win2022,SQL01; FS01\n";

        assertThat(applications(read(table, "needs=Depends on")).needsOf("APP01"))
                .containsExactly("NF-FS01", "SQL01");
    }

    @Test
    void neededByNamesTheDependents() {
        String table = "Name,OS,Needed by\ndb1,Win2022,a; b\ndb2,Win2022,a\na,Win2022,\nb,Win2022,\n";

        Applications read = applications(read(table, "needs=Needed by"));

        assertThat(read.needsOf("a")).containsExactly("db1", "db2");
        assertThat(read.needsOf("b")).containsExactly("db1");
        assertThat(read.needsOf("db1")).isEmpty();
    }

    @Test
    void cycleAndUnknownNameAreIgnoredWithAWarning() {
        String table = "Name,OS,Needs\na,Win2022,b; db\nb,Win2022,a\ndb,Win2022,Oracle RAC\n";

        Fleet fleet = read(table, "needs=Needs");

        assertThat(applications(fleet).machines()).containsExactly("a");
        assertThat(applications(fleet).needsOf("a")).containsExactly("db");
        assertThat(fleet.conflicts())
                .anyMatch(line -> line.contains("form a cycle") && line.endsWith("a, b"))
                .anyMatch(line -> line.contains("Oracle RAC is no machine") && line.endsWith("db"));
    }

    @Test
    void longChainKeepsItsLowestTiers() {
        String table = IntStream.rangeClosed(2, 3_000)
                .mapToObj(i -> "s%d,Win2022,s%d\n".formatted(i, i - 1))
                .collect(Collectors.joining("", "Name,OS,Needs\ns1,Win2022,\n", ""));

        Fleet fleet = read(table, "needs=Needs");

        assertThat(applications(fleet).machines()).hasSize(15).contains("s2", "s16");
        assertThat(fleet.conflicts()).anyMatch(line -> line.contains("more than 16 tiers"));
    }

    @Test
    void fleetFileWinsOverTheTableInEitherOrder() {
        Fleet fleet = FleetReader.read(List.of(
                Setups.source("fleet.yaml", "servers: [{name: web, application: shop, needs: []}]"),
                Setups.source("servers.csv", TABLE, "needs=Depends on")));

        assertThat(applications(fleet).applicationOf("web")).isEqualTo("shop");
        assertThat(applications(fleet).needsOf("web")).isEmpty();
        assertThat(applications(fleet).needsOf("app")).hasSize(2);
    }

    private static Fleet read(String table, String... choices) {
        return FleetReader.read(List.of(Setups.source("servers.csv", table, choices)));
    }

    private static Applications applications(Fleet fleet) {
        return Applications.of(fleet.policy().allApplications());
    }
}
