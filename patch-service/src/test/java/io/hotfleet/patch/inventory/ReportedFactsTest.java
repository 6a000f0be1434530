package io.hotfleet.patch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.renewal.FleetRenewal;
import io.hotfleet.patch.fleet.renewal.RenewalState;
import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.LicensingStub;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The roles, installers and offers that agents report reach the engine and the list of problems.
@QuarkusTest
class ReportedFactsTest extends LiveTest {
    private static final String AUTO = "'failureGate': {'number': 0, 'auto': true}";
    private static final String RINGS =
            "'rings': [{'name': 'pilot', 'sharePercent': 1, 'perRole': 1, 'soakMinutes': 600},"
                    + " {'name': 'broad', 'sharePercent': 100}]";
    private static final String BASELINE = "KB5050009";
    private static final String HARDWARE = "01020304-0506-0708-090A-0B0C0D0E0F10";

    @Inject
    FleetRenewal renewal;

    @Inject
    LiveFleets fleets;

    @Test
    void controllersThatOnlyTheirFactsShowRestartOneAtATime() {
        start("{" + AUTO + "}", "dc-1", "dc-2");
        haveRole("domain-controller", List.of("dc-1", "dc-2"));
        settle(Duration.ofMinutes(1));

        assertThat(fleet.open()).containsExactly("dc-1 " + BASELINE + " restart");
    }

    @Test
    void reportedDomainsDivideTheControllersWhichStillTakeTurns() {
        start("{" + AUTO + "}", "dc-1", "dc-2", "shop-1");
        List<String> roles = List.of("domain-controller");
        haveFacts(Map.of("roles", roles, "domain", "corp.example"), List.of("dc-1", "dc-2"));
        haveFacts(Map.of("roles", roles, "domain", "shop.example"), List.of("shop-1"));
        settle(Duration.ofMinutes(1));

        assertThat(fleet.open()).hasSize(1);
        assertThat(Api.get(fleet.path("/summary")).get("groups").toString())
                .contains("domain-controllers.corp.example")
                .doesNotContain("shop");
    }

    @Test
    void aReportedProductReplacesOnlyAGuessedOne() {
        start("{" + AUTO + "}", "app-1");
        Map<String, String> guessed = Map.of("machine", "vm-1", "product", "windows-server-2016", "kb", "unknown");
        Api.put(fleet.path("/machines"), List.of(guessed)).ok();

        haveFacts(Map.of("product", "windows-server-2025"), List.of("vm-1"));

        assertThat(fleet.machines().findValuesAsText("product")).contains("windows-server-2016");

        haveFacts(Map.of("product", "windows-server-2025", "productGuessed", true), List.of("vm-1"));

        assertThat(fleet.machines().findValuesAsText("product")).hasSize(2).containsOnly("windows-server-2025");
    }

    @Test
    void aHostsGuestsAreShownAndCanBeRecordedOrDismissed() {
        start("{" + AUTO + "}", "dc-1", "dc-2", "hv-1");
        haveRole("domain-controller", List.of("dc-1", "dc-2"));
        Api.put(fleet.path("/machines/hv-1/agent/guests"), """
                {"vms": [{"name": "First DC", "hardwareId": "%s", "running": true, "clustered": false},
                         {"name": "DC-2", "running": true, "clustered": false},
                         {"name": "linux", "running": true, "clustered": false}]}""".formatted(HARDWARE))
                .ok();
        assertThat(Api.get(fleet.path("/machines/hv-1/placement")).findValuesAsText("name"))
                .containsExactly("dc-1", "dc-2");
        assertThat(Api.get(fleet.path("/machines/dc-1/placement")).findValuesAsText("declared"))
                .containsExactly("false");

        Api.post(fleet.path("/machine-edits"), "{\"machines\": [\"dc-1\"], \"placements\": \"RECORD\"}")
                .ok();
        Api.post(fleet.path("/machine-edits"), "{\"machines\": [\"dc-2\"], \"placements\": \"DISMISS\"}")
                .ok();

        JsonNode host = Api.get(fleet.path("/machines/hv-1/placement"));
        assertThat(host.findValuesAsText("name")).containsExactly("dc-1");
        assertThat(host.findValuesAsText("declared")).containsExactly("true");
        assertThat(host.get("otherVms").asInt()).isEqualTo(2);
    }

    @Test
    void oneHostsReportIsDismissedAloneAndStaysSoAfterAnEmptyList() {
        start("{" + AUTO + "}", "dc-1", "hv-1", "hv-2");
        String list =
                "{\"vms\": [{\"name\": \"dc-1\", \"running\": true, \"clustered\": false, \"autoStart\": false}]}";
        Api.put(fleet.path("/machines/hv-1/agent/guests"), list).ok();
        Api.put(fleet.path("/machines/hv-2/agent/guests"), list).ok();

        Api.post(fleet.path("/machine-edits"), """
                {"machines": ["dc-1"], "placements": "DISMISS", "host": "hv-2"}""").ok();
        Api.put(fleet.path("/machines/hv-2/agent/guests"), "{\"vms\": []}").ok();
        assertThat(Api.get(fleet.path("/machines/hv-2/placement"))
                        .get("otherVms")
                        .asInt())
                .isZero();
        Api.put(fleet.path("/machines/hv-2/agent/guests"), list).ok();

        assertThat(Api.get(fleet.path("/machines/dc-1/placement")).findValuesAsText("name"))
                .containsExactly("hv-1");
    }

    @Test
    void aHostMayListAsManyVirtualMachinesAsTheDescriptionAllows() {
        start("{" + AUTO + "}", "hv-1");
        String path = fleet.path("/machines/hv-1/agent/guests");

        Api.put(path, listOf(IntStream.range(0, 2_048).mapToObj(n -> "vm-" + n)))
                .ok();
        assertThat(Api.put(path, listOf(IntStream.range(0, 2_049).mapToObj(n -> "vm-" + n)))
                        .status())
                .isEqualTo(413);

        assertThat(Api.get(fleet.path("/machines/hv-1/placement"))
                        .get("otherVms")
                        .asInt())
                .isEqualTo(2_048);
    }

    @Test
    void anEmptiedHostStillCountsAsAHost() {
        start("{" + AUTO + "}", "dc-1", "dc-2", "hv-1", "hv-2");
        haveRole("domain-controller", List.of("dc-1", "dc-2"));
        Api.put(fleet.path("/machines/hv-2/agent/guests"), listOf(Stream.of("dc-2")))
                .ok();

        Api.put(fleet.path("/machines/hv-2/agent/guests"), listOf(Stream.empty()))
                .ok();
        Api.put(fleet.path("/machines/hv-1/agent/guests"), listOf(Stream.of("dc-1", "dc-2")))
                .ok();
        settle(Duration.ofMinutes(1));

        assertThat(Api.get(fleet.path("/problems")).findValuesAsText("kind")).contains("HOST_HELD");
    }

    private static String listOf(Stream<String> runningVms) {
        return runningVms
                .map("{\"name\": \"%s\", \"running\": true, \"clustered\": false}"::formatted)
                .collect(Collectors.joining(",", "{\"vms\": [", "]}"));
    }

    @Test
    void aFleetWithoutHotpatchesGetsRolesButNoEntitlements() {
        fleet = new LiveFleetDriver(
                ("{'strategy': 'CUMULATIVE', 'clock': {'at': '2025-01-14T19:00:00Z'}, 'policy': {" + AUTO + "}}")
                        .replace('\'', '"'));
        fleet.machines(null, List.of("dc-1", "dc-2"));

        assertThat(haveRole("domain-controller", List.of("dc-1", "dc-2"))).isEqualTo(RenewalState.CURRENT);
        settle(Duration.ofMinutes(1));

        assertThat(fleet.open()).containsExactly("dc-1 " + BASELINE + " restart");
    }

    @Test
    void reportedRolesGetNoPilotsWhileThePolicyLimitsThemToDeclaredOnes() {
        start("{" + AUTO + ", " + RINGS + ", 'pilotRoles': 'declared'}", "a", "b", "c", "d");
        settle(Duration.ofMinutes(1));
        List<String> broad = inRing("broad");
        haveRole("sql-server", broad.subList(0, 2));
        settle(Duration.ofMinutes(1));
        assertThat(inRing("broad")).isEqualTo(broad);

        Api.put(fleet.path("/policy"), ("{" + AUTO + ", " + RINGS + ", 'pilotRoles': 'all'}").replace('\'', '"'))
                .ok();
        settle(Duration.ofMinutes(1));

        assertThat(inRing("pilot")).hasSize(2).containsAnyElementsOf(broad.subList(0, 2));
        assertThat(problems("POLICY")).isEmpty();
    }

    @Test
    void anotherInstallerIsNamed() {
        start("{'approvalRequired': true}", "a");
        fleet.report("a", Map.of("outcome", "PROGRESS", "state", "reporting"));
        fleet.report("a", Map.of("outcome", "RESTARTED", "kb", BASELINE, "installer", "Windows Admin Center 100%"));
        settle(Duration.ofMinutes(1));

        assertThat(problems("OTHER_INSTALLER"))
                .singleElement()
                .asString()
                .contains("installed by Windows Admin Center 100%");
    }

    @Test
    void aDueUpdateThatAnAgentsSearchLacksIsAProblemUntilItIsOffered() {
        start("{'approvalRequired': true}", "a", "simulated");
        settle(Duration.ofDays(2));
        Api.put(fleet.path("/machines/a/agent"), "{\"version\": \"0.5.0\", \"mode\": \"PATCH\"}")
                .ok();
        search("a", "");
        search("simulated", "");
        assertThat(problems("NOT_READY")).singleElement().satisfies(problem -> {
            assertThat(problem.findValuesAsText("machine")).containsExactly("a");
            assertThat(problem.at("/cause/text").asText()).startsWith(BASELINE + " is due");
        });

        search("a", """
                {"kb": "KB5050009", "title": "Update", "classification": "SECURITY", "product": "WINDOWS", "mayRestart": true}""");

        assertThat(problems("NOT_READY")).isEmpty();
    }

    private void start(String policy, String... machines) {
        LiveFleetDriver created = inJanuary(policy);
        created.machines(null, List.of(machines)).entitled(List.of(machines));
    }

    /// The stub signs no entitlements, so the renewal ends after the roles.
    private RenewalState haveRole(String role, List<String> machines) {
        return haveFacts(Map.of("product", "windows-server-2025", "roles", List.of(role)), machines);
    }

    private RenewalState haveFacts(Map<String, Object> facts, List<String> machines) {
        LicensingStub.answer(
                fleet.path("/entitlements/revision"),
                200,
                Map.of("revision", UUID.randomUUID().toString()));
        LicensingStub.answer(
                fleet.path("/fact-groups"),
                200,
                Map.of(
                        "items",
                        List.of(Map.of(
                                "facts",
                                facts,
                                "since",
                                "2025-01-01T00:00:00Z",
                                "machines",
                                machines,
                                "hardwareIds",
                                Map.of("dc-1", HARDWARE)))));
        return renewal.renewNow(fleets.read(new FleetId(fleet.id()), LiveTransaction::fleet));
    }

    private void search(String machine, String update) {
        Api.put(
                        fleet.path("/machines/" + machine + "/offered-updates"),
                        "{\"restartPending\": false, \"updates\": [" + update + "]}")
                .ok();
    }

    private List<String> inRing(String ring) {
        return Api.get(fleet.path("/inventory?ring=" + ring)).findValuesAsText("machine");
    }

    private List<JsonNode> problems(String kind) {
        return Api.get(fleet.path("/problems")).findParents("kind").stream()
                .filter(problem -> problem.get("kind").asText().equals(kind))
                .toList();
    }
}
