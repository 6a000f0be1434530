package io.hotfleet.patch.planner.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.planner.machine.AwaitedGuests;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Mark.Event;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepSkip;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The codec against the text of version 0.3.0, and every query that searches this text against what the codec writes.
@QuarkusTest
class NodeCodecTest extends LiveTest {
    private static final String JANUARY = "2025-01-windows-server-2025";
    private static final String BASELINE = "KB5050009";
    private static final String MARKS_TEXT = """
        STOP_ERROR 1 true KB1
        POWER_LOSS 2 false KB1
        UNEXPLAINED_RESTART 3 true text of an agent
        REMOVED 4 false KB1
        DOWN 5 false -
        SILENT 6 true KB1
        STARTED 7 false -
        DEFERRED 8 false KB2
        DEFERRALS 8 false 2 3 RESTART_PENDING no+RESTART_NOW+100%25
        STEP_DELAY 9 false snapshot unanswered 4 2\s
        STEP_DELAY 9 false backup not_yet 9 0 job+7+l%C3%A4uft+%2B+5%25
        STEP_SKIP 7 false snapshot issuer%23id+%28Anna+M%C3%BCller%29
        REPORT_ONLY 7 false -
        OVERDUE 8 false KB2
        OUTSIDE_CLUSTER 8 false KB2
        PAUSED 8 false -
        WITH_HOST 23 true RETURNING 1736881200000 false 7
        SLOT_TAKEN 21 false -
        OVERRUN_ACCEPTED 22 false -
        CLAIM_TURN 90 false KB2
        RETURNED_WITHOUT 8 false KB2
        OUTAGE 8 false KB2
        EXCUSED_RESTART 8 false KB2
        REPEATED_RESTART 8 false KB2
        MISSED_WINDOW 8 false KB2
        POST_SCRIPT_FAILED 8 false KB2
        CHECK_FAILED 8 false KB2
        STILL_FAILING 8 false KB2
        GUESTS_OFF 8 true KB2
        AWAITED_GUESTS 38 true 2 7 KB2 3 - 97,-12
        RECONNECT_SCRIPT 0 false -
        INTERRUPTED 9 false FAILED 3 4 8 exit+code+1
        LEAVING_CLUSTER 8 false KB2
        LEFT_CLUSTER 8 false KB2
        LEFT_CLUSTER_AGAIN 8 false KB2
        REVERTED 8 false KB2
        REVERTED_AGAIN 8 false KB2
        ON_HOLD 8 false KB2
        WINDOW_HELD 8 false KB2
        CUMULATIVE_CHOSEN 8 false KB2
        CUMULATIVE_EXPEDITED 8 false KB2
        UNANSWERED 8 false KB2
        RECONNECT_WITHDRAWN 8 false -
        FOUND_GONE 8 false KB2
        UNDONE 8 false KB2
        UNINSTALLED 8 false KB2
        UNORDERED 8 false Admin+Center
        NOT_REMOVABLE 8 false it+is+permanent
        SUPERSEDED 9 false KB2
        SUCCESSOR 9 false KB3
        HOTPATCH_OFFERED 9 false KB3
        ONLY_CUMULATIVE_OFFERED 9 false KB3
        UNKNOWN_OFFER 9 false KB4
        LICENCE_REFUSED 9 false KB4
        ABANDONED 10 false KB2
        DEFERRED 10 true INSTALL
        UNKNOWN_BUILD 11 false present; build 26100.9999,
        UNKNOWN_BUILD 11 true present,KB5
        ACCEPTED 12 false 2025-01-windows-server-2025
        EXCUSED 13 false 2025-01-windows-server-2025
        ACCEPTED 14 false december
        SKIPPED 15 false 2025-01-windows-server-2025
        UPDATE_NOW 500 false a FIX::true,INSTALL:KB2:false
        RESTART_NOW 400 true b FIX::true
        UNDO_NOW 300 false c UNINSTALL:KB1:true
        REQUEST_DONE 0 false d
        REQUEST_FAILED 0 false e""";
    private static final String LEDGER_TEXT = """
        KB11 MISSING true 20 0 0 - - KB8 KB9
        KB12 FAILED false 21 2 31 january - KB7
        KB13 INSTALLED true 22 0 32 january KB1
        KB14 RETURNED true 23 0 33  -""";
    private static final OtherLedger LEDGER = OtherLedger.of(List.of(
            new OtherLedger.Returned("KB14", true, 23, 33, "", null),
                    new OtherLedger.Missing("KB11", true, 20, List.of("KB8", "KB9")),
            new OtherLedger.Failed("KB12", false, 21, 31, "january", 2, List.of("KB7")),
                    new OtherLedger.Installed("KB13", true, 22, 32, "january", "KB1")));
    private static final Marks MARKS = new Marks(
            7,
            List.of(
                    new Event(Kind.STOP_ERROR, "KB1", 1, true),
                    new Event(Kind.POWER_LOSS, "KB1", 2, false),
                    new Event(Kind.UNEXPLAINED_RESTART, "text of an agent", 3, true),
                    new Event(Kind.REMOVED, "KB1", 4, false),
                    new Event(Kind.DOWN, null, 5, false),
                    new Event(Kind.SILENT, "KB1", 6, true),
                    new Event(Kind.STARTED, null, 7, false),
                    new Event(Kind.DEFERRED, "KB2", 8, false),
                    new Mark.Deferrals(ReportMeaning.ReportCode.RESTART_PENDING, "no RESTART_NOW 100%", 2, 8, 3),
                    new StepDelay("snapshot", new StepAnswer(StepAnswer.Result.UNANSWERED, "", 9), 4, 2),
                    new StepDelay("backup", new StepAnswer(StepAnswer.Result.NOT_YET, "job 7 läuft + 5%", 9), 9, 0),
                    new StepSkip("snapshot", "issuer#id (Anna Müller)", 7),
                    new Mark.ReportOnly(7),
                    new Event(Kind.OVERDUE, "KB2", 8, false),
                    new Event(Kind.OUTSIDE_CLUSTER, "KB2", 8, false),
                    new Event(Kind.PAUSED, null, 8, false),
                    new HostOutage(HostOutage.Phase.RETURNING, 23, 1_736_881_200_000L, true, false, 7),
                    new Event(Kind.SLOT_TAKEN, null, 21, false),
                    new Event(Kind.OVERRUN_ACCEPTED, null, 22, false),
                    new Mark.ClaimTurn("KB2", 90),
                    new Event(Kind.RETURNED_WITHOUT, "KB2", 8, false),
                    new Event(Kind.OUTAGE, "KB2", 8, false),
                    new Event(Kind.EXCUSED_RESTART, "KB2", 8, false),
                    new Event(Kind.REPEATED_RESTART, "KB2", 8, false),
                    new Event(Kind.MISSED_WINDOW, "KB2", 8, false),
                    new Event(Kind.POST_SCRIPT_FAILED, "KB2", 8, false),
                    new Event(Kind.CHECK_FAILED, "KB2", 8, false),
                    new Event(Kind.STILL_FAILING, "KB2", 8, false),
                    new Event(Kind.GUESTS_OFF, "KB2", 8, true),
                    new AwaitedGuests(new AwaitedGuests.Pending(3, List.of(), List.of(97, -12)), 38, 2, 7, "KB2", true),
                    new Mark.ReconnectScript(),
                    new Interruption(Interruption.State.FAILED, 3, 4, 8, 9, "exit code 1"),
                    new Event(Kind.LEAVING_CLUSTER, "KB2", 8, false),
                    new Event(Kind.LEFT_CLUSTER, "KB2", 8, false),
                    new Event(Kind.LEFT_CLUSTER_AGAIN, "KB2", 8, false),
                    new Event(Kind.REVERTED, "KB2", 8, false),
                    new Event(Kind.REVERTED_AGAIN, "KB2", 8, false),
                    new Event(Kind.ON_HOLD, "KB2", 8, false),
                    new Event(Kind.WINDOW_HELD, "KB2", 8, false),
                    new Event(Kind.CUMULATIVE_CHOSEN, "KB2", 8, false),
                    new Event(Kind.CUMULATIVE_EXPEDITED, "KB2", 8, false),
                    new Event(Kind.UNANSWERED, "KB2", 8, false),
                    new Event(Kind.RECONNECT_WITHDRAWN, null, 8, false),
                    new Event(Kind.FOUND_GONE, "KB2", 8, false),
                    new Event(Kind.UNDONE, "KB2", 8, false),
                    new Event(Kind.UNINSTALLED, "KB2", 8, false),
                    new Mark.Unordered("Admin Center", 8),
                    new Mark.NotRemovable("it is permanent", 8),
                    new Event(Kind.SUPERSEDED, "KB2", 9, false),
                    new Event(Kind.SUCCESSOR, "KB3", 9, false),
                    new Event(Kind.HOTPATCH_OFFERED, "KB3", 9, false),
                    new Event(Kind.ONLY_CUMULATIVE_OFFERED, "KB3", 9, false),
                    new Event(Kind.UNKNOWN_OFFER, "KB4", 9, false),
                    new Event(Kind.LICENCE_REFUSED, "KB4", 9, false),
                    new Event(Kind.ABANDONED, "KB2", 10, false),
                    new Mark.LostCommand(Command.Action.INSTALL, 10, true),
                    new Mark.UnknownBuild("26100.9999", null, 11, false),
                    new Mark.UnknownBuild(null, "KB5", 11, true),
                    new Mark.Ruled(Mark.Ruling.ACCEPTED, JANUARY, 12),
                    new Mark.Ruled(Mark.Ruling.EXCUSED, JANUARY, 13),
                    new Mark.Ruled(Mark.Ruling.ACCEPTED, "december", 14),
                    new Mark.Ruled(Mark.Ruling.SKIPPED, JANUARY, 15),
                    new OpenRequest.Granted(
                            RequestAction.UPDATE,
                            "a",
                            List.of(RequestStep.RESTART, new RequestStep(Command.Action.INSTALL, "KB2", false)),
                            500),
                    new OpenRequest.Granted(RequestAction.RESTART, "b", List.of(RequestStep.RESTART), 400, true),
                    new OpenRequest.Granted(
                            RequestAction.UNDO,
                            "c",
                            List.of(new RequestStep(Command.Action.UNINSTALL, "KB1", true)),
                            300),
                    new Mark.RequestResult("d", true),
                    new Mark.RequestResult("e", false)),
            LEDGER);

    @Inject
    Database database;

    private int number;

    @BeforeEach
    void registerMachines() {
        List<String> names = List.of("a", "b", "c", "d");
        inJanuary("{}").machines(null, names).entitled(names);
        settle(Duration.ZERO);
        number = database.snapshot(
                        sql -> sql.list("select fleet from fleet where id = $1", row -> row.getInteger(0), fleet.id()))
                .getFirst();
    }

    @Test
    void everyKindOfStateIsStoredAsTheReleasedText() {
        store(node(1).with(MARKS).failed(new Node.Failure(Command.Action.FIX, null, 1, 60)));
        store(node(2).with(Marks.NONE.with(OtherLedger.of(List.of())))
                .failed(new Node.Failure(Command.Action.UNINSTALL, null, 2, 60)));
        store(node(3).failed(Node.Failure.givenUp("KB1", 60)));

        assertThat(column("marks")).containsExactly(MARKS_TEXT, null, null, null);
        assertThat(column("others")).containsExactly(LEDGER_TEXT, "", null, null);
        assertThat(column("failed_kb")).containsExactly("FIX", "REMOVAL", "KB1", null);
        assertThat(Kind.values()).allMatch(MARKS::has);
    }

    @Test
    void anOutageWithAHostThatIsNotNamedIsReadAsOneWithAnyHost() {
        assertThat(NodeCodec.marks("WITH_HOST 23 true RETURNING 1736881200000 false")
                        .entries())
                .containsExactly(new HostOutage(
                        HostOutage.Phase.RETURNING, 23, 1_736_881_200_000L, true, false, HostOutage.ANY_HOST));
    }

    @Test
    void queriesFindOtherUpdatesByTheirState() {
        store(node(1).with(MARKS));

        assertThat(kbs(NodeSql.hasInstalledOther("k"))).containsExactly("KB13");
        assertThat(kbs(NodeSql.lacksOther("k"))).containsExactly("KB11", "KB12", "KB14");
        assertThat(kbs(NodeSql.mentionsOther("k"))).containsExactly("KB11", "KB12", "KB13", "KB14");
        assertThat(column("not " + NodeSql.lacksOther("'KB11'"))).containsExactly("false", "true", "true", "true");
        assertThat(rows("select f.kb from node n cross join lateral " + NodeSql.FAILED_OTHERS
                        + " f where n.fleet = $1"))
                .containsExactly("KB12");
    }

    @Test
    void queriesFindAndCancelRequestsAsTheEngineDoes() {
        store(node(1).with(MARKS));

        database.inTransaction(sql -> {
            RequestTables requests = new RequestTables(sql, number);
            assertThat(requests.nextExpiry(300)).hasValue(400);
            requests.cancelAll();
            assertThat(requests.nextExpiry(0)).isEmpty();
            return number;
        });

        assertThat(node(1).marks()).isEqualTo(MARKS.withRequestsCancelled());
        assertThat(column("marks").getFirst())
                .isEqualTo(NodeCodec.text(MARKS.withRequestsCancelled()))
                .contains("RESTART_NOW 0 false b FIX::true");
    }

    @Test
    void theMonthlyRecordsAndTheirTriggerFollowRulings() {
        String open =
                "select kind || ' ' || part from fleet_record where fleet = $1 and kind in ('ACCEPTED', 'SKIP') and ended is null";
        store(node(1).with(MARKS.without(mark -> !(mark instanceof Mark.Ruled))));

        fleet.steer(JANUARY, "skip?machine=b");
        assertThat(rows(open)).containsExactlyInAnyOrder("ACCEPTED a 12", "ACCEPTED a 13", "SKIP b");
        assertThat(column(NodeSql.isSkipped("'december'"))).containsOnly("false");

        fleet.steer(JANUARY, "offer?machine=a&machine=b");
        assertThat(rows(open)).containsExactly("ACCEPTED a 12");
    }

    @Test
    void theFeedOmitsNeedlessCommandsAndStillFillsItsPage() {
        assertThat(feed("limit=4").findValuesAsText("machine")).containsExactly("a", "b", "c", "d");
        store(node(1).installed(BASELINE, node(1).track()));

        JsonNode page = feed("limit=2");
        assertThat(page.findValuesAsText("machine")).containsExactly("b", "c");
        assertThat(feed("after=" + page.get("next").asText()).findValuesAsText("machine"))
                .containsExactly("d");
        assertThat(feed("limit=1").findValuesAsText("machine")).containsExactly("b");
        assertThat(feed("machine=a&limit=1").get("items")).isEmpty();
    }

    private JsonNode feed(String query) {
        return Api.get(fleet.path("/changes?" + query));
    }

    private Node node(int machine) {
        return database.snapshot(sql -> {
            StateTables tables = new StateTables(sql, number);
            return tables.byMachine(tables.nodes(List.of(machine))).get(machine);
        });
    }

    private void store(Node node) {
        database.inTransaction(sql -> {
            new StateWriter(sql, number).nodes(List.of(node));
            return node;
        });
        assertThat(node(node.machine())).isEqualTo(node);
    }

    private List<String> kbs(String condition) {
        return rows("select k from node n, unnest('{KB11,KB12,KB13,KB14,KB15,KB(}'::text[]) k where n.fleet = $1 and "
                + condition + " order by k");
    }

    private List<String> column(String expression) {
        return rows("select (" + expression + ")::text from node n where n.fleet = $1 order by machine");
    }

    private List<String> rows(String query) {
        return database.snapshot(sql -> sql.list(query, row -> row.getString(0), number));
    }
}
