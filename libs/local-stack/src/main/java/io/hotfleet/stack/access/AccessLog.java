package io.hotfleet.stack.access;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// Records who issued and revoked tokens in the server's shell, where no service is involved.
@NullMarked
public record AccessLog(Home home) {
    /// About 60,000 lines. A full file replaces the previous one.
    static final long BYTES_MAX = 10 << 20;

    /// The person behind `sudo -u hotfleet`, or else the user of this process.
    public static String shellUser() {
        return Objects.requireNonNullElse(System.getenv("SUDO_USER"), System.getProperty("user.name"));
    }

    void append(String event) {
        Path file = home.log("tokens");
        String line = Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + shellUser() + " " + event;
        try {
            PrivateFile.giveToOwnerOfFolder(Files.createDirectories(home.logs()));
            if (Files.exists(file) && Files.size(file) >= BYTES_MAX) {
                Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(
                    file,
                    line.replaceAll("\\p{Cc}", " ") + System.lineSeparator(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            PrivateFile.giveToOwnerOfFolder(file);
        } catch (IOException e) {
            throw Failure.of("cannot write to " + file, e);
        }
    }
}
