package io.hotfleet.patch.rollout;

import static io.hotfleet.planner.machine.StepAnswer.Result.DONE;
import static io.hotfleet.planner.machine.StepAnswer.Result.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.step.StepCleaner;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.model.FleetUnderTest;
import io.hotfleet.planner.model.MemoryFleetUnderTest;
import io.hotfleet.planner.model.StepContract;
import io.hotfleet.planner.model.StepHistories;
import io.hotfleet.planner.model.StepRoutes;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.step.StepItems;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.inject.spi.CDI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The contract of steps on PostgreSQL, and what only their routes have.
@QuarkusTest
class PostgresStepsTest extends StepContract {
    private RestFleetUnderTest rest;

    @Override
    protected FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start) {
        rest = new RestFleetUnderTest(definition, releases, start);
        return rest;
    }

    @AfterEach
    void deleteFleet() {
        rest.delete();
    }

    @Test
    void anItemDescribesItsMachine() {
        start();
        String hardware = "01020304-0506-0708-090a-0b0c0d0e0f10";
        fleet.reportFacts(3, new Membership.Reported(List.of("exchange"), "other", null, hardware));
        Api.post(path("/machine-edits"), Map.of("machines", List.of("erp"), "application", "erp"))
                .ok();
        Api.post(
                        path("/machine-edits"),
                        Map.of("machines", List.of("c-1"), "application", "shop", "needs", List.of("erp")))
                .ok();
        fleet.reportGuests(3, List.of(new ReportedVm("c-2", null, null, true, false, false)));

        JsonNode items = Api.post(path("/steps/backup/fetch"), "").ok().get("items");

        assertThat(items.get(0).get("cluster").asText()).isEqualTo("c");
        assertThat(items.get(1).get("hardwareId").asText()).isEqualToIgnoringCase(hardware);
        assertThat(((ObjectNode) items.get(1))
                        .retain(
                                "phase",
                                "roles",
                                "cluster",
                                "action",
                                "restart",
                                "guests",
                                "application",
                                "interrupts",
                                "applications"))
                .isEqualTo(Api.tree("""
                        {"phase": "before", "roles": ["erp", "exchange"], "cluster": "other", "action": "install",
                         "restart": true, "guests": ["c-2"], "application": "erp", "interrupts": ["c-1"],
                         "applications": ["erp", "shop"]}"""));
    }

    @Test
    void badAnswersAreRefusedAndChangeNothing() {
        start();
        StepRoutes.Item offered = find("backup", "erp");
        String item = path("/steps/backup/items/" + offered.id());
        Map<String, String> done = Map.of("result", "done");

        assertThat(Api.put(item + "/afterwards", done).status()).isEqualTo(409);
        assertThat(Api.put(item + "/later", done).status()).isEqualTo(400);
        assertThat(Api.put(item + "0/before", done).status()).isEqualTo(404);
        assertThat(Api.put(path("/steps/backup/items/x/before"), done).status()).isEqualTo(404);
        assertThat(Api.put(item + "/before", Map.of("result", "skipped")).status())
                .isEqualTo(400);
        assertThat(Api.put(item + "/before", Map.of("result", "done", "note", "n".repeat(501)))
                        .status())
                .isEqualTo(400);
        assertThat(Api.post(path("/steps/backup/fetch?limit=101"), "").status()).isEqualTo(400);
        assertThat(Api.post(path("/machines/c-1/steps/snapshot/skip"), "").status())
                .isEqualTo(404);

        assertThat(find("backup", "erp")).isEqualTo(offered);
    }

    @Test
    void aBatchStoresItsValidAnswersAndReturnsTheOthers() {
        start();
        String answers =
                """
                {"items": [{"id": "%s", "phase": "before", "result": "done"},
                           {"id": "%s", "phase": "afterwards", "result": "done"},
                           {"id": "7-7", "phase": "before", "result": "done"}]}""".formatted(find("backup", "c-1").id(), find("backup", "erp").id());

        assertThat(Api.post(path("/steps/backup/answers"), answers.replace("afterwards", "later"))
                        .status())
                .isEqualTo(400);
        assertThat(Api.post(path("/steps/backup/answers"), "{\"items\": [null]}")
                        .status())
                .isEqualTo(400);
        JsonNode refused = Api.post(path("/steps/backup/answers"), answers).ok();
        fleet.round();

        assertThat(refused.findValuesAsText("id"))
                .containsExactly(find("backup", "erp").id(), "7-7");
        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(1);
    }

    @Test
    void stepsAreRefusedWithAnotherInstaller() {
        start();

        Api.Answer refused = Api.put(path("/policy"), Map.of("installer", "external"));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body().toString()).contains("cannot be combined with installer: external");
    }

    @Test
    void aMachineShowsItsStepsAndASkipIsAudited() {
        start();
        answer("backup", "erp", DONE);
        fleet.steps().answer(find("snapshot", "erp"), FAILED, "no\tspace\nleft");
        fleet.round();

        JsonNode steps = Api.get(path("/machines/erp/steps"));
        fleet.steps().skip("erp", "snapshot", StepItems.Phase.BEFORE);

        assertThat(steps.get("awaited").asText()).isEqualTo("snapshot");
        assertThat(steps.get("items").valueStream().map(step -> "%s %s %s"
                        .formatted(
                                step.get("step").asText(),
                                step.at("/before/result").asText(),
                                step.at("/before/note").asText())))
                .containsExactlyInAnyOrder("snapshot failed no space left", "backup done note of backup");
        assertThat(Api.get("audit?fleet=" + rest.steps().driver().id()).toString())
                .contains("/machines/erp/steps/snapshot/skip", "erp/snapshot", "skips_before");
    }

    @Test
    void theMonthlyReportHasTheDeliveredStepsWhichOutlastTheOthers() {
        Command command = deliver();
        pass(20);
        report(command, NodeReport.Outcome.RESTARTED);
        answer("backup", "erp", DONE);
        String month = Api.get(path("/monthly-reports")).at("/items/0/month").asText();

        JsonNode steps = Api.get(path("/monthly-reports/" + month)).get("steps");
        String undelivered =
                Api.get(path("/machines/c-1/steps")).at("/items/0/id").asText();
        pass(120);
        assertThat(Api.put(path("/steps/backup/items/" + undelivered + "/afterwards"), Map.of("result", "done"))
                        .status())
                .isEqualTo(204);
        pass(8 * 1_440);
        CDI.current()
                .select(StepCleaner.class)
                .get()
                .clean(CDI.current().select(Terms.class).get().begin("cleaner"));

        assertThat(steps.valueStream()
                        .filter(step -> step.get("machine").asText().equals("erp")))
                .extracting(step -> step.get("note").asText() + " " + step.get("owed") + " " + step.has("undone"))
                .containsExactly("note of backup false true", "note of snapshot true false");
        assertThat(Api.get(path("/machines/erp/steps")).get("items").findValuesAsText("state"))
                .containsExactlyInAnyOrder("CLOSED", "OWED");
        assertThat(Api.get(path("/machines/c-1/steps")).findValuesAsText("id")).doesNotContain(undelivered);
    }

    @Test
    void aHistoryWithStepsGivesTheSameCommandsAsInMemory() {
        long seed = Long.getLong("seed", 1);

        assertThat(StepHistories.trace(seed, this::create))
                .isEqualTo(StepHistories.trace(seed, MemoryFleetUnderTest::hurrying));
    }

    @Test
    void aSimulationAnswersOnlyTheStepsThatNoScriptAsksFor() {
        start();
        sql("update live_fleet set simulated = true where fleet in (select fleet from fleet where id = $1)");
        assertThat(fleet.steps().fetch("snapshot", 10)).isEmpty();

        pass(1);
        pass(5);

        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(1);
        answer("snapshot", "erp", FAILED);
        assertThat(Api.get(path("/machines/erp/steps")).get("items").findValuesAsText("result"))
                .containsExactlyInAnyOrder("done", "failed");
        assertThat(fleet.feed()).extracting(Command::machine).containsExactly(1);
    }

    @Test
    void aSimulatedClockWaitsOnlyWhileTheScriptOfAnOfferedStepIsRunning() {
        start();
        sql("update live_fleet set simulated = true where fleet in (select fleet from fleet where id = $1)");
        pass(0);
        assertThat(mayClockJump()).isTrue();

        find("backup", "erp");
        assertThat(mayClockJump()).isFalse();

        sql("""
                update step_script set fetched = fetched - interval '2 minutes'
                where fleet in (select fleet from fleet where id = $1)""");
        assertThat(mayClockJump()).isTrue();
    }

    private boolean mayClockJump() {
        return CDI.current()
                .select(LiveFleets.class)
                .get()
                .read(
                        new FleetId(fleetName()),
                        in -> new SimulatedClock(in)
                                        .target(Minutes.instant(in.minute()))
                                        .minute()
                                > in.minute());
    }

    private void sql(String statement) {
        CDI.current().select(Database.class).get().inTransaction(sql -> sql.rows(statement, fleetName()));
    }

    private String fleetName() {
        return rest.steps().driver().id();
    }

    private String path(String below) {
        return rest.steps().driver().path(below);
    }
}
