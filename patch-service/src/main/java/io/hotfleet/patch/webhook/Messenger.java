package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.MessageTarget;
import io.hotfleet.patch.webhook.message.Message;
import io.hotfleet.patch.webhook.message.TargetTables;
import io.hotfleet.patch.webhook.message.TargetTables.StoredTarget;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.ProblemException;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends messages and tests to their targets, and records with the target whether that works.
@NullMarked
@Singleton
final class Messenger {
    private final Database database;
    private final Email email;
    private final Teams teams;
    private final Secrets secrets;
    private final ObjectMapper json;
    private final Clock clock;

    Messenger(Database database, Email email, Secrets secrets, ObjectMapper json, Clock clock) {
        this.database = database;
        this.email = email;
        this.teams = new Teams(
                new Transport(System.getenv(), clock), secrets.config().hosts());
        this.secrets = secrets;
        this.json = json;
        this.clock = clock;
    }

    /// Refuses a target to which no message could be sent.
    void requireUsable(MessageTarget.Settings settings, @Nullable String url) {
        try {
            if (isEmail(settings)) {
                email.requireConfigured();
            } else {
                teams.address(address(settings, url));
            }
        } catch (DeliveryFailed e) {
            String address = settings.urlSecret() == null ? "/url" : "/urlSecret";
            throw ProblemException.invalid(isEmail(settings) ? "/kind" : address, String.valueOf(e.getMessage()));
        }
    }

    /// Sends one row of the outbox, with the result of [#send].
    Optional<String> deliver(int fleet, String webhook, Notice notice) throws JsonProcessingException {
        StoredTarget target = database.byKeys(sql ->
                        new TargetTables(sql, fleet, json).find(webhook.substring(TargetTables.OUTBOX_PREFIX.length())))
                .orElseThrow(() -> new DeliveryFailed("the target has been removed"));
        return send(fleet, target, json.treeToValue(notice.data(), Message.class), notice.id());
    }

    /// @return a warning if it reached only some recipients
    /// @throws DeliveryFailed if it reached none
    Optional<String> send(int fleet, StoredTarget target, Message message, String id) {
        MessageTarget.Settings settings = target.view().settings();
        List<String> refused = List.of();
        try {
            if (isEmail(settings)) {
                refused = email.send(message, settings.to(), id);
            } else {
                teams.send(message, address(settings, target.url()));
            }
        } catch (RuntimeException e) {
            record(fleet, target, false, e instanceof DeliveryFailed ? e.getMessage() : "internal error; see the log");
            throw e;
        }
        String warning =
                refused.isEmpty() ? null : "the mail server refused the recipients " + String.join(", ", refused);
        record(fleet, target, true, warning);
        return Optional.ofNullable(warning);
    }

    private void record(int fleet, StoredTarget target, boolean delivered, @Nullable String error) {
        database.byKeys(sql -> {
            new TargetTables(sql, fleet, json).attempted(target.view().target(), clock.instant(), delivered, error);
            return null;
        });
    }

    private String address(MessageTarget.Settings settings, @Nullable String url) {
        if (settings.urlSecret() != null) {
            return secrets.read(settings.urlSecret());
        }
        if (url == null) {
            throw new DeliveryFailed("is required for Teams, unless urlSecret names a file with the address");
        }
        return url;
    }

    private static boolean isEmail(MessageTarget.Settings settings) {
        return settings.kind().equals(MessageTarget.EMAIL);
    }
}
