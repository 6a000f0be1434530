package io.hotfleet.patch.webhook;

import static io.hotfleet.patch.testing.MailServer.MAILS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.patch.leadership.UnscheduledFleets;
import io.hotfleet.patch.map.CensusJob;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.MailServer;
import io.hotfleet.patch.webhook.message.UnscheduledMessages;
import io.hotfleet.patch.webhook.message.Watcher;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Statements;
import io.hotfleet.report.Format;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.wording.Language;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Quarkus Mailer's mock is on in tests, so these also show that it cannot swallow a message.
@QuarkusTest
@Tag("thorough")
class MessageTest extends LiveTest {
    private static final String ROLLOUT = "2025-01-windows-server-2025";
    private static final String OPS =
            "'kind': 'email', 'to': ['ops@contoso.example'], 'events': ['hold', 'failure', 'not-back', 'approval', 'end']";

    @Inject
    Watcher watcher;

    @Inject
    Dispatcher dispatcher;

    @Inject
    CensusJob census;

    @Inject
    UnscheduledFleets unscheduled;

    @Inject
    UnscheduledMessages unscheduledMessages;

    @Inject
    Statements sql;

    @Inject
    ObjectMapper json;

    @BeforeEach
    void emptyTheMailbox() {
        MAILS.clear();
        MailServer.OAUTH_ATTEMPTS.clear();
        MailServer.ACCOUNT_LOCKED.set(false);
    }

    @Test
    void fiveHundredCrashesAreOneMessageWithTwoLeaders() throws Exception {
        inJanuary("{'failureGate': {'number': 0}}")
                .machines(
                        null,
                        IntStream.rangeClosed(1, 501).mapToObj(i -> "web-" + i).toList());
        target("ops", OPS).ok();
        settle(Duration.ZERO);
        List<JsonNode> commands = Api.get(fleet.path("/changes?limit=500"))
                .get("items")
                .valueStream()
                .toList();
        report(commands, one -> Map.of("seq", 1, "command", one.get("id"), "kb", one.get("kb")));
        settle(Duration.ofMinutes(2));
        report(commands, _ -> Map.of("seq", 2, "cause", "STOP_ERROR"));
        settle(Duration.ofMinutes(1));

        census.count(term, 4_000);
        watcher.watch();
        clock.move(Duration.ofMinutes(1));
        CompletableFuture<Void> formerLeader = CompletableFuture.runAsync(watcher::watch, Thread::startVirtualThread);
        watcher.watch();
        formerLeader.join();

        assertThat(mail())
                .contains(
                        ": Rollout stopped (January 2025, KB5050009, Windows Server 2025); 500 machines crashed",
                        "If KB5050009 is the cause, block and remove it",
                        "web-1: KB5050009",
                        "and 440 more",
                        "http://localhost:8080/" + fleet.path("/rollouts/" + ROLLOUT))
                .containsOnlyOnce("hotfleet rollout undo " + fleet.id() + " KB5050009")
                .doesNotContain("continue anyway");
        clock.move(Duration.ofHours(2));
        assertThat(mail()).isEmpty();
    }

    @Test
    void approvalFailureAndEndAreReportedInGerman() throws Exception {
        inJanuary("{'approvalRequired': true}").machines(null, List.of("web"));
        target("ops", OPS + ", 'language': 'de', 'zone': 'W. Europe Standard Time'")
                .ok();
        assertThat(mail())
                .contains("Genehmigung erforderlich (Januar 2025", "1 Computer erhält", "Europe/Berlin")
                .doesNotContain("weiteres Thema");

        Api.put(fleet.path("/approvals/" + ROLLOUT), Map.of("reference", "CHG1"))
                .ok();
        assertThat(mail()).isEmpty();
        fleet.failed(fleet.commands().getFirst());
        assertThat(mail()).contains("Update auf 1 Computer fehlgeschlagen", "- web");

        settle(Duration.ofHours(25));
        fleet.done(fleet.commands().getFirst());
        assertThat(mail()).contains("Rollout abgeschlossen", "1 von 1");

        target("newcomer", OPS).ok();
        assertThat(mail()).isEmpty();
    }

    @Test
    void pendingRestartIsShownEverywhereAndRepeatedBeforeTheNextWindow() throws Exception {
        inJanuary("{}")
                .cluster("sql", 1, "{\"day\": \"wednesday\", \"start\": \"00:00\", \"hours\": 6, \"zone\": \"UTC\"}");
        target("ops", OPS).ok();
        settle(Duration.ofHours(5));
        JsonNode command = fleet.commands().getFirst();
        fleet.report(
                "sql-1",
                Map.of(
                        "outcome",
                        "DEFERRED",
                        "command",
                        command.get("id"),
                        "kb",
                        command.get("kb"),
                        "code",
                        "RESTART_PENDING",
                        "state",
                        "a restart is pending"));
        settle(Duration.ofHours(24));
        assertThat(mail())
                .contains(
                        "1 machine could not begin",
                        "sql-1: “a restart is pending”",
                        "machine restart",
                        "window begins on 22 Jan 2025");

        census.count(term, 1_000);
        JsonNode problems = Api.get(fleet.path("/problems")).get("items");
        assertThat(problems.findValuesAsText("kind")).containsExactly("DEFERRED", "RESTART_MACHINES");
        assertThat(List.of("/map", "/map?brief=true", "/plan"))
                .map(path -> Api.get(fleet.path(path)).get("problems"))
                .containsOnly(problems);
        UpdatePlan plan = json.treeToValue(Api.get(fleet.path("/plan")), UpdatePlan.class);
        assertThat(PlanReport.of(plan, Language.DE).render(Format.HTML))
                .asString(StandardCharsets.UTF_8)
                .contains("1 Problem erfordert", "sql-1: a restart is pending", "hotfleet machine restart");

        settle(Duration.ofDays(2));
        assertThat(mail()).isEmpty();
        settle(Duration.ofDays(1));
        assertThat(mail()).contains("Reminder: 1 machine could not begin");
        assertThat(Api.get(fleet.path("/map?brief=true")).get("problems").findValuesAsText("kind"))
                .contains("LIST_STALE");
    }

    @Test
    void fleetWithoutRoundsIsAnnouncedOnceWithoutALeaderAndRecoversByItself() throws Exception {
        inJanuary("{}").machines(null, List.of("web"));
        target("ops", OPS).ok();
        assertThat(mail()).isEmpty();

        clock.move(Duration.ofMinutes(3));
        lookForUnscheduledFleets();
        assertThat(problemKinds()).doesNotContain("NOT_SCHEDULED");

        for (int minute = 0; minute < 8; minute++) {
            clock.move(Duration.ofMinutes(1));
            lookForUnscheduledFleets();
            unscheduledMessages.announce();
            dispatcher.dispatch();
        }
        assertThat(problemKinds()).startsWith("NOT_SCHEDULED");
        assertThat(Api.get("leader").get("unscheduledFleets").asInt()).isPositive();
        assertThat(MAILS).hasSize(1);
        assertThat(MAILS.removeFirst().getSubject()).contains("Hotfleet has stopped working on this fleet");

        for (int minute = 0; minute < 2; minute++) {
            watcher.watch();
            clock.move(Duration.ofMinutes(1));
            dispatcher.dispatch();
        }
        assertThat(MAILS).as("a leader does not repeat it").isEmpty();

        assertThat(mail()).isEmpty();
        assertThat(problemKinds()).doesNotContain("NOT_SCHEDULED");

        // Until this look, the instance stands in for the leader, and would take the deliveries of later tests.
        unscheduled.look();
        assertThat(unscheduled.latest()).map(Object::toString).doesNotContain(fleet.id());
    }

    /// Often enough for the grace after a start to end.
    private void lookForUnscheduledFleets() {
        IntStream.range(0, 10).forEach(_ -> unscheduled.look());
    }

    private List<String> problemKinds() {
        return Api.get(fleet.path("/problems"))
                .get("items")
                .valueStream()
                .map(item -> item.get("kind").asText())
                .toList();
    }

    /// The fleets that other tests have left get no rounds either.
    @AfterEach
    void forgetUnscheduledFleets() {
        sql.query("delete from unscheduled_fleet");
    }

    @Test
    void summaryComesOnceAWeekAndNamesTheAgentsProblems() throws Exception {
        inJanuary("{}").machines(null, List.of("web"));
        fleet.report("web", Map.of("outcome", "ONLINE"));
        target("ops", "'kind': 'email', 'to': ['ops@contoso.example'], 'events': ['summary']")
                .ok();
        assertThat(mail()).contains("Weekly summary", "Servers: 1. Waiting: 1.", "0 of 1", "Nothing needs attention");
        Api.put(fleet.path("/machines/web/agent"), """
                {"version": "0.3.0", "mode": "REPORT_ONLY", "selfTest": {"passed": 9, "failed": 1, "skipped": 0, "failures": []}}""").ok();

        List<String> week = new ArrayList<>();
        for (int day = 0; day < 7; day++) {
            clock.move(Duration.ofDays(1).minusMinutes(2));
            week.add(mail());
        }
        assertThat(week)
                .filteredOn(mail -> !mail.isEmpty())
                .singleElement()
                .asString()
                .contains("1 agent only reports", "self-test failed on 1 machine");
    }

    @Test
    void aGermanMessageGivesItsReasonInGerman() throws Exception {
        inJanuary("{'failureGate': {'number': 0}}").machines(null, List.of("web-1", "web-2"));
        target("ops", OPS + ", 'language': 'de'").ok();
        settle(Duration.ZERO);

        fleet.failed(fleet.commands().getFirst());

        assertThat(mail()).contains("Grund: Ring all: 1 von 2 Computern fehlgeschlagen");
        JsonNode decision = Api.get(fleet.path("/rollouts/" + ROLLOUT + "/decisions"))
                .get("decisions")
                .get(0);
        assertThat(decision.get("reason").asText()).isEqualTo("ring all: 1 of 2 machines failed; the limit is 0");
        assertThat(decision.at("/message/code").asText()).isEqualTo("FAILURE_LIMIT");
    }

    @Test
    void anExploitedCveWarnsBeforeItsDeadlineAndExpeditingMeetsIt() throws Exception {
        inJanuary("{'deadlineMinutes': 20160, 'exploitedDeadlineMinutes': 4320}")
                .cluster("sql", 3, "{\"day\": \"saturday\", \"start\": \"22:00\", \"hours\": 6, \"zone\": \"UTC\"}");
        target("ops", "'kind': 'email', 'to': ['ops@contoso.example'], 'events': ['deadline']")
                .ok();
        assertThat(mail()).isEmpty();
        try {
            Api.put(
                            "fixed-cves",
                            List.of(Map.of(
                                    "product",
                                    "windows-server-2025",
                                    "kb",
                                    "KB5050009",
                                    "cves",
                                    List.of("CVE-2099-0002"))))
                    .ok();
            Api.put("exploited-cves", List.of(Map.of("cve", "CVE-2099-0002", "dateAdded", "2025-01-14")))
                    .ok();
            assertThat(mail())
                    .contains(
                            "3 machines will miss a deadline",
                            "- sql-3: ",
                            "CVE-2099-0002 is exploited",
                            "waiting for the maintenance window");
            assertThat(fleet.rollout(ROLLOUT).at("/deadline/atRisk").asBoolean())
                    .isTrue();

            String expedite = fleet.path("/rollouts/" + ROLLOUT + "/expedite");
            assertThat(Api.post(expedite + "?restartMinutes=-1", "").status()).isEqualTo(400);
            Api.post(expedite + "?restartMinutes=600", "").ok();
            assertThat(mail()).isEmpty();
            assertThat(fleet.commands()).hasSize(1);
            assertThat(Api.get(fleet.path("/plan")).get("late")).isEmpty();

            Api.call("DELETE", expedite, "").ok();
            settle(Duration.ofDays(3));
            assertThat(mail()).contains("3 machines have missed a deadline");
        } finally {
            Api.call("DELETE", "fixed-cves/windows-server-2025/KB5050009", "").ok();
            Api.call("DELETE", "exploited-cves/CVE-2099-0002", "").ok();
        }
    }

    @Test
    void aMissingApprovalPutsTheDeadlineAtRiskAlthoughThePlanMeetsIt() throws Exception {
        inJanuary("{'deadlineMinutes': 2880, 'approvalRequired': true}").machines(null, List.of("web"));
        target("ops", "'kind': 'email', 'to': ['ops@contoso.example'], 'events': ['deadline']")
                .ok();
        assertThat(mail()).isEmpty();

        clock.move(Duration.ofMinutes(30));
        assertThat(mail()).contains("Deadline at risk (January 2025");
    }

    @Test
    void restartingMachineIsReportedOnlyWhenItIsOverdue() throws Exception {
        inJanuary("{}").cluster("sql", 3, "null");
        target("ops", OPS).ok();
        settle(Duration.ZERO);
        String machine = fleet.commands().getFirst().get("machine").asText();
        fleet.gone(machine);
        assertThat(mail()).isEmpty();

        // The fleet has its own clock, whose last jump its machines may not have reported yet.
        clock.move(Duration.ofMinutes(15 + LiveFleet.BUSY_JUMP_MINUTES));
        assertThat(mail()).contains("1 machine has not come back", "- " + machine);
    }

    @Test
    void failingTargetIsShownElsewhereAndLosesNothing() throws Exception {
        try (Receiver workflow = new Receiver(_ -> 202)) {
            inJanuary("{}").machines(null, List.of("web"));
            Api.put(fleet.path("/holds/freeze"), Map.of("reason", "<b>Year end</b>"))
                    .ok();
            target("ops", OPS).ok();
            target(
                            "channel",
                            "'kind': 'teams', 'events': ['failure'], 'url': '%s/invoke?sp=%%2Frun&sig=SIGNATURE'"
                                    .formatted(workflow.url()))
                    .ok();
            MailServer.ACCOUNT_LOCKED.set(true);
            assertThat(mail()).isEmpty();
            watcher.watch();
            clock.move(Duration.ofMinutes(30));
            assertThat(mail()).isEmpty();

            assertThat(Api.get(fleet.path("/overview"))
                            .get("failingMessageTargets")
                            .asInt())
                    .isOne();
            assertThat(workflow.calls).singleElement().satisfies(call -> {
                assertThat(call.query()).isEqualTo("sp=%2Frun&sig=SIGNATURE");
                assertThat(call.at("/attachments/0/contentType")).isEqualTo("application/vnd.microsoft.card.adaptive");
                assertThat(call.body())
                        .contains("The target ops does not get its messages", "535", "quarkus.mailer.password");
            });

            assertThat(MailServer.OAUTH_ATTEMPTS)
                    .as("passwords that were sent as a token")
                    .isEmpty();

            MailServer.ACCOUNT_LOCKED.set(false);
            assertThat(test("ops").get("delivered").asBoolean()).isTrue();
            dispatcher.dispatch();
            assertThat(MAILS.removeFirst().getSubject()).endsWith("Test message");
            assertThat(mail()).contains("Rollout held", "hotfleet hold remove", "<b>Year end</b>");
            assertThat(Api.get(fleet.path("/overview"))
                            .get("failingMessageTargets")
                            .asInt())
                    .isZero();
        }
    }

    @Test
    void tonightsRestartsAreAnnouncedOnceAtTheTargetsTime() throws Exception {
        inJanuary("{'approvalRequired': true}")
                .cluster("sql", 3, "{\"day\": \"wednesday\", \"start\": \"02:00\", \"hours\": 6, \"zone\": \"UTC\"}")
                .cluster("later", 3, "{\"day\": \"saturday\", \"start\": \"22:00\", \"hours\": 6, \"zone\": \"UTC\"}");
        LocalTime inAnHour = LocalTime.ofInstant(clock.instant().plusSeconds(3_600), ZoneId.of("Asia/Tokyo"))
                .truncatedTo(ChronoUnit.MINUTES);
        target(
                        "ops",
                        "'kind': 'email', 'to': ['ops@contoso.example'], 'events': ['restarts'], 'zone': 'Asia/Tokyo', 'restartsAt': '%s'"
                                .formatted(inAnHour))
                .ok();
        assertThat(mail()).isEmpty();

        clock.move(Duration.ofHours(1));
        assertThat(mail())
                .contains("3 machines restart within 24 hours", "Wed 15 Jan 2025, 11:00 JST: sql-", ", if approved")
                .doesNotContain("later-");
        clock.move(Duration.ofHours(1));
        assertThat(mail()).isEmpty();
    }

    @Test
    void targetOfAnApplicationGetsOnlyTheRestartsThatConcernItAndTheirEnd() throws Exception {
        inJanuary("{'approvalRequired': true, 'rings': [{'name': 'all', 'sharePercent': 100}]}")
                .machines(null, List.of("db-1", "erp-1", "lab-1"));
        setApplication("erp");
        assertThat(target("owner", OPS + ", 'application': 'erq'").status()).isEqualTo(400);
        LocalTime inTwoHours = LocalTime.ofInstant(clock.instant().plusSeconds(7_200), ZoneId.of("UTC"))
                .truncatedTo(ChronoUnit.MINUTES);
        JsonNode stored = target(
                        "owner",
                        "'kind': 'email', 'to': ['ops@contoso.example'], 'application': 'ERP', 'restartsAt': '%s'"
                                .formatted(inTwoHours))
                .ok();
        assertThat(stored.at("/settings/events")).map(JsonNode::asText).containsExactly("restarts", "end");

        assertThat(mail()).contains("2 machines restart", ": db-1", ": erp-1").doesNotContain("lab-1");

        Api.put(fleet.path("/approvals/" + ROLLOUT), Map.of("reference", "CHG1"))
                .ok();
        for (int turn = 0; turn < 4; turn++) {
            settle(Duration.ofMinutes(1));
            fleet.commands().forEach(fleet::done);
        }
        assertThat(mail())
                .contains("Rollout finished", "belong to erp or interrupt it: db-1, erp-1.", "None of them lacks")
                .doesNotContain("lab-1");

        setApplication("shop");
        assertThat(mail()).contains("The application no longer exists");
        assertThat(mail()).isEmpty();
    }

    private void setApplication(String name) {
        Api.post(
                        fleet.path("/machine-edits"),
                        Map.of("machines", List.of("erp-1"), "application", name, "needs", List.of("db-1")))
                .ok();
    }

    @Test
    void removalByHandIsNoFailedInstallation() throws Exception {
        inJanuary("{}").machines(null, List.of("web"));
        target("ops", OPS).ok();
        settle(Duration.ZERO);
        fleet.done(fleet.commands().getFirst());
        assertThat(mail()).contains("Rollout finished (");

        fleet.report("web", Map.of("outcome", "RESTARTED", "kb", "KB5048667"));
        assertThat(mail()).contains("Update removed by hand from 1 machine").doesNotContain("failed", "finished");
    }

    @Test
    void refusedRecipientIsAnErrorButTheOthersGetTheMessage() {
        inJanuary("{}");
        target("ops", "'kind': 'email', 'to': ['gone@contoso.example', 'ops@contoso.example']")
                .ok();

        assertThat(test("ops").get("error").asText()).endsWith("refused the recipients gone@contoso.example");
        assertThat(MAILS).hasSize(1);
    }

    @Test
    void workflowsAddressIsKeptButNeverShown() throws Exception {
        try (Receiver workflow = new Receiver(call -> Receiver.Reply.of(410, call.query()))) {
            inJanuary("{'approvalRequired': true}").machines(null, List.of("web"));
            JsonNode stored = target(
                            "channel", "'kind': 'teams', 'url': '%s/SIGNATURE?sig=SIGNATURE'".formatted(workflow.url()))
                    .ok();
            target("channel", "'kind': 'teams', 'language': 'de'").ok();
            assertThat(mail()).isEmpty();

            assertThat(List.of(
                                    stored,
                                    test("channel"),
                                    Api.get(fleet.path("/message-targets")),
                                    Api.get(fleet.path("/deliveries")),
                                    Api.get("audit?fleet=" + fleet.id()))
                            .toString())
                    .contains("returned status 410", "\"dead\":1", "url_sha256")
                    .doesNotContain("SIGNATURE");
        }
    }

    @Test
    void targetsThatCannotWorkAreRefused() {
        inJanuary("{}");

        Map.of(
                        "/to",
                        "'kind': 'email'",
                        "/to/0",
                        "'kind': 'email', 'to': ['a@contoso.example, b@contoso.example']",
                        "/kind",
                        "'kind': 'sms'",
                        "/url",
                        "'kind': 'teams'",
                        "/urlSecret",
                        "'kind': 'teams', 'urlSecret': 'absent'",
                        "/events",
                        "'kind': 'teams', 'events': ['crash']",
                        "/zone",
                        OPS + ", 'zone': 'Berlin'",
                        "/restartsAt",
                        OPS + ", 'restartsAt': '3pm'")
                .forEach((pointer, fields) -> assertThat(
                                target("ops", fields).body().findValuesAsText("pointer"))
                        .containsExactly(pointer));
    }

    private Api.Answer target(String name, String fields) {
        return Api.put(fleet.path("/message-targets/" + name), "{" + fields.replace('\'', '"') + "}");
    }

    private JsonNode test(String name) {
        return Api.post(fleet.path("/message-targets/" + name + "/test"), "").ok();
    }

    private void report(List<JsonNode> commands, Function<JsonNode, Map<String, Object>> fields) {
        Api.post(
                        fleet.path("/reports"),
                        commands.stream()
                                .map(one -> Api.JSON
                                        .<ObjectNode>valueToTree(fields.apply(one))
                                        .put("machine", one.get("machine").asText())
                                        .put("outcome", "RESTARTED"))
                                .toList())
                .ok();
    }

    /// The subject and text of the only mail of the next two minutes; empty if there is none.
    private String mail() throws Exception {
        for (int minute = 0; minute < 2; minute++) {
            settle(Duration.ofMinutes(1));
            watcher.watch();
            dispatcher.dispatch();
        }
        assertThat(MAILS).hasSizeLessThan(2);
        if (MAILS.isEmpty()) {
            return "";
        }
        MimeMessage mail = MAILS.removeFirst();
        assertThat(mail.getContentType()).startsWith("text/plain");
        assertThat(mail.getHeader("Message-ID")).hasSize(1);
        return mail.getSubject() + "\n" + mail.getContent();
    }
}
