package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.windows.VCenter.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The snapshot handler alone, against the simulator of vCenter. `SnapshotStepTest` adds the runner and a fleet.
@EnabledIfEnvironmentVariable(named = VCenter.PROGRAM, matches = ".+")
@BesideSharedStack
class VCenterSnapshotTest {
    private static final String UUID = "00112233-4455-6677-8899-aabbccddeeff";
    private static final String SWAPPED = "33221100-5544-7766-8899-aabbccddeeff";
    private static final String BEFORE = "";
    private static final String AFTERWARDS = "$item.phase = 'afterwards'";
    private static final String NAME = "hotfleet-7-100";
    private static final String TAKEN = "done: Snapshot hotfleet-7-100 of the VM erp.";
    private static final String DELETED = "done: Deleted the snapshot hotfleet-7-100 of the VM erp.";
    private static final String NONE = "done: There is no snapshot hotfleet-7-100.";
    private static final Snapshot FIRST = new Snapshot("erp", 1, NAME, false, false);

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @AutoClose
    private VCenter vCenter;

    @ParameterizedTest
    @ValueSource(strings = {UUID, SWAPPED})
    void oneSnapshotWithoutMemoryIsTakenAndDeletedHoweverOftenTheHandlerRuns(String biosUuid) throws IOException {
        vCenter = new VCenter();
        vCenter.addRunning("erp", biosUuid);
        vCenter.addRunning("other", "42000000-0000-0000-0000-000000000001");

        assertThat(handle(BEFORE)).isEqualTo(TAKEN);
        assertThat(handle(BEFORE)).isEqualTo(TAKEN);
        assertThat(vCenter.snapshots()).containsExactly(FIRST);

        assertThat(handle(AFTERWARDS)).isEqualTo(DELETED);
        assertThat(handle(AFTERWARDS)).isEqualTo(NONE);
        assertThat(vCenter.snapshots()).isEmpty();
    }

    @Test
    void anIdThatIsTheSameInBothByteOrdersFindsItsMachineOnce() throws IOException {
        String symmetric = "11222211-3333-4444-8899-aabbccddeeff";
        vCenter = new VCenter();
        vCenter.addRunning("erp", symmetric);

        assertThat(handle("$item.hardwareId = '%s'; $arguments.Quiesce = $true".formatted(symmetric)))
                .isEqualTo(TAKEN);
        assertThat(vCenter.snapshots()).containsExactly(new Snapshot("erp", 1, NAME, false, true));
    }

    @Test
    void exactlyOneMachineWithTheIdMustRun() throws IOException {
        vCenter = new VCenter();
        vCenter.addStopped("replica", UUID);
        assertThat(handle(BEFORE)).startsWith("error: No running VM in vCenter has the hardware ID 00112233-");

        vCenter.addRunning("erp", UUID);
        assertThat(handle(BEFORE)).isEqualTo(TAKEN);

        vCenter.addRunning("clone", SWAPPED);
        assertThat(handle("$item.id = '8-100'")).matches("error: 2 running VMs have the hardware ID \\S+: clone, erp.");
        assertThat(vCenter.snapshots()).containsExactly(FIRST);
        assertThat(handle(AFTERWARDS)).isEqualTo(DELETED);
    }

    @Test
    void onlyItsOwnSnapshotIsDeleted() throws IOException {
        vCenter = new VCenter();
        vCenter.addRunning("erp", UUID);
        vCenter.takeSnapshot("erp", NAME, "An administrator's, with the same name");
        vCenter.takeSnapshot("erp", "renamed", "Hotfleet: fleet contoso, step snapshot, item 7-100.");
        handle("$item.fleet = 'fabrikam'");
        handle("$item.step = 'second'");
        assertThat(handle(BEFORE)).isEqualTo(TAKEN);
        handle("$item.id = '7-1000'");
        vCenter.takeSnapshot("erp", "backup", "A child of the others");

        assertThat(handle(AFTERWARDS)).isEqualTo(DELETED);

        assertThat(vCenter.snapshots()).map(Snapshot::id).containsExactly(1, 2, 3, 4, 6, 7);
    }

    @Test
    void afterARestoreItsEarlierSnapshotsAreDeletedAndNoOthers() throws IOException {
        String restored = AFTERWARDS + "; $item.id = '1700000000000-100'; $item.restored = $true";
        vCenter = new VCenter();
        vCenter.addRunning("erp", UUID);
        vCenter.takeSnapshot("erp", "hotfleet-5-98", "An administrator's, with such a name");
        vCenter.takeSnapshot("erp", "renamed", "Hotfleet: fleet contoso, step snapshot, item 5-98.");
        handle("$item.id = '5-98'; $item.fleet = 'fabrikam'");
        handle("$item.id = '5-98'; $item.step = 'second'");
        handle("$item.id = '5-98'");
        handle("$item.id = '6-99'");
        handle("$item.id = '1700000000001-100'");

        assertThat(handle(restored))
                .contains("Deleted the snapshot hotfleet-5-98 ", "Deleted the snapshot hotfleet-6-99 ");

        assertThat(vCenter.snapshots()).map(Snapshot::id).containsExactly(1, 2, 3, 4, 7);
        assertThat(handle(restored)).isEqualTo("done: No snapshot is left from before the restore.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        $item.roles = 'dns', 'domain-controller' | done: Skipped, because erp-db is a domain controller.
        $item.roles = @('exchange')              | done: Skipped, because erp-db is an Exchange server.
        $item.cluster = 'sql'                    | done: Skipped, because erp-db is a node of the cluster sql.
        $item.hardwareId = $null                 | error: The hardware ID of erp-db is unknown. Its agent reports it.
        $item.hardwareId = '<none>'              | error: The hardware ID of erp-db is not a UUID: <none>""")
    void aMachineThatGetsNoSnapshotIsExplained(String change, String expected) throws IOException {
        vCenter = new VCenter();
        vCenter.addRunning("erp", UUID);

        assertThat(handle(change)).isEqualTo(expected);
        assertThat(vCenter.snapshots()).isEmpty();
        assertThat(handle(change + ";" + AFTERWARDS)).startsWith("done");
    }

    @Test
    void aMachineThatHasDisappearedWithItsSnapshotIsAFailure() throws IOException {
        vCenter = new VCenter();

        assertThat(handle(AFTERWARDS + "; $item.before = @{ result = 'failed' }"))
                .isEqualTo(NONE);
        assertThat(handle(AFTERWARDS + "; $item.before = @{ result = 'done' }"))
                .startsWith("error: No VM in vCenter has the hardware ID");
    }

    /// The first run leaves its task behind, as a killed one does. The second follows while that task runs.
    @ParameterizedTest
    @CsvSource({"before, 1", "afterwards, 0"})
    void aTaskThatIsStillRunningIsAwaited(String phase, int snapshots) throws IOException {
        vCenter = new VCenter("-task-ms", "3000");
        vCenter.addRunning("erp", UUID);

        String answer = handle("""
                $first = & $handler -Item ([pscustomobject] $item) @arguments -WaitSeconds 0
                if ($first.Result -ne 'not-yet') { throw "The first result was $($first.Result)." }
                $item.phase = '%s'""".formatted(phase));

        assertThat(answer).startsWith("done");
        assertThat(vCenter.snapshots()).hasSize(snapshots);
    }

    @Test
    void aWrongPasswordIsNamedAndNotShown() throws IOException {
        vCenter = new VCenter();

        assertThat(handle("$arguments.Credential = " + VCenter.credential("wrong-secret")))
                .startsWith("error: Login failed in vCenter: ")
                .doesNotContain("wrong-secret");
    }

    @Test
    void theCertificateMustBeTrusted() throws IOException {
        Path issuer = folder.resolve("vcenter.pem");
        vCenter = new VCenter("-certificate", issuer.toString());
        vCenter.addRunning("erp", UUID);

        assertThat(handle(BEFORE)).contains("did not respond", "certificate");
        assertThat(handle("$arguments.Issuer = '%s'".formatted(issuer))).isEqualTo(TAKEN);
    }

    /// @param changes statements that change `$item` or `$arguments`
    private String handle(String changes) throws IOException {
        PowerShell.Result result = SHELL.run(folder, """
                $item = @{ fleet = 'contoso'; step = 'snapshot'; id = '7-100'; phase = 'before'; machine = 'erp-db'; roles = @() }
                $item.hardwareId = '%s'.ToUpperInvariant()
                $handler, $arguments = '%s', @{ Server = '%s'; Credential = %s }
                %s
                $answer = & $handler -Item ([pscustomobject] $item) @arguments
                "$($answer.Result): $($answer.Note)"
                """.formatted(
                        UUID, VCenter.HANDLER, vCenter.url(), VCenter.credential(VCenter.PASSWORD), changes));
        assertThat(result.warnings()).isEmpty();
        return result.error().isEmpty() ? result.out() : "error: " + result.error();
    }
}
