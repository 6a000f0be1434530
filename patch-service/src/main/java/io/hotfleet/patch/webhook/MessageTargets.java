package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.MessageTarget;
import io.hotfleet.patch.application.LiveApplications;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.webhook.message.Composer;
import io.hotfleet.patch.webhook.message.Message;
import io.hotfleet.patch.webhook.message.TargetTables;
import io.hotfleet.patch.webhook.message.TargetTables.StoredTarget;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/// What an administrator does with message targets; any instance may.
@NullMarked
@Singleton
record MessageTargets(
        LiveFleets fleets, Messenger messenger, Composer composer, ObjectMapper json, LiveApplications applications) {

    List<MessageTarget> all(FleetId fleet) {
        return fleets.read(fleet, in -> tables(in).all()).stream()
                .map(StoredTarget::view)
                .toList();
    }

    MessageTarget store(FleetId fleet, String name, MessageTargetBody body) {
        long minute = fleets.read(fleet, LiveTransaction::minute);
        String application = body.application() == null
                ? null
                : applications
                        .of(fleet)
                        .require(body.application(), "/application")
                        .application();
        MessageTarget.Settings settings = body.settings(application);
        // An address in a file is checked first, because the edit must not block.
        if (settings.urlSecret() != null) {
            messenger.requireUsable(settings, null);
        }
        entities().put(fleet, name, stored -> {
            stored.settings = StoredJson.write(json, settings);
            stored.url = body.keepsAddress() ? stored.url : body.url();
            stored.since = (int) minute;
            if (settings.urlSecret() == null) {
                messenger.requireUsable(settings, stored.url);
            }
        });
        return require(fleet, name).view();
    }

    void remove(FleetId fleet, String name) {
        entities().remove(fleet, name);
    }

    MessageTarget.TestResult test(FleetId fleet, String name) {
        StoredTarget target = require(fleet, name);
        Message message = composer.test(fleet, target.view(), fleets.clock().instant());
        try {
            Optional<String> warning = messenger.send(
                    fleets.read(fleet, LiveTransaction::fleet),
                    target,
                    message,
                    UUID.randomUUID().toString());
            fleets.run(fleet, in -> tables(in).retryFailed(name));
            return new MessageTarget.TestResult(name, warning.isEmpty(), warning.orElse(null));
        } catch (DeliveryFailed e) {
            return new MessageTarget.TestResult(name, false, e.getMessage());
        }
    }

    private TargetTables tables(LiveTransaction in) {
        return new TargetTables(in.sql(), in.fleet(), json);
    }

    private StoredTarget require(FleetId fleet, String name) {
        return fleets.read(fleet, in -> tables(in).find(name))
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NOT_FOUND, "Fleet '%s' has no message target '%s'.".formatted(fleet, name)));
    }

    private ReceiverStore<StoredMessageTarget> entities() {
        return new ReceiverStore<>(
                fleets,
                StoredMessageTarget.class,
                StoredMessageTarget::new,
                "message targets",
                TargetTables.OUTBOX_PREFIX);
    }
}
