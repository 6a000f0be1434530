package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who of a cluster votes, and who takes roles.
class VoteCasesTest {
    private static Fleet read(String second, String quorum) {
        String rows = """
                [{'Name': 'N1', 'State': 'Up', 'NodeWeight': 1, 'Cluster': 'C'}, {'Name': 'N2', %s, 'Cluster': 'C'},
                 {'Cluster': 'C', 'QuorumResource': {'Name': 'Cloudzeuge', 'State': %s}, 'QuorumType': 1}]""";
        return FleetReader.read(
                List.of(Sources.text("c.json", rows.formatted(second, quorum).replace('\'', '"'))));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'State': 'Up', 'NodeWeight': 1      | false | false
            'State': 0, 'NodeWeight': 0         | false | true
            'NodeWeight': 0                     | false | true
            'State': 'Down', 'NodeWeight': 1    | true  | false
            'State': 2, 'NodeWeight': 1         | true  | true
            'State': 'Joining', 'NodeWeight': 1 | true  | true
            """)
    void stateAndWeightCount(String node, boolean down, boolean voteless) {
        Cluster cluster = read(node, "2").clusters().getFirst();

        assertThat(cluster.down()).hasSize(down ? 1 : 0);
        assertThat(cluster.withoutVote()).hasSize(voteless ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"2, cloud", "'Online', cloud", "4, none", "'Failed', none", "'Offline', none"})
    void aWitnessThatIsNotOnlineIsNone(String state, String witness) {
        assertThat(read("'NodeWeight': 1", state).clusters().getFirst().witness())
                .isEqualTo(witness);
    }
}
