package io.hotfleet.console.overview;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterResources;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The files of the manual that the build has copied into the console.
///
/// A file's name is its path below `docs`. A file that the manual links to elsewhere in the checkout is named
/// `source/PATH`; the pom lists those.
@NullMarked
@RegisterResources(
        globs = {
            "manual/*",
            "manual/*/*",
            "manual/*/*/*",
            "manual/*/*/*/*",
            "manual/*/*/*/*/*",
            "org/commonmark/internal/util/entities.txt"
        })
final class ManualFiles {
    private static final Pattern NAME = Pattern.compile("([\\w-]+/){0,4}[\\w-]+\\.\\w+");
    private static final String DOCS = "docs/";
    private static final String SOURCE = "source/";

    private ManualFiles() {}

    static Optional<byte[]> read(String file) {
        try (InputStream stream =
                NAME.matcher(file).matches() ? ManualFiles.class.getResourceAsStream("/manual/" + file) : null) {
            return stream == null ? Optional.empty() : Optional.of(stream.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A file that is not Markdown, such as the Helm values, becomes a page with one code block.
    static Optional<String> markdown(String file) {
        return read(file)
                .map(bytes -> new String(bytes, UTF_8))
                .map(text -> file.endsWith(".md")
                        ? text
                        : "# " + checkoutPath(file) + "\n\n```\n" + text.stripTrailing() + "\n```\n");
    }

    /// The name of the file that a relative link on a page leads to, whether or not the console has it.
    static String target(String page, URI link) {
        String path = URI.create(checkoutPath(page)).resolve(link).getPath();
        return path.startsWith(DOCS) ? path.substring(DOCS.length()) : SOURCE + path;
    }

    static String checkoutPath(String file) {
        return file.startsWith(SOURCE) ? file.substring(SOURCE.length()) : DOCS + file;
    }
}
