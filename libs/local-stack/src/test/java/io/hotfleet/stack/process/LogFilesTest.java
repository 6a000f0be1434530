package io.hotfleet.stack.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
    @TempDir
    Path folder;

    @Test
    void fullLogIsRotatedUnderItsWriterAndTheOldestArchiveIsDropped() throws IOException {
        Path log = folder.resolve("a.log");
        try (OutputStream writer = new FileOutputStream(log.toFile(), true)) {
            for (int round = 0; round <= LogFiles.ARCHIVES_MAX; round++) {
                writer.write(new byte[(int) LogFiles.BYTES_MAX + round]);
                LogFiles.rotate(folder);
            }
            writer.write('x');
            LogFiles.rotate(folder);
        }

        assertThat(log).hasContent("x");
        assertThat(folder.resolve("a.log.previous")).hasSize(LogFiles.BYTES_MAX + LogFiles.ARCHIVES_MAX);
        assertThat(folder.resolve("a.log.previous.5")).hasSize(LogFiles.BYTES_MAX + 1);
        assertThat(folder.resolve("a.log.previous.6")).doesNotExist();
    }

    @Test
    void repeatedStartsKeepEarlierLines() throws IOException {
        Path log = folder.resolve("a.log");
        for (int start = 0; start < 9; start++) {
            LogFiles.begin(Files.writeString(log, String.valueOf(start)));
        }

        assertThat(log).isEmptyFile();
        assertThat(folder.resolve("a.log.previous")).hasContent("012345678");
    }
}
