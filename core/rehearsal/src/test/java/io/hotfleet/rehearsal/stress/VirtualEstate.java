package io.hotfleet.rehearsal.stress;

import static io.hotfleet.inventory.setup.FleetText.fields;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.inventory.setup.FleetText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// A small random estate with clustered, stand-alone and foreign hosts, to which a remedy can be applied.
final class VirtualEstate {
    private static final List<String> WINDOWS = List.of(
            "saturday 18:00-06:00 UTC",
            "saturday 18:00-06:00 UTC",
            "saturday 19:10-07:00 UTC",
            "sunday 08:00-20:00 UTC");

    private final SplittableRandom random;
    private final Map<String, Map<String, Object>> machines = new LinkedHashMap<>();
    private final Map<String, Map<String, Object>> clusters = new LinkedHashMap<>();
    private final List<Map<String, Object>> servers = new ArrayList<>();
    private final List<Map<String, Object>> groups = new ArrayList<>();
    private final List<Map<String, Object>> racks = new ArrayList<>();
    private final List<Map<String, Object>> order = new ArrayList<>();
    private final List<List<String>> pools = new ArrayList<>();
    private final String policy;

    VirtualEstate(int seed) {
        random = new SplittableRandom(seed);
        List<String> clustered = cluster("hv", random.nextInt(2, 7), "cloud", false);
        List<String> alone = servers("solo", random.nextInt(2, 5), "hyper-v");
        pools.addAll(List.of(clustered, clustered, alone, numbered("esx", 4), TestBed.union(clustered, alone)));
        List<String> sql = new ArrayList<>(cluster(
                "sql",
                random.nextInt(2, 5),
                pick(List.of("cloud", "cloud", "disk", "none", "file-share")),
                random.nextInt(6) == 0));
        if (clusters.get("sql").get("witness").equals("file-share")) {
            sql.addAll(servers("share", 1, "file-server"));
            clusters.get("sql").put("witnessHost", sql.getLast());
        }
        place(sql);
        place(servers("dc", random.nextInt(2, 5), "domain-controller"));
        groups.add(fields("name", "web", "machines", place(servers("web", random.nextInt(2, 5), "web-server"))));
        List<String> others = place(servers("app", 3, "app"));
        switch (random.nextInt(5)) {
            case 0 ->
                clusters.get("sql")
                        .put("availabilityGroups", List.of(fields("name", "orders", "replicas", sql.subList(0, 2))));
            case 1 -> groups.add(fields("name", "batch", "machines", List.of("web-1", "app-1", "app-2")));
            case 2 -> order.add(fields("first", others, "then", List.of(pick(List.of("web-1", "dc-2", "solo-1")))));
            default -> {}
        }
        if (random.nextInt(3) == 0) {
            racks.add(fields("name", "rack", "machines", List.of(pick(clustered), pick(alone))));
        }
        policy = pick(List.of(
                "failureGate: auto, healthFindings: hold, clusterSoak: 30m",
                "failureGate: auto, clusterSoak: 20m, rings: [{name: test, machines: [app-1], soak: 1h}, {name: broad, share: 100%, batch: 50%, batchSoak: 10m}]",
                "failureGate: auto",
                "clusterSoak: 10m"));
        if (random.nextInt(3) == 0) {
            TestBed.union(clustered, alone)
                    .forEach(host -> machines.get(host).put("site", pick(List.of("north", "north", "south"))));
        }
    }

    String file() {
        FleetText text = new FleetText();
        text.section("clusters", List.copyOf(clusters.values()));
        text.section("servers", servers);
        text.section("neverTogether", groups);
        text.section("failsTogether", racks);
        text.section("order", order);
        return text + "defaults: {kb: up-to-date}\nassumptions: {storageResync: 15m}\npolicy: {" + policy + "}\n";
    }

    /// Any one failure, as an event that begins at this time.
    String failure(Instant at) {
        List<String> events = new ArrayList<>();
        String lasting = "from: %s, for: %dm, ".formatted(at, pick(List.of(5, 90, 1440)));
        machines.forEach((name, fields) -> {
            events.add(
                    random.nextBoolean()
                            ? "at: %s, machine: %s, fault: power-loss".formatted(at, name)
                            : lasting + "offline: true, machine: " + name);
            if (fields.get("runsOn") instanceof String host) {
                events.add(lasting + "offline: true, " + (machines.containsKey(host) ? "machine: " : "failsTogether: ")
                        + host);
            }
        });
        racks.forEach(rack -> events.addAll(Collections.nCopies(3, lasting + "offline: true, failsTogether: rack")));
        clusters.keySet().stream()
                .filter(name -> !clusters.get(name).get("witness").equals("none"))
                .forEach(name -> events.add(lasting + "witness: offline, cluster: " + name));
        return "events: [{" + pick(events) + "}]\n";
    }

    /// Does what the words say, as a user would.
    void follow(String subject, Message remedy) {
        List<Object> arguments = remedy.arguments();
        if (remedy.is(CommonText.JOINED)) {
            arguments.stream().skip(1).forEach(step -> follow(subject, (Message) step));
            return;
        }
        List<String> words = arguments.stream().map(Object::toString).toList();
        Map<String, Object> cluster = clusters.get(subject.replaceAll("\\..*", ""));
        switch (StressText.valueOf(remedy.code())) {
            case STRESS_MOVE_TO -> machines.get(words.getFirst()).put("runsOn", words.getLast());
            case STRESS_MOVE_TO_LOCATION -> machines.get(words.getFirst()).put("runsOn", words.get(1));
            case STRESS_MOVE_OUT, STRESS_MOVE_APART ->
                machines.get(words.getFirst()).put("runsOn", "for-" + words.getFirst());
            case STRESS_DYNAMIC_QUORUM -> cluster.remove("dynamicQuorum");
            case STRESS_ADD_WITNESS, STRESS_MOVE_WITNESS -> {
                cluster.put("witness", "cloud");
                cluster.remove("witnessHost");
            }
            case STRESS_ORDER -> order.add(fields("first", names(words.getFirst()), "then", names(words.getLast())));
            default -> throw new AssertionError("no free remedy: " + remedy);
        }
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<String> cluster(String name, int size, String witness, boolean hasPool) {
        List<String> nodes = numbered(name, size);
        nodes.forEach(node -> machines.put(node, fields("name", node)));
        clusters.put(
                name,
                fields(
                        "name",
                        name,
                        "witness",
                        witness,
                        "window",
                        pick(WINDOWS),
                        "storageSpacesDirect",
                        hasPool,
                        "dynamicQuorum",
                        random.nextInt(8) > 0,
                        "nodes",
                        nodes.stream().map(machines::get).toList()));
        return nodes;
    }

    private List<String> servers(String name, int count, String role) {
        String product = pick(List.of("windows-server-2025", "windows-server-2025", "windows-server-2022"));
        for (String server : numbered(name, count)) {
            servers.add(fields("name", server, "roles", List.of(role), "product", product, "window", pick(WINDOWS)));
            machines.put(server, servers.getLast());
        }
        return numbered(name, count);
    }

    /// Mostly apart, as far as the hosts allow.
    private List<String> place(List<String> guests) {
        List<String> pool = pick(pools);
        int next = random.nextInt(pool.size());
        for (String guest : guests) {
            next += random.nextInt(7) == 0 ? 0 : 1;
            String host = pool.get(next % pool.size());
            machines.get(guest)
                    .putAll(fields(
                            "runsOn",
                            host,
                            "migrates",
                            (host.startsWith("hv") && random.nextInt(8) == 0) ? false : null));
        }
        return guests;
    }

    private static List<String> names(String list) {
        return List.of(list.split(", ", -1));
    }

    private static List<String> numbered(String name, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> name + "-" + number)
                .toList();
    }
}
