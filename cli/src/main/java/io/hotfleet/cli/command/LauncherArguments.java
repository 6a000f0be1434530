package io.hotfleet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;

/// Restores the arguments that `hotfleet-ps.ps1` has packed into one. Each of them ends with a null character.
@NullMarked
final class LauncherArguments {
    private static final String PREFIX = "base64-arguments:";

    private LauncherArguments() {}

    /// Returns any other arguments unchanged. A damaged one is therefore refused as an unknown command.
    static String[] decode(String... arguments) {
        if (arguments.length != 1 || !arguments[0].startsWith(PREFIX)) {
            return arguments;
        }
        try {
            byte[] text = Base64.getDecoder().decode(arguments[0].substring(PREFIX.length()));
            String[] parts = new String(text, UTF_8).split("\0", -1);
            return parts[parts.length - 1].isEmpty() ? Arrays.copyOf(parts, parts.length - 1) : arguments;
        } catch (IllegalArgumentException e) {
            return arguments;
        }
    }
}
