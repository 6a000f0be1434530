package io.hotfleet.inventory.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Things that are different stay apart, although they would get the same name.
class IdentityTest {
    private static final String POOLS = """
            Name,OS,Label
            alder,Windows Server 2019,Shop A+
            elm,Windows Server 2019,Shop A+
            birch,Windows Server 2019,Shop A-
            cedar,Windows Server 2019,Shop A-
            """;

    @ParameterizedTest
    @ValueSource(strings = {"pool=Label", "neverTogether=Label"})
    void labelsThatDifferInPunctuationAreTwoGroups(String column) {
        assertThat(read(POOLS, column).groups())
                .map(MachineGroup::machines)
                .containsExactlyInAnyOrder(List.of("alder", "elm"), List.of("birch", "cedar"));
    }

    @Test
    void applicationsThatDifferInPunctuationAreTwoProposals() {
        String table = POOLS.replace("Label", "Label,Role").replaceAll("(?m)([+-])$", "$1,web");

        assertThat(read(table, "application=Label").groups())
                .map(MachineGroup::machines)
                .containsExactlyInAnyOrder(List.of("alder", "elm"), List.of("birch", "cedar"));
    }

    @Test
    void aFurtherSimilarPoolRenamesNoneOfThem() {
        String more = POOLS + "ash,Windows Server 2019,Shop A*\naspen,Windows Server 2019,Shop A*\n";

        assertThat(read(more, "pool=Label").groups())
                .hasSize(3)
                .containsAll(read(POOLS, "pool=Label").groups());
    }

    @Test
    void aPoolWithoutARivalKeepsItsName() {
        assertThat(read(POOLS.replace("A-", "B"), "pool=Label").groups())
                .map(MachineGroup::name)
                .containsExactlyInAnyOrder("pool.Shop-A-", "pool.Shop-B");
    }

    @Test
    void partnersWhoseLabelIsSpelledInTwoWaysStayTogether() {
        String table = "Name,OS,Label\nalder,Windows Server 2019,SQL AG\nelm,Windows Server 2019,SQL-AG\n";

        assertThat(read(table, "neverTogether=Label").groups())
                .singleElement()
                .satisfies(group -> assertThat(group.machines()).containsExactlyInAnyOrder("alder", "elm"));
    }

    @Test
    void oneNameInTwoDomainsIsTwoServersAndOtherNamesStayShort() {
        Fleet fleet = read("""
                Server,Domain,OS
                dc01,corp.example,Windows Server 2022 Standard
                dc02,corp.example,Windows Server 2022 Standard
                dc01,plant.example,Windows Server 2022 Standard
                dc02,plant.example,Windows Server 2022 Standard
                kel-app01,corp.example,Windows Server 2022 Standard
                """);

        assertThat(fleet.machines())
                .map(Machine::name)
                .containsExactly(
                        "dc01.corp.example",
                        "dc02.corp.example",
                        "dc01.plant.example",
                        "dc02.plant.example",
                        "kel-app01");
        assertThat(fleet.diagnostics()).noneMatch(warning -> warning.code() == DiagnosticCode.ROW_REPEATED);
    }

    @Test
    void theDomainsMayBeInTwoFiles() {
        Fleet fleet = FleetReader.read(List.of(
                Sources.text("corp.csv", "Server,Domain,OS\nfs01,corp.example,Win2019\n"),
                Sources.text("plant.csv", "Server,Domain,OS\nFS01,plant.example,Win2016\n")));

        assertThat(fleet.machines())
                .map(machine -> machine.name() + " " + machine.facts().product())
                .containsExactly("fs01.corp.example windows-server-2019", "FS01.plant.example windows-server-2016");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "CORP", "PLANT", "Corp.Example."})
    void anEmptyCellOrANetbiosNameIsNoDifference(String cell) {
        String table = "Server,Domain,OS\nfs01,corp.example,Win2019\nfs01," + cell + ",Win2019\n";

        assertThat(read(table, "domain=Domain").machines()).map(Machine::name).containsExactly("fs01");
    }

    @Test
    void aNamesakeThatIsLeftOutDoesNotTakeTheOtherWithIt() {
        String table = "Server,Domain,OS\nfs01,corp.example,Win2019\nfs01,plant.example,Ubuntu 24.04\n";

        assertThat(read(table).machines()).map(Machine::name).containsExactly("fs01.corp.example");
        assertThat(read(table.replace("Ubuntu 24.04", "Win2019"), "leaveOut=machine=fs01.plant.example")
                        .machines())
                .map(Machine::name)
                .containsExactly("fs01.corp.example");
    }

    private static Fleet read(String table, String... columns) {
        return FleetReader.read(List.of(Sources.text("t.csv", table).with(List.of(columns))));
    }
}
