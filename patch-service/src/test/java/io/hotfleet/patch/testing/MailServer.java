package io.hotfleet.patch.testing;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.subethamail.smtp.AuthenticationHandler;
import org.subethamail.smtp.AuthenticationHandlerFactory;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.auth.MultipleAuthenticationHandlerFactory;
import org.subethamail.smtp.helper.SimpleMessageListener;
import org.subethamail.smtp.server.SMTPServer;

/// A real SMTP server on loopback that demands STARTTLS and a password. It has no mailbox `gone`.
///
/// Like Microsoft 365, it also offers XOAUTH2, as in "Authenticate an IMAP, POP or SMTP connection using OAuth" on
/// Microsoft Learn.
public final class MailServer implements QuarkusTestResourceLifecycleManager, SimpleMessageListener {

    /// One for each recipient.
    public static final List<MimeMessage> MAILS = new CopyOnWriteArrayList<>();

    public static final AtomicBoolean ACCOUNT_LOCKED = new AtomicBoolean();

    /// The decoded responses of XOAUTH2.
    public static final List<String> OAUTH_ATTEMPTS = new CopyOnWriteArrayList<>();

    /// The server's reply to XOAUTH2; empty if it accepts the token.
    public volatile String oauthRefusal = "5.7.3 Authentication unsuccessful";

    private static final Path KEYS =
            Path.of("target", "mail-" + UUID.randomUUID() + ".p12").toAbsolutePath();
    private static final String PASSWORD = UUID.randomUUID().toString();

    private SMTPServer server;

    @Override
    public Map<String, String> start() {
        AuthenticationHandlerFactory passwords = new EasyAuthenticationHandlerFactory((_, password, _) -> {
            if (ACCOUNT_LOCKED.get() || !password.equals(PASSWORD)) {
                throw new LoginFailedException();
            }
        });
        server = SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .hostName("localhost")
                .requireTLS()
                .enableTLS()
                .startTlsSocketFactory(tls())
                .requireAuth()
                .insertReceivedHeaders(false)
                .authenticationHandlerFactory(
                        new MultipleAuthenticationHandlerFactory(List.of(passwords, new XOAuth2())))
                .simpleMessageListener(this)
                .build();
        server.start();
        return Map.of(
                "quarkus.mailer.host",
                "127.0.0.1",
                "quarkus.mailer.port",
                String.valueOf(server.getPortAllocated()),
                "quarkus.mailer.own-host-name",
                "localhost",
                "quarkus.mailer.from",
                "Hotfleet <hotfleet@contoso.example>",
                "quarkus.mailer.username",
                "hotfleet",
                "quarkus.mailer.password",
                PASSWORD,
                "quarkus.mailer.truststore.paths",
                KEYS.toString(),
                "quarkus.mailer.truststore.password",
                PASSWORD);
    }

    @Override
    public void stop() {
        server.stop();
    }

    @Override
    public boolean accept(String from, String recipient) {
        return !recipient.startsWith("gone@");
    }

    @Override
    public void deliver(String from, String recipient, InputStream data) throws IOException {
        try {
            MAILS.add(new MimeMessage(null, data));
        } catch (MessagingException e) {
            throw new IOException(e);
        }
    }

    /// The server's certificate as PEM.
    public static String certificate() throws IOException, GeneralSecurityException {
        byte[] encoded = KeyStore.getInstance(KEYS.toFile(), PASSWORD.toCharArray())
                .getCertificate("mykey")
                .getEncoded();
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(encoded)
                + "\n-----END CERTIFICATE-----\n";
    }

    private final class XOAuth2 implements AuthenticationHandlerFactory, AuthenticationHandler {
        @Override
        public List<String> getAuthenticationMechanisms() {
            return List.of("XOAUTH2");
        }

        @Override
        public AuthenticationHandler create() {
            return this;
        }

        @Override
        public Optional<String> auth(String line, MessageContext context) throws RejectException {
            OAUTH_ATTEMPTS.add(
                    new String(Base64.getDecoder().decode(line.replace("AUTH XOAUTH2 ", "")), StandardCharsets.UTF_8));
            if (!oauthRefusal.isEmpty()) {
                throw new RejectException(535, oauthRefusal);
            }
            return Optional.empty();
        }

        @Override
        public Object getIdentity() {
            return "application";
        }
    }

    private static SSLContext tls() {
        try {
            if (!Files.exists(KEYS)) {
                KEYS.toFile().deleteOnExit();
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=mail",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-keystore",
                                KEYS.toString(),
                                "-storepass",
                                PASSWORD)
                        .start()
                        .onExit()
                        .join();
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            keys.init(KeyStore.getInstance(KEYS.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
