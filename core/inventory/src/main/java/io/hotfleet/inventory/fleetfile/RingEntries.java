package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.RingRules;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rings of a policy, and the section `order`.
@NullMarked
final class RingEntries {
    private static final List<String> RING_FIELDS = List.of(
            "name",
            "share",
            "soak",
            "machines",
            "roles",
            "perRole",
            "batch",
            "batchSoak",
            "window",
            "extraWindow",
            "assigned",
            "pilot");
    private static final List<String> ORDER_FIELDS = List.of("first", "then");
    private static final Pattern TEXT = Pattern.compile("[^\\p{Cc}]+");
    /// [RingRules] decides what a role is.
    private static final Pattern ROLE = Pattern.compile("(?s).+");
    private static final String NAMES = "a list of machines, clusters or patterns, such as [sql, \"app-*\"]";

    private RingEntries() {}

    static List<Policy.Ring> rings(Value value, InventoryFile inventory) {
        List<Value> items = value.list(Policy.RINGS_MAX, "a list of rings such as [{name: broad, share: 100%}]");
        if (items.isEmpty()) {
            throw value.place().invalid("is empty: list 1 to " + Policy.RINGS_MAX + " rings");
        }
        List<Policy.Ring> rings = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Value item : items) {
            Policy.Ring ring = ring(item.mapping(RING_FIELDS));
            if (!names.add(ring.name())) {
                throw item.place().invalid("\"" + ring.name() + "\" appears twice");
            }
            if (ring.assigned() != null && !item.mapping(RING_FIELDS).fields().containsKey("assigned")) {
                inventory.settings().awaitsMembers(ring.name());
            }
            rings.add(ring);
        }
        List<RingRules.Fault> faults = RingRules.check(rings);
        if (!faults.isEmpty()) {
            RingRules.Fault fault = faults.getFirst();
            throw fault.ring() < 0
                    ? value.place().invalid("do not cover the fleet: " + fault.detail())
                    : items.get(fault.ring())
                            .place()
                            .invalid(fault.field().replaceAll("Percent|Minutes", "") + " is not accepted: "
                                    + fault.detail());
        }
        return rings;
    }

    /// Null if no ring has the field.
    static @Nullable Map<String, String> windows(Value rings, String field, InventoryFile inventory) {
        Map<String, String> windows = new TreeMap<>();
        for (Value item : rings.list(Policy.RINGS_MAX, "a list of rings")) {
            Value.Mapping entry = item.mapping(RING_FIELDS);
            Value window = entry.fields().get(field);
            if (window != null) {
                windows.put(ring(entry).name(), WindowEntry.written(window, inventory));
            }
        }
        return windows.isEmpty() ? null : windows;
    }

    static List<Policy.Order> order(Value value) {
        return value.list(Policy.ORDERS_MAX, "a list such as [{first: [sql], then: [\"app-*\"]}]").stream()
                .map(item -> item.mapping(ORDER_FIELDS))
                .map(entry ->
                        new Policy.Order(names(entry.require("first", NAMES)), names(entry.require("then", NAMES))))
                .toList();
    }

    /// The `ring` of a server or cluster; null if it has none.
    static Value.@Nullable Scalar own(Value.Mapping entry) {
        return optional(
                entry,
                "ring",
                ring -> new Value.Scalar(ring.place(), ring.text(Names.SPELLING, "the name of a ring of the policy")));
    }

    private static Policy.Ring ring(Value.Mapping entry) {
        // Such a ring gets its machines from their own entries, which may be in another file.
        boolean bare = Stream.of("share", "machines", "roles", "perRole").noneMatch(entry.fields()::containsKey);
        return new Policy.Ring(
                entry.require("name", "a name such as canary").asWritten(Names.SPELLING, Names.ACCEPTED),
                Objects.requireNonNullElse(optional(entry, "share", Amounts::percent), 0.0),
                optional(entry, "soak", Amounts::minutes),
                optional(entry, "machines", RingEntries::names),
                optional(entry, "roles", roles -> items(roles, "a list of roles such as [erp]")
                        .map(role -> role.asWritten(ROLE, "a role such as erp"))
                        .toList()),
                entry.fields().containsKey("assigned")
                        ? optional(entry, "assigned", names -> items(names, "a list of machines")
                                .flatMap(name -> NameRange.names(name).stream())
                                .toList())
                        : bare ? List.of() : null,
                optional(entry, "perRole", count -> count.integer(1, Policy.PER_ROLE_MAX)),
                optional(entry, "batch", Amounts::percent),
                optional(entry, "batchSoak", Amounts::minutes),
                optional(entry, "pilot", RingEntries::isTrue));
    }

    private static boolean isTrue(Value value) {
        if (value instanceof Value.Scalar scalar && scalar.content() instanceof Boolean flag) {
            return flag;
        }
        throw value.notAccepted("true or false");
    }

    private static <T> @Nullable T optional(Value.Mapping entry, String field, Function<Value, T> reader) {
        Value value = entry.fields().get(field);
        return value == null ? null : reader.apply(value);
    }

    static List<String> names(Value value) {
        List<String> names = items(value, NAMES)
                .flatMap(item -> {
                    String text = item.text(TEXT, NamePatterns.ACCEPTED);
                    return text.contains("[") ? NameRange.names(item).stream() : Stream.of(text);
                })
                .limit(RingRules.ENTRIES_MAX + 1L)
                .toList();
        RingRules.checkNames(names).ifPresent(detail -> {
            throw value.place().invalid(detail);
        });
        return names;
    }

    /// A single entry needs no brackets.
    private static Stream<Value> items(Value value, String accepted) {
        return value instanceof Value.Scalar ? Stream.of(value) : value.list(RingRules.ENTRIES_MAX, accepted).stream();
    }
}
