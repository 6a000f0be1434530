package io.hotfleet.inventory.imported;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.imported.WindowsUpdateRow.Outcome;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.windows.FileName;
import io.hotfleet.inventory.windows.HotFixRows;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Reads the Windows Update history as a list of installed updates.
///
/// An update that was both installed and removed is listed without a date. The KB is then unknown if it depends on it.
@NullMarked
public final class UpdateHistoryRows {
    private record Installation(String machine, String kb) {}

    private final InventoryFile inventory;
    private final HotFixRows hotFixes;
    private final Set<String> machines = new HashSet<>();
    private final Map<Installation, Map<String, Value>> installed = new LinkedHashMap<>();
    private final Set<Installation> removed = new HashSet<>();

    public UpdateHistoryRows(InventoryFile inventory, HotFixRows hotFixes) {
        this.inventory = inventory;
        this.hotFixes = hotFixes;
    }

    public void row(Row row) {
        String machine = Objects.requireNonNullElseGet(
                row.machine(), () -> FileName.require(inventory.name(), "history", "machine"));
        if (!machines.contains(machine)) {
            inventory.imported(machine, false, FactSheet.of(Map.of(Fact.UPDATES, List.of())), row.place());
            machines.add(machine);
        }
        WindowsUpdateRow entry = WindowsUpdateRow.of(row);
        Installation installation = new Installation(machine, entry.kb());
        if (entry.kb().isEmpty() || HotFixRows.isOfOtherProduct(entry.title())) {
            inventory.tally().passedOver(InputText.UPDATES_OF_OTHER_PRODUCTS.of());
        } else if (entry.outcome() == Outcome.REMOVED) {
            removed.add(installation);
        } else if (entry.outcome() == Outcome.AWAITS_RESTART
                || (entry.outcome() == Outcome.INSTALLED
                        && entry.date().isEmpty()
                        && WindowsUpdateRow.hasStates(row.keys()))) {
            hotFixes.withoutDate(machine, entry.kb(), entry.outcome() == Outcome.INSTALLED, row.place());
        } else if (entry.outcome() == Outcome.INSTALLED) {
            Map<String, Value> fields = new HashMap<>();
            fields.put("CSName", new Value.Scalar(row.place(), machine));
            fields.put("HotFixID", new Value.Scalar(row.place(), entry.kb()));
            fields.put("InstalledOn", new Value.Scalar(row.place(), entry.date()));
            installed.putIfAbsent(installation, fields);
        } else {
            inventory.tally().passedOver(InputText.UPDATES_NOT_INSTALLED.of());
        }
    }

    public void finish() {
        installed.forEach((installation, fields) -> {
            if (removed.contains(installation)) {
                fields.remove("InstalledOn");
            }
            Value any = fields.values().iterator().next();
            hotFixes.row(new Row(new Value.Mapping(any.place(), fields)));
        });
    }
}
