package io.hotfleet.planner.registry;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.PolicyDifference;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.PlacementChange;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The protections that a change of the policy or the members removes, the machines that it takes out of a hold or a
/// freeze, and the groups that it leaves unable to restart.
///
/// @param presentName of a machine that may have been renamed
public record LostProtections(
        FleetSettings before, FleetSettings after, List<FleetHold> holds, UnaryOperator<String> presentName) {

    /// That lose a member, and get a sentence each.
    private static final int GROUPS_MAX = 50;

    public LostProtections(FleetSettings before, FleetSettings after, List<FleetHold> holds) {
        this(before, after, holds, UnaryOperator.identity());
    }

    public List<Message> all() {
        Stream<Message> settings = PolicySetting.ALL.stream()
                .filter(setting -> setting.isWeakened(before.policy(), after.policy()))
                .map(setting -> Message.joined(
                        "; ",
                        new PolicyDifference(before.policy(), after.policy())
                                .of(setting).stream()
                                        .filter(change -> isLoss(setting, change))
                                        .map(Change::sentence)
                                        .toList()));
        Stream<Message> lost = Stream.concat(
                Stream.concat(settings, lostByMembers().stream())
                        .map(one -> CommonText.EXPLAINED.of(ChangeText.NOTE_PROTECTION_REMOVED.of(), one)),
                released().stream().map(one -> CommonText.EXPLAINED.of(ChangeText.NOTE_HOLD_EMPTIED.of(), one)));
        List<String> stuck = new ArrayList<>(groupsWithoutSpare(after));
        stuck.removeAll(groupsWithoutSpare(before));
        return stuck.isEmpty()
                ? lost.toList()
                : Stream.concat(lost, Stream.of(ChangeText.NOTE_GROUP_TOO_SMALL.of(ChangeWords.names(stuck))))
                        .toList();
    }

    /// A further freeze is no loss, although it may come with the end of another.
    private static boolean isLoss(PolicySetting<?> setting, Change change) {
        return setting != PolicySetting.FREEZES || change.from() != null;
    }

    /// The machines that leave the fleet, and with it a group, a hold or the needs of others.
    List<String> leavingMembers() {
        return Stream.of(
                        before.roster().groups.values().stream().flatMap(group -> group.machines().stream()),
                        holds.stream().flatMap(hold -> Stream.ofNullable(hold.subject())),
                        before.policy().allApplications().stream().flatMap(entry -> entry.needs().stream()))
                .flatMap(names -> names)
                .filter(this::leaves)
                .distinct()
                .limit(GROUPS_MAX)
                .toList();
    }

    private List<String> leaving(MachineGroup group) {
        return group.machines().stream().filter(this::leaves).toList();
    }

    private boolean leaves(String machine) {
        return before.topology().find(machine).isPresent()
                && after.topology().find(machine).isEmpty();
    }

    private List<Message> lostMembers() {
        List<MachineGroup> losing = before.roster().groups.values().stream()
                .filter(group -> !leaving(group).isEmpty())
                .filter(group -> after.roster().groups.containsKey(group.name())
                        || leaving(group).equals(group.machines()))
                .toList();
        List<Message> lost = new ArrayList<>();
        for (MachineGroup group : losing.subList(0, Math.min(losing.size(), GROUPS_MAX))) {
            List<String> left = Optional.ofNullable(after.roster().groups.get(group.name())).stream()
                    .flatMap(now -> now.machines().stream())
                    .filter(name -> after.topology().find(name).isPresent())
                    .toList();
            Message gone = ChangeWords.names(leaving(group));
            lost.add(
                    left.isEmpty()
                            ? ChangeText.LOSES_ALL_MEMBERS.of(group.name(), gone)
                            : ChangeText.LOSES_MEMBER.of(group.name(), gone, ChangeWords.names(left)));
        }
        if (losing.size() > GROUPS_MAX) {
            lost.add(ChangeText.LOSES_MEMBERS_OF_MORE.of(ChangeWords.names(
                    losing.stream().skip(GROUPS_MAX).map(MachineGroup::name).toList())));
        }
        return lost;
    }

    /// A member that leaves the fleet needs no place.
    private List<Message> lostPlaces() {
        Map<String, List<String>> byField = new TreeMap<>();
        PlacementChange.between(before.policy().allPlacements(), after.policy().allPlacements()).stream()
                .filter(change -> change.removes())
                .filter(change -> after.topology().find(change.member()).isPresent()
                        || after.roster().clusters.containsKey(change.member()))
                .forEach(change -> byField.computeIfAbsent(change.field(), absent -> new ArrayList<>())
                        .add(change.member()));
        return byField.entrySet().stream()
                .map(field -> ChangeText.LOSES_PLACE.of(
                        ChangeText.field(field.getKey()), ChangeWords.names(field.getValue())))
                .toList();
    }

    private List<Message> lostNeeds() {
        Applications earlier = before.topology().applications();
        Applications later = after.topology().applications();
        Map<String, List<String>> byNeed = new TreeMap<>();
        for (String former : earlier.machines()) {
            String machine = presentName.apply(former);
            for (String need : earlier.needsOf(former)) {
                boolean stays = later.needsOf(machine).stream().anyMatch(presentName.apply(need)::equalsIgnoreCase);
                if (!stays && after.topology().find(machine).isPresent()) {
                    byNeed.computeIfAbsent(need, absent -> new ArrayList<>()).add(machine);
                }
            }
        }
        List<Message> lost = new ArrayList<>();
        Set<String> others = new TreeSet<>();
        byNeed.forEach((need, machines) -> {
            if (lost.size() < GROUPS_MAX) {
                lost.add((leaves(need) ? ChangeText.LOSES_NEEDED : ChangeText.LOSES_NEED)
                        .of(need, ChangeWords.names(machines)));
            } else {
                others.addAll(machines);
            }
        });
        if (!others.isEmpty()) {
            lost.add(ChangeText.LOSES_MORE_NEEDS.of(ChangeWords.names(List.copyOf(others))));
        }
        return lost;
    }

    private static List<String> groupsWithoutSpare(FleetSettings fleet) {
        return fleet.topology().dependencies().serviceMap().services().stream()
                .filter(service -> service.isLimited() && service.spare() == 0)
                .map(Service::name)
                .toList();
    }

    private List<Message> lostByMembers() {
        Roster roster = before.roster();
        Roster next = after.roster();
        List<Message> lost = new ArrayList<>();
        BiConsumer<ChangeText, List<String>> add = (text, names) -> {
            if (!names.isEmpty()) {
                lost.add(text.of(ChangeWords.names(names)));
            }
        };
        add.accept(ChangeText.LOSES_WINDOW, noLonger((unit, policy) -> unit.window() != null));
        add.accept(
                ChangeText.LOSES_MACHINES,
                roster.machines.keySet().stream()
                        .filter(name -> !next.machines.containsKey(name))
                        .toList());
        lost.addAll(lostMembers());
        lost.addAll(lostPlaces());
        lost.addAll(lostNeeds());
        add.accept(ChangeText.LOSES_PEERS, nodesAndClaimants(machine -> losesPeers(machine) && !staysApart(machine)));
        add.accept(ChangeText.LOSES_CLUSTER, nodesAndClaimants(this::staysApart));
        add.accept(
                ChangeText.LOSES_QUORUM_SETTING,
                roster.clusters.values().stream()
                        .filter(was -> Protections.weakens(was, next.clusters.getOrDefault(was.name(), was)))
                        .map(RegisteredCluster::name)
                        .toList());
        add.accept(
                ChangeText.LOSES_WITNESS_HOST,
                next.clusters.values().stream()
                        .filter(cluster -> cluster.witnessHost() != null
                                && !cluster.nodes().isEmpty()
                                && roster.machines.containsKey(cluster.witnessHost())
                                && !next.machines.containsKey(cluster.witnessHost()))
                        .map(RegisteredCluster::name)
                        .toList());
        add.accept(
                ChangeText.LOSES_GROUP,
                roster.groups.values().stream()
                        .filter(was -> {
                            List<String> staying = was.machines().stream()
                                    .filter(name -> after.topology().find(name).isPresent())
                                    .toList();
                            MachineGroup is = next.groups.get(was.name());
                            return staying.size() > 1
                                    && (is == null || !is.machines().containsAll(staying));
                        })
                        .map(MachineGroup::name)
                        .toList());
        add.accept(
                ChangeText.LOSES_GROUP_LIMIT,
                next.groups.values().stream()
                        .filter(group -> {
                            MachineGroup earlier = roster.groups.get(group.name());
                            return earlier != null
                                    && group.limits()
                                            .areLooserThan(
                                                    earlier.limits(),
                                                    group.machines().size());
                        })
                        .map(MachineGroup::name)
                        .toList());
        List<String> unplaced = dismissedGuests();
        if (!unplaced.isEmpty()) {
            lost.add(HostText.LOSES_GUESTS.of(ChangeWords.names(unplaced)));
        }
        return lost;
    }

    /// The guests whose hosts had reported them.
    private List<String> dismissedGuests() {
        Topology now = after.topology();
        return before.topology().dependencies().serviceMap().placements().guests().stream()
                .filter(guest -> guest.stays() && guest.report() != null)
                .map(guest -> guest.place().machine())
                .filter(machine -> now.unitNumberOf(machine) != 0
                        && now.dependencies().hosts().hostsOf(machine).isEmpty())
                .map(machine -> now.machine(machine).name())
                .distinct()
                .sorted()
                .toList();
    }

    private List<String> nodesAndClaimants(Predicate<Integer> test) {
        Topology topology = before.topology();
        return Stream.concat(topology.clusteredMachines().boxed(), topology.claims().keySet().stream())
                .distinct()
                .filter(test)
                .map(machine -> topology.machine(machine).name())
                .sorted()
                .toList();
    }

    /// Whether it is a node that goes on taking turns with all of its former peers, because they claim one cluster.
    private boolean staysApart(int machine) {
        Topology now = after.topology();
        return before.topology().isClustered(machine)
                && now.claims().containsKey(machine)
                && !now.isClustered(machine)
                && before.topology().unitOf(machine).members().stream()
                        .map(Member::number)
                        .filter(peer -> peer != machine && now.unitNumberOf(peer) != 0)
                        .allMatch(peer -> now.dependencies().link(machine, peer).isPresent());
    }

    private boolean losesPeers(int machine) {
        Topology now = after.topology();
        if (now.unitNumberOf(machine) == 0) {
            return false;
        }
        if (before.topology().isClustered(machine)) {
            return now.unitNumberOf(machine) != before.topology().unitNumberOf(machine);
        }
        return !now.isClustered(machine)
                && now.dependencies().links(machine).size()
                        < before.topology().dependencies().links(machine).size();
    }

    /// Only a ring, a role or an application can stop covering a machine that stays. A held machine that leaves while
    /// another arrives may only have a new name, which its hold does not know.
    private List<Message> released() {
        Map<String, List<String>> released = new TreeMap<>();
        holds.stream()
                .filter(hold -> hold.ring() != null || hold.role() != null)
                .forEach(hold -> released.put(hold.hold(), noLonger(hold::covers)));
        holds.stream()
                .filter(hold -> hold.application() != null)
                .forEach(hold -> released.merge(hold.hold(), leavingApplication(hold), (some, more) -> Stream.concat(
                                some.stream(), more.stream())
                        .distinct()
                        .sorted()
                        .toList()));
        if (!before.roster()
                .machines
                .keySet()
                .containsAll(after.roster().machines.keySet())) {
            holds.stream()
                    .filter(hold -> hold.subject() != null && leaves(hold.subject()))
                    .forEach(hold -> released.put(hold.hold(), List.of(hold.subject())));
        }
        before.policy().allFreezes().stream()
                .filter(freeze -> freeze.ring() != null)
                .forEach(freeze -> released.put(
                        freeze.name(), noLonger((unit, policy) -> freeze.covers(formerName(policy, unit.ring())))));
        return released.entrySet().stream()
                .filter(hold -> !hold.getValue().isEmpty())
                .map(hold -> ChangeText.HOLD_LOSES.of(hold.getKey(), ChangeWords.names(hold.getValue())))
                .toList();
    }

    private List<String> leavingApplication(FleetHold hold) {
        return before.topology().applications().machinesOf(hold.application()).stream()
                .flatMap(name -> before.topology().find(name).stream())
                .filter(member -> hold.includes(member)
                        && hold.covers(before.topology().unitOf(member.number()), before.policy()))
                .flatMap(member -> after.topology().find(presentName.apply(member.name())).stream())
                .filter(member -> !hold.includes(member))
                .map(Member::name)
                .toList();
    }

    /// The name that a ring had before the change, which may have renamed it.
    private String formerName(Policy policy, int ring) {
        return before.policy().ringNames().stream()
                .filter(name -> policy.successorOf(name, before.policy()) == ring)
                .findAny()
                .orElseGet(() -> policy.ringName(ring));
    }

    /// The machines of the units for which this is true before the change, but not after it.
    private List<String> noLonger(BiPredicate<Unit, Policy> test) {
        Set<Integer> was = before.topology()
                .units()
                .filter(unit -> test.test(unit, before.policy()))
                .map(Unit::number)
                .collect(Collectors.toSet());
        return after.topology()
                .units()
                .filter(unit -> !test.test(unit, after.policy()))
                .flatMap(unit -> unit.members().stream())
                .filter(member -> was.contains(before.topology().unitNumberOf(member.number())))
                .map(Member::name)
                .sorted()
                .toList();
    }
}
