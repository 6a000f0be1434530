package io.hotfleet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The headline, the commands and the formats of `check`, `compliance` and `explain`.
class WorkListTest {
    private static final String GRAPH = InProcess.example("inventory/graph.json");
    private static final String DAY = "--at=2025-10-20";

    @TempDir
    Path folder;

    @Test
    void theHeadlineOfBareNamesStatesWhatWasAssumed() throws IOException {
        String fleet = file("fleet.yaml", "fleet: x\nservers: [a, b]");

        assertThat(text("check", fleet, DAY)).contains("None of the 2 servers is known to be ready");
        assertThat(text("check", file("stated.yaml", "defaults: {hotpatching: enabled}\nservers: [a, b]"), DAY))
                .contains("All 2 servers can be hotpatched on 2025-10-20. For 2 of 2 servers, these facts are assumed"
                        + " to pass because no file specifies them: product, edition, platform, osBuild, firmware,"
                        + " vbs, hotPatchTable, arc, subscription, licence, optIn, updateSource, kb.");
        assertThat(text("rehearse", fleet, "--from=2025-10", "--to=2025-10")).contains("facts are assumed to pass");
    }

    @Test
    void whatAFileSpecifiesOrNoGateReadsIsNotAssumed() throws IOException {
        String fleet = file("fleet.yaml", """
                fleet: x
                defaults: {product: windows-11-24h2, licence: enabled, policy: allow, chpe: off, osBuild: released}
                servers: [{name: a, vbs: running, kb: KB5066835}, {name: b, kb: KB5066835}, {name: c, vbs: unknown}]
                """);

        assertThat(json("check", fleet, DAY, "--json=-")
                        .at("/eligibility/assumed")
                        .toString())
                .isEqualTo("{\"machines\":1,\"facts\":{\"kb\":1}}");
        assertThat(text("check", GRAPH, DAY)).doesNotContain("assumed to pass");
    }

    @Test
    void commandsHaveTheValuesOfTheirMachines() throws IOException {
        String workbook = folder.resolve("work.xlsx").toString();
        String optIn = "/resourceGroups/rg-hybrid/providers/Microsoft.HybridCompute/machines/WEB-03?";

        assertThat(text("check", GRAPH, DAY, "--xlsx", workbook))
                .contains(optIn)
                .doesNotContain("<MACHINE>", "<GROUP>", "<SUBSCRIPTION>");
        assertThat(text("explain", "WEB-03", GRAPH, DAY)).contains(optIn);
        assertThat(sheet(workbook, 3)).contains(optIn).doesNotContain("MACHINE&gt;");
    }

    @Test
    void jsonKeepsItsCommandAndAddsTheRestartAsAStep() {
        JsonNode item = json("check", InProcess.example("contoso.yaml"), "--at=2025-01-01", "--json=-")
                .at("/workList/0");

        assertThat(item.path("command").asText()).startsWith("reg add ").endsWith(" /f");
        assertThat(item.path("steps").findValuesAsText("kind")).containsExactly("CHANGE", "RESTART", "READ");
    }

    @Test
    void aMeasuredBuildThatTheCatalogueLacksIsNotAskedForAgain() throws IOException {
        String registry = file("a.registry.json", """
                {"ComputerName": "A", "CurrentBuild": "26100", "UBR": 6950, "EditionID": "ServerStandard"}""");

        assertThat(json("check", registry, DAY, "--json=-").path("workList").findValuesAsText("remedy"))
                .contains("UPDATE_CATALOGUE")
                .doesNotContain("FIND_OUT_KB");
    }

    @Test
    void germanOutputHasNoEnglishSentences() throws IOException {
        String inventory = InProcess.example("inventory");
        String page = folder.resolve("page.html").toString();
        String english = "\\b(the|is|and|not|of|with|rows|machines?)\\b(?![-/])";

        for (String command : new String[] {"check", "compliance"}) {
            for (String fleet : new String[] {inventory, InProcess.example("mixed.yaml")}) {
                assertThat(prose(command, fleet, "--at=2025-11-20", "--lang=de", "--html", page))
                        .doesNotContainPattern(english);
                assertThat(Files.readString(Path.of(page))).contains("<html lang=\"de\">", "Warnungen");
            }
        }
        assertThat(prose("explain", "DC-01", "APP-01", "WEB-01", "OLD-01", inventory, "--at=2025-11-20", "--lang=de"))
                .contains("ist nicht hotpatchfähig")
                .doesNotContainPattern(english);
    }

    @Test
    void pagesAndWorkbooksListCompliantMachinesToo() throws IOException {
        String fleet = file("<b>.yaml", "fleet: x\nservers: [{name: current, kb: KB5066835}]");
        String workbook = folder.resolve("compliance.xlsx").toString();

        assertThat(text("compliance", fleet, DAY, "--html=-", "--xlsx", workbook))
                .contains(">current<", ">compliant<", "&lt;b&gt;.yaml");
        assertThat(sheet(workbook, 2)).contains(">current<", ">compliant<");
    }

    @Test
    void wrongOptionsAreRejectedBeforeAnythingIsWritten() {
        String script = folder.resolve("fix.ps1").toString();

        assertThat(InProcess.run("check", GRAPH, "--script", script, "--lang=fr")
                        .exitCode())
                .isEqualTo(2);
        assertThat(InProcess.run("check", GRAPH, "--script", script, "--html", script)
                        .exitCode())
                .isEqualTo(2);
        assertThat(folder).isEmptyDirectory();
        assertThat(text("check", GRAPH, DAY, "--script=-")).startsWith("#Requires -Version 5.1");
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    private static String sheet(String workbook, int number) throws IOException {
        try (ZipFile zip = new ZipFile(workbook)) {
            return new String(
                    zip.getInputStream(zip.getEntry("xl/worksheets/sheet" + number + ".xml"))
                            .readAllBytes(),
                    UTF_8);
        }
    }

    /// Without the commands.
    private static String prose(String... arguments) {
        return out(arguments).replaceAll("(?m)^    \\S.*$", "");
    }

    private static String text(String... arguments) {
        return out(arguments).replaceAll("\\s+", " ");
    }

    private static JsonNode json(String... arguments) {
        return InProcess.json(out(arguments));
    }

    private static String out(String... arguments) {
        InProcess.Result result = InProcess.run(arguments);
        assertThat(result.exitCode()).as("standard error: %s", result.err()).isZero();
        return result.out();
    }
}
