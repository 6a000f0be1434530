package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Cells.Line;

/// Sees the rows that the reader does not leave out, to ask about their other columns. It does not change them.
public interface RowObserver {

    /// @param slot the row's patch group and window
    void row(String machine, Line line, GroupWindow slot);

    /// Follows [#row] if the row's cells could be read.
    void window(Line line, WindowColumns.Reading reading);

    /// Called once everything that the mapping says has been read.
    void finish();
}
