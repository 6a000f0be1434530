package io.hotfleet.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.azure.ArmDouble;
import io.hotfleet.azure.ArmDouble.Reply;
import io.hotfleet.azure.SubscriptionDouble;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.proxy.ProxyDouble;
import io.hotfleet.publication.PublicationServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// The command gets its environment from the test, and each address in it is that of a double.
@Tag("thorough")
class DoctorTest {
    private static final String PRODUCT = "windows-server-2025";
    private static final Instant WITHIN_THE_CATALOGUE = Instant.parse("2026-06-20T00:00:00Z");
    private static final String FLEETS = "/patch-service/api/v1/fleets";

    @AutoClose
    private final ArmDouble azure = new ArmDouble();

    private final SubscriptionDouble subscription = new SubscriptionDouble(azure);
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, Reply> pages = new ConcurrentHashMap<>();
    private final List<String> methods = new CopyOnWriteArrayList<>();
    private Clock clock = Clock.systemUTC();
    private HttpServer services;
    private int exitCode;

    @BeforeEach
    void startServices() throws IOException {
        services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::serve);
        services.start();
    }

    @AfterEach
    void stopServices() {
        services.stop(0);
    }

    @Test
    void withNothingConfiguredItContactsNothingAndSaysHowToEnableEachCheck() {
        environment.put("AZURE_AUTHORITY_HOST", azure.address());
        environment.put("AZURE_RESOURCE_MANAGER_URL", azure.address());
        environment.put("AZURE_POD_IDENTITY_AUTHORITY_HOST", azure.address());
        clock = Clock.fixed(WITHIN_THE_CATALOGUE, ZoneOffset.UTC);

        JsonNode report = doctor();

        assertThat(results(report, ""))
                .containsExactly(
                        "proxy skipped",
                        "azure skipped",
                        "services skipped",
                        "tickets skipped",
                        "catalogue pass",
                        "catalogue pass",
                        "clock skipped");
        assertThat(report.findValuesAsText("fix")).hasSize(5);
        assertThat(azure.calls(".*", ".*")).isEmpty();
        assertThat(exitCode).isZero();
    }

    @Test
    void findsOutWhetherTheReleaseInformationIsServed() {
        try (PublicationServer site = new PublicationServer()) {
            assertThat(results(doctor("--mirror", site.address()), "releases")).containsExactly("releases pass");

            site.serve(PublicationServer.SERVER_PAGE, 403, new byte[0]);
            assertThat(results(doctor("--mirror", site.address()), "releases")).containsExactly("releases fail");
        }
    }

    @Test
    void azurePassesWithReadsOnly() {
        environment.putAll(azure.environment());
        subscription.addMachine("sql-01");

        JsonNode report = doctor();

        assertThat(results(report, "azure|clock"))
                .containsExactly(
                        "azure.sign-in pass",
                        "azure.subscriptions pass",
                        "azure.permissions pass",
                        "azure.resource-graph pass",
                        "clock pass");
        assertThat(azure.calls(".*", ".*"))
                .allMatch(call -> call.is("GET", ".*") || call.is("POST", ArmDouble.SIGN_IN + "|" + ArmDouble.GRAPH));
    }

    @Test
    void missingRoleAndEmptySubscriptionFail() {
        environment.putAll(azure.environment());
        azure.route("GET", ".*/permissions", _ -> Reply.error(403, "AuthorizationFailed"));

        assertThat(results(doctor(), "azure")).endsWith("azure.permissions fail", "azure.resource-graph fail");
        assertThat(exitCode).isOne();
    }

    @Test
    void secretStaysHiddenEvenIfTheServerQuotesIt() {
        environment.putAll(azure.environment());
        azure.route("POST", ArmDouble.SIGN_IN, call -> Reply.error(401, "Wrong " + call.parameter("client_secret")));

        assertThat(results(doctor(), "azure")).startsWith("azure.sign-in fail", "azure.subscriptions skipped");
        assertThat(text()).contains("Wrong [hidden]", "Fix: Check the AZURE_*").doesNotContain(ArmDouble.SECRET);
    }

    @ParameterizedTest
    @CsvSource({"PT10M, ahead of Azure", "-PT10M, behind Azure"})
    void wrongClockFails(Duration skew, String direction) {
        environment.putAll(azure.environment());
        clock = Clock.offset(Clock.systemUTC(), skew);

        assertThat(text()).containsPattern("fail +clock +This machine's clock is \\d+ s " + direction);
    }

    @ParameterizedTest
    @CsvSource({ProxyDouble.ENCODED_PASSWORD + ", pass", "mistyped, fail"})
    void proxyIsTestedWithItsPasswordWhichIsNotShown(String password, String result) {
        try (ProxyDouble proxy = new ProxyDouble(services.getAddress().getPort())) {
            environment.putAll(proxy.environment(password));

            JsonNode report = doctor("--url", "http://receiver.example.test/hook/s3cret-path");

            assertThat(results(report, "proxy")).containsExactly("proxy pass", "proxy pass", "proxy.request " + result);
            assertThat(report.toString()).doesNotContain(password, ProxyDouble.BASIC, "s3cret");
        }
    }

    @Test
    void malformedProxyFails() {
        environment.put("https_proxy", "socks5://me:s3cret@127.0.0.1:1");

        assertThat(text()).contains("HTTPS_PROXY must have the form").doesNotContain("s3cret");
        assertThat(exitCode).isOne();
    }

    @Test
    void printsEachCheckOfAWebhooksProbe() throws IOException {
        String golden = Files.readString(Path.of("../testing/contract/patch/webhook-probe.json"));
        webhook(Reply.ok(golden));

        JsonNode report = doctor("--server", server());

        assertThat(results(report, "services")).hasSize(3).allMatch(line -> line.endsWith(" pass"));
        assertThat(results(report, "tickets"))
                .isNotEmpty()
                .isEqualTo(results(ArmDouble.json(golden), "").stream()
                        .map("tickets."::concat)
                        .toList());
        assertThat(methods).containsOnly("GET");
    }

    @ParameterizedTest
    @CsvSource({"403, skipped", "404, skipped", "500, fail"})
    void probeThatCannotRunIsNeverAPass(int status, String result) {
        webhook(new Reply(status, Map.of(), "{\"detail\": \"No.\"}"));

        assertThat(results(doctor("--server", server()), "tickets")).containsExactly("tickets " + result);
    }

    @ParameterizedTest
    @CsvSource({
        "api/v1/fleets, 401, hotfleet login",
        "api/v1/fleets, 421, hotfleet.http.names",
        "q/health/ready, 503, its database"
    })
    void failingServiceGetsItsFix(String path, int status, String fix) {
        pages.put("/patch-service/" + path, new Reply(status, Map.of(), "{}"));

        assertThat(text("--server", server()))
                .containsPattern("fail +services.patch-service .*\\R +Fix: .*" + fix)
                .containsPattern("skipped +tickets");
        assertThat(exitCode).isOne();
    }

    @Test
    void catalogueFailsForEachMissingMonthInsideItAndAtItsEnd() {
        Catalogue holed = Catalogue.of(VendorFiles.shipped().catalogue().rows().stream()
                .filter(release -> !release.month().equals(YearMonth.of(2026, 2)))
                .filter(release -> release.month().isBefore(YearMonth.of(2026, 6)))
                .toList());

        assertThat(CatalogueCheck.run("catalogue", holed, WITHIN_THE_CATALOGUE, "Import.")
                        .getFirst()
                        .detail())
                .contains(PRODUCT)
                .endsWith("to 2026-05; missing: 2026-02, 2026-06.");
        assertThat(CatalogueCheck.run("catalogue", holed, Instant.parse("2026-06-08T00:00:00Z"), "Import.")
                        .getFirst()
                        .detail())
                .endsWith("missing: 2026-02.");
    }

    @Test
    void credentialsAndControlCharactersInQuotedErrorsAreRemoved() {
        Findings findings = new Findings(Map.of());

        findings.add(
                List.of(Finding.fail("a", "https://me:p@ss@host/ 'kubectl --token abc' eyJh.eyJi.c\u001b[2J", "")));

        assertThat(findings.json("1").at("/checks/0/detail").asText())
                .isEqualTo("https://[hidden]@host/ 'kubectl --token [hidden]' [hidden]?[2J");
    }

    @Test
    void theExpectedFormOfAProxyAddressIsNotHidden() {
        Findings findings = new Findings(Map.of());

        findings.add(List.of(Finding.fail("a", "http://user:password@host:port, not http://user:password@a:1", "")));

        assertThat(findings.json("1").at("/checks/0/detail").asText())
                .isEqualTo("http://user:password@host:port, not http://[hidden]@a:1");
    }

    private void webhook(Reply probe) {
        pages.put(FLEETS, Reply.ok("{\"items\": [{\"fleet\": \"prod\", \"live\": true}, {\"fleet\": \"rehearsed\"}]}"));
        pages.put(FLEETS + "/prod/webhooks", Reply.ok("{\"items\": [{\"webhook\": \"changes\"}]}"));
        pages.put(FLEETS + "/prod/webhooks/changes/probe", probe);
    }

    private String server() {
        return "http://127.0.0.1:" + services.getAddress().getPort() + "/{service}";
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            methods.add(exchange.getRequestMethod());
            Reply reply = pages.getOrDefault(exchange.getRequestURI().getPath(), Reply.ok("{\"items\": []}"));
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(reply.status(), head ? -1 : 0);
            if (!head) {
                exchange.getResponseBody().write(reply.body().getBytes(UTF_8));
            }
        }
    }

    private static List<String> results(JsonNode report, String prefixes) {
        return report.path("checks")
                .valueStream()
                .map(check -> check.path("check").asText() + " "
                        + check.path("result").asText())
                .filter(line -> line.matches("(" + prefixes + ").*"))
                .toList();
    }

    private JsonNode doctor(String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "--json";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return ArmDouble.json(text(all));
    }

    private String text(String... arguments) {
        PrintStream usual = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        try {
            exitCode = new CommandLine(new DoctorCommand(environment, clock)).execute(arguments);
            return out.toString(UTF_8);
        } finally {
            System.setOut(usual);
        }
    }
}
