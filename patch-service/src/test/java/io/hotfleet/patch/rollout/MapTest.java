package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.patch.map.CensusJob;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tiles of the map. After every step, the leader's counts have to agree with them.
@QuarkusTest
@Tag("thorough")
class MapTest extends OwnCatalogueTest {
    private static final List<String> ALL = List.of("a", "b", "c");

    @Inject
    CensusJob census;

    @BeforeEach
    void importReleases() {
        releases.january().february();
    }

    @Test
    void tilesFollowABadHotpatchFromItsOfferToItsSuccessor() {
        inFebruary("").canUninstall(true).machines(null, ALL).entitled(ALL);
        assertThat(tiles()).containsOnly("NO_AGENT");
        assertThat(states()).containsOnly("WAITING NO_AGENT");
        ALL.forEach(machine -> fleet.report(machine, Map.of("outcome", "ONLINE")));
        assertThat(tiles()).as("an offered command has not begun").containsOnly("WAITING");

        JsonNode command = fleet.commands().getFirst();
        Api.put(fleet.path("/slots/a"), Map.of("holder", "agent")).ok();
        assertThat(tiles()).containsExactly("INSTALLING", "WAITING", "WAITING");
        assertThat(states()).containsExactly("INSTALLING", "PLANNED", "PLANNED");
        fleet.done(command);
        fleet.delete("/slots/a");
        assertThat(tiles()).containsExactly("DONE", "WAITING", "WAITING");
        assertThat(map().at("/protection/machines")).isEqualTo(Api.tree("{\"PROTECTED\": 1, \"WAITING\": 2}"));
        assertThat(outlook().get("restartsSaved").asInt()).isOne();
        assertThat(outlook().get("restartsSavedByMachine")).isEqualTo(Api.tree("{\"a\": 1}"));
        fleet.report("a", Map.of("outcome", "RESTARTED", "cause", "STOP_ERROR"));
        assertThat(tiles()).containsExactly("UNHEALTHY", "WAITING", "WAITING");
        assertThat(states()).first().isEqualTo("PROTECTED STOP_ERROR");
        assertThat(map().at("/census/rings/0/harmed").asInt()).isOne();

        assertThat(Api.get(fleet.path("/inventory?unhealthy=true")).get("items"))
                .hasSize(1);

        fleet.steer(FEBRUARY, "undo");
        settle(MINUTES);
        Api.put(fleet.path("/slots/a"), Map.of("holder", "agent")).ok();
        assertThat(tiles()).containsExactly("RESTARTING", "NOT_UPDATED", "NOT_UPDATED");
        fleet.commands().forEach(fleet::done);
        fleet.delete("/slots/a");
        assertThat(Api.get(fleet.path("/inventory?unhealthy=true")).get("items"))
                .as("it has recovered")
                .isEmpty();
        assertThat(tiles()).containsOnly("NOT_UPDATED");
        assertThat(states()).containsOnly("WAITING LATER_UPDATE");
        assertThat(outlook().get("restartsSaved").asInt())
                .as("the hotpatch has cost restarts")
                .isZero();

        releases.month("2025-03-11", "KB9000301", "KB9000302");
        settle(Duration.ofDays(28));
        fleet.steer(FEBRUARY.replace("2025-02", "2025-03"), "resume");
        settle(MINUTES);
        fleet.commands().forEach(fleet::done);
        settle(Duration.ofDays(2));
        fleet.commands().forEach(fleet::done);
        assertThat(tiles()).containsOnly("DONE");
        settle(Duration.ofDays(19));
        assertThat(tiles()).as("March lasts until April's Patch Tuesday").containsOnly("DONE");
        assertThat(states()).containsOnly("PROTECTED");

        settle(Duration.ofDays(7));
        assertThat(tiles()).as("April has not been imported").containsOnly("WAITING");
        assertThat(states()).containsOnly("NO_UPDATE");
        assertThat(map().at("/census/notImported")).hasSize(1);
        assertThat(map().at("/protection/machines/NO_UPDATE").asInt()).isEqualTo(3);
    }

    @Test
    void machinesThatFailVanishOrKeepTheirSlotAreInTrouble() {
        inFebruary("").machines(null, ALL).entitled(ALL);
        settle(MINUTES);
        fleet.failed(fleet.commands().getFirst());
        fleet.gone("b");
        Api.put(fleet.path("/slots/c"), Map.of("holder", "agent", "seconds", 600))
                .ok();
        assertThat(tiles()).containsExactly("FAILED", "OFFLINE", "INSTALLING");
        assertThat(map().at("/protection/machines/FAILED").asInt()).isOne();
        assertThat(map().get("protection").hasNonNull("overdue"))
                .as("no deadline is set")
                .isFalse();

        clock.move(Duration.ofMinutes(10));
        assertThat(tiles()).containsExactly("FAILED", "OFFLINE", "OVERDUE");
        assertThat(states()).containsExactly("FAILED", "WAITING OFFLINE", "WAITING NO_RESULT");
        fleet.leave("b");
        assertThat(tiles()).containsExactly("FAILED", "OVERDUE");
    }

    @Test
    void tonightFollowsThePauseAtOnce() {
        inFebruary("")
                .machines(null, ALL)
                .entitled(List.of("a", "b"))
                .entitled(List.of("c"), "2020-01-01T00:00:00Z", "2030-01-01T00:00:00Z", NOT_ELIGIBLE);
        settle(MINUTES);

        JsonNode tonight = map().get("tonight");
        assertThat(tonight.get("restarting").asInt()).isOne();
        assertThat(tonight.get("withoutRestart").asInt()).isEqualTo(2);
        assertThat(tonight.at("/earliest/0/name").asText()).isEqualTo("c");
        assertThat(outlook().at("/nextNight/machines").asInt()).isEqualTo(3);
        assertThat(outlook().at("/nextNight/restarting").asInt()).isOne();
        assertThat(outlook().at("/nextRestart/names")).isEqualTo(Api.tree("[\"c\"]"));

        Api.call("POST", fleet.path("/pause"), null).ok();
        assertThat(map().at("/tonight/restarting").asInt(-1)).isZero();
    }

    @Test
    void aPatchForOneComponentLeavesAServerProtectedAsInTheReport() {
        releases.componentPatch("2025-02-14", "KB9000203");
        inFebruary("").machines(null, List.of("a")).entitled(List.of("a"));
        settle(MINUTES);
        fleet.commands().forEach(fleet::done);
        settle(Duration.ofDays(3));
        assertThat(fleet.open()).containsExactly("a KB9000203");
        fleet.commands().forEach(fleet::done);

        assertThat(states()).containsExactly("PROTECTED");
        assertThat(Api.get(fleet.path("/monthly-reports/2025-02"))
                        .at("/machines/0/state")
                        .asText())
                .isEqualTo("PATCHED");
    }

    @Test
    void aServerWithAnUpdateThatTheCatalogueLacksIsUnknown() {
        inFebruary("").having(ImportedReleases.PRODUCT, "KB9999999").machines(null, List.of("a"));
        tiles();

        assertThat(states()).containsExactly("UNKNOWN NO_AGENT");
    }

    @Test
    void theLeadersCountsFollowAHoldAndThePause() {
        inFebruary("").machines(null, ALL).entitled(ALL);
        ALL.forEach(machine -> fleet.report(machine, Map.of("outcome", "ONLINE")));
        tiles();

        Api.put(fleet.path("/holds/audit"), Map.of("machine", "b", "reason", "Audit"))
                .ok();
        tiles();
        assertThat(states()).containsExactly("PLANNED", "WAITING HOLD", "PLANNED");

        Api.call("POST", fleet.path("/pause"), null).ok();
        tiles();
        assertThat(states()).containsExactly("WAITING DECISION", "WAITING HOLD", "WAITING DECISION");
    }

    @Test
    void aRolloutIsListedUntilItIsApproved() {
        inFebruary("'policy': {'approvalRequired': true}").machines(null, ALL).entitled(ALL);
        settle(MINUTES);
        assertThat(map().get("unapproved")).map(JsonNode::asText).containsExactly(FEBRUARY);

        Api.put(fleet.path("/approvals/" + FEBRUARY), Map.of("reference", "CHG1"))
                .ok();

        assertThat(map().get("unapproved")).isEmpty();
    }

    @Test
    void aSecurityUpdateThatNobodyInstallsIsCounted() {
        inFebruary("").machines(null, ALL);

        Api.put(fleet.path("/machines/a/offered-updates"), """
                {"restartPending": false, "updates": [
                  {"kb": "KB5000001", "title": ".NET", "classification": "SECURITY", "product": "DOTNET", "mayRestart": true}]}""").ok();

        assertThat(map().at("/census/unattended").asInt()).isOne();
    }

    @Test
    void aLargeFleetIsCountedInPortionsAndNamesOnlyMachinesInTrouble() {
        inFebruary("")
                .machines(
                        null,
                        IntStream.rangeClosed(1, 501).mapToObj(i -> "m" + i).toList());
        fleet.gone("m501");

        census.count(term, 300);
        assertThat(map().hasNonNull("census"))
                .as("a part is not shown as the whole")
                .isFalse();
        census.count(term, 300);

        JsonNode ring = map().at("/census/rings/0");
        assertThat(ring.get("counts")).isEqualTo(Api.tree("""
                [{"state": "OFFLINE", "machines": 1}, {"state": "NO_AGENT", "machines": 500}]"""));
        assertThat(ring.findValuesAsText("machine")).containsExactly("m501");
    }

    @Test
    void serversAreOverdueFromTheirDeadlineUntilTheyAreUpdated() {
        inFebruary("'policy': {'deadlineMinutes': 14400}").machines(null, ALL).entitled(ALL);
        settle(MINUTES);
        fleet.done(fleet.commands().getFirst());
        assertThat(map().at("/protection/overdue").asInt(-1)).isZero();

        settle(Duration.ofDays(11));

        assertThat(map().at("/protection/overdue").asInt()).isEqualTo(2);
        assertThat(Api.get(fleet.path("/inventory?overdue=true")).findValuesAsText("machine"))
                .containsExactly("b", "c");
    }

    private JsonNode outlook() {
        return Api.get(fleet.path("/map/outlook"));
    }

    /// The totals agree with the list that each leads to, and with the monthly report.
    private void checkProtection() {
        JsonNode totals = map().at("/protection/machines");
        for (Protection state : Protection.values()) {
            assertThat(Api.get(fleet.path("/inventory?protection=" + state)).get("items"))
                    .hasSize(totals.path(state.name()).asInt());
        }
        String month = Api.get(fleet.path("/monthly-reports"))
                .findValuesAsText("month")
                .getLast();
        assertThat(Api.get(fleet.path("/monthly-reports/" + month))
                        .get("machines")
                        .findValuesAsText("state"))
                .filteredOn("PATCHED"::equals)
                .hasSize(totals.path("PROTECTED").asInt());
        checkStates(Api.get(fleet.path("/monthly-reports/" + month)).get("machines"));
    }

    /// Tiles, totals, the list, its filter and the monthly report give each server the same state.
    private void checkStates(JsonNode reported) {
        JsonNode ring = map().at("/census/rings/0");
        List<JsonNode> tiles = ring.get("tiles").findValues("standing");
        assertThat(Api.get(fleet.path("/inventory")).findValues("standing")).isEqualTo(tiles);
        assertThat(reported.valueStream().filter(one -> !one.has("left")).map(one -> one.get("standing")))
                .containsExactlyElementsOf(tiles);

        for (ServerState state : ServerState.values()) {
            assertThat(Api.get(fleet.path("/inventory?state=" + state)).findValues("standing"))
                    .hasSize(ring.get("states").path(state.name()).asInt())
                    .allMatch(one -> one.get("state").asText().equals(state.name()));
        }
        for (String counted : List.of("PROTECTED", "UNKNOWN")) {
            assertThat(ring.get("states").path(counted)).isEqualTo(map().at("/protection/machines/" + counted));
        }
    }

    /// Each as its state, with its cause and its harm.
    private List<String> states() {
        return map().at("/census/rings/0/tiles").findValues("standing").stream()
                .map(one -> Stream.of("state", "cause", "harm")
                        .filter(one::has)
                        .map(field -> one.get(field).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private JsonNode map() {
        return Api.get(fleet.path("/map"));
    }

    private List<String> tiles() {
        settle(MINUTES);
        checkProtection();
        census.count(term, 100);
        JsonNode ring = map().at("/census/rings/0");
        assertThat(Api.get(fleet.path("/map?brief=true")).at("/census/rings/0/counts"))
                .isEqualTo(ring.get("counts"));
        assertThat(Api.get(fleet.path("/map?brief=true")).at("/census/rings/0/states"))
                .isEqualTo(ring.get("states"));
        return ring.get("tiles")
                .valueStream()
                .map(tile -> tile.get("state").asText())
                .toList();
    }
}
