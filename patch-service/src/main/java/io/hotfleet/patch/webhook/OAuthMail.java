package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.MailResult;
import io.vertx.ext.mail.StartTLSOptions;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;

/// Sends mail with an access token of the client credentials grant (SASL XOAUTH2), as Microsoft 365 requires.
///
/// Quarkus Mailer's client has fixed credentials, so each message gets a client of its own. It always requires TLS and
/// verifies the server, because the token can send mail as the mailbox.
@NullMarked
@Singleton
final class OAuthMail {
    private static final String SETTINGS = "hotfleet.mail.oauth.";
    private static final String MAILER = "quarkus.mailer.";
    private static final String SECURE_URL = "(https://[^/@]+|http://(127\\.0\\.0\\.1|localhost)(:\\d+)?)/.*";
    private static final int SUBMISSION_PORT = 587;

    private final MailOAuthConfig oauth;
    private final Config config;
    private final Vertx vertx;
    private final AccessTokens tokens;

    OAuthMail(MailOAuthConfig oauth, Config config, Vertx vertx, Secrets secrets, ObjectMapper json, Clock clock) {
        this.oauth = oauth;
        this.config = config;
        this.vertx = vertx;
        this.tokens = new AccessTokens(new Transport(System.getenv(), clock), secrets, json, clock);
    }

    /// Empty if OAuth is not configured.
    ///
    /// @throws DeliveryFailed if its settings are incomplete or invalid
    Optional<OAuthClient> client() {
        if (Stream.of(oauth.tokenUrl(), oauth.clientId(), oauth.clientSecretFile())
                .allMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(new OAuthClient(
                require(
                        oauth.tokenUrl().filter(OAuthMail::isSecure),
                        "token-url",
                        "an https URL, such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token"),
                require(oauth.clientId(), "client-id", "the application's ID"),
                require(
                        oauth.clientSecretFile().filter(name -> name.matches(Target.NAME)),
                        "client-secret-file",
                        "the name of a file in hotfleet.webhooks.secrets, without its folder"),
                oauth.scope()));
    }

    /// Blocks while it fetches a token.
    ///
    /// @throws DeliveryFailed if it gets none
    Future<MailResult> send(OAuthClient client, MailMessage mail) {
        String mailbox = setting("username", String.class).orElse(mail.getFrom().replaceAll(".*<|>.*", ""));
        MailClient smtp = MailClient.create(vertx, server().setUsername(mailbox).setPassword(token(client)));
        // A token keeps the permissions with which it was issued, so a retry gets a new one.
        return smtp.sendMail(mail).onFailure(_ -> tokens.discard(client)).onComplete(_ -> smtp.close());
    }

    private String token(OAuthClient client) {
        try {
            return tokens.get(client);
        } catch (DeliveryFailed e) {
            throw new DeliveryFailed(
                    "no token for the mail server (%s*): %s".formatted(SETTINGS, e.getMessage()), 0, e.retryAfter());
        }
    }

    /// The client verifies the host name only as long as no algorithm for that is set.
    private MailConfig server() {
        boolean tls = setting("tls", Boolean.class).orElse(false);
        MailConfig server = new MailConfig()
                .setHostname(config.getValue(MAILER + "host", String.class))
                .setPort(setting("port", Integer.class).orElse(SUBMISSION_PORT))
                .setSsl(tls)
                .setStarttls(tls ? StartTLSOptions.DISABLED : StartTLSOptions.REQUIRED)
                .setLogin(LoginOption.REQUIRED)
                .setAuthMethods("XOAUTH2")
                .setAllowRcptErrors(true)
                .setKeepAlive(false)
                .setPipelining(false);
        server.setIdleTimeout(Email.SECONDS_MAX);
        setting("own-host-name", String.class).ifPresent(server::setOwnHostname);
        config.getOptionalValues(MAILER + "truststore.paths", String.class).ifPresent(paths -> {
            PemTrustOptions authorities = new PemTrustOptions();
            paths.forEach(authorities::addCertPath);
            server.setTrustOptions(authorities);
        });
        return server;
    }

    private <T> Optional<T> setting(String name, Class<T> type) {
        return config.getOptionalValue(MAILER + name, type);
    }

    private static boolean isSecure(String url) {
        try {
            return url.matches(SECURE_URL) && URI.create(url).getHost() != null;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static String require(Optional<String> value, String name, String expected) {
        return value.orElseThrow(() -> new DeliveryFailed("%s%s must be %s".formatted(SETTINGS, name, expected)));
    }
}
