package io.hotfleet.rehearsal.stress;

import io.hotfleet.inventory.Cluster;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the moves that would spread a subject's participants over the hosts that exist. [RemedySearch] keeps those
/// that help.
final class GuestMoves {
    private static final int MOVES_MAX = 8;

    private final TestBeds beds;
    private final TestBed bed;
    private final List<String> participants;
    private final PlannedMoves planned;
    private final List<GuestMove> moves = new ArrayList<>();
    /// By the name of each domain, its participants after the moves so far.
    private final Map<String, Integer> load = new HashMap<>();

    private GuestMoves(TestBeds beds, TestBed bed, List<String> participants, PlannedMoves planned) {
        this.participants = participants;
        this.beds = beds;
        this.bed = bed;
        this.planned = planned;
    }

    /// They begin with those that are planned for its participants already.
    static List<GuestMove> of(TestBeds beds, TestBed bed, PlannedMoves planned) {
        List<GuestMove> moves = new GuestMoves(beds, bed, bed.participants(), planned).find();
        if (moves.stream()
                .anyMatch(move -> planned.destination(move.guest(), move.from()).isEmpty())) {
            return moves;
        }
        // A cluster can be spread evenly, and still have all replicas of a group on one host.
        return TestBed.union(moves, new GuestMoves(beds, bed, bed.members(), planned).find()).stream()
                .limit(MOVES_MAX)
                .toList();
    }

    private List<GuestMove> find() {
        bed.domains()
                .forEach(domain ->
                        load.put(domain.name(), participantsIn(domain).size() + (isParticipant(domain) ? 1 : 0)));
        for (Domain from : bed.domains()) {
            for (String guest : participantsIn(from).reversed()) {
                add(planned.destination(guest, from).map(to -> moveTo(guest, from, to)));
            }
        }
        for (Domain from : bed.domains()) {
            for (String guest : participantsIn(from).reversed()) {
                if (loadOf(from) > 1 && canLeave(guest, from)) {
                    add(move(guest, from, loadOf(from) - 2));
                }
            }
        }
        for (Domain from : bed.domains().reversed()) {
            for (String guest : participantsIn(from)) {
                if (loadOf(from) == 1 && canLeave(guest, from) && hasNoFreeNode(from)) {
                    add(move(guest, from, 0));
                }
            }
        }
        return moves;
    }

    private boolean canLeave(String guest, Domain from) {
        return !planned.isPinned(guest)
                && moves.stream()
                        .noneMatch(move ->
                                move.guest().equals(guest) && move.from().equals(from));
    }

    private void add(Optional<GuestMove> found) {
        found.filter(move -> moves.size() < MOVES_MAX).ifPresent(move -> {
            moves.add(move);
            load.merge(move.from().name(), -1, Integer::sum);
            move.to().ifPresent(to -> load.merge(to.name(), 1, Integer::sum));
        });
    }

    /// Every drain in the host's cluster then joins two participants.
    private boolean hasNoFreeNode(Domain host) {
        return bed.hostCluster(host)
                .filter(cluster -> cluster.nodes().stream().allMatch(node -> loadOf(beds.domains.onHost(node)) > 0))
                .isPresent();
    }

    /// An entry of `failsTogether` without a host may be one, unless the machine's host is stated elsewhere.
    ///
    /// @param loadMax how many participants the new host may have already
    private Optional<GuestMove> move(String guest, Domain from, int loadMax) {
        Optional<GuestMove> out = Optional.of(new GuestMove(guest, from, Optional.empty()));
        if (from.type() != Domain.Type.HOST) {
            boolean mayBeHost = from.type() == Domain.Type.WRITTEN
                    && beds.domains.of(guest).stream().noneMatch(Domain::hasGuests)
                    && !beds.domains.isHost(guest);
            return mayBeHost ? out : Optional.empty();
        }
        // A guest cannot simply move between Hyper-V, which is in the fleet, and another hypervisor.
        List<Domain> others = beds.domains.hosts().stream()
                .filter(host -> !host.name().equals(from.name()) && (host.host() == null) == (from.host() == null))
                .toList();
        if (others.isEmpty()) {
            return out;
        }
        Set<String> otherPartners = beds.otherPartnersOf(guest, bed);
        return others.stream()
                .filter(host -> loadOf(host) <= loadMax && canTake(host, otherPartners))
                .min(nearestTo(from))
                .map(host -> moveTo(guest, from, host));
    }

    private GuestMove moveTo(String guest, Domain from, Domain to) {
        List<Domain> there = locationsOf(to);
        List<Domain> left = new ArrayList<>();
        List<Domain> entered = new ArrayList<>(there);
        entered.removeAll(locationsOf(from));
        for (Domain own : beds.domains.of(guest)) {
            if (there.stream().anyMatch(location -> beds.domains.areAlternatives(own, location))) {
                left.add(own);
            }
        }
        return new GuestMove(guest, from, Optional.of(to), left, entered);
    }

    /// A move must not join machines that another service keeps apart.
    private boolean canTake(Domain target, Set<String> otherPartners) {
        String host = target.host();
        boolean isUnfit = host != null
                && (beds.fleet.down().contains(host)
                        || otherPartners.contains(host)
                        || isParticipant(target)
                        || beds.domains.of(host).stream()
                                .anyMatch(domain ->
                                        domain.hasGuests() && domain.machines().contains(host)));
        return !isUnfit
                && Collections.disjoint(otherPartners, beds.domains.machinesIn(target))
                && Collections.disjoint(otherPartners, planned.arrivalsAt(target));
    }

    /// Where the clusters of hosts outside the fleet are unknown, their names usually differ only in a number.
    private Comparator<Domain> nearestTo(Domain from) {
        List<String> peers = bed.hostCluster(from).map(Cluster::nodes).orElse(List.of());
        List<Domain> locations = locationsOf(from);
        String stem = withoutLastNumber(from.label());
        return Comparator.comparingInt(this::loadOf)
                .thenComparing(host -> !peers.contains(host.label()))
                .thenComparing(host -> !vSphereCluster(host).equals(vSphereCluster(from)))
                .thenComparing(host -> !locations.isEmpty() && Collections.disjoint(locations, locationsOf(host)))
                .thenComparing(host -> !host.label().startsWith(stem))
                .thenComparingInt(host -> planned.arrivalsAt(host).size())
                .thenComparingInt(host -> beds.domains.machinesIn(host).size());
    }

    private Optional<String> vSphereCluster(Domain host) {
        return beds.domains.machinesIn(host).stream()
                .findFirst()
                .map(guest -> beds.fleet.inVSphere(guest).cluster());
    }

    private static String withoutLastNumber(String host) {
        return host.replaceFirst("\\d*(\\..*)?$", "");
    }

    /// Without their members. A host outside the fleet is where its guests are.
    private List<Domain> locationsOf(Domain host) {
        List<String> there = host.host() == null ? beds.domains.machinesIn(host) : List.of(host.host());
        return there.stream()
                .limit(1)
                .flatMap(machine -> beds.domains.of(machine).stream())
                .filter(domain -> domain.type() == Domain.Type.LOCATION)
                .map(domain -> domain.reducedTo(machine -> false, cluster -> false))
                .toList();
    }

    private boolean isParticipant(Domain host) {
        return host.host() != null && participants.contains(host.host());
    }

    private List<String> participantsIn(Domain domain) {
        return domain.machines().stream()
                .filter(participants::contains)
                .sorted()
                .toList();
    }

    private int loadOf(Domain domain) {
        return load.getOrDefault(domain.name(), 0);
    }
}
