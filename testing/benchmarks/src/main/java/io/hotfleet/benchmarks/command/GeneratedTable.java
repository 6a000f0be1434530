package io.hotfleet.benchmarks.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/// An invented spreadsheet of servers, such as a new user brings. The same size always gives the same table.
///
/// One server in 15 is a Hyper-V host, and every five hosts are a cluster. The guests run on random hosts. Two are
/// domain controllers, and the others belong to applications with one to three web servers, one or two application
/// servers, and a single database or a cluster of two. Every fifth application is a test system.
@NullMarked
final class GeneratedTable {
    private static final String HEADER =
            "Server,Operating system,Role,Application,Host,Failover cluster,Witness,Patch group,Maintenance window";
    private static final int SERVERS_PER_HOST = 15;
    private static final int HOSTS_PER_CLUSTER = 5;
    private static final List<String> PRODUCTS = List.of(
            "Windows Server 2025 Datacenter",
            "Windows Server 2025 Standard",
            "Windows Server 2022 Standard",
            "Windows Server 2019 Standard");
    private static final String NO_CLUSTER = ",";
    private static final String TEST_GROUP = "Test,Wed 19:00-01:00";
    private static final List<String> WAVES =
            List.of("Wave 1,Fri 21:00-05:00", "Wave 2,Sat 21:00-05:00", "Wave 3,Sun 21:00-05:00");

    private final Random random = new Random(1);
    private final List<String> hosts = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private final List<String> farms = new ArrayList<>();
    private final int servers;

    GeneratedTable(int servers) {
        this.servers = servers;
        addHosts(Math.max(2, servers / SERVERS_PER_HOST));
        addControllers();
        for (int number = 1; rows.size() < servers; number++) {
            addApplication(number);
        }
    }

    int servers() {
        return servers;
    }

    String csv() {
        return HEADER + "\n" + String.join("\n", rows) + "\n";
    }

    /// Answers the table's questions, and states every setting whose default differs between versions since 0.8.0.
    String fleetFile(String name) {
        return """
                fleet: %s
                zone: Europe/Berlin
                tables:
                  columns: ["ring=Patch group", "witness=Witness"]
                  leaveOut: [auto]
                  rings:
                    - {group: Wave-1, ring: Production}
                    - {group: Wave-2, ring: Production}
                    - {group: Wave-3, ring: Production}
                  proposals: {accepted: [%s]}
                policy:
                  rings:
                    - {name: Test, soak: 1d, window: "wednesday 19:00-01:00"}
                    - {name: Production, share: 100%%, window: "friday 21:00-05:00"}
                  outOfBand: hotpatch-only
                  ifRestartNeeded: fall-back
                  clusterSoak: 30m
                  otherUpdates: with-restart
                  failureGate: auto
                  healthFindings: hold
                  knownIssues: warn
                  approvalRequired: false
                  whenLate: continue
                defaults:
                  hotpatching: enabled
                """.formatted(name, String.join(", ", farms));
    }

    private void addHosts(int count) {
        int clusters = count / HOSTS_PER_CLUSTER;
        for (int i = 0; i < count; i++) {
            int cluster = i / HOSTS_PER_CLUSTER;
            String name = "HV%03d".formatted(i + 1);
            String membership = cluster < clusters ? "HVCL%02d,Cloud".formatted(cluster + 1) : NO_CLUSTER;
            hosts.add(name);
            addRow(name, PRODUCTS.getFirst(), "Hyper-V", "", "", membership, WAVES.get(cluster % WAVES.size()));
        }
    }

    private void addControllers() {
        for (int i = 0; i < 2; i++) {
            addRow("DC0" + (i + 1), PRODUCTS.get(1), "Domain controller", "", hosts.get(i), NO_CLUSTER, WAVES.get(i));
        }
    }

    /// The databases come first, and the last row of a table is never the first node of a cluster.
    private void addApplication(int number) {
        String name = "A%03d".formatted(number);
        String product = PRODUCTS.get(random.nextInt(PRODUCTS.size()));
        String group = number % 5 == 1 ? TEST_GROUP : WAVES.get(random.nextInt(WAVES.size()));
        boolean clustered = number % 3 == 2 && servers - rows.size() > 1;
        Application application = new Application(name, product, group);
        addTier(application, "SQL", "Database", clustered ? 2 : 1, clustered ? name + "-SQLCL,Cloud" : NO_CLUSTER);
        addTier(application, "APP", "Application", 1 + random.nextInt(2), NO_CLUSTER);
        addTier(application, "WEB", "Web", 1 + random.nextInt(3), NO_CLUSTER);
    }

    private record Application(String name, String product, String groupAndWindow) {}

    private void addTier(Application application, String tier, String role, int wanted, String clusterAndWitness) {
        int size = Math.min(wanted, servers - rows.size());
        boolean inProduction = !application.groupAndWindow().equals(TEST_GROUP);
        if (size > 1 && inProduction && clusterAndWitness.equals(NO_CLUSTER)) {
            farms.add("app.%s.%s".formatted(application.name(), role.toLowerCase(Locale.ROOT)));
        }
        for (int i = 1; i <= size; i++) {
            addRow(
                    "%s-%s%02d".formatted(application.name(), tier, i),
                    application.product(),
                    role,
                    application.name(),
                    hosts.get(random.nextInt(hosts.size())),
                    clusterAndWitness,
                    application.groupAndWindow());
        }
    }

    private void addRow(String... cells) {
        rows.add(String.join(",", cells));
    }
}
