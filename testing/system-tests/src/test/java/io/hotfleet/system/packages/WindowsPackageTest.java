package io.hotfleet.system.packages;

import static io.hotfleet.system.packages.Packages.RESTARTS;
import static io.hotfleet.system.packages.Packages.bash;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `hotfleet.cmd` and its Windows runtime under Wine, from and on folders with spaces and umlauts.
@BesideSharedStack
@Tag("wine")
class WindowsPackageTest {
    private static final String COMMANDS = """
            export HOTFLEET_HOME='Däten'
            windows() { $WINE cmd /c call 'Prögram Files\\bin\\hotfleet.cmd' "$@"; }
            linux() { HOTFLEET_NO_BUILD=1 HOTFLEET_HOME=$PWD/linux-home "$CHECKOUT/hotfleet" "$@"; }
            """;

    private String wine;
    private Path folder;
    private Path archive;

    @BeforeEach
    void unpack() throws IOException {
        wine = Packages.variable("HOTFLEET_TEST_WINE", "the command that runs a Windows program, such as wine");
        Path visible = Path.of(System.getenv().getOrDefault("HOTFLEET_TEST_WINE_FOLDER", "target"))
                .toAbsolutePath();
        archive = Packages.file("*-windows-x64.zip");
        folder = Files.createTempDirectory(visible, "test");
        bash(folder, Map.of("ARCHIVE", archive), """
                unzip -q "$ARCHIVE" && mv hotfleet-cli-* 'Prögram Files'
                cp -r 'Prögram Files/examples/inventory' 'Flotte Süd'
                sed 's/^fleet: contoso/fleet: Süd/' 'Prögram Files/examples/contoso.yaml' >'Süd 1.yaml'
                """);
    }

    @AfterEach
    void delete() {
        if (folder != null) {
            bash(folder, Map.of(), "rm -rf \"$PWD\"");
        }
    }

    @Test
    void resultsEqualThoseOfLinuxByteForByte() throws IOException {
        String output = run("""
                for system in windows linux; do
                  $system check 'Süd 1.yaml' --at 2026-11-30 --json $system-check.json --xlsx $system.xlsx >/dev/null
                  $system check 'Flotte Süd/*' --at 2025-01-01 --json - | cat >$system-inventory.json
                  $system explain legacy-01 'Süd 1.yaml' --at 2025-01-01 --json $system-explain.json >/dev/null
                  $system rehearse 'Süd 1.yaml' --from 2025-01 --json $system-rehearse.json --html $system-rehearse.html --lang de >/dev/null
                done
                for file in check.json inventory.json explain.json rehearse.json rehearse.html; do
                  diff windows-$file linux-$file
                done
                windows rehearse 'Süd 1.yaml' --from 2025-01
                windows check 'Flotte Süd\\*.json' --at 2025-01-01 --csv -
                """);

        assertThat(output).containsPattern(RESTARTS).contains("Rehearsal of Süd", "SQL-N1");
        assertThat(folder.resolve("windows-inventory.json")).content().contains("\"diagnostics\"");
        assertThat(Files.size(archive)).isLessThanOrEqualTo(70_000_000);
        assertThat(folder.resolve("Prögram Files/agent-windows/Export-HotfleetInventory.ps1"))
                .exists();
    }

    @Test
    void importWorksAndTheStackIsRefusedWithAReason() {
        String output = run("""
                windows import 'Prögram Files\\examples\\releases-may-baseline.json'
                windows up || echo "up: exit code $?"
                windows demo || echo "demo: exit code $?"
                windows check 'nothing\\*.csv' || echo "check: exit code $?"
                """);

        assertThat(output)
                .contains("1 added", "Linux, WSL or Kubernetes", "up: exit code 1", "demo: exit code 1")
                .contains("no file matches nothing\\*.csv", "check: exit code 2")
                .doesNotContain("Exception");
        assertThat(folder.resolve("Däten/vendor/pending.json")).exists();
    }

    private String run(String steps) {
        return bash(folder, Map.of("WINE", wine, "WINEDEBUG", "-all"), COMMANDS + steps);
    }
}
