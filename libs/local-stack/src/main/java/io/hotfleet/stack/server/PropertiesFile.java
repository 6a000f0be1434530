package io.hotfleet.stack.server;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.OperatingSystem;
import io.hotfleet.stack.process.PrivateFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/// A private file in Java's format that the supervisor writes for the services.
public record PropertiesFile(Path path) {
    /// Empty if it is missing or damaged.
    public Optional<Map<String, String>> read() {
        try (InputStream in = Files.newInputStream(path)) {
            Properties stored = new Properties();
            stored.load(in);
            return Optional.of(
                    stored.stringPropertyNames().stream().collect(Collectors.toMap(name -> name, stored::getProperty)));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// A file that already has these values is left alone, so that a full disk does not prevent a start.
    public void write(Map<String, String> values) {
        if (read().equals(Optional.of(values))) {
            return;
        }
        try {
            Properties properties = new Properties();
            properties.putAll(values);
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            properties.store(content, "Written by Hotfleet; do not edit.");
            Path folder = Objects.requireNonNull(path.getParent());
            OperatingSystem.current().createPrivateFolder(folder);
            PrivateFile.giveToOwnerOfFolder(folder);
            PrivateFile.write(path, content.toByteArray());
        } catch (IOException e) {
            throw Failure.of("cannot write " + path, e);
        }
    }
}
