package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Writes what the services return to standard output, and asks for confirmation. Text from machines and other users
/// cannot forge a line or steer the terminal.
public final class Terminal {

    private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Terminal() {}

    static void line(String text) {
        System.out.println(safe(text).stripTrailing());
    }

    /// A labelled line; nothing if the value is empty.
    static void field(String label, @Nullable Object value) {
        if (!text(value).isEmpty()) {
            line("%-13s %s".formatted(label.isEmpty() ? "" : label + ":", value));
        }
    }

    /// In UTF-8, whatever the terminal's encoding is.
    static void json(JsonNode value) {
        System.out.writeBytes((value.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static String safe(String text) {
        return CONTROL.matcher(text).replaceAll("?");
    }

    /// Empty for null.
    static String text(@Nullable Object value) {
        return Objects.toString(value, "");
    }

    /// Scripts may parse the tables, so output that is redirected keeps the released format, in UTC.
    static String time(@Nullable Instant time) {
        if (time == null) {
            return "";
        }
        return isReadByPerson() ? TimeText.of(time, Locale.ENGLISH, ZoneId.systemDefault()) : MINUTE.format(time);
    }

    /// Empty for null.
    static String message(@Nullable Message message) {
        return message == null ? "" : message.text(Locale.ENGLISH, ZoneId.systemDefault());
    }

    /// An enum value such as `OUT_OF_BAND`, as `out-of-band`.
    static String word(@Nullable Object value) {
        return text(value).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The second text after a colon, unless it is empty.
    static String explained(String what, @Nullable String why) {
        return text(why).isEmpty() ? what : what + ": " + why;
    }

    /// @throws Failure unless the user agrees, or has agreed with `--yes`
    public static void confirm(boolean yes, String consequence) {
        if (yes) {
            return;
        }
        if (!Messages.onTerminal()) {
            throw Failure.badInput(safe(consequence) + " Add --yes to confirm.");
        }
        System.err.print(safe(consequence) + " Continue? [y/N] ");
        System.err.flush();
        String answer;
        try {
            answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        } catch (IOException e) {
            throw Failure.of("cannot read the answer", e);
        }
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw Failure.of("cancelled; nothing was changed");
        }
    }

    static boolean isReadByPerson() {
        return Messages.onTerminal() && DetailsOption.isTerminal();
    }
}
