package io.hotfleet.inventory.read;

import io.hotfleet.inventory.fact.ControllerWords;
import io.hotfleet.inventory.merge.ControllerNames;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Cells such as "Domain Controller" in a column that is not read as roles. They count once the user has declared the
/// column to be remarks about partners.
@NullMarked
public final class ControllerCells {

    private ControllerCells() {}

    /// @return whether any cell names a domain controller
    static boolean read(DistinctCells column, InventoryFile inventory) {
        List<String> controllers = controllers(column);
        if (controllers.isEmpty()) {
            return false;
        }
        inventory.columns().controllers(controllers);
        for (String cell : column.values()) {
            for (String machine : column.machines(cell)) {
                if (ControllerNames.suggestsController(machine) && !ControllerWords.fitController(cell)) {
                    inventory.columns().describedOtherwise(machine);
                }
            }
        }
        return true;
    }

    public static List<String> controllers(DistinctCells column) {

        return column.values().stream()
                .filter(ControllerWords::nameController)
                .flatMap(cell -> column.machines(cell).stream())
                .toList();
    }
}
