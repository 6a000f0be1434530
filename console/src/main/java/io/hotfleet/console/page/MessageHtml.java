package io.hotfleet.console.page;

import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.PageText;
import io.hotfleet.domain.message.Passage;
import io.quarkus.qute.HtmlEscaper;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// A [Message] in the page's language. Its times are marked for the script that converts them to the viewer's zone.
@NullMarked
@TemplateExtension
final class MessageHtml {
    private static final HtmlEscaper ESCAPER = new HtmlEscaper(List.of());
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /// A month by itself, and not as the beginning of a date or an id.
    private static final Pattern MONTH = Pattern.compile("(?<![\\w-])20\\d\\d-(?:0[1-9]|1[0-2])(?![\\w-])");

    private MessageHtml() {}

    static RawString inPlainWords(Message message, @TemplateAttribute("locale") Object locale) {
        return new RawString(InternalNames.withoutIds(sentence(withMonthsInWords(message, locale), locale), locale)
                + commands(message));
    }

    /// A month in a user's text stays as it is.
    private static Message withMonthsInWords(Message message, Object locale) {
        if (message.is(CommonText.VERBATIM)) {
            return message;
        }
        List<Object> arguments = new ArrayList<>();
        for (Object argument : message.arguments()) {
            arguments.add(
                    switch (argument) {
                        case Message inner -> withMonthsInWords(inner, locale);
                        case String text
                        when MONTH.matcher(text).matches() -> Formats.inWords(YearMonth.parse(text), locale);
                        default -> argument;
                    });
        }
        return new Message(message.code(), arguments);
    }

    /// A line of a preview. Its message has months such as `2026-11`, which programs read.
    static RawString asEffect(Message message, @TemplateAttribute("locale") Object locale) {
        String text = MONTH.matcher(InternalNames.withoutIds(sentence(message, locale), locale))
                .replaceAll(month -> Formats.inWords(YearMonth.parse(month.group()), locale));
        return new RawString(text + commands(message));
    }

    static RawString inWords(Message message, @TemplateAttribute("locale") Object locale) {
        return new RawString(sentence(message, locale) + commands(message));
    }

    private static String sentence(Message message, Object locale) {
        return ConsoleWording.render(locale, language -> language.passages(message)).stream()
                .map(passage -> html(passage, (Locale) locale))
                .collect(Collectors.joining());
    }

    private static String commands(Message message) {
        return PageText.commands(message)
                .map(command -> " <code class=\"typed\">" + ESCAPER.map(command, null) + "</code>")
                .collect(Collectors.joining());
    }

    /// For an attribute, which has no markup.
    ///
    /// @param zone empty for UTC
    static String inZone(Message message, String zone, @TemplateAttribute("locale") Object locale) {
        ZoneId shown = zone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zone);
        return InternalNames.withoutIds(PageText.withoutOptions(message).text((Locale) locale, shown), locale);
    }

    static String asServerState(String name, @TemplateAttribute("locale") Object locale) {
        return ServerState.label(name).text((Locale) locale, ZoneOffset.UTC);
    }

    /// @param text a valid schedule
    static Message asSchedule(String text) {
        return Window.parse(text).words();
    }

    /// Warnings put commands and settings into backticks, as on a terminal.
    static RawString withCode(String text) {
        return new RawString(CODE.matcher(ESCAPER.map(text, null)).replaceAll("<code>$1</code>"));
    }

    static Message asRemark(String stored) {
        return HoldText.remark(stored);
    }

    private static String html(Passage passage, Locale locale) {
        String text = ESCAPER.map(passage.text(locale, ZoneOffset.UTC), null);
        return switch (passage.kind()) {
            case TEXT -> text;
            case ENGLISH -> "<q lang=\"en\">" + text + "</q>";
            case TIME -> "<time datetime=\"%s\" data-utc>%s</time>".formatted(Instant.parse(passage.value()), text);
        };
    }
}
