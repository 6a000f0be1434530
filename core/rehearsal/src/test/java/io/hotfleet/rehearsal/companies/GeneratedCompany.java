package io.hotfleet.rehearsal.companies;

import io.hotfleet.rehearsal.companies.Company.Schedule;
import io.hotfleet.rehearsal.companies.Company.Server;
import io.hotfleet.rehearsal.companies.Company.Service;
import io.hotfleet.rehearsal.companies.Company.Service.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/// Generates a company of 61 to 76 servers: hosts, controllers, SQL and file clusters, farms, pairs and applications in
/// tiers. Twelve consecutive seeds combine each schedule with each way of naming servers.
///
/// Not everything that looks like a pair is one. File, print and management servers share a role and a name but no
/// work, and so do some batch servers of one application.
final class GeneratedCompany {
    private static final int SERVERS_MIN = 61;
    private static final int SERVERS_MAX = 76;
    private static final int APPLICATION_SERVERS_MAX = 9;
    private static final List<String> APPLICATIONS = List.of(
            "Shop",
            "ERP",
            "CRM",
            "HR",
            "Portal",
            "DMS",
            "MES",
            "BI",
            "Billing",
            "Intranet",
            "PLM",
            "Payroll",
            "WMS",
            "EDI",
            "Booking",
            "Tickets");
    private static final List<String> SYSTEMS =
            List.of("Windows Server 2025 Standard", "Windows Server 2025 Datacenter", "Windows Server 2019 Standard");

    private enum Naming {
        /// SHOP-WEB01
        BY_APPLICATION,
        /// WEB07, numbered across all applications
        BY_ROLE,
        /// SRV042, apart from controllers and hosts
        NUMBERED
    }

    /// The servers of one application that do the same work.
    ///
    /// @param night 0 or 1, where the schedule has two
    private record Tier(String application, String code, String role, int night) {}

    private final SplittableRandom random;
    private final Schedule schedule;
    private final Naming naming;
    private final List<Server> servers = new ArrayList<>();
    private final List<Service> services = new ArrayList<>();
    private final List<String> hosts = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    private GeneratedCompany(long seed) {
        random = new SplittableRandom(seed);
        schedule = List.of(Schedule.values()).get(Math.floorMod(seed, Schedule.values().length));
        naming = List.of(Naming.values()).get(Math.floorMod(seed, Naming.values().length));
    }

    static Company of(long seed) {
        return new GeneratedCompany(seed).company();
    }

    private Company company() {
        int size = random.nextInt(SERVERS_MIN, SERVERS_MAX + 1);
        hosts();
        infrastructure();
        for (String application : APPLICATIONS) {
            if (servers.size() + APPLICATION_SERVERS_MAX <= size) {
                application(application);
            }
        }
        while (servers.size() < size) {
            single(new Tier("", "MGMT", "Management", night()), anyHost(), List.of());
        }
        return new Company(schedule, List.copyOf(servers), List.copyOf(services));
    }

    /// Either ESXi, which the spreadsheet does not list, or a Hyper-V cluster.
    private void hosts() {
        if (random.nextBoolean()) {
            hosts.addAll(List.of("esx01", "esx02", "esx03", "esx04"));
        } else {
            hosts.addAll(cluster(new Tier("Virtualisation", "HV", "Hyper-V", 1), "HVCL01", 3));
        }
        String branch = single(new Tier("Branch", "HVB", "Hyper-V", 0), "", List.of());
        single(new Tier("Branch", "FILE", "File server", 0), branch, List.of());
    }

    private void infrastructure() {
        for (String code : List.of("WEB", "APP", "SQL")) {
            String name = "TEST-" + code + "01";
            String window = schedule == Schedule.MONTHLY ? "2nd Tue +2 days 19:00-23:00" : "Wed 19:00-23:00";
            servers.add(new Server(name, system(), code, "Sandbox", anyHost(), "", "", List.of(), "Test", window));
        }
        group(Kind.CONTROLLERS, new Tier("Directory", "DC", "Domain controller", 0), 3, false, List.of());
        cluster(new Tier("Files", "FSN", "File server", night()), "FSCL01", 2);
        group(Kind.FARM, new Tier("Network", "DHCP", "DHCP", night()), 2, false, List.of());
        group(Kind.FARM, new Tier("Sign-in", "ADFS", "ADFS", night()), 2, true, List.of());
        group(Kind.FARM, new Tier("Desktops", "RDS", "RDS", night()), random.nextInt(3, 9), true, List.of());
        lookAlikes(new Tier("", "FILE", "File server", night()), random.nextInt(1, 3));
        lookAlikes(new Tier("", "PRINT", "Print server", night()), random.nextInt(1, 3));
    }

    private void application(String name) {
        int night = night();
        Tier data = new Tier(name, "SQL", "SQL Server", night);
        List<String> below = random.nextInt(5) == 0
                ? cluster(data, name.toUpperCase(Locale.ROOT) + "CL", 2)
                : List.of(single(data, anyHost(), List.of()));
        if (random.nextInt(3) > 0) {
            below = tier(new Tier(name, "APP", "Application server", night), random.nextInt(1, 3), false, below);
        }
        int webServers = List.of(1, 2, 2, 2, 3).get(random.nextInt(5));
        tier(new Tier(name, "WEB", "Web server", night), webServers, true, below);
        if (random.nextInt(6) == 0) {
            lookAlikes(new Tier(name, "JOB", "Batch", night), 2);
        }
    }

    private List<String> tier(Tier tier, int size, boolean balanced, List<String> below) {
        return size == 1 ? List.of(single(tier, anyHost(), below)) : group(Kind.FARM, tier, size, balanced, below);
    }

    private void lookAlikes(Tier tier, int count) {
        for (int i = 0; i < count; i++) {
            single(tier, anyHost(), List.of());
        }
    }

    private String single(Tier tier, String host, List<String> below) {
        return add(tier, system(), host, "", "", below, tier.night());
    }

    private List<String> group(Kind kind, Tier tier, int size, boolean balanced, List<String> below) {
        String system = system();
        String pool = balanced ? "lb-" + tier.application().toLowerCase(Locale.ROOT) : "";
        List<String> members = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            boolean alternates = schedule == Schedule.SPLIT || kind == Kind.CONTROLLERS;
            members.add(add(tier, system, anyHost(), "", pool, below, alternates ? i % 2 : tier.night()));
        }
        services.add(new Service(kind, members));
        return members;
    }

    private List<String> cluster(Tier tier, String name, int size) {
        List<String> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            String host = hosts.isEmpty() ? "" : hosts.get(i % hosts.size());
            nodes.add(add(tier, "Windows Server 2025 Datacenter", host, name, "", List.of(), tier.night()));
        }
        services.add(new Service(Kind.CLUSTER, nodes));
        return nodes;
    }

    private String add(
            Tier tier, String system, String host, String cluster, String pool, List<String> below, int night) {
        String name = name(tier);
        String group = schedule == Schedule.ONE_NIGHT ? "Production" : "Wave " + (night + 1);
        String days =
                switch (schedule) {
                    case ONE_NIGHT -> "Sat";
                    case WEEKLY, SPLIT -> night == 0 ? "Sat" : "Sun";
                    case MONTHLY -> night == 0 ? "3rd Sat" : "4th Sat";
                };
        servers.add(new Server(
                name,
                system,
                tier.role(),
                tier.application(),
                host,
                cluster,
                pool,
                below,
                group,
                days + " 22:00-04:00"));
        return name;
    }

    private String name(Tier tier) {
        boolean keepsCode = tier.code().equals("DC") || tier.role().equals("Hyper-V");
        if (naming == Naming.NUMBERED && !keepsCode) {
            return String.format(Locale.ROOT, "SRV%03d", numbers.merge("SRV", 1, Integer::sum));
        }
        boolean prefixed = naming == Naming.BY_APPLICATION && APPLICATIONS.contains(tier.application());
        String stem = (prefixed ? tier.application().toUpperCase(Locale.ROOT) + "-" : "") + tier.code();
        return String.format(Locale.ROOT, "%s%02d", stem, numbers.merge(stem, 1, Integer::sum));
    }

    private int night() {
        return random.nextInt(2);
    }

    private String system() {
        return SYSTEMS.get(random.nextInt(SYSTEMS.size()));
    }

    private String anyHost() {
        return hosts.get(random.nextInt(hosts.size()));
    }
}
