package io.hotfleet.inventory.grid;

import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/// Compresses what is kept in memory for a short time, where speed matters more than size.
final class FastCompression extends DeflaterOutputStream {
    FastCompression(OutputStream packed) {
        super(packed);
        def.setLevel(Deflater.BEST_SPEED);
    }
}
