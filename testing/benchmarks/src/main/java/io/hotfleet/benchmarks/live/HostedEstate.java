package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.Product;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A Hyper-V estate whose placements only its hosts report. Each block of 210 machines has five stand-alone hosts and a
/// cluster of five, with 20 guests on each host. Among the guests are eight clusters of three. A third of the machines
/// have their window on Wednesday night.
@NullMarked
final class HostedEstate {
    private static final int HOSTS_OF_A_KIND = 5;
    private static final int GUESTS = 200;
    private static final int GUEST_CLUSTERS = 8;
    private static final int ROLES = 8;
    private static final int BLOCK = 2 * HOSTS_OF_A_KIND + GUESTS;
    private static final List<Product> PRODUCTS =
            List.of(Product.SERVER_2025, Product.SERVER_2025, Product.SERVER_2022);
    private static final List<String> WINDOWS = List.of("saturday 21:00 8h", "wednesday 21:00 8h", "sunday 08:00 8h");

    private final ObjectNode entries = JsonMapper.builder().build().createObjectNode();
    private final ArrayNode servers = entries.putArray("servers");
    private final ArrayNode clusters = entries.putArray("clusters");
    private final UnaryOperator<String> kbOfProduct;
    private final List<String> machines = new ArrayList<>();
    private final Set<String> nodes = new HashSet<>();
    private final Map<String, List<String>> guestsByHost = new LinkedHashMap<>();

    /// @param size is rounded to whole blocks
    HostedEstate(int size, UnaryOperator<String> kbOfProduct) {
        this.kbOfProduct = kbOfProduct;
        ObjectNode schedules = entries.put("zone", "UTC").putObject("schedules");
        WINDOWS.forEach(window -> schedules.put(window, window));
        IntStream.range(0, Math.max(1, Math.round((float) size / BLOCK))).forEach(this::addBlock);
    }

    /// As [AppliedEstate#register] takes them.
    JsonNode entries() {
        return entries;
    }

    List<String> machines() {
        return machines;
    }

    boolean isNode(String machine) {
        return nodes.contains(machine);
    }

    Map<String, List<String>> guestsByHost() {
        return guestsByHost;
    }

    private void addBlock(int block) {
        String prefix = "b" + block + "-";
        List<String> hosts = new ArrayList<>();
        for (int i = 0; i < HOSTS_OF_A_KIND; i++) {
            hosts.add(addServer(prefix + "host-" + i, "hyper-v", 3 * i));
        }
        hosts.addAll(addCluster(prefix + "hv", HOSTS_OF_A_KIND, "hyper-v", 3 * block));
        List<String> guests = new ArrayList<>();
        for (int i = 0; i < GUEST_CLUSTERS; i++) {
            guests.addAll(addCluster(prefix + "db" + i, 3, "sql-server", i));
        }
        for (int i = 0; guests.size() < GUESTS; i++) {
            guests.add(addServer(prefix + "vm-" + i, "role-" + i % ROLES, i));
        }
        for (int i = 0; i < GUESTS; i++) {
            guestsByHost
                    .computeIfAbsent(hosts.get(i % hosts.size()), _ -> new ArrayList<>())
                    .add(guests.get(i));
        }
    }

    private String addServer(String name, String role, int variant) {
        describe(servers.addObject(), name, role, variant);
        machines.add(name);
        return name;
    }

    private List<String> addCluster(String name, int size, String role, int variant) {
        List<String> members =
                IntStream.range(0, size).mapToObj(i -> name + "-" + i).toList();
        ObjectNode cluster = clusters.addObject().put("witness", "cloud");
        describe(cluster, name, role, variant);
        members.forEach(cluster.putArray("nodes")::add);
        machines.addAll(members);
        nodes.addAll(members);
        return members;
    }

    private void describe(ObjectNode entry, String name, String role, int variant) {
        String product = PRODUCTS.get(variant % PRODUCTS.size()).id();
        entry.put("name", name)
                .put("product", product)
                .put("kb", kbOfProduct.apply(product))
                .put("window", WINDOWS.get(variant / PRODUCTS.size() % WINDOWS.size()))
                .putArray("roles")
                .add(role);
    }
}
