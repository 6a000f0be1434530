package io.hotfleet.system.access;

import static io.hotfleet.system.access.DomainController.DOMAIN;
import static io.hotfleet.system.access.DomainController.HOST;
import static io.hotfleet.system.access.DomainController.PASSWORD;
import static io.hotfleet.system.access.DomainController.group;
import static io.hotfleet.system.access.DomainController.name;
import static io.hotfleet.system.access.DomainController.user;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.hotfleet.proxy.TrustedAuthorities;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.system.console.Visit;
import io.hotfleet.system.console.Visitor;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.ExtraService;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Users of a real domain sign in to a stack behind its gateway, and to a second licensing-service and console. The
/// second console has an identity provider that is down. Time passes by moving a session's last check back.
@EnabledIfEnvironmentVariable(
        named = DomainController.ENABLED,
        matches = ".+",
        disabledReason = "no Samba: run .ci/run directory as root")
@ExtendWith(Visit.class)
@Tag("directory")
class DirectoryTest {
    private static final Cli CLI = Cli.inTarget("directory-home");
    private static final Home HOME = new Home(CLI.home(), Cli.ROOT);
    private static final int GROUPS = 200;
    private static final String ODD_GROUP = "Ops (EU) *\\, a/b";
    private static final String ODD_USER = "o'neil(x)&!";
    private static final List<String> OPERATORS =
            List.of("anna", "disabled", "expired", "reset", "removed", "deleted", "cut", "guessed", "leaver", "spared");
    private static final Map<Service, Integer> PORTS = new EnumMap<>(Service.class);
    private static final AtomicInteger ADDRESSES = new AtomicInteger();

    private static DomainController domain;
    private static ExtraService licensing;
    private static ExtraService console;
    private static String url;
    private static Api first;
    private static Api second;

    /// Each test has its own, and therefore its own limit on attempts.
    private final String address = "127.0.7." + ADDRESSES.incrementAndGet();

    @BeforeAll
    static void start() throws IOException {
        domain = new DomainController();
        String grants = populate();
        domain.start("ca", HOST);

        CLI.beginAnew();
        Files.createDirectories(CLI.home());
        Files.deleteIfExists(HOME.log("licensing-service"));
        Path password = Files.writeString(CLI.home().resolve("directory-password"), PASSWORD + "\r\n");
        // Nobody can listen on the first port.
        Files.writeString(
                HOME.settings(), """
                hotfleet.directory.urls=ldaps://localhost:1, ldaps://%s
                hotfleet.directory.user=hotfleet@contoso.example
                hotfleet.directory.password-file=%s
                hotfleet.directory.ca-file=%s
                hotfleet.access.directory.grants=%s
                """.formatted(HOST, password, domain.authority("ca"), grants.replace("\\", "\\\\")));
        String hosts = "-Djdk.net.hosts.file=" + domain.hostsFile();
        url = "https://localhost:" + TestPorts.next();
        List<String> up = new ArrayList<>(List.of("up", "--url=" + url));
        for (Service service : Service.values()) {
            PORTS.put(service, TestPorts.next());
            up.add("--%s-port=%d".formatted(service.name().toLowerCase(Locale.ROOT), PORTS.get(service)));
        }
        Cli.Running starting =
                CLI.start(Map.of("HOTFLEET_JAVA_OPTIONS", Cli.JAVA_OPTIONS + " " + hosts), up.toArray(String[]::new));
        // The database is ready when the first service starts.
        OwnStack.await(() -> Files.exists(HOME.log("licensing-service"))
                || !starting.process().isAlive());
        startReplicas(hosts);
        Cli.Result started = starting.await();
        assertThat(started.exitCode()).as("%s", started.err()).isZero();
        licensing.awaitReady();
        console.awaitReady();

        first = api(Service.LICENSING, null);
        second = new Api(licensing.url(), null, null);
        for (String fleet : List.of("contoso", "lab", "fleet-200")) {
            api(Service.PATCH, new StackKey(HOME).token()).change("PUT", "fleets/" + fleet, "{}");
        }
    }

    /// @return the grants
    private static String populate() throws IOException {
        StringBuilder ldif = new StringBuilder(user("Odd\\, (x)", ODD_USER));
        List.of("hotfleet", "reader", "many", "nobody", "renamed", "stale", "shielded")
                .forEach(each -> ldif.append(user(each, each)));
        OPERATORS.forEach(each -> ldif.append(user(each, each)));
        ldif.append(group(name("Night Shift"), OPERATORS.toArray(String[]::new)))
                .append(group(name("Windows Team"), "Night Shift"))
                .append(group(name("Server Team"), "Windows Team"))
                .append(group(name("Readers"), "reader", "anna"))
                .append(group(name(ODD_GROUP), "Odd\\, (x)"))
                .append(group("CN=Server Team,CN=Computers," + DOMAIN, "nobody"));
        List<String> grants = new ArrayList<>();
        for (int i = 1; i <= GROUPS; i++) {
            ldif.append(group(name("Owners of application " + i), "many"));
            grants.add(name("Owners of application " + i) + "=viewer:fleet-" + i);
        }
        domain.change(ldif.toString());
        grants.add("cn=server team, cn=users, dc=contoso, dc=example=operator:lab");
        grants.add(domain.sid("Readers") + "=viewer");
        grants.add(name(ODD_GROUP) + "=admin");
        grants.add(name("Owners*") + "=admin");
        grants.add("CN=Server Team,CN=Users,DC=fabrikam,DC=example=admin");
        return String.join(", ", grants);
    }

    private static void startReplicas(String hosts) throws IOException {
        Map<String, String> settings = new HashMap<>(new StackKey(HOME).settings(Service.LICENSING));
        Service.keepingData()
                .forEach(service -> settings.put(
                        "HOTFLEET_" + service.name() + "_URL",
                        api(service, null).url()));
        settings.put("JDK_JAVA_OPTIONS", hosts);
        settings.put("QUARKUS_CONFIG_LOCATIONS", HOME.settings().toUri().toString());
        settings.put("QUARKUS_HTTP_PROXY_PROXY_ADDRESS_FORWARDING", "true");
        settings.put("QUARKUS_HTTP_PROXY_ALLOW_X_FORWARDED", "true");
        settings.put("HOTFLEET_DB_PORT", AccessStack.databasePort(CLI));
        settings.put("HOTFLEET_DB_PASSWORD", AccessStack.databasePassword(CLI, Service.LICENSING));
        licensing = ExtraService.start("licensing-service", "QUARKUS_HTTP_PORT", settings);
        settings.put("HOTFLEET_LICENSING_URL", licensing.url());
        settings.put(
                "HOTFLEET_CONSOLE_SIGN_IN_FOLDER", CLI.home().resolve("sign-in").toString());
        settings.put("HOTFLEET_OIDC_ENABLED", "true");
        settings.put("QUARKUS_OIDC_AUTH_SERVER_URL", "http://127.0.0.1:1");
        settings.put("QUARKUS_OIDC_CLIENT_ID", "console");
        settings.put("QUARKUS_OIDC_CREDENTIALS_SECRET", "s".repeat(32));
        console = ExtraService.start("console", "QUARKUS_HTTP_PORT", settings);
    }

    @AfterAll
    static void stop() throws IOException {
        try (DomainController _ = domain;
                ExtraService _ = licensing;
                ExtraService _ = console) {
            CLI.run("down");
        }
    }

    @Test
    void nestedGroupsMatchByDistinguishedNameAndBySidInEveryService() throws IOException {
        String secret = session("anna");
        Api patch = api(Service.PATCH, token(secret));

        patch.change("PUT", "fleets/lab/clock", "{\"factor\": 2}");
        assertThat(patch.get("fleets").findValuesAsText("fleet")).contains("contoso", "lab");
        assertThat(patch.ask("PUT", "fleets/contoso/clock", "{\"factor\": 2}").status())
                .isEqualTo(403);
        for (Service service : Service.keepingData()) {
            assertThat(api(service, token(secret)).ask("GET", "fleets", null).status())
                    .isEqualTo(200);
            assertThat(api(service, token(secret)).ask("GET", "audit", null).status())
                    .isEqualTo(403);
            assertThat(api(service, secret).ask("GET", "fleets", null).status()).isEqualTo(401);
        }
        assertThat(audit(Service.PATCH).findValuesAsText("caller"))
                .contains("hotfleet-directory#%s (anna)".formatted(domain.sid("anna")));
        assertThat(signIns()).anyMatch(entry -> entry.endsWith("(anna) " + address));
        assertThat(log() + audit(Service.LICENSING)).doesNotContain(secret).doesNotContain("Pä$$");
    }

    @ParameterizedTest
    @ValueSource(strings = {"READER", "CONTOSO\\reader", "reader@contoso.example", " reader "})
    void theUsualFormsOfANameAreAccepted(String user) {
        assertThat(signIn(first, user, PASSWORD).status()).isEqualTo(200);
    }

    /// These users have no grant, so 403 shows that the password was accepted.
    @Test
    void aNameIsAcceptedWithThisDomainButWithNoOther() throws IOException {
        domain.change(replace("renamed", "userPrincipalName", ": r.named@mail.example"));

        assertThat(List.of("r.named@mail.example", "renamed@contoso.example", "contoso.example\\renamed"))
                .allMatch(user -> signIn(first, user, PASSWORD).status() == 403);
        assertThat(List.of("FABRIKAM\\renamed", "renamed@fabrikam.example", "renamed@", "@contoso.example"))
                .allMatch(user -> signIn(first, user, PASSWORD).status() == 401);
    }

    @Test
    void onlyTheLogExplainsARefusal() throws IOException {
        domain.change(replace("stale", "pwdLastSet", ": 0"));
        domain.change("dn: %s\nchangetype: modify\nadd: member\nmember: %s\n"
                .formatted(name("Protected Users"), name("shielded")));
        String unknown = signIn(first, "unknown", PASSWORD).body();

        assertThat(List.of(signIn(first, "stale", PASSWORD), signIn(first, "shielded", "wrong")))
                .map(Api.Answer::body)
                .containsOnly(unknown);
        assertThat(log())
                .contains("for stale, the password must be changed first (data 773)")
                .containsPattern("for shielded, .*members of Protected Users");
    }

    @Test
    void neitherCallersNorAnOutdatedPasswordLockTheServiceAccount() throws IOException {
        Path password = CLI.home().resolve("directory-password");
        // A domain counts wrong passwords only if it has a threshold.
        String threshold = "dn: " + DOMAIN + "\nchangetype: modify\nreplace: lockoutThreshold\nlockoutThreshold: ";
        domain.change(threshold + "3\n");
        try {
            for (int i = 0; i < 4; i++) {
                assertThat(signIn(first, "hotfleet", "wrong").status()).isEqualTo(401);
            }
            Files.writeString(password, "outdated");
            assertThat(IntStream.range(0, 8).parallel().mapToObj(_ -> signIn(first, "reader", PASSWORD)
                            .status()))
                    .containsOnly(503);
            assertThat(domain.search("(cn=hotfleet)", "badPwdCount")).contains("badPwdCount: 1\n");
        } finally {
            Files.writeString(password, PASSWORD);
            domain.change(threshold + "0\n");
        }

        assertThat(signIn(first, "reader", PASSWORD).status()).isEqualTo(200);
        assertThat(log()).containsOnlyOnce("hotfleet.directory.user: the password is wrong");
    }

    @Test
    void aGroupWithTheSameShortNameElsewhereGrantsNothing() throws IOException {
        assertThat(signIn(first, "nobody", PASSWORD).status()).isEqualTo(403);
        assertThat(log()).contains("no group CN=Server Team,CN=Users,DC=fabrikam,DC=example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "read*",
                "read*@contoso.example",
                "reader)(cn=*",
                "x)(|(cn=reader)",
                "CONTOSO\\\\72eader",
                "{0}",
                "reader\\",
                "ldap://contoso.example/reader",
                "CN=reader,CN=Users," + DOMAIN,
                "DC1$"
            })
    void theSyntaxOfFiltersIsOnlyText(String user) {
        assertThat(signIn(first, user, PASSWORD).status()).isEqualTo(401);
    }

    @Test
    void namesWithSpecialCharactersWork() {
        Api patch = api(Service.PATCH, token(session(ODD_USER)));

        assertThat(patch.ask("GET", "audit", null).status()).isEqualTo(200);
    }

    @Test
    void anEmptyPasswordNeverSignsAnybodyIn() throws Exception {
        for (String password : new String[] {"", null, "\0", " "}) {
            assertThat(signIn(first, "reader", password).status()).isIn(400, 401);
        }
        for (String form : List.of("user=reader&password=", "user=reader", "user=reader&password=%00", "a=b")) {
            HttpResponse<String> page = send(url + "/sign-in/directory", "", form);
            assertThat(page.statusCode()).isEqualTo(401);
            assertThat(page.headers().firstValue("Set-Cookie")).isEmpty();
        }
    }

    @Test
    void aSessionHoldsTwoHundredGroupsInEitherConsole() throws Exception {
        String cookie = consoleSession("many");
        String token = token(cookie.substring(cookie.indexOf('=') + 1));

        assertThat(claims(token).path("groups")).hasSize(GROUPS);
        assertThat(api(Service.PATCH, token).get("fleets").findValuesAsText("fleet"))
                .containsExactly("fleet-200");
        for (String each : List.of(url, console.url())) {
            HttpResponse<String> page = send(each + "/fleets/fleet-200/policy", cookie, null);
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body()).contains("many", "Viewer");
        }
        assertThat(signIns()).anyMatch(entry -> entry.endsWith("(many) " + address));

        assertThat(send(url + "/sign-in/end", cookie, "").statusCode()).isEqualTo(303);
        assertThat(send(url + "/fleets/fleet-200/policy", cookie, null).statusCode())
                .isEqualTo(401);
    }

    @Test
    void referralsAreNotFollowed() throws IOException {
        assertThat(domain.search("(sAMAccountName=stranger)", "cn")).contains("://contoso.example/CN=Configuration");
        try (ServerSocketChannel plain = listen(389);
                ServerSocketChannel secure = listen(636)) {
            assertThat(signIn(first, "stranger", PASSWORD).status()).isEqualTo(401);
            assertThat(signIn(first, "reader", PASSWORD).status()).isEqualTo(200);

            assertThat(plain.accept()).isNull();
            assertThat(secure.accept()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "other-ca, dc1.contoso.example, PKIX path",
        "ca, dc2.contoso.example, No subject alternative DNS name matching dc1.contoso.example"
    })
    void aWrongCertificateIsRefused(String authority, String host, String reason) throws IOException {
        try {
            domain.start(authority, host);

            assertThat(signIn(first, "reader", PASSWORD).status()).isEqualTo(503);
            assertThat(log()).contains(reason);
        } finally {
            domain.start("ca", HOST);
        }
        assertThat(signIn(first, "reader", PASSWORD).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "expired", "reset", "removed", "deleted"})
    void aChangeOfTheAccountEndsItsSession(String user) throws IOException, SQLException {
        String secret = session(user);
        age(user, Duration.ofSeconds(30));
        assertThat(renew(secret).status()).isEqualTo(200);

        domain.change(
                switch (user) {
                    case "disabled" -> replace(user, "userAccountControl", ": 514");
                    case "expired" -> replace(user, "accountExpires", ": 116444736000000000");
                    case "reset" -> replace(user, "unicodePwd", ":: " + DomainController.encoded("Another 1!"));
                    case "removed" ->
                        "dn: %s\nchangetype: modify\ndelete: member\nmember: %s\n"
                                .formatted(name("Night Shift"), name(user));
                    default -> "dn: %s\nchangetype: delete\n".formatted(name(user));
                });
        age(user, Duration.ofSeconds(30));

        assertThat(renew(secret).status()).isEqualTo(401);
        // A domain controller accepts the previous password for an hour.
        if (!user.equals("reset")) {
            assertThat(signIn(first, user, PASSWORD).status()).isIn(401, 403);
        }
    }

    @Test
    void theConsoleSignsADisabledUserOutByItself() throws Exception {
        String cookie = consoleSession("leaver");
        assertThat(send(url + "/fleets/lab/policy", cookie, null).statusCode()).isEqualTo(200);

        domain.change(replace("leaver", "userAccountControl", ": 514"));

        Awaitility.await()
                .atMost(Duration.ofMinutes(15))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> send(url + "/fleets/lab/policy", cookie, null).statusCode() == 401);
    }

    @Test
    void aSessionSurvivesAShortOutageAndEndsInALongOne() throws IOException, SQLException {
        String secret = session("cut");
        domain.setReachable(false);
        try {
            assertThat(signIn(first, "cut", PASSWORD).status()).isEqualTo(503);
            age("cut", Duration.ofMinutes(5));
            assertThat(renew(secret).json().path("expiresInSeconds").asInt()).isBetween(1, 300);
            age("cut", Duration.ofMinutes(5));
            assertThat(renew(secret).status()).isEqualTo(401);
        } finally {
            domain.setReachable(true);
        }

        assertThat(renew(secret).status()).isEqualTo(401);
        assertThat(Files.readString(licensing.log())).contains("of cut: the account could not be rechecked");
    }

    @Test
    void attemptsAreLimitedPerAccountAcrossSpellingsAddressesAndReplicas() throws Exception {
        List<String> spellings = List.of("guessed", "GUESSED", "guessed@contoso.example");

        List<Integer> statuses = IntStream.range(0, 8)
                .parallel()
                .mapToObj(i -> signIn(i % 2 == 0 ? first : second, spellings.get(i % 3), "wrong", "192.0.2." + i)
                        .status())
                .toList();

        assertThat(statuses).containsExactlyInAnyOrder(401, 401, 401, 401, 401, 429, 429, 429);
        assertThat(send(url + "/sign-in/directory", "", form("guessed")).statusCode())
                .isEqualTo(429);
        assertThat(signIn(first, "spared", PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void attemptsAreLimitedPerAddressWhateverTheClientClaims() throws Exception {
        for (int i = 0; i < 30; i++) {
            assertThat(signIn(i % 2 == 0 ? first : second, "sprayed" + i, "wrong")
                            .status())
                    .isEqualTo(401);
        }

        HttpResponse<String> page = send(url + "/sign-in/directory", "", form("spared"));

        assertThat(page.statusCode()).isEqualTo(429);
        assertThat(page.body()).contains("Too many failed sign-ins");
        assertThat(signIn(first, "spared", PASSWORD, "192.0.2.99").status()).isEqualTo(200);
    }

    @Test
    void theShellsLinkIsAuditedAndWorksWithoutDirectoryAndProvider() throws Exception {
        domain.stop();
        try {
            HttpResponse<String> broken = send(console.url() + "/fleets", "", null);
            assertThat(broken.body()).contains("identity provider failed", "hotfleet token --link");

            String link = CLI.start(Map.of("SUDO_USER", "rescuer"), "token", "--link", "--role=admin")
                    .await()
                    .out()
                    .strip();
            assertThat(link).startsWith(url + "/sign-in/");
            String cookie = cookie(send(link.replace(url, console.url()), "", null));

            assertThat(send(console.url() + "/administration", cookie, null).statusCode())
                    .isEqualTo(200);
            assertThat(send(link, "", null).statusCode()).isEqualTo(410);
            assertThat(signIns()).anyMatch(entry -> entry.startsWith("rescuer "));
            assertThat(HOME.log("tokens")).content().contains("rescuer issued a sign-in link");
        } finally {
            domain.start("ca", HOST);
        }
    }

    @ParameterizedTest
    @CsvSource({"en-GB, User name, Password, Sign-in failed", "de-DE, Benutzername, Kennwort, Anmeldung fehlgeschlagen"
    })
    void aLinkInWebmailArrivesAtItsPage(
            String locale, String userLabel, String passwordLabel, String failed, Visitor visitor) {
        String linked = url + "/fleets/lab/holds";
        Page page = visitor.at(url, new NewContextOptions().setLocale(locale).setIgnoreHTTPSErrors(true));
        page.route(
                "https://mail.example/",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setContentType("text/html")
                        .setBody("<a href='%s'>Open</a>".formatted(linked))));

        page.navigate("https://mail.example/");
        page.click("a");
        page.waitForURL(linked);
        assertThat(visitor.barriers(page, "directory-" + locale)).isEmpty();
        page.getByLabel(userLabel).fill("\"><b id=injected>");
        page.getByLabel(passwordLabel).fill("wrong");
        page.getByLabel(passwordLabel).press("Enter");
        page.getByText(failed).waitFor();
        assertThat(page.locator("#injected").count()).isZero();
        page.getByLabel(userLabel).fill(ODD_USER);
        page.getByLabel(passwordLabel).fill(PASSWORD);
        page.getByLabel(passwordLabel).press("Enter");
        page.waitForURL(linked);
        assertThat(page.innerText("header.top")).contains(ODD_USER, "Admin");

        page.navigate("https://mail.example/");
        page.click("a");
        page.waitForURL(linked);
        assertThat(page.innerText("header.top")).contains(ODD_USER);
        page.close();
        visitor.complaints().removeIf(complaint -> complaint.contains("401") || complaint.contains("mail.example"));
    }

    private static Api api(Service service, String token) {
        return new Api("http://127.0.0.1:" + PORTS.get(service), token, null);
    }

    private Api.Answer signIn(Api replica, String user, String password) {
        return signIn(replica, user, password, address);
    }

    /// As the console does.
    private static Api.Answer signIn(Api replica, String user, String password, String from) {
        JsonNode body = JsonNodeFactory.instance.objectNode().put("user", user).put("password", password);
        return Api.send(replica.request("POST", "sessions", body.toString()).header("X-Forwarded-For", from));
    }

    private String session(String user) {
        return signIn(first, user, PASSWORD).json().path("secret").asText();
    }

    /// At the replica that did not begin the session.
    private static Api.Answer renew(String secret) {
        return second.as(secret, null).ask("POST", "sessions/current/token", null);
    }

    private static String token(String secret) {
        return renew(secret).json().path("accessToken").asText();
    }

    private static JsonNode claims(String token) {
        return Json.parse(new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), StandardCharsets.UTF_8));
    }

    private String consoleSession(String user) throws Exception {
        return cookie(send(url + "/sign-in/directory", "", form(user)));
    }

    private static String form(String user) {
        return "user=" + user + "&password=" + URLEncoder.encode(PASSWORD, StandardCharsets.UTF_8);
    }

    private static String cookie(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
    }

    /// From this test's address, although it claims another.
    ///
    /// @param form null for a GET
    private HttpResponse<String> send(String target, String cookie, String form) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(target))
                .header("Cookie", cookie)
                .header("X-Forwarded-For", "192.0.2.200");
        if (form != null) {
            request.header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form));
        }
        try (HttpClient browser = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .localAddress(InetAddress.ofLiteral(address))
                .sslContext(
                        TrustedAuthorities.context(Files.readAllBytes(CLI.home().resolve("tls/ca.crt"))))
                .build()) {
            return browser.send(request.build(), BodyHandlers.ofString());
        }
    }

    private static JsonNode audit(Service service) {
        return api(service, new StackKey(HOME).token()).get("audit?limit=1000");
    }

    /// The caller and address of each.
    private static List<String> signIns() {
        return audit(Service.LICENSING).findValues("event").stream()
                .filter(event -> event.path("kind").asText().equals("session"))
                .map(event -> event.path("caller").asText() + " "
                        + event.path("address").asText())
                .toList();
    }

    private static String log() throws IOException {
        return Files.readString(HOME.log("licensing-service"));
    }

    private static String replace(String user, String attribute, String value) {
        return "dn: %s\nchangetype: modify\nreplace: %2$s\n%2$s%3$s\n".formatted(name(user), attribute, value);
    }

    private static void age(String user, Duration time) throws IOException, SQLException {
        try (Connection database = AccessStack.database(CLI, Service.LICENSING);
                PreparedStatement update = database.prepareStatement(
                        "update user_session set checked_at = checked_at - ?::interval where name = ?")) {
            update.setString(1, time.toString());
            update.setString(2, user);
            assertThat(update.executeUpdate()).isOne();
        }
    }

    private static ServerSocketChannel listen(int port) throws IOException {
        ServerSocketChannel listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(DomainController.NEAR_ADDRESS, port));
        listener.configureBlocking(false);
        return listener;
    }
}
