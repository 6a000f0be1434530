package io.hotfleet.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What `apply` sends for a cluster. patch-service keeps the stored value of an absent field.
class DeclaredClusterTest {
    @Test
    void omittedQuorumSettingsDoNotReplaceTheStoredOnes() {
        JsonNode body = declared("{name: c, nodes: 2}");

        assertThat(body.has("storageSpacesDirect")).isFalse();
        assertThat(body.has("dynamicQuorum")).isFalse();
        assertThat(body.has("withoutVote")).isFalse();
        assertThat(body.has("witness")).isFalse();
    }

    @Test
    void statedDefaultsReplaceTheStoredOnes() {
        JsonNode body = declared("{name: c, nodes: 2, storageSpacesDirect: false, dynamicQuorum: true}");

        assertThat(body.path("storageSpacesDirect").asText()).isEqualTo("false");
        assertThat(body.path("dynamicQuorum").asText()).isEqualTo("true");
    }

    @Test
    void aShareOutsideTheFleetIsAKnownPlace() {
        assertThat(declared("{name: c, nodes: 2, witness: file-share, witnessHost: nas}")
                        .path("witnessHost")
                        .asText())
                .isEqualTo("nas");
    }

    private static JsonNode declared(String cluster) {
        byte[] yaml = "clusters: [%s]".formatted(cluster).getBytes(StandardCharsets.UTF_8);
        Fleet fleet = FleetReader.read(List.of(new Source("fleet.yaml", () -> new ByteArrayInputStream(yaml))));
        return new ObjectMapper()
                .valueToTree(Declaration.StatedCluster.of(
                        fleet.clusters().getFirst(), fleet.provenance().stated()));
    }
}
