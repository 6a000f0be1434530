package io.hotfleet.report.monthly;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.report.Format;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEvent;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEventKind;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyExposure;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyState;
import io.hotfleet.report.wording.Language;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Test;

class MonthlyDocumentTest {
    private static final String PRODUCT = "windows-server-2025";
    private static final Instant FROM = Instant.parse("2026-11-10T18:00:00Z");
    private static final Instant AT = Instant.parse("2026-11-14T21:04:00Z");
    private static final Instant TO = Instant.parse("2026-12-08T18:00:00Z");
    private static final MonthlyReport REPORT = new MonthlyReport(
            "contoso",
            YearMonth.of(2026, 11),
            FROM,
            TO,
            true,
            TO,
            false,
            null,
            List.of(
                    new MonthlyMachine(
                            "app-1",
                            null,
                            "pilot",
                            PRODUCT,
                            MonthlyState.PATCHED,
                            "KB5131077",
                            true,
                            new MonthlyExposure(AT, 4.1, false, null, null, 6.0, List.of(), 30L),
                            0,
                            List.of(new MonthlyEvent(AT, MonthlyEventKind.INSTALLED, "KB5131077", false, true)),
                            new MonthlyMissing(List.of(), null, List.of(), List.of(), false),
                            null,
                            List.of(),
                            null,
                            null,
                            null,
                            null,
                            null),
                    new MonthlyMachine(
                            "sql-1",
                            "sql",
                            "rest",
                            PRODUCT,
                            MonthlyState.MISSING,
                            "KB5122871",
                            true,
                            new MonthlyExposure(null, 28.0, false, AT, true, 28.0, List.of("KB5000001"), null),
                            0,
                            List.of(new MonthlyEvent(AT, MonthlyEventKind.STOP_ERROR, null, true, false)),
                            new MonthlyMissing(
                                    List.of("KB5131080"),
                                    YearMonth.of(2026, 10),
                                    List.of(),
                                    List.of("KB5000001"),
                                    true),
                            0,
                            List.of(1),
                            null,
                            null,
                            null,
                            Exposure.ExposureCause.ON_HOLD.because(HoldText.HELD_WITHOUT_REASON.of("close"), null),
                            null)),
            List.of(new MonthlyRecord(
                    MonthlyRecordKind.APPROVAL,
                    "2026-11-" + PRODUCT,
                    null,
                    null,
                    null,
                    null,
                    "change-board",
                    "=CHG1001",
                    FROM,
                    null,
                    null,
                    null,
                    null,
                    null)),
            List.of(new MonthlyRecord(
                    MonthlyRecordKind.HOLD,
                    "close",
                    null,
                    "sql",
                    null,
                    null,
                    "dba",
                    "<script>year-end",
                    FROM,
                    TO,
                    null,
                    null,
                    null,
                    null)),
            0,
            List.of(),
            1,
            List.of(),
            List.of(),
            List.of(new MonthlyReport.MonthlyOutage(
                    "erp", FROM, FROM.plusSeconds(480), null, List.of("db-7"), List.of("erp-7"))));

    @Test
    void pageAndCsvListTheStepsOfItsServersWithTheirNotesAsText() {
        String server = REPORT.machines().getFirst().name();
        MonthlyReport report = new MonthlyReport(
                "contoso",
                REPORT.month(),
                FROM,
                TO,
                true,
                TO,
                false,
                null,
                REPORT.machines(),
                List.of(),
                REPORT.exceptions(),
                0,
                List.of(),
                1,
                List.of(),
                List.of(
                        new MonthlyReport.MonthlyStep(
                                server, "snapshot", "KB5131077", AT, "done", "<b>vm-7", true, null),
                        new MonthlyReport.MonthlyStep(server, "downtime", null, AT, "unanswered", "", false, null)),
                List.of());

        byte[] page =
                MonthlyDocument.of(report, Language.DE, ZoneOffset.UTC, 10).render(Format.HTML);

        assertThat(new String(page, StandardCharsets.UTF_8))
                .containsSubsequence(
                        "Schritte", "snapshot", "erledigt", "&lt;b&gt;vm-7", "noch nicht", "downtime", "keine Antwort");
        assertThat(text(Format.HTML, Language.DE)).doesNotContain("Aufgeräumt");
        assertThat(new String(
                                MonthlyDocument.of(report, Language.DE, ZoneOffset.UTC, 10)
                                        .render(Format.CSV),
                                StandardCharsets.UTF_8)
                        .lines())
                .satisfiesExactly(
                        header -> assertThat(header).endsWith(",steps"),
                        first -> assertThat(first)
                                .endsWith(
                                        ",\"snapshot for KB5131077 done at %s, clean-up owed: <b>vm-7; downtime unanswered at %s\""
                                                .formatted(AT, AT)),
                        second -> assertThat(second).endsWith(","));
    }

    @Test
    void pageListsUnpatchedServersFirstAndKeepsUnknownCvesUnknown() {
        assertThat(text(Format.HTML, Language.EN))
                .contains(
                        "1 of 2. Without it: 1.",
                        "It is final.",
                        "Servers that had a stop error: 1.",
                        "median</dt><dd><strong>17.0",
                        "another security update, because it took longer: 1.",
                        "&lt;script&gt;year-end",
                        "CVEs closed</dt><dd><strong>unknown")
                .containsSubsequence(
                        "sql-1",
                        "KB5131080, KB5000001",
                        "deadline missed for KB5000001; behind since October 2026; exception 1",
                        "app-1",
                        "14 Nov 2026, 22:04 CET",
                        "without an earlier update for 30 min");
        assertThat(text(Format.TEXT, Language.DE)).contains("Patchbericht für contoso", "4,1");
    }

    @Test
    void pageBeginsWithTheRestartsSavedAndTheUnprotectedServersByCause() {
        assertThat(text(Format.HTML, Language.EN))
                .containsSubsequence(
                        "Restarts saved</dt><dd><strong>1<",
                        "Unprotected servers",
                        "On hold",
                        "sql-1",
                        "close",
                        "10 Nov 2026: 0 of 2");
    }

    @Test
    void chartCountsAServerFromTheLocalDayOfItsUpdate() {
        assertThat(text(Format.HTML, Language.EN))
                .containsSubsequence(
                        "Servers protected</dt><dd><strong>50.0",
                        "10 Nov 2026: 0 of 2",
                        "13 Nov 2026: 0 of 2",
                        "14 Nov 2026: 1 of 2",
                        "8 Dec 2026: 1 of 2");
        assertThat(new ProtectionChart(REPORT, ZoneId.of("Asia/Tokyo")).days())
                .filteredOn(day -> day.patched() == 1)
                .first()
                .isEqualTo(new ProtectionChart.Day(LocalDate.of(2026, 11, 15), 1, 2));
    }

    @Test
    void csvRepeatsTheApprovalAndTheExceptionsInEachRow() {
        assertThat(text(Format.CSV, Language.DE).lines())
                .hasSize(3)
                .allMatch(line -> line.split(",", -1).length == 35)
                .last()
                .asString()
                .contains("change-board,'=CHG1001,,Hold: close (sql) by dba from %s until %s: <script>year-end"
                        .formatted(FROM, TO));
    }

    @Test
    void everyReaderGetsTheOutagesOfApplications() throws IOException {
        assertThat(text(Format.TEXT, Language.EN)).containsPattern("erp .* 8 +unknown +db-7 +erp-7");
        assertThat(text(Format.HTML, Language.DE)).contains("Minuten", "db-7");
        assertThat(MonthlyDocument.view(REPORT, List.of(), Language.EN, ZoneOffset.UTC)
                        .parts())
                .anyMatch(part -> part.rows().toString().contains("db-7"));
        try (ReadableWorkbook workbook =
                new ReadableWorkbook(new ByteArrayInputStream(render(Format.XLSX, Language.DE)))) {
            Row row = workbook.getSheets().toList().getLast().read().get(1);

            assertThat(row.getCellText(0)).isEqualTo("erp");
            assertThat(row.getCellAsNumber(2)).contains(new BigDecimal("8"));
        }
    }

    @Test
    void workbookHasNumbersAndDatesThatExcelCanSort() throws IOException {
        try (ReadableWorkbook workbook =
                new ReadableWorkbook(new ByteArrayInputStream(render(Format.XLSX, Language.EN)))) {
            Row row = workbook.findSheet("Servers").orElseThrow().read().get(2);

            assertThat(row.getCellText(0)).isEqualTo("app-1");
            assertThat(row.getCellAsDate(4)).contains(LocalDateTime.parse("2026-11-14T22:04"));
            assertThat(row.getCellAsNumber(5)).contains(new BigDecimal("4.1"));
        }
    }

    @Test
    void unknownCvesAreExplainedBesideTheFigure() {
        assertThat(text(Format.TEXT, Language.EN).replaceAll("\\s+", " "))
                .contains(
                        "CVEs closed: unknown (CVEs not imported, or updates unknown).",
                        "CVEs that are imported later are not added.");
    }

    @Test
    void aBlockedUpdateIsMissingOnlyIfNoOtherCanReplaceIt() {
        MonthlyMissing both =
                new MonthlyMissing(List.of("KB1", "KB2"), REPORT.month(), List.of(), List.of("KB3"), true);

        assertThat(new MissingUpdates(both, Set.of()).inWords()).isEqualTo("KB1 or KB2, KB3");
        assertThat(new MissingUpdates(both, Set.of("KB1")).inWords()).isEqualTo("KB2, KB3");
        assertThat(new MissingUpdates(both, Set.of("KB1", "KB2", "KB3")).inWords())
                .isEqualTo("KB1 (blocked) or KB2 (blocked), KB3 (blocked)");
    }

    @Test
    void onlyABlockThatLastedToTheEndCounts() {
        MonthlyMachine server = REPORT.machines().getLast();

        assertThat(MissingUpdates.of(server, with(MonthlyRecordKind.BLOCK, "faulty", null))
                        .inWords())
                .isEqualTo("KB5131080 (blocked), KB5000001");
        assertThat(MissingUpdates.of(server, with(MonthlyRecordKind.BLOCK, "faulty", AT))
                        .inWords())
                .isEqualTo("KB5131080, KB5000001");
    }

    @Test
    void anExceptionSaysWhatHappenedAndGivesNoAdvice() {
        String held = "tested; "
                + RolloutReason.RESUME_TO_CONTINUE.of(RolloutReason.SUSPECTED_UNTIL_RESUMED.of("pilot", "a crash"));
        String stopped = RolloutReason.ACCEPT_TO_CONTINUE.of("a crash").toString();

        assertThat(reason(with(MonthlyRecordKind.ACCEPTED, held, AT)))
                .startsWith("tested; the update had been held back, because")
                .endsWith(": a crash");
        assertThat(reason(with(MonthlyRecordKind.ROLLOUT_STOPPED, stopped, AT))).isEqualTo("a crash");
        assertThat(reason(with(MonthlyRecordKind.HOLD, held, AT))).isEqualTo(held);
    }

    @Test
    void theConsoleCanLinkEachServer() {
        MonthlyDocument.View view = MonthlyDocument.view(REPORT, REPORT.machines(), Language.EN, ZoneId.of("UTC"));
        MonthlyDocument.Names sql = new MonthlyDocument.Names(List.of("sql-1"), false);

        assertThat(view.unprotected().rows().getFirst().get(2).servers()).isEqualTo(sql);
        assertThat(view.parts())
                .filteredOn(part -> part.rows().stream()
                        .anyMatch(row -> sql.equals(row.getFirst().servers())))
                .extracting(MonthlyDocument.Part::title)
                .containsExactly("Servers", "Other events");
    }

    @Test
    void reasonsOfHotfleetAreTranslatedAndThoseOfOperatorsStay() {
        Message firing = HoldText.ALERT_FIRING.of("DiskFull");
        Message held = RolloutReason.RESUME_TO_CONTINUE.of(firing);

        assertThat(germanReason(with(MonthlyRecordKind.HOLD, firing.toString(), AT, firing)))
                .isEqualTo("der Alarm DiskFull ist aktiv");
        assertThat(germanReason(with(MonthlyRecordKind.ACCEPTED, "tested; " + held, AT, held)))
                .isEqualTo("tested; der Alarm DiskFull ist aktiv");
        assertThat(germanReason(with(MonthlyRecordKind.FLEET_PAUSED, "new fleet, not yet resumed", AT)))
                .isEqualTo("neue Flotte, noch nicht fortgesetzt");
        assertThat(germanReason(with(MonthlyRecordKind.HOLD, "year-end", AT, firing)))
                .isEqualTo("year-end");
    }

    private static String germanReason(MonthlyReport report) {
        return MonthlyDocument.view(report, report.machines(), Language.DE, ZoneId.of("UTC")).parts().stream()
                .filter(part -> part.title().equals("Ausnahmen"))
                .findFirst()
                .orElseThrow()
                .rows()
                .getFirst()
                .get(3)
                .text();
    }

    private static String reason(MonthlyReport report) {
        return MonthlyTable.exceptions(report).rows().getFirst().get(3).toString();
    }

    private static MonthlyReport with(MonthlyRecordKind kind, String text, Instant ended) {
        return with(kind, text, ended, null);
    }

    private static MonthlyReport with(MonthlyRecordKind kind, String text, Instant ended, Message message) {
        MonthlyRecord exception = new MonthlyRecord(
                kind, "KB5131080", null, null, null, null, "dba", text, FROM, null, ended, null, null, message);
        return new MonthlyReport(
                "contoso",
                REPORT.month(),
                FROM,
                TO,
                true,
                TO,
                false,
                null,
                REPORT.machines(),
                List.of(),
                List.of(exception),
                0,
                List.of(),
                1,
                List.of(),
                List.of(),
                List.of());
    }

    private static String text(Format format, Language language) {
        return new String(render(format, language), StandardCharsets.UTF_8);
    }

    private static byte[] render(Format format, Language language) {
        return MonthlyDocument.of(REPORT, language, ZoneId.of("Europe/Berlin"), 10)
                .render(format);
    }
}
