package io.hotfleet.patch.webhook;

import io.hotfleet.api.MessageTarget;
import io.hotfleet.domain.time.WindowsZones;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A message target as an administrator states it.
@NullMarked
@JsonBody
record MessageTargetBody(
        @NotNull @Pattern(regexp = "email|teams", message = "must be email or teams")
        String kind,

        @Schema(description = "E-mail: the recipients.") @Size(max = RECIPIENTS_MAX) @Nullable
        List<@NotNull String> to,

        @Schema(
                description = "Teams: the Workflows address. It is never returned; omit it to keep the stored one.",
                writeOnly = true)
        @Size(max = URL_CHARACTERS_MAX)
        @Nullable
        String url,

        @Schema(
                description =
                        "Teams: instead of url, the name of a file in hotfleet.webhooks.secrets that contains it.")
        @Pattern(regexp = Target.NAME)
        @Nullable
        String urlSecret,

        @Schema(description = "The default is en.") @Pattern(regexp = "en|de", message = "must be en or de") @Nullable
        String language,

        @Schema(
                description =
                        "Some of hold, finding, failure, not-back, approval, deadline, restarts, end and summary. The default is all.")
        @Size(min = 1, message = "must name at least one event")
        @Nullable
        List<@NotNull String> events,

        @Schema(description = "The time zone of restartsAt and of the times in messages. The default is UTC.") @Nullable
        String zone,

        @Schema(description = "When the restarts of the next 24 hours are announced. The default is 15:00.")
        @Pattern(regexp = "([01][0-9]|2[0-3]):[0-5][0-9]", message = "must be a time of day, such as 15:00")
        @Nullable
        String restartsAt,

        @Schema(
                description =
                        "Limits the target to this application's machines and those that interrupt it. It then gets only the events restarts and end.")
        @Nullable
        String application)
        implements BodyRules {

    private static final int RECIPIENTS_MAX = 20;
    private static final int URL_CHARACTERS_MAX = 2_000;
    private static final String MAILBOX = "[\\w.!#$%&'*+/=^~-]{1,64}@[A-Za-z0-9][A-Za-z0-9.-]{0,188}";

    @Override
    public void check(Faults faults) {
        List<String> recipients = recipients();
        for (int i = 0; i < recipients.size(); i++) {
            if (recipients.get(i) != null && !recipients.get(i).matches(MAILBOX)) {
                faults.add("/to/" + i, "must be one e-mail address without a name, such as ops@contoso.example");
            }
        }
        if (MessageTarget.EMAIL.equals(kind) && recipients.isEmpty()) {
            faults.add("/to", "is required for e-mail");
        }
        if (MessageTarget.EMAIL.equals(kind) && (url != null || urlSecret != null)) {
            faults.add(url != null ? "/url" : "/urlSecret", "applies only to the kind teams");
        }
        if (MessageTarget.TEAMS.equals(kind) && !recipients.isEmpty()) {
            faults.add("/to", "applies only to the kind email");
        }
        if (url != null && urlSecret != null) {
            faults.add("/urlSecret", "cannot be combined with url; remove one of them");
        }
        if (events != null && !events.stream().filter(Objects::nonNull).allMatch(MessageTarget.EVENTS::contains)) {
            faults.add("/events", "must be some of " + String.join(", ", MessageTarget.EVENTS));
        }
        if (application != null
                && events != null
                && events.stream().filter(Objects::nonNull).noneMatch(MessageTarget.APPLICATION_EVENTS::contains)) {
            faults.add("/events", "must include restarts or end, because a target for an application gets no others");
        }
        try {
            var _ = ZoneId.of(zoneOrDefault());
        } catch (DateTimeException unknown) {
            faults.add("/zone", "must be a time zone, such as Europe/Berlin or W. Europe Standard Time");
        }
    }

    /// @param spelled the application as the fleet spells it
    MessageTarget.Settings settings(@Nullable String spelled) {
        return new MessageTarget.Settings(
                kind,
                recipients().stream().distinct().toList(),
                urlSecret,
                Objects.requireNonNullElse(language, "en"),
                MessageTarget.EVENTS.stream()
                        .filter(event -> events == null || events.contains(event))
                        .filter(event -> application == null || MessageTarget.APPLICATION_EVENTS.contains(event))
                        .toList(),
                zoneOrDefault(),
                Objects.requireNonNullElse(restartsAt, "15:00"),
                spelled);
    }

    boolean keepsAddress() {
        return kind.equals(MessageTarget.TEAMS) && url == null && urlSecret == null;
    }

    /// Without the address.
    @Override
    public String toString() {
        return "MessageTargetBody[" + kind + "]";
    }

    private List<String> recipients() {
        return to == null ? List.of() : to;
    }

    private String zoneOrDefault() {
        return zone == null ? "UTC" : WindowsZones.toIana(zone);
    }
}
