package io.hotfleet.stack.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.NullMarked;

/// Limits the size of logs. Older lines move to `NAME.log.previous`, and from there to `NAME.log.previous.2` and so on.
///
/// A start adds to `.previous` instead of replacing it, so a process that keeps crashing does not erase the history.
/// A running process's log is copied and truncated, like logrotate's `copytruncate`: a pipe through the supervisor
/// would block the services whenever the supervisor stalls.
@NullMarked
public final class LogFiles {
    static final long BYTES_MAX = 10L << 20;
    static final int ARCHIVES_MAX = 5;

    private LogFiles() {}

    /// Rotates the full logs of a folder. Their writers must have opened them for appending.
    public static synchronized void rotate(Path folder) throws IOException {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*.log")) {
            for (Path log : logs) {
                if (Files.size(log) >= BYTES_MAX) {
                    archive(log);
                }
            }
        }
    }

    /// Empties the log before its process starts, so that the reason for a failed start is not an earlier one.
    static synchronized void begin(Path log) throws IOException {
        try {
            if (Files.exists(log)) {
                archive(log);
            }
        } catch (IOException e) {
            // Renaming also works on a full disk, and for a file of another user.
            shift(log);
            Files.move(log, archived(log, 1));
        }
    }

    /// Lets this user append to the log.
    public static synchronized void resume(Path log) throws IOException {
        if (Files.exists(log) && !Files.isWritable(log)) {
            begin(log);
        }
    }

    private static void archive(Path log) throws IOException {
        Path previous = archived(log, 1);
        if (Files.exists(previous) && Files.size(previous) + Files.size(log) > BYTES_MAX) {
            shift(log);
        }
        try (FileChannel from = FileChannel.open(log, READ, WRITE);
                FileChannel to = FileChannel.open(previous, CREATE, APPEND)) {
            // Repeating until nothing is left also copies what was written meanwhile.
            for (long copied = 0; copied < from.size(); ) {
                copied += from.transferTo(copied, BYTES_MAX, to);
            }
            from.truncate(0);
        }
        PrivateFile.giveToOwnerOfFolder(previous);
    }

    private static void shift(Path log) throws IOException {
        for (int number = ARCHIVES_MAX - 1; number >= 1; number--) {
            if (Files.exists(archived(log, number))) {
                Files.move(archived(log, number), archived(log, number + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static Path archived(Path log, int number) {
        return log.resolveSibling(log.getFileName() + ".previous" + (number == 1 ? "" : "." + number));
    }
}
