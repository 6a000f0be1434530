package io.hotfleet.inventory.grid;

import io.hotfleet.inventory.Source;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/// A file that is opened once, although a set-up reads it with one answer after another. Its tables are also parsed
/// only once.
public final class KeptFile implements Source.Opener {
    /// More than any reader accepts, so that the reader reports a file that is too large.
    private static final long BYTES_MAX = 513L << 20;

    private static final int CHUNK_BYTES = 1 << 16;

    private final Source.Opener original;
    private byte @Nullable [] packed;
    private @Nullable GridFile tables;

    private KeptFile(Source.Opener original) {
        this.original = original;
    }

    /// The same files, for repeated reading by one thread.
    public static List<Source> all(List<Source> files) {
        return files.stream()
                .map(file -> file.opener() instanceof KeptFile
                        ? file
                        : new Source(file.name(), new KeptFile(file.opener()), file.columns()))
                .toList();
    }

    @Override
    public InputStream open() throws IOException {
        if (packed == null) {
            packed = pack();
        }
        return new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(packed)));
    }

    private byte[] pack() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (InputStream in = original.open();
                OutputStream out = new FastCompression(bytes)) {
            byte[] chunk = new byte[CHUNK_BYTES];
            long total = 0;
            for (int length; total < BYTES_MAX && (length = in.read(chunk)) >= 0; total += length) {
                out.write(chunk, 0, length);
            }
        }
        return bytes.toByteArray();
    }

    @Override
    public void requireWanted() {
        original.requireWanted();
    }

    /// Empty until the file has been read, and if it is no table.
    Optional<GridFile> tables() {
        return Optional.ofNullable(tables);
    }

    void keep(GridFile parsed) {
        tables = parsed;
    }
}
