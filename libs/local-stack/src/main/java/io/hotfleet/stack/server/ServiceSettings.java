package io.hotfleet.stack.server;

import io.hotfleet.stack.Service;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The copy of `settings.properties` that the services read. Settings that only one of them may see are in files of
/// their own.
@NullMarked
public record ServiceSettings(Path file) {
    private static final List<Part> PARTS = List.of(
            // The other programs would warn that they do not know them.
            new Part("mail-", Service.PATCH, Pattern.compile("quarkus\\.mailer\\.")),
            // patch-service has settings below `hotfleet.licensing` too, and would refuse these as misspelt.
            new Part("licensing-", Service.LICENSING, Pattern.compile("hotfleet\\.licensing\\.(token|onboarding)\\.")));

    private record Part(String prefix, Service reader, Pattern names) {}

    public void write(Map<String, String> values) {
        Map<String, String> shared = new HashMap<>(values);
        for (Part part : PARTS) {
            Map<String, String> own = new HashMap<>(values);
            own.keySet().removeIf(part.names().asPredicate().negate());
            shared.keySet().removeAll(own.keySet());
            new PropertiesFile(file(part)).write(own);
        }
        new PropertiesFile(file).write(shared);
    }

    public List<Path> files() {
        return files(PARTS.stream()).toList();
    }

    /// The value of [ServerEnvironment#FILE_VARIABLE].
    public String locations(Service service) {
        return files(PARTS.stream().filter(part -> part.reader() == service))
                .map(ServerEnvironment::location)
                .collect(Collectors.joining(","));
    }

    private Stream<Path> files(Stream<Part> parts) {
        return Stream.concat(Stream.of(file), parts.map(this::file));
    }

    private Path file(Part part) {
        return file.resolveSibling(part.prefix() + file.getFileName());
    }
}
