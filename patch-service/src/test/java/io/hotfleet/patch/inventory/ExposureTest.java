package io.hotfleet.patch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The list, the map and the monthly report agree on who is protected, and say why the others are not.
@QuarkusTest
class ExposureTest extends LiveTest {
    private static final String ROLLOUT = "/rollouts/2025-02-windows-server-2025";
    private static final String HOTPATCH = "KB5052105";
    private static final String CUMULATIVE = "KB5051987";
    private static final Duration HOUR = Duration.ofHours(1);

    @BeforeEach
    void updateAllButAHeldMachine() {
        List<String> names = List.of("held", "last", "mid", "test");
        fleet = new LiveFleetDriver("""
                {"clock": {"at": "2025-02-11T19:00:00Z"}, "policy": {"rings": [
                  {"name": "test", "machines": ["test"]}, {"name": "broad", "sharePercent": 100}, {"name": "late", "machines": ["last"]}]}}""");
        fleet.having("windows-server-2025", "KB5050009").machines(null, names).entitled(names);
        Api.put(
                        fleet.path("/holds/audit"),
                        Map.of("machine", "held", "reason", "stocktaking", "letRingsContinue", true))
                .ok();
        for (int ring = 0; ring < 3; ring++) {
            work();
        }
    }

    @Test
    void ringsPassTheHeldMachineWhichEveryReaderNames() {
        for (String kb : List.of(HOTPATCH, CUMULATIVE, "5051987")) {
            assertThat(lacking(kb)).containsExactly("held ON_HOLD");
        }
        assertThat(lacking("KB5050009")).isEmpty();
        assertThat(Api.get(fleet.path("/holds")).at("/items/0/letRingsContinue").asBoolean())
                .isTrue();
        assertThat(report().at("/machines/0/cause/reason/text").asText()).contains("stocktaking");
        assertThat(report().get("restartsSaved").asInt()).isEqualTo(3);
        assertProtected(3);
    }

    @Test
    void aHoldsExceptionIsCheckedStoredAndReported() {
        String path = fleet.path("/holds/others");
        assertThat(Api.put(path, Map.of("exceptMachine", "helt", "reason", "trial"))
                        .status())
                .isEqualTo(400);
        assertThat(Api.put(path, Map.of("exceptMachine", "held", "machine", "mid", "reason", "trial"))
                        .status())
                .isEqualTo(400);

        Api.put(path, Map.of("exceptMachine", "held", "reason", "trial")).ok();

        assertThat(Api.get(fleet.path("/holds")).findValuesAsText("exceptMachine"))
                .containsExactly("held");
        assertThat(report().findValuesAsText("exceptMachine")).containsExactly("held");
        assertThat(report().at("/machines/0/exceptions")).hasSize(1);
    }

    @Test
    void theOverviewSaysWhetherACommandHasPatchedAnyMachine() {
        assertThat(Api.get(fleet.path("/overview")).get("anyPatched").asText()).isEqualTo("true");
    }

    @Test
    void aCveFindsTheMachinesWithoutEitherOfItsUpdates() {
        Api.put(
                        "fixed-cves",
                        Stream.of(HOTPATCH, CUMULATIVE)
                                .map(kb -> Map.of(
                                        "product", "windows-server-2025", "kb", kb, "cves", List.of("CVE-2025-0002")))
                                .toList())
                .ok();
        try {
            assertThat(lacking("cve-2025-0002")).containsExactly("held ON_HOLD");
        } finally {
            Stream.of(HOTPATCH, CUMULATIVE)
                    .forEach(kb -> Api.call("DELETE", "fixed-cves/windows-server-2025/" + kb, null)
                            .ok());
        }
    }

    @Test
    void anUnknownFixIsRefusedRatherThanLackedByNobody() {
        for (String fix : List.of("KB1234567", "CVE-2099-0001", "nonsense")) {
            assertThat(Api.call("GET", fleet.path("/inventory?lacks=" + fix), null)
                            .status())
                    .isEqualTo(404);
        }
    }

    @Test
    void aHotpatchWithoutVbsIsUncertainUntilTheCumulativeUpdateReplacesIt() {
        fleet.report("mid", Map.of("outcome", "PROGRESS", "vbs", "configured"));
        settle(HOUR);

        assertProtected(2);
        assertThat(lacking(CUMULATIVE)).containsExactly("held ON_HOLD", "mid HOTPATCH_UNCONFIRMED");
        assertThat(Api.get(fleet.path("/inventory?lacks=" + HOTPATCH)).get("uncertain"))
                .map(JsonNode::asText)
                .containsExactly("mid");

        String path = fleet.path(ROLLOUT + "/cumulative");
        assertThat(Stream.of("", "?confirmed=stale", "?machine=last")
                        .map(query -> Api.post(path + query, "").status()))
                .containsExactly(400, 409, 409);
        Api.post(path + "?confirmed=" + Api.get(path).get("fingerprint").asText(), "")
                .ok();
        settle(HOUR);
        assertThat(fleet.open()).containsExactly("mid " + CUMULATIVE + " restart");
        work();

        assertProtected(3);
        assertThat(report().get("restartsSaved").asInt()).isEqualTo(2);
    }

    private void work() {
        settle(HOUR);
        fleet.commands().forEach(fleet::done);
        settle(HOUR);
    }

    private void assertProtected(int servers) {
        assertThat(Api.get(fleet.path("/map"))
                        .at("/protection/machines/PROTECTED")
                        .asInt())
                .isEqualTo(servers);
        assertThat(Api.get(fleet.path("/inventory")).findValuesAsText("protection"))
                .filteredOn("PROTECTED"::equals)
                .hasSize(servers);
        assertThat(report().findValuesAsText("state"))
                .filteredOn("PATCHED"::equals)
                .hasSize(servers);
    }

    private JsonNode report() {
        return Api.get(fleet.path("/monthly-reports/2025-02"));
    }

    private Stream<String> lacking(String fix) {
        return Api.get(fleet.path("/inventory?lacks=" + fix))
                .get("items")
                .valueStream()
                .map(row -> row.get("machine").asText() + " "
                        + row.at("/exposure/cause").asText());
    }
}
