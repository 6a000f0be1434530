package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What the agent observes from 12:00 on, as it waits to be sent. `AgentPackageTest` sends it to patch-service.
class ObservationTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    private static final String PRELUDE = """
            function Send-Signal { }
            function Get-PolicyCheck { }
            function Watch([int] $Looks, $State = @{}) { 1..$Looks | ForEach-Object { Watch-Machine $State; $Fake.nowMs += 600000 } }
            $null = [IO.Directory]::CreateDirectory($StateFolder)
            Write-Document settings @{ machine = 'dc-01' }
            """;

    private Server server;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        server = Server.create(SHELL, folder, "dc-01");
    }

    @Test
    void anHourHasNamesCountsAndMeansButNoText() throws IOException {
        List<JsonNode> signals = observe("""
                Add-FakeError System KDC 14 'account anna' 3
                Add-FakeError System KDC 29 -Level 3
                Add-FakeError Application 'Application Error' 1000 'LSASS.exe', 'C:/secret' 2
                Watch 6
                Add-FakeError System 'Next hour' 1
                Watch 1""");

        assertThat(signals).hasSize(3).startsWith(Json.parse("""
                {"machine": "dc-01", "hour": "2025-01-15T12:00:00Z", "services": ["DNS", "Kdc"],
                 "ports": ["tcp/1433", "tcp/88", "tcp/9389", "udp/53"], "volumes": ["C:", "E:"]}"""), Json.parse("""
                {"machine": "dc-01", "hour": "2025-01-15T12:00:00Z",
                 "metrics": {"cpu": 12.5, "memory": 62.5, "diskRead": 40, "diskWrite": 310, "networkIn": 60, "networkOut": 120,
                   "lsassPrivateBytes": 90000000, "tcpConnections": 42}, "furtherEvents": {},
                 "events": {"KDC/14": 3, "Application Error/1000": 2}, "crashes": {"lsass.exe": 2}}"""));
    }

    @Test
    void warningsAndServiceNamesOfRealBadUpdatesLeaveTheReleasedPartUnchanged() throws IOException {
        JsonNode hour = observe("""
                $Fake.nowMs += 3000000
                $kdc = 'Microsoft-Windows-Kerberos-Key-Distribution-Center'
                Add-FakeError System $kdc 14
                21, 39, 45 | ForEach-Object { Add-FakeError System $kdc $_ -Level 3 }
                Add-FakeError System Other 45 -Level 3
                Add-FakeError System 'Service Control Manager' 7031 'Cluster Service', '1' 2
                Add-FakeError Application MSExchangeFastSearch 1006 -Level 3
                Add-FakeError Application MSMQ 2085 -Level 3
                Watch 2""").get(1);

        String kdc = "Microsoft-Windows-Kerberos-Key-Distribution-Center";
        assertThat(hour.path("events")).isEqualTo(Json.parse("""
                {"%s/14": 1, "Service Control Manager/7031": 2}""".formatted(kdc)));
        assertThat(hour.path("furtherEvents")).isEqualTo(Json.parse("""
                {"%1$s/21": 1, "%1$s/39": 1, "%1$s/45": 1, "Service Control Manager/7031/Cluster Service": 2,
                 "MSExchangeFastSearch/1006": 1, "MSMQ/2085": 1}""".formatted(kdc)));
    }

    @Test
    void portsAndCrashesOfUsersAndOnDemandServicesAreMarkedButStillListed() throws IOException {
        List<JsonNode> signals = observe("""
                $Fake.nowMs += 3000000
                $Fake.listeners = 4, 700, 800, 900, 1000, 2000 | ForEach-Object { @{ LocalAddress = '::'; LocalPort = $_; OwningProcess = $_ } }
                foreach ($path in 'D:/Editor.exe', 'D:/worker.exe', 'D:/dns.exe', 'C:/Windows/system32/svchost.exe_TSGateway') {
                    Add-FakeError Application 'Application Error' 1000 (@($path -replace '.*/') + 1..9 + $path.Replace('/', [string] [char] 92))
                }
                Watch 2""");

        assertThat(signals.get(0).path("incidental"))
                .extracting(JsonNode::asText)
                .containsExactlyInAnyOrder("tcp/900", "tcp/2000");
        assertThat(signals.get(0).path("ports")).extracting(JsonNode::asText).contains("tcp/900", "tcp/2000");
        assertThat(signals.get(1).path("incidental")).hasToString("[\"editor.exe\"]");
        assertThat(signals.get(1).path("crashes")).hasSize(4);
    }

    @Test
    void anUpgradeFromAnEarlierReleaseChangesNoPartThatItSent(@TempDir Path released) throws IOException {
        String hour = """
                $Fake.services = @('BITS'); $Fake.listeners = @(@{ LocalAddress = '::'; LocalPort = 3000; OwningProcess = 2000 })
                Add-FakeError System KDC 39 -Level 3
                Add-FakeError System 'Service Control Manager' 7031 'Spooler'
                Watch 1; $Fake.nowMs += 3000000; Watch 1; Save-Fake""";
        server.script(
                        "[IO.Compression.ZipFile]::ExtractToDirectory('%s', '%s'); & (Import-Module '%2$s/module/Hotfleet.psm1' -PassThru) { %s }"
                                .formatted(
                                        PowerShell.AGENT.resolveSibling("testing/releases/eb68b087/agent/scripts.zip"),
                                        released,
                                        PRELUDE + hour))
                .succeeded();

        List<JsonNode> signals = observe(hour);

        for (String part : List.of("services", "ports", "volumes", "events", "crashes")) {
            List<JsonNode> sent = signals.stream()
                    .filter(one -> one.has(part))
                    .map(one -> one.get(part))
                    .toList();
            assertThat(sent).as(part).hasSizeGreaterThan(1).containsOnly(sent.getFirst());
        }
        assertThat(signals)
                .filteredOn(one -> one.has("events"))
                .extracting(one -> one.path("furtherEvents").size())
                .containsExactly(0, 2);
    }

    @Test
    void faultsAreListedWithinTheHourOfAnUpdate() throws IOException {
        JsonNode after = observe(
                        "Watch 1; Install-Fake KB5052105; $Fake.stopped = 'Kdc', 'DNS'; $Fake.unreadableVolume = $true; Watch 1")
                .getLast();

        assertThat(after.path("services")).hasToString("[]");
        assertThat(after.path("volumes")).hasToString("[\"C:\"]");
    }

    @Test
    void whatMovesInAClusterOrIsDynamicIsNotListed() throws IOException {
        JsonNode signal = observe("$Fake.nodes['dc-01'] = 'Up'; $Fake.dynamicStart = 6005; Watch 1")
                .getFirst();

        assertThat(signal.path("ports")).hasToString("[\"tcp/88\",\"udp/53\"]");
        assertThat(signal.path("volumes")).hasToString("[\"C:\"]");
    }

    @Test
    void aRestartLoopHasCrashesButNoListsOrMeans() throws IOException {
        assertThat(observe("1..6 | ForEach-Object { Start-Fake stop-error; Watch 1 }"))
                .containsExactly(Json.parse("""
                {"machine": "dc-01", "hour": "2025-01-15T12:00:00Z",
                 "events": {"Microsoft-Windows-Kernel-Power/41": 5}, "crashes": {"system": 5}, "furtherEvents": {}}"""));
    }

    @Test
    void whatCannotBeReadWholeIsOmitted() throws IOException {
        List<JsonNode> signals = observe("""
                $Fake.services = 1..300; $Fake.eventLogAway = $true; $Fake.brokenClass = 'Win32_PerfRawData_PerfOS_Processor'
                Watch 1; $Fake.services = @(); Watch 6""");

        assertThat(signals.get(0).toString()).contains("ports").doesNotContain("services");
        assertThat(signals.get(1).toString()).contains("diskRead").doesNotContain("cpu", "events", "crashes");
    }

    @Test
    void aFloodDoesNotHideARareEventAndNamesAreBounded() throws IOException {
        JsonNode events = observe("""
                $Fake.nowMs += 3000000
                Add-FakeError System ("a`n" + 'b' * 200) 14
                Add-FakeError System Schannel 36874 -Repeat 600
                Watch 2""").get(1).path("events");

        assertThat(events).isEqualTo(Json.parse("{\"Schannel/36874\": 500, \"a %s\": 1}".formatted("b".repeat(158))));
    }

    @Test
    void nothingIsListedDuringACommandOrObservedWhenSwitchedOff() throws IOException {
        assertThat(
                        observe(
                                "Watch 2 @{ work = @{ step = 'install' } }; Write-Document settings @{ noObservations = $true }; Watch 7"))
                .isEmpty();
    }

    @Test
    void checksConnectToThisMachineAndFollowNoRedirect() throws IOException {
        List<String> hosts = new CopyOnWriteArrayList<>();
        HttpServer site =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        hosts.add(exchange.getRequestHeaders().getFirst("Host"));
                        exchange.getResponseHeaders().set("Location", "/500");
                        exchange.sendResponseHeaders(
                                Integer.parseInt(
                                        exchange.getRequestURI().getPath().substring(1)),
                                -1);
                    }
                });
        site.start();
        int port = site.getAddress().getPort();
        String checks = """
                $url = 'http://shop.localhost:%d'
                function Get-PolicyCheck {
                    @{ name = 'count'; tcp = ([uri] $url).Port }, @{ name = 'moved'; http = "$url/302" }, @{ name = 'broken'; http = "$url/500" }
                    @{ name = 'keys'; http = "$url/401"; status = 401 }, @{ name = 'other'; http = "$url/204"; status = 200 }
                }
                Watch 1""".formatted(port);
        try {
            assertThat(observe(checks).getFirst().path("checks")).isEqualTo(Json.parse("""
                    {"count": true, "moved": true, "broken": false, "keys": true, "other": false}"""));
            assertThat(hosts).containsOnly("shop.localhost:" + port);
        } finally {
            site.stop(0);
        }
    }

    @Test
    void aServiceOnOneAddressIsCheckedThere() throws IOException {
        assertThat(inModule("""
                $Fake.listeners = @(@{ LocalAddress = '::1'; LocalPort = 81 })
                88, 1433, 81, 82 | ForEach-Object { Get-ListeningAddress $_ }""").lines()).containsExactly("127.0.0.1", "192.0.2.7", "[::1]", "127.0.0.1");
    }

    private List<JsonNode> observe(String script) throws IOException {
        return inModule(PRELUDE + script + "; Get-UnsentSignal")
                .lines()
                .map(Json::parse)
                .toList();
    }

    private String inModule(String script) throws IOException {
        return server.script("& (Import-Module '%s/module/Hotfleet.psm1' -PassThru) { %s }"
                        .formatted(PowerShell.AGENT, script))
                .succeeded();
    }
}
