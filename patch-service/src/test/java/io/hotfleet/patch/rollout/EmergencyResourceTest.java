package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A frozen fleet that lacks December's hotpatch on 30 December 2026.
@QuarkusTest
class EmergencyResourceTest extends LiveTest {
    private static final String PRODUCT = "windows-server-2025";
    private static final String DECEMBER = "/rollouts/2026-12-" + PRODUCT;
    private static final String HOTPATCH = "KB5134633";
    private static final String UNKNOWN = "KB9000778";
    private static final List<String> CVES = List.of("CVE-2099-0011", "CVE-2099-0012");

    @BeforeEach
    void start() {
        fleet = new LiveFleetDriver("""
                {"clock": {"at": "2026-12-30T20:00:00Z"},
                 "policy": {"freezes": [{"name": "audit", "from": "2026-12-01", "to": "2027-01-06"}]}}""")
                .having(PRODUCT, "KB5131077")
                .machines(null, List.of("a", "b"))
                .entitled(List.of("a", "b"));
        rounds();
    }

    /// The other tests expect the shipped catalogue.
    @AfterEach
    void removeImports() {
        Api.call("DELETE", "fixed-cves/" + PRODUCT + "/" + HOTPATCH, "");
        CVES.forEach(cve -> Api.call("DELETE", "exploited-cves/" + cve, ""));
        Api.call("DELETE", "releases/" + PRODUCT + "/" + UNKNOWN, "");
    }

    @Test
    void anExploitedCveIsAProblemUntilItIsAcknowledged() {
        Api.put("fixed-cves", List.of(Map.of("product", PRODUCT, "kb", HOTPATCH, "cves", CVES)))
                .ok();
        assertThat(problems("EXPLOITED")).isEmpty();
        assertThat(post("/months/2026-12/acknowledge").status()).isEqualTo(400);

        exploit(CVES.getFirst());
        JsonNode problem = problems("EXPLOITED").getFirst();
        assertThat(problem.get("machines").findValuesAsText("machine")).containsExactly("a", "b");
        assertThat(problem.toString()).contains(CVES.getFirst() + " --all-products");

        post("/months/2026-12/acknowledge?reason=unused").ok();
        assertThat(problems("EXPLOITED")).isEmpty();
        exploit(CVES.getLast());
        assertThat(problems("EXPLOITED")).hasSize(1);

        post("/fixes/" + CVES.getLast() + "/expedite?passFreeze=true").ok();
        rounds();
        assertThat(fleet.open()).containsExactly("a " + HOTPATCH, "b " + HOTPATCH);
        assertThat(problems("EXPLOITED"))
                .singleElement()
                .asString()
                .contains("expedited already", "rollout acknowledge")
                .doesNotContain("rollout expedite");
    }

    @Test
    void onlyTheAuditedOptionPassesTheFreeze() {
        assertThat(post("/fixes/2026-12/expedite").ok().at("/notes/0").toString())
                .contains("the freeze audit");
        assertThat(post(DECEMBER + "/expedite").ok().at("/freeze/notice").toString())
                .contains("the freeze audit");
        rounds();
        assertThat(fleet.open()).isEmpty();
        assertThat(post("/fixes/december/expedite").status()).isEqualTo(400);

        assertThat(post(DECEMBER + "/expedite?passFreeze=true")
                        .ok()
                        .at("/freeze/passesBefore")
                        .asText())
                .startsWith("2027-01-06");
        rounds();
        assertThat(fleet.open()).hasSize(2);
        assertThat(post(DECEMBER + "/undo?passFreeze=true")
                        .ok()
                        .at("/freeze/passesBefore")
                        .asText())
                .startsWith("2027-01-06");
        Api.put(fleet.path("/requests/now"), Map.of("action", "RESTART", "targets", List.of("a"), "passFreeze", true))
                .ok();
        rounds();

        assertThat(fleet.commands()).hasSize(1);
        assertThat(Api.get("audit?fleet=" + fleet.id()).toString())
                .contains("passes_freezes_before", HOTPATCH + "/undo", "pass_freeze");
    }

    @Test
    void aFreezeThatIsAddedLaterWithdrawsWhatPassedTheEarlierOne() {
        post(DECEMBER + "/expedite?passFreeze=true").ok();
        Api.put(fleet.path("/requests/now"), Map.of("action", "RESTART", "targets", List.of("a"), "passFreeze", true))
                .ok();
        rounds();
        assertThat(fleet.open()).hasSize(2);

        Api.put(fleet.path("/holds/stop"), Map.of("reason", "auditors", "from", "2026-12-30", "to", "2026-12-31"))
                .ok();
        rounds();

        assertThat(fleet.open()).isEmpty();
        assertThat(Api.get(fleet.path(DECEMBER)).at("/freeze/notice").toString())
                .contains("the freeze stop");
    }

    @Test
    void anOfferAddsAReleaseOnlyAfterAConfirmation() {
        String confirm = "unknown-releases/" + UNKNOWN;
        assertThat(Api.call("POST", confirm + "?kind=OUT_OF_BAND", "").status()).isEqualTo(404);
        Api.put(fleet.path("/machines/a/offered-updates"), """
                {"restartPending": false, "updates": [{"kb": "%s", "title": "Security Update",
                  "classification": "SECURITY", "product": "WINDOWS", "mayRestart": true}]}""".formatted(UNKNOWN))
                .ok();

        assertThat(problems("UNKNOWN_RELEASE")).singleElement().asString().contains("release confirm " + UNKNOWN);
        assertThat(problems("UNATTENDED")).isEmpty();
        assertThat(Api.get(confirm).get("choices")).hasSize(5);
        assertThat(Api.call("POST", confirm + "?kind=BASELINE", "").status()).isEqualTo(400);

        Api.call("POST", confirm + "?kind=OUT_OF_BAND_HOTPATCH", "").ok();
        Api.call("POST", confirm + "?kind=OUT_OF_BAND_HOTPATCH", "").ok();

        assertThat(Api.call("POST", confirm + "?kind=OUT_OF_BAND", "").status()).isEqualTo(409);
        assertThat(Api.get("releases/" + PRODUCT + "/" + UNKNOWN)
                        .get("confidence")
                        .asText())
                .isEqualTo("uncertain");
        assertThat(problems("UNKNOWN_RELEASE")).isEmpty();
    }

    private void exploit(String cve) {
        Api.put("exploited-cves", List.of(Map.of("cve", cve, "dateAdded", "2026-12-29")))
                .ok();
    }

    private void rounds() {
        for (int round = 0; round < 3; round++) {
            clock.move(Duration.ofMinutes(1));
            controller.reconcile(term);
        }
    }

    private Api.Answer post(String path) {
        return Api.call("POST", fleet.path(path), "");
    }

    private List<JsonNode> problems(String kind) {
        return Api.get(fleet.path("/problems"))
                .get("items")
                .valueStream()
                .filter(problem -> problem.get("kind").asText().equals(kind))
                .toList();
    }
}
