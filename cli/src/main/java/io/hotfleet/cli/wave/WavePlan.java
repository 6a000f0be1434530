package io.hotfleet.cli.wave;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.azure.InventoryQuery;
import io.hotfleet.azure.Subscriptions;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/// Waves, cut into schedules within the limits of Update Manager.
public final class WavePlan {
    private static final int SCOPE_MACHINES_MAX = 1_000;
    private static final int SCHEDULES_MAX = 250;
    private static final int DIGEST_CHARS = 8;

    private final Topology topology;
    private final Timetable timetable;
    private final Waves waves;
    private final List<Schedule> schedules = new ArrayList<>();
    private final List<String> warnings;

    public WavePlan(Topology topology, Timetable timetable) {
        topology.excludeUnschedulable();
        if (topology.machineById().isEmpty()) {
            throw Failure.of("no machine can be assigned to a wave: " + String.join("; ", topology.warnings()));
        }
        this.topology = topology;
        this.timetable = timetable;
        this.waves = Waves.of(topology.machineById().values(), topology.groups());
        this.warnings = new ArrayList<>(topology.warnings());
        if (waves.members().size() == 1) {
            warnings.add(
                    "no groups were found, so all machines restart together. Azure does not report failover clusters; pass their files or use --group");
        } else if (!topology.toldClusters()) {
            warnings.add(
                    "only the groups that Azure reports are kept apart; pass the files of any other failover clusters");
        }
        cutIntoSchedules();
    }

    /// Refuses what does not fit beside the schedules that are there, and warns of those that may patch out of turn.
    public void compareWithSchedulesOf(Subscriptions subscriptions) {
        Set<String> ours = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        schedules.forEach(schedule -> ours.add(ArmTemplate.configurationId(schedule)));
        List<String> existing = subscriptions.query(
                InventoryQuery.SCHEDULES, row -> row.path("id").asText());
        bySubscription().forEach((subscription, planned) -> {
            long others = existing.stream()
                    .filter(id -> !ours.contains(id) && subscription(id).equals(subscription))
                    .count();
            if (others + planned.size() > SCHEDULES_MAX) {
                throw Failure.of(
                        "subscription %s has %d schedules and would get %d more, but Update Manager allows %d; delete unused schedules"
                                .formatted(subscription, others, planned.size(), SCHEDULES_MAX));
            }
        });
        List<String> rivals = subscriptions.query(InventoryQuery.ASSIGNMENTS, row -> row.path("properties")).stream()
                .filter(assigned -> assigned.hasNonNull("filter")
                        || topology.machineById()
                                .containsKey(assigned.path("resourceId").asText()))
                .map(assigned -> assigned.path("maintenanceConfigurationId").asText())
                .filter(id -> !ours.contains(id))
                .map(id -> id.substring(id.lastIndexOf('/') + 1))
                .distinct()
                .toList();
        if (!rivals.isEmpty()) {
            warnings.add("these existing schedules may patch the same machines outside their wave: "
                    + Topology.some(rivals));
        }
    }

    public List<String> lines() {
        int count = waves.members().size();
        List<String> lines = new ArrayList<>();
        lines.add("Machines: %d. Groups kept apart: %d. Schedules: %d."
                .formatted(topology.machineById().size(), topology.groups().size(), schedules.size()));
        lines.add("Waves: " + count
                + (count == topology.lowerBound(waves)
                        ? ", the fewest possible."
                        : "; at least " + topology.lowerBound(waves) + " are needed."));
        for (int wave = 1; wave <= count; wave++) {
            lines.add("%3d  %s  %s"
                    .formatted(
                            wave,
                            timetable.describe(wave),
                            Topology.some(waves.members().get(wave - 1))));
        }
        warnings.forEach(warning -> lines.add("warning: " + warning));
        return lines;
    }

    /// By file name: `waves.json`, and a template for each subscription.
    public Map<String, JsonNode> files() {
        ObjectNode plan = JsonNodeFactory.instance
                .objectNode()
                .put("waves", waves.members().size())
                .put("lowerBound", topology.lowerBound(waves));
        warnings.forEach(plan.putArray("warnings")::add);
        for (Schedule schedule : schedules) {
            schedule.machineIds().forEach(id -> plan.withArrayProperty("machines")
                    .addObject()
                    .put("name", topology.machineById().get(id))
                    .put("id", id)
                    .put("wave", schedule.wave())
                    .put("tag", schedule.tag()));
        }
        Map<String, JsonNode> files = new TreeMap<>(Map.of("waves.json", plan));
        bySubscription()
                .forEach((subscription, its) -> files.put(subscription + ".json", ArmTemplate.of(its, timetable)));
        return files;
    }

    /// The tags of a `waves.json`, by the id of their machine.
    public static Map<String, String> tags(InputFile file) {
        Map<String, String> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try {
            new JsonMapper()
                    .readTree(file.path().toFile())
                    .path("machines")
                    .forEach(machine -> tags.put(
                            machine.path("id").asText(), machine.path("tag").asText()));
        } catch (IOException e) {
            throw Failure.badInput(file.shown() + " is not valid JSON");
        }
        if (tags.isEmpty() || tags.containsValue("") || !tags.keySet().stream().allMatch(id -> id.startsWith("/"))) {
            throw Failure.badInput(file.shown() + " is not a waves.json file written by hotfleet azure plan --out");
        }
        return tags;
    }

    private void cutIntoSchedules() {
        String digest = UUID.nameUUIDFromBytes((waves.members() + timetable.times()).getBytes(UTF_8))
                .toString()
                .substring(0, DIGEST_CHARS);
        Map<String, String> ids = new HashMap<>();
        topology.machineById().forEach((id, machine) -> ids.put(machine, id));
        for (int wave = 1; wave <= waves.members().size(); wave++) {
            Map<String, List<String>> shares = waves.members().get(wave - 1).stream()
                    .map(ids::get)
                    .collect(Collectors.groupingBy(WavePlan::subscription, TreeMap::new, Collectors.toList()));
            for (Map.Entry<String, List<String>> share : shares.entrySet()) {
                List<String> machines = List.copyOf(share.getValue());
                for (int from = 0, part = 1; from < machines.size(); from += SCOPE_MACHINES_MAX, part++) {
                    List<String> scope = machines.subList(from, Math.min(from + SCOPE_MACHINES_MAX, machines.size()));
                    schedules.add(new Schedule(share.getKey(), wave, part, digest, scope));
                }
            }
        }
    }

    private Map<String, List<Schedule>> bySubscription() {
        return schedules.stream().collect(Collectors.groupingBy(Schedule::subscription));
    }

    private static String subscription(String id) {
        return id.split("/")[2].toLowerCase(Locale.ROOT);
    }
}
