package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.report.section.Fold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `check`, `rehearse` and `plan` say first about 80 servers, of which 38 can never be hotpatched.
@Tag("thorough")
class FirstScreenTest {
    private static final String DAY = "--at=2026-11-20";

    @TempDir
    Path folder;

    @BeforeEach
    void writeTheFleet() throws IOException {
        Files.writeString(folder.resolve("fleet.yaml"), """
                fleet: mixed
                zone: Europe/Berlin
                defaults: {window: "saturday 22:00 6h", hotpatching: enabled}
                servers:
                  - {name: "old-[01-20]", product: windows-server-2019, firmware: unknown, vbs: unknown, roles: [erp]}
                  - {name: "app-[01-18]", product: windows-server-2022, vbs: off, roles: [file-server]}
                  - {name: "web-[01-38]", roles: [web-server]}
                  - {name: "novbs-[1-2]", vbs: off}
                  - {name: "test-[1-2]"}
                policy:
                  rings:
                    - {name: test, machines: ["test-*"], soak: 1d}
                    - {name: prod, share: 100%}
                  deadline: 2d
                """);
    }

    @ParameterizedTest
    @CsvSource({"check, --at=2026-11-20", "plan, --month=2027-01", "rehearse, --from=2026-01 --to=2026-02"})
    void theAnswerAndTheNextStepFitOnOneScreen(String command, String options) {
        String text = text(command, options.split(" ", -1));

        assertThat(Fold.firstScreen(text))
                .contains("\nNext step\n")
                .endsWith(Fold.line() + "\n")
                .isNotEqualTo(text);
        assertThat(Fold.firstScreen(text).lines().count()).isLessThanOrEqualTo(45);
        assertThat(text(command, (options + " --all").split(" ", -1))).isEqualTo(text);
    }

    @Test
    void checkOfAMixedFleetFitsIntoFiftyLines() {
        String text =
                run("check", InProcess.example("mixed.yaml"), "--at=2027-01-01").out();

        assertThat(Fold.firstScreen(text).lines())
                .hasSizeLessThanOrEqualTo(50)
                .element(2)
                .asString()
                .contains("of 151 servers");
        assertThat(text).contains("VBS_NOT_RUNNING");
    }

    @Test
    void initOfAnUntidyWorkbookPrintsAtMost250WordsBesideItsTablesAndTheQuotedRemarks() {
        List<String> lines = initOnTerminal("--pace=careful");

        assertThat(lines.stream()
                        .filter(line -> !line.startsWith(" ") && !line.contains("These remarks"))
                        // A weakened protection is never folded away, and counts towards no limit.
                        .filter(line -> !line.contains("share the ring"))
                        .flatMap(line -> Stream.of(line.split(" ", -1))))
                .hasSizeLessThanOrEqualTo(250);
        assertThat(lines)
                .anyMatch(line -> line.contains("share the ring"))
                .anyMatch(line -> line.contains("wait for the pilots") && line.contains("NF-BKP01"));
        assertThat(String.join("\n", lines))
                .contains("0-Pilot (6)", "NF-SCADA01", "Not in payroll week", "(NF-BKP01)", "next, run")
                .doesNotContain("Next openings", "NF-WEB01");
        assertThat(initOnTerminal("--all"))
                .anyMatch(line -> line.contains("Next openings"))
                .anyMatch(line -> line.contains("Updated on") && line.contains("NF-BKP01"))
                .anyMatch(line -> line.contains("change the window"))
                .as("a second remedy for those windows")
                .noneMatch(line -> line.contains("To make room") || line.contains("To avoid the wait"));
        assertThat(initOnTerminal("--pace=prompt")).anyMatch(line -> line.contains("also updated and restarted"));
    }

    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // Its other commands must not see the property.
    private static List<String> initOnTerminal(String option) {
        synchronized (InProcess.class) {
            System.setProperty("hotfleet.terminal", "true");
            try {
                return run(
                                "init",
                                "-",
                                "--from=src/test/resources/untidy-servers.xlsx",
                                "--zone=Europe/Berlin",
                                "--accept-proposals",
                                "--keep=product=windows-server-2022",
                                option)
                        .err();
            } finally {
                System.clearProperty("hotfleet.terminal");
            }
        }
    }

    @Test
    void aPlansPageHasItsNightsBeforeOneLineForEachKindOfWarning() {
        assertThat(text("plan", "--month=2027-01", "--html=-"))
                .containsSubsequence(
                        "id=\"timeline\"",
                        "id=\"nights\"",
                        "id=\"warnings\"",
                        "more like this",
                        "<details class=\"more\">",
                        "has no pilot",
                        "id=\"servers\"");
    }

    @Test
    void aVersionThatCannotHotpatchGetsOnlyTheUpgrade() {
        assertThat(text("check", DAY))
                .contains(
                        "Not eligible: 2. Unknown: 0. Windows version without hotpatches: 38.",
                        "Enable VBS (novbs-1, novbs-2):")
                .containsPattern("Upgrade to Windows Server 2025 +manual work +38 ")
                .doesNotContain("Check the firmware", "Check whether VBS");
        assertThat(text("check", DAY, "--html=-").replaceAll("<[^>]+>", " ").replaceAll("\\s+", " "))
                .contains("cumulative only EDITION Upgrade to Windows Server 2025 ")
                .doesNotContain("Check the firmware", "EDITION, ");
        assertThat(text("rehearse", "--from=2026-01", "--to=2026-01", "--html=-", "--detail"))
                .contains("Enable VBS (novbs-1, novbs-2)")
                .doesNotContain("Check the firmware", "EDITION, ");

        assertThat(text("check", DAY, "--csv=-")).contains("FIND_OUT_FIRMWARE");
    }

    @ParameterizedTest
    @CsvSource({"old-01, en, has no hotpatches", "app-01, en, has no hotpatches", "app-01, de, keine Hotpatches gibt"})
    void explainAdvisesOnlyTheUpgradeForAVersionThatCannotHotpatch(String machine, String language, String verdict) {
        assertThat(text("explain", machine, DAY, "--lang=" + language).replaceAll("\\s+", " "))
                .contains(verdict, "Windows Server 2025")
                .doesNotContain("VBS", "FIRMWARE");
        assertThat(text("explain", machine, DAY, "--json=-")).contains("Other gates not passed", "VBS_NOT_RUNNING");
    }

    @Test
    void theCollectorReplacesTheChecksOfWhatItReads() throws IOException {
        Path table = Files.writeString(
                folder.resolve("list.csv"),
                "name,os\na,Windows Server 2025 Standard\nb,Windows Server 2019 Standard\n");

        assertThat(run("check", table.toString(), DAY).out())
                .contains(
                        "Collect the inventory (a):",
                        "Upgrade to Windows Server 2025 (b):",
                        "Collect the inventory, then check again.")
                .doesNotContain("Check the firmware", "Check whether VBS", "Check the build");
    }

    @Test
    void complianceGroupsALongListByReasonAndKeepsEveryMachineInTheDetails() throws IOException {
        StringBuilder rows = new StringBuilder("name,os,build\n");
        for (int i = 1; i <= 80; i++) {
            rows.append("s%d,Windows Server 2025 Standard,%s\n".formatted(i, i > 78 ? "26100.2894" : ""));
        }
        String table = Files.writeString(folder.resolve("list.csv"), rows).toString();

        InProcess.Result result = run("compliance", table, DAY, "--fail");

        assertThat(result.exitCode()).isOne();
        assertThat(Fold.firstScreen(result.out()))
                .containsPattern("(?s)missing +2 +s79, s80 .*unknown +78 +s1, s2, s3 and 75 more")
                .doesNotContain("s40");
        assertThat(result.out()).containsPattern("s40 +unknown");
    }

    @Test
    void beingOffTheTrackDoesNotTurnUnknownFactsIntoNoSaving() throws IOException {
        assertThat(run("rehearse", behind(), "--from=2027-01", "--to=2027-03").out())
                .contains("It is unknown whether hotpatching would save", "collect the missing facts")
                .doesNotContain("stay with cumulative updates");
    }

    @Test
    void aPlanOfAComingMonthNamesTheServersThatWouldCatchUpBeforeIt() throws IOException {
        assertThat(Fold.firstScreen(run("plan", behind(), "--month=2040-01").out())
                        .replaceAll("\\s+", " "))
                .containsPattern("before this plan begins.*: a ");
        assertThat(text("plan", "--month=2040-01")).doesNotContain("already lack");
    }

    @Test
    void initWarnsUnlessATestServerIsNamed() throws IOException {
        String[] init = {"init", "-", "--zone=UTC", "--window=saturday 22:00-04:00", "--from", behind(), "--approval"};
        assertThat(run(init).err().toString()).contains("no test server is named");

        init[init.length - 1] = "--test=a";
        assertThat(run(init).err().toString()).contains("next, run").doesNotContain("no test server");
    }

    @Test
    void initNamesThePilotsThatTheWindowsChoose() throws IOException {
        Path table = Files.writeString(folder.resolve("windows.csv"), """
                name,os,window
                early,Windows Server 2025 Standard,thursday 20:00-23:00
                late,Windows Server 2025 Standard,saturday 22:00-04:00
                """);

        assertThat(run("init", "-", "--zone=UTC", "--from", table.toString())
                        .err()
                        .toString())
                .contains("because they have the earliest window: early.", "--test NAMES")
                .doesNotContain("no test server is named");
    }

    private String behind() throws IOException {
        return Files.writeString(folder.resolve("behind.csv"), "name,os,kb\na,Windows Server 2025 Standard,KB5131080\n")
                .toString();
    }

    @Test
    void aPlanNamesTheProductAndTheLocalTime() {
        assertThat(text("plan", "--month=2027-01"))
                .contains("at 19:00 Europe/Berlin.")
                .containsPattern("windows-server-2022 +expected cumulative +18 ")
                .containsPattern("windows-server-2025 +expected baseline ");
        assertThat(text("plan", "--month=2027-01", "--lang=de")).containsPattern(": 80 Server\\.");
    }

    private String text(String command, String... options) {
        InProcess.Result result = run(
                Stream.concat(Stream.of(command, folder.resolve("fleet.yaml").toString()), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        return result.out();
    }
}
