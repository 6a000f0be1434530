package io.hotfleet.cli.wave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.assessment.InventoryView;
import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.ArmDouble;
import io.hotfleet.azure.InventoryQuery;
import io.hotfleet.azure.SubscriptionDouble;
import io.hotfleet.azure.Subscriptions;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// From a fleet file and Azure's rows to the waves. No resource has the name of its host.
class FleetFileWavesTest {
    private static final String FLEET = """
            fleet: contoso
            clusters:
              - {name: sql, nodes: 2, witness: file-share, witnessHost: dc-1, availabilityGroups: [sales]}
              - {name: hv, nodes: 2, witness: file-share, witnessHost: sql-1, storageSpacesDirect: true}
            servers:
              - name: dc-[1-2]
            neverTogether:
              - {name: dcs, kind: domain-controllers, machines: [dc-1, dc-2]}
            """;

    @AutoClose
    private final ArmDouble azure = new ArmDouble();

    @AutoClose
    private final ArmClient arm = azure.client();

    private final SubscriptionDouble subscription = new SubscriptionDouble(azure);

    @TempDir
    private Path folder;

    @BeforeEach
    void addMachines() {
        Stream.of("sql-1", "sql-2", "hv-1", "hv-2", "dc-1", "dc-2")
                .forEach(host -> subscription.addMachine("i-" + host, host));
    }

    @Test
    void witnessHostsAndGroupsAreKeptApart() throws IOException {
        Topology topology = topology(false);
        Map<String, Integer> waves = waves(topology);

        assertThat(topology.groups())
                .extracting(group -> String.join(" ", group))
                .contains("dc-1 sql-1 sql-2", "hv-1 hv-2 sql-1", "dc-1 dc-2");
        assertThat(waves).hasSize(6);
        assertThat(topology.groups())
                .allSatisfy(group -> assertThat(group).extracting(waves::get).doesNotHaveDuplicates());
    }

    @Test
    void aWitnessHostThatIsNotFoundInAzureStopsThePlanUnlessPartialGroupsAreAllowed() throws IOException {
        subscription.removeMachine("i-dc-1");

        assertThatThrownBy(() -> topology(false)).hasMessageContaining("dc-1 (cluster sql and its witness host)");
        assertThat(waves(topology(true))).hasSize(5);
    }

    @Test
    void anAutomaticallyPatchedWitnessHostStopsThePlan() {
        subscription.removeMachine("i-dc-1");
        subscription.addVirtualMachine("vm-7", "dc-1", "AutomaticByPlatform", false);

        assertThatThrownBy(() -> waves(topology(false))).hasMessageContainingAll("patched automatically", "dc-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storageSpacesDirect: true", "dynamicQuorum: false"})
    void aClusterThatCannotSurviveARestartGetsNoWave(String setting) throws IOException {
        String fleet = "fleet: contoso\nclusters: [{name: hv, nodes: 2, witness: none, %s}]".formatted(setting);

        assertThatThrownBy(() -> waves(topology(fleet, false))).hasMessageContaining("offline: hv-1, hv-2");
        assertThat(waves(topology(fleet, true))).containsOnlyKeys("sql-1", "sql-2", "dc-1", "dc-2");
    }

    @Test
    void hostsShareNoWaveWithTheirGuestsOrWithTheHostsOfTheirPartners() throws IOException {
        Map<String, Integer> waves = waves(topology("""
                servers: [hv-1, hv-2, sql-1, {name: "dc-[1-2]", roles: [domain-controller]}]
                failsTogether:
                  - {name: a, host: hv-1, machines: [dc-1, sql-1]}
                  - {name: b, host: hv-2, machines: [dc-2]}
                """, false));

        assertThat(List.of("hv-1", "hv-2", "dc-1", "dc-2"))
                .extracting(waves::get)
                .containsExactlyInAnyOrder(1, 2, 3, 4);
        assertThat(waves.get("sql-1")).isNotEqualTo(waves.get("hv-1"));
    }

    @Test
    void aControllerOfAnotherDomainDoesNotFreeAHostAndStillGetsItsOwnWave() throws IOException {
        Map<String, Integer> waves = waves(topology("""
                servers:
                  - {name: "hv-[1-2]", roles: [hyper-v]}
                  - {name: "dc-[1-2]", roles: [domain-controller], domain: corp.example, runsOn: hv-1}
                  - {name: sql-1, roles: [domain-controller], domain: shop.example, runsOn: hv-2}
                """, false));

        assertThat(waves).doesNotContainKey("hv-1").containsKey("hv-2");
        assertThat(List.of("dc-1", "dc-2", "sql-1")).extracting(waves::get).doesNotHaveDuplicates();
    }

    @Test
    void hostOfAllControllersGetsAWaveOnlyIfTheyMayStop() throws IOException {
        String fleet = """
                servers: [{name: "hv-[1-2]", roles: [hyper-v]}, {name: "dc-[1-2]", roles: [domain-controller]}]
                failsTogether: [{name: a, host: hv-1, machines: [dc-1, dc-2]}]
                """;
        Topology held = topology(fleet, false);

        assertThat(waves(held)).doesNotContainKey("hv-1");
        assertThat(held.warnings()).anyMatch(warning -> warning.endsWith("policy.allowOutages: hv-1"));
        assertThat(waves(topology(fleet + "policy: {allowOutages: [domain-controllers]}", false)))
                .containsKey("hv-1");
    }

    @ParameterizedTest
    @CsvSource({"2, , 3", "50%, , 2", "100%, 4, 3", "1, , 6"})
    void aWaveTakesAsManyMembersOfAFarmAsItsLimitsAllow(String most, String least, int count) throws IOException {
        IntStream.rangeClosed(1, 6).forEach(number -> subscription.addMachine("i-web-" + number, "web-" + number));
        Map<String, Integer> waves = waves(topology("""
                servers: [{name: "web-[1-6]"}]
                neverTogether: [{name: web, machines: ["web-[1-6]"], maxUnavailable: %s, minAvailable: %s}]
                """.formatted(most, least == null ? 0 : least), false));

        waves.keySet().removeIf(name -> !name.startsWith("web"));
        assertThat(waves.values().stream().collect(Collectors.groupingBy(wave -> wave, Collectors.counting())))
                .hasSize(count)
                .allSatisfy((wave, members) -> assertThat(members).isEqualTo(6 / count));
    }

    @Test
    void aHostCountsWithTheMembersOfAFarmThatItCarries() throws IOException {
        IntStream.rangeClosed(1, 6).forEach(number -> subscription.addMachine("i-web-" + number, "web-" + number));
        Map<String, Integer> waves = waves(topology("""
                servers:
                  - {name: "hv-[1-2]"}
                  - {name: "web-[1-3]", runsOn: hv-1}
                  - {name: web-4, runsOn: hv-2}
                  - {name: "web-[5-6]"}
                neverTogether: [{name: web, machines: ["web-[1-6]"], maxUnavailable: 2}]
                """, false));

        waves.keySet().removeIf(name -> !name.startsWith("web") && !name.startsWith("hv"));
        int crowded = waves.remove("hv-1");
        assertThat(waves).doesNotContainValue(crowded);
        assertThat(waves.get("hv-2")).isNotEqualTo(waves.get("web-4"));
        assertThat(waves.values().stream().collect(Collectors.groupingBy(wave -> wave, Collectors.counting())))
                .allSatisfy((wave, machines) -> assertThat(machines).isLessThanOrEqualTo(2));
    }

    private Topology topology(boolean partly) throws IOException {
        return topology(FLEET, partly);
    }

    private Topology topology(String fleet, boolean partly) throws IOException {
        Subscriptions all = Subscriptions.of(arm, List.of());
        Path rows = folder.resolve("machines.json");
        all.export(InventoryQuery.MACHINES, rows);
        List<Source> files = List.of(Source.of(rows), Source.of(Files.writeString(folder.resolve("f.yaml"), fleet)));
        Topology topology = new Topology(
                Responses.read(
                        new JsonMapper().valueToTree(new Assessments(VendorFiles.shipped()).inventory(files, true)),
                        InventoryView.class),
                partly);
        topology.addGroupsOfAzure(all);
        return topology;
    }

    private static Map<String, Integer> waves(Topology topology) {
        JsonNode plan = new WavePlan(
                        topology, new Timetable(4, LocalTime.of(22, 0), 24, "UTC", LocalDate.of(2027, 1, 1)))
                .files()
                .get("waves.json");
        return plan.path("machines")
                .valueStream()
                .collect(Collectors.toMap(machine -> machine.path("name").asText(), machine -> machine.path("wave")
                        .asInt()));
    }
}
