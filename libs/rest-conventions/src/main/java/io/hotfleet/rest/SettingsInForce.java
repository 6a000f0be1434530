package io.hotfleet.rest;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/// The settings `hotfleet.*` that have a value in this process, in order of key.
///
/// A value is shown only where its key or its form says that it is harmless: a secret that somebody adds is withheld
/// without anybody having thought of it. Of a URL, scheme, host and port are shown.
public record SettingsInForce(List<SettingInForce> settings) {
    private static final Pattern SECRET_KEY = Pattern.compile("password|secret|credential|(token|key|pin)$");
    private static final Pattern HARMLESS_KEY = Pattern.compile(
            "[.-](accounts|audience|by|deployment|file|fleets|folder|hosts?|identity|instance|kubernetes"
                    + "|names?|namespace|pod|polls|reports|roles|standbys|user)$");
    private static final Pattern QUANTITY =
            Pattern.compile("(?i)true|false|[0-9.]{1,12}(ms|[smhdkg])?|P[0-9.DTHMS]{2,12}");
    private static final Pattern URL = Pattern.compile("([a-z:]+://[\\w.-]+(?::\\d+)?)([/?][^@]*)?");

    /// That of a file in `config/`; environment and system properties rank higher, what is packaged lower.
    static final int OUTSIDE_ORDINAL_MIN = 260;

    /// @param value null where it is withheld
    /// @param overridden whether it was set from outside the build
    public record SettingInForce(String key, String value, boolean overridden) {}

    public static SettingsInForce of(Config config) {
        return new SettingsInForce(StreamSupport.stream(
                        config.getPropertyNames().spliterator(), false)
                .filter(key -> key.startsWith("hotfleet.") && !key.contains("*"))
                .distinct()
                .sorted()
                .map(config::getConfigValue)
                .filter(found -> found.getValue() != null && !found.getValue().isEmpty())
                .map(SettingsInForce::of)
                .toList());
    }

    /// Null for a value that is withheld.
    static String shown(String key, String value) {
        if (SECRET_KEY.matcher(key).find()) {
            return null;
        }
        if (value.contains("://")) {
            Matcher url = URL.matcher(value);
            return url.matches() ? url.group(1) + (url.group(2) == null ? "" : "/…") : null;
        }
        return HARMLESS_KEY.matcher(key).find() || QUANTITY.matcher(value).matches() ? value : null;
    }

    private static SettingInForce of(ConfigValue found) {
        return new SettingInForce(
                found.getName(),
                shown(found.getName(), found.getValue()),
                found.getSourceOrdinal() >= OUTSIDE_ORDINAL_MIN);
    }
}
