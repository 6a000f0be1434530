package io.hotfleet.inventory.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.inventory.FleetInvalid;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/// The parsers with their limits, and what they complain of in one line.
final class Parsers {
    static final int DEPTH_MAX = 50;
    static final int TEXT_CHARS_MAX = 1 << 20;
    static final int NUMBER_CHARS_MAX = 100;
    static final int KEY_CHARS_MAX = 1_000;

    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(DEPTH_MAX)
            .maxStringLength(TEXT_CHARS_MAX)
            .maxNumberLength(NUMBER_CHARS_MAX)
            .maxNameLength(KEY_CHARS_MAX)
            .build();

    static final JsonFactory JSON =
            JsonFactory.builder().streamReadConstraints(LIMITS).build();

    /// What a parser says of its own settings means nothing to the reader of the message.
    private static final Pattern OWN_SETTINGS = Pattern.compile(" \\(start marker.*|, from `[^`]*`|: enable `.*");

    private Parsers() {}

    /// Each format has a holder, so that a command loads only the parsers of the files that it reads.
    static final class Csv {
        static final CsvFactory FACTORY =
                CsvFactory.builder().streamReadConstraints(LIMITS).build();

        private Csv() {}
    }

    /// ARM templates may have comments, trailing commas and strings that span lines.
    static final class Template {
        static final JsonFactory FACTORY = JsonFactory.builder()
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                .streamReadConstraints(LIMITS)
                .build();

        private Template() {}
    }

    static final class Yaml {
        static final YAMLFactory FACTORY = yaml();

        private Yaml() {}
    }

    private static YAMLFactory yaml() {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit((int) TextFile.YAML_BYTES_MAX);
        options.setNestingDepthLimit(DEPTH_MAX);
        // `vbs: off` is a word, as in YAML 1.2, and not a truth value
        return YAMLFactory.builder()
                .enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS)
                .loaderOptions(options)
                .streamReadConstraints(LIMITS)
                .build();
    }

    /// @param lineWithQuote the first line that has a typographic quotation mark
    static FleetInvalid malformedYaml(Location place, JsonProcessingException e, int lineWithQuote) {
        if (!(e.getCause() instanceof MarkedYAMLException yaml) || yaml.getProblemMark() == null) {
            return malformed(place, "YAML", e);
        }
        int line = yaml.getProblemMark().getLine() + 1;
        String hint = lineWithQuote > line
                ? ""
                : "; replace typographic quotation marks, as in line " + lineWithQuote + ", with straight ones (\")";
        return new Location(place.file(), line, "").invalid(InputText.MALFORMED.of("YAML", yaml.getProblem() + hint));
    }

    /// @param language JSON, YAML or CSV
    static FleetInvalid malformed(Location place, String language, JsonProcessingException e) {
        String message = e.getOriginalMessage() == null ? "" : e.getOriginalMessage();
        String first = message.lines().findFirst().orElse("unexpected end of file");
        if (e instanceof StreamConstraintsException) {
            return place.invalid("exceeds a limit for %s: %s"
                    .formatted(language, OWN_SETTINGS.matcher(first).replaceAll("")));
        }
        return place.invalid(
                InputText.MALFORMED.of(language, OWN_SETTINGS.matcher(first).replaceAll("")));
    }
}
