package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.Restores;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Seeds;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The database is the backup: what the machines did afterwards never reached it.
@QuarkusTest
@Tag("thorough")
class RestoredFleetTest extends LiveTest {
    private static final String DECEMBER = "KB5048667";
    private static final String JANUARY = "KB5050009";
    private static final String DECEMBER_BUILD = "present; build 26100.2605";
    private static final String JANUARY_BUILD = "present; build 26100.2894";
    private static final Duration MINUTES = Duration.ofMinutes(2);

    @Inject
    Restores restores;

    @Test
    void theFleetWaitsForEveryMachineAndRepeatsNothing() {
        inJanuary("{}").cluster("c", 3, "null");
        settle(Duration.ZERO);
        long first = fleet.commands().getFirst().get("id").asLong();
        fleet.slot("c-1").ok();

        restore();
        assertThat(fleet.open()).as("before the leader's round").isEmpty();
        assertThat(fleet.slot("c-1").status()).isEqualTo(409);
        fleet.beat("c-1", "c-2", "c-3");
        fleet.says("c-3", 1);
        settle(MINUTES);
        assertThat(missing()).containsExactly("c-1", "c-2", "c-3");

        states("c-1", JANUARY_BUILD);
        states("c-3", DECEMBER_BUILD);
        settle(MINUTES);
        assertThat(missing()).containsExactly("c-2");
        assertThat(view().at("/paused/reason").asText()).startsWith("restored from a backup");
        assertThat(fleet.open()).isEmpty();

        fleet.report("c-2", Map.of("command", first + 1, "kb", JANUARY, "outcome", "RESTARTED"));
        settle(MINUTES);
        assertThat(view().has("missingSinceRestore")).isFalse();
        assertThat(fleet.open()).isEmpty();
        assertThat(Api.get(fleet.path("/problems")).findValuesAsText("kind")).contains("RESTORED");

        resume();
        assertThat(fleet.open()).containsExactly("c-3 " + JANUARY + " restart");
        JsonNode forACursorAhead = Api.get(fleet.path("/changes?after=" + (first + 1_000_000)));
        assertThat(forACursorAhead.get("items")).hasSize(1);
        fleet.done(forACursorAhead.at("/items/0"));
        settle(MINUTES);
        assertThat(fleet.rollout("2025-01-windows-server-2025").get("state").asText())
                .isEqualTo("FINISHED");
    }

    @Test
    void theAnswerToACommandOfTheBackupCounts() {
        JsonNode command = restoredWith("a").getFirst();

        fleet.done(command);
        resume();

        assertThat(missing()).isEmpty();
        assertThat(fleet.open()).isEmpty();
        assertThat(machine("a").get("restarts").asInt()).isEqualTo(1);
    }

    @Test
    void aLostCommandThatWasNotCarriedOutShowsNoState() {
        restoredWith("a");

        for (String outcome : List.of("PROGRESS", "DEFERRED", "FAILED")) {
            fleet.report("a", Map.of("command", 7, "kb", JANUARY, "outcome", outcome));
        }
        settle(MINUTES);

        assertThat(missing()).containsExactly("a");
    }

    @Test
    void resumingLeavesMissingMachinesHeldUntilTheBackupIsTrusted() {
        restoredWith("back", "old", "silent");
        states("back", DECEMBER_BUILD);

        Api.post(fleet.path("/resume"), "").ok();
        settle(MINUTES);
        assertThat(fleet.open()).containsExactly("back " + JANUARY + " restart");
        assertThat(fleet.slot("old").status()).isEqualTo(409);

        Api.post(fleet.path("/resume?trustBackup=true"), "").ok();
        settle(MINUTES);
        assertThat(missing()).isEmpty();
        assertThat(fleet.open()).hasSize(3);

        states("silent", JANUARY_BUILD);
        assertThat(fleet.open()).noneMatch(command -> command.startsWith("silent"));
    }

    @Test
    void aDeletedMachineIsNoLongerMissing() {
        restoredWith("back", "gone");
        states("back", DECEMBER_BUILD);

        fleet.leave("gone");
        resume();

        assertThat(missing()).isEmpty();

        assertThat(fleet.open()).containsExactly("back " + JANUARY + " restart");
    }

    @Test
    void theEarlierOfTwoPausesStays() {
        inJanuary("{}").machines(null, List.of("a"));
        Api.post(fleet.path("/pause"), Map.of("reason", "before")).ok();
        restore();
        states("a", DECEMBER_BUILD);
        settle(MINUTES);
        assertThat(view().at("/paused/reason").asText()).isEqualTo("before");

        Api.post(fleet.path("/resume"), "").ok();
        restore();
        Api.post(fleet.path("/pause"), Map.of("reason", "after")).ok();
        states("a", DECEMBER_BUILD);
        settle(MINUTES);
        assertThat(view().at("/paused/reason").asText()).startsWith("restored from a backup");
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void aRecordedIdIsNoRestoreAndAgentsSeeEachNewOne() {
        inJanuary("{}").machines(null, List.of("a"));
        assertThat(mark()).isEmpty();
        String id = restore();
        String mark = mark();
        states("a", DECEMBER_BUILD);
        resume();

        restores.notice(id);
        assertThat(fleet.open()).hasSize(1);
        assertThat(mark()).isNotEmpty().isEqualTo(mark);

        restore();
        assertThat(mark()).isNotEqualTo(mark);
    }

    @Test
    void anAgentThatKnowsALaterCommandPausesItsFleetOnce() {
        inJanuary("{}").machines(null, List.of("a"));
        settle(Duration.ZERO);
        long issued = fleet.commands().getFirst().get("id").asLong();
        assertThat(markAfterCommand(issued)).isEmpty();
        assertThat(markAfterCommand(Long.MAX_VALUE))
                .as("an id that cannot be true")
                .isEmpty();
        assertThat(view().has("paused")).isFalse();

        String mark = markAfterCommand(issued + 1);

        assertThat(mark).isNotEmpty().isEqualTo(mark());
        assertThat(view().at("/paused/reason").asText()).startsWith("restored from a backup");
        assertThat(fleet.open()).isEmpty();
        states("a", DECEMBER_BUILD);
        resume();
        assertThat(markAfterCommand(issued + 1)).isEqualTo(mark);
        assertThat(fleet.open()).hasSize(1);
        assertThat(auditedRestores()).containsExactly("notice a restore from an agent's command " + (issued + 1));
    }

    @Test
    void restoreIsAuditedOnceForEachId() {
        inJanuary("{}").machines(null, List.of("a"));
        String id = UUID.randomUUID().toString();

        restores.notice(id);
        restores.notice(id);

        assertThat(auditedRestores()).containsExactly("start after a restore with the id " + id);
    }

    private List<String> auditedRestores() {
        return Api.get("audit?caller=patch-service&fleet=" + view().get("fleet").asText())
                .findValuesAsText("operation");
    }

    private String markAfterCommand(long id) {
        String beat = "[{\"machine\": \"a\"}]";
        return Api.call(
                        "POST",
                        fleet.path("/heartbeats"),
                        "application/json",
                        beat,
                        "Hotfleet-Last-Command",
                        Long.toString(id))
                .ok()
                .path("restore")
                .asText();
    }

    @Test
    void aBuildThatTheCatalogueLacksLeavesTheMachineMissing() {
        restoredWith("a");

        Api.Answer answer = Api.post(
                fleet.path("/reports"),
                List.of(Map.of("machine", "a", "seq", 9, "outcome", "ONLINE", "state", "present; build 26100.2895")));

        assertThat(answer.status()).isEqualTo(422);
        assertThat(missing()).containsExactly("a");
    }

    @Test
    void anUpdateThatWasRemovedSinceIsNotInstalledAgain() {
        inJanuary("{}").having("windows-server-2025", JANUARY).machines(null, List.of("a"));
        restore();

        fleet.report("a", Map.of("outcome", "ONLINE", "state", "present", "kb", DECEMBER));
        resume();

        assertThat(machine("a").get("kb").asText()).isEqualTo(DECEMBER);
        assertThat(missing()).isEmpty();
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void aHotpatchShowsTheBaselineThatWasInstalledSince() {
        restoredWith("a");

        fleet.report("a", Map.of("command", 7, "kb", "KB5052105", "outcome", "INSTALLED"));

        assertThat(machine("a").get("baseline").asText()).isEqualTo(JANUARY);
        assertThat(missing()).isEmpty();
    }

    @Test
    void aFixThatWasCarriedOutSinceIsNotRepeated() {
        List<String> names = List.of("answers", "states", "unfixed");
        inJanuary("{}").having("windows-server-2025", JANUARY).machines(null, names);
        Seeds.requireFix(fleet.id(), names);
        restore();

        fleet.report("answers", Map.of("command", 7, "outcome", "RESTARTED"));
        states("answers", JANUARY_BUILD);
        states("states", "present; fixed; build 26100.2894");
        states("unfixed", JANUARY_BUILD);
        resume();

        assertThat(fleet.open()).containsExactly("unfixed null restart");
    }

    /// Returns the commands that are open in the backup.
    private List<JsonNode> restoredWith(String... machines) {
        inJanuary("{}").machines(null, List.of(machines));
        settle(Duration.ZERO);
        List<JsonNode> open = fleet.commands();
        assertThat(open).hasSameSizeAs(machines);
        restore();
        return open;
    }

    private void resume() {
        Api.post(fleet.path("/resume"), "").ok();
        settle(MINUTES);
    }

    private String restore() {
        clock.move(Duration.ofSeconds(1));
        String id = UUID.randomUUID().toString();
        restores.notice(id);
        return id;
    }

    private void states(String machine, String state) {
        fleet.report(machine, Map.of("outcome", "ONLINE", "state", state));
    }

    private String mark() {
        return Api.post(fleet.path("/heartbeats"), List.of(Map.of("machine", "a")))
                .ok()
                .path("restore")
                .asText();
    }

    private JsonNode view() {
        return Api.get(fleet.path(""));
    }

    private JsonNode machine(String name) {
        return Api.get(fleet.path("/machines/" + name));
    }

    private List<String> missing() {
        return view().at("/missingSinceRestore/machines")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }
}
