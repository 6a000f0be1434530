package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.round.FleetMemory;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A seeded fleet in a baseline month, whose agents report lists, roles, domains, clusters and hardware ids that need
/// not be true. It is large and loosely connected, so that most reports concern only a part of it.
final class ReportingEstate {
    private static final List<String> ROLES =
            List.of("domain-controller", "domain-controller", "hyper-v", "dns", "sql-server");
    private static final List<String> CLAIMS = List.of("node", "db1", "unknown", "other");
    private static final int HARDWARE_IDS = 12;

    final InMemoryLiveFleet fleet;
    final List<String> log = new ArrayList<>();

    private final Dice dice;
    private final Update installed;
    private final List<String> hosts = new ArrayList<>();
    private final List<String> guests = new ArrayList<>();
    private final List<String> all = new ArrayList<>();
    private final Map<String, List<ReportedVm>> lists = new HashMap<>();
    private final Map<String, List<String>> roles = new HashMap<>();
    private final Map<String, String> claims = new HashMap<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> withoutAgent = new HashSet<>();

    private FleetMemory leader = FleetMemory.withoutSweep();

    ReportingEstate(long seed) {
        dice = new Dice(seed);
        Vendor vendor = new Vendor();
        IntStream.range(0, 4).forEach(month -> vendor.publishMonth());
        installed = vendor.updates.getFirst();
        fleet = new InMemoryLiveFleet(
                "fleet",
                RandomFleet.definition(policy(), !dice.oneIn(3), seed),
                Catalogue.of(vendor.updates.stream().map(Update::release).toList()),
                Minutes.instant(vendor.newest().appears + 60));
        hosts.addAll(register(null, "hv", 5));
        hosts.addAll(cluster("node", 3, null));
        guests.addAll(register(null, "vm", 14));
        guests.addAll(cluster("db1", 3, null));
        guests.addAll(cluster("db2", 2, "vm-5"));
        fleet.register(new MachineGroup("web", MachineGroup.Kind.GENERAL, List.of("vm-1", "vm-2")));
        fleet.register(new MachineGroup("app", MachineGroup.Kind.GENERAL, List.of("vm-3", "vm-4", "vm-5")));
        withoutAgent.add(dice.pick(guests));
        if (dice.oneIn(2)) {
            fleet.hold(new FleetHold("dns", null, null, "dns", "test", fleet.real(), null));
        }
    }

    private Policy policy() {
        Policy.Ring broad = new Policy.Ring("broad", 100, 0);
        List<Policy.Ring> rings = dice.pick(List.of(
                List.of(broad),
                List.of(broad),
                List.of(new Policy.Ring("pilot", 30, 8), broad),
                List.of(
                        new Policy.Ring("pilot", 20, 8, null, null, null, 1, null, null),
                        new Policy.Ring("broad", 100, 0, null, null, null, null, 50.0, 8))));
        Policy.Order order = new Policy.Order(List.of("vm-6"), List.of("vm-7"));
        Placement declared = Placement.on("hv-1", List.of("vm-1", "vm-8"), List.of());
        Policy policy = new Policy(null, null, dice.of(0, 8), rings)
                .with(PolicySetting.ORDER, dice.oneIn(3) ? List.of(order) : null)
                .with(PolicySetting.PLACEMENTS, dice.oneIn(3) ? List.of(declared) : null);
        log.add(policy.toString());
        return policy;
    }

    private List<String> cluster(String name, int nodes, String witnessHost) {
        fleet.register(new ClusterSpec(
                name, true, null, null, names(name, nodes), List.of(), witnessHost, Quorum.Mode.DEFAULT));
        return register(name, name, nodes);
    }

    private List<String> register(String cluster, String prefix, int count) {
        List<String> names = names(prefix, count);
        Standing.Told told = new Standing.Told(installed.product, installed.kb, null, null);
        fleet.register(names.stream()
                .map(name -> new MachineSpec(name, told, List.of(), cluster, null, null))
                .toList());
        all.addAll(names);
        return names;
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + "-" + i).toList();
    }

    void changeLeader() {
        log.add("a new leader takes over");
        leader = FleetMemory.withoutSweep();
    }

    void wakeAll() {
        fleet.holds().wakeAll(fleet.members().extent().clock() - 1);
    }

    /// Runs rounds until the last decision has been counted.
    void settle() {
        FleetRound.settle(() -> Optional.of(round()));
        round();
    }

    private FleetRound.Turn round() {
        return new FleetRound(fleet.context(), leader).run(Duration.ofSeconds(1));
    }

    /// Some minutes pass, in which machines fail, return and finish their commands.
    void work() {
        fleet.setTime(fleet.real().plus(Duration.ofMinutes(dice.of(1, 3, 3, 20))));
        for (Command command : fleet.feed(0)) {
            String name = all.get(command.machine() - 1);
            if (!down.contains(name) && !withoutAgent.contains(name) && dice.oneIn(10)) {
                send(name, command, Outcome.RESTARTED);
            }
        }
        String name = dice.pick(all);
        if (down.remove(name)) {
            send(name, null, Outcome.ONLINE);
        } else if (!withoutAgent.contains(name) && dice.oneIn(5)) {
            down.add(name);
            send(name, null, Outcome.OFFLINE);
        }
        all.stream()
                .filter(one -> !down.contains(one) && !withoutAgent.contains(one))
                .forEach(one ->
                        fleet.heartbeat(number(one), fleet.node(number(one)).seq()));
    }

    private void send(String name, Command command, Outcome outcome) {
        log.add(name + " reports " + outcome);
        int seq = fleet.node(number(name)).seq() + 1;
        long id = command == null ? 0 : command.id();
        String kb = command == null ? null : command.kb();
        fleet.report(new NodeReport(number(name), seq, fleet.minute(), id, kb, outcome, null, 0, 0, 0, null), true);
    }

    /// One machine reports other facts, or one host another list.
    void report() {
        if (dice.oneIn(3)) {
            reportFacts(dice.pick(all));
        } else {
            reportList(dice.pick(dice.oneIn(12) ? guests : hosts));
        }
    }

    /// Now and then, a host asks for a slot.
    void requestSlot() {
        if (dice.oneIn(4)) {
            String host = dice.pick(hosts);
            log.add(host + " requests a slot");
            fleet.requestSlot(number(host), "agent", Duration.ofMinutes(10));
        }
    }

    private void reportFacts(String name) {
        String id = null;
        String domain = dice.oneIn(2) ? dice.pick(List.of("a.example", "b.example")) : null;
        switch (dice.below(4)) {
            case 0 -> id = hardwareId();
            case 1 -> claims.put(name, claims.get(name) == null ? dice.pick(CLAIMS) : null);
            default ->
                roles.merge(
                        name,
                        List.of(dice.pick(ROLES)),
                        (had, added) -> dice.oneIn(5)
                                ? added
                                : Stream.concat(had.stream(), added.stream())
                                        .distinct()
                                        .toList());
        }
        Membership.Reported facts =
                new Membership.Reported(roles.getOrDefault(name, List.of()), claims.get(name), null, id, domain);
        log.add(name + " reports " + facts);
        fleet.reportFacts(number(name), facts);
    }

    private void reportList(String host) {
        List<ReportedVm> vms = new ArrayList<>(lists.getOrDefault(host, List.of()));
        if (vms.isEmpty() || (vms.size() < 3 && dice.oneIn(2))) {
            String name = dice.oneIn(8) ? "linux" : dice.pick(dice.oneIn(12) ? hosts : guests);
            boolean migrates = host.startsWith("node") && !dice.oneIn(4);
            vms.add(new ReportedVm(name, null, dice.oneIn(3) ? hardwareId() : null, !dice.oneIn(5), migrates, false));
        } else {
            ReportedVm vm = vms.remove(dice.below(vms.size()));
            if (dice.oneIn(2)) {
                vms.add(new ReportedVm(vm.name(), null, vm.hardwareId(), !vm.running(), vm.clustered(), false));
            }
        }
        lists.put(host, vms);
        log.add(host + " lists " + vms.stream().map(ReportingEstate::describe).toList());
        fleet.reportGuests(number(host), vms);
    }

    private static String describe(ReportedVm vm) {
        return "%s %s%s%s"
                .formatted(
                        vm.name(), vm.hardwareId(), vm.running() ? "" : " stopped", vm.clustered() ? " clustered" : "");
    }

    private String hardwareId() {
        return "id-" + dice.below(HARDWARE_IDS);
    }

    private int number(String name) {
        return all.indexOf(name) + 1;
    }
}
