package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.apply.Consent;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Files, tables and the requests that forms send, in a seeded order. The judge is the fleet's export, read as a file.
@QuarkusTest
class OneDifferenceTest {
    private static final int STEPS = 12;
    private static final List<String> SERVERS = List.of("a", "b", "c", "d");
    private static final List<String> DAYS = List.of("tuesday", "friday", "saturday", "sunday");
    private static final List<String> WITNESSES = List.of("none", "disk", "cloud");
    private static final String FILE = """
            zone: UTC
            defaults: {kb: KB5126646}
            servers:
              - {name: a, window: "<MACHINE a window> 20:00-23:00"}
              - {name: b, window: "<MACHINE b window> 20:00-23:00"}
              - {name: c, window: "<MACHINE c window> 20:00-23:00"}
              - {name: d, window: "<MACHINE d window> 20:00-23:00"}
            clusters:
              - {name: sql, nodes: 3, window: "<CLUSTER sql window> 20:00-23:00"<CLUSTER sql witness>}
            neverTogether: [{name: web, machines: [<GROUP web machines>]}]
            policy:
              rings: [{name: first, machines: [a]}, {name: rest, share: 100%}]
              <POLICY clusterSoakMinutes>
              <POLICY slotsMax>
            """;
    private static final Map<String, List<String>> LINES = new TreeMap<>(Map.of(
            "MACHINE a window", DAYS,
            "MACHINE b window", DAYS,
            "MACHINE c window", DAYS,
            "MACHINE d window", DAYS,
            "CLUSTER sql window", DAYS,
            "CLUSTER sql witness", List.of(", witness: cloud", ", witness: disk", ""),
            "GROUP web machines", List.of("a, b, c", "a, b", "b, c, d"),
            "POLICY clusterSoakMinutes", List.of("clusterSoak: 1h", "clusterSoak: 2h", ""),
            "POLICY slotsMax", List.of("slotsMax: 5", "slotsMax: 9", "")));

    @Inject
    ObjectMapper json;

    @Inject
    LiveFleets fleets;

    private final Map<String, String> lines = new TreeMap<>();
    private final Set<String> setByTables = new TreeSet<>();
    private final List<String> story = new ArrayList<>();
    private FilesOverRest fleet;
    private Random random;

    /// @param stated the only values that it may change
    private record Step(String text, Set<String> stated, Supplier<List<Change>> preview, Runnable write) {}

    @BeforeEach
    void applyTheFirstFile() {
        fleet = new FilesOverRest(new FleetId("difference-" + UUID.randomUUID()), json);
        LINES.forEach((key, values) -> lines.put(key, values.getFirst()));
        fleet.run(false, false, file());
    }

    @AfterEach
    void remove() {
        Api.call("DELETE", fleet.path(), null);
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("hotfleet.difference.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void thePreviewTheExportsAndTheAuditEntryAgree(long seed) {
        random = new Random(seed * 7919);
        for (int number = 0; number < STEPS; number++) {
            Step step = next(number);
            story.add(step.text());
            Map<String, String> before = exported();
            long lastEntry = lastAuditEntry();

            List<Change> previewed = step.preview().get();
            assertThat(exported()).as("after the preview of %s", story).isEqualTo(before);
            step.write().run();

            Map<String, String> after = exported();
            assertThat(keys(previewed)).as("%s", story).isEqualTo(differing(before, after));
            assertThat(differing(before, after)).as("%s", story).isSubsetOf(step.stated());
            assertThat(auditedSince(lastEntry)).as("%s", story).containsExactlyInAnyOrderElementsOf(previewed);

            assertThat(step.preview().get()).as("the repeat of %s", story).isEmpty();
            step.write().run();
            assertThat(exported()).as("the repeat of %s", story).isEqualTo(after);
        }
    }

    @Test
    void aLossNeedsAYesOrTheFingerprintOfItsOwnPreview() {
        lines.put("GROUP web machines", "a, b");
        String seen = fleet.run(true, false, Consent.NONE, file()).review().fingerprint();
        lines.put("CLUSTER sql witness", ", witness: none");
        Map<String, String> before = exported();

        assertThatThrownBy(() -> fleet.run(false, false, Consent.NONE, file())).hasMessageContaining("web");
        assertThatThrownBy(() -> fleet.run(false, false, showing(seen), file())).hasMessageContaining("preview");
        assertThat(exported()).isEqualTo(before);

        fleet.run(
                false,
                false,
                showing(fleet.run(true, false, Consent.NONE, file()).review().fingerprint()),
                file());
        assertThat(differing(before, exported())).containsExactly("CLUSTER sql witness", "GROUP web machines");
    }

    private static Consent showing(String fingerprint) {
        return new Consent(false, fingerprint, List.of(), List.of(), List.of());
    }

    private Step next(int number) {
        String server = any(SERVERS);
        String day = any(DAYS);
        String window = "{'day': '%s', 'start': '20:00', 'hours': 3, 'zone': 'UTC'}".formatted(day);
        return switch (random.nextInt(10)) {
            case 0, 1 -> {
                String key = any(List.copyOf(LINES.keySet()));
                lines.put(key, any(LINES.get(key)));
                yield files(file(), key);
            }
            case 2 -> files(file());
            case 3 -> {
                setByTables.add("MACHINE " + server + " window");
                yield files(
                        "name,product,window\n%s,windows-server-2025,%s 20:00-23:00 UTC\n".formatted(server, day),
                        "MACHINE " + server + " window");
            }
            case 4 ->
                files(
                        "name,product,window\nnew-%d,windows-server-2025,%s 20:00-23:00 UTC\n".formatted(number, day),
                        "MACHINE new-" + number);
            case 5 -> {
                String field = any(List.of("clusterSoakMinutes", "slotsMax"));
                String policy = "{'%s': %d}".formatted(field, 10 + random.nextInt(3));
                yield request("'action': 'SET_POLICY', 'policy': " + policy, "PUT /policy", policy, "POLICY " + field);
            }
            case 6 ->
                request(
                        "'action': 'SET_MACHINE_WINDOW', 'name': '%s', 'window': %s".formatted(server, window),
                        "PUT /machines/" + server + "/window",
                        window,
                        "MACHINE " + server + " window");
            case 7 -> {
                String witness = "{'witness': '%s'}".formatted(any(WITNESSES));
                yield request(
                        "'action': 'SET_WITNESS', 'name': 'sql', 'witness': " + witness,
                        "PUT /witnesses/sql",
                        witness,
                        "CLUSTER sql witness");
            }
            case 8 -> {
                String group = "{'group': 'web', 'machines': %s}"
                        .formatted(any(List.of("['a', 'b']", "['a', 'b', 'c', 'd']")));
                yield request(
                        "'action': 'SET_GROUP', 'group': " + group,
                        "PUT /groups",
                        "[" + group + "]",
                        "GROUP web machines");
            }
            default -> {
                String moved = any(List.of("b", "c", "d"));
                String edit = "{'machines': ['%s'], 'ring': '%s'}".formatted(moved, any(List.of("first", "rest")));
                yield request(
                        "'action': 'EDIT_MACHINES', 'edit': " + edit,
                        "POST /machine-edits",
                        edit,
                        "MACHINE " + moved + " ring");
            }
        };
    }

    private Step files(String text, String... stated) {
        boolean isTable = text.startsWith("name");
        Set<String> keys = new TreeSet<>(List.of(stated));
        // A table is no edit, so the file's line for the same value takes effect again.
        if (!isTable) {
            keys.addAll(setByTables);
            setByTables.clear();
        }
        return new Step(
                isTable ? text : "the file with " + lines,
                keys,
                () -> written(fleet.run(true, false, text).changes()),
                () -> fleet.run(false, false, text));
    }

    private Step request(String proposal, String call, String body, String stated) {
        String[] methodAndPath = call.split(" ", -1);
        return new Step(
                call + " " + body,
                Set.of(stated),
                () -> changes(Api.post(
                                fleet.path() + "/change-preview?withoutPlans=true",
                                ("{" + proposal + "}").replace('\'', '"'))
                        .ok()
                        .path("changes")),
                () -> Api.call(methodAndPath[0], fleet.path() + methodAndPath[1], body.replace('\'', '"'))
                        .ok());
    }

    private String file() {
        String text = FILE;
        for (Map.Entry<String, String> line : lines.entrySet()) {
            text = text.replace("<" + line.getKey() + ">", line.getValue());
        }
        return text;
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /// Without the notes on what stays.
    private static List<Change> written(List<Change> changes) {
        return changes.stream()
                .filter(change -> change.action() != Change.Action.KEEP && change.action() != Change.Action.EXTRA)
                .toList();
    }

    private List<Change> changes(JsonNode list) {
        return list.valueStream()
                .map(change -> json.convertValue(change, Change.class))
                .toList();
    }

    private static Set<String> keys(List<Change> changes) {
        Set<String> keys = new TreeSet<>();
        for (Change change : changes) {
            String field = change.field() == null ? "" : " " + change.field();
            if (change.subject() == Change.Subject.POLICY) {
                keys.add(change.subject() + field);
            } else {
                change.names().forEach(name -> keys.add(change.subject() + " " + name + field));
            }
        }
        return keys;
    }

    private long lastAuditEntry() {
        return auditEntries(0)
                .mapToLong(entry -> entry.path("number").asLong())
                .max()
                .orElse(0);
    }

    private List<Change> auditedSince(long entry) {
        return auditEntries(entry)
                .flatMap(found -> changes(found.at("/event/difference")).stream())
                .toList();
    }

    private Stream<JsonNode> auditEntries(long after) {
        return Api.get("audit?limit=1000&fleet=" + fleet.id() + "&after=" + after)
                .path("items")
                .valueStream();
    }

    private Map<String, String> exported() {
        byte[] text = fleets.scan(fleet.id(), in -> new FleetExport(in, Map.of()))
                .text()
                .getBytes(StandardCharsets.UTF_8);
        Fleet read = FleetReader.read(List.of(new Source("export.yaml", () -> new ByteArrayInputStream(text))));
        Policy policy = read.statedPolicy().ofNewFleet();
        Map<String, String> values = new TreeMap<>();
        read.machines().forEach(machine -> {
            String key = "MACHINE " + machine.name();
            values.put(key, "present");
            values.put(key + " cluster", String.valueOf(machine.cluster()));
            values.put(key + " roles", String.valueOf(machine.facts().roles()));
            values.put(key + " ring", String.valueOf(policy.assignedRings().get(machine.name())));
            if (machine.cluster() == null) {
                values.put(key + " window", String.valueOf(machine.window()));
            }
        });
        read.clusters().forEach(cluster -> {
            values.put("CLUSTER " + cluster.name() + " witness", String.valueOf(cluster.witness()));
            values.put("CLUSTER " + cluster.name() + " window", String.valueOf(cluster.window()));
        });
        read.groups().forEach(group -> {
            values.put("GROUP " + group.name() + " machines", new TreeSet<>(group.machines()).toString());
            values.put("GROUP " + group.name() + " limits", group.limits().toString());
        });
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            values.put("POLICY " + setting.key(), String.valueOf(setting.inEffect(policy)));
        }
        // The members of the rings count as values of their machines.
        values.put(
                "POLICY rings",
                policy.rings().stream()
                        .map(ring -> ring.name() + ring.sharePercent() + ring.soakMinutes() + ring.batchPercent())
                        .toList()
                        .toString());
        return values;
    }

    /// The values of a new machine are part of its addition.
    private static Set<String> differing(Map<String, String> before, Map<String, String> after) {
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        List<String> whole = List.copyOf(keys);
        keys.removeIf(key -> whole.stream().anyMatch(member -> key.startsWith(member + " ")));
        return keys;
    }
}
