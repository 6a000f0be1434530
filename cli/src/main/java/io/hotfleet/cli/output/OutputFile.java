package io.hotfleet.cli.output;

import io.hotfleet.report.section.Fold;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/// Where a report goes; looked at before anything is started.
///
/// @param path null for standard output
/// @param folded whether standard output gets a text only up to its [Fold]
public record OutputFile(String shown, Path path, boolean folded) {
    static OutputFile firstScreen() {
        return new OutputFile("-", null, true);
    }

    /// @param name of a file, or `-` for standard output
    /// @throws Failure if nothing can be written there
    public static OutputFile of(String name) {
        if (name.equals("-")) {
            return new OutputFile(name, null, false);
        }
        Path path = Path.of(name).toAbsolutePath();
        if (Files.isDirectory(path)) {
            throw Failure.badInput(name + " is a folder, not a file");
        }
        if (!Files.isDirectory(path.getParent()) || !Files.isWritable(path.getParent())) {
            throw Failure.badInput("%s cannot be written: %s does not exist or is not a writable folder"
                    .formatted(name, path.getParent()));
        }
        return new OutputFile(name, path, false);
    }

    public boolean standardOutput() {
        return path == null;
    }

    boolean replaces(Path other) {
        try {
            return !standardOutput() && Files.isRegularFile(path) && Files.isSameFile(path, other);
        } catch (IOException e) {
            throw Failure.of("cannot compare " + shown + " with " + other, e);
        }
    }

    /// Writes the bytes as they are; a file is there whole or not at all.
    public void write(InputStream content) {
        try (content) {
            if (standardOutput()) {
                if (folded) {
                    System.out.writeBytes(Fold.firstScreen(new String(content.readAllBytes(), StandardCharsets.UTF_8))
                            .getBytes(StandardCharsets.UTF_8));
                } else {
                    content.transferTo(System.out);
                }
                System.out.flush();
                return;
            }
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                // a device or a pipe cannot be replaced
                Files.write(path, content.readAllBytes());
                return;
            }
            Path fresh = Files.createTempFile(path.getParent(), ".hotfleet", ".new");
            // Ctrl-C ends the process without running the finally block.
            fresh.toFile().deleteOnExit();
            try {
                try (OutputStream out = Files.newOutputStream(fresh, StandardOpenOption.WRITE)) {
                    content.transferTo(out);
                }
                if (OperatingSystem.current() != OperatingSystem.WINDOWS) {
                    Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-r--r--"));
                }
                Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException e) {
            throw Failure.of("cannot write " + shown, e);
        }
    }
}
