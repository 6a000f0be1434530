package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The readers and the published schema follow [Fact], so that a new fact needs no code here.
class FactTableTest {
    static List<Fact> facts() {
        return Fact.WRITTEN;
    }

    @ParameterizedTest
    @MethodSource("facts")
    void schemaDescribesTheFactWithItsPassingValue(Fact fact) throws IOException {
        try (InputStream schema = getClass().getResourceAsStream("/schema/fleet.schema.json")) {
            ObjectMapper json = new ObjectMapper();
            JsonNode property = json.readTree(schema).at("/$defs/facts/properties/" + fact.json());

            assertThat(property.isObject())
                    .as("fleet.schema.json describes " + fact.json())
                    .isTrue();
            assertThat(property.path("enum").valueStream().map(JsonNode::asText).toList())
                    .containsAll(fact.accepted());
            assertThat(json.treeToValue(property.get("default"), Object.class))
                    .isEqualTo(fact.passing() == null ? null : fact.toJson(fact.passing()));
        }
    }

    @Test
    void everyAcceptedValueIsReadFromFleetFilesAndTables() {
        for (Fact fact : Fact.WRITTEN) {
            for (String value : fact.accepted()) {
                Fleet yaml = Sources.read("servers: [{name: a, %s: %s}]".formatted(fact.json(), value));
                Fleet csv =
                        FleetReader.read(List.of(Sources.text("t.csv", "name;%s\na;%s".formatted(fact.json(), value))));

                assertThat(yaml.machines().getFirst().facts().value(fact)).isEqualTo(value);
                assertThat(csv.machines().getFirst().facts().value(fact)).isEqualTo(value);
            }
        }
    }

    @Test
    void equalRowsShareTheirFactsAndWindow() {
        String cells = ";running;dns wsus;saturday 22:00 6 UTC\n";
        List<Machine> machines = FleetReader.read(
                        List.of(Sources.text("t.csv", "name;vbs;roles;window\na" + cells + "b" + cells)))
                .machines();

        assertThat(machines.getLast().facts()).isSameAs(machines.getFirst().facts());
        assertThat(machines.getLast().window()).isSameAs(machines.getFirst().window());
    }

    @Test
    void imageListDecidesWhetherAnImageIsListed() {
        List<Source> export = List.of(Sources.aCase("c15-azure-vms.json"));

        assertThat(FleetReader.read(export, true, Sources.IMAGES).machines())
                .anyMatch(machine -> machine.facts().is(Fact.IMAGE, "listed"));
        assertThat(FleetReader.read(export, true, new ImageList(List.of())).machines())
                .allMatch(machine -> machine.facts().is(Fact.IMAGE, "other"));
    }
}
