package io.hotfleet.rehearsal.stress;

import static io.hotfleet.inventory.setup.FleetText.fields;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.windows.MachineRole;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes a [TestBed] as a scenario file.
///
/// @param naming replaces every name
record BedText(TestBed bed, UnaryOperator<String> naming) {
    private static final int FLEET_NAME_MAX = 63;

    /// The same text for beds that differ only in their names.
    static String shape(TestBed bed, YearMonth month) {
        List<String> names = bed.names();
        return bed.kind()
                + bed.domains().stream().map(TestBed.Domain::type).toList().toString()
                + bed.servers().stream()
                        .map(server -> server.traits() + " " + server.window())
                        .toList()
                + new BedText(bed, name -> "n" + names.indexOf(name)).scenario("", month, month, List.of(), List.of());
    }

    static String of(
            TestBed bed,
            String comment,
            YearMonth from,
            YearMonth to,
            List<Map<String, Object>> events,
            List<String> faulty) {
        return new BedText(bed, UnaryOperator.identity()).scenario(comment, from, to, events, faulty);
    }

    private String scenario(
            String comment, YearMonth from, YearMonth to, List<Map<String, Object>> events, List<String> faulty) {
        FleetText text = new FleetText();
        text.comment(comment);
        String fleet =
                ("stress-" + naming.apply(bed.name())).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        text.section(
                "fleet",
                fleet.substring(0, Math.min(fleet.length(), FLEET_NAME_MAX)).replaceAll("-$", ""));
        text.section("defaults", fields("kb", "up-to-date"));
        List<Cluster> clusters = bed.clusters().stream()
                .filter(cluster -> cluster.nodes().size() > 1)
                .toList();
        text.section("clusters", clusters.stream().map(this::cluster).toList());
        text.servers(bed.servers().stream()
                .filter(server ->
                        clusters.stream().noneMatch(cluster -> cluster.nodes().contains(server.name())))
                .map(server -> machine(server, server.window(), true))
                .toList());
        text.groups(bed.groups().stream()
                .filter(group ->
                        bed.kind() != TestBed.Kind.CONTROLLERS || !group.name().equals(bed.name()))
                .map(group -> new MachineGroup(
                        naming.apply(group.name()), group.kind(), names(group.machines()), limits(group)))
                .toList());
        text.section(
                "failsTogether",
                bed.domains().stream()
                        .map(domain -> fields(
                                "name",
                                name(domain.name()),
                                "machines",
                                names(domain.machines()),
                                "witnesses",
                                names(domain.witnesses()),
                                "host",
                                name(domain.host())))
                        .toList());
        text.assumptions(bed.assumed());
        text.policy(policy());
        text.section("events", TestBed.union(lastingOutages(from), events));
        text.section(
                "scenario",
                fields(
                        "from",
                        from,
                        "to",
                        to.equals(from) ? null : to,
                        "faulty",
                        faulty.isEmpty() ? null : faulty,
                        "expect",
                        expect(!faulty.isEmpty())));
        return text.toString();
    }

    /// The subject is the outage, so neither harm nor a late update fails the scenario.
    private Map<String, Object> expect(boolean hasFaultyUpdate) {
        return fields(hasFaultyUpdate ? "harmed" : "notUpdated", bed.servers().size());
    }

    /// A group can have shrunk so far that a file with its minimum would be refused.
    private static GroupLimits limits(MachineGroup group) {
        int members = group.machines().size();
        return group.limits().fault(group.kind(), members).isEmpty()
                ? group.limits()
                : new GroupLimits(null, MemberCount.of(members - 1), null).over(group.limits());
    }

    /// They begin a minute apart, so that dynamic quorum has adapted to each.
    private List<Map<String, Object>> lastingOutages(YearMonth month) {
        Instant start = PatchTuesday.releaseInstant(PatchTuesday.of(month));
        String end = start.plus(PatchNight.HORIZON).toString();
        List<Map<String, Object>> events = new ArrayList<>();
        for (String machine : bed.down()) {
            events.add(fields(
                    "from",
                    start.plus(Duration.ofMinutes(events.size())).toString(),
                    "to",
                    end,
                    "machine",
                    name(machine),
                    "offline",
                    true));
        }
        return events;
    }

    private Map<String, Object> cluster(Cluster cluster) {
        return fields(
                "name",
                name(cluster.name()),
                "witness",
                cluster.witness(),
                "witnessHost",
                name(cluster.witnessHost() == null ? cluster.witnessCluster() : cluster.witnessHost()),
                "dynamicQuorum",
                cluster.dynamicQuorum() ? null : false,
                "storageSpacesDirect",
                cluster.storageSpacesDirect() ? true : null,
                "window",
                bed.server(cluster.nodes().getFirst()).window(),
                "clusteredRoles",
                cluster.clusteredRoles().stream()
                        .filter(role -> role.count() > 0)
                        .map(role -> fields("type", role.type(), "count", role.count()))
                        .toList(),
                "nodes",
                cluster.nodes().stream()
                        .map(node -> machine(
                                bed.server(node), null, !cluster.withoutVote().contains(node)))
                        .toList());
    }

    /// `vbs: off` stands for whatever keeps a machine from hotpatching.
    private Map<String, Object> machine(TestBed.Server server, @Nullable String window, boolean votes) {
        boolean isBlocked = !server.hotpatches() && !Product.predatesHotpatching(server.product());
        Optional<String> staysOn = bed.domains().stream()
                .filter(domain -> domain.staying().contains(server.name()))
                .findFirst()
                .map(domain -> name(domain.host()));
        return fields(
                "name",
                name(server.name()),
                "product",
                Product.SERVER_2025.is(server.product()) ? null : server.product(),
                "vbs",
                isBlocked ? "off" : null,
                "window",
                window,
                "nodeWeight",
                votes ? null : 0,
                "roles",
                role(server).map(List::of).orElse(null),
                "domain",
                bed.members().contains(server.name()) ? sharedDomain() : null,
                "runsOn",
                staysOn.orElse(null),
                "migrates",
                staysOn.isPresent() ? false : null);
    }

    /// The controllers of a subject are of one domain. Null unless their DNS names would suggest several.
    private @Nullable String sharedDomain() {
        boolean areControllers = bed.groups().stream()
                .anyMatch(group -> group.kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS
                        && group.name().equals(bed.name()));
        List<String> suffixes = names(bed.members()).stream()
                .flatMap(member -> ControllerDomains.suffix(member).stream())
                .distinct()
                .toList();
        return areControllers && suffixes.size() > 1 ? suffixes.getFirst() : null;
    }

    private Optional<String> role(TestBed.Server server) {
        if (bed.kind() == TestBed.Kind.CONTROLLERS && bed.members().contains(server.name())) {
            return Optional.of(MachineRole.DOMAIN_CONTROLLER);
        }
        return server.is(TestBed.Trait.SPARE_HOST) ? Optional.of(MachineRole.HYPER_V) : Optional.empty();
    }

    /// Only the rings that have one of the servers remain, since the update is assumed to have passed the others.
    private Policy policy() {
        Policy policy = bed.policy();
        List<Integer> used = bed.servers().stream()
                .map(TestBed.Server::ring)
                .distinct()
                .sorted()
                .toList();
        List<Policy.Ring> rings = new ArrayList<>();
        for (int ring : used.subList(0, used.size() - 1)) {
            List<String> machines = bed.servers().stream()
                    .filter(server -> server.ring() == ring)
                    .map(TestBed.Server::name)
                    .toList();
            rings.add(new Policy.Ring(
                            policy.ringName(ring), 0, policy.rings().get(ring).soakMinutes())
                    .assigning(names(machines)));
        }
        rings.add(new Policy.Ring(policy.ringName(used.getLast()), 100, 0));
        List<Freeze> freezes = policy.allFreezes().stream()
                .filter(freeze -> rings.stream().anyMatch(ring -> freeze.covers(ring.name())))
                .toList();
        List<Policy.Order> order = policy.orders().stream()
                .map(one -> new Policy.Order(names(one.first()), names(one.then())))
                .toList();
        List<String> mayStop = Stream.concat(
                        bed.clusters().stream().map(Cluster::name),
                        bed.groups().stream().map(MachineGroup::name))
                .filter(policy::allowsOutageOf)
                .map(name -> bed.kind() == TestBed.Kind.CONTROLLERS && name.equals(bed.name())
                        ? ControllerDomains.NAME
                        : name)
                .toList();
        return policy.with(PolicySetting.RINGS, rings)
                .with(PolicySetting.ALLOW_OUTAGES, mayStop.isEmpty() ? null : names(mayStop))
                .with(PolicySetting.FREEZES, freezes.isEmpty() ? null : freezes)
                .with(PolicySetting.ORDER, order.isEmpty() ? null : order);
    }

    private List<String> names(List<String> names) {
        return names.stream().map(naming).toList();
    }

    private @Nullable String name(@Nullable String name) {
        return name == null ? null : naming.apply(name);
    }
}
