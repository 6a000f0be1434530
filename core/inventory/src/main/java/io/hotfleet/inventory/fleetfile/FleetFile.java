package io.hotfleet.inventory.fleetfile;

import com.fasterxml.jackson.core.JsonToken;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.document.ValueReader;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.ReadOptions;
import io.hotfleet.inventory.merge.SizeLimit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Reads a fleet file off its stream: of the long lists only one item at a time is in memory.
public final class FleetFile {
    public static final List<String> SECTIONS = List.of(
            "fleet",
            "defaults",
            "clusters",
            "servers",
            "neverTogether",
            "failsTogether",
            "assumptions",
            "policy",
            "order",
            "events",
            "zone",
            "schedules",
            "tables",
            "scenario");
    static final int CLUSTERS_MAX = 500_000;
    static final int GROUPS_MAX = 100_000;
    static final int EVENTS_MAX = 100_000;

    private final FileErrors errors = new FileErrors();
    private final ValueReader reader;
    private final InventoryFile inventory;

    private FleetFile(TextFile file, ValueReader reader, ReadOptions options) {
        this.reader = reader;
        this.inventory = new InventoryFile(file.name(), InventoryFile.Kind.FLEET_FILE, options);
    }

    public static InventoryFile yaml(TextFile file, ReadOptions options) {
        try (ValueReader reader = ValueReader.yaml(file)) {
            return new FleetFile(file, reader, options).read();
        }
    }

    public static InventoryFile json(TextFile file, ReadOptions options) {
        try (ValueReader reader = ValueReader.json(file)) {
            return new FleetFile(file, reader, options).read();
        }
    }

    private InventoryFile read() {
        errors.collect(this::readSections);
        return inventory;
    }

    private void readSections() {
        if (reader.next() != JsonToken.START_OBJECT) {
            throw reader.current() == null
                    ? new Location(inventory.name(), 1, "").invalid("is empty")
                    : reader.place("").invalid("is not a fleet file, which has the sections " + sections());
        }
        Set<String> seen = new HashSet<>();
        while (reader.next() == JsonToken.FIELD_NAME) {
            String section = Headings.among(SECTIONS, reader.fieldName()).orElse(reader.fieldName());
            Location place = reader.place(section);
            if (!seen.add(section)) {
                errors.add(place.invalid("appears twice"));
            }
            reader.next();
            bind(section, place);
        }
        if (reader.next() != null) {
            throw reader.place("").invalid("starts a second YAML document: a file can describe only one fleet");
        }
    }

    private void bind(String section, Location place) {
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            if (setting.isOwnSection() && setting.key().equals(section)) {
                errors.read(reader.value(place), value -> PolicySection.read(setting, value, inventory));
                return;
            }
        }
        switch (section) {
            case "fleet" ->
                errors.read(
                        reader.value(place),
                        name -> inventory.settings().name(name.text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED)));
            case "defaults" -> errors.read(reader.value(place), value -> MachineEntry.defaults(value, inventory));
            case "clusters" ->
                each(place, CLUSTERS_MAX, "a list of clusters", cluster -> ClusterEntry.read(cluster, inventory));
            case "servers" ->
                each(
                        place,
                        SizeLimit.MACHINES_MAX,
                        "a list of servers",
                        server -> MachineEntry.server(server, inventory));
            case "neverTogether" ->
                each(
                        place,
                        GROUPS_MAX,
                        "a list such as [{name: dcs, machines: [dc-01, dc-02]}]",
                        group -> GroupEntry.read(group, inventory));
            case "assumptions" -> errors.read(reader.value(place), value -> AssumptionsSection.read(value, inventory));
            case "policy" -> PolicySection.read(reader.value(place), inventory, errors);
            case "failsTogether" ->
                each(
                        place,
                        FailureDomainEntry.ENTRIES_MAX,
                        FailureDomainEntry.ACCEPTED,
                        entry -> inventory.failureDomain(FailureDomainEntry.read(entry)));
            case "events" -> each(place, EVENTS_MAX, "a list of events", event -> EventEntry.read(event, inventory));
            case "scenario" ->
                errors.read(reader.value(place), value -> inventory.settings().scenario(ScenarioSection.read(value)));
            default -> {
                errors.add(place.invalid(
                        "is not a section; the sections are " + sections() + Value.suggestion(section, SECTIONS)));
                reader.value(place);
            }
        }
    }

    private void each(Location place, int itemsMax, String accepted, Consumer<Value> item) {
        if (reader.current() != JsonToken.START_ARRAY) {
            errors.add(reader.value(place).notAccepted(accepted));
            return;
        }
        int index = 0;
        while (reader.next() != JsonToken.END_ARRAY) {
            Location itemPlace = reader.place(place.path() + "[" + index + "]");
            if (++index > itemsMax) {
                throw itemPlace.invalid("exceeds the limit of " + itemsMax);
            }
            errors.read(reader.value(itemPlace), item);
        }
    }

    private static String sections() {
        return String.join(", ", SECTIONS);
    }
}
