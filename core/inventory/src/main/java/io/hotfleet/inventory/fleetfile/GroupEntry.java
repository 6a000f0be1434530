package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MachineGroup.Kind;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.GroupRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An entry of `neverTogether`, or of a cluster's `availabilityGroups`.
@NullMarked
final class GroupEntry {
    private static final List<String> FIELDS = List.of(
            "name", "kind", "machines", GroupLimits.MAX_UNAVAILABLE, GroupLimits.MIN_AVAILABLE, GroupLimits.PROPOSED);
    private static final List<String> AVAILABILITY_GROUP_FIELDS = List.of("name", "replicas");
    private static final List<String> MEMBER_WORDS = List.of("machines", "members", "servers", "nodes", "replicas");
    private static final int AVAILABILITY_GROUPS_MAX = 1_000;
    /// SQL Server accepts any identifier, including one with spaces.
    private static final Pattern AVAILABILITY_GROUP = Pattern.compile("[^\\p{Cc}\\p{Cf}]{1,128}");

    private static final String AVAILABILITY_GROUP_ACCEPTED = "the name of the availability group, 1 to 128 characters";
    private static final String MACHINES_ACCEPTED = "a list of machines, such as [dc-01, dc-02]";

    private GroupEntry() {}

    static void read(Value value, InventoryFile inventory) {
        if (!(value instanceof Value.Mapping)) {
            throw value.notAccepted("a group such as {name: dcs, machines: [dc-01, dc-02]}");
        }
        Value.Mapping mapping =
                value.mapping(FIELDS, written -> MEMBER_WORDS.contains(Headings.key(written)) ? "machines" : null);
        String name = mapping.require("name", "a name such as domain-controllers")
                .text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED);
        Value kind = mapping.fields().get("kind");
        inventory.group(new GroupRecord(
                name,
                kind == null ? Kind.GENERAL : Kind.of(kind.choice(Kind.words())).orElseThrow(),
                null,
                members(mapping.require("machines", MACHINES_ACCEPTED)),
                new GroupLimits(
                        count(mapping.fields().get(GroupLimits.MAX_UNAVAILABLE)),
                        count(mapping.fields().get(GroupLimits.MIN_AVAILABLE)),
                        ClusterEntry.flag(mapping.fields().get(GroupLimits.PROPOSED))),
                value.place()));
    }

    private static @Nullable MemberCount count(@Nullable Value value) {
        if (value == null) {
            return null;
        }
        return MemberCount.parse(value instanceof Value.Scalar scalar ? scalar.content() : null)
                .orElseThrow(() -> value.notAccepted(GroupLimits.COUNT_ACCEPTED));
    }

    static void availabilityGroups(Value list, String cluster, InventoryFile inventory) {
        String accepted = "a list such as [sales, {name: hr, replicas: [sql-1, sql-2]}]";
        for (Value item : list.list(AVAILABILITY_GROUPS_MAX, accepted)) {
            Value name = item;
            Value replicas = null;
            if (item instanceof Value.Mapping) {
                Value.Mapping mapping = item.mapping(
                        AVAILABILITY_GROUP_FIELDS,
                        written -> MEMBER_WORDS.contains(Headings.key(written)) ? "replicas" : null);
                name = mapping.require("name", AVAILABILITY_GROUP_ACCEPTED);
                replicas = mapping.fields().get("replicas");
            }
            inventory.group(new GroupRecord(
                    name.text(AVAILABILITY_GROUP, AVAILABILITY_GROUP_ACCEPTED),
                    Kind.AVAILABILITY_GROUP,
                    cluster,
                    replicas == null ? List.of() : members(replicas),
                    item.place()));
        }
    }

    /// A list of names and ranges, or one range.
    static List<GroupRecord.Member> names(Value value, int limit) {
        List<Value> items = value instanceof Value.Scalar scalar && scalar.content() instanceof String
                ? List.of(value)
                : value.list(limit, MACHINES_ACCEPTED);
        List<GroupRecord.Member> members = new ArrayList<>();
        for (Value item : items) {
            NameRange.names(item).forEach(name -> members.add(new GroupRecord.Member(name, item.place())));
            if (members.size() > limit) {
                throw value.place().invalid("exceeds the limit of " + limit + " machines");
            }
        }
        return members;
    }

    private static List<GroupRecord.Member> members(Value value) {
        List<GroupRecord.Member> members = names(value, MachineGroup.MACHINES_MAX);
        if (members.isEmpty()) {
            throw value.place().invalid("is empty; a group needs at least " + MachineGroup.MACHINES_MIN + " machines");
        }
        return members;
    }
}
