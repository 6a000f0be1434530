package io.hotfleet.cli.azure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// A file of JSON lines, each with its `time`, that is only ever appended to.
public record Journal(Path file) {
    /// Returns when the entries are on the disk.
    void append(List<ObjectNode> entries) {
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        List<String> lines = entries.stream()
                .map(entry -> entry.objectNode().put("time", time).setAll(entry).toString())
                .toList();
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
        } catch (IOException e) {
            throw Failure.of("cannot write " + file, e);
        }
    }
}
