package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the registered machines behind the names of witness hosts and group members.
///
/// A name that matches no machine exactly stands for every machine that [HostName#mayBeOne] accepts, so that `FS-01`
/// still protects `fs-01.example.com`. A name that matches none is ignored until such a machine is registered.
/// A witness's host can also be the name of another cluster.
@NullMarked
final class DependencyResolver {
    private final List<Witness> witnesses = new ArrayList<>();
    private final List<MachineGroup> groups = new ArrayList<>();

    private final List<Order> orders = new ArrayList<>();

    private List<Place> controllers = List.of();

    private record Order(List<Place> first, List<Place> then) {}

    private record Witness(String cluster, int unit, List<String> nodes, String host) {}

    void witness(String cluster, int unit, List<String> nodes, String host) {
        witnesses.add(new Witness(cluster, unit, nodes, host));
    }

    void group(MachineGroup group) {
        groups.add(group);
    }

    void order(List<Place> first, List<Place> then) {
        orders.add(new Order(first, then));
    }

    /// The domain controllers, which are kept apart even if no group lists them.
    void controllers(List<Place> all) {
        controllers = all;
    }

    /// @param unitOf by machine number
    /// @param claimed see [ClaimResolver#undeclaredNodes]
    Dependencies resolve(Names names, Names clusterNames, int[] unitOf, Map<String, List<Place>> claimed) {
        if (claimed.isEmpty()
                && witnesses.isEmpty()
                && groups.isEmpty()
                && orders.isEmpty()
                && controllers.size() < 2) {
            return Dependencies.NONE;
        }
        Map<String, List<Place>> places = places(names, unitOf);
        Dependencies.Builder builder = new Dependencies.Builder();
        for (Witness witness : witnesses) {
            List<Place> nodes = witness.nodes().stream()
                    .map(names::find)
                    .filter(machine -> machine != 0)
                    .map(machine -> new Place(machine, unitOf[machine]))
                    .toList();
            for (Place host : places.getOrDefault(witness.host(), List.of())) {
                builder.witness(witness.cluster(), witness.unit(), nodes, host);
            }
            int server = clusterNames.find(witness.host());
            if (server != 0 && server != witness.unit() && !places.containsKey(witness.host())) {
                builder.witnessCluster(witness.unit(), server);
            }
        }
        groups.sort(Comparator.comparing(MachineGroup::name));
        for (MachineGroup group : groups) {
            List<Place> members = group.machines().stream()
                    .flatMap(name -> places.getOrDefault(name, List.of()).stream())
                    .toList();
            builder.group(
                    group,
                    members,
                    group.machines().stream()
                            .filter(name -> !places.containsKey(name))
                            .toList());
        }
        orders.forEach(order -> builder.order(order.first(), order.then()));
        builder.controllers(controllers);
        claimed.forEach(builder::claimedCluster);
        return builder.build();
    }

    /// Has no entry for a name that matches no machine.
    private Map<String, List<Place>> places(Names names, int[] unitOf) {
        Map<String, List<Place>> places = new HashMap<>();
        Map<String, Collection<String>> inexactByStem = new HashMap<>();
        Stream.concat(
                        witnesses.stream().map(Witness::host),
                        groups.stream().flatMap(group -> group.machines().stream()))
                .distinct()
                .forEach(name -> {
                    int machine = names.find(name);
                    if (machine == 0) {
                        inexactByStem
                                .computeIfAbsent(HostName.stem(name), unused -> new ArrayList<>())
                                .add(name);
                    } else {
                        places.put(name, List.of(new Place(machine, unitOf[machine])));
                    }
                });
        for (int machine = 1; !inexactByStem.isEmpty() && machine <= names.last(); machine++) {
            if (names.has(machine)) {
                String registered = names.of(machine);
                for (String name : inexactByStem.getOrDefault(HostName.stem(registered), List.of())) {
                    if (HostName.mayBeOne(name, registered)) {
                        places.computeIfAbsent(name, unused -> new ArrayList<>())
                                .add(new Place(machine, unitOf[machine]));
                    }
                }
            }
        }
        return places;
    }
}
