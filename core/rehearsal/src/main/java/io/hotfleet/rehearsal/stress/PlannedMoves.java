package io.hotfleet.rehearsal.stress;

import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The moves that earlier subjects may make. Later ones build on them, so that a guest has one destination, and the
/// guests spread over the hosts.
final class PlannedMoves {
    private final Set<String> pinned;
    private final Map<List<String>, Domain> destinations = new HashMap<>();

    /// By the name of the host.
    private final Map<String, Set<String>> arrivals = new HashMap<>();

    /// @param pinned the guests that must stay where they are
    PlannedMoves(Set<String> pinned) {
        this.pinned = pinned;
    }

    void addAll(Collection<GuestMove> moves) {
        for (GuestMove move : moves) {
            move.to().ifPresent(host -> {
                destinations.put(List.of(move.guest(), move.from().name()), host);
                arrivals.computeIfAbsent(host.name(), absent -> new HashSet<>()).add(move.guest());
            });
        }
    }

    boolean isPinned(String guest) {
        return pinned.contains(guest);
    }

    Optional<Domain> destination(String guest, Domain from) {
        return Optional.ofNullable(destinations.get(List.of(guest, from.name())));
    }

    Set<String> arrivalsAt(Domain host) {
        return arrivals.getOrDefault(host.name(), Set.of());
    }
}
