package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.access.Operation;
import io.hotfleet.access.Operations;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.PublicStack;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A server with a public address, as docs/server.md describes it. The tests share it, and the last ones disturb it.
@BesideSharedStack
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class OneServerTest {
    private static final String FLEET =
            Cli.ROOT.resolve("examples/fabrikam.yaml").toString();
    private static final int LAST = Integer.MAX_VALUE;

    @TempDir
    private static Path folder;

    private static PublicStack stack;

    @BeforeAll
    static void start() {
        stack = PublicStack.start(Cli.inTarget("server home").home());
        stack.up("--backup-every=1d", "--backup-folder=" + folder.resolve("backups"));
    }

    @AfterAll
    static void stop() {
        stack.close();
    }

    @Test
    void printedLinkSignsInToTheConsoleOverHttps() throws Exception {
        String link = stack.up().out().lines().findFirst().orElseThrow().replaceFirst("console +", "");
        HttpHeaders redirect = send(HttpRequest.newBuilder(URI.create(link))).headers();
        String cookie = redirect.firstValue("Set-Cookie").orElseThrow();

        assertThat(redirect.firstValue("Location")).hasValue(stack.url() + "/");
        assertThat(cookie).contains("Secure");
        assertThat(send(HttpRequest.newBuilder(URI.create(stack.url())).header("Cookie", cookie.split(";", 2)[0]))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void everyOperationNeedsATokenExactlyIfItDoesWithoutTheGateway() throws Exception {
        StackStatus status = new OwnStack(stack.cli()).status();
        for (Service service : Service.keepingData()) {
            for (Operation operation : Operations.of(service.module()).rows()) {
                String path = operation.path().replaceAll("\\{\\w+}", "x").replace("/**", "");
                int direct = anonymous(operation.method(), status.url(service) + path);

                assertThat(anonymous(operation.method(), stack.url(service) + path))
                        .as(path)
                        .isEqualTo(direct);
                if (!operation.roles().isEmpty()) {
                    assertThat(direct).as(path).isEqualTo(401);
                    assertThat(anonymous(operation.method(), stack.url() + path))
                            .as(path)
                            .isIn(401, anonymous(operation.method(), status.url(Service.CONSOLE) + path));
                }
            }
            for (String open : List.of("/q/openapi", "/q/health/ready", "/q/swagger-ui/")) {
                assertThat(anonymous("GET", stack.url(service) + open)).as(open).isEqualTo(200);
            }
        }
        for (String path : List.of(
                "/",
                "/administration/settings/console",
                "/status",
                "/stop",
                "/patch/patch/q/health",
                "/patch/q/health/../metrics",
                "/patch//q/metrics")) {
            assertThat(anonymous("GET", stack.url() + path)).as(path).isIn(400, 401, 404);
        }
    }

    @Test
    void auditTrailHasTheCallersAddressAndNotTheGatewaysOrAClaimedOne() throws Exception {
        try (HttpClient other =
                stack.client().localAddress(InetAddress.ofLiteral("127.0.0.7")).build()) {
            other.send(
                    admin("/patch/api/v1/fleets/audited")
                            .headers("X-Forwarded-For", "127.0.0.1", "Forwarded", "for=127.0.0.1")
                            .PUT(BodyPublishers.ofString("{}"))
                            .build(),
                    BodyHandlers.discarding());
        }

        assertThat(Json.parse(send(admin("/patch/api/v1/audit?fleet=audited")).body())
                        .findValuesAsText("address"))
                .containsOnly("127.0.0.7");
    }

    @Test
    void addressesInResponsesHaveThePrefix() throws Exception {
        send(admin("/licensing/api/v1/fleets/named").PUT(BodyPublishers.ofString("{}")));

        assertThat(send(admin("/licensing/api/v1/fleets/named/onboarding-scripts")
                                .POST(BodyPublishers.ofString("{}")))
                        .body())
                .contains("'" + stack.url(Service.LICENSING) + "'");
        assertThat(send(admin("/patch/q/swagger-ui")).headers().firstValue("Location"))
                .hasValue("/patch/q/swagger-ui/");
    }

    @Test
    void commandNeedsOnlyTheAddressAndItsAuthority() throws IOException {
        Cli desk = new Cli(folder.resolve("desk"), null);
        Map<String, String> token = Map.of("HOTFLEET_TOKEN", stack.token());
        String server = "--server=" + stack.url();
        String authority = "--ca-cert=" + stack.caCert();

        assertThat(desk.run("fleet", "list", server).err())
                .singleElement()
                .asString()
                .contains("--ca-cert");
        assertThat(run(desk, token, "check", FLEET, server, authority)).contains("fabrikam");
        assertThat(run(desk, token, "import", vendorData("new"), server, authority))
                .contains("1 added");
        assertThat(run(desk, token, "audit", "verify", server, authority).lines())
                .hasSize(3);
        run(desk, token, "login", server, authority);
        run(desk, Map.of(), "apply", FLEET);
        assertThat(run(desk, Map.of(), "fleet", "list", server)).contains("fabrikam");
    }

    @Test
    @Order(LAST - 3)
    void addressThatCannotBeServedLeavesTheServerAsItWas() throws Exception {
        long patch = new OwnStack(stack.cli()).member("patch-service").pid();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Cli.Result up = stack.cli().run("up", "--url=https://localhost:" + taken.getLocalPort());

            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.err().getLast()).endsWith("is already in use");
        }
        assertThat(send(admin("/patch/api/v1/fleets")).statusCode()).isEqualTo(200);
        assertThat(new OwnStack(stack.cli()).member("patch-service").pid()).isEqualTo(patch);
    }

    @Test
    @Order(LAST - 2)
    void crashedGatewayAndDatabaseComeBackWithoutACommand() throws Exception {
        awaitBackup();
        OwnStack own = new OwnStack(stack.cli());
        long before = own.member("gateway").pid();

        own.kill("gateway");
        own.kill("postgresql");
        OwnStack.await(
                () -> own.member("gateway").pid() != before && own.status().healthy());

        assertThat(send(admin("/patch/api/v1/fleets")).statusCode()).isEqualTo(200);
    }

    @Test
    @Order(LAST - 1)
    void replacedCertificateFileIsServedWithoutACommand() throws Exception {
        Path served = stack.cli().home().resolve("tls/server.pem");
        String firstPem = Files.readString(served);
        Certificate first = stack.certificate();
        stack.renewCertificate();
        Path file = Files.copy(served, folder.resolve("server.pem"));
        stack.up("--tls-cert=" + file);
        assertThat(stack.certificate()).isNotEqualTo(first);

        Files.writeString(file, firstPem);
        OwnStack.await(() -> stack.certificate().equals(first));

        Files.writeString(file, "damaged");
        assertThat(stack.up().err()).anyMatch(line -> line.contains("serving the previous one"));
        assertThat(stack.cli().run("status").exitCode()).isEqualTo(1);
        assertThat(stack.certificate()).isEqualTo(first);
    }

    @Test
    @Order(LAST)
    void scheduledBackupRestoresTheAddressTheAuthorityAndTheSettings() throws Exception {
        Files.writeString(stack.cli().home().resolve("settings.properties"), "hotfleet.history.keep=123d\n");
        Path first = awaitBackup();
        assertThat(stack.cli().run("status").out()).contains("last scheduled backup", first.toString());
        Files.delete(first);

        stack.restore(awaitBackup(), Cli.inTarget("restored server home").home());

        assertThat(send(admin("/patch/api/v1/settings")).body()).contains("123d");
    }

    private static Path awaitBackup() {
        Supplier<File[]> backups =
                () -> folder.resolve("backups").toFile().listFiles((_, name) -> name.endsWith(".zip"));
        OwnStack.await(() -> backups.get().length > 0);
        return backups.get()[0].toPath();
    }

    /// One entry for each of the two services that store vendor data.
    private static String vendorData(String name) throws IOException {
        return Files.writeString(folder.resolve(name + ".json"), """
                {"releases": %s, "images": [{"publisher": "p", "offer": "o", "sku": "%s", "hotpatch": true}]}
                """.formatted(
                                Files.readString(Cli.ROOT.resolve("examples/releases-may-baseline.json")), name))
                .toString();
    }

    private static String run(Cli cli, Map<String, String> environment, String... arguments) {
        Cli.Result result = cli.start(environment, arguments).await();
        assertThat(result.exitCode())
                .as("%s says %s", arguments[0], result.err())
                .isZero();
        return result.out();
    }

    private static HttpRequest.Builder admin(String path) {
        return HttpRequest.newBuilder(URI.create(stack.url() + path))
                .headers("Authorization", "Bearer " + stack.token(), "Content-Type", "application/json");
    }

    private static int anonymous(String method, String url) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(url)).method(method, BodyPublishers.noBody()))
                .statusCode();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return stack.http().send(request.build(), BodyHandlers.ofString());
    }
}
