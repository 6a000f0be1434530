package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What each check says about a node before its drain. `AgentHealthTest` covers what follows from that.
@BesideSharedStack
class HealthCheckTest {
    /// The node `a` has the primary of a group whose synchronous secondary is on `b`. `c` is the remote site.
    private static final String GROUP = """
            $Fake.nodes.c = 'Up'
            $ag = @{ primary = 'a\\erp'; replicas = @{ 'a\\erp' = @{}; b = @{}; c = @{ mode = 'ASYNCHRONOUS_COMMIT' } } }
            $Fake.groups = @{ ag = $ag }
            """;

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    private Server server;

    @BeforeEach
    void createCluster() throws IOException {
        server = Server.create(SHELL, folder, "a");
        server.set("nodes", "a", "Up");
        server.set("nodes", "b", "Up");
        Files.createDirectories(server.installed().resolve("state"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        $Fake.disk = 'Unknown'; $Fake.detachedReason = 'Majority Disks Unhealthy' | virtual disk csv-1 is not healthy (Unknown)
        $Fake.disk = 'Unknown'; $Fake.detachedReason = 'By Policy'                | ""
        $Fake.disk = $null                                                        | virtual disk csv-1 is not healthy ()
        $Fake.disk = 'Warning'                                                    | virtual disk csv-1 is not healthy (Warning)
        $Fake.repairUntilMs = $Fake.nowMs + 1                                     | virtual disk csv-1 is being repaired
        $Fake.movingUntilMs = $Fake.nowMs + 1                                     | the role SQL Server (A) is still moving or starting
        $Fake.witness = $null                                                     | ""
        $Fake.dynamicQuorum = 0                                                   | ""
        $Fake.dynamicQuorum = 0; $Fake.witness = $null                            | dynamic quorum is off, and 1 of 2 votes would not be a majority
        $Fake.dynamicQuorum = 0; $Fake.witness = $null; $Fake.nodes.c = 'Up'      | ""
        $Fake.dynamicQuorum = 0; $Fake.witness = $null; $Fake.weights = @{ a = 0 } | ""
        $Fake.dynamicQuorum = 0; $Fake.witness = $null; $Fake.nodes.c = 'Up'; $Fake.weights = @{ c = 0 } | dynamic quorum is off, and 1 of 2 votes would not be a majority
        $Fake.weights = @{ b = 0 }                                                | no other node has a quorum vote (NodeWeight), so the cluster would stop""")
    void clusterQuorumAndStorage(String when, String problem) throws IOException {
        assertThat(inModule(when, "Get-BuiltInProblem")).isEqualTo(problem);
    }

    @ParameterizedTest
    @CsvSource({"Warning, ''", "Unknown, virtual disk csv-1 is not healthy (Unknown)"})
    void aDrainedNodeAcceptsOnlyTheWarningThatItCauses(String health, String problem) throws IOException {
        String when = "$Fake.nodes.a = 'Paused'; $Fake.disk = '%s'".formatted(health);

        assertThat(inModule(when, "Get-BuiltInProblem -MayBePaused")).isEqualTo(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        $ag.replicas.b.state = 'SYNCHRONIZING'                           | the replica b of availability group ag is not SYNCHRONIZED
        $ag.replicas.b.state = 'NOT JOINED'                              | the replica b of availability group ag is not SYNCHRONIZED
        $ag.replicas.b.mode = 'ASYNCHRONOUS_COMMIT'                      | has no SYNCHRONIZED synchronous secondary
        $ag.primary = 'b'; $ag.replicas.c = @{ state = 'DISCONNECTED' }  | the replica c of availability group ag is not SYNCHRONIZED
        $ag.required = 1                                                 | would stop committing
        $ag.required = 1; $ag.primary = 'b'                              | would stop committing
        $Fake.sqlDown = 'a\\erp'                                         | has no result: SQL Server A\\erp: The server was not found
        $Fake.sqlDown = 'b'                                              | has no result: SQL Server b: The server was not found
        $Fake.sqlDenied = @{ 'a\\erp' = 'VIEW ANY DEFINITION' }          | grant VIEW ANY DEFINITION to NT AUTHORITY\\SYSTEM
        $Fake.sqlDenied = @{ b = 'ALTER ANY AVAILABILITY GROUP' }        | grant ALTER ANY AVAILABILITY GROUP to CONTOSO\\A$
        $ag.replicas.Remove('a\\erp')                                    | this node owns ag, but none of its SQL Server instances lists""")
    void anAvailabilityGroupDefersTheRestart(String when, String problem) throws IOException {
        assertThat(inModule(GROUP + when, "Get-BuiltInProblem")).contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        $ag.replicas.c.state = 'DISCONNECTED'                        | b | failover
        $ag.replicas.c = @{ failover = 'AUTOMATIC' }; $ag.required = 1 | c | failover
        $ag.primary = 'b'                                            | b | ""
        $Fake.groups = @{ 'x] FAILOVER; DROP DATABASE [y' = $ag }    | b | failover""")
    void aPrimaryMovesToASynchronisedSecondary(String when, String primary, String calls) throws IOException {
        assertThat(inModule(GROUP + when, "Get-BuiltInProblem; Move-PrimaryReplica"))
                .isEmpty();

        assertThat(server.windows().path("groups").findValuesAsText("primary")).containsExactly(primary);
        assertThat(server.calls()).isEqualTo(calls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.failoverFails = $true                        | cannot become the primary replica
        $Fake.failoverMs = 3600000; $Fake.sleepFactor = 30 | did not finish within 5 minutes""")
    void aFailoverThatFailsOrDoesNotFinishIsAProblem(String when, String problem) throws IOException {
        assertThat(inModule(GROUP + when, "Move-PrimaryReplica")).contains(problem);
    }

    private String inModule(String when, String script) throws IOException {
        return server.script("%s; & (Import-Module '%s/module/Hotfleet.psm1' -PassThru) { %s }; Save-Fake"
                        .formatted(when, PowerShell.AGENT, script))
                .succeeded();
    }
}
