package io.hotfleet.planner.outage;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.outage.ApplicationLayout.Part;
import io.hotfleet.planner.outage.ApplicationLayout.Server;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads an [ApplicationLayout] from a fleet's services and needs. Use it once.
final class LayoutBuilder {

    private final Topology topology;
    private final List<Part> parts = new ArrayList<>();
    private final Map<Integer, Integer> partOfSingle = new HashMap<>();
    private final IdentityHashMap<Service, Integer> partOfService = new IdentityHashMap<>();
    private final Map<Integer, List<Integer>> memberships = new HashMap<>();

    LayoutBuilder(Topology topology) {
        this.topology = topology;
    }

    ApplicationLayout build() {
        ServiceMap map = topology.dependencies().serviceMap();
        for (Service service : map.services()) {
            if (!map.isAuxiliary(service)) {
                addMemberships(service);
            }
        }
        List<Server> servers = new ArrayList<>();
        for (Member member : topology.machines().toList()) {
            String application = applicationOf(member.number());
            List<Integer> needs = needsOf(member.number());
            if (application != null) {
                servers.add(new Server(member.name(), application, memberOf(member.number()), needs));
            } else if (!needs.isEmpty()) {
                servers.add(new Server(member.name(), null, List.of(), needs));
            }
        }
        return new ApplicationLayout(parts, servers);
    }

    /// In a general group, the servers of another application are no substitutes.
    private void addMemberships(Service service) {
        Map<String, List<Place>> byApplication = new LinkedHashMap<>();
        for (Place member : service.members()) {
            String application = applicationOf(member.machine());
            if (application != null) {
                byApplication
                        .computeIfAbsent(application, absent -> new ArrayList<>())
                        .add(member);
            }
        }
        boolean isMixed = service.kind() == Service.Kind.GENERAL_GROUP && byApplication.size() > 1;
        for (List<Place> members : byApplication.values()) {
            int part = isMixed
                    ? add(new Part(null, names(members), Math.min(service.needed(), members.size())))
                    : whole(service);
            members.forEach(member -> memberships
                    .computeIfAbsent(member.machine(), absent -> new ArrayList<>())
                    .add(part));
        }
    }

    private List<Integer> memberOf(int machine) {
        List<Integer> services = memberships.get(machine);
        return services == null ? List.of(single(machine)) : services;
    }

    private List<Integer> needsOf(int machine) {
        List<Integer> needed = new ArrayList<>();
        for (Needs.Need need : topology.dependencies().needs().of(machine)) {
            Service service = need.service();
            if (service == null) {
                need.machines().forEach(place -> needed.add(single(place.machine())));
            } else {
                needed.add(whole(service));
            }
        }
        return needed;
    }

    private int single(int machine) {
        return partOfSingle.computeIfAbsent(
                machine,
                absent -> add(new Part(null, List.of(topology.machine(machine).name()), 1)));
    }

    private int whole(Service service) {
        return partOfService.computeIfAbsent(
                service,
                absent -> add(
                        service.votes() == null
                                ? new Part(null, names(service.members()), service.needed())
                                : new Part(service.name(), names(service.members()), 1)));
    }

    private int add(Part part) {
        parts.add(part);
        return parts.size() - 1;
    }

    private @Nullable String applicationOf(int machine) {
        return topology.applications().applicationOf(topology.machine(machine).name());
    }

    private List<String> names(List<Place> places) {
        return places.stream()
                .map(place -> topology.machine(place.machine()).name())
                .toList();
    }
}
