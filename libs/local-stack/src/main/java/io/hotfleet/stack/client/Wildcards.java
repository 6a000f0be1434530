package io.hotfleet.stack.client;

import io.hotfleet.stack.Failure;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Expands `*` and `?` in file arguments, which neither cmd.exe nor PowerShell does for a program. `java.exe`
/// expands only those without quotation marks, and none that come through `hotfleet-ps.ps1`.
@NullMarked
public final class Wildcards {
    private static final Pattern WILDCARD = Pattern.compile("[*?]");
    private static final Pattern SEPARATOR = Pattern.compile("[/" + Pattern.quote(File.separator) + "]");

    private Wildcards() {}

    /// Whether an argument is meant as a file, even one that does not exist.
    public static boolean isFileArgument(String name) {
        return SEPARATOR.matcher(name).find() || WILDCARD.matcher(name).find() || exists(name);
    }

    /// The matching paths in the order of their names, or the argument itself if it is no pattern.
    /// As in a Unix shell, a wildcard does not match a leading dot.
    ///
    /// @throws Failure if a pattern matches nothing
    static List<String> expand(String name) {
        if (!WILDCARD.matcher(name).find() || exists(name)) {
            return List.of(name);
        }
        List<String> prefixes = List.of("");
        for (String part : SEPARATOR.split(name, -1)) {
            prefixes = prefixes.stream()
                    .flatMap(prefix -> matches(prefix, part).stream().map(match -> prefix + match + File.separator))
                    .toList();
        }
        List<String> found = prefixes.stream()
                .map(path -> path.substring(0, path.length() - 1))
                .filter(Wildcards::exists)
                .toList();
        if (found.isEmpty()) {
            throw Failure.badInput("no file matches " + name);
        }
        return found;
    }

    private static List<String> matches(String folder, String part) {
        if (!WILDCARD.matcher(part).find()) {
            return List.of(part);
        }
        List<String> names = new ArrayList<>();
        if (exists(folder) && Files.isDirectory(Path.of(folder))) {
            String glob = part.replaceAll("[\\[\\]{}\\\\]", "\\\\$0");
            try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(folder), glob)) {
                files.forEach(file -> names.add(file.getFileName().toString()));
            } catch (IOException e) {
                throw Failure.badInput(folder + " cannot be read: permission denied");
            }
        }
        names.removeIf(found -> found.startsWith(".") && !part.startsWith("."));
        names.sort(null);
        return names;
    }

    private static boolean exists(String name) {
        try {
            return Files.exists(Path.of(name));
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
