package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Cells.Line;
import java.util.function.BiConsumer;

/// All rows of a table that name a machine, for the few decisions that its first rows cannot settle.
@FunctionalInterface
interface NamedRows {
    void forEach(BiConsumer<String, Line> machineAndRow);
}
