package io.hotfleet.stack.server;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.Http;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The options of `hotfleet up` that are saved.
public enum ServerSetting {
    URL,
    TLS_CERT,
    TLS_KEY,
    TLS_PASSWORD_FILE,
    TLS_CA,
    BACKUP_EVERY,
    BACKUP_FOLDER,
    BACKUP_KEEP,
    BACKUP_KEY,
    IMPORT_EVERY;

    private static final Duration INTERVAL_MIN = Duration.ofMinutes(15);

    /// The option's name without its dashes.
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The setting without which this one has no effect.
    Optional<ServerSetting> parent() {
        return switch (this) {
            case URL, BACKUP_EVERY, BACKUP_FOLDER, BACKUP_KEEP, BACKUP_KEY, IMPORT_EVERY -> Optional.empty();
            case TLS_CERT -> Optional.of(URL);
            case TLS_KEY, TLS_PASSWORD_FILE, TLS_CA -> Optional.of(TLS_CERT);
        };
    }

    /// The value in the form in which it is saved. Symbolic links are kept, because renewal tools repoint them.
    String normalise(String value) {
        return switch (this) {
            case URL -> address(value);
            case TLS_CERT, TLS_KEY, TLS_PASSWORD_FILE, TLS_CA, BACKUP_FOLDER, BACKUP_KEY ->
                Path.of(require(!value.isBlank(), value, "a path"))
                        .toAbsolutePath()
                        .toString();
            case BACKUP_KEEP -> require(value.matches("[1-9]\\d{0,2}"), value, "a number from 1 to 999");
            case BACKUP_EVERY, IMPORT_EVERY ->
                require(
                        value.matches("\\d{1,4}[mhd]") && interval(value).compareTo(INTERVAL_MIN) >= 0,
                        value,
                        "at least 15 minutes, written like 30m, 6h or 1d");
        };
    }

    static Duration interval(String value) {
        return Duration.parse((value.endsWith("d") ? "P" : "PT") + value);
    }

    private String address(String value) {
        String expected = "an https address without a path, such as https://patch.contoso.example";
        String lower = value.toLowerCase(Locale.ROOT);
        require(lower.matches("https://[^/?#@%]+/?") && Http.isAddress(lower), value, expected);
        URI url = URI.create(lower);
        require(url.getPort() != 0 && url.getPort() <= 65_535, value, "an address with a port from 1 to 65535");
        require(!Set.of("0.0.0.0", "[::]").contains(url.getHost()), value, "the address that clients use");
        return lower.replaceFirst("\\.(?=:|/?$)", "").replaceFirst("(:443|:)?/?$", "");
    }

    private String require(boolean valid, String value, String expected) {
        if (!valid) {
            throw Failure.badInput("--%s must be %s, not '%s'".formatted(key(), expected, value));
        }
        return value;
    }
}
