package io.hotfleet.console.page;

import io.hotfleet.api.SharedTexts;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import io.quarkus.runtime.annotations.RegisterResources;
import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/// The console's words, from `texts.properties`, the files `texts-*.properties` and their German copies.
///
/// `{t:name}` is a text, `{t:name(value)}` one with a value in it, `{word:kind(value)}` what a value is called.
@RegisterResources(globs = "texts*")
public final class Texts {
    private static final Map<Locale, Properties> TEXTS =
            Map.of(Locale.ENGLISH, read(Locale.ENGLISH), Locale.GERMAN, read(Locale.GERMAN));

    private Texts() {}

    static Properties read(Locale locale) {
        Properties texts = SharedTexts.with(Texts.class, "texts-chores", locale);
        texts.putAll(SharedTexts.with(Texts.class, "texts-decision", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts-setup", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts-warnings", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts-services", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts-first-server", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts-month", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts-audit", locale));
        texts.putAll(SharedTexts.with(Texts.class, "texts", locale));
        return texts;
    }

    @TemplateExtension(namespace = "t", matchName = TemplateExtension.ANY)
    static String text(String name, @TemplateAttribute("locale") Object locale) {
        return Objects.requireNonNull(TEXTS.get(locale).getProperty(name), name);
    }

    @TemplateExtension(namespace = "t", matchName = TemplateExtension.ANY)
    static String text(String name, Object value, @TemplateAttribute("locale") Object locale) {
        return filled(name, locale, value);
    }

    @TemplateExtension(namespace = "t", matchName = TemplateExtension.ANY)
    static String text(String name, Object value, Object other, @TemplateAttribute("locale") Object locale) {
        return filled(name, locale, value, other);
    }

    /// A value that a newer service has added is shown as the service writes it.
    @TemplateExtension(namespace = "word", matchName = TemplateExtension.ANY)
    static String word(String kind, Object value, @TemplateAttribute("locale") Object locale) {
        return TEXTS.get(locale).getProperty(kind + "." + value, String.valueOf(value));
    }

    @TemplateExtension(namespace = "word", matchName = TemplateExtension.ANY)
    static String word(String kind, Object value, Object argument, @TemplateAttribute("locale") Object locale) {
        return filled(
                kind + "." + value,
                locale,
                argument instanceof List<?> several ? several.toArray() : new Object[] {argument});
    }

    /// `{#if known:kind(value)}`: whether `{word:kind(value)}` has a text.
    @TemplateExtension(namespace = "known", matchName = TemplateExtension.ANY)
    public static boolean known(String kind, Object value) {
        return TEXTS.get(Locale.ENGLISH).containsKey(kind + "." + value);
    }

    private static String filled(String name, Object locale, Object... values) {
        return new MessageFormat(text(name, locale), (Locale) locale).format(values);
    }
}
