package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.merge.OmittedFacts;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A mapped column changes no machine of an export, and a stored fleet keeps the machines of its plain table.
class MappedExportsTest {

    private static final String VINFO = """
            VM,Template,DNS Name,OS according to the VMware Tools,Slot,Team
            App1,False,a1.example.test,Win2019,Sat 22:00-04:00,blue
            Gold,True,gold.example.test,Win2019,Sat 22:00-04:00,blue
            """;
    private static final String VINFO_SECOND = "App2,False,a2.example.test,Win2019,Sat 22:00-04:00,blue\n";
    private static final String ACCOUNTS = """
            Name,DNSHostName,Enabled,OperatingSystem,Slot,Team
            a1,a1.example.test,True,Windows Server 2019 Standard,Sat 22:00-04:00,blue
            a2,a2.example.test,False,Windows Server 2019 Standard,Sat 22:00-04:00,blue
            """;
    private static final List<String> PLAIN_NAMES = List.of("a1.example.test", "gold.example.test");

    @ParameterizedTest
    @ValueSource(strings = {"window=Slot", "ring=Team", "cluster=Team"})
    void anExportBecomesAPlainTableOnlyOnRequest(String mapping) {
        Source rings = Setups.source("fleet.yaml", "policy: {rings: [{name: blue, share: 100%}]}");
        String plain = "keep=table=" + mapping.substring(mapping.indexOf('=') + 1);

        assertThat(names(FleetReader.read(List.of(rings, table(VINFO + VINFO_SECOND, mapping)))))
                .containsExactly("a1", "a2");
        assertThat(names(FleetReader.read(List.of(rings, table(VINFO, mapping, plain)))))
                .isEqualTo(PLAIN_NAMES);
        assertThat(names(FleetReader.read(List.of(rings, table(ACCOUNTS, mapping, plain)))))
                .containsExactly("a1", "a2");
    }

    @Test
    void aFleetThatRemembersAMappingKeepsItsMachines() {
        Policy live = remembering("window=Slot");
        SetupProposal inConsole = Setups.in("UTC")
                .propose(
                        List.of(table(VINFO, "cluster=Team", TableChoices.OPTIONAL)),
                        Setups.context(Optional.of(live)));

        assertThat(names(applied(table(VINFO), live))).isEqualTo(PLAIN_NAMES);
        assertThat(names(applied(table(VINFO).with(inConsole.mappings()), live)))
                .isEqualTo(PLAIN_NAMES);
    }

    @ParameterizedTest
    @ValueSource(strings = {VINFO, ACCOUNTS})
    void anAnswerKeepsTheMachinesOfTheExport(String export) {
        Fleet proposed = ProposalsTest.accepted(table(export));
        Fleet inConsole = ProposalsTest.accepted(table(export, "window=Slot", TableChoices.OPTIONAL));
        Fleet withOptions = applied(table(export, "window=Slot"), Policy.DEFAULT);

        for (Fleet fleet : List.of(proposed, inConsole, withOptions)) {
            assertThat(names(fleet)).containsExactly("a1");
            assertThat(names(applied(
                            table(export, "window=Slot"), fleet.statedPolicy().ofNewFleet())))
                    .containsExactly("a1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"window=Slot", "cluster=Team"})
    void anAnswerAboutASecondExportKeepsTheMachinesOfTheFirst(String mapping) {
        Policy first = remembering(mapping, "ignore=" + (mapping.endsWith("Slot") ? "Team" : "Slot"));
        Source second = table(ACCOUNTS.replace("Slot,Team", "Agreed,Owner"));
        SetupProposal answered =
                Setups.in("UTC").propose(List.of(second), Setups.context(Optional.of(first)), question -> true);
        Fleet added = applied(second.with(answered.mappings()), first);
        Policy both = first.with(PolicySetting.TABLES, added.statedPolicy().tables());

        assertThat(answered.mappings()).contains("window=Agreed");
        assertThat(names(applied(second, both))).containsExactly("a1");
        SetupProposal again =
                Setups.in("UTC").propose(List.of(table(VINFO)), Setups.context(Optional.of(both)), question -> true);
        assertThat(names(applied(table(VINFO).with(again.mappings()), both))).isEqualTo(PLAIN_NAMES);
        assertThat(names(applied(table(VINFO, mapping), both))).isEqualTo(PLAIN_NAMES);
    }

    @Test
    void labelsGiveWayToComputerNamesOnceTheStateIsAnswered() {
        Source table = table("Name,ComputerName,OS,State\nPayroll server,pay1,Win2019,Live", "state=State");

        assertThat(names(applied(table, Policy.DEFAULT))).containsExactly("pay1");
    }

    @Test
    void aNodeDoesNotRunOnTheActiveNodeOfItsCluster() {
        Source table = table("Name,OS,Cluster,Owner node\nn1,Win2019,c,n1\nn2,Win2019,c,n1\nvm1,Win2019,,n1");

        assertThat(applied(table, Policy.DEFAULT).policy().allPlacements())
                .flatMap(Placement::machines)
                .containsExactly("vm1");
    }

    private static Source table(String text, String... choices) {
        return Setups.source("servers.csv", text, choices);
    }

    private static Fleet applied(Source table, Policy live) {
        return FleetReader.forLiveFleet(
                List.of(table), VendorFiles.shipped(), name -> live, true, OmittedFacts.UNKNOWN);
    }

    private static List<String> names(Fleet fleet) {
        return fleet.machines().stream().map(Machine::name).toList();
    }

    /// A fleet as earlier releases stored it, in which a mapping alone made a plain table of an export.
    private static Policy remembering(String... mappings) {
        Policy policy =
                ProposalsTest.accepted(table(VINFO, mappings)).statedPolicy().ofNewFleet();
        TableChoices tables = policy.tables();
        return policy.with(
                PolicySetting.TABLES, new TableChoices(tables.columns(), tables.leaveOut(), List.of(), tables.rings()));
    }
}
