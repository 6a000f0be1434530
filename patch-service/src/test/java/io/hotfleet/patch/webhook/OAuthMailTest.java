package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.patch.testing.MailServer;
import io.hotfleet.patch.webhook.message.Message;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Vertx;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The token endpoint follows "Microsoft identity platform and the OAuth 2.0 client credentials flow" on Microsoft
/// Learn.
@Tag("service")
class OAuthMailTest {
    private static final String OAUTH = "hotfleet.mail.oauth.";
    private static final String SECRET = "a~b+c&d";

    private final Vertx vertx = Vertx.vertx();
    private final MailServer smtp = new MailServer();
    private final Map<String, String> settings = new HashMap<>();
    private final List<String> tokenRequests = new CopyOnWriteArrayList<>();
    private HttpServer entra;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws Exception {
        MailServer.MAILS.clear();
        MailServer.OAUTH_ATTEMPTS.clear();
        settings.putAll(smtp.start());
        smtp.oauthRefusal = "";
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        entra = HttpServer.create(address, 0, "/contoso/oauth2/v2.0/token", this::issue);
        entra.start();
        Files.writeString(folder.resolve("mail"), SECRET + "\n");
        settings.remove("quarkus.mailer.username");
        settings.putAll(Map.of(
                "quarkus.mailer.truststore.paths",
                Files.writeString(folder.resolve("ca.pem"), MailServer.certificate())
                        .toString(),
                "hotfleet.webhooks.secrets",
                folder.toString(),
                OAUTH + "token-url",
                "http://127.0.0.1:" + entra.getAddress().getPort() + "/contoso/oauth2/v2.0/token",
                OAUTH + "client-id",
                "application",
                OAUTH + "client-secret-file",
                "mail"));
    }

    @AfterEach
    void stop() {
        entra.stop(0);
        smtp.stop();
        vertx.close();
        MailServer.MAILS.clear();
    }

    @Test
    void oneTokenSendsSeveralMessagesAsTheSender() {
        Email email = email();

        assertThat(send(email)).containsExactly("gone@contoso.example");
        send(email);

        assertThat(MailServer.MAILS).hasSize(2);
        assertThat(tokenRequests)
                .containsExactly("grant_type=client_credentials&client_id=application&client_secret=" + SECRET
                        + "&scope=https://outlook.office365.com/.default");
        assertThat(MailServer.OAUTH_ATTEMPTS).containsOnly("user=hotfleet@contoso.example\1auth=Bearer token-1\1\1");
    }

    @Test
    void refusalIsExplainedAndTheRetryHasANewToken() {
        Email email = email();

        smtp.oauthRefusal = "5.7.3 Authentication unsuccessful";
        assertThatThrownBy(() -> send(email)).hasMessageContainingAll("535 5.7.3", "SMTP.SendAsApp");
        smtp.oauthRefusal = "5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.";
        assertThatThrownBy(() -> send(email)).hasMessageContainingAll("535 5.7.139", "Authenticated SMTP");
        smtp.oauthRefusal = "";
        send(email);

        assertThat(MailServer.OAUTH_ATTEMPTS).hasSize(3).last().asString().contains("token-3");
        assertThat(Email.signInAdvice("5.7.139", false)).contains("set up OAuth");
    }

    @Test
    void wrongSecretIsNamedButNotShownAndNoPasswordIsTried() throws IOException {
        Files.writeString(folder.resolve("mail"), "outdated");

        assertThatThrownBy(() -> send(email()))
                .hasMessageContainingAll(OAUTH, "401 (invalid_client, AADSTS7000215)")
                .hasMessageNotContaining("outdated");
        assertThat(MailServer.MAILS).isEmpty();
    }

    @Test
    void tokenGoesOnlyToAServerWithATrustedCertificateForItsName() {
        settings.put("quarkus.mailer.start-tls", "DISABLED");
        settings.put("quarkus.mailer.host", "localhost");
        assertThatThrownBy(() -> send(email())).hasMessageContaining("TLS handshake failed");

        settings.put("quarkus.mailer.host", "127.0.0.1");
        settings.remove("quarkus.mailer.truststore.paths");
        assertThatThrownBy(() -> send(email())).hasMessageContaining("TLS handshake failed");

        assertThat(MailServer.OAUTH_ATTEMPTS).isEmpty();
    }

    @Test
    void invalidSettingIsNamed() {
        Map.of("token-url", "http://login.example/token", "client-id", "", "client-secret-file", "../mail")
                .forEach((name, value) -> {
                    String valid = settings.put(OAUTH + name, value);
                    assertThatThrownBy(email()::requireConfigured).hasMessageStartingWith(OAUTH + name + " must be");
                    settings.put(OAUTH + name, valid);
                });
    }

    private Email email() {
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .withMapping(MailOAuthConfig.class)
                .withMapping(WebhookConfig.class)
                .build();
        OAuthMail oauth = new OAuthMail(
                config.getConfigMapping(MailOAuthConfig.class),
                config,
                vertx,
                new Secrets(config.getConfigMapping(WebhookConfig.class)),
                new ObjectMapper(),
                Clock.systemUTC());
        return new Email(MailClient.create(vertx, new MailConfig("127.0.0.1", 1)), oauth, config);
    }

    private static List<String> send(Email email) {
        return email.send(
                new Message("Test", List.of(), "Open", "Footer"),
                List.of("ops@contoso.example", "gone@contoso.example"),
                "1");
    }

    private void issue(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = URLDecoder.decode(
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                    StandardCharsets.UTF_8);
            tokenRequests.add(form);
            boolean valid = form.contains("&client_secret=" + SECRET + "&");
            String body = valid ? """
                    {"token_type": "Bearer", "expires_in": 3599, "access_token": "token-%d"}""".formatted(tokenRequests.size()) : """
                    {"error": "invalid_client", "error_description": "AADSTS7000215: %s", "error_codes": [7000215]}""".formatted(form);
            exchange.sendResponseHeaders(valid ? 200 : 401, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }
}
