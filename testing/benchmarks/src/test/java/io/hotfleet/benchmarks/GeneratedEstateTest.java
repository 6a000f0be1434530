package io.hotfleet.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratedEstateTest {
    @ParameterizedTest
    @ValueSource(ints = {GeneratedEstate.MACHINES_MIN, 51, 3_000})
    void everySeedGivesExactlyThatManyMachines(int machines) {
        for (int seed = 0; seed < 20; seed++) {
            assertThat(GeneratedEstate.of(machines, seed).machines())
                    .hasSize(machines)
                    .doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {GeneratedEstate.MACHINES_MIN, 450, 3_000})
    void virtualEstateHasTwoFifthsOfItsMachinesOnEachKindOfHost(int machines) throws IOException {
        GeneratedEstate estate = GeneratedEstate.virtual(machines, 1);
        JsonNode file = new JsonMapper().readTree(estate.json());
        List<String> standAlone = file.get("servers").findValuesAsText("name");

        Map<Boolean, Integer> guests = new HashMap<>();
        for (JsonNode entry : file.get("failsTogether")) {
            guests.merge(
                    standAlone.contains(entry.get("host").asText()),
                    entry.get("machines").size(),
                    Integer::sum);
        }

        assertThat(estate.machines()).hasSize(machines).doesNotHaveDuplicates();
        assertThat(guests.values()).containsExactly(machines * 2 / 5, machines * 2 / 5);
    }

    @Test
    void seedDecidesTheFile() {
        assertThat(GeneratedEstate.of(200, 1).json())
                .isEqualTo(GeneratedEstate.of(200, 1).json())
                .isNotEqualTo(GeneratedEstate.of(200, 2).json());
    }

    @Test
    void estateHasSeveralProductsRolesSchedulesAndRelatedMachines() throws IOException {
        JsonNode file = new JsonMapper().readTree(GeneratedEstate.of(2_000, 1).json());

        assertThat(Set.copyOf(file.findValuesAsText("product"))).hasSize(5);
        assertThat(Set.copyOf(file.findValuesAsText("window"))).hasSize(4);
        assertThat(Set.copyOf(file.findValues("roles"))).hasSizeGreaterThan(20);
        assertThat(file.get("neverTogether")).hasSize(2);
        assertThat(file.get("order")).isNotEmpty();
        assertThat(file.findValues("witnessHost")).isNotEmpty();
    }
}
