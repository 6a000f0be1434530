package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class CveCommandTest {
    private static final String CVE = "--cve=CVE-2099-0001";

    @TempDir
    private Path folder;

    @Test
    @Tag("service")
    void anImportedCveIsCheckedAgainstTheBuildsInAFile() throws Exception {
        Files.writeString(folder.resolve("cves.json"), """
                {"fixedCves": [{"product": "windows-server-2025", "kb": "KB5068966", "cves": ["CVE-2099-0001"]},
                               {"product": "windows-server-2025", "kb": "KB5068861", "cves": ["CVE-2099-0001"]}]}""");
        Files.writeString(folder.resolve("fleet.json"), """
                [{"ComputerName": "hot", "CurrentBuild": "26100", "EditionID": "ServerStandard", "UBR": 7092},
                 {"ComputerName": "old", "CurrentBuild": "26100", "EditionID": "ServerStandard", "UBR": 6899}]""");
        run(0, "import", "cves.json");

        assertThat(run(1, "compliance", "fleet.json", CVE, "--at=2025-12-01", "--fail", "--csv=out.csv"))
                .contains("A hotpatch has a lower build number");
        assertThat(folder.resolve("out.csv"))
                .content()
                .containsSubsequence("hot,", "FIXED,KB5068966,26100.7092,KB5068966,26100.7171")
                .containsSubsequence("old,", "MISSING,KB5066835");
    }

    @Test
    void aCveThatWasNotImportedIsAnError() {
        InProcess.Result result = InProcess.run("compliance", InProcess.example("contoso.yaml"), CVE);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).anyMatch(line -> line.contains("hotfleet import --online"));
    }

    /// In a process with its own home folder, so that other tests do not see the import.
    private String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                Main.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("HOTFLEET_"));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("HOTFLEET_HOME", folder.resolve("home").toString());
        assertThat(builder.start().waitFor()).as(Files.readString(output)).isEqualTo(exitCode);
        return Files.readString(output);
    }
}
