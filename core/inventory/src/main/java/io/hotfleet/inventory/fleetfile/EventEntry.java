package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.merge.EventRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Something that happens to one machine, or to a cluster's witness.
final class EventEntry {
    private static final List<String> FIELDS = List.of(
            "at",
            "from",
            "to",
            "machine",
            "install",
            "upgrade",
            "offline",
            "shutdown",
            "set",
            "cluster",
            "witness",
            "fault",
            "value",
            "step",
            "restart",
            "whenRestarting",
            "whenInstalling",
            "for",
            "failsTogether");
    private static final int LENGTH_SECONDS_MAX = 730 * 86_400;
    private static final List<String> CHANGEABLE = FactValues.KEYS.stream()
            .filter(Predicate.not(List.of("product", "kb", "roles", "architecture", "build")::contains))
            .toList();
    private static final Pattern WORD = Pattern.compile("[A-Za-z _-]{1,40}");
    private static final int VALUE_MAX = 1_000_000_000;
    private static final Pattern MOMENT =
            Pattern.compile("20[0-9]{2}-[0-9]{2}-[0-9]{2}" + "(T[0-9]{2}:[0-9]{2}(:00)?(Z|[+-][0-9]{2}:[0-9]{2}))?");
    private static final String MOMENT_ACCEPTED =
            "a date such as 2025-10-24 (00:00 UTC), or a time such as 2025-10-24T18:30Z";
    /// The versions that a client can take, each with the day on which it came out.
    private static final Map<String, LocalDate> VERSIONS =
            new TreeMap<>(Map.of("25H2", LocalDate.of(2025, 9, 30), "26H2", LocalDate.of(2026, 9, 29)));
    private static final String FORMS =
            "at with install, upgrade or set, from and to with offline: true or shutdown: true, or from, to and cluster with witness: offline;"
                    + " a scenario also has fault and restart: true, and whenInstalling or whenRestarting in place of at or from; for can replace to";

    private EventEntry() {}

    static void read(Value value, InventoryFile inventory) {
        Value.Mapping event = value.mapping(FIELDS);
        Map<String, Value> fields = event.fields();
        boolean witness = fields.containsKey("witness") || fields.containsKey("cluster");
        boolean domain = fields.containsKey("failsTogether");
        String target =
                domain ? name(event, "failsTogether", "rack or site") : name(event, witness ? "cluster" : "machine");
        FileEvent.Action action = witness ? witnessOffline(event) : action(event);
        if (domain && !action.equals(new FileEvent.Offline(false))) {
            throw event.place().invalid("names an entry of failsTogether, which only offline: true can do");
        }
        boolean hasEnd = fields.containsKey("to") || fields.containsKey("for");
        boolean lasts = action instanceof FileEvent.Offline
                || witness
                || (action instanceof FileEvent.Fault && (fields.containsKey("from") || hasEnd));
        boolean triggered = fields.containsKey("whenRestarting") || fields.containsKey("whenInstalling");
        boolean ends = lasts && (!triggered || hasEnd);
        // One field each for the start, the target and the action, and those that may follow
        long details = action instanceof FileEvent.Fault
                ? Stream.of("value", "step").filter(fields::containsKey).count()
                : 0;
        if (fields.size() > 3 + (ends ? 1 : 0) + details) {
            throw event.place().invalid("has too many fields: use " + FORMS);
        }

        Duration length = fields.containsKey("for") ? length(fields.get("for")) : null;
        FileEvent.Start start =
                triggered ? trigger(event, length) : new FileEvent.At(moment(event, lasts ? "from" : "at"));
        Instant to = ends && length == null ? moment(event, "to") : null;
        if (length != null && start instanceof FileEvent.At(Instant begins)) {
            to = begins.plus(length);
        }
        if (to != null && start instanceof FileEvent.At(Instant from) && !from.isBefore(to)) {
            throw fields.get("to").notAccepted("a time later than from");
        }
        inventory.event(new EventRecord(
                value.place(),
                new FileEvent(
                        value.place().fileAndLine(),
                        start,
                        to,
                        target,
                        domain ? new FileEvent.DomainOffline() : action)));
        if (action instanceof FileEvent.Upgrade(String version) && start instanceof FileEvent.At(Instant at)) {
            LocalDate released = VERSIONS.get(version);
            if (at.isBefore(released.atStartOfDay(ZoneOffset.UTC).toInstant())) {
                inventory.note(Diagnostic.of(DiagnosticCode.UPGRADE_BEFORE_RELEASE, version, at, released)
                        .about(target)
                        .at(inventory.name(), value.place().line()));
            }
        }
    }

    private static FileEvent.When trigger(Value.Mapping event, Duration length) {
        return event.fields().containsKey("whenRestarting")
                ? new FileEvent.When(FileEvent.Phase.RESTARTING, name(event, "whenRestarting", "machine"), length)
                : new FileEvent.When(FileEvent.Phase.INSTALLING, name(event, "whenInstalling", "machine"), length);
    }

    private static Duration length(Value value) {
        Duration length = Duration.ofSeconds(Amounts.seconds(value, 60, LENGTH_SECONDS_MAX));
        if (length.toSecondsPart() != 0) {
            throw value.notAccepted("whole minutes, such as 90m or 2h");
        }
        return length;
    }

    private static FileEvent.Action action(Value.Mapping event) {
        Map<String, Value> fields = event.fields();
        if (fields.containsKey("install")) {
            return new FileEvent.Install((String) FactValues.read(Fact.KB, fields.get("install")));
        }
        if (fields.containsKey("upgrade")) {
            return new FileEvent.Upgrade(fields.get("upgrade").choice(List.copyOf(VERSIONS.keySet())));
        }
        if (fields.containsKey("set")) {
            return new FileEvent.Change(facts(fields.get("set")));
        }
        if (fields.containsKey("fault")) {
            Value size = fields.get("value");
            Value step = fields.get("step");
            return new FileEvent.Fault(
                    fields.get("fault").text(WORD, "a fault such as power-loss"),
                    size == null ? null : size.integer(-VALUE_MAX, VALUE_MAX),
                    step == null ? null : step.text(WORD, "a step such as hook"));
        }
        String flag = Stream.of("restart", "shutdown", "offline")
                .filter(fields::containsKey)
                .findFirst()
                .orElseThrow(() -> event.place().invalid("is not an event: use " + FORMS));
        if (!(fields.get(flag) instanceof Value.Scalar scalar) || !Boolean.TRUE.equals(scalar.content())) {
            throw fields.get(flag).notAccepted("true");
        }
        return flag.equals("restart") ? new FileEvent.Restart() : new FileEvent.Offline(flag.equals("shutdown"));
    }

    private static FileEvent.Action witnessOffline(Value.Mapping event) {
        if (!event.fields().containsKey("witness")) {
            throw event.place()
                    .invalid("names a cluster, which only witness: offline can do; any other event needs a machine");
        }
        event.require("witness", "offline").choice(List.of("offline"));
        return new FileEvent.WitnessOffline();
    }

    private static String name(Value.Mapping event, String field) {
        return name(event, field, field);
    }

    private static String name(Value.Mapping event, String field, String noun) {
        return event.require(field, "the name of a " + noun).text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED);
    }

    private static Instant moment(Value.Mapping event, String field) {
        Value value = event.require(field, MOMENT_ACCEPTED);
        String text = value.text(MOMENT, MOMENT_ACCEPTED);
        try {
            return text.length() == 10
                    ? LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant()
                    : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw value.notAccepted(MOMENT_ACCEPTED);
        }
    }

    private static FactChanges facts(Value value) {
        Value.Mapping mapping = value.mapping(CHANGEABLE, MachineEntry::synonym);
        if (mapping.fields().isEmpty()) {
            throw value.place().invalid("is empty: set any of " + String.join(", ", CHANGEABLE));
        }
        Map<Fact, String> facts = new EnumMap<>(Fact.class);
        mapping.fields().forEach((key, written) -> {
            Fact fact = Fact.named(key);
            facts.put(fact, Fact.fromJson(FactValues.read(fact, written)));
        });
        return new FactChanges(facts);
    }
}
