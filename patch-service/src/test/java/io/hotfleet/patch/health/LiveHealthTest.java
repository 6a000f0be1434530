package io.hotfleet.patch.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.health.Observation;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.webhook.message.Watcher;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// From signals over REST to the engine's gate. Four servers run DNS and Kdc, and one of them is the pilot.
@QuarkusTest
class LiveHealthTest extends LiveTest {
    private static final String ROLLOUT = "2025-01-windows-server-2025";
    private static final String HEALTH = "/rollouts/" + ROLLOUT + "/health";
    private static final List<String> SERVERS = List.of("a", "b", "c", "d");
    private static final List<String> RUNNING = List.of("DNS", "Kdc");
    private static final Instant START = Instant.parse("2025-01-14T19:00:00Z");

    @Inject
    VerdictJob job;

    @Inject
    LiveFleets fleets;

    @Inject
    Terms leaders;

    @Inject
    Watcher watcher;

    private String pilot;
    private int hour;
    private int soakMinutes = 360;

    /// The other parts of the pilot's signals, by hour.
    private IntFunction<Map<String, Object>> parts = _ -> Map.of();

    @Test
    void theNextLeaderJudgesWhatIsLeftAndTheRingWaitsForIt() {
        updatePilot("hold");
        passHours(6, List.of("DNS"));
        long former = term;
        term = leaders.begin("another replica");
        job.pass(former);
        settle(Duration.ZERO);
        assertThat(health().get("verdict").asText()).isEqualTo("UNKNOWN");
        assertThat(fleet.open()).isEmpty();

        judge();
        assertThat(fleet.rollout(ROLLOUT).get("state").asText()).isEqualTo("HELD");
        assertThat(health().at("/findings/0/text").asText()).contains("KB5050009", "Kdc");
        assertThat(health().at("/findings/0/evidence/machines/0").asText()).isEqualTo(pilot);

        String id = health().at("/findings/0/id").asText();
        for (String scope : List.of(HEALTH, "")) {
            assertThat(Api.put(fleet.path(scope + "/dismissals/other"), "{}").status())
                    .isEqualTo(404);
            Api.put(fleet.path(scope + "/dismissals/" + id), "{}").ok();
            Api.put(fleet.path(scope + "/dismissals/" + id), "{}").ok();
            passHours(1, List.of("DNS"));
            judge();
            assertThat(health().at("/findings/0/dismissed").asText()).isEqualTo(scope.isEmpty() ? "FLEET" : "ROLLOUT");
            assertThat(fleet.open()).hasSize(3);

            fleet.delete(scope + "/dismissals/" + id);
            settle(Duration.ZERO);
            assertThat(fleet.open()).isEmpty();
        }
    }

    @Test
    void withoutTheOptInAFindingIsOnlyAnnouncedAndOnlyOnce() {
        updatePilot("warn");
        Api.put(
                        fleet.path("/webhooks/events"),
                        Map.of("kind", "cloudevents", "url", "http://127.0.0.1:" + RestAssured.port + "/unused"))
                .ok();
        for (int i = 0; i < 2; i++) {
            passHours(6, List.of("DNS"));
            judge();
        }

        assertThat(health().get("verdict").asText()).isEqualTo("UNHEALTHY");
        assertThat(fleet.open()).hasSize(3);
        assertThat(Api.get(fleet.path("/deliveries")).findValuesAsText("type")).containsOnlyOnce("rollout.finding");
        assertThat(RestAssured.get("/api/v1/" + fleet.path("/metrics")).asString())
                .containsPattern("hotfleet_health_findings\\{.*} 1.0");

        assertThat(messages()).hasSize(1);
    }

    @Test
    void aFindingLapsesWhenItsMachineRecoversButNotWhenItFallsSilent() {
        updatePilot("hold");
        passHours(6, List.of("DNS"));
        judge();
        passHours(7 * 24, null);
        judge();
        assertThat(fleet.open()).isEmpty();

        passHours(30, RUNNING);
        judge();
        assertThat(health().get("verdict").asText()).isEqualTo("HEALTHY");
        assertThat(fleet.open()).hasSize(3);
    }

    @Test
    void everydayEventsAndAnAgentUpgradeDuringTheSoakNeitherHoldNorSendAMessage() {
        updatePilotWith(hour -> hour < 5
                ? Map.of("events", Map.of())
                : Map.of(
                        "events",
                        Map.of("Backup/7", 1),
                        "furtherEvents",
                        Map.of("KDC/39", 9),
                        "metrics",
                        Map.of("tcpConnections", 100 * hour)));
        passHours(49, RUNNING);
        judge();

        assertThat(health().get("verdict").asText()).isEqualTo("HEALTHY");
        assertThat(health().get("symptomNotes").findValuesAsText("signal")).containsExactly("Backup/7");
        assertThat(health().get("unjudged"))
                .extracting(JsonNode::asText)
                .containsExactly("tcpConnections", "event:KDC/39");
        assertThat(health().get("notes").toString()).doesNotContain("SHORT_SOAK");
        assertThat(fleet.open()).hasSize(3);
        assertThat(messages()).isEmpty();
    }

    @Test
    void aCheckThatFailsAfterAnInterruptionNamesTheApplicationUntilItPasses() {
        inJanuary("{'applications': [{'application': 'erp', 'machines': ['b'], 'needs': ['a']}]}")
                .machines(null, List.of("a", "b"));
        settle(Duration.ofMinutes(1));
        fleet.done(fleet.commands().getFirst());
        settle(Duration.ofMinutes(1));
        settle(Duration.ofHours(3));

        sendCheck(1, false);
        assertThat(Api.get(fleet.path("/problems")).toString()).contains("erp may be down. It needs a,");
        sendCheck(2, true);
        assertThat(Api.get(fleet.path("/problems")).findValuesAsText("kind")).doesNotContain("NOT_RECONNECTED");
    }

    private void sendCheck(int hour, boolean passed) {
        Api.post(
                        fleet.path("/signals"),
                        List.of(Map.of("machine", "b", "hour", at(hour).toString(), "checks", Map.of("shop", passed))))
                .ok();
    }

    @Test
    void aLeakSendsAMessageAndHoldsNothing() {
        updatePilotWith(hour -> Map.of("metrics", Map.of("lsassPrivateBytes", 2e8 + 2e7 * Math.max(0, hour))));
        passHours(49, RUNNING);
        judge();

        assertThat(health().get("findings")).isEmpty();
        assertThat(health().at("/leaks/0/text").asText()).contains("lsass.exe", "maximum of 200 to");
        assertThat(fleet.open()).hasSize(3);
        assertThat(messages()).hasSize(1);

        Api.put(fleet.path("/dismissals/" + health().at("/leaks/0/id").asText()), "{}")
                .ok();
        assertThat(fleets.read(new FleetId(fleet.id()), OpenFindings::of)).isEmpty();
    }

    @Test
    void aStoredFindingOfTheEarlierFormatStaysAndItsDismissalCoversNamedServices() {
        String event = "Service Control Manager/7031";
        updatePilotWith(hour -> Map.of("events", Map.of(event, hour > 0 ? 1 : 0)));
        fleets.run(new FleetId(fleet.id()), in -> in.sql()
                .write("update rollout_health set verdict = $2 where fleet = $1", in.fleet(), """
                {"verdict": "HEALTHY", "holds": false, "judgedAt": 1736895600, "update": "KB5050009", "updated": 1, "judged": 1, "others": 3,
                 "notes": [], "plots": [], "findings": [{"id": "3d3e809a38", "update": "KB5050009", "text": "", "evidence": {"code": "NEW_EVENT",
                 "signal": "%s", "strong": false, "since": 1736884800, "machines": ["%s"], "updated": 1, "others": 3, "othersAffected": 0}}]}""".formatted(
                                event, pilot)));
        assertThat(health().get("verdict").asText()).isEqualTo("UNHEALTHY");
        passHours(5, RUNNING);
        judge();
        assertThat(fleet.rollout(ROLLOUT).get("state").asText()).isEqualTo("HELD");

        Api.put(fleet.path("/dismissals/3d3e809a38"), "{}").ok();
        parts = hour -> Map.of("furtherEvents", Map.of(event + "/Spooler", hour > 0 ? 1 : 0));
        observe(-7 * 24, 0, RUNNING);
        passHours(44, RUNNING);
        judge();
        assertThat(health().get("findings").findValuesAsText("dismissed")).containsExactly("FLEET");
        assertThat(fleet.open()).hasSize(3);
    }

    @Test
    void aShortSoakIsNotedWithoutAnotherApply() {
        updatePilot("hold");

        assertThat(health().at("/notes/0").asText()).isEqualTo("SHORT_SOAK");
    }

    @Test
    void aLongSoakIsWatchedToItsEnd() {
        soakMinutes = 14 * 24 * 60;
        updatePilot("hold");
        passHours(10 * 24, RUNNING);
        passHours(6, List.of("DNS"));
        judge();

        assertThat(fleet.rollout(ROLLOUT).get("state").asText()).isEqualTo("HELD");
    }

    @Test
    void sendersShareAnHourUntilItExpires() {
        inJanuary("{}").machines(null, SERVERS);
        send("'metrics': {'cpu': 5}, 'services': ['DNS']").ok();
        send("'metrics': {'queue': 7}").ok();
        send("'metrics': {'queue': 7}").ok();
        assertThat(stored())
                .containsExactly(new Observation(
                        START, Map.of("cpu", 5.0, "queue", 7.0), List.of("DNS"), null, null, null, null, null));

        clock.move(Duration.ofDays(29));
        job.pass(term);
        assertThat(send("'services': []").ok().toString()).isEqualTo("{\"stored\":0,\"ignored\":1}");
        assertThat(stored()).isEmpty();
    }

    @Test
    void aBadBatchIsRefusedWholeWithThePlaceOfItsFault() {
        inJanuary("{}").machines(null, SERVERS);
        Map.of(
                        "'metrics': {'cpu': -1}",
                        "/0/metrics",
                        "'services': [null]",
                        "/0/services",
                        "'checks': {'a': null}",
                        "/0/checks",
                        "'text': 'x'",
                        "text",
                        "'ports': "
                                + IntStream.range(0, 201)
                                        .mapToObj("'tcp/%d'"::formatted)
                                        .toList(),
                        "/0/ports",
                        "'ports': []}, {'machine': 'a'",
                        "/1/hour",
                        "'ports': []}, {'machine': 'x', 'hour': '" + START + "'",
                        "/1/machine")
                .forEach((parts, place) -> {
                    Api.Answer answer = send(parts);
                    assertThat(answer.status()).as(parts).isIn(400, 422);
                    assertThat(answer.body().toString()).contains(place);
                });
        assertThat(stored()).isEmpty();
    }

    @Test
    void aMachineGetsTheChecksOfItsRoles() {
        inJanuary("{'healthChecks': [{'name': 'ldap', 'role': 'DC', 'tcp': 389}, {'name': 'rdp', 'tcp': 3389}]}")
                .machines(null, SERVERS);
        Api.put(
                        fleet.path("/machines"),
                        List.of(Map.of(
                                "machine",
                                "dc",
                                "product",
                                "windows-server-2025",
                                "roles",
                                List.of("domain-controller"))))
                .ok();

        assertThat(Api.get(fleet.path("/machines/dc/checks")).findValuesAsText("name"))
                .containsExactly("ldap", "rdp");
        assertThat(Api.get(fleet.path("/machines/a/checks")).findValuesAsText("name"))
                .containsExactly("rdp");
        assertThat(Api.put(fleet.path("/policy"), Map.of("healthChecks", List.of(Map.of("name", "a"))))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void aCheckThatFailsAfterTheUpdateKeepsItFromTheNextNode() {
        inJanuary("{'healthFindings': 'hold'}").cluster("hv", 3, null);
        settle(Duration.ofMinutes(5));
        check(at(-1), true);
        job.pass(term);
        fleet.done(fleet.commands().getFirst());
        check(START, false);
        settle(Duration.ofMinutes(1));
        assertThat(fleet.open()).isEmpty();

        judge();
        assertThat(health().at("/findings/0/evidence/code").asText()).isEqualTo("CHECK_FAILED");
        assertThat(fleet.open()).isEmpty();
    }

    private List<String> messages() {
        Api.put(
                        fleet.path("/message-targets/ops"),
                        Map.of("kind", "email", "to", List.of("ops@contoso.example"), "events", List.of("finding")))
                .ok();
        for (int i = 0; i < 3; i++) {
            watcher.watch();
            clock.move(Duration.ofMinutes(1));
        }
        return Api.get(fleet.path("/deliveries")).findValuesAsText("subject").stream()
                .filter(subject -> subject.contains("Health finding (January 2025"))
                .toList();
    }

    private void updatePilotWith(IntFunction<Map<String, Object>> parts) {
        soakMinutes = 48 * 60;
        updatePilot("hold");
        this.parts = parts;
        observe(-7 * 24, 0, RUNNING);
    }

    private Map<String, Object> signal(String name, int hour, List<String> ofPilot) {
        Map<String, Object> signal = new HashMap<>(name.equals(pilot) ? parts.apply(hour) : Map.of());
        signal.putAll(Map.of(
                "machine", name, "hour", at(hour).toString(), "services", name.equals(pilot) ? ofPilot : RUNNING));
        return signal;
    }

    private void check(Instant time, boolean passed) {
        Api.post(
                        fleet.path("/signals"),
                        List.of(Map.of("machine", "hv-1", "hour", time.toString(), "checks", Map.of("shop", passed))))
                .ok();
    }

    private void updatePilot(String findings) {
        inJanuary(
                        "{'healthFindings': '%s', 'everydayEvents': ['Backup'], 'rings': [{'sharePercent': 25, 'soakMinutes': %d}, {'sharePercent': 100}]}"
                                .formatted(findings, soakMinutes))
                .machines(null, SERVERS);
        observe(-7 * 24, 0, null);
        settle(Duration.ofMinutes(1));
        JsonNode command = fleet.commands().getFirst();
        pilot = command.get("machine").asText();
        fleet.done(command);
        judge();
    }

    /// @param services those of the pilot; null if it is silent
    private void passHours(int hours, List<String> services) {
        clock.move(Duration.ofHours(hours));
        observe(hour, hour + hours, services);
        hour += hours;
    }

    private void observe(int from, int to, List<String> ofPilot) {
        Api.post(
                        fleet.path("/signals"),
                        SERVERS.stream()
                                .filter(name -> ofPilot != null || !name.equals(pilot))
                                .flatMap(name -> IntStream.range(from, to).mapToObj(i -> signal(name, i, ofPilot)))
                                .toList())
                .ok();
    }

    private static Instant at(int hour) {
        return START.plus(Duration.ofHours(hour));
    }

    private void judge() {
        job.pass(term);
        settle(Duration.ZERO);
    }

    private JsonNode health() {
        return Api.get(fleet.path(HEALTH));
    }

    private Api.Answer send(String parts) {
        return Api.post(
                fleet.path("/signals"),
                "[{'machine': 'a', 'hour': '%s', %s}]".formatted(START, parts).replace('\'', '"'));
    }

    private List<Observation> stored() {
        return fleets
                .read(new FleetId(fleet.id()), in -> new SignalTables(in.sql(), in.fleet())
                        .read(List.of(1), Instant.EPOCH))
                .getOrDefault(1, List.of())
                .stream()
                .flatMap(day -> SignalDay.read(day).stream())
                .toList();
    }
}
