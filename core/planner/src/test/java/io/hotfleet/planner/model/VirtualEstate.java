package io.hotfleet.planner.model;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Command;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A random estate of hosts, nested hosts and guests as it really is, whatever the engine has been told.
final class VirtualEstate {
    /// In `allowOutages`, it covers every domain.
    private static final String CONTROLLERS = "domain-controllers";

    final List<Server> servers = new ArrayList<>();
    final List<Server> hosts = new ArrayList<>();
    final List<Redundancy> services = new ArrayList<>();
    final List<String> allowedOutages = new ArrayList<>();

    /// The clusters whose cloud witness has failed.
    final Set<Redundancy> withoutWitness = new HashSet<>();

    final Set<Server> paused = new HashSet<>();

    /// Whether each domain has a group of its controllers, in an estate with several.
    boolean hasGroupPerDomain;

    private final Dice dice;

    static final class Server {
        final int number;
        final String name;
        /// Null for a physical machine.
        Server host;
        String cluster;
        List<String> roles = List.of();
        /// Null unless it is a controller in an estate with several domains.
        String domain;
        boolean isClusteredRole;
        /// Whether its host saves it, and does not turn it off.
        boolean isSaved;
        int startDelay;
        boolean up = true;
        /// When it is up again, provided that its host is; NEVER while it waits for its host.
        long upAt;
        long failedAt;
        long bootedAt;

        /// Whether the month's update keeps it from starting its virtual machines.
        boolean breaks;

        /// Before then, none of its virtual machines starts.
        long startsGuestsAt;

        boolean isSlow;

        /// The update that its installer has last applied. Windows does not apply it again while it awaits a restart.
        Update applied;

        /// Whether an operator has accepted that its host interrupts its job.
        boolean mayBeInterrupted;

        /// Null until its agent has sent a list.
        List<ReportedVm> lastList;

        boolean isHeld;
        /// Whether it has lost power with the month's update, which nobody has accepted.
        boolean isHarmed;

        Update has;
        Update due;
        /// Null while it is idle.
        Job job;
        /// When it went down for its job; NEVER while it has not.
        long restartedAt = Minutes.NEVER;

        int seq;

        Server(int number, String name) {
            this.number = number;
            this.name = name;
        }

        boolean isPatched() {
            return has.equals(due);
        }

        /// Some machines have the agent of 0.7.0, which states none.
        boolean statesSteps() {
            return number % 3 != 0 && job.command() != null;
        }

        boolean isRestarting() {
            return restartedAt < Minutes.NEVER;
        }

        /// For Hyper-V, a virtual machine keeps running while Windows restarts inside it.
        boolean isRunning() {
            return up || (isRestarting() && failedAt < restartedAt);
        }

        boolean migrates() {
            return isClusteredRole && host != null && host.cluster != null;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /// @param command null if another tool does the work
    /// @param update null for a plain restart
    /// @param installedAt when it has installed, or else downloaded
    record Job(
            Command command,
            Command.Action action,
            Update update,
            boolean restart,
            long begun,
            long installedAt,
            boolean isDownloading) {
        Job installingUntil(long minute) {
            return new Job(command, action, update, restart, begun, minute, false);
        }
    }

    enum Kind {
        CLUSTER,
        CONTROLLERS,
        AVAILABILITY_GROUP,
        GROUP
    }

    /// Every cluster has three votes, so it needs two with or without dynamic quorum.
    ///
    /// @param witness null if it has three nodes, or its witness in the cloud
    record Redundancy(String name, Kind kind, List<Server> members, Server witness, StatedLimits limits) {
        Redundancy(String name, Kind kind, List<Server> members, Server witness) {
            this(name, kind, members, witness, StatedLimits.NONE);
        }

        List<Server> all() {
            return Stream.concat(members.stream(), Stream.ofNullable(witness)).toList();
        }

        boolean servesWithout(Predicate<Server> isDown) {
            long down = all().stream().filter(isDown).count();
            return kind == Kind.CLUSTER ? down < 2 : members.size() - down >= limits.needed(members.size());
        }
    }

    VirtualEstate(Dice dice, boolean hasDomains, boolean hasFarm) {
        this.dice = dice;
        if (dice.oneIn(3)) {
            hosts.addAll(add("node", dice.of(2, 3), false));
            addCluster("node", List.copyOf(hosts));
        }
        hosts.addAll(add("hv", hosts.isEmpty() ? dice.of(1, 2, 2, 3, 3) : dice.of(0, 1), false));
        if (dice.oneIn(4)) {
            hosts.addAll(add("nested", 1, true));
        }
        hosts.forEach(host -> host.roles = List.of("hyper-v"));
        if (hasDomains) {
            addDomains();
        } else if (!dice.oneIn(3)) {
            List<Server> controllers = add("dc", dice.of(2, 2, 3), true);
            controllers.forEach(controller -> controller.roles = List.of("domain-controller"));
            services.add(new Redundancy(CONTROLLERS, Kind.CONTROLLERS, controllers, null));
        }
        if (dice.oneIn(2)) {
            addCluster("sql", add("sql", dice.of(2, 3), true));
        }
        if (dice.oneIn(3)) {
            services.add(new Redundancy(
                    "web", dice.oneIn(2) ? Kind.GROUP : Kind.AVAILABILITY_GROUP, add("web", 2, true), null));
        }
        if (hasFarm) {
            services.add(new Redundancy(
                    "shop", Kind.GROUP, add("shop", dice.of(3, 4, 6), true), null, StatedLimits.random(dice)));
        }
        add("app", dice.below(3), true);
        services.stream()
                .map(Redundancy::name)
                .filter(name -> !name.equals("node") && dice.oneIn(4))
                .forEach(allowedOutages::add);
    }

    /// A domain's only controller is no service that a restart could keep up.
    private void addDomains() {
        hasGroupPerDomain = dice.oneIn(2);
        for (String name : List.of("north", "south", "west").subList(0, dice.of(2, 2, 3))) {
            List<Server> controllers = add("dc-" + name, dice.of(1, 2, 2, 3), true);
            for (Server controller : controllers) {
                controller.roles = List.of("domain-controller");
                controller.domain = name + ".example";
            }
            if (controllers.size() > 1) {
                services.add(
                        new Redundancy(CONTROLLERS + "." + name + ".example", Kind.CONTROLLERS, controllers, null));
            }
        }
        if (dice.oneIn(6)) {
            allowedOutages.add(CONTROLLERS);
        }
    }

    private void addCluster(String name, List<Server> nodes) {
        nodes.forEach(node -> node.cluster = name);
        Server witness = nodes.size() == 2 && dice.oneIn(2)
                ? add("share-of-" + name, 1, true).getFirst()
                : null;
        services.add(new Redundancy(name, Kind.CLUSTER, nodes, witness));
    }

    private List<Server> add(String prefix, int count, boolean mayBeVirtual) {
        List<Server> added = new ArrayList<>();
        int first = dice.below(6);
        for (int i = 1; i <= count; i++) {
            Server server = new Server(servers.size() + 1, prefix + "-" + i);
            if (mayBeVirtual && !dice.oneIn(6)) {
                server.host = dice.oneIn(4) ? dice.pick(hosts) : hosts.get((first + i) % hosts.size());
                server.isClusteredRole = dice.oneIn(2);
                server.isSaved = dice.oneIn(2);
                server.startDelay = dice.of(0, 4);
            }
            servers.add(server);
            added.add(server);
        }
        return added;
    }

    List<Server> guestsOf(Server host) {
        return servers.stream().filter(server -> host.equals(server.host)).toList();
    }

    /// The machine, and all that go down when it restarts.
    List<Server> downWith(Server machine) {
        List<Server> down = new ArrayList<>(List.of(machine));
        guestsOf(machine).stream().filter(guest -> !guest.migrates()).forEach(guest -> down.addAll(downWith(guest)));
        return down;
    }

    boolean cannotSpare(Redundancy service, Server machine) {
        return !service.servesWithout(downWith(machine)::contains);
    }

    boolean mayStop(Redundancy service, Server machine) {
        return (service.kind() == Kind.GROUP
                        && service.limits().isProposed()
                        && !service.limits().hasMinimum())
                || (service.kind() == Kind.CONTROLLERS && allowedOutages.contains(CONTROLLERS))
                || allowedOutages.contains(service.name())
                || downWith(machine).containsAll(hosts);
    }

    boolean mustNotRestart(Server machine) {
        return services.stream().anyMatch(service -> cannotSpare(service, machine) && !mayStop(service, machine));
    }

    List<Placement> placements() {
        List<Placement> placements = new ArrayList<>();
        for (Server host : hosts) {
            List<Server> guests = guestsOf(host);
            if (!guests.isEmpty()) {
                placements.add(Placement.on(
                        host.name,
                        names(guests),
                        names(guests.stream()
                                .filter(guest -> !guest.isClusteredRole)
                                .toList())));
            }
        }
        return placements;
    }

    static List<String> names(List<Server> servers) {
        return servers.stream().map(server -> server.name).toList();
    }
}
