package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a node's agent reports about the quorum of its cluster.
@BesideSharedStack
class QuorumReportTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            $Fake.witness = $null                                       | {"witness":"none","storageSpacesDirect":false,"dynamicQuorum":true}
            $Fake.s2d = $true; $Fake.dynamicQuorum = 0                  | {"witness":"cloud","storageSpacesDirect":true,"dynamicQuorum":false}
            $Fake.share = '\\\\fs-1.corp.example\\witness$'             | {"witness":"file-share","storageSpacesDirect":false,"dynamicQuorum":true,"witnessHost":"fs-1.corp.example"}
            $Fake.share = '\\\\fs-1\\witness'; $Fake.shareDenied = $true | {"witness":"file-share","storageSpacesDirect":false,"dynamicQuorum":true}
            """)
    void theReportHasTheWitnessAndItsServer(String cluster, String expected) throws IOException {
        assertThat(onNode(cluster + "; Sync-Quorum 3> $null; $Fake.service.quorums"))
                .isEqualToIgnoringWhitespace(expected);
    }

    @Test
    void itIsSentEveryHourAndAfterARestore() throws IOException {
        assertThat(onNode("""
                foreach ($minutes in 0, 59, 1) { $Fake.nowMs += $minutes * $MinuteMs; Sync-Quorum }
                Sync-Quorum restored
                $Fake.service.quorums.Count""")).isEqualToIgnoringWhitespace("3");
    }

    private String onNode(String script) throws IOException {
        return Server.create(SHELL, folder, "sql-1").inModule("""
                . $FakeFolder/FakeService.ps1
                Set-FakeVersion 2025; Initialize-FakeAgent INSTALL KB5050009; $Fake.nodes = @{ $Fake.name = 'Up' }; $Fake.witness = 'Online'
                """ + script);
    }
}
