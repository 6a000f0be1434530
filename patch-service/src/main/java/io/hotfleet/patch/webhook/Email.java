package io.hotfleet.patch.webhook;

import io.hotfleet.patch.webhook.message.Message;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import jakarta.inject.Singleton;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;

/// Sends a message as plain text, through the server in `quarkus.mailer.*`.
///
/// It uses Quarkus Mailer's client rather than its `Mailer`, which reports success for mail that it has only logged
/// (`mock`) or filtered (`approved-recipients`), and which does not return the recipients that the server accepted.
@NullMarked
@Singleton
final class Email {
    static final int SECONDS_MAX = 45;
    private static final String HOST = "quarkus.mailer.host";

    private final MailClient client;
    private final OAuthMail oauth;
    private final Config config;

    Email(MailClient client, OAuthMail oauth, Config config) {
        this.oauth = oauth;
        this.client = client;
        this.config = config;
    }

    /// @throws DeliveryFailed if the settings are incomplete
    void requireConfigured() {
        sender();
        oauth.client();
    }

    /// The host has a default, `localhost`, where a relay that nobody set up may accept mail and keep it.
    ///
    /// @throws DeliveryFailed unless a server and a sender are configured
    private String sender() {
        return config.getOptionalValue("quarkus.mailer.from", String.class)
                .filter(_ -> config.getConfigValue(HOST).getSourceOrdinal() > 0)
                .orElseThrow(() -> new DeliveryFailed(
                        "no mail server is configured; set quarkus.mailer.host and quarkus.mailer.from for"
                                + " patch-service, as docs/integrations/messages.md describes"));
    }

    /// @param id the same with each attempt, so that a mail system can discard a duplicate
    /// @return the recipients that the server refused, if it accepted others
    List<String> send(Message message, List<String> to, String id) {
        MailMessage mail = new MailMessage()
                .setFrom(sender())
                .setTo(to)
                // A mail program would decode what looks like an encoded word (RFC 2047).
                .setSubject(message.subject().replace("=?", "= ?"))
                .setText(text(message))
                .addHeader("Message-ID", "<%s@%s>".formatted(id, sender().replaceAll(".*@([\\w.-]+).*", "$1")))
                .addHeader("Auto-Submitted", "auto-generated")
                .addHeader("X-Auto-Response-Suppress", "OOF, AutoReply");
        config.getOptionalValue("quarkus.mailer.bounce-address", String.class).ifPresent(mail::setBounceAddress);
        Optional<OAuthClient> application = oauth.client();
        try {
            List<String> accepted = application
                    .map(one -> oauth.send(one, mail))
                    .orElseGet(() -> client.sendMail(mail))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
                    .join()
                    .getRecipients();
            return to.stream()
                    .filter(recipient -> !accepted.contains(recipient))
                    .toList();
        } catch (CompletionException e) {
            throw new DeliveryFailed("mail server %s: %s"
                    .formatted(config.getValue(HOST, String.class), cause(e, application.isPresent())));
        }
    }

    private static String text(Message message) {
        List<String> lines = new ArrayList<>();
        for (Message.Paragraph paragraph : message.paragraphs()) {
            lines.add(paragraph.heading());
            // Outlook joins the lines of plain text unless they are indented.
            paragraph.sentences().forEach(sentence -> lines.add("  " + sentence));
            paragraph.items().forEach(item -> lines.add("  - " + item));
            if (paragraph.link() != null) {
                lines.add("  " + paragraph.link());
            }
            lines.add("");
        }
        lines.add(message.footer());
        return String.join("\n", lines) + "\n";
    }

    /// Of a server's reply only the codes are shown, because its text may quote the credentials.
    private static String cause(CompletionException failure, boolean withOAuth) {
        Throwable direct = Objects.requireNonNullElse(failure.getCause(), failure);
        for (Throwable cause = direct; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case SMTPException reply -> {
                    return refusal(reply, withOAuth);
                }
                case SSLException _ -> {
                    return "the TLS handshake failed; check the host's name, quarkus.mailer.tls, and that the certificate's issuer is trusted";
                }
                case ConnectException _ -> {
                    return "cannot connect; check quarkus.mailer.port and the firewall";
                }
                case UnknownHostException _ -> {
                    return "its name cannot be resolved";
                }
                case TimeoutException _ -> {
                    return "no response within %d seconds; check the firewall, and for port 465 set quarkus.mailer.tls to true"
                            .formatted(SECONDS_MAX);
                }
                default -> {}
            }
        }
        String text = Objects.requireNonNullElse(
                direct.getMessage(), direct.getClass().getSimpleName());
        if (withOAuth && text.contains("STARTTLS")) {
            return "it does not offer both STARTTLS and XOAUTH2, which OAuth requires; for Microsoft 365, use smtp.office365.com and port 587";
        }
        return text.contains("STARTTLS")
                ? "it does not offer STARTTLS; for a relay without TLS, set quarkus.mailer.start-tls to DISABLED"
                : text;
    }

    private static String refusal(SMTPException reply, boolean withOAuth) {
        String status = java.util.regex.Pattern.compile("(?<![\\d.])[45]\\.\\d{1,3}\\.\\d{1,3}(?![\\d.])")
                .matcher(reply.getReplyMessage())
                .results()
                .findFirst()
                .map(found -> " " + found.group())
                .orElse("");
        return "it replied with " + reply.getReplyCode() + status
                + switch (reply.getReplyCode()) {
                    case 530, 534, 535 -> "; " + signInAdvice(status.strip(), withOAuth);
                    case 550, 551, 553, 554 -> "; check the recipients, and that the sender may use this server";
                    default -> "";
                };
    }

    /// Microsoft 365 replies with 5.7.139 if a policy forbids the sign-in, but also if the password is wrong.
    static String signInAdvice(String status, boolean withOAuth) {
        if (!status.equals("5.7.139")) {
            return withOAuth
                    ? "check that the application has the permission SMTP.SendAsApp, and access to the sender's mailbox (docs/integrations/messages.md)"
                    : "check quarkus.mailer.username and quarkus.mailer.password";
        }
        return withOAuth
                ? "Microsoft 365 does not allow SMTP for this mailbox; turn on its option Authenticated SMTP, and check the tenant's policies"
                : "Microsoft 365 has turned off passwords or SMTP for this mailbox, or the password is wrong; set up OAuth as docs/integrations/messages.md describes";
    }
}
