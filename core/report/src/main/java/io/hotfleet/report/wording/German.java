package io.hotfleet.report.wording;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The German texts. They are loaded on first use, so English output needs no JSON parser.
@NullMarked
final class German {
    /// The fixed texts of gates, remedies and steps.
    static final Map<String, String> FIXED = read("de/messages.json");

    /// The symptoms, notes and sources of the shipped catalogue.
    static final Map<String, String> CATALOGUE = read("de/catalogue.json");

    /// Texts that the renderers write themselves.
    static final Map<String, String> TEXTS = merged("de/timeline.json", "de/checks.json", "de.json");

    /// By the name of the code, so that an entry survives a change of the English wording.
    private static final Map<String, String> DIAGNOSTICS = read("de/diagnostics.json");

    private German() {}

    static String text(String english) {
        return TEXTS.getOrDefault(english, english);
    }

    static String template(DiagnosticCode code) {
        return DIAGNOSTICS.getOrDefault(code.name(), code.template());
    }

    private static Map<String, String> merged(String... files) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String file : files) {
            texts.putAll(read(file));
        }
        return texts;
    }

    static Map<String, String> read(String file) {
        try {
            Map<String, String> texts = new LinkedHashMap<>();
            new JsonMapper()
                    .readTree(Resources.text("/report/" + file))
                    .properties()
                    .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
