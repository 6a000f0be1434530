package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.PatchLevel;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactNames;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.merge.ApplicationRecord;
import io.hotfleet.inventory.merge.GroupRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.PlacementRecord;
import io.hotfleet.inventory.merge.SizeLimit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A machine, or a range of them: its bare name, or its name with facts.
final class MachineEntry {
    private static final List<String> DEFAULTS_FIELDS = fields("window", "hotpatching");
    private static final List<String> SERVER_FIELDS =
            fields("name", "window", "ring", "runsOn", "migrates", "site", "rack", "application", "needs");
    private static final List<String> NODE_FIELDS =
            fields("name", "nodeWeight", "runsOn", "migrates", "site", "rack", "application", "needs");

    private MachineEntry() {}

    static List<String> fields(String... more) {
        List<String> fields = new ArrayList<>(List.of(more));
        fields.addAll(FactValues.KEYS);
        return List.copyOf(fields);
    }

    /// The field that a heading of a table stands for; null if it is none.
    static String synonym(String written) {
        String key = Headings.key(written);
        if (Headings.MACHINE.contains(key)) {
            return "name";
        }
        return key.equals("wartungsfenster") || key.equals("maintenancewindow") ? "window" : FactNames.field(written);
    }

    static void defaults(Value value, InventoryFile inventory) {
        Value.Mapping mapping = value.mapping(DEFAULTS_FIELDS, MachineEntry::synonym);
        inventory.settings().defaults(facts(mapping), window(mapping, inventory), hotpatching(mapping));
    }

    private static HotpatchAnswer hotpatching(Value.Mapping mapping) {
        Value value = mapping.fields().get("hotpatching");
        if (value == null) {
            return null;
        }
        String word = value.text(Pattern.compile("enabled|disabled"), "enabled or disabled");
        return word.equals(HotpatchAnswer.YES.word()) ? HotpatchAnswer.YES : HotpatchAnswer.NO;
    }

    static void server(Value value, InventoryFile inventory) {
        if (!(value instanceof Value.Mapping)) {
            for (String name : NameRange.names(value)) {
                inventory.machine(
                        name, FactSheet.EMPTY, null, null, value.place().line());
            }
            return;
        }
        Value.Mapping mapping = value.mapping(SERVER_FIELDS, MachineEntry::synonym);
        FactSheet facts = facts(mapping);
        Window window = window(mapping, inventory);
        Value.Scalar ring = RingEntries.own(mapping);
        List<String> names = names(mapping);
        placements(mapping, names, inventory);
        application(mapping, names, /* ofCluster= */ false, inventory);
        for (String name : names) {
            inventory.machine(name, facts, null, window, value.place().line());
            inventory.settings().ring(name, ring);
        }
    }

    /// A node or a range of nodes of a cluster; how many it was.
    ///
    /// @param withoutVote receives the nodes whose `nodeWeight` is 0
    static int node(
            Value value, String cluster, FactSheet groupFacts, InventoryFile inventory, List<String> withoutVote) {
        List<String> names;
        FactSheet facts = groupFacts;
        if (value instanceof Value.Mapping) {
            Value.Mapping mapping = value.mapping(NODE_FIELDS, MachineEntry::synonym);
            names = names(mapping);
            facts = facts(mapping).over(groupFacts);
            placements(mapping, names, inventory);
            application(mapping, names, /* ofCluster= */ false, inventory);
            Value weight = mapping.fields().get("nodeWeight");
            if (weight != null) {
                inventory.statesVotes(cluster);
                withoutVote.addAll(weight.integer(0, 1) == 0 ? names : List.of());
            }
        } else {
            names = NameRange.names(value);
        }
        for (String name : names) {
            inventory.machine(name, facts, cluster, null, value.place().line());
        }
        return names.size();
    }

    private static void placements(Value.Mapping mapping, List<String> names, InventoryFile inventory) {
        Value host = mapping.fields().get(Placement.Kind.RUNS_ON.field());
        Value migrates = mapping.fields().get("migrates");
        if (host != null) {
            inventory.placement(new PlacementRecord(
                    Placement.Kind.RUNS_ON,
                    host.text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED),
                    names,
                    ClusterEntry.flag(migrates),
                    true,
                    host.place()));
        } else if (migrates != null) {
            throw migrates.place().invalid("needs runsOn beside it, with the node on which the server runs");
        }
        for (Placement.Kind kind : List.of(Placement.Kind.SITE, Placement.Kind.RACK)) {
            Value name = mapping.fields().get(kind.field());
            if (name != null) {
                inventory.placement(new PlacementRecord(kind, label(name), names, null, true, name.place()));
            }
        }
    }

    static void application(Value.Mapping mapping, List<String> names, boolean ofCluster, InventoryFile inventory) {
        Value application = mapping.fields().get(ApplicationEntry.APPLICATION);
        if (application != null) {
            inventory.application(
                    new ApplicationRecord(names, ofCluster, label(application), null, application.place()));
        }
        Value needs = mapping.fields().get(ApplicationEntry.NEEDS);
        if (needs != null) {
            List<String> needed = GroupEntry.names(needs, ApplicationEntry.NEEDS_MAX).stream()
                    .map(GroupRecord.Member::name)
                    .toList();
            inventory.application(new ApplicationRecord(names, ofCluster, null, needed, needs.place()));
        }
    }

    static String label(Value value) {
        return value instanceof Value.Scalar scalar && scalar.content() instanceof Number number
                ? number.toString()
                : value.asWritten(Names.SPELLING, Names.ACCEPTED);
    }

    static FactSheet facts(Value.Mapping mapping) {
        Map<Fact, Object> facts = new EnumMap<>(Fact.class);
        mapping.fields().forEach((key, value) -> {
            Fact fact = Fact.named(key);
            if (fact != null) {
                facts.put(fact, fact == Fact.KB ? kb(value) : FactValues.read(fact, value));
            }
        });
        // "Windows Server 2025 Standard" names the edition too.
        if (mapping.fields().get(Fact.PRODUCT.json()) instanceof Value.Scalar product
                && SystemName.of(String.valueOf(product.content())) instanceof SystemName.Supported named
                && !Fact.PRODUCT.accepted().contains(product.content())) {
            named.facts().forEach(facts::putIfAbsent);
        }
        return facts.isEmpty() ? FactSheet.EMPTY : FactSheet.of(facts);
    }

    private static Object kb(Value value) {
        String written = value instanceof Value.Scalar scalar ? Headings.key(String.valueOf(scalar.content())) : "";
        for (PatchLevel level : PatchLevel.values()) {
            if (Headings.key(level.word()).equals(written)) {
                return level.word();
            }
        }
        try {
            return FactValues.read(Fact.KB, value);
        } catch (FleetInvalid notAKb) {
            throw value.notAccepted("a KB number such as KB5048794, unknown, up-to-date, one-month-behind");
        }
    }

    private static List<String> names(Value.Mapping mapping) {
        Value name = mapping.require("name", "a name such as web-01, or a range such as web-[01-20]");
        return name instanceof Value.Sequence list
                ? list.list(SizeLimit.MACHINES_MAX, "names").stream()
                        .map(item -> item.text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED))
                        .toList()
                : NameRange.names(name);
    }

    private static Window window(Value.Mapping mapping, InventoryFile inventory) {
        Value window = mapping.fields().get("window");
        return window == null ? null : WindowEntry.read(window, inventory);
    }
}
