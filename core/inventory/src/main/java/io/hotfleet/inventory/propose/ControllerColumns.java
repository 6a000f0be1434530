package io.hotfleet.inventory.propose;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.fact.ControllerWords;
import io.hotfleet.inventory.merge.ControllerNames;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.read.ControllerCells;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Asks about an unread column whose cells call servers domain controllers.
final class ControllerColumns {
    /// Such a column describes another server than that of its row.
    private static final Pattern OF_OTHER_SERVER =
            HeadingWords.beginning("depend abhängig requir prerequi wait after before uses logon auth source target");

    private ControllerColumns() {}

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

    static boolean isOfOtherServer(String heading) {
        return OF_OTHER_SERVER
                .matcher(HeadingWords.of(ColumnCells.shortened(heading)))
                .find();
    }

    private static List<String> controllers(ColumnCells column) {
        return column.isHeaded(OF_OTHER_SERVER) ? List.of() : ControllerCells.controllers(column);
    }
}
