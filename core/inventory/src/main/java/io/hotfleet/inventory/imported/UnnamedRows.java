package io.hotfleet.inventory.imported;

import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.windows.FileName;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the name of a file from becoming a machine when the file's rows have names.
///
/// A row without a name belongs to the machine that the file is named after, but only if no other row names another
/// machine. That is known at the end of the file, so such rows wait here.
@NullMarked
public final class UnnamedRows {
    private static final int WAITING_MAX = 20_000;

    private final @Nullable String machineOfFile;
    private final List<Row> waiting = new ArrayList<>();
    private boolean othersNamed;

    public UnnamedRows(String file) {
        this.machineOfFile = FileName.machine(file);
    }

    /// Whether the row has to wait.
    public boolean holds(Row row) {
        String machine = row.machineOr(
                row.text("CimSystemProperties", "ServerName"), "CsDNSHostName", "CsName", "CsCaption", "__SERVER");
        if (machine != null) {
            othersNamed |= machineOfFile == null || !HostName.mayBeOne(machine, machineOfFile);
            return false;
        }
        if (waiting.size() == WAITING_MAX) {
            throw row.place().invalid("is one of more than " + WAITING_MAX + " rows without a machine name");
        }
        waiting.add(row);
        return true;
    }

    public void release(Consumer<Row> accept, Consumer<Row> reject) {
        waiting.forEach(othersNamed ? reject : accept);
    }
}
