package io.hotfleet.planner.model;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.cluster.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The servers of one [ApplicationHistory], and what they really need. Each tier is a single server, a cluster or a
/// group, and needs one or two lower tiers. Some servers are guests.
final class ApplicationEstate {

    enum Shape {
        SINGLE,
        CLUSTER,
        GROUP
    }

    static final class Server {
        final String name;
        final int number;
        final List<Tier> needs = new ArrayList<>();
        Tier tier;
        Server host;
        boolean hasScript;
        boolean scriptFails;
        Update has;
        Update due;
        int seq;
        boolean isHeld;

        /// It is down for a restart that Hotfleet has ordered, its own or its host's.
        boolean restarts;

        /// It runs, but neither Hotfleet nor its application's users can reach it.
        boolean isCutOff;

        /// Its application has lost a connection, and only a script or a restart repairs that.
        boolean isBroken;

        /// Its script has failed since its last restart. Hotfleet cannot know whether the application works anyway.
        boolean hasFailedScript;

        /// A restart has interrupted it since its script last ran.
        boolean wasInterrupted;

        Server(String name, int number) {
            this.name = name;
            this.number = number;
        }

        boolean isReachable() {
            return !restarts && !isCutOff;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    record Tier(String name, Shape shape, List<Server> servers) {

        @Override
        public String toString() {
            return name;
        }
    }

    final List<Server> servers = new ArrayList<>();
    final List<Tier> tiers = new ArrayList<>();

    /// What the user has written under `needs`, by tier.
    private final Map<Tier, List<String>> declared = new LinkedHashMap<>();

    ApplicationEstate(Dice dice) {
        List<Server> hosts = dice.oneIn(2) ? List.of(add("hv-1"), add("hv-2")) : List.of();
        for (int level = 0, levels = 3 + dice.below(3); level < levels; level++) {
            Shape shape = dice.pick(List.of(Shape.SINGLE, Shape.SINGLE, Shape.SINGLE, Shape.CLUSTER, Shape.GROUP));
            Tier tier = new Tier(String.valueOf((char) ('z' - level * 7 % 11)) + "tier", shape, new ArrayList<>());
            Set<Tier> needed = new LinkedHashSet<>();
            for (int count = level == 0 ? 0 : dice.of(1, 1, 2); count > 0; count--) {
                needed.add(dice.pick(tiers));
            }
            for (int i = 0; i < (shape == Shape.SINGLE ? 1 : 2); i++) {
                Server server = add(tier.name() + "-" + (i + 1));
                server.tier = tier;
                server.needs.addAll(needed);
                server.hasScript = !dice.oneIn(4);
                server.scriptFails = dice.oneIn(12);
                if (!hosts.isEmpty() && shape != Shape.CLUSTER && dice.oneIn(2)) {
                    server.host = shape == Shape.SINGLE ? dice.pick(hosts) : hosts.get(i);
                }
                tier.servers().add(server);
            }
            declared.put(
                    tier,
                    needed.stream()
                            .flatMap(lower -> spelled(lower, dice).stream())
                            .toList());
            tiers.add(tier);
        }
    }

    private Server add(String name) {
        servers.add(new Server(name, servers.size() + 1));
        return servers.getLast();
    }

    /// A service is named by itself, by a node, or by all its members.
    private static List<String> spelled(Tier tier, Dice dice) {
        if (tier.shape() != Shape.SINGLE && dice.oneIn(2)) {
            return List.of(tier.name());
        }
        return names(tier.shape() == Shape.CLUSTER ? tier.servers().subList(0, 1) : tier.servers());
    }

    static List<String> names(List<Server> servers) {
        return servers.stream().map(server -> server.name).toList();
    }

    List<ApplicationEntry> applications() {
        return tiers.stream()
                .map(tier -> new ApplicationEntry("erp", names(tier.servers()), declared.get(tier)))
                .toList();
    }

    List<Placement> placements() {
        return servers.stream()
                .filter(host -> !guestsOf(host).isEmpty())
                .map(host -> Placement.on(host.name, names(guestsOf(host)), List.of()))
                .toList();
    }

    List<Server> guestsOf(Server host) {
        return servers.stream().filter(guest -> guest.host == host).toList();
    }

    /// The servers that lose something that they need if these are down.
    List<Server> interruptedBy(Collection<Server> down) {
        List<Server> found = new ArrayList<>();
        for (Server server : servers) {
            if (server.needs.stream().anyMatch(tier -> tier.servers().stream()
                    .allMatch(member -> down.contains(member) || found.contains(member)))) {
                found.add(server);
            }
        }
        return found;
    }

    boolean isInterruptedNow(Server server) {
        return interruptedBy(servers.stream().filter(other -> other.restarts).toList())
                .contains(server);
    }

    List<Server> downWith(Server restarting) {
        return Stream.concat(Stream.of(restarting), guestsOf(restarting).stream())
                .toList();
    }

    /// Whether a script or a restart would repair the server's application now. It would not while everything in a
    /// lower tier is restarting, or has yet to reconnect. A server that nobody can reach or repair is left aside.
    boolean canConnect(Server server) {
        return server.needs.stream().allMatch(tier -> tier.servers().stream().anyMatch(this::serves));
    }

    private boolean serves(Server server) {
        return server.isCutOff || (!server.restarts && !(server.isBroken && !server.scriptFails) && canConnect(server));
    }
}
