package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Hosts, sites and racks in fleet files, tables and exports. `~` separates lines.
class PlacementReadingTest {

    private static final String FLEET =
            "servers: [a1, a2]\nclusters: [{name: hv, nodes: 2}]\nneverTogether: [{name: pair, machines: [a1, a2]}]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: [{name: a1, runsOn: HV-1, migrates: false, site: West 1, rack: 7}] | runsOn hv-1 [a1] stay [a1]; site West 1 [a1]; rack 7 [a1]
            VM,Host,OS according to the VMware Tools~a1,10.0.0.9,Win2019 | runsOn 10.0.0.9 [a1]
            Name,PowerState,VMHost~a1,PoweredOn,esx1~a2,PoweredOn,ESX1 | runsOn esx1 [a1, a2]
            [{"Name": "a1", "PowerState": 1, "VMHost": {"Name": "esx1"}}] | runsOn esx1 [a1]
            Name,State,ComputerName,IsClustered~a1,Running,HV-1,True~a2,Running,HV-1,False | runsOn hv-1 [a1, a2] stay [a2]
            [{"Name": "App 1", "GuestName": "a1.example.test", "ComputerName": "HV-2", "State": "Running", "IsClustered": false}, {"Name": "a1", "ComputerName": "HV-1", "State": "Off", "IsClustered": false}, {"Name": "linux", "ComputerName": "HV-1", "State": "Running", "IsClustered": true}] | runsOn hv-2 [a1] stay [a1]
            Cluster,Name,GroupType,OwnerNode~hv,SCVMM a1 Resources,VirtualMachine,hv-2~hv,a2,FileServer,hv-1 | runsOn hv-2 [a1]
            Name,Host,IsClustered~a1,ACME\\HV-2,False | runsOn hv-2 [a1] stay [a1]
            Name,Runs on,Cluster~hv-1,Physical,hv~hv-2,,hv~a1,HV,~a2,Azure, | runsOn hv [a1]
            """)
    void placementsAreReadWithoutAQuestion(String file, String expected) {
        Fleet fleet = read(file);

        assertThat(placements(fleet)).isEqualTo(expected);
        assertThat(proposed(fleet)).isEmpty();
        assertThat(fleet.machines()).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Host~a1,big1~a2,big1            | runsOn big1 [a1, a2]
            Name,Site,Rack~a1,North,R1~a2,West,R1 | site North [a1]; site West [a2]; rack North R1 [a1]; rack West R1 [a2]
            Name,Site~a1,North~a2,North~b1,West  | ''
            Name,Host~b1,big1~c2,big1            | ''
            Name,Host~a1,10.0.0.1~a2,10.0.0.2    | ''
            """)
    void otherColumnsAreProposedIfTheyCouldAffectAService(String table, String expected) {
        Fleet answered = read(table, proposed(read(table)));

        assertThat(placements(read(table))).isEmpty();
        assertThat(placements(answered)).isEqualTo(expected);
        assertThat(proposed(answered)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: [{name: a1, runsOn: hv1}]                   | did you mean hv
            servers: [{name: a1, runsOn: hv, migrates: false}]   | not the cluster hv: a1
            failsTogether: [{name: x, machines: [a1], host: a1}] | on which it runs itself: a1
            Name,Host~a1,a2~a2,a1                                | on which it runs itself: a2
            Name,Host~a1,a2~a2,hv-1 or hv-2                      | stays unknown: a2
            policy: {allowOutages: [pari, domain-controllers]}   | names pari
            """)
    void doubtfulPlacementsAreReported(String file, String warning) {
        assertThat(read(file).conflicts()).anyMatch(line -> line.contains(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: [{name: a1, runsOn: a2}, {name: a2, runsOn: a1}] | run on itself
            servers: [{name: hv-1, runsOn: hv}]                       | run on itself
            servers: [{name: a1, migrates: false}]                    | needs runsOn
            """)
    void contradictionsInAFleetFileAreRefused(String file, String error) {
        assertThatThrownBy(() -> read(file)).hasMessageContaining(error);
    }

    @Test
    void schemaKnowsTheFields() {
        assertThat(FleetSchema.load().complaints("servers: [{name: a, runsOn: b, migrates: false, site: x, rack: 7}]"))
                .isEmpty();
    }

    private static Fleet read(String file, String... choices) {
        return FleetReader.read(
                List.of(
                        Sources.text("fleet.yaml", FLEET),
                        Sources.text("more.txt", file.replace('~', '\n')).with(List.of(choices))),
                true,
                Sources.IMAGES);
    }

    private static String[] proposed(Fleet fleet) {
        return TableFindings.of(fleet.statedPolicy().tables()).questions().stream()
                .flatMap(question -> question.proposed().stream())
                .toArray(String[]::new);
    }

    private static String placements(Fleet fleet) {
        return fleet.policy().allPlacements().stream()
                .map(one -> one.kind().field() + " " + one.name() + " " + one.machines()
                        + (one.staying().isEmpty() ? "" : " stay " + one.staying()))
                .collect(Collectors.joining("; "));
    }
}
