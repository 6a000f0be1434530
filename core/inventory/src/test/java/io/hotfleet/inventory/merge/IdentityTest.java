package io.hotfleet.inventory.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @CsvSource({
        "IP,10.0.0.1,10.0.1.1",
        "Runs on,esx1,esx2",
        "Dominio,corp.example,plant.example",
        "IP,2001:db8::1,2001:db8::2"
    })
    void rowsThatMayBeTwoServersAreNeverMergedSilently(String heading, String first, String second) {
        String table = "Name,OS,%s\nfs01,Win2019,%s\nFS01,Win2019,%s\n".formatted(heading, first, second);

        assertThat(read(table).diagnostics())
                .filteredOn(warning -> warning.code() == DiagnosticCode.ROWS_MERGED)
                .singleElement()
                .satisfies(warning -> assertThat(warning.message()).contains("t.csv:3", heading, first, second));
        assertThatThrownBy(() -> strictly(table, "leaveOut=auto"))
                .hasMessageContainingAll("FS01 is also in t.csv:2", "--column ignore=");
        assertThat(strictly(table, "leaveOut=auto", "ignore=" + heading).machines())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "IP,10.0.0.1,''",
        "IP,10.0.0.1,169.254.3.4",
        "IP,10.0.0.1 10.0.1.1,10.0.1.1",
        "Runs on,esx1,ESX1.corp.example",
        "Runs on,esx1,n/a",
        "Dominio,corp.example,''"
    })
    void cellsThatDoNotContradictEachOtherLeaveACopy(String heading, String first, String second) {
        String table = "Name,OS,%s\nfs01,Win2019,%s\nfs01,Win2019,%s\n".formatted(heading, first, second);

        assertThat(strictly(table, "leaveOut=auto").diagnostics())
                .noneMatch(warning -> warning.code() == DiagnosticCode.ROWS_MERGED);
    }

    @Test
    void anEmptyFirstCellHidesNoLaterDifference() {
        String table = "Name,OS,IP\nfs01,Win2019,\nfs01,Win2019,10.0.0.1\nfs01,Win2019,10.0.1.1\n";

        assertThatThrownBy(() -> strictly(table, "leaveOut=auto")).hasMessageContaining("10.0.1.1");
    }

    @Test
    void twoRunningGuestsOfOneNameAreDoubtfulButASwitchedOffCloneIsNot() {
        String export = """
                VM,Powerstate,Host,OS according to the VMware Tools
                fs01,poweredOn,esx1,Microsoft Windows Server 2019 (64-bit)
                fs01,poweredOn,esx2,Microsoft Windows Server 2019 (64-bit)
                """;

        assertThatThrownBy(() -> strictly(export)).hasMessageContainingAll("esx1", "esx2", "two servers");
        assertThat(strictly(export.replace("On,esx2", "Off,esx2")).machines()).hasSize(1);
    }

    @Test
    void aLaterTableWithAnotherAddressGetsAWarningButOneWithAnotherHostDoesNot() {
        Function<String, Fleet> later = row -> FleetReader.read(List.of(
                Sources.text("north.csv", "Name,OS,IP,Runs on\nfs01,Win2019,10.0.0.1,esx1\n"),
                Sources.text("south.csv", "Name,OS,IP,Runs on\nfs01,Win2019," + row + "\n")));

        assertThat(later.apply("10.0.1.1,esx1").diagnostics())
                .map(Diagnostic::code)
                .contains(DiagnosticCode.ROWS_MERGED);
        assertThat(later.apply("10.0.0.1,esx2").diagnostics())
                .map(Diagnostic::code)
                .doesNotContain(DiagnosticCode.ROWS_MERGED);
    }

    private static Fleet strictly(String table, String... columns) {
        return FleetReader.read(List.of(Sources.text("t.csv", table).with(List.of(columns))), true, Sources.IMAGES);
    }
}
