package io.hotfleet.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.azure.ArmDouble.Call;
import io.hotfleet.azure.ArmDouble.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
class CredentialTest {
    private static final String PASSWORD = "of-this-test";

    @TempDir
    private static Path folder;

    private static ClientCertificate certificate;

    @AutoClose
    private final ArmDouble azure = new ArmDouble();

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
    @CsvSource({"own.pfx, PT0S, 1", "own.pem, PT0S, 1", "own.pem, PT3H, 2", "own.pfx, -PT3H, 2"})
    void aCertificateSignsInWhateverOurClockShows(String file, Duration skew, int requests) {
        azure.route("POST", ArmDouble.SIGN_IN, this::verifyAssertion);

        signIn(
                Map.of(
                        "AZURE_CLIENT_CERTIFICATE_PATH",
                        folder.resolve(file).toString(),
                        "AZURE_CLIENT_CERTIFICATE_PASSWORD",
                        PASSWORD),
                skew);

        assertThat(azure.calls("POST", ArmDouble.SIGN_IN)).hasSize(requests);
    }

    @Test
    void aWorkloadIdentityShowsItsProjectedToken() throws IOException {
        azure.route("POST", ArmDouble.SIGN_IN, _ -> azure.issueToken());
        Path file = Files.writeString(folder.resolve("token"), "a.b.c\n");

        signIn(Map.of("AZURE_FEDERATED_TOKEN_FILE", file.toString()), Duration.ZERO);

        assertThat(azure.calls("POST", "/contoso/oauth2/v2.0/token").getFirst().parameter("client_assertion"))
                .isEqualTo("a.b.c");
    }

    @ParameterizedTest
    @CsvSource({"AZURE_POD_IDENTITY_AUTHORITY_HOST, '', Metadata", "IDENTITY_ENDPOINT, /oauth2/token, X-IDENTITY-HEADER"
    })
    void aManagedIdentityAsksItsHost(String variable, String path, String header) {
        azure.route(
                "GET",
                ArmDouble.SIGN_IN,
                call -> call.headers().containsKey(header) ? azure.issueToken() : Reply.error(400, "No"));

        signIn(Map.of(variable, azure.address() + path, "IDENTITY_HEADER", "local"), Duration.ZERO);

        assertThat(azure.calls("GET", ArmDouble.SIGN_IN).getFirst().parameter("client_id"))
                .isEqualTo("hotfleet");
    }

    @Test
    void aChallengeGetsNoFileButTheArcAgents() {
        azure.route("GET", ArmDouble.SIGN_IN, _ -> Reply.error(401, "Prove")
                .with("WWW-Authenticate", "Basic realm=/etc/hostname"));

        assertThatThrownBy(() -> signIn(Map.of("IDENTITY_ENDPOINT", azure.address() + "/oauth2/token"), Duration.ZERO))
                .hasMessageContaining("401");

        assertThat(azure.calls("GET", ArmDouble.SIGN_IN)).hasSize(1);
    }

    @Test
    void azIsAskedWhereNoVariableNamesAnIdentity() throws IOException {
        String answer = azure.issueToken().body().replace("access_token", "accessToken");
        Path az = Files.writeString(
                folder.resolve("az"), "#!/bin/sh\necho \"$@\" > \"$0.called\"\necho '" + answer + "'\n");
        az.toFile().setExecutable(true);

        signIn(Map.of("PATH", folder.toString(), "AZURE_CLIENT_ID", ""), Duration.ZERO);

        assertThat(folder.resolve("az.called"))
                .content()
                .startsWith("account get-access-token --resource " + azure.address());
    }

    @Test
    void aWrongSecretIsNotRepeatedInTheMessage() {
        assertThatThrownBy(() -> signIn(Map.of("AZURE_CLIENT_SECRET", "mistyped"), Duration.ZERO))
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

    private void signIn(Map<String, String> variables, Duration skew) {
        Map<String, String> environment = new HashMap<>(azure.environment());
        environment.remove("AZURE_CLIENT_SECRET");
        environment.putAll(variables);
        try (ArmClient arm = new ArmClient(environment, Clock.offset(Clock.systemUTC(), skew), ArmDouble.QUICK)) {
            arm.find("/thing?api-version=1");
        }
    }

    private Reply verifyAssertion(Call call) {
        try {
            new JwtConsumerBuilder()
                    .setVerificationKey(certificate.certificate().getPublicKey())
                    .setExpectedAudience(azure.address() + call.path())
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
