package io.hotfleet.system.windows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `Test-Hotfleet.ps1` on the fake Windows. A loopback server stands in for the services, so that it can fail on
/// demand; `SelfTestWithServicesTest` uses the real ones.
@BesideSharedStack
class SelfTestScriptTest {
    @RegisterExtension
    static final PowerShell SHELL = PowerShell.unshared();

    private static final String TOKEN = "t0ken-of-the-machine";
    private static final String CLUSTER = """
            {"nodes": {"sql-1": "Up", "sql-2": "Up"},
             "groups": {"sales": {"primary": "sql-1", "replicas": {"sql-1": {}, "sql-2": {}}}}}""";

    @TempDir
    Path folder;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile String tokenProblem = "";
    private HttpServer services;
    private String url;
    private Server server;

    @BeforeEach
    void start() throws IOException {
        services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
        services.start();
        url = "http://127.0.0.1:" + services.getAddress().getPort();
        Server.create(SHELL, folder, "sql-1");
        server = new Server(SHELL, folder, url);
        // The JDK's server sends the real time as Date.
        server.change(windows -> windows.put("nowMs", System.currentTimeMillis()));
        Files.writeString(
                folder.resolve("onboarding.ps1"), "@{ Url = '%s'; Token = 'x'; Report = '{}' }".formatted(url));
    }

    @AfterEach
    void stop() {
        services.stop(0);
    }

    @Test
    void healthyNodePassesAndNothingChanges() throws IOException {
        set(CLUSTER);
        server.script("Install-Fake KB5052105").succeeded();
        server.install("").succeeded();
        server.script("$null = Get-WindowsPackage -Online").succeeded();
        // The machine's clock has stood still during the installation.
        server.change(windows -> windows.put("nowMs", System.currentTimeMillis()));
        Map<Path, String> before = files();
        requests.clear();

        String report = server.script("& '%s/Test-Hotfleet.ps1'; \"exit $LASTEXITCODE\"".formatted(server.installed()))
                .succeeded();

        assertThat(report)
                .contains("PASS  Installed hotpatches: KB5052105 is listed by the update history and DISM.")
                .contains("PASS  SQL Server", "PASS  Sign-in", "PASS  Clock", "PASS  Scheduled task")
                .endsWith("29 passed, 0 failed, 8 skipped.\nexit 0");
        assertThat(files()).isEqualTo(before);
        assertThat(requests).containsOnly("GET /q/health/ready", "POST /api/v1/node-tokens");
    }

    @Test
    void otherInstallersAreWarningsThatDoNotFailTheTest() throws IOException {
        set("{\"assetTag\": \"7783-7084-3265-9085-8269-3286-77\"}");
        server.given(
                "$Fake.registry['HKLM:\\SOFTWARE\\Policies\\Microsoft\\Windows\\WindowsUpdate\\AU'] = @{ AUOptions = 4 }");

        assertThat(selfTest("-SkipUpdateSearch"))
                .containsSubsequence(
                        "WARN  Azure patching",
                        "Fix: ",
                        "Customer Managed Schedules",
                        "WARN  Automatic updates",
                        "Warnings: 2.")
                .endsWith("exit 0");
    }

    @Test
    void beforeTheInstallationItSkipsWhatItCannotTryAndCreatesNothing() throws IOException {
        assertThat(selfTest("-SkipUpdateSearch"))
                .contains("SKIP  Update search", "SKIP  Cluster: This machine is not a cluster node.")
                .contains("SKIP  patch-service: Add -PatchUrl", "SKIP  Agent: The agent is not installed.")
                .endsWith("exit 0");
        assertThat(folder.resolve("Program Files")).doesNotExist();
        assertThat(server.calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"notElevated": true}                           | Elevation: This session is not elevated
            {"machinePolicy": "Restricted"}                 | Execution policy: Group Policy forbids scripts
            {"machinePolicy": "AllSigned"}                  | Execution policy: The policy is AllSigned
            {"arcBroken": true}                             | Inventory: The export cannot read azcmagent.json
            {"sourceAway": true}                            | Update search: The search for updates failed
            {"searchResult": 3}                             | Superseded and optional updates: The search ended with errors
            {"staged": ["KB5051987"]}                       | Pending restart: Windows is waiting
            {"eventLogAway": true}                          | Restart events: Der RPC-Server
            {"servicing": "servicing"}                      | Servicing: ServicingInProgress
            {"servicing": "logon"}                          | Servicing: The key AutoLogonChecked is missing
            {"nodes": {"sql-1": "Up", "sql-2": "Paused"}}   | Cluster: A restart would wait, because node sql-2 is Paused
            {"nodes": {"sql-1": "Down", "sql-2": "Up"}}     | Cluster: The cluster service is not running
            {"witness": null, "dynamicQuorum": 0}           | Quorum: A restart would wait, because dynamic quorum is off
            {"disk": "Unknown"}                             | Storage: A restart would wait, because virtual disk csv-1
            {"sqlDenied": {"sql-1": "VIEW SERVER STATE"}}   | grant VIEW SERVER STATE
            {"cau": {"Status": "Online"}}                   | Cluster-Aware Updating: Both the role and the agent
            {"blockedClass": "Microsoft.Update.UpdateColl"} | App Control: The COM class Microsoft.Update.UpdateColl
            {"packages": {"KB5052105": "Installed"}}        | Hotpatch build: KB5052105 has the revision 3107
            {"brokenClass": "Win32_LogicalDisk"}            | Observations: Invalid class
            {"vms": [], "stopped": ["vmms"]}                | Virtual machines: Der Hyper-V-Verwaltungsdienst
            {"task": null}                                  | Scheduled task: The task 'Hotfleet agent' does not exist
            {"taskResult": 1}                               | Scheduled task: The last run ended with result 0x1
            {"taskIdleMs": 3600000}                         | Scheduled task: The task last ran 60 minutes ago
            """)
    void faultFailsItsCheckWithAFix(String fault, String failure) throws IOException {
        set(CLUSTER);
        server.install("").succeeded();
        set(fault);

        assertFails(selfTest(""), failure);
        assertThat(server.calls()).isEmpty();
    }

    @Test
    void findsOutWhetherTheSearchFollowsTheScanSourceAndReturnsAHotpatch() throws IOException {
        server.given("""
                $key = 'HKLM:\\SOFTWARE\\Policies\\Microsoft\\Windows\\WindowsUpdate'
                $Fake.registry[$key] = @{ SetPolicyDrivenUpdateSourceForQualityUpdates = 0 }
                $Fake.registry["$key\\AU"] = @{ UseWUServer = 1; UseUpdateClassPolicySource = 1 }""");
        assertThat(selfTest("")).contains("PASS  Scan source", "SKIP  Hotpatch offer: The search returns KB5052105");

        server.given(
                "Install-Fake KB5052105; $Fake.silentlyInstalled = 'KB5052105'; $Fake.offers.KB5053636 = 'hotpatch'");
        set("{\"notOnWsus\": [\"KB5053636\"]}");
        assertThat(selfTest("")).contains("FAIL  Scan source: Windows Update offers KB5053636", "PASS  Hotpatch offer");
    }

    @Test
    void findsOutWhetherAnEarlierHotpatchComesBack() throws IOException {
        server.given("Add-FakeHotpatch KB5052105; Add-FakeHotpatch KB5053636");
        assertThat(selfTest("")).contains("SKIP  Hotpatch removal: Windows keeps the earlier hotpatch KB5052105");

        server.given("$Fake.packages.Remove('KB5053636')");
        assertThat(selfTest("")).contains("Hotpatch removal: KB5052105 did not come back");
    }

    @Test
    void remoteSessionSkipsWindowsUpdate() throws IOException {
        set(CLUSTER);
        set("{\"remote\": true}");

        assertThat(selfTest(""))
                .contains("SKIP  Windows Update: Windows denies it to this remote session", "SKIP  Update search")
                .contains("SKIP  SQL Server: A remote session")
                .endsWith("exit 0");
    }

    @Test
    void hotpatchThatDismDoesNotListFailsUnlessABaselineReplacedIt() throws IOException {
        set("""
                {"history": [{"kb": "KB5052105, Hotpatch", "result": 2, "atMs": 0}]}""");
        assertFails(selfTest(""), "KB5052105 is listed by the update history, but not by DISM");

        server.change(windows -> windows.withArrayProperty("hotfixes").add("KB5055523"));
        assertThat(selfTest("")).contains("SKIP  Installed hotpatches: A later update has replaced");
    }

    @Test
    void clusterAwareUpdatingNeedsBothScripts() throws IOException {
        set(CLUSTER);
        server.install("-ReportOnly").succeeded();
        Path scripts = server.installed().resolve("cau");
        server.set("cau", "PreUpdateScript", scripts.resolve("PreUpdate.ps1").toString());
        assertFails(selfTest(""), "The role has no PostUpdateScript");

        server.set("cau", "PostUpdateScript", scripts.resolve("PostUpdate.ps1").toString());
        assertThat(selfTest("")).contains("PASS  Cluster-Aware Updating");
    }

    @Test
    void inTaskRunsTheChecksAsTheTaskDoes() throws IOException {
        set(CLUSTER);
        server.install("").succeeded();
        set("{\"sqlDown\": [\"sql-2\"]}");

        String report = selfTest("-InTask");

        assertThat(report).contains("PASS  Heartbeat as SYSTEM");
        assertFails(report, "Health checks as SYSTEM");
        assertThat(server.calls()).isEmpty();
    }

    @Test
    void wrongAddressesAndAWrongClockFail() throws IOException {
        server.pass(Duration.ofMinutes(-10));
        String report = selfTest("-PatchUrl %s/other -LicensingUrl patch.contoso.example".formatted(url));

        assertFails(report, "returned HTTP 404");
        assertFails(report, "licensing-service: The address must start with https://");
        assertFails(report, "Clock: It differs");

        services.stop(0);
        assertFails(selfTest("-PatchUrl " + url), "did not respond");
    }

    @Test
    void certificateMustBeTrusted() throws IOException, GeneralSecurityException {
        HttpsServer secured =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
        secured.setHttpsConfigurator(new HttpsConfigurator(selfSigned()));
        secured.start();
        try {
            String options =
                    "-PatchUrl https://127.0.0.1:" + secured.getAddress().getPort();
            assertFails(selfTest(options), "TLS: https://127.0.0.1");

            // .NET reads the trusted certificates once per process.
            String trusting = """
                    $env:SSL_CERT_FILE = '%s/certificate.pem'
                    try { & "$PSHOME/pwsh" -NoProfile -Command ". '%s/FakeWindows.ps1'; & '%s/Test-Hotfleet.ps1' %s" }
                    finally { $env:SSL_CERT_FILE = $null }""".formatted(folder, PowerShell.RESOURCES, PowerShell.AGENT, options);
            assertThat(server.script(trusting).succeeded()).contains("PASS  TLS", "PASS  patch-service");
        } finally {
            secured.stop(0);
        }
    }

    @Test
    void printsNoSecret() throws IOException {
        try (LoopbackProxy proxy = new LoopbackProxy("anna", "s3cret@+:/")) {
            server.install("-Proxy 'http://anna:s3cret%40+%3A%2F@" + proxy.authority() + "'")
                    .succeeded();
            String key = Json.parse(Files.readString(server.installed().resolve("state/key.json")))
                    .path("d")
                    .asText();
            tokenProblem = "Rejected %s %s s3cret@+:/ Password=hunter2; eyJhbGci.eyJzdWIi.c2ln".formatted(key, TOKEN);

            String report = selfTest("-PatchUrl '%s?sig=q5ecret'".formatted(url.replace("//", "//bob:u5ecret@")));

            assertFails(report, "Sign-in");
            assertThat(report)
                    .contains("Rejected", "The proxy is http://" + proxy.authority(), "PASS  patch-service")
                    .doesNotContain(key, TOKEN, "s3cret", "hunter2", "eyJ", "5ecret");
        }
    }

    @Test
    void malformedProxyVariableFailsWithoutBeingQuoted() throws IOException {
        String report = server.script("""
                $saved, $env:https_proxy = $env:https_proxy, 'socks5://anna:s3cret@127.0.0.1:1'
                try { & '%s/Test-Hotfleet.ps1' -PatchUrl %s; "exit $LASTEXITCODE" } finally { $env:https_proxy = $saved }""".formatted(PowerShell.AGENT, url)).succeeded();

        assertFails(report, "Proxy: HTTPS_PROXY must have the form");
        assertThat(report).doesNotContain("s3cret");
    }

    @Test
    void constrainedLanguageIsReportedAlthoughTheModuleCannotLoad() throws IOException {
        String report = server.script("""
                & "$PSHOME/pwsh" -NoProfile -Command "`$ExecutionContext.SessionState.LanguageMode = 'ConstrainedLanguage'; & '%s/Test-Hotfleet.ps1'"
                "exit $LASTEXITCODE"
                """.formatted(PowerShell.AGENT)).succeeded();

        assertFails(report, "Language mode");
    }

    private static void assertFails(String report, String failure) {
        List<String> lines = report.lines().toList();
        assertThat(lines).anySatisfy(line -> {
            assertThat(line).startsWith("FAIL  ").contains(failure);
            assertThat(lines.get(lines.indexOf(line) + 1)).startsWith("      Fix: ");
        });
        assertThat(lines).last().isEqualTo("exit 1");
    }

    private String selfTest(String options) throws IOException {
        return server.script("& '%s/Test-Hotfleet.ps1' %s; \"exit $LASTEXITCODE\"".formatted(PowerShell.AGENT, options))
                .succeeded();
    }

    private void set(String json) throws IOException {
        server.change(windows -> windows.setAll((ObjectNode) Json.parse(json)));
    }

    /// The whole machine: its Windows, and the agent's folder.
    private Map<Path, String> files() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(exchange.getRequestMethod() + " " + path);
        String body =
                switch (path) {
                    case "/q/health/ready" -> "{\n  \"status\": \"UP\", \"checks\": []}";
                    case "/api/v1/connect" -> "{\"fleet\": \"contoso\", \"machine\": \"sql-1\"}";
                    case "/api/v1/node-tokens" ->
                        "{\"accessToken\": \"%s\", \"expiresInSeconds\": 3600, \"detail\": \"%s\"}"
                                .formatted(TOKEN, tokenProblem);
                    case "/api/v1/fleets/contoso/heartbeats" -> "{\"accepted\": 1}";
                    default -> "{}";
                };
        boolean rejected = path.endsWith("/node-tokens") && !tokenProblem.isEmpty();
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(rejected ? 401 : body.equals("{}") ? 404 : 200, body.getBytes(UTF_8).length);
        try (exchange) {
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private SSLContext selfSigned() throws IOException, GeneralSecurityException {
        Path file = folder.resolve("keys.p12");
        String options =
                "-genkeypair -alias a -keyalg EC -dname CN=loopback -ext san=ip:127.0.0.1 -storepass changeit -keystore";
        List<String> command = Stream.of(
                        Stream.of(Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString()),
                        Stream.of(options.split(" ")),
                        Stream.of(file.toString()))
                .flatMap(part -> part)
                .toList();
        assertThat(new ProcessBuilder(command).start().onExit().join().exitValue())
                .isZero();
        char[] password = "changeit".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, password);
        }
        Files.writeString(
                folder.resolve("certificate.pem"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("a").getEncoded())));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
