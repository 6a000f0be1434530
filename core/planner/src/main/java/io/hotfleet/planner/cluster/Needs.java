package io.hotfleet.planner.cluster;

import io.hotfleet.planner.cluster.Dependencies.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which servers need which, and whom a restart therefore interrupts. Immutable.
///
/// A server is *interrupted* while something that it needs does not serve. A machine does not serve while it is down or
/// interrupted itself. A cluster, group or domain serves while enough of its members do, so it usually interrupts
/// nobody. An interrupted server keeps running Windows, and its own guests are not affected.
///
/// The answers assume that everything else is up. Needs may form a cycle through a group that has gained a member.
@NullMarked
public final class Needs {

    public static final Needs NONE = new Needs(Map.of(), ServiceMap.NONE, HostedMachines.NONE);

    private final Map<Integer, List<Need>> byServer = new HashMap<>();
    private final Map<Integer, List<Need>> byNeeded = new HashMap<>();
    private final IdentityHashMap<Need, List<Place>> dependents = new IdentityHashMap<>();
    private final Map<Integer, Integer> tiers = new HashMap<>();
    private final Map<Integer, List<Interrupted>> interrupted = new HashMap<>();
    private final Map<Integer, List<Place>> interrupters = new HashMap<>();
    private final Set<Place> concerned = new HashSet<>();
    private final Map<Integer, List<Integer>> concernedOfUnit = new HashMap<>();

    /// One thing that a server needs. Servers that need the same share one instance.
    ///
    /// @param machines a single machine, or the members of the service
    /// @param service null for a single machine
    public record Need(List<Place> machines, @Nullable Service service) {}

    /// @param needed the machine that it needs directly and loses, or a member of such a service
    public record Interrupted(Place server, Place needed) {}

    /// @param declared what each server needs, in order of number
    public Needs(Map<Place, List<Need>> declared, ServiceMap services, HostedMachines hosts) {
        declared.forEach((server, needs) -> needs.forEach(need -> add(server, need)));
        byServer.keySet().stream().sorted().forEach(this::findTier);
        for (Place machine : possibleInterrupters(hosts)) {
            List<Interrupted> found = interruptedBy(services.lossOf(Set.of(machine.machine()), Set.of())).stream()
                    .filter(one -> !one.server().equals(machine))
                    .toList();
            if (!found.isEmpty()) {
                interrupted.put(machine.machine(), found);
                concerned.add(machine);
            }
            for (Interrupted one : found) {
                interrupters
                        .computeIfAbsent(one.server().machine(), absent -> new ArrayList<>(2))
                        .add(machine);
                concerned.add(one.server());
            }
        }
        concerned.forEach(place -> concernedOfUnit
                .computeIfAbsent(place.unit(), absent -> new ArrayList<>(1))
                .add(place.machine()));
    }

    private void add(Place server, Need need) {
        byServer.computeIfAbsent(server.machine(), absent -> new ArrayList<>(1)).add(need);
        if (!dependents.containsKey(need)) {
            for (Place needed : need.machines()) {
                byNeeded.computeIfAbsent(needed.machine(), absent -> new ArrayList<>(1))
                        .add(need);
            }
        }
        dependents.computeIfAbsent(need, absent -> new ArrayList<>(1)).add(server);
    }

    private int findTier(int machine) {
        // The provisional entry ends a cycle.
        Integer known = tiers.putIfAbsent(machine, 0);
        if (known != null) {
            return known;
        }
        int tier = 0;
        for (Need need : of(machine)) {
            for (Place needed : need.machines()) {
                tier = Math.max(tier, findTier(needed.machine()) + 1);
            }
        }
        tiers.put(machine, tier);
        return tier;
    }

    private Set<Place> possibleInterrupters(HostedMachines hosts) {
        Set<Place> found = new TreeSet<>(Comparator.comparingInt(Place::machine));
        for (Need need : dependents.keySet()) {
            Service service = need.service();
            for (Place machine : service == null ? need.machines() : service.participants()) {
                found.add(machine);
                hosts.hostsOf(machine.machine()).forEach(carried -> found.add(carried.host()));
            }
        }
        return found;
    }

    /// Whether no server needs another.
    public boolean isEmpty() {
        return byServer.isEmpty();
    }

    /// Whether any restart interrupts a server.
    public boolean hasInterruptions() {
        return !interrupted.isEmpty();
    }

    /// The machines that interrupt others or are interrupted.
    Set<Place> concerned() {
        return concerned;
    }

    public List<Need> of(int machine) {
        return byServer.getOrDefault(machine, List.of());
    }

    /// 0 for a machine that needs nothing, and otherwise one more than the highest tier that it needs.
    public int tier(int machine) {
        return tiers.getOrDefault(machine, 0);
    }

    /// The servers that the machine's restart interrupts, the bottom tier first. That includes its own guests if they
    /// need one another, because a host may save them instead of shutting them down.
    public List<Interrupted> interruptedBy(int machine) {
        return interrupted.getOrDefault(machine, List.of());
    }

    /// The single servers and hosts whose restart interrupts the machine, in order of number.
    public List<Place> interrupters(int machine) {
        return interrupters.getOrDefault(machine, List.of());
    }

    /// The servers that lose something that they need, the bottom tier first.
    public List<Interrupted> interruptedBy(ServiceMap.Loss loss) {
        Set<Integer> notServing = new HashSet<>(loss.machines());
        Deque<Integer> unvisited = new ArrayDeque<>(loss.machines());
        loss.services().forEach(stopped -> stopped.members().forEach(member -> unvisited.add(member.machine())));
        Set<Need> lost = Collections.newSetFromMap(new IdentityHashMap<>());
        Map<Integer, Interrupted> found = new TreeMap<>();
        while (!unvisited.isEmpty()) {
            int machine = unvisited.remove();
            for (Need need : byNeeded.getOrDefault(machine, List.of())) {
                if (lost.contains(need) || serves(need, notServing, loss)) {
                    continue;
                }
                lost.add(need);
                Place needed = member(need, machine);
                for (Place server : dependents.getOrDefault(need, List.of())) {
                    found.putIfAbsent(server.machine(), new Interrupted(server, needed));
                    if (notServing.add(server.machine())) {
                        unvisited.add(server.machine());
                    }
                }
            }
        }
        return found.values().stream()
                .sorted(Comparator.comparingInt(one -> tier(one.server().machine())))
                .toList();
    }

    /// An interrupted node keeps its vote, so the loss alone decides about a cluster's quorum.
    private static boolean serves(Need need, Set<Integer> notServing, ServiceMap.Loss loss) {
        Service service = need.service();
        if (service != null && loss.services().contains(service)) {
            return false;
        }
        int required = service == null || service.votes() != null ? 1 : service.needed();
        return need.machines().stream()
                        .filter(member -> !notServing.contains(member.machine()))
                        .limit(required)
                        .count()
                == required;
    }

    private static Place member(Need need, int machine) {
        return need.machines().stream()
                .filter(member -> member.machine() == machine)
                .findFirst()
                .orElseThrow();
    }

    /// The machines of lower tiers that a server needs, directly or through others.
    public Set<Place> below(int machine) {
        Set<Place> found = new LinkedHashSet<>();
        addBelow(machine, found);
        return found;
    }

    private void addBelow(int machine, Set<Place> found) {
        for (Need need : of(machine)) {
            for (Place needed : need.machines()) {
                if (tier(needed.machine()) < tier(machine) && found.add(needed)) {
                    addBelow(needed.machine(), found);
                }
            }
        }
    }

    /// The servers that need a machine, directly or through others.
    public Set<Place> above(int machine) {
        Set<Place> found = new LinkedHashSet<>();
        addAbove(machine, found);
        return found;
    }

    private void addAbove(int machine, Set<Place> found) {
        for (Need need : byNeeded.getOrDefault(machine, List.of())) {
            for (Place server : dependents.getOrDefault(need, List.of())) {
                if (found.add(server)) {
                    addAbove(server.machine(), found);
                }
            }
        }
    }

    /// These units, and those beside their machines. It goes only one step, because a shared database or a host
    /// connects many applications.
    Collection<Integer> withNeighbours(Collection<Integer> units) {
        if (!hasInterruptions()) {
            return units;
        }
        BitSet found = new BitSet();
        for (int unit : units) {
            found.set(unit);
            for (int machine : concernedOfUnit.getOrDefault(unit, List.of())) {
                forUnitsBeside(machine, found::set);
            }
        }
        return found.stream().boxed().toList();
    }

    /// Visits the units of the machines that interrupt this one, and of those that it interrupts.
    public void forUnitsBeside(int machine, IntConsumer visitor) {
        for (Place other : interrupters(machine)) {
            visitor.accept(other.unit());
        }
        for (Interrupted other : interruptedBy(machine)) {
            visitor.accept(other.server().unit());
        }
    }
}
