package io.hotfleet.inventory.fleetfile;

import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.FailureDomainRecord;
import io.hotfleet.inventory.merge.GroupRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An entry of `failsTogether`.
@NullMarked
final class FailureDomainEntry {
    static final int ENTRIES_MAX = 10_000;
    static final String ACCEPTED = "a list such as [{name: rack-1, machines: [sql-1, dc-01]}]";

    private static final List<String> FIELDS = List.of("name", "machines", "witnesses", "host");
    private static final int NAMES_MAX = 100_000;

    private FailureDomainEntry() {}

    static FailureDomainRecord read(Value value) {
        Value.Mapping entry = value.mapping(FIELDS);
        String name =
                entry.require("name", "a name such as rack-1").text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED);
        List<GroupRecord.Member> machines = names(entry.fields().get("machines"));
        List<GroupRecord.Member> witnesses = names(entry.fields().get("witnesses"));
        if (machines.isEmpty() && witnesses.isEmpty()) {
            throw value.place().invalid("has no members; list them under machines, or clusters under witnesses");
        }
        Value host = entry.fields().get("host");
        return new FailureDomainRecord(
                name,
                machines,
                witnesses,
                host == null
                        ? null
                        : new GroupRecord.Member(
                                host.text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED), host.place()),
                value.place());
    }

    private static List<GroupRecord.Member> names(@Nullable Value list) {
        return list == null ? List.of() : GroupEntry.names(list, NAMES_MAX);
    }
}
