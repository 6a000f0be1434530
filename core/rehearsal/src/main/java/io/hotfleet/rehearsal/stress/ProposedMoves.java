package io.hotfleet.rehearsal.stress;

import io.hotfleet.planner.registry.ServiceRemedies;
import io.hotfleet.planner.registry.ServiceRisks;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The moves that [ServiceRemedies] proposes, as the page Services shows them, in the form that a bed can be tested
/// with. [RemedySearch] keeps those that help.
final class ProposedMoves {

    private static final int MOVES_MAX = 8;

    private final BedDomains domains;
    private final Map<String, ServiceRemedies.Move> byGuest = new HashMap<>();

    ProposedMoves(TestBeds beds) {
        this.domains = beds.domains;
        ServiceRemedies.of(ServiceRisks.of(beds.topology, beds.fleet.files().policy()))
                .moves()
                .forEach(move -> byGuest.put(move.machine(), move));
    }

    boolean concernAny(List<TestBed> beds) {
        return beds.stream().anyMatch(bed -> !of(bed).isEmpty());
    }

    List<GuestMove> of(TestBed bed) {
        List<GuestMove> moves = new ArrayList<>();
        for (Domain from : bed.domains()) {
            List<String> guests = from.machines().stream()
                    .filter(bed.participants()::contains)
                    .sorted()
                    .toList();
            boolean hostTakesPart = from.host() != null && bed.participants().contains(from.host());
            int surplus = hostTakesPart ? guests.size() : guests.size() - 1;
            for (String guest : guests.reversed()) {
                ServiceRemedies.Move move = byGuest.get(guest);
                if (move != null
                        && from.type() == Domain.Type.HOST
                        && from.label().equalsIgnoreCase(move.from())) {
                    moves.add(moveTo(guest, from, domains.onHost(move.to())));
                } else if (surplus > 0 && hasNoKnownDestination(guest, from)) {
                    moves.add(new GuestMove(guest, from, Optional.empty()));
                    surplus--;
                }
            }
        }
        return moves.stream().limit(MOVES_MAX).toList();
    }

    /// Such guests can only be told to spread. An entry of `failsTogether` without a host may be one, unless the
    /// machine's host is stated elsewhere.
    private boolean hasNoKnownDestination(String guest, Domain from) {
        if (from.type() != Domain.Type.HOST) {
            return from.type() == Domain.Type.WRITTEN
                    && domains.of(guest).stream().noneMatch(Domain::hasGuests)
                    && !domains.isHost(guest);
        }
        return domains.hosts().stream()
                .noneMatch(host -> !host.name().equals(from.name()) && (host.host() == null) == (from.host() == null));
    }

    private GuestMove moveTo(String guest, Domain from, Domain to) {
        List<Domain> there = locationsOf(to);
        List<Domain> left = new ArrayList<>();
        List<Domain> entered = new ArrayList<>(there);
        entered.removeAll(locationsOf(from));
        for (Domain own : domains.of(guest)) {
            if (there.stream().anyMatch(location -> domains.areAlternatives(own, location))) {
                left.add(own);
            }
        }
        return new GuestMove(guest, from, Optional.of(to), left, entered);
    }

    /// Without their members. A host outside the fleet is where its guests are.
    private List<Domain> locationsOf(Domain host) {
        List<String> there = host.host() == null ? domains.machinesIn(host) : List.of(host.host());
        return there.stream()
                .limit(1)
                .flatMap(machine -> domains.of(machine).stream())
                .filter(domain -> domain.type() == Domain.Type.LOCATION)
                .map(domain -> domain.reducedTo(machine -> false, cluster -> false))
                .toList();
    }
}
