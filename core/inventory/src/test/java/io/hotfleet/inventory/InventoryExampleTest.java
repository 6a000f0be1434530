package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InventoryExampleTest {
    @Test
    void tellsTheSameFleetAsItsFleetFile() throws IOException {
        Fleet imported = FleetReader.read(inventory());

        Fleet written = FleetReader.read(List.of(Sources.example("inventory.yaml")));
        assertThat(imported)
                .usingRecursiveComparison()
                .ignoringFields("diagnostics", "inputMessages", "provenance", "clusters.states", "groups")
                .withEqualsForType(
                        (Facts one, Facts other) -> withoutMeasurements(one).equals(withoutMeasurements(other)),
                        Facts.class)
                .isEqualTo(written);
        assertThat(imported.groups()).map(MachineGroup::name).containsExactly("names.web");
    }

    @Test
    void saysWhatItLeavesOutAndWhatStaysUnknown() throws IOException {
        Fleet imported = FleetReader.read(inventory());

        assertThat(imported.conflicts())
                .containsExactly(
                        "Excluded because the operating system is not Windows: LNX-01.contoso.example",
                        "computerinfo.json: 12/10/2024 may start with the day or with the month; such dates are ignored,"
                                + " and the order of releases is used",
                        "graph.json:354: WEB-04.contoso.example: Azure is still enrolling the machine"
                                + " (hotpatchEnablementStatus is PendingEvaluation); export it again later");
    }

    @Test
    void tellsTheSameFactsInWhateverOrderTheFilesCome() throws IOException {
        List<Source> reversed = new ArrayList<>(inventory());
        Collections.reverse(reversed);

        Fleet fleet = FleetReader.read(reversed);

        assertThat(fleet.machines())
                .extracting(machine -> machine.name().toUpperCase(Locale.ROOT), Machine::facts, Machine::cluster)
                .containsExactlyInAnyOrderElementsOf(FleetReader.read(inventory()).machines().stream()
                        .map(machine -> tuple(machine.name(), machine.facts(), machine.cluster()))
                        .toList());
    }

    private static List<Source> inventory() throws IOException {
        try (Stream<Path> files = Files.list(Sources.EXAMPLES.resolve("inventory"))) {
            return files.sorted().map(Source::of).toList();
        }
    }

    private static Facts withoutMeasurements(Facts facts) {
        return facts.withKb(null)
                .withInstalled(null)
                .with(Map.of(Fact.ARCHITECTURE, Facts.UNKNOWN, Fact.BUILD, Facts.UNKNOWN));
    }
}
