package io.hotfleet.inventory.grid;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.workbook.Workbook;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Opens a source as a workbook or as text, according to its first bytes.
@NullMarked
public final class OpenSource {
    private static final int SIGNATURE_BYTES = 4;
    private static final String ZIP = "504b0304";
    private static final String COMPOUND_FILE = "d0cf11e0";

    private OpenSource() {}

    public static <T> T read(Source source, Function<Workbook, T> asWorkbook, Function<TextFile, T> asText) {
        try (InputStream opened = source.opener().open()) {
            PushbackInputStream content = new PushbackInputStream(whileWanted(opened, source), SIGNATURE_BYTES);
            byte[] first = content.readNBytes(SIGNATURE_BYTES);
            content.unread(first);
            String signature = HexFormat.of().formatHex(first);
            if (signature.equals(COMPOUND_FILE)) {
                throw new FleetInvalid(source.name() + ": is an Excel 97-2003 workbook or an encrypted one:"
                        + " save it as .xlsx without a password or sensitivity label, or as CSV");
            }
            if (signature.equals(ZIP)) {
                Workbook workbook = Workbook.open(source.name(), content);
                if (source.opener() instanceof KeptFile) {
                    // It is held in memory, and later readings open further sheets.
                    return asWorkbook.apply(workbook);
                }
                try (workbook) {
                    return asWorkbook.apply(workbook);
                }
            }
            try (TextFile file = TextFile.open(new Source(source.name(), () -> content))) {
                return asText.apply(file);
            }
        } catch (IOException e) {
            throw TextFile.unreadable(source.name(), e);
        }
    }

    private static InputStream whileWanted(InputStream opened, Source source) {
        return new FilterInputStream(opened) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                source.opener().requireWanted();
                return super.read(bytes, offset, length);
            }
        };
    }
}
