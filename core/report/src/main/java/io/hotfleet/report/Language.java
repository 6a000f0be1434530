package io.hotfleet.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.function.Supplier;

/// The language of a report's words and numbers. As with gettext, the English text is the key of its translation.
public enum Language {
    EN(Locale.ENGLISH),
    DE(Locale.GERMAN);

    private static final ThreadLocal<Language> CHOSEN = ThreadLocal.withInitial(() -> EN);

    private final Locale locale;

    Language(Locale locale) {
        this.locale = locale;
    }

    /// What is rendered anywhere else is English.
    public String render(Supplier<String> report) {
        Language outer = CHOSEN.get();
        CHOSEN.set(this);
        try {
            return report.get();
        } finally {
            CHOSEN.set(outer);
        }
    }

    static Locale locale() {
        return CHOSEN.get().locale;
    }

    /// Translates. A text without a translation, such as the code of a newer service, stays as it is.
    static String tr(String english, Object... values) {
        String text = CHOSEN.get() == DE ? German.TEXTS.path(english).asText(english) : english;
        return values.length == 0 ? text : text.formatted(values);
    }

    /// Loaded on first use: English text needs no JSON parser.
    private static final class German {
        static final JsonNode TEXTS = german();
    }

    private static JsonNode german() {
        try (InputStream texts = Language.class.getResourceAsStream("/report/de.json")) {
            return JsonMapper.builder().build().readTree(texts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
