package io.hotfleet.inventory;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.message.SetupText;

/// What was handed in and is none of the fleet, so that no answer about the fleet is one about it.
///
/// @param machine its name as it was told; the file's where nobody knows which machine a file or a row was to tell of
public record LeftOut(String machine, Diagnostic cause) {
    public String why() {
        return cause.message();
    }

    /// Whether a cell of its row has left it out, such as its state.
    public boolean isByCell() {
        return cause.messages().values().stream().anyMatch(reason -> reason.is(SetupText.CELL_LEFT_OUT));
    }
}
