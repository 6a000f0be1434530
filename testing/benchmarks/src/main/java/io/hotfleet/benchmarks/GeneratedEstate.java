package io.hotfleet.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// An invented company's servers as a fleet file, under the policy of `hotfleet init`. A size and a seed always give
/// the same file.
///
/// It has test servers, domains whose controllers never restart together, and applications. Each application has a
/// role, a product and a schedule. A third have a database cluster, which may have its witness on one of the
/// application's servers, or come before them in the order. **The shares are assumptions**, not a survey.
@NullMarked
public final class GeneratedEstate {
    public static final int MACHINES_MIN = 20;

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int MACHINES_PER_TEST_SERVER = 40;
    private static final int MACHINES_PER_DOMAIN = 1_500;
    private static final int APPLICATION_SERVERS_MAX = 30;
    private static final int CLUSTER_NODES_MAX = 4;
    private static final int OWN_ROLES = 18;
    private static final int GUEST_PERCENT = 80;
    private static final int GUESTS_PER_HOST = 20;
    private static final int HOSTS_PER_CLUSTER = 8;

    /// The limit of a fleet file.
    private static final int ORDERS_MAX = 200;

    private static final Pattern APPLICATION = Pattern.compile("app(\\d+)-.*");

    /// Each entry is a tenth of the applications.
    private static final List<String> PRODUCTS =
            List.of("2025", "2025", "2025", "2025", "2022-azure-edition", "2022", "2022", "2022", "2019", "2016");

    private static final List<String> SCHEDULES =
            List.of("weekend", "weekend", "weekend", "midweek", "night", "monthly");
    private static final List<String> KNOWN_ROLES = List.of("web-server", "file-server", "app-server");

    private static final String COMMON = """
            {"fleet": "estate", "zone": "Europe/Berlin",
             "schedules": {"weekend": "saturday 21:00 8h", "midweek": "wednesday 20:00 5h", "night": "sunday 02:00 4h",
               "monthly": "patch-tuesday+17d 22:00 6h"},
             "defaults": {"kb": "up-to-date"},
             "policy": {
               "rings": [{"name": "test", "machines": ["test-*"], "soak": "1d"},
                 {"name": "pilot", "share": "5%", "perRole": 1, "soak": "2d"},
                 {"name": "broad", "share": "100%", "batch": "50%", "batchSoak": "1h"}],
               "freezes": [{"name": "stocktaking", "from": "2026-06-26", "to": "2026-07-03"}]}}""";

    private final Random random;
    private final ObjectNode file;
    private final List<String> names = new ArrayList<>();

    private GeneratedEstate(long seed) throws IOException {
        this.random = new Random(seed);
        this.file = (ObjectNode) JSON.readTree(COMMON);
    }

    /// @param machines at least [#MACHINES_MIN]
    public static GeneratedEstate of(int machines, long seed) {
        try {
            GeneratedEstate estate = new GeneratedEstate(seed);
            estate.fill(machines);
            return estate;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /// An estate of the same size in which 80% of the machines are guests, half of them on stand-alone hosts and half
    /// on the nodes of clusters.
    public static GeneratedEstate virtual(int machines, long seed) {
        int guests = machines * GUEST_PERCENT / 100;
        int hostsOfEachKind = Math.max(2, guests / 2 / GUESTS_PER_HOST);
        GeneratedEstate estate = of(machines - 2 * hostsOfEachKind, seed);
        List<String> all = estate.machines();
        estate.place(all.subList(0, guests / 2), estate.addStandAloneHosts(hostsOfEachKind));
        estate.place(all.subList(guests / 2, guests), estate.addClusteredHosts(hostsOfEachKind));
        return estate;
    }

    /// Gives each machine the update that is named for its product, instead of the newest one.
    public GeneratedEstate having(UnaryOperator<String> kbOfProduct) {
        file.findParents("product").forEach(entry -> ((ObjectNode) entry)
                .put("kb", kbOfProduct.apply(entry.path("product").asText())));
        return this;
    }

    /// States that the prerequisites of hotpatching are met. A real fleet does not assume that, and would wait.
    public GeneratedEstate hotpatching() {
        file.withObjectProperty("defaults").put("hotpatching", "enabled");
        return this;
    }

    /// Makes the monthly window a weekly one, and the broad ring one batch. Otherwise a large estate does not finish an
    /// update before the next one is released.
    public GeneratedEstate hurried() {
        file.withObject("/policy/rings/2").remove(List.of("batch", "batchSoak"));
        file.withObjectProperty("schedules").put("monthly", "saturday 12:00 6h");
        return this;
    }

    /// Moves the servers and clusters of all further applications out of the file, and drops their order.
    public JsonNode removeBeyond(int applications) {
        ObjectNode removed = JSON.createObjectNode();
        removed.set("schedules", file.get("schedules"));
        removed.set("zone", file.get("zone"));
        for (String list : List.of("servers", "clusters", "order")) {
            ArrayNode kept = JSON.createArrayNode();
            for (JsonNode entry : file.path(list)) {
                Matcher name = APPLICATION.matcher(
                        entry.path("name").asText(entry.at("/first/0").asText()));
                boolean isBeyond = name.matches() && Integer.parseInt(name.group(1)) >= applications;
                (isBeyond ? removed.withArrayProperty(list) : kept).add(entry);
            }
            if (file.has(list)) {
                file.set(list, kept);
            }
        }
        return removed;
    }

    public List<String> machines() {
        return List.copyOf(names);
    }

    public String product(String machine) {
        return file.findParents("product").stream()
                .filter(entry -> entry.path("name").asText().equals(machine)
                        || entry.path("nodes").valueStream().anyMatch(node -> node.asText()
                                .equals(machine)))
                .findFirst()
                .orElseThrow()
                .path("product")
                .asText();
    }

    public String json() {
        return file.toString();
    }

    /// A temporary file, which is deleted when this process ends.
    public Path write() {
        try {
            Path path = Files.writeString(Files.createTempFile("hotfleet-estate", ".json"), json());
            path.toFile().deleteOnExit();
            return path;
        } catch (IOException e) {
            throw Failure.of("cannot write the fleet", e);
        }
    }

    private void fill(int machines) {
        for (String name : take("test", Math.max(2, machines / MACHINES_PER_TEST_SERVER))) {
            describe(add("servers", name), "test", pick(PRODUCTS), "midweek");
        }
        for (int domain = 0; domain <= machines / MACHINES_PER_DOMAIN; domain++) {
            addDomain("dc" + domain);
        }
        for (int number = 0; names.size() < machines; number++) {
            addApplication("app" + number, machines - names.size());
        }
    }

    private void addDomain(String name) {
        String product = pick(PRODUCTS);
        ArrayNode members =
                add("neverTogether", name).put("kind", "domain-controllers").putArray("machines");
        for (String controller : take(name, random.nextInt(2, 6))) {
            members.add(controller);
            describe(add("servers", controller), "domain-controller", product, "night");
        }
    }

    private void addApplication(String name, int room) {
        String role = random.nextBoolean() ? pick(KNOWN_ROLES) : "service-" + random.nextInt(OWN_ROLES);
        String product = pick(PRODUCTS);
        String schedule = pick(SCHEDULES);
        // Most applications are small.
        int size = 1 + random.nextInt(1 + random.nextInt(APPLICATION_SERVERS_MAX));
        List<String> servers = take(name, Math.min(room, size));
        servers.forEach(server -> describe(add("servers", server), role, product, schedule));
        if (room - servers.size() >= CLUSTER_NODES_MAX && random.nextInt(3) == 0) {
            String database = name + "-db";
            ObjectNode cluster = add("clusters", database).put("witness", "cloud");
            describe(cluster, "sql-server", pick(PRODUCTS), schedule);
            take(database, random.nextInt(2, CLUSTER_NODES_MAX + 1)).forEach(cluster.putArray("nodes")::add);
            int relation = random.nextInt(5);
            if (relation == 0) {
                cluster.put("witness", "file-share").put("witnessHost", servers.getFirst());
            } else if (relation == 1 && file.path("order").size() < ORDERS_MAX) {
                ObjectNode order = file.withArrayProperty("order").addObject();
                order.putArray("first").add(database);
                servers.forEach(order.putArray("then")::add);
            }
        }
    }

    private List<String> addStandAloneHosts(int count) {
        List<String> hosts = take("host", count);
        hosts.forEach(host -> describe(add("servers", host), "hyper-v", "2025", pick(SCHEDULES)));
        return hosts;
    }

    private List<String> addClusteredHosts(int count) {
        List<String> hosts = new ArrayList<>();
        for (int left = Math.ceilDiv(count, HOSTS_PER_CLUSTER); left > 0; left--) {
            ObjectNode cluster = add("clusters", "hv" + left).put("witness", "cloud");
            describe(cluster, "hyper-v", "2025", pick(SCHEDULES));
            List<String> nodes = take("hv" + left, (count - hosts.size()) / left);
            nodes.forEach(cluster.putArray("nodes")::add);
            hosts.addAll(nodes);
        }
        return hosts;
    }

    /// Partners follow each other in the list, so they get different hosts if there are enough.
    private void place(List<String> guests, List<String> hosts) {
        for (int i = 0; i < hosts.size(); i++) {
            String host = hosts.get(i);
            ArrayNode own = add("failsTogether", "on-" + host).put("host", host).putArray("machines");
            for (int guest = i; guest < guests.size(); guest += hosts.size()) {
                own.add(guests.get(guest));
            }
        }
    }

    private static void describe(ObjectNode entry, String role, String product, String schedule) {
        entry.put("product", "windows-server-" + product)
                .put("window", schedule)
                .putArray("roles")
                .add(role);
        if (product.endsWith("azure-edition")) {
            entry.put("platform", "azure");
        }
    }

    private ObjectNode add(String list, String name) {
        return file.withArrayProperty(list).addObject().put("name", name);
    }

    private List<String> take(String prefix, int count) {
        List<String> taken = IntStream.rangeClosed(1, count)
                .mapToObj(number -> prefix + "-" + number)
                .toList();
        names.addAll(taken);
        return taken;
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
