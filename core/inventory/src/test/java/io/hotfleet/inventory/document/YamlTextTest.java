package io.hotfleet.inventory.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.setup.FleetText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the texts of these tests, `~` is a no-break space and `¶` the end of a line.
class YamlTextTest {
    private static final String FREEZES = "servers: [a]\npolicy:\n  freezes:\n";

    @Test
    void typographicQuotesInAReasonAreRead() {
        assertThat(reason(Sources.cases("x03-typographic-quotes.yaml"))).isEqualTo("„Jahresabschluss“ 2026");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
    "a~“b”"                     | a “b”
    "a\\u00a0b"                 | a~b
    "“Audit”"                   | “Audit”
    '„a“, it''s~so'             | „a“, it's so
    "5”, or \\"7”\\""           | 5”, or "7”"
    „Abschluss“ 2026            | „Abschluss“ 2026
    „A“ und „B“                 | „A“ und „B“
    erst¶        'tis “so”      | erst 'tis “so”
    >-¶        “a”¶        b~c  | “a” b c
    "a¶        “b”¶        c"   | a “b” c
    “year end”                  | year end
    „year~end“~~# it's pasted   | year end
    “Projekt „Alpha“, 2026”     | Projekt „Alpha“, 2026
    """)
    void onlyWhatSurroundsAValueIsRepaired(String written, String expected) {
        Fleet fleet = Sources.read(
                text(FREEZES + "    - from: 2027-02-10\n      reason: " + written + "\n~~~~~~to:~“2027-02-11”~\n"));
        assertThat(reason(fleet)).isEqualTo(text(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
    reason: “Ticket #12”  | begins with the typographic quotation mark “: put straight ones
    {reason: „a, b“}      | begins with the typographic quotation mark „: put straight ones
    reason: “Grund: Umzug” | begins with the typographic quotation mark “: put straight ones
    reason: "year end”    | replace typographic quotation marks, as in line 4, with straight ones
    """)
    void typographicQuotesThatCannotBeRemovedAreNamed(String written, String message) {
        assertThatThrownBy(() -> Sources.read(FREEZES + "    - " + written + "\n"))
                .hasMessageContaining(message);
    }

    @Test
    void fileWhoseEverySpaceAndQuoteWasReplacedIsRepaired() {
        String file = """
                fleet: "f"  # Jo's
                zone: W. Europe Standard Time
                defaults: { product: Windows Server 2025 Standard, window: "third saturday 22:00-04:00" }
                servers:
                  - { "name": "a", roles: [ Domain Controller , "erp" ], build: "26100.6899" }
                  - name: b
                    window: { day: sunday, start: "01:00", length: 1h 30m }
                  - name: c
                    window: sunday 01:00 4h W. Europe Standard Time
                policy:
                  rings: [{name: "test", machines: ["a*", b], soak: 1d}, {name: broad, share: 100%}]
                """;
        Fleet pasted = Sources.read(file.replaceAll("\"([^\"]*)\"", "“$1”").replace(' ', '\u00a0'));
        assertThat(pasted.machines()).isEqualTo(Sources.read(file).machines());
        assertThat(pasted.policy()).isEqualTo(Sources.read(file).policy());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
    f.yaml | fleet: a¶zone:         | x      | 100000  | f.yaml:2: has more than 65536 characters, which is the limit for a value or comment
    f.yaml | fleet: a¶#             | x      | 100000  | f.yaml:2: has more than 65536 characters
    f.yaml | fleet: a #             | x      | 100000  | f.yaml:1: has more than 65536 characters
    f.yaml | fleet: a¶zone:         | ~      | 100000  | f.yaml:2: has more than 65536 characters
    f.yaml | fleet: a¶#             | x,     | 8000000 | f.yaml:2: has more than 65536 characters
    f.yaml | fleet: "               | x      | 16000000 | f.yaml:1: has more than 65536 characters
    t.csv  | name,note¶a,b¶c,       | x      | 16000000 | exceeds a limit for CSV
    t.csv  | name,note¶a,b¶c,       | ,      | 16000000 | t.csv:3: has more than 500 columns
    t.csv  | name,note¶             | x      | 2000000 | t.csv:2: exceeds a limit for CSV
    f.json | {"fleet": "            | x      | 16000000 | exceeds the maximum allowed (1048576)
    t.txt  | Name Note¶---- ----¶a    b c¶ | ~~~~~some more words¶ | 5000 | t.txt:3: has more than 65536 characters
    """)
    void overlongTextIsRefusedBeforeMostOfItIsRead(
            String name, String start, String repeated, int count, String message) {
        ByteArrayInputStream content = new ByteArrayInputStream(
                (text(start) + text(repeated).replace('\u00a0', ' ').repeat(count)).getBytes(StandardCharsets.UTF_8));
        int size = content.available();
        assertThatThrownBy(() -> FleetReader.read(List.of(new Source(name, () -> content))))
                .hasMessageContaining(message);
        assertThat(size - content.available()).isLessThanOrEqualTo(Encodings.SAMPLE_BYTES_MAX);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fleet: \"", "fleet: >\n", "fleet: a\n"})
    void overlongValueOfManyLinesIsRefused(String start) {
        assertThatThrownBy(() -> Sources.read(start + " x\n".repeat(500_000) + " \"\nservers: [a]"))
                .hasMessageContaining("is not accepted");
    }

    @Test
    void longListOfAnEarlierExportIsStillRead() {
        String names = IntStream.range(0, 12_000).mapToObj(i -> "web-" + i).collect(Collectors.joining(", "));
        assertThat(Sources.read("servers: [" + names + "]").machines()).hasSize(12_000);
    }

    @Test
    void largeExportHasShortLinesAndStatesSharedFieldsOnce() {
        List<String> names =
                IntStream.range(0, 20_001).mapToObj(i -> "app-" + i).toList();
        FleetText text = new FleetText();
        text.section(
                "policy",
                FleetText.fields(
                        "rings", List.of(FleetText.fields("name", "all", "share", "100%", "assigned", names))));
        text.servers(names.stream()
                .map(name -> FleetText.fields(
                        "name",
                        name,
                        "window",
                        "third saturday 22:00-04:00 Europe/Berlin",
                        "product",
                        "windows-server-2025",
                        "kb",
                        "unknown"))
                .toList());
        assertThat(text.toString()).containsOnlyOnce("third saturday");
        assertThat(text.toString().lines()).allMatch(line -> line.length() < 2_000);
        assertThat(Sources.read(text.toString()).machines()).hasSize(names.size());
    }

    private static String reason(Fleet fleet) {
        return fleet.policy().allFreezes().getFirst().reason();
    }

    private static String text(String written) {
        return written.replace('~', '\u00a0').replace('¶', '\n');
    }
}
