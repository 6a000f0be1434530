package io.hotfleet.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hotfleet.azure.ArmDouble.Call;
import io.hotfleet.azure.ArmDouble.Reply;
import io.hotfleet.proxy.EnvironmentProxy;
import io.hotfleet.proxy.ExampleCertificate;
import io.hotfleet.proxy.ProxyDouble;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
@Tag("thorough")
class CredentialTest {
    private static final String PASSWORD = "of-this-test";

    @TempDir
    private static Path folder;

    private static ClientCertificate certificate;

    @AutoClose
    private final ArmDouble azure = new ArmDouble();

    @AutoClose
    private final LoopbackOnly loopback = new LoopbackOnly();

    @BeforeAll
    static void makeCertificate() throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of(
                ("-genkeypair -keyalg RSA -keysize 2048 -dname CN=test -keystore own.pfx -storepass " + PASSWORD)
                        .split(" ")));
        new ProcessBuilder(command).directory(folder.toFile()).start().waitFor();
        certificate = ClientCertificate.read(Files.readAllBytes(folder.resolve("own.pfx")), PASSWORD);
        Files.writeString(
                folder.resolve("own.pem"),
                pem("PRIVATE KEY", certificate.key().getEncoded())
                        + pem("CERTIFICATE", certificate.certificate().getEncoded()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"own.pfx", "own.pem"})
    void aCertificateSignsIn(String file) {
        azure.route("POST", ArmDouble.SIGN_IN, this::verifyAssertion);

        signIn(withCertificate(file));

        assertThat(azure.calls("POST", ArmDouble.SIGN_IN)).hasSize(1);
    }

    /// MSAL reads the system's clock, which a test cannot set, so the fault stands in for Entra ID's rejection of it.
    @ParameterizedTest
    @CsvSource({"PT3H, true", "-PT3H, true", "PT0S, false"})
    void aRejectedCertificateIsRetriedWithEntrasTimeOnlyIfOurClockIsWrong(Duration skew, boolean signsIn) {
        azure.route("POST", ArmDouble.SIGN_IN, this::verifyAssertion);
        azure.fault(call -> call.is("POST", ArmDouble.SIGN_IN), 1, Reply.error(401, "AADSTS700024"));
        Map<String, String> environment = new HashMap<>(azure.environment());
        environment.remove("AZURE_CLIENT_SECRET");
        environment.putAll(withCertificate("own.pem"));

        try (ArmClient arm = new ArmClient(environment, Clock.offset(Clock.systemUTC(), skew), loopback::transport)) {
            assertThat(catchThrowable(arm::signIn) == null).isEqualTo(signsIn);
        }
    }

    @Test
    void aWorkloadIdentityShowsItsProjectedToken() throws IOException {
        azure.route("POST", ArmDouble.SIGN_IN, _ -> azure.issueToken());
        Path file = Files.writeString(folder.resolve("token"), "a.b.c\n");

        signIn(Map.of("AZURE_FEDERATED_TOKEN_FILE", file.toString()));

        assertThat(azure.calls("POST", "/contoso/oauth2/v2.0/token").getFirst().parameter("client_assertion"))
                .isEqualTo("a.b.c");
    }

    @Test
    void theLibrarySendsOneTokenRequestAndNothingElse() {
        signIn(Map.of("AZURE_CLIENT_SECRET", ArmDouble.SECRET, "AZURE_AUTHORITY_HOST", azure.address() + "/entra"));

        assertThat(azure.calls(".*", ".*"))
                .extracting(Call::path)
                .containsExactly("/entra/contoso/oauth2/v2.0/token", "/thing");
        Call request = azure.calls("POST", ArmDouble.SIGN_IN).getFirst();
        assertThat(request.headers().get("x-client-SKU")).containsExactly("MSAL.Java");
        assertThat(request.parameter("grant_type")).isEqualTo("client_credentials");
        assertThat(request.parameter("scope")).contains(azure.address() + "/.default");
    }

    @Test
    void signingInIsRetriedByOurRulesOnly() {
        azure.route("POST", ArmDouble.SIGN_IN, _ -> Reply.error(503, "Busy"));

        assertThatThrownBy(() -> signIn(Map.of("AZURE_CLIENT_SECRET", ArmDouble.SECRET)))
                .hasMessageContaining("(503): Busy");

        assertThat(azure.calls(".*", ".*")).hasSize(ArmDouble.QUICK.attemptsMax());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[\"leaked\"]", "{\"access_token\": \"leaked\", \"expires_in\": \"soon\"}"})
    void anInvalidTokenResponseIsNotQuoted(String body) {
        azure.route("POST", ArmDouble.SIGN_IN, _ -> Reply.ok(body));

        assertThatThrownBy(() -> signIn(Map.of("AZURE_CLIENT_SECRET", ArmDouble.SECRET)))
                .isInstanceOf(AzureFailure.class)
                .hasMessageNotContaining("leaked")
                .hasNoCause();
    }

    @Test
    void aRejectedIdentityDoesNotFallThroughToAnother() throws IOException {
        Path file = Files.writeString(folder.resolve("other"), "a.b.c");

        assertThatThrownBy(() -> signIn(
                        Map.of("AZURE_CLIENT_SECRET", "mistyped", "AZURE_FEDERATED_TOKEN_FILE", file.toString())))
                .isInstanceOf(AzureFailure.class);

        assertThat(azure.calls(".*", ".*")).hasSize(1);
    }

    @Test
    void signInAndResourceManagerGoThroughTheProxy(@TempDir Path keys) throws Exception {
        SSLContext tls = ExampleCertificate.create(keys);
        try (ProxyDouble proxy =
                ProxyDouble.inspecting(URI.create(azure.address()).getPort(), tls)) {
            Map<String, String> environment = behind(proxy.environment());
            Transport transport = new Transport(
                    ArmDouble.QUICK, EnvironmentProxy.clientBuilder(environment).sslContext(tls), loopback.builder());
            try (ArmClient arm = new ArmClient(environment, Clock.systemUTC(), () -> transport)) {
                assertThat(arm.find("/thing?api-version=1")).isEmpty();
            }

            assertThat(proxy.requests())
                    .containsExactly("CONNECT login.example.test:443", "CONNECT management.example.test:443");
        }
    }

    @Test
    void aWrongProxyPasswordIsReportedButNotShown() {
        try (ProxyDouble proxy = new ProxyDouble(URI.create(azure.address()).getPort());
                ArmClient arm =
                        new ArmClient(behind(proxy.environment("mistyped")), Clock.systemUTC(), ArmDouble.QUICK)) {
            assertThatThrownBy(arm::signIn)
                    .hasMessageStartingWith("cannot reach login.example.test: the proxy " + proxy.address())
                    .hasMessageNotContaining("mistyped");
        }
    }

    @Test
    void azIsAskedWhereNoVariableNamesAnIdentity() throws IOException {
        String answer = azure.issueToken().body().replace("access_token", "accessToken");
        Path az = Files.writeString(
                folder.resolve("az"), "#!/bin/sh\necho \"$@\" > \"$0.called\"\necho '" + answer + "'\n");
        az.toFile().setExecutable(true);

        signIn(Map.of("PATH", folder.toString(), "AZURE_CLIENT_ID", ""));

        assertThat(folder.resolve("az.called"))
                .content()
                .startsWith("account get-access-token --resource " + azure.address());
    }

    @Test
    void aWrongSecretIsNotRepeatedInTheMessage() {
        assertThatThrownBy(() -> signIn(Map.of("AZURE_CLIENT_SECRET", "mistyped")))
                .hasMessageContaining("AADSTS7000215")
                .hasMessageNotContaining("mistyped");
    }

    @Test
    void aSovereignCloudHasItsOwnAudience() {
        assertThat(Cloud.of(new Variables(Map.of("AZURE_CLOUD", "AzureChinaCloud")))
                        .audience())
                .isEqualTo("https://management.chinacloudapi.cn/");
    }

    @Test
    void nothingLeavesTheMachineUnencrypted() {
        assertThatThrownBy(() -> Cloud.of(new Variables(Map.of("AZURE_AUTHORITY_HOST", "http://login.example"))))
                .hasMessageContaining("https");
    }

    private static Map<String, String> withCertificate(String file) {
        return Map.of(
                "AZURE_CLIENT_CERTIFICATE_PATH",
                folder.resolve(file).toString(),
                "AZURE_CLIENT_CERTIFICATE_PASSWORD",
                PASSWORD);
    }

    private Map<String, String> behind(Map<String, String> proxy) {
        Map<String, String> environment = new HashMap<>(azure.environment());
        environment.putAll(proxy);
        environment.put("AZURE_AUTHORITY_HOST", "login.example.test");
        environment.put("AZURE_RESOURCE_MANAGER_URL", "management.example.test");
        return environment;
    }

    private void signIn(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(azure.environment());
        environment.remove("AZURE_CLIENT_SECRET");
        environment.put("AZURE_POD_IDENTITY_AUTHORITY_HOST", azure.address());
        environment.putAll(variables);
        try (ArmClient arm = new ArmClient(environment, Clock.systemUTC(), loopback::transport)) {
            arm.find("/thing?api-version=1");
        }
    }

    private Reply verifyAssertion(Call call) {
        try {
            new JwtConsumerBuilder()
                    .setVerificationKey(certificate.certificate().getPublicKey())
                    .setExpectedAudience(
                            azure.address() + call.path(), azure.address().replace("http:", "https:") + call.path())
                    .setExpectedIssuer("hotfleet")
                    .setAllowedClockSkewInSeconds(300)
                    .build()
                    .process(call.parameter("client_assertion"));
            return azure.issueToken();
        } catch (InvalidJwtException e) {
            return Reply.error(401, "AADSTS700024");
        }
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content));
    }
}
