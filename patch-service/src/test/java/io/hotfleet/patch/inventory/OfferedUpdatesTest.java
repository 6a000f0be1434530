package io.hotfleet.patch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What machines with November's hotpatch are offered on 30 November 2026.
@QuarkusTest
class OfferedUpdatesTest extends LiveTest {
    private static final String DOTNET = update("KB5000001", "SECURITY", "DOTNET");

    @Test
    void upToDateNeedsARecentSearchWithoutSecurityUpdates() {
        start("{}");
        assertThat(state()).isEqualTo("UNKNOWN");

        offer(DOTNET, DOTNET);
        assertThat(state()).isEqualTo("MISSING");
        assertThat(get("/inventory?security=MISSING&missing=kb5000001&compliance=SUFFICES")
                        .findValuesAsText("machine"))
                .containsExactly("a");
        Api.put(route("a"), "{\"restartPending\": false}").ok();
        assertThat(state()).as("after a failed search").isEqualTo("MISSING");

        offer(update("KB5131080", "SECURITY", "WINDOWS"), update("KB5000002", "PREVIEW", "DOTNET"));
        assertThat(state())
                .as("with the month's cumulative update and a preview on offer")
                .isEqualTo("UP_TO_DATE");

        Api.put(route("a"), "{\"restartPending\": true}").ok();
        assertThat(state()).isEqualTo("UNKNOWN");
        assertThat(get("/inventory?restartPending=true").findValuesAsText("machine"))
                .containsExactly("a");

        offer();
        assertThat(state()).isEqualTo("UP_TO_DATE");
        clock.move(Duration.ofDays(4));
        assertThat(state()).isEqualTo("UNKNOWN");
    }

    @Test
    void onlySecurityUpdatesOfWindowsAndDotNetAreCommanded() {
        start("{\"outOfBand\": \"none\", \"otherUpdates\": \"install\", \"excludeOtherUpdates\": [\"KB5000002\"]}");

        offer(
                DOTNET,
                update("KB5000002", "SECURITY", "DOTNET"),
                update("KB5000003", "SECURITY", "OTHER"),
                update("KB5000004", "SECURITY", "WINDOWS"),
                update("KB5000005", "SECURITY", "DOTNET").replace("}", ", \"hidden\": true}"),
                update("KB5000006", "DRIVER", "WINDOWS"),
                update("KB5000007", "PREVIEW", "DOTNET"));
        for (int round = 0; round < 3; round++) {
            clock.move(Duration.ofMinutes(1));
            controller.reconcile(term);
        }

        assertThat(get("/inventory/a").findValuesAsText("handling"))
                .containsExactly(
                        "INSTALL",
                        "WITHHELD",
                        "ADMINISTRATOR",
                        "NOT_IN_CATALOGUE",
                        "ADMINISTRATOR",
                        "ADMINISTRATOR",
                        "ADMINISTRATOR");
        assertThat(fleet.open()).containsExactly("a KB5000001 restart");
        assertThat(fleet.commands().getFirst().path("others")).isEmpty();
    }

    @Test
    void overviewCountsAnUpdateFromItsFirstReport() {
        start("{}");
        offer(DOTNET);
        clock.move(Duration.ofDays(1));
        offer(DOTNET);

        assertThat(get("/overview").get("security")).isEqualTo(Api.tree("""
                {"upToDate": 0, "missing": 1, "unknown": 1, "restartPending": 0, "unattended": 1, "updates": [{"machines": 1, "update":
                  {"kb": "KB5000001", "title": "Update", "classification": "SECURITY", "mayRestart": true, "handling": "REPORTED",
                   "since": "2026-11-30T00:00:00Z"}}]}"""));
        assertThat(Api.put(route("nobody"), body(DOTNET)).status()).isEqualTo(404);
        assertThat(List.of("{}", body("null"), body(update("5000001", "SECURITY", "DOTNET"))))
                .allSatisfy(bad -> assertThat(Api.put(route("a"), bad).status()).isEqualTo(400));
    }

    private void start(String policy) {
        fleet = new LiveFleetDriver("{\"clock\": {\"at\": \"2026-11-30T00:00:00Z\"}, \"policy\": %s}".formatted(policy))
                .having("windows-server-2025", "KB5131077")
                .machines(null, List.of("a", "b"))
                .entitled(List.of("a", "b"));
    }

    private void offer(String... updates) {
        Api.put(route("a"), body(updates)).ok();
    }

    private String state() {
        return get("/inventory/a").at("/machine/security/state").asText();
    }

    private JsonNode get(String path) {
        return Api.get(fleet.path(path));
    }

    private String route(String machine) {
        return fleet.path("/machines/" + machine + "/offered-updates");
    }

    private static String body(String... updates) {
        return "{\"restartPending\": false, \"updates\": %s}".formatted(List.of(updates));
    }

    private static String update(String kb, String classification, String product) {
        return """
                {"kb": "%s", "title": "Update", "classification": "%s", "product": "%s", "mayRestart": true}""".formatted(kb, classification, product);
    }
}
