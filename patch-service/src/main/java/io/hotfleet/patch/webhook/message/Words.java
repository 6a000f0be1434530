package io.hotfleet.patch.webhook.message;

import io.hotfleet.api.MessageTarget;
import io.hotfleet.api.SharedTexts;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.Passage;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.planner.rollout.Rollout;
import io.quarkus.runtime.annotations.RegisterResources;
import java.text.MessageFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;

/// The texts and times of messages, in a target's language and time zone.
@RegisterResources(globs = "texts*")
record Words(Locale locale, ZoneId zone) {
    private static final Properties ENGLISH = SharedTexts.with(Words.class, "texts-messages", Locale.ENGLISH);
    private static final Properties GERMAN = SharedTexts.with(Words.class, "texts-messages", Locale.GERMAN);

    static Words of(MessageTarget.Settings settings) {
        return new Words(settings.language().equals("de") ? Locale.GERMAN : Locale.ENGLISH, ZoneId.of(settings.zone()));
    }

    String text(String code, Object... arguments) {
        return new MessageFormat(Objects.requireNonNull(texts().getProperty(code), code), locale).format(arguments);
    }

    /// What an agent or another server has written is quoted, so that nobody takes it for Hotfleet's advice.
    String text(Message message) {
        return message.passages(locale).stream()
                .map(passage -> passage.kind() == Passage.Kind.ENGLISH
                        ? text("quoted", passage.value())
                        : passage.text(locale, zone))
                .collect(Collectors.joining());
    }

    /// A value without a text, such as an imported product, is shown as it is.
    String word(String kind, Object value) {
        return texts().getProperty(kind + "." + value, value.toString());
    }

    String reason(Message why) {
        return text("reason", text(why));
    }

    String time(Instant time) {
        return TimeText.withWeekday(time, locale, zone);
    }

    /// Also with the zone's full name, unless the time already has it.
    String timeAndZone(Instant time) {
        String text = time(time);
        return text.endsWith(" UTC") ? text : "%s (%s)".formatted(text, zone);
    }

    String rollout(Rollout.Key key, String kbs) {
        String release = key.kb() != null
                ? key.kb()
                : DateTimeFormatter.ofPattern("MMMM yyyy", locale).format(key.month())
                        + (kbs.isEmpty() ? "" : ", " + kbs);
        return release + ", " + word("product", key.product());
    }

    private Properties texts() {
        return locale.equals(Locale.GERMAN) ? GERMAN : ENGLISH;
    }
}
