package io.hotfleet.inventory.grid;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Location;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.InflaterInputStream;

/// Rows in memory. They are compressed, because as objects they would need several times the size of their file.
final class StoredRows {
    private static final long CHARS_MAX = 512L << 20;

    private byte[] bytes = {};
    private int count;
    private long chars;

    private StoredRows() {}

    /// @param rows passes each row to its argument
    static StoredRows of(String file, Consumer<Consumer<Line>> rows) {
        StoredRows stored = new StoredRows();
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new FastCompression(packed)))) {
            rows.accept(line -> stored.write(file, line, out));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stored.bytes = packed.toByteArray();
        return stored;
    }

    private void write(String file, Line line, DataOutputStream out) {
        try {
            out.writeInt(line.number());
            out.writeBoolean(line.struck());
            out.writeShort(line.cells().size());
            for (String cell : line.cells()) {
                byte[] text = cell.getBytes(StandardCharsets.UTF_8);
                out.writeInt(text.length);
                out.write(text);
                chars += cell.length();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        count++;
        // The cells of a workbook can share one long text.
        if (chars > CHARS_MAX) {
            throw new Location(file, line.number(), "")
                    .invalid("the table has more than " + (CHARS_MAX >> 20) + " MiB of text");
        }
    }

    void forEach(Consumer<Line> rows) {
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes))))) {
            for (int row = 0; row < count; row++) {
                int number = in.readInt();
                boolean struck = in.readBoolean();
                String[] cells = new String[in.readUnsignedShort()];
                for (int index = 0; index < cells.length; index++) {
                    int length = in.readInt();
                    cells[index] = length == 0 ? "" : new String(in.readNBytes(length), StandardCharsets.UTF_8);
                }
                rows.accept(new Line(number, Arrays.asList(cells), struck));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
