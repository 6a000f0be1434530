package io.hotfleet.inventory.table;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.fact.ControllerWords;
import io.hotfleet.inventory.merge.ControllerNames;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Cells such as "Domain Controller" in a column that is not read as roles. They count once the user has declared the
/// column to be remarks about partners.
@NullMarked
final class ControllerCells {

    /// Such a column describes another server than that of its row.
    private static final Pattern OF_OTHER_SERVER =
            HeadingWords.beginning("depend abhängig requir prerequi wait after before uses logon auth source target");

    private ControllerCells() {}

    /// @return whether any cell names a domain controller
    static boolean read(ColumnCells column, InventoryFile inventory) {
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

    /// About the first column that adds a domain controller to a table with several.
    static Optional<ColumnQuestion> question(List<ColumnCells> columns, InventoryFile inventory) {
        for (ColumnCells column : columns) {
            List<String> controllers = controllers(column);
            if (!controllers.isEmpty() && addsPartner(controllers, inventory)) {
                return Optional.of(column.question(
                        ColumnQuestion.Topic.PARTNERS,
                        column.examples(ControllerWords::nameController),
                        ColumnUse.PARTNER_NOTES.label(),
                        true));
            }
        }
        return Optional.empty();
    }

    /// A question about other partners also shows the controllers, because its answer decides about them too.
    static String addedTo(String example, ColumnCells column) {
        return controllers(column).isEmpty()
                ? example
                : example + "; " + column.examples(ControllerWords::nameController);
    }

    private static boolean addsPartner(List<String> controllers, InventoryFile inventory) {
        Set<String> all = new HashSet<>(inventory.statedControllers());
        if (!all.addAll(controllers)) {
            return false;
        }
        inventory.machineNames().filter(ControllerNames::suggestsController).forEach(all::add);
        return all.size() >= MachineGroup.MACHINES_MIN;
    }

    private static List<String> controllers(ColumnCells column) {
        if (column.isHeaded(OF_OTHER_SERVER)) {
            return List.of();
        }
        return column.values().stream()
                .filter(ControllerWords::nameController)
                .flatMap(cell -> column.machines(cell).stream())
                .toList();
    }
}
