package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.cli.command.InProcess.Result;
import io.hotfleet.report.section.Fold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitTest {
    @TempDir
    private Path folder;

    @Test
    void writtenFileCanBeCheckedAndRehearsed() {
        String file = folder.resolve("fleet.yaml").toString();

        assertThat(run("init", file).exitCode()).isZero();

        assertThat(run("check", file, "--strict", "--at=2026-11-30", "--csv=-")
                        .out()
                        .lines())
                .hasSize(1 + 14);
        assertThat(run("rehearse", file, "--strict").exitCode()).isZero();
    }

    @Test
    void theExampleSpreadsheetGivesThreeAnswers() {
        String table = InProcess.example("patch-list.csv");
        String file = folder.resolve("fleet.yaml").toString();

        Result written =
                run("init", file, "--zone=Europe/Berlin", "--hotpatching=yes", "--accept-proposals", "--from", table);
        Result stress = run("stress", file, table, "--fail", "--json=-");

        assertThat(written.exitCode()).isZero();
        assertThat(written.err()).noneMatch(line -> line.contains("question"));
        assertThat(written.err())
                .anyMatch(line -> line.endsWith("proposed group names.web: WEB01, WEB02 (similar names)"));
        assertThat(run("rehearse", file, table, "--next").out())
                .contains("Hotpatching saves", "14 of 15 servers can be hotpatched");
        assertThat(stress.exitCode()).isOne();
        assertThat(stress.out()).contains("SQLCL01", "if esx01 fails", "move SQL03 to esx03");
        assertThat(run("plan", file, table, "--month=2027-01").out().replaceAll(" +", " "))
                .contains("Test Wed 13 Jan 2027 3 3", "1 Sat 16 Jan 2027 5 5", "2 Sun 17 Jan 2027", "2027 7 7");
    }

    /// Most names are long series. Each pair shares a host, which a confirmed service would not survive.
    @Test
    void numberedServersOfALargeExportKeepTheirNightsAndPassTheStressTest() throws IOException {
        StringBuilder export = new StringBuilder(
                "VM,Powerstate,Template,DNS Name,Host,Cluster,OS according to the configuration file,OS according to the VMware Tools\n");
        Map<String, Integer> series =
                new TreeMap<>(Map.of("SRV%03d", 680, "APP%02d", 14, "WEB%02d", 2, "MAIL%02d", 2, "FS%02d", 2));
        series.forEach((name, count) -> IntStream.rangeClosed(1, count)
                .forEach(number -> export.append("%s,poweredOn,False,,esx%02d,Prod,%s,%3$s\n"
                        .formatted(
                                name.formatted(number),
                                1 + (number - 1) / 2 % 20,
                                "Microsoft Windows Server 2019 (64-bit)"))));
        String table = Files.writeString(folder.resolve("vInfo.csv"), export).toString();
        String with = folder.resolve("with.yaml").toString();
        String without = folder.resolve("without.yaml").toString();
        String window = "--window=Sat 22:00-04:00";

        run("init", without, "--zone=UTC", window, "--hotpatching=no", "--from", table);
        Result written =
                run("init", with, "--zone=UTC", window, "--hotpatching=no", "--accept-proposals", "--from", table);

        assertThat(String.join("\n", written.err()))
                .contains("proposed group names.", "possible group names.srv:", "possible group names.app:");
        assertThat(nights(with, table)).hasSize(700).isEqualTo(nights(without, table));
        assertThat(run("stress", with, table, "--fail").exitCode()).isZero();
    }

    private static Map<String, String> nights(String file, String table) throws IOException {
        Map<String, String> nights = new TreeMap<>();
        new ObjectMapper()
                .readTree(
                        run("plan", file, table, "--month=2026-10", "--json=-").out())
                .path("machines")
                .forEach(entry -> nights.put(
                        entry.path("name").asText(), entry.required("night").asText()));
        return nights;
    }

    @Test
    void aTableWithoutVersionsGetsOneLineThatSaysWhatToAdd() throws IOException {
        Path table = Files.writeString(folder.resolve("servers.csv"), "Name,OS\na1,Windows\na2,Windows\n");

        List<String> lines =
                run("init", "-", "--zone=UTC", "--from", table.toString()).err();

        assertThat(lines)
                .filteredOn(line -> line.contains("Active Directory"))
                .singleElement()
                .asString()
                .contains("\"Windows\" (2)");
        assertThat(lines.getLast()).contains("--value 'OS: Windows=SYSTEM'");
    }

    @Test
    void twoColumnsThatMayHaveTheNamesGetACommandEachAndNoFile() throws IOException {
        Path table = Files.writeString(
                folder.resolve("servers.csv"),
                "Label,Inside,OS\nlab-app,app01,Win2019\nlab-db,db01,Win2016\nlab-new,,Win2019"
                        + "\nlab-web,web01,Win2019\nlab-dns,dns01,Win2019\nlab-fs,fs01,Win2019\n");

        Result result = run(
                "init",
                "-",
                "--zone=UTC",
                "--window=sat 22:00-04:00",
                "--accept-proposals",
                "--from",
                table.toString());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .filteredOn(line -> line.contains("run: hotfleet init"))
                .satisfiesExactly(
                        yes -> assertThat(yes).contains("Label").doesNotContain("--leave-out-doubtful"),
                        no -> assertThat(no).contains("Inside").endsWith("--leave-out-doubtful"));
    }

    @Test
    void anUnknownEnvironmentIsShownWithItsPlaceInTheOrder() throws IOException {
        String table = Files.writeString(folder.resolve("servers.csv"), """
                        Name;OS;Entorno
                        a1;Win2019;Production
                        b1;Win2019;Production
                        c1;Win2019;Pruebas
                        """).toString();
        Function<String, String> printed = rings -> String.join(
                "\n",
                run(
                                "init",
                                "-",
                                "--zone=UTC",
                                "--from",
                                table,
                                "--window=sat 22:00-04:00",
                                "--accept-proposals",
                                "--rings=" + rings)
                        .err());

        assertThat(printed.apply("Pruebas,Production"))
                .contains("Pruebas is ordered before production", "--value 'Entorno: Pruebas=test'");
        assertThat(printed.apply("Production,Pruebas")).contains("Pruebas is ordered after production");
    }

    @Test
    void sectionHeadingsAreNotCalledServersWithoutAVersion() throws IOException {
        String table = Files.writeString(folder.resolve("servers.csv"), """
                        Name;OS;Window;Owner
                        Databases;;;
                        db1;Win2019;sat 22:00-04:00;IT
                        """).toString();

        assertThat(String.join(
                        "\n", run("init", "-", "--zone=UTC", "--from", table).err()))
                .contains("look like section headings, because their other cells are empty: Databases")
                .doesNotContain("no column shows the Windows version");
        assertThat(run("init", "-", "--zone=UTC", "--from", table, "--leave-out-doubtful")
                        .exitCode())
                .isZero();
    }

    @Test
    void oneRunShowsTheMappingAndACommandThatSettlesEverything() throws IOException {
        String table = Files.writeString(folder.resolve("servers.csv"), """
                        Equipo;Base;u_patch_window
                        a1;Windows Server 2019;MW-A
                        a2;Windows;MW-A
                        a3;Windows Server 2019;
                        """).toString();

        Result refused = run("init", "-", "--zone=UTC", "--from", table);
        Result written = run(
                "init",
                "-",
                "--zone=UTC",
                "--from",
                table,
                "--accept-proposals",
                "--column",
                "window=u_patch_window",
                "--value",
                "Base: Windows=Windows Server 2016",
                "--value",
                "u_patch_window: MW-A=sunday 01:00-05:00",
                "--window",
                "saturday 22:00-04:00");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err())
                .map(line -> line.strip().replaceAll(" +", " "))
                .contains("Equipo name (guess) a1 | a2 | a3");
        assertThat(refused.err().getLast())
                .contains(
                        "--accept-proposals",
                        "--column window=",
                        "'u_patch_window: MW-A=WINDOW'",
                        "'Base: Windows=SYSTEM'",
                        "--window WINDOW");
        assertThat(written.exitCode()).isZero();
        assertThat(written.err()).anyMatch(line -> line.matches(" +a2 +Windows Server 2016 +sunday 01:00.*"));
    }

    @Test
    void statesThatLeaveOutEveryRowComeWithTheirRemedy() throws IOException {
        Path table = Files.writeString(folder.resolve("servers.csv"), "Name,OS,Tila\na1,Win2019,Ajossa\n");

        assertThat(run("init", "-", "--zone=UTC", "--column=state=Tila", "--from", table.toString())
                        .err())
                .anyMatch(line -> line.endsWith("--value 'Tila: STATE=keep'"));
    }

    @Test
    void manyUnusableRowsAreCountedAndLeftOut() throws IOException {
        String table = withUnusableRows(1_200);

        Result refused = run("init", "-", "--zone=UTC", "--from", table);
        Result written = run("init", "-", "--zone=UTC", "--leave-out-doubtful", "--from", table);

        assertThat(refused.err()).hasSizeLessThan(30).anyMatch(line -> line.contains("1200 rows cannot be used"));
        assertThat(written.exitCode()).isZero();
        assertThat(written.out()).contains("machine=box1200");
    }

    @Test
    void moreUnusableRowsThanAFleetCanLeaveOutMustBeCorrected() throws IOException {
        Result refused = run("init", "-", "--zone=UTC", "--leave-out-doubtful", "--from", withUnusableRows(5_200));

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err())
                .filteredOn(line -> line.contains("rows cannot be used"))
                .singleElement()
                .asString()
                .containsPattern("5,?200 rows cannot be used")
                .contains("correct or delete")
                .doesNotContain("--leave-out-doubtful");
        assertThat(refused.err().getLast()).endsWith("--value 'OS: Appliance=SYSTEM'");
    }

    private String withUnusableRows(int count) throws IOException {
        StringBuilder table = new StringBuilder("Name,OS,Window\nweb1,Windows Server 2019,Sat 22:00-04:00\n");
        for (int row = 1; row <= count; row++) {
            table.append("box").append(row).append(",Appliance,Sat 22:00-04:00\n");
        }
        return Files.writeString(folder.resolve("servers.csv"), table).toString();
    }

    @Test
    void aFewPilotsStayAtThePromptPaceAndOlderWindowsSavesNothing() throws IOException {
        String table = Files.writeString(folder.resolve("servers.csv"), """
                        Name,OS,Role,Window,OS build
                        lab1,Windows Server 2019,mail,Sat 22:00-04:00
                        mail1,Windows Server 2019,mail,Sun 05:00-09:00
                        file1,Windows Server 2022,file,Sun 05:00-09:00
                        file2,Windows Server 2016,file,Sun 05:00-09:00,14393
                        old1,Windows Server 2008 R2,file,Sun 05:00-09:00
                        """).toString();
        Path file = folder.resolve("fleet.yaml");

        run("init", file.toString(), "--zone=UTC", "--pace=prompt", "--accept-proposals", "--from", table);

        assertThat(file).content().contains("machines: [lab1]").doesNotContain("perRole");
        assertThat(Fold.firstScreen(
                        run("rehearse", file.toString(), table, "--next").out()))
                .contains("saves no restarts", "old1");
    }

    @Test
    void pacesWithEqualFiguresArePrintedAsOne() {
        Result written = run(
                "init",
                "-",
                "--zone=Europe/Berlin",
                "--hotpatching=yes",
                "--accept-proposals",
                "--from",
                "../examples/patch-list.csv");

        assertThat(String.join("\n", written.err()))
                .contains("--pace careful (in this file)", "--pace prompt has the same figures")
                .doesNotContain("(the alternative)");
    }

    @Test
    void promptExampleNamesItsPilotsAndIsProtectedInDays() {
        String file = folder.resolve("fleet.yaml").toString();

        Result written = run("init", file, "--pace=prompt");

        assertThat(String.join("\n", written.err()))
                .contains("--pace careful (the alternative)", "restarted in the window thursday");
        assertThat(run("check", file, "--strict", "--at=2026-11-30").exitCode()).isZero();
        assertThat(run("plan", file, "--month=2027-01").out().replace('\n', ' '))
                .contains("protected 4.2 days after");
        assertThat(run("rehearse", file, "--from=2026-02", "--to=2026-02").out().replace('\n', ' '))
                .contains("within 3.0 days of the release")
                .doesNotContain("gains no time");
        assertThat(run("init", "-", "--pace=fast").err())
                .singleElement()
                .asString()
                .contains("--pace must be careful or prompt");
    }

    @Test
    void patchGroupsStayInTheirTableAtThePromptPace() throws IOException {
        String table = Files.writeString(folder.resolve("servers.csv"), """
                        Name,OS,Patch group,Window
                        web-1,Windows Server 2025,Pilot,Sat 22:00-04:00
                        web-2,Windows Server 2025,Production,Sat 22:00-04:00
                        web-3,Windows Server 2025,Production,Sat 22:00-04:00
                        """).toString();
        Path file = folder.resolve("fleet.yaml");

        Result written = run(
                "init", file.toString(), "--zone=Europe/Berlin", "--hotpatching=yes", "--pace=prompt", "--from", table);

        assertThat(String.join("\n", written.err()))
                .contains("window wednesday 19:00-23:00 Europe/Berlin: web-1.", "The pilots run");
        assertThat(file)
                .content()
                .contains("extraWindow", "mon-fri 18:00-23:00")
                .doesNotContain("web-1");
        assertThat(run("plan", file.toString(), table, "--month=2027-01").out().replace('\n', ' '))
                .contains("all after 4.2 days");
    }

    @Test
    void theEarliestWindowDoesNotMakeAWholeRolePilotsAtThePromptPace() throws IOException {
        String table = Files.writeString(folder.resolve("servers.csv"), """
                        Name,OS,Role,Window
                        web-1,Windows Server 2025,web,Sat 22:00-04:00
                        web-2,Windows Server 2025,web,Sat 22:00-04:00
                        wsus-1,Windows Server 2025,wsus,Sat 22:00-04:00
                        erp-1,Windows Server 2025,erp,Sun 05:00-09:00
                        """).toString();

        Result written =
                run("init", "-", "--zone=Europe/Berlin", "--hotpatching=yes", "--pace=prompt", "--from", table);

        assertThat(written.out()).containsPattern("machines: \\[web-[12]]").contains("perRole: 1", "extraWindow");
    }

    @Test
    void liveOnlySettingsDoNotChangeARehearsal() throws IOException {
        String template = run("init", "-").out();
        String live = template.replaceAll("(?m)^  # (installer|approvalRequired|slotsMax):", "  $1:");

        assertThat(live).contains("\n  installer: external", "\n  approvalRequired: true", "\n  slotsMax: 20");
        assertThat(rehearsal(live)).contains("restart").isEqualTo(rehearsal(template));
    }

    private String rehearsal(String fleet) throws IOException {
        Path file = Files.writeString(folder.resolve("fleet.yaml"), fleet);
        return run("rehearse", file.toString(), "--from=2026-10", "--to=2026-11", "--json=-")
                .out();
    }

    @Test
    void commentedFactsAreValid() throws IOException {
        String template = run("init", "-").out();
        String uncommented = template.replaceAll("(?m)^  # (\\w+: )", "  $1");
        Path file = Files.writeString(folder.resolve("fleet.yaml"), uncommented);

        assertThat(uncommented).contains("\n  vbs: running", "\n  installer: external");
        assertThat(run("check", file.toString(), "--strict").exitCode()).isZero();
    }

    @Test
    void existingFileIsReplacedOnlyWithForce() throws IOException {
        Path file = Files.writeString(folder.resolve("fleet.yaml"), "mine");

        Result refused = run("init", file.toString());

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).singleElement().asString().contains("already exists", "--force");
        assertThat(file).hasContent("mine");
        assertThat(run("init", file.toString(), "--force").exitCode()).isZero();
        assertThat(file).content().contains("fleet: my-fleet");
    }
}
