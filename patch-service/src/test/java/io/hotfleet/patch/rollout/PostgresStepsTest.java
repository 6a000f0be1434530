package io.hotfleet.patch.rollout;

import static io.hotfleet.planner.machine.StepAnswer.Result.DONE;
import static io.hotfleet.planner.machine.StepAnswer.Result.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.model.FleetUnderTest;
import io.hotfleet.planner.model.StepContract;
import io.hotfleet.planner.model.StepRoutes;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.step.StepItems;
import io.quarkus.test.junit.QuarkusTest;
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

    private String path(String below) {
        return rest.steps().driver().path(below);
    }
}
