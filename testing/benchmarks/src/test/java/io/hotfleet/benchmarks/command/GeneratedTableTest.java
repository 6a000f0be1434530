package io.hotfleet.benchmarks.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.io.ByteArrayInputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratedTableTest {

    @ParameterizedTest
    @ValueSource(ints = {16, 17, 300})
    void everyRowIsAServerAndNoQuestionIsOpen(int servers) {
        GeneratedTable table = new GeneratedTable(servers);

        Fleet fleet = FleetReader.read(
                List.of(source("fleet.yaml", table.fleetFile("table")), source("servers.csv", table.csv())),
                true,
                VendorFiles.shipped().images());

        assertThat(fleet.machines()).hasSize(servers);
        assertThat(fleet.clusters()).isNotEmpty();
        assertThat(fleet.policy().allPlacements()).isNotEmpty();
        assertThat(fleet.policy().allApplications()).hasSizeGreaterThan(2);
        assertThat(fleet.provenance().proposedGroups()).isNotEmpty().noneMatch(group -> group.lacksAnswer());
        assertThat(TableFindings.of(fleet.statedPolicy().tables()).questions()).isEmpty();
    }

    private static Source source(String name, String text) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(UTF_8)));
    }
}
