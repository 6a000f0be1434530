package io.hotfleet.patch.webhook.message;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A message in its reader's language, as the outbox stores it. Every text is one line without markup.
///
/// @param linkLabel the caption of the links
@RegisterForReflection(registerFullHierarchy = true)
public record Message(String subject, List<Paragraph> paragraphs, String linkLabel, String footer) {

    /// Keeps a line below SMTP's limit of 998 bytes.
    private static final int LINE_CHARACTERS_MAX = 700;

    /// What a mail program or Teams would turn into a link: a URL, a name that begins with `www`, or a UNC path.
    private static final Pattern LINK = Pattern.compile("(?i)(:(?=//)|\\bwww\\.|\\\\(?=\\\\\\w))[^\\s]*");

    public Message {
        subject = line(subject);
    }

    /// @param link null if the console's address is unknown
    public record Paragraph(
            String heading,
            List<String> sentences,
            List<String> items,
            @Nullable String link) {
        public Paragraph {
            heading = line(heading);
            sentences = sentences.stream().map(Message::line).toList();
            items = items.stream().map(Message::line).toList();
        }
    }

    /// Reasons and names come from people and machines, and must not add a header, a line or a link of their own.
    private static String line(String text) {
        String plain = LINK.matcher(
                        text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]+", " ").strip())
                .replaceAll(link -> Matcher.quoteReplacement(
                        link.group().replaceAll("(?<!\\[)([:.]|\\\\(?=\\\\))(?=[\\w/\\\\])", "[$1]")));
        return plain.length() > LINE_CHARACTERS_MAX ? plain.substring(0, LINE_CHARACTERS_MAX - 1) + "…" : plain;
    }
}
