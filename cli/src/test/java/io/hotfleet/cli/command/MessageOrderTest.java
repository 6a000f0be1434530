package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.cli.command.InProcess.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What costs the user most is printed first, and a printed command works.
class MessageOrderTest {
    private static final String WINDOW = "--window=saturday 22:00-04:00";

    private static final String LONE_CONTROLLER = """
            Server,OS,Role
            kel-dc01.corp.example,Windows Server 2022 Standard,Domain controller
            kel-dc02.corp.example,Windows Server 2022 Standard,Domain controller
            plt-dc01.plant.example,Windows Server 2022 Standard,Domain controller
            kel-old01,Windows Server 2012 R2 Standard,
            kel-old02,Windows Server 2008 R2 Standard,
            kel-old03,Windows Server 2003,
            kel-pc01,Windows 10 Pro,
            kel-pc02,Windows 7 Professional,
            kel-lin01,Ubuntu 24.04,
            """;

    @TempDir
    Path folder;

    @Test
    void stressNamesALoneControllerFirstAndTheExcludedSystemsOnce() throws IOException {
        String table = table(LONE_CONTROLLER);
        String file = folder.resolve("fleet.yaml").toString();

        Result written = run("init", file, "--zone=UTC", WINDOW, "--accept-proposals", "--from", table);
        Result stress = run("stress", file, table, "--fail");

        assertThat(written.err())
                .filteredOn(line -> line.contains("warning:"))
                .first()
                .asString()
                .contains("only known controller", "plt-dc01");
        assertThat(stress.out().replaceAll("\\s+", " "))
                .containsSubsequence("plt-dc01.plant.example", "only known", "domain-controllers")
                .containsOnlyOnce("Excluded because")
                .contains("kel-old01", "kel-old02", "kel-old03", "kel-pc01", "kel-pc02")
                .doesNotContain("more are listed");
        assertThat(stress.exitCode()).isZero();
    }

    @Test
    void theCommandAfterAccountsWithoutASystemGivesTheKnownServers() throws IOException {
        Result refused = init(table("""
                "Name","OperatingSystem","LastLogonDate","Enabled"
                "KEL-APP01","Windows Server 2022 Standard","12/14/2026 4:27:40 PM","True"
                "KEL-NEW01",,,"True"
                "KEL-NAS01",,,"True"
                "KEL-FILE01","Windows Server 2022 Standard","12/15/2026 8:02:11 AM","True"
                """), WINDOW);
        String command = refused.err().getLast();

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).anyMatch(line -> line.contains("KEL-NEW01, KEL-NAS01"));
        assertThat(command).contains("next, run: hotfleet init").endsWith("servers.csv --leave-out-doubtful");

        Result written = init(folder.resolve("servers.csv").toString(), WINDOW, "--leave-out-doubtful");

        assertThat(written.exitCode()).isZero();
        assertThat(written.err()).anyMatch(line -> line.contains("machines: 2"));
    }

    @Test
    void aTableWithoutAnySystemGetsNoCommandButWhatToAdd() throws IOException {
        Result refused = init(table("Name,Owner\napp-1,IT\napp-2,IT\n"));

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(String.join("\n", refused.err())).contains("add a column OS").doesNotContain("run: hotfleet");
    }

    @Test
    void theCommandDropsNoServerWhoseSystemIsNotUnderstood() throws IOException {
        Result refused = init(table("Name,OS\napp-1,Windows Server 2019\napp-2,Gold image\n"), WINDOW);

        assertThat(refused.err().getLast())
                .endsWith("--value 'OS: Gold image=SYSTEM'")
                .doesNotContain("=leave-out", "--leave-out");
    }

    @Test
    void anEnvironmentWithoutServersHasNoPlaceInTheOrder() throws IOException {
        Result written = init(table("""
                Hostname,OS,Entorno
                app01,Windows Server 2022 Standard,Production
                erp01,Windows Server 2022 Standard,Production
                lin01,Ubuntu 24.04,Desarrollo
                """), WINDOW, "--column=environment=Entorno", "--column=ring=Entorno");

        assertThat(written.exitCode()).isZero();
        assertThat(String.join("\n", written.err())).doesNotContain("of its own: ;");
    }

    private String table(String content) throws IOException {
        return Files.writeString(folder.resolve("servers.csv"), content).toString();
    }

    private static Result init(String table, String... options) {
        List<String> arguments = new ArrayList<>(List.of("init", "-", "--zone=UTC", "--from", table));
        arguments.addAll(3, List.of(options));
        return run(arguments.toArray(String[]::new));
    }
}
