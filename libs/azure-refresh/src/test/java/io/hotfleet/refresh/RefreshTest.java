package io.hotfleet.refresh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.simulator.client.Licensing.KnownMachine;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RefreshTest {
    private static final String ROW = """
            {"dnsFqdn": "%s", "osSku": "Windows Server 2025 Standard", "osVersion": "10.0.26100.6899",
             "status": "Connected"}
            """;

    @Test
    void whatOnlyTheMachineKnowsStays() {
        KnownMachine known =
                known("WEB-1", Map.of("vbs", "running", "cores", 8, "build", "26100.32230", "licence", "enabled"));

        Refresh refresh = Refresh.of(inAzure("web-1.a.example"), List.of(known));

        assertThat(refresh.added()).isEmpty();
        assertThat(refresh.changed().getFirst().facts().json())
                .containsEntry("arc", "connected")
                .containsEntry("licence", "unknown")
                .doesNotContainKeys("vbs", "cores", "build");
    }

    @Test
    void aSecondLookChangesNothing() {
        List<Machine> machines = inAzure("web-1.a.example");
        Map<String, Object> facts = Refresh.of(machines, List.of(known("web-1", Map.of())))
                .changed()
                .getFirst()
                .facts()
                .json();

        assertThat(Refresh.of(machines, List.of(known("web-1", facts))).changed())
                .isEmpty();
    }

    @Test
    void aNameThatFitsTwoMachinesIsNeither() {
        Refresh refresh = Refresh.of(
                inAzure("web-1.a.example", "web-1.b.example"), List.of(known("web-1", Map.of("arc", "connected"))));

        assertThat(refresh.ambiguous()).hasSize(2);
        assertThat(refresh.changed().getFirst().facts().json()).isEqualTo(Map.of("arc", "unknown"));
    }

    private static KnownMachine known(String name, Map<String, Object> facts) {
        return new KnownMachine(name, null, null, facts, null);
    }

    private static List<Machine> inAzure(String... names) {
        byte[] rows = Stream.of(names).map(ROW::formatted).toList().toString().getBytes(UTF_8);
        return FleetReader.read(List.of(new Source("graph.json", () -> new ByteArrayInputStream(rows))))
                .machines();
    }
}
