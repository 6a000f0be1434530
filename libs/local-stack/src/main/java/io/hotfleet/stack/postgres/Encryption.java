package io.hotfleet.stack.postgres;

import io.hotfleet.stack.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How connections to a PostgreSQL server are encrypted: libpq's `sslmode` and `sslrootcert`.
@NullMarked
public record Encryption(String mode, @Nullable Path authority) {
    /// For the included server, which listens on loopback and has no certificate.
    public static final Encryption NONE = new Encryption("disable", null);

    public static final Encryption PREFERRED = new Encryption("prefer", null);

    private static final String MODE = "sslmode";
    private static final String AUTHORITY = "sslrootcert";
    private static final String MODE_VARIABLE = "HOTFLEET_DB_SSL_MODE";
    private static final String AUTHORITY_VARIABLE = "HOTFLEET_DB_SSL_ROOT_CERT";
    private static final List<String> MODES = List.of("disable", "prefer", "require", "verify-ca", "verify-full");

    /// From the parameters of a URL.
    static Encryption ofParameters(Map<String, String> parameters) {
        // The unknown name is not quoted: with a `?` in a password, it would be a part of that.
        if (!List.of(MODE, AUTHORITY).containsAll(parameters.keySet())) {
            throw Failure.badInput("%s has an unknown parameter; only %s and %s are supported"
                    .formatted(DatabaseAddress.VARIABLE, MODE, AUTHORITY));
        }
        return of(parameters, MODE, AUTHORITY);
    }

    /// From the variables that a service reads.
    public static Encryption ofEnvironment(Map<String, String> environment) {
        return of(environment, MODE_VARIABLE, AUTHORITY_VARIABLE);
    }

    private static Encryption of(Map<String, String> values, String modeName, String authorityName) {
        String mode = values.getOrDefault(modeName, PREFERRED.mode());
        String file = values.get(authorityName);
        if (!MODES.contains(mode)) {
            throw Failure.badInput(
                    "%s must be one of %s, not '%s'".formatted(modeName, String.join(", ", MODES), mode));
        }
        if (file == null) {
            if (mode.startsWith("verify-")) {
                throw Failure.badInput(
                        "%s=%s needs the authority's PEM file in %s".formatted(modeName, mode, authorityName));
            }
            return new Encryption(mode, null);
        }
        if (!mode.startsWith("verify-")) {
            throw Failure.badInput(
                    "%s takes effect only with %s=verify-full or verify-ca".formatted(authorityName, modeName));
        }
        Path authority = Path.of(file);
        if (!authority.isAbsolute() || !Files.isRegularFile(authority)) {
            throw Failure.badInput("%s must be the absolute path of a file, not '%s'".formatted(authorityName, file));
        }
        return new Encryption(mode, authority);
    }

    void addTo(Properties jdbc) {
        jdbc.putAll(named(MODE, AUTHORITY));
    }

    /// The same for a service.
    public Map<String, String> environment() {
        return named(MODE_VARIABLE, AUTHORITY_VARIABLE);
    }

    private Map<String, String> named(String modeName, String authorityName) {
        Map<String, String> values = new HashMap<>(Map.of(modeName, mode));
        if (authority != null) {
            values.put(authorityName, authority.toString());
        }
        return values;
    }
}
