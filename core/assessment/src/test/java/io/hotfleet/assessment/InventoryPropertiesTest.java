package io.hotfleet.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What must not change a verdict, for any fleet. `-Dinventory.seed=17` replays one.
@Tag("seeds")
class InventoryPropertiesTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 30 : 3;
    private static final Catalogue RELEASES = VendorFiles.shipped().catalogue();
    /// What says which row it is, and whose.
    private static final List<String> IDENTITY = List.of(
            "id",
            "name",
            "type",
            "ComputerName",
            "PSComputerName",
            "CsDNSHostName",
            "CsName",
            "CSName",
            "HotFixID",
            "dnsFqdn",
            "computerName",
            "CsDomain",
            "BiosFirmwareType");

    static LongStream seeds() {
        String one = System.getProperty("inventory.seed");
        return one == null
                ? LongStream.range(0, Boolean.getBoolean("hotfleet.all-seeds") ? 150 : SEEDS)
                : LongStream.of(Long.parseLong(one));
    }

    private static Map<String, Facts> facts(Map<String, ? extends List<ObjectNode>> files) {
        return facts(new ArrayList<>(files.entrySet().stream()
                .map(file -> source(file.getKey(), file.getValue()))
                .toList()));
    }

    private static Source source(String name, List<ObjectNode> rows) {
        return Sources.text(name, rows.toString());
    }

    private static Map<String, Facts> facts(List<Source> sources) {
        Fleet fleet =
                InstalledBuilds.recognised(FleetReader.read(sources), RELEASES, Instant.parse("2026-11-30T00:00:00Z"));
        return fleet.machines().stream()
                .collect(Collectors.toMap(
                        machine -> machine.name().toLowerCase(Locale.ROOT),
                        machine -> machine.facts(),
                        (one, _) -> one,
                        TreeMap::new));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theOrderOfFilesRowsAndColumnsChangesNothing(long seed) {
        Map<String, List<ObjectNode>> files = new RandomInventory(seed, seed % 2 == 0).files();

        assertThat(facts(shuffled(files, new Random(seed)))).isEqualTo(facts(files));
    }

    private static List<Source> shuffled(Map<String, List<ObjectNode>> files, Random random) {
        List<Source> sources = new ArrayList<>();
        files.forEach((name, rows) -> {
            List<ObjectNode> other = new ArrayList<>();
            rows.forEach(row -> other.add(RandomInventory.shuffled(row, random)));
            Collections.shuffle(other, random);
            sources.add(source(name, other));
        });
        Collections.shuffle(sources, random);
        return sources;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void splittingAFileChangesNothing(long seed) {
        Map<String, List<ObjectNode>> files = new RandomInventory(seed, seed % 2 == 0).files();

        assertThat(facts(split(files, new Random(seed)))).isEqualTo(facts(files));
    }

    private static List<Source> split(Map<String, List<ObjectNode>> files, Random random) {
        List<Source> sources = new ArrayList<>();
        files.forEach((name, rows) -> {
            Map<Boolean, List<ObjectNode>> parts =
                    rows.stream().collect(Collectors.partitioningBy(_ -> random.nextBoolean()));
            parts.forEach((part, some) -> {
                if (!some.isEmpty()) {
                    sources.add(source(part + "-" + name, some));
                }
            });
        });
        return sources;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theFormOfAFileChangesNothing(long seed) {
        Map<String, List<ObjectNode>> files = new RandomInventory(seed, seed % 2 == 0).files();
        Random random = new Random(seed);
        List<Source> sources = new ArrayList<>();
        files.forEach((name, rows) -> sources.add(
                random.nextBoolean()
                        ? Sources.text(name.replace(".json", ".csv"), RandomInventory.csv(rows))
                        : source(name, rows)));

        assertThat(facts(sources)).isEqualTo(facts(files));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aTableThatSaysTheSameChangesNothing(long seed) {
        Map<String, List<ObjectNode>> files = new RandomInventory(seed, seed % 2 == 0).files();
        Map<String, Facts> facts = facts(files);
        StringBuilder table = new StringBuilder("name;product;edition;vbs;arc;licence;optIn;updateSource;policy;build");
        facts.forEach((name, one) -> table.append(Stream.of(
                        name,
                        one.product(),
                        one.edition(),
                        one.vbs(),
                        one.arc(),
                        one.licence(),
                        one.optIn(),
                        one.updateSource(),
                        one.policy(),
                        one.build())
                .map(value -> value == null ? "" : value.toString())
                .collect(Collectors.joining(";", "\n", ""))));
        List<Source> sources = new ArrayList<>();
        files.forEach((name, rows) -> sources.add(source(name, rows)));
        sources.add(new Random(seed).nextInt(sources.size() + 1), Sources.text("table.csv", table.toString()));

        assertThat(facts(sources)).isEqualTo(facts);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void rowsOfForeignTypesAndOldUnknownUpdatesChangeNothing(long seed) {
        Map<String, List<ObjectNode>> files = new RandomInventory(seed).files();
        Random random = new Random(seed);
        Map<String, List<ObjectNode>> more = new LinkedHashMap<>();
        files.forEach((name, rows) -> {
            List<ObjectNode> with = new ArrayList<>(rows);
            for (ObjectNode row : rows) {
                if (name.equals("graph.json")) {
                    with.add(
                            random.nextInt(with.size() + 1),
                            foreign(row.get("id").asText(), random));
                }
                if (name.equals("hotfix.json")) {
                    with.add(row.deepCopy().put("HotFixID", "KB40" + (10_000 + random.nextInt(9_000))));
                }
            }
            more.put(name, with);
        });

        assertThat(facts(more)).isEqualTo(facts(files));
    }

    private static ObjectNode foreign(String id, Random random) {
        String[] types = {
            "extensions/Agent",
            "patchAssessmentResults/latest",
            "runCommands/x",
            "providers/Microsoft.AzureStackHCI/virtualMachineInstances/default"
        };
        return (ObjectNode) RandomInventory.tree("""
                {"id": "%s/%s", "name": "x", "properties": {"status": "Failed", "osProfile": {"computerName": "SRV-00"}}}""".formatted(id, types[random.nextInt(types.length)]));
    }

    /// Each value is taken from its machine alone: one from every machine at a time, as each has rows of its own.
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void takingAFactAwayNeverMakesAVerdictPass(long seed) {
        Map<String, Facts> before = facts(new RandomInventory(seed).files());
        int most = removals(new RandomInventory(seed)).stream()
                .mapToInt(List::size)
                .max()
                .orElseThrow();
        for (int i = 0; i < most; i++) {
            int removed = i;
            RandomInventory inventory = new RandomInventory(seed);
            removals(inventory).stream()
                    .filter(values -> removed < values.size())
                    .forEach(values -> values.get(removed).run());
            Map<String, Facts> after = facts(inventory.files());
            after.forEach((name, facts) -> assertThat(passing(facts))
                    .as("%s without value %d", name, removed)
                    .isSubsetOf(before.containsKey(name) ? passing(before.get(name)) : List.of()));
        }
    }

    /// The values of each machine that can be taken away.
    private static List<List<Runnable>> removals(RandomInventory inventory) {
        return inventory.machines().stream()
                .map(rows -> rows.stream()
                        .flatMap(row -> RandomInventory.removals(row, IDENTITY).stream())
                        .toList())
                .toList();
    }

    /// The facts of a machine that let it pass a gate.
    private static List<String> passing(Facts facts) {
        BiPredicate<Object, Object> is = Object::equals;
        return Stream.of(
                        is.test("running", facts.vbs()) ? "vbs" : null,
                        is.test("uefi-secure-boot", facts.firmware()) ? "firmware" : null,
                        is.test("on", facts.hotPatchTable()) ? "table" : null,
                        is.test("connected", facts.arc()) ? "arc" : null,
                        is.test("enabled", facts.licence()) ? "licence" : null,
                        is.test(true, facts.optIn()) ? "optIn" : null,
                        is.test("windows-update", facts.updateSource()) ? "source" : null,
                        is.test("released", facts.osBuild()) ? "build" : null,
                        is.test("on-premises", facts.platform()) ? "platform" : null,
                        is.test("allow", facts.policy()) ? "policy" : null,
                        is.test("off", facts.chpe()) ? "chpe" : null,
                        facts.edition() != null ? "edition" : null,
                        isOnTrack(facts) ? "track" : null)
                .filter(java.util.Objects::nonNull)
                .toList();
    }

    private static boolean isOnTrack(Facts facts) {
        return RELEASES.rows().stream()
                .anyMatch(row -> row.kb().equals(facts.kb())
                        && row.product().equals(facts.product())
                        && !"BREAKS".equals(row.track()));
    }
}
