package io.hotfleet.inventory.grid;

import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.Cells.Line;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows of a CSV file, a text table or a worksheet. Only the first ones are held in memory. The others are parsed
/// once, as they are needed, unless the grid is [loaded][#load] to be read repeatedly.
public final class Grid implements AutoCloseable {
    /// The header must be among this many rows.
    public static final int HEAD_ROWS = 50;

    private static final int ROWS_BETWEEN_CHECKS = 256;

    private final Source source;
    private final Cells cells;
    private final boolean kept;
    private final List<Line> head = new ArrayList<>();
    private @Nullable StoredRows stored;
    private boolean streamed;

    Grid(Source source, Cells cells) {
        this.source = source;
        this.cells = cells;
        this.kept = source.opener() instanceof KeptFile;
        for (Line line; head.size() < HEAD_ROWS && (line = nextLine()) != null; ) {
            head.add(line);
        }
    }

    /// The first rows that are not blank.
    public List<Line> head() {
        return Collections.unmodifiableList(head);
    }

    /// Whether a stray separator in a value moves the following cells to other columns.
    public boolean canShift() {
        return cells.canShift();
    }

    /// Keeps the rows after the head, so that they can be read more than once.
    public void load() {
        if (stored == null) {
            stored = StoredRows.of(source.name(), this::stream);
        }
    }

    /// The rows after the head.
    public void eachLaterRow(Consumer<Line> rows) {
        if (kept) {
            load();
        }
        if (stored == null) {
            stream(rows);
        } else {
            stored.forEach(checked(rows));
        }
    }

    private void stream(Consumer<Line> rows) {
        if (streamed) {
            throw new IllegalStateException("The rows of " + source.name() + " were not loaded");
        }
        streamed = true;
        Consumer<Line> checked = checked(rows);
        for (Line line; head.size() == HEAD_ROWS && (line = nextLine()) != null; ) {
            checked.accept(line);
        }
    }

    private Consumer<Line> checked(Consumer<Line> rows) {
        AtomicInteger count = new AtomicInteger();
        return line -> {
            if (count.getAndIncrement() % ROWS_BETWEEN_CHECKS == 0) {
                source.opener().requireWanted();
            }
            rows.accept(line);
        };
    }

    /// Skips what Export-Csv and Excel write for their own use.
    private @Nullable Line nextLine() {
        Line line = cells.next();
        while (line != null
                && (line.cell(0).startsWith("#TYPE ") || line.cell(0).regionMatches(true, 0, "sep=", 0, 4))) {
            line = cells.next();
        }
        return line;
    }

    /// The grid of a [KeptFile] stays open for the next reading.
    @Override
    public void close() {
        if (!kept) {
            cells.close();
        }
    }

    /// Whether the rows are the objects of a JSON list.
    public boolean isOfObjects() {
        return cells instanceof JsonCells;
    }
}
