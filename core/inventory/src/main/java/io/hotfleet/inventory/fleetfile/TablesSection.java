package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The section `tables`: how the tables beside a fleet file are read.
@NullMarked
final class TablesSection {
    private TablesSection() {}

    static TableChoices read(Value value, InventoryFile inventory) {
        Map<String, Value> fields = value.mapping(
                        List.of("columns", "leaveOut", "keep", "values", "rings", "proposals", "groups"))
                .fields();
        return new TableChoices(
                texts(fields, "columns", TableChoices.MAPPING, "COLUMN=HEADING, such as \"ring=Patch group\""),
                texts(fields, "leaveOut", TableChoices.ENTRY, TableChoices.ENTRY_ACCEPTED),
                texts(fields, "keep", TableChoices.ENTRY, TableChoices.ENTRY_ACCEPTED),
                texts(fields, "values", TableAnswers.VALUE_FORM, TableAnswers.VALUE_ACCEPTED),
                items(fields, "rings").map(item -> ring(item, inventory)).toList(),
                proposals(fields),
                new TableFindings(groups(fields), List.of(), List.of(), List.of()));
    }

    private static GroupAnswers proposals(Map<String, Value> fields) {
        Value section = fields.get("proposals");
        if (section == null) {
            return GroupAnswers.NONE;
        }
        Map<String, Value> lists =
                section.mapping(List.of("accepted", "declined")).fields();
        return new GroupAnswers(
                texts(lists, "accepted", GroupAnswers.NAME, GroupAnswers.NAME_ACCEPTED),
                texts(lists, "declined", GroupAnswers.NAME, GroupAnswers.NAME_ACCEPTED));
    }

    private static Map<String, List<String>> groups(Map<String, Value> fields) {
        Map<String, List<String>> groups = new TreeMap<>();
        items(fields, "groups")
                .map(item -> item.mapping(List.of("name", "machines")))
                .forEach(entry -> groups.put(
                        entry.require("name", "the name of a patch group").asWritten(Names.SPELLING, Names.ACCEPTED),
                        RingEntries.names(entry.require("machines", "a list of machines"))));
        return groups;
    }

    private static TableChoices.OtherRing ring(Value item, InventoryFile inventory) {
        Value.Mapping entry = item.mapping(List.of("group", "window", "ring"));
        Value group = entry.fields().get("group");
        Value window = entry.fields().get("window");
        return new TableChoices.OtherRing(
                group == null ? null : group.asWritten(Names.SPELLING, Names.ACCEPTED),
                window == null ? null : window(window, inventory),
                entry.require("ring", "the name of a ring").asWritten(Names.SPELLING, Names.ACCEPTED));
    }

    /// A live fleet remembers an entry even if its schedule is deleted, so a name need not be known.
    private static String window(Value window, InventoryFile inventory) {
        return window instanceof Value.Scalar scalar
                        && scalar.content() instanceof String text
                        && Window.NAME.matcher(text.strip()).matches()
                ? text
                : WindowEntry.written(window, inventory);
    }

    private static List<String> texts(Map<String, Value> fields, String field, Pattern pattern, String accepted) {
        return items(fields, field)
                .map(item -> item.asWritten(pattern, accepted))
                .toList();
    }

    private static Stream<Value> items(Map<String, Value> fields, String field) {
        Value list = fields.get(field);
        return list == null ? Stream.empty() : list.list(TableChoices.ENTRIES_MAX, "a list").stream();
    }
}
