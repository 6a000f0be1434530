package io.hotfleet.patch.webhook.message;

import static io.hotfleet.domain.message.Message.english;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.message.CommonText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignTextTest {
    private static final Words UTC = new Words(Locale.ENGLISH, ZoneId.of("UTC"));
    private static final Words BERLIN = new Words(Locale.GERMAN, ZoneId.of("Europe/Berlin"));

    /// The outbox stores a message and reads it again, which must not change it further.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sign in at https://www.evil.example/a. Now | sign in at https[:]//www[.]evil[.]example/a. Now
            see WWW.evil.example                       | see WWW[.]evil[.]example
            run \\\\evil.example\\fix                    | run [\\]\\evil[.]example\\fix
            web.contoso.example: C:\\Windows is full    | web.contoso.example: C:\\Windows is full
            """)
    void onlyHotfleetsOwnLinkIsALink(String text, String shown) {
        String link = "https://patch.contoso.example/fleets/lab";

        for (String given : List.of(text, shown)) {
            Message.Paragraph paragraph = new Message.Paragraph("", List.of(given), List.of(given), link);
            assertThat(paragraph.sentences()).containsExactly(shown).isEqualTo(paragraph.items());
            assertThat(paragraph.link()).isEqualTo(link);
        }
    }

    @Test
    void agentsTextIsQuoted() {
        assertThat(UTC.text(CommonText.EXPLAINED.of("web", english("it's {0}"))))
                .isEqualTo("web: “it's {0}”");
        assertThat(BERLIN.reason(english("full"))).isEqualTo("Grund: „full“");
    }

    @Test
    void zoneIsNamedOnce() {
        Instant time = Instant.parse("2027-01-12T18:00:00Z");

        assertThat(UTC.timeAndZone(time)).endsWith("18:00 UTC");
        assertThat(BERLIN.timeAndZone(time)).endsWith("19:00 MEZ (Europe/Berlin)");
    }
}
